#!/bin/sh
# Packs the libraries for JavaScript, Python and Kotlin into FOLDER, each with the licence. The
# library for C++ is a Debian package of build.sh. Needs Node.js 26 and Python 3.14 on the PATH.
#
#   packaging/libraries.sh FOLDER [javascript|python|kotlin]...
set -eu
out=$(realpath "${1:?names no folder}")
shift
[ $# != 0 ] || set -- javascript python kotlin
place=$(mktemp -d)
trap 'rm -rf "$place"' EXIT
"$(dirname "$0")/copy-sources.sh" "$place"

for language; do
  cd "$place"
  case $language in
    javascript) npm pack --loglevel warn --pack-destination "$out" ./web/client ;;
    python)
      cp LICENSE tools/sdk/python
      python3 -m venv venv
      venv/bin/pip wheel --quiet --disable-pip-version-check --no-deps --wheel-dir "$out" \
        tools/sdk/python
      ;;
    kotlin)
      cd tools/sdk/kotlin
      install -D -m 644 "$place/LICENSE" src/main/resources/META-INF/LICENSE
      ./mvn.sh package -Dmaven.test.skip
      cp target/*.jar "$out"
      cp pom.xml "$out/$(basename target/*.jar .jar).pom"
      ;;
    *) echo "there is no library for $language to pack" >&2 && exit 2 ;;
  esac
done
