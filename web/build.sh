#!/bin/sh
# Makes the files that a node serves, compressed copies, and the table that pages.cpp includes:
#
#   web/build.sh ESBUILD FOLDER
#
# Each file below FOLDER/sites/SITE gets a row, with the rest of its name as its path.
set -eu
out=$(realpath "$2")
sites=$out/sites
cd "$(dirname "$0")"
esbuild=$1
bundle() {
  "$esbuild" --bundle --minify --target=es2022 --charset=utf8 --log-level=warning "$@"
}

library() {
  bundle client/src/index.ts --format=esm --outfile="$sites/library/parley-1.js"
  bundle client/src/sealed.ts --format=esm --outfile="$sites/library/parley-sealed.js"
  cp ../schema/client.capnp "$sites/library"
}

# Prints the paths of the chat's assets that pass these tests of find.
assets() {
  (cd "$sites/chat" && find assets -type f "$@" | sort | sed 's|^|/|' | xargs)
}

# The page and the element share their modules. The name of an asset has a hash of its content.
chat() {
  site=$sites/chat
  bundle chat/style.css --outfile="$out/chat.css"
  style=$(bundle chat/styles/page.css)
  bundle page=chat/src/main.tsx element=chat/src/element.ts --format=esm --splitting \
    --tsconfig=chat/tsconfig.json --alias:parley-styles="$out/chat.css" --loader:.css=text \
    --entry-names='[name]-[hash]' --outdir="$site/assets"
  bundle chat/worker/main.ts --outfile="$site/parley-worker.js"
  cp chat/manifest.json "$site/parley.webmanifest"
  cp chat/icon.png "$site/parley-icon.png"
  page=$(cd "$site" && echo assets/page-*.js)
  printf 'export * from "./%s";\n' "$(cd "$site" && echo assets/element-*.js)" >"$site/parley-chat-1.js"
  {
    cat chat/index.html
    grep -o 'chunk-[A-Z0-9]*\.js' "$site/$page" | sort -u |
      sed 's|.*|<link rel="modulepreload" href="/assets/&">|'
    printf '<meta name="parley-offline" content="%s">\n' \
      "$(assets ! -name 'emoji*' ! -name 'element-*' ! -name 'visit-*' ! -name '??-*')"
    printf '<meta name="parley-languages" content="%s">\n' "$(assets -name '??-*')"
    printf '<style>%s</style>\n<body>\n' "$style"
    printf '<script type="module">import "/%s";</script>\n' "$page"
  } >"$site/index.html"
}

dashboard() {
  mkdir "$sites/dashboard"
  script=$(bundle dashboard/src/main.tsx --format=esm --tsconfig=dashboard/tsconfig.json)
  style=$(bundle dashboard/style.css)
  {
    cat dashboard/index.html
    printf '<style>%s</style>\n<body>\n<script type="module">%s</script>\n' "$style" "$script"
  } >"$sites/dashboard/index.html"
}

type_of() {
  case $1 in
    *.html) echo text/html ;;
    *.js) echo text/javascript ;;
    *.capnp) echo text/plain ;;
    *.css) echo text/css ;;
    *.png) echo image/png ;;
    *.svg) echo image/svg+xml ;;
    *.webmanifest) echo application/manifest+json ;;
    *) echo "web/build.sh has no media type for $1" >&2 && exit 1 ;;
  esac
}

rm -rf "$sites"
library
chat
dashboard
cd "$sites"
number=0
find . -type f | cut -c 3- | LC_ALL=C sort | while read -r file; do
  type=$(type_of "$file")
  gzip -9nk "$file"
  number=$((number + 1))
  printf 'PARLEY_FILE(%s, "%s", "/%s", "%s")\n' $number "${file%%/*}" "${file#*/}" "$type"
done >"$out/pages.new"
mv "$out/pages.new" "$out/pages.inc"
