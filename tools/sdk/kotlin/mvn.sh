#!/bin/sh
# Runs Maven for this library, and prints only what goes wrong.
set -eu
cd "$(dirname "$0")"
# The runs are short, and may share few cores with other tests.
MAVEN_OPTS="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Djansi.noreset=true ${MAVEN_OPTS:-}"
# Java would warn that the Kotlin compiler uses sun.misc.Unsafe.
export MAVEN_OPTS="--sun-misc-unsafe-memory-access=allow $MAVEN_OPTS"
exec mvn --quiet --batch-mode --strict-checksums "$@"
