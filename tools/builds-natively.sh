#!/bin/sh
# Succeeds if this system has the exact versions of libraft and CAF, or if tools/install-packages can
# get them. Otherwise ./run and ./check use a container, as they do when PARLEY_ENGINE names one.
set -u
cd "$(dirname "$0")/.." || exit
[ -z "${PARLEY_ENGINE-}" ] && [ "$(uname -s)" = Linux ] || exit 1

apt_has() { LC_ALL=C apt-cache policy "$1" | grep -q "^ *Candidate: $2"; }

{
  [ -e build/build.ninja ] && exit 0
  if command -v dpkg-query >/dev/null; then
    grep -Eqx 'VERSION_CODENAME=(bookworm|trixie)' /etc/os-release && exit 0
    apt_has libraft-dev '0\.22\.1-' && apt_has libcaf-dev '0\.17\.6-' && exit 0
  fi
  command -v cmake >/dev/null && command -v ninja >/dev/null &&
    pkg-config --exact-version=0.22.1 raft &&
    echo '#include <caf/config.hpp>' | c++ -x c++ -E -dM - | grep -qx '#define CAF_VERSION 1706'
} 2>/dev/null
