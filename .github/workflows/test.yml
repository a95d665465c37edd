# The tests of Strongroom itself. They need the example project, so no deployment waits for them.
name: test

on:
  pull_request:
  push:
    branches: [main]

permissions: {}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          # Some tests read released commits.
          fetch-depth: 0
      - uses: ./.github/actions/setup
      - run: npm test
