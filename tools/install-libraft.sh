#!/bin/sh
# Installs libraft 0.22.1 on Debian 12, which has an older one. It comes from the backports,
# or else is built from Debian 13's source package. tools/install-packages calls this as root.
set -eu
export DEBIAN_FRONTEND=noninteractive
# shellcheck disable=SC2016  # That is apt's own notation.
mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Origin: Debian' 'Codename: bookworm' | head -n 1)
[ -n "$mirror" ] || exit 0 # CMake says what is missing, unless libraft was installed by hand.

place=$(mktemp -d)
trap 'rm -rf "$place"' EXIT
cd "$place"
install -d . lists/partial

# A temporary list leaves the system's sources alone.
apt_of_list() {
  apt-get -qq -o Dir::Etc::SourceList="$place/sources.list" -o Dir::Etc::SourceParts=/dev/null \
    -o Dir::State::Lists="$place/lists" "$@"
}

echo "deb $mirror bookworm-backports main" >sources.list
if apt_of_list update &&
  apt_of_list install -y --no-install-recommends -t bookworm-backports "libraft-dev=0.22.1-*"; then
  exit 0
fi

echo "The backports have no libraft 0.22.1, so it is built from Debian 13's source package."
apt-get install -qq -y --no-install-recommends build-essential debhelper libuv1-dev python3-sphinx
echo "deb-src $mirror trixie main" >sources.list
apt_of_list update
apt_of_list -o APT::Sandbox::User=root source raft
(cd raft-0.22.1 && DEB_BUILD_OPTIONS=nocheck \
  dpkg-buildpackage --no-check-builddeps --build=binary --no-sign)
apt-get install -qq -y --no-install-recommends ./libraft0_*.deb ./libraft-dev_*.deb
