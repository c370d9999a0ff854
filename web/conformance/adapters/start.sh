#!/bin/sh
# Starts an adapter of the JavaScript library from its sources: `javascript` or `native`.
set -eu
cd "$(dirname "$0")/../.."
program=node_modules/.tests/conformance/$1.mjs # From there it finds the packages.
esbuild "conformance/adapters/$1.ts" --bundle --packages=external --format=esm --platform=node \
  --log-level=warning --outfile="$program.$$"
mv "$program.$$" "$program" # Several may start at once.
exec node "$program"
