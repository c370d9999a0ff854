#!/bin/sh
# Installs the packages of requirements.txt into build/sdk/venv. Quick when they are there.
set -eu
cd "$(dirname "$0")/../../.."
requirements=tools/sdk/python/requirements.txt
venv=build/sdk/venv
cmp -s $requirements $venv/.installed && exit 0
tools/python -m venv --clear $venv
$venv/bin/pip install --quiet --disable-pip-version-check --only-binary :all: -r $requirements
cp $requirements $venv/.installed
