# Runs the same as the build server: docs/internals/testing.md.
name: Check

on:
  pull_request:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: check-${{ github.ref }}
  cancel-in-progress: true

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    container:
      image: buildpack-deps:bookworm-scm # Debian 12 with git.
      options: --init --privileged --shm-size 1g # Tests make namespaces, and run Chromium.
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # The static checks compare with the last release.
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v2 # For GCC, CMake, Python, Node.js, Java, Dart and actionlint.
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: .ci/run
        env:
          LANG: C.UTF-8
          # The runner's user owns the checkout, and the container runs as root.
          GIT_CONFIG_COUNT: 1
          GIT_CONFIG_KEY_0: safe.directory
          GIT_CONFIG_VALUE_0: "*"
