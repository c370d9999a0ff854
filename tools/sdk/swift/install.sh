#!/bin/sh
# Installs the toolchain, and builds the library, its adapter and its tests into build/sdk/swift.
# It prints only what goes wrong. Arguments go to `swift build`.
set -eu
log=$("$(dirname "$0")/toolchain.sh" swift build --scratch-path build/sdk/swift --build-tests \
  -Xswiftc -warnings-as-errors "$@" 2>&1) || { printf '%s\n' "$log" >&2 && exit 1; }
