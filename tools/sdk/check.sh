#!/bin/sh
# Checks that the generated files are current, and runs the linters of both libraries or of one:
#
#   tools/sdk/check.sh [python|kotlin]
#
# Python's are ruff and mypy --strict, which python/install.sh installs. Kotlin's is ktlint.
set -eu
cd "$(dirname "$0")"
case $#,${1:-} in
  0, | 1,python | 1,kotlin) only=${1:-} ;;
  *) echo "usage: tools/sdk/check.sh [python|kotlin]" >&2 && exit 2 ;;
esac
status=0

./generate.py --check || status=1
if [ "$only" != kotlin ]; then
  venv=$(realpath ../../build/sdk/venv)
  (cd python && "$venv/bin/ruff" check --quiet) || status=1
  (cd python && "$venv/bin/mypy" --no-error-summary) || status=1
fi
if [ "$only" != python ]; then
  kotlin/mvn.sh ktlint:check || status=1
fi
[ $status = 0 ] && echo "${only:-libraries}: nothing found"
exit $status
