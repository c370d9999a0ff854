#!/bin/sh
# Makes the Debian packages, the tarball, the wheel and the npm package of the server for this
# release of Debian, in build-packages/.
set -eu
cd "$(dirname "$0")/.."
tools/install-packages packaging/packages.txt
PATH=$(tools/with-toolchain.sh printenv PATH)

# dpkg-buildpackage writes into its source tree and beside it, so it gets a copy.
out=$PWD/build-packages
mkdir -p "$out/source"
find "$out" "$out/source" -mindepth 1 -maxdepth 1 ! -name source ! -name 'obj-*' ! -name .copied \
  -exec rm -r {} +
packaging/copy-sources.sh "$out/source"
mv "$out/source/packaging/debian" "$out/source"

# A later commit is an upgrade, and so is a later Debian.
if [ -e .git ]; then
  PARLEY_COMMIT=$(git rev-parse --short=8 HEAD) # The copy has no history.
  export PARLEY_COMMIT
  when=$(TZ=UTC git log -1 --format=%cd --date=format-local:%Y%m%d%H%M)
else
  when=$(date --utc +%Y%m%d%H%M)
fi
sed -i "1s/)/+$when~deb$(cut -d . -f 1 /etc/debian_version))/" "$out/source/debian/changelog"

jobs=$(tools/jobs.sh)
export DEB_BUILD_OPTIONS="nocheck ${DEB_BUILD_OPTIONS-}"
(cd "$out/source" && dpkg-buildpackage --jobs="$jobs" --build=binary --no-sign --no-pre-clean)
lintian --allow-root --fail-on error "$out"/parleyd_*.deb "$out"/*-clients_*.deb "$out"/lib*.deb
packaging/tarball.sh "$out"
packaging/server/pack.sh "$out"
find "$out" -maxdepth 1 -name '*.deb' -o -name '*gz' -o -name '*.whl' | sort
