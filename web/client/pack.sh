#!/bin/sh
# Makes each entry point: one file for browsers, two for Node, and the types. `npm pack` runs it.
set -eu
cd "$(dirname "$0")"
build() { # SOURCE OUT FORMAT PLATFORM
  esbuild "src/$1" --bundle --target=es2022 --log-level=warning --outfile="dist/$2" --format="$3" \
    --platform="$4"
}
[ -x ../node_modules/.bin/tsc ] || ../test/install.sh
rm -rf dist
build index.ts index.js esm browser
build node.ts node.js esm node
build node.ts node.cjs cjs node
build capnp.ts capnp.js esm browser
build capnp_node.ts capnp_node.js esm node
build capnp_node.ts capnp_node.cjs cjs node
build growing.ts growing.js esm browser
build growing.ts growing.cjs cjs node
build sealed.ts sealed.js esm browser
build sealed.ts sealed.cjs cjs node
../node_modules/.bin/tsc -p . --noCheck --noEmit false --declaration --emitDeclarationOnly --outDir dist/types
# Types of CommonJS can be imported by both kinds of modules.
echo '{ "type": "commonjs" }' >dist/types/package.json
cp ../../LICENSE LICENSE
