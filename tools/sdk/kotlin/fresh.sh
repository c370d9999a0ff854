#!/bin/sh
# Installs the library of the last commit as its README says, and uses it from an empty project in
# Java: once online, and then offline. Maven's local repository keeps the library.
set -eu
root=$(realpath "$(dirname "$0")/../../..")
# shellcheck source=tools/sdk/fresh/node.sh
. "$root/tools/sdk/fresh/node.sh"

git -C "$root" archive HEAD tools/sdk/kotlin | tar -x
tools/sdk/kotlin/mvn.sh install -Dmaven.test.skip
cp -R "$root/tools/sdk/fresh/app" .
tools/sdk/kotlin/mvn.sh -f "$work/app" dependency:build-classpath -Dmdep.outputFile=classpath
shows_history_offline "Kotlin, called from Java" java -cp "$(cat app/classpath)" app/Notes.java
