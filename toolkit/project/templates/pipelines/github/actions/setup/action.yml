name: setup
description: Installs Terraform or OpenTofu, and the packages of this repository, without running install scripts
runs:
  using: composite
  steps:
    - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
      with:
        node-version: 20.20.2
    - uses: hashicorp/setup-terraform@dfe3c3f87815947d99a8997f908cb6525fc44e9e # v4.0.1
      if: env.TERRAFORM_BINARY_NAME != 'tofu'
      with:
        terraform_version: __TERRAFORM__
        terraform_wrapper: false
    - run: npm ci --ignore-scripts
      shell: bash
    # npx puts node_modules/.bin on PATH.
    - if: env.TERRAFORM_BINARY_NAME == 'tofu'
      run: |
        arch=$([ "$RUNNER_ARCH" = ARM64 ] && echo arm64 || echo amd64)
        from=https://github.com/opentofu/opentofu/releases/download/v__TOFU__ zip=tofu___TOFU___linux_$arch.zip
        curl --fail --silent --show-error --location --remote-name "$from/$zip"
        curl --fail --silent --show-error --location "$from/tofu___TOFU___SHA256SUMS" | sha256sum --check --ignore-missing
        unzip -q -o -d node_modules/.bin "$zip" tofu
        rm "$zip"
      shell: bash
