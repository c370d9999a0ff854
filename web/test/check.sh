#!/bin/sh
# The type checker on every project, and the linter. `npm run check` runs it.
set -eu
cd "$(dirname "$0")/.."
PATH=$PWD/node_modules/.bin:$PATH
status=0
find . -name node_modules -prune -o -name tsconfig.json -print0 | xargs -0 -n 1 tsc -p || status=1
eslint . || status=1
exit $status
