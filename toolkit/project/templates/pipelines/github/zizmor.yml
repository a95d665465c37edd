rules:
#if deploys
  # AWS and Vault trust plan.yml on `main` only, so a pull request calls it by that name.
  unpinned-uses:
    config:
      policies:
        __REPOSITORY__/*: ref-pin
        '*': hash-pin
#end
  # actionlint does not accept the syntax that this rule asks for.
  self-repository:
    disable: true
