#!/bin/sh
# Builds the Dockerfile on local images. The arguments go to `buildah build`.
set -eu
cd "$(dirname "$0")/../.."
base=${PARLEY_BASE_IMAGE:-$(tests/packaging/base_image.sh)}
micromamba=${PARLEY_MICROMAMBA_IMAGE:-$(tests/packaging/micromamba_image.sh)}
exec buildah build --isolation chroot --layers --format docker --pull-never --build-arg BASE="$base" \
  --build-arg MICROMAMBA="$micromamba" "$@" .
