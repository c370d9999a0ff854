#!/bin/sh
# Runs ./run and ./check of the last commit on a bare Debian 12 and 13. Needs what bare.sh needs.
#
#   tools/checks/debians.sh FOLDER             both; systems that are in the folder are used again
#   tools/checks/debians.sh FOLDER trixie      one
#   tools/checks/debians.sh --long FOLDER      with ./check --long
set -eu
long=
[ "${1-}" != --long ] || { long=$1; shift; }
folder=${1:?names no folder}
shift
[ $# != 0 ] || set -- bookworm trixie

for suite; do
  # shellcheck disable=SC2016  # The shell of that system expands them.
  "$(dirname "$0")/bare.sh" "$suite" "$folder/$suite" HEAD bash -ec '
    log=$(mktemp)
    ./run --data-dir "$(mktemp -d)" >"$log" 2>&1 &
    trap "kill $!" EXIT
    for line in "listens for clients" "^run: "; do
      until grep "$line" "$log"; do kill -0 $! || { cat "$log" && false; }; sleep 1; done
      echo "after $SECONDS s"
    done
    PARLEY_PASSWORD="correct horse" build/bin/parley --user ada register
    trap - EXIT
    kill $!
    wait $!
    ./check "$@"
    echo "./run and ./check took $SECONDS s"' bash ${long:+"$long"}
  echo "debians: $suite passed"
done
