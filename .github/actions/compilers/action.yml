name: compilers
description: Installs Node.js and the Rust version that Cargo.toml names.

inputs:
  target:
    description: A Rust target to install. It may be the runner's own.
    required: true

runs:
  using: composite
  steps:
    - uses: actions/setup-node@v5
      with:
        node-version: 26
        package-manager-cache: false
    - shell: bash
      env:
        TARGET: ${{ inputs.target }}
      run: |
        rust=$(sed -n 's/^rust-version = "\(.*\)"$/\1/p' Cargo.toml)
        rustup toolchain install "$rust" --profile minimal --target "$TARGET"
        rustup default "$rust"
