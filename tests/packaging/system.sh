#!/bin/sh
# Tries what packaging/build.sh made on a bare Debian that boots with systemd, and as an image.
# Needs root, and the packages mmdebstrap, runc, skopeo, systemd-container and umoci.
#
#   tests/packaging/system.sh bookworm build-packages
set -eu
suite=${1:?names no release of Debian} packages=$(realpath "${2:?names no folder}")
cd "$(dirname "$0")/../.."
place=$(mktemp -d)
trap 'rm -rf --one-file-system "$place"' EXIT
root=$place/root

# The system has no network, so what the packages need waits in the cache of apt.
# shellcheck disable=SC2016,SC2086  # The hooks expand $1. No mirror is no argument.
mmdebstrap --quiet --variant=apt --include=systemd-sysv,dbus --skip=cleanup/apt \
  --customize-hook="mkdir \$1/packages; cp '$packages'/*.deb '$packages'/*.tar.gz \$1/packages" \
  --customize-hook='rm -f $1/packages/*dbgsym*; unset APT_CONFIG; chroot $1 sh -c \
    "apt-get install -qq --download-only --no-install-recommends g++ /packages/*.deb"' \
  "$suite" "$root" ${DEBIAN_MIRROR-} </dev/null
cp docs/operate/install.md tests/packaging/life_of_packages.sh "$root/packages"
systemd-nspawn --quiet --boot --directory "$root" --private-network --register=no --keep-unit \
  --console=passive --link-journal=no \
  'systemd.run=/packages/life_of_packages.sh' </dev/null >"$place/boot.log" 2>&1 || tail "$place/boot.log"
cat "$root/packages/log"
grep -q '^packages: passed' "$root/packages/log"

packaging/image.py "$packages"/parleyd_*.deb "$place/parley.tar"
tests/packaging/image_test.py "$place/parley.tar"
echo "system: $suite passed"
