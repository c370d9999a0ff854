#!/bin/sh
# Prints the paths of the libraries that the PROGRAMS load. Unlike ldd it also works in a cross build.
set -eu
emulator=
[ "${PARLEY_ARCH:=$(dpkg --print-architecture)}" = "$(dpkg --print-architecture)" ] ||
  emulator=qemu-$(dpkg-architecture --host-arch "$PARLEY_ARCH" --query DEB_HOST_GNU_CPU 2>/dev/null)
lines=$(for program; do
  $emulator "$(patchelf --print-interpreter "$program")" --list "$program" || exit
done)
echo "$lines" | awk '$2 == "=>" { print $3 }' | sort -u
