# Finds out every night what differs from `main`, and keeps one issue about it.
name: drift

on:
  schedule:
    - cron: '0 2 * * *'
  workflow_dispatch:

concurrency:
  group: drift
  cancel-in-progress: false

permissions: {}

env:
  STRONGROOM_ENVIRONMENTS: ${{ vars.STRONGROOM_ENVIRONMENTS }}

jobs:
  plan:
    permissions:
      contents: read
      id-token: write
    uses: ./.github/workflows/plan.yml

  issue:
    needs: plan
    if: ${{ !cancelled() }}
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: read
      issues: write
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
      - run: npx strongroom ci issue reviews
        env:
          GITHUB_TOKEN: ${{ github.token }}
      # It has room for a review that is too long for a comment.
      - run: npx strongroom ci summary reviews >> "$GITHUB_STEP_SUMMARY"
