#!/bin/sh
# Runs the type checker and the linter of web/ on the suite, or on the folder that is named.
# web/test/install.sh must have run.
set -eu
web=$(realpath "$(dirname "$0")/../../web")
cd "${1:-$(dirname "$0")}"
status=0
"$web/test/tsc.sh" -p . || status=1
"$web/node_modules/.bin/eslint" --config "$web/eslint.config.js" \
  --parser-options "project:$PWD/tsconfig.json" . || status=1
exit $status
