#!/bin/sh
# Prints the path of a folder whose bin/ has Node.js 26 and Python 3.14, which the packages require
# and Debian lacks. The first call makes it in build-roots/, with micromamba.
set -eu
cd "$(dirname "$0")/../.."
mkdir -p build-roots
place=$(realpath build-roots)/runtimes
exec 9>"$place.lock"
flock 9
[ -x "$place/bin/node" ] || micromamba create --yes --quiet --prefix "$place" --override-channels \
  --channel conda-forge nodejs=26 python=3.14 >&2
echo "$place"
