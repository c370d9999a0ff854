#!/bin/sh
# Starts the adapter for the conformance suite. install.sh must have run.
set -eu
here=$(dirname "$0")
exec "$here/toolchain.sh" "$here/../../../build/sdk/swift/debug/ParleyAdapter"
