#!/bin/sh
# Installs Dart, and compiles the adapter into build/sdk/dart. Quick when no source has changed.
set -eu
cd "$(dirname "$0")"
target=../../../build/sdk/dart
./dart.sh pub get --offline >/dev/null
sources=$(find dart.sh lib test/adapter.dart -type f -exec sha256sum {} + | sort | sha256sum)
[ "$sources" = "$(cat $target/installed 2>/dev/null)" ] && exit 0
mkdir -p $target
./dart.sh compile exe --verbosity warning test/adapter.dart --output $target/adapter
echo "$sources" >$target/installed
