#!/bin/sh
# Runs the library's own tests, with the node in PARLEY_BIN. `--filter WORD` chooses some of them.
set -eu
PARLEY_BIN=$(realpath "${PARLEY_BIN:-$(dirname "$0")/../../../build/bin}")
export PARLEY_BIN
cd "$(dirname "$0")"
./install.sh
exec ./toolchain.sh ../../../build/sdk/swift/debug/ParleyChatPackageTests.xctest \
  --testing-library swift-testing --no-parallel "$@"
