#!/bin/sh
# Starts the adapter for the conformance suite. install.sh must have run.
set -eu
target=$(dirname "$0")/target
exec java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData \
  -cp "$target/classes:$target/test-classes:$(cat "$target/classpath")" parley.chat.AdapterKt
