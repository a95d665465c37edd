{
  "language": "typescript",
  "app": "node -r tsx/cjs main.ts",
  "projectId": "__PROJECT__",
  "sendCrashReports": "false",
  "terraformProviders": [],
  "terraformModules": [],
  "context": {}
}
