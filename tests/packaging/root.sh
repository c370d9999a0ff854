#!/bin/sh
# Prints the path of a bare Debian that has apt and the named packages. The first call makes it in
# build-roots/, and later calls share it, so callers must not change it.
#
#   tests/packaging/root.sh bookworm systemd-sysv,dbus
set -eu
suite=${1:?names no release of Debian} packages=${2:?names no packages}
cd "$(dirname "$0")/../.."
mkdir -p build-roots
root=$(realpath build-roots)/$suite-$(echo "$packages" | tr , -)
exec 9>"$root.lock"
flock 9
if [ ! -d "$root" ]; then
  tools/install-packages mmdebstrap >&2
  rm -rf --one-file-system "$root.partial"
  # shellcheck disable=SC2086  # No mirror is no argument.
  mmdebstrap --quiet --variant=apt --include="$packages" \
    --dpkgopt=force-unsafe-io "$suite" "$root.partial" ${DEBIAN_MIRROR-} </dev/null >&2
  # A read-only system cannot get these mount points later.
  mkdir -p "$root.partial/usr/share/zoneinfo"
  touch "$root.partial/etc/hosts"
  mv "$root.partial" "$root"
fi
echo "$root"
