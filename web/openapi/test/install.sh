#!/bin/sh
# Installs the packages of requirements.txt into build/venv. Quick when they are there.
set -eu
cd "$(dirname "$0")/../../.."
requirements=web/openapi/test/requirements.txt
cmp -s $requirements build/venv/.installed && exit 0
tools/python -m venv --clear build/venv
build/venv/bin/pip install --quiet --disable-pip-version-check --only-binary :all: -r $requirements
cp $requirements build/venv/.installed
