#!/bin/sh
# Runs Dart from conda-forge, which the first call installs below build-roots/ with micromamba.
set -eu
version=3.12.1
sdk=$(realpath -m "$(dirname "$0")/../../../build-roots/dart-$version")
if [ ! -e "$sdk/version" ]; then
  command -v micromamba >/dev/null || { echo "installing Dart needs micromamba" >&2 && exit 1; }
  mkdir -p "$(dirname "$sdk")"
  (
    flock 9
    [ -e "$sdk/version" ] ||
      micromamba create --quiet --yes --prefix "$sdk" --channel conda-forge dart-sdk=$version >&2
    echo $version >"$sdk/version" # The analyzer reads this file, which the package lacks.
  ) 9>"$sdk.lock"
fi
exec "$sdk/bin/dart" --suppress-analytics "$@"
