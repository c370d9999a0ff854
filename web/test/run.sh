#!/bin/sh
# Runs one file of tests, with web/ as the current folder:
#
#   web/test/run.sh client/test/parts.test.ts [OPTIONS OF NODE]
set -eu
cd "$(dirname "$0")/.."
source=$1
shift
program=node_modules/.tests/${source%.ts}.mjs # From there it finds the packages.
esbuild "$source" --bundle --packages=external --format=esm --platform=node --sourcemap=inline \
  --log-level=warning --outfile="$program"
exec node --enable-source-maps --test-reporter=spec "$@" "$program"
