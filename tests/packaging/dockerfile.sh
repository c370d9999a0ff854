#!/bin/sh
# Builds the Dockerfile on the base of base_image.sh. The arguments go to `buildah build`.
set -eu
cd "$(dirname "$0")/../.."
base=${PARLEY_BASE_IMAGE:-$(tests/packaging/base_image.sh "$(dpkg --print-architecture)")}
exec buildah build --isolation chroot --layers --format docker --pull-never --build-arg BASE="$base" \
  "$@" .
