# __PROJECT__

HashiCorp Vault on Amazon EKS, as a Strongroom project. The manual is in `node_modules/strongroom/docs`.

```console
$ npm install
$ npm start                      # check the stacks, and write their Terraform JSON
$ npm test                       # test who can read what
$ npx strongroom check --write   # after a change: update the generated files. Commit them too
```

| Path | Content |
|---|---|
| `environments/` | One file for each environment, and what they share. Add one: `npx strongroom env new` |
| `tenants/` | One class for each team or application. Add one: `npx strongroom tenant new <name>` |
| `strongroom.config.ts` | Your waivers, guardrails, versions and extra stacks |
| `docs/access/` | Generated: who has access to what |
| `.github/` | Generated: pipelines that check, plan and apply |
| `vendor/` | Strongroom. Take a new version: `npx strongroom update <tarball, folder or Git URL>` |

To deploy `__ENVIRONMENT__`, follow `node_modules/strongroom/docs/getting-started.md`, from step 3 of "Create a project".
