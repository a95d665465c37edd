# Applies what was merged: first the plans of all environments, then one environment after the other.
name: apply

on:
  push:
    branches: [main]
  workflow_dispatch:
    inputs:
      approve:
        description: Construct paths of resources with data that can be deleted or replaced, separated by blanks

# One run at a time. If several wait, GitHub keeps the newest one, which has the commits of all others.
concurrency:
  group: apply
  cancel-in-progress: false

permissions: {}

env:
  STRONGROOM_ENVIRONMENTS: ${{ vars.STRONGROOM_ENVIRONMENTS }}
  TERRAFORM_BINARY_NAME: ${{ vars.TERRAFORM_BINARY_NAME || 'terraform' }}

jobs:
  check:
    permissions:
      contents: read
    uses: ./.github/workflows/check.yml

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
    name: plan ${{ matrix.environment }}
    needs: [check, environments]
    strategy:
      fail-fast: false
      matrix:
        environment: ${{ fromJSON(needs.environments.outputs.names) }}
    # A runner in the VPC of the environment reaches its cluster and its Vault.
    runs-on: ${{ vars.STRONGROOM_RUNNER && format('{0}-{1}', vars.STRONGROOM_RUNNER, matrix.environment) || 'ubuntu-24.04' }}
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
      - uses: ./.github/actions/setup
      # A merge plans the stacks that it affects. Start the workflow by hand to plan all, and so to undo drift.
      # The exit code 2 means that there are changes.
      - run: |
          affected=
          if [ "$GITHUB_EVENT_NAME" = push ]; then affected=--affected; fi
          # shellcheck disable=SC2086 # Several names, or none for all stacks.
          npx strongroom ci login "$ENVIRONMENT" save -- \
            strongroom plan "$ENVIRONMENT" $STACKS $affected --save --json > "$RUNNER_TEMP/$ENVIRONMENT.json" || [ $? = 2 ]
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        if: ${{ !cancelled() }}
        with:
          name: review-${{ matrix.environment }}
          path: ${{ runner.temp }}/${{ matrix.environment }}.json
          retention-days: 7
          overwrite: true

  # Whoever approves an environment reads this summary first.
  summary:
    needs: [check, plan]
    # Also if a plan has failed: the environments before it are applied.
    if: ${{ !cancelled() && needs.check.result == 'success' && needs.plan.result != 'skipped' }}
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: read
    outputs:
      changed: ${{ steps.list.outputs.changed }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      # If all plans fail, there is nothing to download.
      - run: mkdir -p reviews
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          path: reviews
          merge-multiple: true
      - run: npx strongroom ci summary reviews >> "$GITHUB_STEP_SUMMARY"
      - id: list
        run: |
          changed=$(npx strongroom ci summary reviews --changed)
          echo "changed=$changed" >> "$GITHUB_OUTPUT"

  apply:
    name: apply ${{ matrix.environment }}
    needs: summary
    if: ${{ !cancelled() && needs.summary.result == 'success' && needs.summary.outputs.changed != '[]' }}
    strategy:
      # The next environment is asked for, and applied, after the one before is done.
      max-parallel: 1
      matrix:
        include: ${{ fromJSON(needs.summary.outputs.changed) }}
    # GitHub asks its reviewers for their approval.
    environment: ${{ matrix.approval || matrix.environment }}
    # A runner in the VPC of the environment reaches its cluster and its Vault.
    runs-on: ${{ vars.STRONGROOM_RUNNER && format('{0}-{1}', vars.STRONGROOM_RUNNER, matrix.environment) || 'ubuntu-24.04' }}
    timeout-minutes: 240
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
      - uses: ./.github/actions/setup
      - run: |
          # shellcheck disable=SC2086 # Several names, or none for all stacks.
          npx strongroom ci login "$ENVIRONMENT" apply -- \
            strongroom apply "$ENVIRONMENT" $STACKS --saved --digest "$DIGEST" --yes ${APPROVE:+--approve $APPROVE}
        env:
          # Of the plans in the summary.
          DIGEST: ${{ matrix.digest }}
          APPROVE: ${{ inputs.approve }}
#if secrets
          # First passwords of databases. Each is needed once, as a secret of the GitHub environment.
__SECRETS__
#end
      # A failure stops the environments after this one. A runner that applies only some stacks does not reach the cluster.
      - run: test -n "$STACKS" || npx strongroom ci login "$ENVIRONMENT" apply -- strongroom verify "$ENVIRONMENT"
