#!/bin/sh
# Starts the adapter for the conformance suite. install.sh must have run.
set -eu
here=$(dirname "$(realpath "$0")")
PYTHONPATH=$here/src exec "$here/../../../build/sdk/venv/bin/python" "$here/tests/adapter.py"
