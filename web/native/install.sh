#!/bin/sh
# Installs React Native and Jest. It is quick when they are there.
set -eu
cd "$(dirname "$0")"
../test/install.sh
cmp -s package-lock.json node_modules/.installed && exit 0
npm ci --ignore-scripts --no-audit --no-fund
cp package-lock.json node_modules/.installed
