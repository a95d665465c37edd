# Written by `npx strongroom check --write`. To maintain it yourself, delete this line and change `pipelines` in strongroom.config.ts.
name: pull request

on:
  pull_request:

# A new commit replaces the plans of the one before.
concurrency:
  group: pull-request-${{ github.event.pull_request.number }}
  cancel-in-progress: true

permissions: {}

jobs:
  check:
    permissions:
      contents: read
    uses: ./.github/workflows/check.yml

  # Applies the change to a throw-away Vault, without credentials. It starts none if nothing inside Vault has changed.
  rehearse:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: read
    env:
      STRONGROOM_ENVIRONMENTS: ${{ vars.STRONGROOM_ENVIRONMENTS }}
      TERRAFORM_BINARY_NAME: ${{ vars.TERRAFORM_BINARY_NAME || 'terraform' }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          # HEAD is a merge, and HEAD^ is its base branch.
          fetch-depth: 2
      - uses: ./.github/actions/setup
      - run: npx strongroom dev --base HEAD^

  # AWS and Vault trust this workflow on `main` only. It still runs the code, the packages and the setup action of the pull request, so its
  # role can only read.
  plan:
    # GitHub gives pull requests of forks no identity.
    if: github.event.pull_request.head.repo.full_name == github.repository
    permissions:
      contents: read
      id-token: write
    uses: strongroom-example/platform/.github/workflows/plan.yml@main

  comment:
    needs: plan
    if: ${{ !cancelled() && needs.plan.result != 'skipped' }}
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: read
      pull-requests: write
    env:
      STRONGROOM_ENVIRONMENTS: ${{ vars.STRONGROOM_ENVIRONMENTS }}
    steps:
      # The program of `main` formats the comment. Its facts come from the code of the pull request.
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          ref: ${{ github.event.repository.default_branch }}
      - uses: ./.github/actions/setup
      # If all plans fail, there is nothing to download.
      - run: mkdir -p reviews
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          path: reviews
          merge-multiple: true
      - run: npx strongroom ci comment reviews
        env:
          GITHUB_TOKEN: ${{ github.token }}
      # It has room for a review that is too long for a comment.
      - run: npx strongroom ci summary reviews >> "$GITHUB_STEP_SUMMARY"
