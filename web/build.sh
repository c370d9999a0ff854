#!/bin/sh
# Makes one file each of the web chat, the library and its module for sealed conversations, and compressed copies:
#
#   web/build.sh ESBUILD CHAT.html LIBRARY.js SEALED.js
set -eu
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
} >"$2"
bundle ../client/src/index.ts --format=esm >"$3"
bundle ../client/src/sealed.ts --format=esm >"$4"
gzip -9nkf "$2" "$3" "$4"
