#!/bin/sh
# Runs flake8 on the Python files, mypy on those that are no tests, shellcheck on the shell scripts,
# and tsc and ESLint on TypeScript. What they ask for is in tools/setup.cfg, tsconfig.json
# and web/eslint.config.js. tools/sdk/check.sh adds the checks of the other client libraries.
set -eu
cd "$(dirname "$0")/../.."
status=0

flake8 --config tools/setup.cfg || status=1
mypy --config-file tools/setup.cfg --no-error-summary packaging tools web/examples/slack \
  web/examples/webhooks || status=1
web/openapi/test/generate.sh || status=1 # The tours in web/openapi import generated clients.
web/openapi/test/mypy.sh || status=1
web/test/check.sh || status=1
tests/clients/check.sh || status=1
tools/sdk/check.sh || status=1
shellcheck packaging/debian/*.config packaging/debian/*.post* || status=1
find packaging tests tools web -name node_modules -prune -o -name '*.sh' \
  -exec shellcheck check run .ci/run tools/build tools/install-packages {} + || status=1
[ $status = 0 ] && echo "scripts: nothing found"
exit $status
