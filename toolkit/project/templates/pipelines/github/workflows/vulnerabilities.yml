# Scans all images every night, and keeps one issue about their vulnerabilities. It blocks no change.
name: vulnerabilities

on:
  schedule:
    - cron: '0 3 * * *'
  workflow_dispatch:

concurrency:
  group: vulnerabilities
  cancel-in-progress: false

permissions: {}

jobs:
  issue:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    permissions:
      contents: read
      issues: write
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      # Go compares the source with its public checksum database. Releases of Trivy have been replaced by malicious ones.
      - run: GOBIN="$HOME/.local/bin" __INSTALL_TRIVY__
      - run: npx strongroom synth
      - run: npx strongroom ci vulnerabilities
        env:
          GITHUB_TOKEN: ${{ github.token }}
