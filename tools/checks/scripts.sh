#!/bin/sh
# Runs the linters and type checkers of all languages but C++, or of the kinds that are named:
#
#   tools/checks/scripts.sh [python|shell|openapi|typescript|python_sdk|kotlin|workflows]...
#
# What they ask for is in tools/setup.cfg, the tsconfig.json files and web/eslint.config.js.
set -eu
cd "$(dirname "$0")/../.."
status=0

[ $# -gt 0 ] || set -- python shell openapi typescript python_sdk kotlin workflows
for kind; do
  case $kind in
    python)
      tools/python -m flake8 --config tools/setup.cfg || status=1
      tools/python -m mypy --config-file tools/setup.cfg --no-error-summary packaging tools \
        web/examples/slack web/examples/webhooks tests/lint tests/packaging/server_test.py \
        tests/packaging/run_test.py tests/packaging/old_glibc_test.py tests/web || status=1
      ;;
    shell)
      shellcheck packaging/debian/*.config packaging/debian/*.post* || status=1
      find packaging tests tools web -name node_modules -prune -o -name '*.sh' \
        -exec shellcheck check run .ci/run tools/build tools/install-packages tools/python {} + || status=1
      ;;
    openapi) web/openapi/test/generate.sh && web/openapi/test/mypy.sh || status=1 ;;
    typescript)
      web/openapi/test/generate.sh || status=1 # The tours in web/openapi import generated clients.
      web/test/check.sh || status=1
      tests/clients/check.sh || status=1
      tests/clients/check.sh tests/node/access || status=1
      tests/clients/check.sh tests/released/devices/javascript || status=1
      tests/clients/check.sh tools/sdk/released || status=1
      ;;
    python_sdk) tools/sdk/check.sh python || status=1 ;;
    kotlin) tools/sdk/check.sh kotlin || status=1 ;;
    workflows) tools/checks/actionlint.sh || status=1 ;;
    *) echo "there are no linters called $kind" >&2 && exit 2 ;;
  esac
done
[ $status = 0 ] && echo "scripts: nothing found"
exit $status
