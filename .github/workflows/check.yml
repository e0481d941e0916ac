# This workflow has never run. See "Making a release" in CONTRIBUTING.md.
name: Check
on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      target:
        description: With "full", the job runs "make full".
        type: string
        default: check
permissions:
  contents: read
jobs:
  check:
    runs-on: ubuntu-latest
    timeout-minutes: ${{ inputs.target == 'full' && 360 || 90 }}
    container:
      image: golang:1.27-bookworm
      options: --privileged --init # tests make network namespaces
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the compatibility tests build earlier releases
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run "$TARGET"
        env:
          TARGET: ${{ inputs.target }}
