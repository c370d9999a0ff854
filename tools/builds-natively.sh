#!/bin/sh
# Succeeds if this system has the toolchain and the exact versions of libraft and CAF, or can get
# them. Otherwise ./run and ./check use a container, as they do when PARLEY_ENGINE names one.
# With --explain it prints what is missing.
set -u
cd "$(dirname "$0")/.." || exit
[ "${1-}" = --explain ] || exec 2>/dev/null
[ -z "${PARLEY_ENGINE-}" ] || exit 1

apt_has() { LC_ALL=C apt-cache policy "$1" | grep -q "^ *Candidate: $2"; }

can_have_libraries() {
  [ "$(uname -s)" = Linux ] || return
  [ -e build/build.ninja ] && return
  if command -v dpkg-query; then
    grep -Eqx 'VERSION_CODENAME=(bookworm|trixie)' /etc/os-release && return
    apt_has libraft-dev '0\.22\.1-' && apt_has libcaf-dev '0\.17\.6-' && return
  fi
  command -v ninja && pkg-config --exact-version=0.22.1 raft &&
    echo '#include <caf/config.hpp>' | c++ -x c++ -E -dM - | grep -qx '#define CAF_VERSION 1706'
} >/dev/null 2>&1

can_have_libraries || {
  echo "Parley builds on Debian 12 and 13, or on Linux with libraft 0.22.1 and CAF 0.17.6." >&2
  exit 1
}
[ -e build/build.ninja ] || command -v micromamba >/dev/null || tools/with-toolchain.sh true
