#!/bin/sh
# Makes the files of the web chat and the library that a node serves, and compressed copies:
#
#   web/build.sh ESBUILD FOLDER
set -eu
out=$(realpath "$2")
cd "$(dirname "$0")/chat"
esbuild=$1
bundle() {
  "$esbuild" --bundle --minify --target=es2022 --charset=utf8 --log-level=warning "$@"
}
{
  cat index.html
  printf '<style>'
  bundle style.css
  printf '</style>\n<body>\n<script type="module">'
  bundle src/main.tsx --format=esm --tsconfig=tsconfig.json
  printf '</script>\n'
} >"$out/chat.html"
bundle worker/main.ts >"$out/parley-worker.js"
cp manifest.json "$out/parley.webmanifest"
cp icon.png "$out/parley-icon.png"
bundle ../client/src/index.ts --format=esm >"$out/parley.js"
bundle ../client/src/sealed.ts --format=esm >"$out/parley-sealed.js"
cd "$out"
gzip -9nkf chat.html parley-worker.js parley.webmanifest parley-icon.png parley.js parley-sealed.js
