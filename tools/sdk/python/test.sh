#!/bin/sh
# Runs the library's own tests, with the programs in PARLEY_BIN. Arguments go to pytest.
set -eu
cd "$(dirname "$0")"
root=$(realpath ../../..)
export PARLEY_BIN="${PARLEY_BIN:-$root/build/bin}" PYTHONPATH="$PWD/src:$root/tools/bench"
PATH=$PARLEY_BIN:$PATH # The fixtures find parleyd there.
exec "$root/build/sdk/venv/bin/python" -m pytest --quiet "$@"
