#!/bin/sh
# Runs a command with Debian 13's Swift, which the first call installs below build-roots/.
#
#   toolchain.sh swift ARGUMENT...   Runs swift in the repository, which it sees as /mnt. It shares
#                                    /tmp with the host, and needs root.
#   toolchain.sh PROGRAM ARGUMENT... Becomes a program that swift has built, on the host.
set -eu
repository=$(realpath "$(dirname "$0")/../../..")
root=$("$repository/tests/packaging/root.sh" trixie swiftlang,libsqlite3-dev,git,pkgconf)

if [ "${1:?names no command}" != swift ]; then
  libraries=$root/usr/lib/$(uname -m)-linux-gnu
  exec "$libraries"/ld-linux-*.so.? \
    --library-path "$libraries:$root/usr/libexec/swift/lib/swift/linux" "$@"
fi

mkdir -p "$repository/build/sdk/swift/home"
# shellcheck disable=SC2016  # The inner shell expands them.
exec unshare --mount --propagation private sh -ec '
  mount --bind -o ro "$0" "$0"
  mount --bind "$1" "$0/mnt"
  mount --bind "$1/build/sdk/swift/home" "$0/root"
  mount --bind /tmp "$0/tmp"
  for place in dev proc; do mount --rbind /$place "$0/$place"; done
  shift
  exec chroot "$0" env -i -C /mnt HOME=/root LANG=C.UTF-8 PATH=/usr/bin "$@"' \
  "$root" "$repository" "$@"
