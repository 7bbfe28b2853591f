# Runs the second level of checks (.github/CONTRIBUTING.md) on pushes and pull requests, and all checks weekly or on demand.
name: ci

on:
  push:
    branches: ["**"]
  pull_request:
  schedule:
    - cron: "17 19 * * 6"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  checks:
    uses: ./.github/workflows/checks.yml
    with:
      level: ${{ (github.event_name == 'schedule' || github.event_name == 'workflow_dispatch') && 'all' || 'ci' }}
