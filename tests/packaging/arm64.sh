#!/bin/sh
# Cross-compiles for arm64 with the Dockerfile, and tests the result under emulation. Needs root on
# amd64. The files stay in build-roots/arm64/. docs/internals/releasing.md explains the steps.
#
#   tests/packaging/arm64.sh            all steps
#   tests/packaging/arm64.sh STEP...    only these, with the files that are there
set -eu
cd "$(dirname "$0")/../.."
steps='packages server cluster pure'
out=$PWD/build-roots/arm64

build() { tests/packaging/dockerfile.sh --platform linux/arm64 "$@"; }

packages() {
  rm -rf "$out/packages"
  build --target packages --output "$out/packages"
  chmod 755 "$out/packages" # server.sh reads it as another user.
}

server() { tests/packaging/server.sh bookworm "$out/packages"; }

cluster() {
  rm -rf "$out/tarball"
  mkdir "$out/tarball"
  tar --extract --strip-components 1 --directory "$out/tarball" --file "$out"/packages/*.tar.gz
  PYTHONPATH=tools/bench tests/packaging/mixed_cluster.py "$out/tarball/bin"
}

pure() (
  build --target packager --tag parley-cross
  container=$(buildah from --pull-never parley-cross)
  trap 'buildah rm "$container" >/dev/null' EXIT
  mkdir -p "$out/source"
  find "$out/source" -mindepth 1 -maxdepth 1 ! -name 'obj-*' ! -name .copied -exec rm -r {} +
  packaging/copy-sources.sh "$out/source"
  inside=/parley/build-packages/source
  buildah run --isolation chroot --mount type=cache,target=/ccache --env CCACHE_DIR=/ccache \
    ${PARLEY_SEEDS:+--env "PARLEY_SEEDS=$PARLEY_SEEDS"} --volume "$out/source:$inside" \
    --workingdir $inside "$container" tests/packaging/cross_tests.sh "${TESTS:-.}" </dev/null
)

refuse() { echo "arm64: $1" >&2 && exit 2; }

for step; do
  echo "$steps" | tr ' ' '\n' | grep -qxF -- "$step" || refuse "the steps are $steps, not '$step'"
done
[ "$(id -u)-$(uname -m)" = 0-x86_64 ] || refuse 'this needs root on amd64'
# shellcheck disable=SC2086  # Each step is a word.
[ $# != 0 ] || set -- $steps

tools/install-packages arch-test buildah mmdebstrap podman qemu-user-static systemd-container
[ "$*" = packages ] || arch-test arm64 >/dev/null ||
  refuse 'register qemu with the kernel: see docs/internals/releasing.md'
mkdir -p "$out"
for step; do
  echo "arm64: $step"
  "$step"
done
echo 'arm64: passed'
