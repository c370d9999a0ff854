#!/bin/sh
# Runs the analyzer, and checks the format. With --fix it formats.
set -eu
cd "$(dirname "$0")"
./dart.sh pub get --offline >/dev/null
[ "${1:-}" = --fix ] && set -- || set -- --output none --set-exit-if-changed
./dart.sh format "$@" lib/*.dart lib/src/*.dart example test
./dart.sh analyze --fatal-infos
