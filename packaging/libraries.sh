#!/bin/sh
# Packs the libraries for JavaScript, Python and Kotlin into FOLDER, each with the licence. The
# library for C++ is a Debian package of build.sh.
set -eu
out=$(realpath "${1:?names no folder}")
cd "$(dirname "$0")/.."
place=$(mktemp -d)
trap 'rm -rf "$place"' EXIT

# A copy has no leftovers of earlier builds.
git ls-files -z | tar --create --null --files-from - | tar --extract --directory "$place"
cd "$place"

npm pack --loglevel warn --pack-destination "$out" ./web/client

cp LICENSE tools/sdk/python
/usr/bin/python3 -m venv venv
venv/bin/pip wheel --quiet --disable-pip-version-check --no-deps --wheel-dir "$out" tools/sdk/python

cd tools/sdk/kotlin
install -D -m 644 "$place/LICENSE" src/main/resources/META-INF/LICENSE
./mvn.sh package -Dmaven.test.skip
cp target/*.jar "$out"
cp pom.xml "$out/$(basename target/*.jar .jar).pom"
