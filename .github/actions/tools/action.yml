name: tools
description: Installs what .ci/run expects to find on the machine.

runs:
  using: composite
  steps:
    - uses: actions/setup-node@v5
      with:
        node-version: 26
        package-manager-cache: false
    # It fetches glibc 2.28 and the tools that Debian lacks.
    - uses: mamba-org/setup-micromamba@v3
      with:
        init-shell: none
        micromamba-binary-path: /usr/local/bin/micromamba
    - run: rustup component add clippy rustfmt
      shell: bash
