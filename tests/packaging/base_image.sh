#!/bin/sh
# Prints the name of a bare Debian 12 in Podman's store, which the first call makes. So no
# test pulls an image. It trusts the authorities that this system does.
set -eu
name=localhost/parley-base
if ! podman image exists "$name"; then
  # shellcheck disable=SC2016,SC2086  # The hook expands $1. No mirror is no argument.
  mmdebstrap --quiet --variant=minbase --include=ca-certificates \
    --essential-hook='cp -rL /usr/local/share/ca-certificates "$1/usr/local/share/"' \
    --setup-hook='mkdir -p "$1/usr/local/share"' bookworm - ${DEBIAN_MIRROR-} </dev/null |
    podman import --quiet --change ENV=PATH=/usr/sbin:/usr/bin \
      --change ENV=PIP_CERT=/etc/ssl/certs/ca-certificates.crt \
      --change ENV=NODE_EXTRA_CA_CERTS=/etc/ssl/certs/ca-certificates.crt - "$name" >&2
fi
echo "$name"
