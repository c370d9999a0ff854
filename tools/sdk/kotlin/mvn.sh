#!/bin/sh
# Runs Maven for this library, and prints only what goes wrong.
set -eu
cd "$(dirname "$0")"
# No run is long enough for the optimising compiler to pay.
export MAVEN_OPTS="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Djansi.noreset=true ${MAVEN_OPTS:-}"
exec mvn --quiet --batch-mode --strict-checksums "$@"
