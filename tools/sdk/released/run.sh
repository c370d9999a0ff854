#!/bin/sh
# Tests a library with the devices' stores of earlier releases, or archives a store of this one.
# web/test/install.sh and the library's install.sh must have run.
#
#   tools/sdk/released/run.sh LIBRARY             python, kotlin, dart or swift
#   tools/sdk/released/run.sh LIBRARY --write X   writes tests/released/devices/LIBRARY-X.tar.xz
set -eu
run=$(dirname "$0")/../../../web/test/run.sh
export PARLEY_LIBRARIES="${1:-}"
case $#,${2:-} in
  1,) exec "$run" ../tools/sdk/released/stores.test.ts ;;
  3,--write) PARLEY_RELEASE=$3 exec "$run" ../tools/sdk/released/write.ts ;;
  *) echo "usage: tools/sdk/released/run.sh LIBRARY [--write RELEASE]" >&2 && exit 2 ;;
esac
