# Compiles the library for Swift with Apple's frameworks. Its tests run on Linux: ./check --sdks.
name: Swift

on:
  pull_request:
    paths: [Package.swift, tools/sdk/swift/**, .github/workflows/swift.yml]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  build:
    strategy:
      fail-fast: false
      matrix:
        platform: [iOS, macOS]
    runs-on: macos-15
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: xcodebuild build -scheme ParleyChat -destination 'generic/platform=${{ matrix.platform }}'
