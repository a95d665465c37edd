name: setup
description: Installs Terraform and the packages of this repository, without running install scripts
runs:
  using: composite
  steps:
    - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
      with:
        node-version: 20.20.2
    - uses: hashicorp/setup-terraform@dfe3c3f87815947d99a8997f908cb6525fc44e9e # v4.0.1
      with:
        terraform_version: 1.11.4
        terraform_wrapper: false
    - run: npm ci --ignore-scripts
      shell: bash
