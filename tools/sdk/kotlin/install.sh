#!/bin/sh
# Builds the library and its tests into target/, and checks it against Android's API.
# Quick when no source has changed.
set -eu
cd "$(dirname "$0")"
sources=$(find pom.xml src -type f -exec sha256sum {} + | sort | sha256sum)
[ "$sources" = "$(cat target/installed 2>/dev/null)" ] && exit 0
rm -rf target
./mvn.sh process-test-classes jar:jar dependency:build-classpath -Dmdep.outputFile=target/classpath
echo "$sources" >target/installed
