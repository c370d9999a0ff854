#!/bin/sh
# Generates both clients from the committed document into build/openapi. A warning of the Python
# generator is a failure. Quick when the document and the generators have not changed.
set -eu
cd "$(dirname "$0")/../../.."
PATH=$PWD/build/venv/bin:$PWD/web/node_modules/.bin:$PATH
document=docs/reference/openapi.json
out=build/openapi
inputs=$(cksum $document web/package-lock.json web/openapi/test/requirements.txt web/openapi/test/generate.sh)
mkdir -p build
exec 9>$out.lock # The linters and a test may run this at the same time.
flock 9
[ "$inputs" = "$(cat $out/inputs 2>/dev/null)" ] && exit 0
rm -rf $out
mkdir -p $out
openapi-typescript $document -o $out/parley.ts # As a .d.ts file, tsc would skip it.
openapi-python-client generate --path $document --meta none --output-path $out/parley_client --fail-on-warning
echo "$inputs" >$out/inputs
