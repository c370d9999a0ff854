#!/bin/sh
# Prints the name of an image in Podman's store that has only this system's micromamba, for the
# Dockerfile's MICROMAMBA. The first call makes it.
set -eu
name=localhost/parley-micromamba
if ! podman image exists "$name"; then
  program=$(command -v micromamba)
  tar --create --dereference --directory "${program%/*}" --transform 's|^|bin/|' micromamba |
    podman import --quiet - "$name" >&2
fi
echo "$name"
