#!/bin/sh
# Runs one file of tests, with web/ as the current folder:
#
#   web/test/run.sh client/test/parts.test.ts [OPTIONS OF NODE]
set -eu
cd "$(dirname "$0")/.."
PATH=$(realpath -m "${PARLEY_BIN:-../build/bin}"):$PATH # The fixtures find parleyd there.
source=$1
shift
program=node_modules/.tests/${source%.ts}.mjs # From there it finds the packages.
mkdir -p node_modules/.tests # The path of a source outside web/ only passes through this folder.
esbuild "$source" --bundle --packages=external --format=esm --platform=node --sourcemap=inline \
  --log-level=warning --outfile="$program.$$"
mv "$program.$$" "$program" # Another run of this file may be reading the program.
exec node --test-reporter=spec --enable-source-maps "$@" "$program"
