#!/bin/sh
# Runs the library's own tests, with the programs in PARLEY_BIN. Arguments go to Maven.
set -eu
PARLEY_BIN=$(realpath "${PARLEY_BIN:-$(dirname "$0")/../../../build/bin}")
export PARLEY_BIN PATH="$PARLEY_BIN:$PATH"
cd "$(dirname "$0")"
./install.sh
./mvn.sh surefire:test "$@"
