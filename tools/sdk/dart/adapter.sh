#!/bin/sh
# Starts the adapter for the conformance suite. install.sh must have run.
set -eu
trap '' XFSZ # The suite stands in for a full disk with a limit on the size of files.
exec "$(dirname "$0")/../../../build/sdk/dart/adapter"
