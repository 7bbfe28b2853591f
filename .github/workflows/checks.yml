# Builds the program and its tests once, then runs each part of tests/all in its own job. macOS and Windows run the README's commands.
name: checks

on:
  workflow_call:
    inputs:
      level:
        description: Either "ci" or "all".
        type: string
        required: true

permissions:
  contents: read

env:
  CI_CACHE: /var/cache/yepiao
  # Incremental data would fill GitHub's cache within a few commits.
  CARGO_INCREMENTAL: 0
  CACHED_PATHS: |
    /var/cache/yepiao
    /usr/local/cargo/registry

jobs:
  build:
    runs-on: ubuntu-24.04
    # The checks take their tools from Debian. The Rust version must match Cargo.toml.
    container: rust:1.100-trixie
    timeout-minutes: 60
    outputs:
      parts: ${{ steps.list.outputs.parts }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/tools
      - uses: actions/cache@v5
        with:
          path: ${{ env.CACHED_PATHS }}
          key: build-${{ hashFiles('Cargo.lock', 'Cargo.toml') }}-${{ github.sha }}
          restore-keys: build-${{ hashFiles('Cargo.lock', 'Cargo.toml') }}-
      - run: .ci/run build
      - id: list
        name: List the parts
        env:
          LEVEL: ${{ inputs.level }}
        run: echo "parts=$(tests/all --list "$LEVEL" | grep -vx compose | jq --raw-input --null-input --compact-output '[inputs]')" >> "$GITHUB_OUTPUT"

  part:
    name: ${{ matrix.part }}
    needs: build
    runs-on: ubuntu-24.04
    container: rust:1.100-trixie
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.build.outputs.parts) }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/tools
      - uses: actions/cache/restore@v5
        with:
          path: ${{ env.CACHED_PATHS }}
          key: build-${{ hashFiles('Cargo.lock', 'Cargo.toml') }}-${{ github.sha }}
      - if: matrix.part == 'type-check'
        run: rustup target add aarch64-apple-darwin x86_64-pc-windows-msvc
      - if: matrix.part == 'windows'
        run: rustup target add x86_64-pc-windows-gnu
      - run: .ci/run "$PART"
        env:
          PART: ${{ matrix.part }}
      - name: Keep the traces of failed browser tests
        if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: traces-${{ matrix.part }}
          # .ci/run works in a copy of the checkout.
          path: ${{ env.CI_CACHE }}/下载/my work/checkout/src/web/test-results
          if-no-files-found: ignore

  # The README's two commands, in a fresh clone as a newcomer has it.
  readme:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { runner: macos-15, target: aarch64-apple-darwin }
          - { runner: windows-2025, target: x86_64-pc-windows-msvc }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    defaults:
      run:
        # On Windows, this is Git Bash.
        shell: bash
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/compilers
        with:
          target: ${{ matrix.target }}
      - run: tests/checks/tour
      - run: tests/run

  # This part needs the runner's Docker engine and its published ports, so it cannot run in a container.
  compose:
    if: inputs.level == 'all'
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/compilers
        with:
          target: x86_64-unknown-linux-gnu
      - run: tests/all compose
        env:
          DOCKER_ENGINE: installed
          # The watchdog cannot see the compiler at work inside the engine.
          QUIET_SECONDS: 3600
