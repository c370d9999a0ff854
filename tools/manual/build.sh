#!/bin/sh
# Builds the manual as a static site in build/manual/site. A broken link fails the build.
#
#   tools/manual/build.sh                  installs the generator if necessary, and builds
#   tools/manual/build.sh --serve [PORT]   also serves the site on 127.0.0.1, by default at port 8000
set -eu
cd "$(dirname "$0")/../.."
case ${1-} in
  "" | --serve) ;;
  *) echo "usage: tools/manual/build.sh [--serve [PORT]]" >&2 && exit 2 ;;
esac
out=build/manual
tools/manual/install.sh
rm -rf $out/pages $out/site
tools/python tools/manual/stage.py $out/pages
cp tools/manual/mkdocs.yml $out
cp tools/manual/extra.css $out/pages
(cd $out && venv/bin/zensical build --clean --strict)
echo "manual: built $out/site"
[ $# = 0 ] || exec tools/python -m http.server --bind 127.0.0.1 --directory $out/site "${2-8000}"
