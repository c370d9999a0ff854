#!/bin/sh
# Installs the library of the last commit into an empty project from its git URL, and runs the
# README's example there: once online, and then offline.
set -eu
root=$(realpath "$(dirname "$0")/../../..")
# shellcheck source=tools/sdk/fresh/node.sh
. "$root/tools/sdk/fresh/node.sh"

export PUB_CACHE="$work/pub"
cat >pubspec.yaml <<END
name: app
environment: {sdk: ^3.8.0}
dependencies:
  parley_chat:
    git: {url: "file://$root", ref: "$(git -C "$root" rev-parse HEAD)", path: tools/sdk/dart}
END
cp "$root/tools/sdk/dart/example/notes.dart" .
"$root/tools/sdk/dart/dart.sh" pub get >/dev/null
shows_history_offline Dart "$root/tools/sdk/dart/dart.sh" run notes.dart
