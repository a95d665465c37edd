/** Returns what a user should know about a new file that has `podLogs`. */
export function podLogsNote(name: string): string {
  return `The logs of all pods go to CloudWatch Logs, which AWS bills by the GB. Fluent Bit reads them on every node. To turn that off, remove podLogs from environments/${name}.ts.`;
}
