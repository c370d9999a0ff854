#!/bin/sh
# Runs the library's own tests, with the programs in PARLEY_BIN. An argument chooses those whose
# claims contain it.
set -eu
PARLEY_BIN=$(realpath "${PARLEY_BIN:-$(dirname "$0")/../../../build/bin}")
export PARLEY_BIN
cd "$(dirname "$0")"
./dart.sh pub get --offline >/dev/null
# The program must end by itself: a closed chat leaves no timer and no socket.
exec timeout 600 ./dart.sh run --enable-asserts test/all.dart "$@"
