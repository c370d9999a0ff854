#!/bin/sh
# Tries the Debian packages and the tarball on a bare Debian that boots with systemd.
# Needs root, micromamba, and the packages mmdebstrap and systemd-container.
#
#   tests/packaging/system.sh bookworm build-packages
set -eu
suite=${1:?names no release of Debian} packages=$(realpath "${2:?names no folder}")
cd "$(dirname "$0")/../.."
place=$(mktemp -d)
trap 'rm -rf --one-file-system "$place"' EXIT
root=$place/root
bare=$(tests/packaging/root.sh "$suite" systemd-sysv,dbus)
cp -a "$bare" "$root"
mkdir "$root/packages"
cp "$packages"/*.deb "$packages"/*.tar.gz "$root/packages"
rm -f "$root"/packages/*dbgsym*

# The system has no network, so what the packages need waits in the cache of apt.
cp /etc/resolv.conf /etc/hosts "$root/etc"
chroot "$root" sh -ec 'apt-get update -qq
  apt-get install -qq --download-only --no-install-recommends /packages/*.deb'
cp docs/operate/install.md tests/packaging/life_of_packages.sh "$root/packages"

# The bot is built with the toolchain that a clone downloads on Debian, whatever this system has.
ln -s "$(command -v micromamba)" "$place"
CXX='' PATH=$place:/usr/bin XDG_DATA_HOME=$PWD/build-roots tools/with-toolchain.sh true

systemd-nspawn --quiet --boot --directory "$root" --private-network --register=no --keep-unit \
  --console=passive --link-journal=no --bind-ro "$PWD/build-roots/parley/toolchain:/opt" \
  'systemd.run=/packages/life_of_packages.sh' </dev/null >"$place/boot.log" 2>&1 || tail "$place/boot.log"
cat "$root/packages/log"
grep -q '^packages: passed' "$root/packages/log"
echo "system: $suite passed"
