#!/bin/sh
# Checks the types of the Python tour and of the whole generated package. Debian's mypy does not see
# the packages that these import.
set -eu
cd "$(dirname "$0")/../../.."
exec build/venv/bin/mypy --config-file web/openapi/test/mypy.ini --no-error-summary \
  build/openapi/parley_client web/openapi/tour.py
