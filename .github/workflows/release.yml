# This workflow has never run. See "Making a release" in CONTRIBUTING.md.
name: Release
on:
  push:
    tags: ['v[0-9]*']
permissions:
  contents: read
defaults:
  run:
    shell: bash
jobs:
  check:
    uses: ./.github/workflows/check.yml
    with:
      target: full

  packages:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    container: golang:1.27-bookworm
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: apt-get update && apt-get install -y zip gcc-aarch64-linux-gnu libc6-dev-arm64-cross
      - run: make release
      - uses: actions/upload-artifact@v7
        with:
          name: packages
          path: bin/release

  demo:
    needs: packages
    strategy:
      fail-fast: false
      matrix:
        include:
          - {runner: macos-latest, system: darwin-arm64}
          - {runner: windows-latest, system: windows-amd64}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 15
    steps:
      - if: runner.os == 'Windows'
        run: git config --global core.autocrlf false && choco install make --yes
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          name: packages
          path: bin/release
      - run: make demo PACKAGE="bin/release/coop-$GITHUB_REF_NAME-${{ matrix.system }}.zip"

  draft:
    needs: [check, demo]
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: packages
      - run: gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --draft --verify-tag --notes '' ./*
        env:
          GH_TOKEN: ${{ github.token }}
