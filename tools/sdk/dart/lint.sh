#!/bin/sh
# Runs the analyzer, and checks the format. With --fix it formats.
set -eu
cd "$(dirname "$0")"
./dart.sh pub get --offline >/dev/null
if [ "${1:-}" = --fix ]; then set --; else set -- --output none --set-exit-if-changed; fi
./dart.sh format "$@" lib/*.dart lib/src/*.dart example test
./dart.sh analyze --fatal-infos
