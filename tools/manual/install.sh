#!/bin/sh
# Installs the site generator into build/manual/venv. Does nothing if it is up to date.
set -eu
cd "$(dirname "$0")/../.."
requirements=tools/manual/requirements.txt
venv=build/manual/venv
cmp -s $requirements $venv/.installed && exit 0
/usr/bin/python3 -c 'import ensurepip' 2>/dev/null || tools/install-packages python3-venv
/usr/bin/python3 -m venv --clear $venv
$venv/bin/pip install --quiet --disable-pip-version-check --only-binary :all: -r $requirements
cp $requirements $venv/.installed
