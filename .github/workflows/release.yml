# Builds and checks a release on each architecture, and publishes nothing: docs/internals/releasing.md.
name: Release

on:
  workflow_dispatch:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  release:
    strategy:
      fail-fast: false
      matrix:
        include:
          - {arch: amd64, runner: ubuntu-24.04}
          - {arch: arm64, runner: ubuntu-24.04-arm}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 120
    container:
      image: buildpack-deps:bookworm-scm # Debian 12 with git.
      options: --privileged # The checks start containers of their own.
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v2 # For GCC, CMake, Python, Node.js and Java.
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: packaging/release.sh
        env:
          # The runner's user owns the checkout, and the container runs as root.
          GIT_CONFIG_COUNT: 1
          GIT_CONFIG_KEY_0: safe.directory
          GIT_CONFIG_VALUE_0: "*"
      - uses: actions/upload-artifact@v4
        with:
          name: parley-${{ matrix.arch }}
          path: build-release/
          if-no-files-found: error
