#!/bin/sh
# Fetches Pushy and Google's fcm.v1.json into build/push-doubles. Quick when they are there.
set -eu
cd "$(dirname "$0")"
place=$(realpath -m ../../../build/push-doubles)
cat pom.xml requirements.txt | cmp -s - "$place/.installed" && exit 0
rm -rf "$place"
mvn --quiet --batch-mode --strict-checksums -DoutputDirectory="$place/pushy" \
  org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies
../../../tools/python -m venv "$place/venv"
"$place/venv/bin/pip" download --quiet --disable-pip-version-check --only-binary :all: --no-deps \
  --dest "$place/venv" -r requirements.txt
../../../tools/python -c '
import sys, zipfile
sys.stdout.buffer.write(zipfile.ZipFile(sys.argv[1]).read(sys.argv[2]))' "$place"/venv/*.whl \
  googleapiclient/discovery_cache/documents/fcm.v1.json >"$place/fcm.v1.json"
rm -r "$place/venv"
cat pom.xml requirements.txt >"$place/.installed"
