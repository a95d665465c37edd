# Written by `npx strongroom check --write`. To maintain it yourself, delete this line and change `pipelines` in strongroom.config.ts.
rules:
  # AWS and Vault trust plan.yml on `main` only, so a pull request calls it by that name.
  unpinned-uses:
    config:
      policies:
        strongroom-example/platform/*: ref-pin
        '*': hash-pin
  # actionlint does not accept the syntax that this rule asks for.
  self-repository:
    disable: true
