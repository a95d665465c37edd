# What every commit must pass. The jobs have no access to a cloud, to Vault or to secrets.
name: check

on:
  workflow_call:

permissions: {}

env:
  TERRAFORM_BINARY_NAME: ${{ vars.TERRAFORM_BINARY_NAME || 'terraform' }}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: npx strongroom check
#if ownTests
      - run: npm test --if-present
#end

  scan:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          # For a pull request, HEAD is a merge, and HEAD^ is its base branch.
          fetch-depth: 2
      - uses: ./.github/actions/setup
      # Go compares the source with its public checksum database. Releases of Trivy have been replaced by malicious ones.
      - run: GOBIN="$HOME/.local/bin" __INSTALL_TRIVY__
      - run: npx strongroom synth
      # Of the images, only those that a pull request adds. The workflow `vulnerabilities` scans all of them every night.
      - run: npx strongroom scan --since "HEAD${GITHUB_BASE_REF:+^}"
