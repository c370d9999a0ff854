#!/bin/sh
# Prints an LD_LIBRARY_PATH with which programs load Debian's libraries. Another compiler
# may have put its own libstdc++ first, and a release must neither bundle nor list that.
set -eu
arch=${PARLEY_ARCH:-$(dpkg --print-architecture)}
links=$(cd "$(dirname "$0")/.." && pwd)/build-packages/lib
mkdir -p "$links"
ln -sf "$(dpkg --listfiles "libstdc++6:$arch" | grep '\.so\.6\.[0-9.]*$')" "$links/libstdc++.so.6"
echo "$links:/lib/$(dpkg-architecture --host-arch "$arch" --query DEB_HOST_MULTIARCH 2>/dev/null)"
