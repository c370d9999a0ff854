#!/bin/sh
# Prints the name of a bare Debian 12 for ARCH in Podman's store, which the first call makes. So no
# test pulls an image. It trusts the authorities that this system does.
set -eu
arch=${1:?names no architecture}
name=localhost/parley-base:$arch
if ! podman image exists "$name"; then
  # shellcheck disable=SC2016,SC2086  # The hook expands $1. No mirror is no argument.
  mmdebstrap --quiet --variant=minbase --architectures="$arch" --include=ca-certificates \
    --essential-hook='cp -rL /usr/local/share/ca-certificates "$1/usr/local/share/"' \
    --setup-hook='mkdir -p "$1/usr/local/share"' bookworm - ${DEBIAN_MIRROR-} </dev/null |
    podman import --quiet --arch "$arch" --change ENV=PATH=/usr/sbin:/usr/bin \
      --change ENV=NODE_EXTRA_CA_CERTS=/etc/ssl/certs/ca-certificates.crt - "$name" >&2
fi
echo "$name"
