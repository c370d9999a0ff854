#!/bin/sh
# Cross-compiles the pure C++ tests whose names match PATTERN, and runs them. arm64.sh starts this in
# a copy of the sources, in the Dockerfile's stage `packager`.
set -eu
pattern=${1:?names no tests}
tools/install-packages libboost-test-dev libjwt-dev librapidcheck-dev
jobs=$(tools/jobs.sh)
build=obj-$(dpkg-architecture --host-arch "$PARLEY_ARCH" --query DEB_HOST_GNU_TYPE)

# With the flags of the packages, ccache has the server's code. The build type sets those of the tests.
if [ ! -e "$build/CTestTestfile.cmake" ]; then
  cp -r packaging/debian .
  DH_OPTIONS=--buildsystem=cmake+ninja \
    dpkg-architecture --host-arch "$PARLEY_ARCH" --command debian/rules override_dh_auto_configure
fi
export LC_ALL=C.UTF-8 # As debhelper does; it is part of the keys of ccache.
cmake -DPARLEY_TESTS=ON -DCMAKE_BUILD_TYPE=RelWithDebInfo -DCMAKE_CXX_FLAGS_RELWITHDEBINFO= \
  -DCMAKE_VERBOSE_MAKEFILE=OFF "$build"

# The sanitized tests repeat others.
cd "$build/tests"
names=$(ctest --show-only -L pure -R "$pattern" -E '^sanitized_' | sed -n 's/^ *Test *#.*: //p' |
  xargs grep -l /tests/programs/)
echo "$names" | sed 's/^/needs-/' | xargs ninja -C .. -j "$jobs"

# Without ctest, whose time limits are for a real processor.
# shellcheck disable=SC2016  # The inner shell expands them.
echo "$names" | xargs -n 1 -P "$jobs" sh -c '
  timeout 7200 "./$0" >"$0.log" 2>&1 && echo "$0 passed" && exit
  tail -n 25 "$0.log" && echo "$0 FAILED" && exit 1'
