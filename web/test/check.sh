#!/bin/sh
# The type checker on every project, the linter, and a search for import cycles in the library.
# `npm run check` runs it.
set -eu
cd "$(dirname "$0")/.."
PATH=$PWD/node_modules/.bin:$PATH
status=0
find . -name node_modules -prune -o -name tsconfig.json -print0 | xargs -0 -n 1 tsc -p || status=1
eslint . || status=1
# tsort gets a pair of files for each import, also of types, and names the files of a cycle.
grep -rEo '(from|import) "\.[^"]+' client/src | while IFS=':"' read -r file _ imported; do
  realpath -m --relative-to=. "$file" "${file%/*}/${imported%.js}.ts"
done | tsort >/dev/null || status=1
exit $status
