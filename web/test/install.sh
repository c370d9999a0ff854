#!/bin/sh
# Installs the packages of web/package-lock.json. Quick when they are there.
set -eu
cd "$(dirname "$0")/.."
cmp -s package-lock.json node_modules/.installed && exit 0
npm ci --ignore-scripts --no-audit --no-fund
cp package-lock.json node_modules/.installed
