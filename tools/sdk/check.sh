#!/bin/sh
# Checks that the generated files are current, and runs ruff, mypy --strict and ktlint.
# python/install.sh must have run.
set -eu
cd "$(dirname "$0")"
venv=$(realpath ../../build/sdk/venv)
status=0

./generate.py --check || status=1
(cd python && "$venv/bin/ruff" check --quiet) || status=1
(cd python && "$venv/bin/mypy" --no-error-summary) || status=1
kotlin/mvn.sh ktlint:check || status=1
[ $status = 0 ] && echo "libraries: nothing found"
exit $status
