#!/bin/sh
# Runs the conformance suite for some libraries, whose names are joined by commas:
#
#   tests/clients/run.sh javascript,python [RULE...]   the scenarios, or those of some rules
#   tests/clients/run.sh javascript,python trial       the mixed trial
#   tests/clients/run.sh javascript oracle [SEED...]   random histories, compared with the HTTP API
#   tests/clients/run.sh javascript bench              the cost of reconnecting and queuing
#   tests/clients/run.sh features                      writes the table in tools/sdk/README.md anew
set -eu
run=$(dirname "$0")/../../web/test/run.sh
suite=../tests/clients # From web/, where the packages are.
export PARLEY_LIBRARIES="${1:?name a library: javascript, native, python, kotlin, dart, swift or cpp}"
shift
case $PARLEY_LIBRARIES,$* in
  features,) exec "$run" $suite/write_features.ts ;;
  *,trial) exec "$run" $suite/test/trial.test.ts ;;
  *,bench) exec "$run" $suite/bench/main.ts ;;
  *,oracle*) shift && PARLEY_CHOSEN_SEEDS=$* exec "$run" $suite/oracle/main.ts ;;
  *) PARLEY_RULES=$* exec "$run" $suite/test_chosen.ts ;;
esac
