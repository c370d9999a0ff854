#!/bin/sh
# Installs the site generator into build/manual/venv. Does nothing if it is up to date.
set -eu
cd "$(dirname "$0")/../.."
requirements=tools/manual/requirements.txt
venv=build/manual/venv
cmp -s $requirements $venv/.installed && exit 0
tools/python -m venv --clear $venv
$venv/bin/pip install --quiet --disable-pip-version-check --only-binary :all: -r $requirements
cp $requirements $venv/.installed
