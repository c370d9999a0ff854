#!/bin/sh
# Builds and checks all files of a release in build-release/, and publishes nothing. Needs root on
# Debian, and builds for its architecture. docs/internals/releasing.md explains the steps.
#
#   packaging/release.sh            all steps
#   packaging/release.sh STEP...    only these, with the files that are there
set -eu
umask 022
cd "$(dirname "$0")/.."
steps='packages libraries image sbom check_libraries check_server check_glibc check_image check_system list'
out=$PWD/build-release
suite=$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)
version=$(sed -n '1s/.*(\(.*\)).*/\1/p' packaging/debian/changelog)
image=$out/parley-$version-image.tar

packages() {
  rm -f "$out"/*.deb "$out"/*.tar.gz "$out"/parley[-_]server-*
  packaging/build.sh
  cp build-packages/*.deb build-packages/*.tar.gz build-packages/parley[-_]server-* "$out"
}

libraries() {
  rm -f "$out"/parley[-_]chat-*
  runtimes=$(tests/packaging/runtimes.sh)
  PATH=$runtimes/bin:$PATH packaging/libraries.sh "$out"
}

image() {
  rm -f "$out"/*-image.tar*
  packaging/image.py "$out"/parleyd_*.deb "$image"
}

sbom() {
  bill=$(packaging/sbom.py build-packages/source/obj-"$(uname -m)"-* --image "$image")
  printf '%s\n' "$bill" >"$out/parley-$version-$(dpkg --print-architecture).cdx.json"
}

check_libraries() { tests/packaging/packed_libraries.sh "$out"; }
check_server() { tests/packaging/server.sh "$suite" "$out"; }
check_glibc() { tests/packaging/old_glibc.sh "$out"; }
check_image() { tests/packaging/image_test.py "$image"; }
check_system() { tests/packaging/system.sh "$suite" "$out"; }
list() { packaging/list.sh "$out"; }

refuse() { echo "release: $1" >&2 && exit 2; }

for step; do
  echo "$steps" | tr ' ' '\n' | grep -qxF -- "$step" || refuse "the steps are $steps, not '$step'"
done
[ "$(id -u)" = 0 ] || refuse 'the image and the bare systems need root'
case $suite-$(uname -m) in
  bookworm-x86_64 | trixie-x86_64 | bookworm-aarch64 | trixie-aarch64) ;;
  *) refuse 'this system is not Debian 12 or 13 for amd64 or arm64' ;;
esac
if [ $# = 0 ]; then
  rm -rf "$out"
  # shellcheck disable=SC2086  # Each step is a word.
  set -- $steps
fi

tools/install-packages git iproute2 mmdebstrap runc skopeo systemd-container umoci unzip
# shellcheck source=tools/checks/toolchains.sh
. tools/checks/toolchains.sh
mkdir -p "$out"
trap '[ $? = 0 ] || echo "release: the step $step failed" >&2' EXIT
for step; do
  echo "release: $step"
  case $step in # These would describe older files.
    check_*) ;;
    list) rm -f "$out/CONTENTS.txt" "$out/SHA256SUMS" ;;
    *) rm -f "$out"/*.cdx.json "$out/CONTENTS.txt" "$out/SHA256SUMS" ;;
  esac
  began=$(date +%s)
  "$step"
  echo "release: $step took $(($(date +%s) - began)) s"
done
