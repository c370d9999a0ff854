#!/bin/sh
# The runs that need builds with sanitizers. Any report fails them.
#
#   tools/checks/sanitizers.sh address          the simulations under ASan and UBSan
#   sudo tools/checks/sanitizers.sh threads     the swarm against nodes under ThreadSanitizer
set -eu
cd "$(dirname "$0")/../.."
PATH=$(tools/with-toolchain.sh printenv PATH)
jobs=$(tools/jobs.sh)

address() {
  cmake --preset asan --log-level=WARNING
  cmake --build --preset asan --parallel "$jobs" \
    --target simulations raft_simulation recovery_simulation
  # A life takes some twenty times longer than in the release build.
  PARLEY_SEEDS=${PARLEY_SEEDS:-20} ctest --preset asan --parallel "$jobs" -R 'simulation_test$'
}

# ThreadSanitizer must see how CAF hands a message to another thread, so this builds Debian's
# source package of it. Debian's library would cause a report for each message.
build_caf() {
  install -d "$caf/lists/partial"
  # shellcheck disable=SC2016  # That is apt's own notation.
  apt-get indextargets --format 'deb-src $(REPO_URI) $(CODENAME) main' 'Origin: Debian' |
    head -n 1 >"$caf/sources.list"
  for command in update 'source actor-framework'; do
    # shellcheck disable=SC2086  # The command is split into words.
    (cd "$caf" && apt-get -qq -o Dir::Etc::SourceList="$caf/sources.list" \
      -o Dir::Etc::SourceParts=/dev/null -o Dir::State::Lists="$caf/lists" $command)
  done
  cmake -S "$caf/actor-framework-0.17.6" -B "$caf/build" -G Ninja --log-level=WARNING \
    -DCMAKE_POLICY_VERSION_MINIMUM=3.5 -DCMAKE_BUILD_TYPE=None -DCMAKE_UNITY_BUILD=ON \
    -DCMAKE_CXX_FLAGS='-O1 -g1 -w -fsanitize=thread' -DCAF_NO_EXAMPLES=ON -DCAF_NO_UNIT_TESTS=ON \
    -DCAF_NO_TOOLS=ON -DCAF_NO_OPENSSL=ON -DCAF_NO_OPENCL=ON -DCAF_NO_PYTHON=ON
  cmake --build "$caf/build" --parallel "$jobs"
}

threads() {
  out=$PWD/build-tsan
  caf=$out/caf
  [ -e "$caf/build/lib/libcaf_io.so" ] || build_caf
  cmake --preset tsan --log-level=WARNING -DCAF_CORE_LIBRARY="$caf/build/lib/libcaf_core.so" \
    -DCAF_IO_LIBRARY="$caf/build/lib/libcaf_io.so"
  cmake --build --preset tsan --parallel "$jobs"
  tools/build --target parleyctl parley-swarm bad_disk
  ln -sf "$PWD/build/bin/parleyctl" "$PWD/build/bin/parley-swarm" "$out/bin"
  rm -rf "$out/soak" "$out"/report.*
  export PARLEY_BIN="$out/bin"
  export TSAN_OPTIONS="log_path=$out/report suppressions=$PWD/tools/checks/tsan.supp"
  tools/bench/promises.sh 10 50 1 wss
  tools/faults/soak.py --users 20 --rate 5 --minutes 1 --stretches 1 --fault broken-link \
    --out "$out/soak"
  ! grep -s SUMMARY "$out"/report.*
}

case ${1-} in
  address | threads) "$1" ;;
  *) echo "usage: $0 address|threads" >&2 && exit 2 ;;
esac
