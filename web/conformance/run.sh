#!/bin/sh
# Runs the conformance suite for some libraries, whose names are joined by commas:
#
#   web/conformance/run.sh javascript,python [RULE...]     the scenarios, or those of some rules
#   web/conformance/run.sh javascript,python trial         the mixed trial
#   web/conformance/run.sh features                        writes the table in README.md anew
set -eu
run=$(dirname "$0")/../test/run.sh
export PARLEY_LIBRARIES="${1:?name a library: javascript, native, python or kotlin}"
shift
case $PARLEY_LIBRARIES,$* in
  features,) exec "$run" conformance/write_features.ts ;;
  *,trial) exec "$run" conformance/test/trial.test.ts ;;
  *) PARLEY_RULES=$* exec "$run" conformance/test/scenarios.test.ts ;;
esac
