#!/bin/sh
# Copies the sources into FOLDER, without leftovers of earlier builds: the files that git tracks, or
# all of a tree without git, such as the Dockerfile's.
set -eu
into=$(realpath "${1:?names no folder}")
cd "$(dirname "$0")/.."
touch "$into/.copying"
if [ -e .git ]; then
  git ls-files -z
else
  find . -mindepth 1 -maxdepth 1 ! -name build ! -name 'build-*' -print0
fi | tar --create --null --files-from - | tar --extract --directory "$into"

# A file that was edited during the last build here is older than its stale objects.
[ ! -e "$into/.copied" ] ||
  find "$into" -name 'obj-*' -prune -o -type f -newer "$into/.copied" ! -name .copying -exec touch {} +
mv "$into/.copying" "$into/.copied"
