#!/bin/sh
# Runs the type checker and the linter of web/ on the screens. They need the types that install.sh installs.
set -eu
cd "$(dirname "$0")/.."
test/tsc.sh -p native/tsconfig.screens.json
test/tsc.sh -p native/tsconfig.hermes.json
test/tsc.sh -p native/tsconfig.tests.json
node_modules/.bin/eslint native
