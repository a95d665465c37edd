# Plans every environment with its read-only role. The reviews contain no values of the plans.
name: plan

on:
  workflow_call:

permissions: {}

env:
  STRONGROOM_ENVIRONMENTS: ${{ vars.STRONGROOM_ENVIRONMENTS }}
  TERRAFORM_BINARY_NAME: ${{ vars.TERRAFORM_BINARY_NAME || 'terraform' }}

jobs:
  environments:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: read
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - id: list
        run: |
          names=$(npx strongroom list environments --json)
          echo "names=$names" >> "$GITHUB_OUTPUT"

  plan:
    name: ${{ matrix.environment }}
    needs: environments
    strategy:
      fail-fast: false
      matrix:
        environment: ${{ fromJSON(needs.environments.outputs.names) }}
    # A runner in the VPC of the environment reaches its cluster and its Vault. It runs the code of pull requests, so it should never apply.
    runs-on: ${{ (vars.STRONGROOM_PLAN_RUNNER || vars.STRONGROOM_RUNNER) && format('{0}-{1}', vars.STRONGROOM_PLAN_RUNNER || vars.STRONGROOM_RUNNER, matrix.environment) || 'ubuntu-24.04' }}
    timeout-minutes: 60
    permissions:
      contents: read
      id-token: write
    env:
      ENVIRONMENT: ${{ matrix.environment }}
      STACKS: ${{ vars.STRONGROOM_STACKS }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          # For a pull request, HEAD is a merge, and HEAD^ is its base branch.
          fetch-depth: 2
      - uses: ./.github/actions/setup
      # A pull request plans the stacks that it affects, and the nightly run plans all. The exit code 2 means that there are changes.
      - run: |
          # shellcheck disable=SC2086 # Several names, or none for all stacks.
          npx strongroom ci login "$ENVIRONMENT" plan -- \
            strongroom plan "$ENVIRONMENT" $STACKS ${GITHUB_BASE_REF:+--since HEAD^ --affected} --json \
            > "$RUNNER_TEMP/$ENVIRONMENT.json" || [ $? = 2 ]
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        if: ${{ !cancelled() }}
        with:
          name: review-${{ matrix.environment }}
          path: ${{ runner.temp }}/${{ matrix.environment }}.json
          retention-days: 7
          overwrite: true
