# This workflow has never run. See "Making a release" in CONTRIBUTING.md.
name: Nightly
on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  full:
    uses: ./.github/workflows/check.yml
    with:
      target: full
