#!/bin/sh
# The campaigns behind ./check --long: many more lives, power cuts, kills and inputs than its
# samples have. Each begins with seeds of its own every day and prints them, so that what fails
# can be repeated:
#
#   FIRST=20261220 tools/checks/campaigns.sh     the seeds of that day
#   tools/checks/campaigns.sh fuzzers            one group; also nodes, clusters, processes, sdks,
#                                                firefox, delays, operating, mls, zones, growth
#   sudo tools/checks/campaigns.sh release       the packages; it runs only when it is named
#   sudo tools/checks/campaigns.sh containers    the Dockerfile, and ./run in a container; likewise
#
# A group that fails leaves its output and its nodes' logs in build/campaigns.
set -eu
cd "$(dirname "$0")/../.."
# shellcheck source=tools/checks/toolchains.sh
. tools/checks/toolchains.sh
export PARLEY_FIRST_SEED="${FIRST:-$(date +%Y%m%d)}"
lives=5000   # Of each kind, in a simulation.
rounds=20    # With real processes.
cuts=1000    # Of the libraries' connections.
kills=20     # Of the leading node, while a webhook is told.
histories=20 # Of a phone, for each library with a cache.
schedules=200 # Of sealed conversations, on a model of the node.
groups=20    # That the implementations of MLS share.
exports=200  # Mutated ones, for each converter.
seconds=60   # Of each fuzzer.

campaign() { # HOW-MANY TEST ARGUMENTS...
  many=$1 test=$2
  shift 2
  echo "campaign: $test, $many from seed $PARLEY_FIRST_SEED on"
  PARLEY_SEEDS=$many "build/tests/$test" "$@"
}

sealed_schedules() { # HOW-MANY WHERE
  echo "campaign: $1 schedules of sealed conversations on $2, from seed $PARLEY_FIRST_SEED on"
  PARLEY_SEEDS=$1 web/test/run.sh client/test/sealed_schedules.test.ts --test-name-pattern="on $2"
}

clusters() {
  campaign $lives raft_simulation_test -t '!every_guard*'
  campaign $lives cluster_simulation_test -t '!real_stores*'
  campaign $rounds cluster_simulation_test -t 'real_stores*'
}

nodes() {
  campaign $lives simulation_test
  campaign 2000 recovery_simulation_test
  campaign $((lives / 50)) actors_test -t babble_test
  campaign $((lives / 25)) dispatcher_test -t '*/crashes_and_failures*'
  RC_PARAMS=max_success=$lives build/tests/unread_test
}

processes() {
  for place in node browser; do
    echo "campaign: $cuts cuts for bots in $place"
    PARLEY_CUTS=$cuts web/test/run.sh client/test/${place}_bots.test.ts
  done
  sealed_schedules $schedules 'a model'
  sealed_schedules $rounds 'three nodes'
  for way in ws wss json; do
    echo "campaign: promises over $way"
    tools/bench/promises.sh 10 100 5 $way
  done
  echo "campaign: library_test, which compiles the library anew"
  PARLEY_LONG=yes build/tests/library_test
  for test in full_list_test agents_cluster_test push_faults_test push_cluster_test rescue_test; do
    echo "campaign: $test at its full size"
    PARLEY_LONG=yes build/tests/$test
  done
  campaign $((rounds * 5)) move_test
  campaign $rounds list_model_test
  campaign $rounds mending_test
  campaign $rounds persistence_log_test
  campaign $rounds power_loss_test
  campaign $rounds kill_points_test
  echo "campaign: $kills kills under webhooks"
  tools/bench/webhooks.py kills --kills $kills
}

mls() {
  echo "campaign: the largest MLS group in both languages"
  PARLEY_LONG=yes web/test/run.sh client/test/mls_partners.test.ts --test-name-pattern='200 members'
  echo "campaign: $groups MLS groups with OpenMLS, from seed $PARLEY_FIRST_SEED on"
  PARLEY_SEEDS=$groups tools/checks/openmls.sh
}

firefox() {
  tools/install-packages firefox-esr
  for test in two_people text files rich finding element; do
    echo "campaign: the web chat's $test in Firefox"
    PARLEY_BROWSER=firefox web/test/run.sh chat/test/$test.test.ts
  done
}

delays() {
  for delay in 40 1200; do
    for test in web/chat/test/*.test.ts; do
      echo "campaign: $test with requests that take $delay ms"
      PARLEY_DELAY_MS=$delay web/test/run.sh "${test#web/}"
    done
  done
}

sdks() {
  libraries=javascript,native,python,kotlin,dart,swift
  tools/sdk/python/install.sh
  echo "campaign: $exports mutated exports for each converter, from seed $PARLEY_FIRST_SEED on"
  PARLEY_SEEDS=$exports tools/sdk/python/test.sh tests/test_convert_input.py -k mutated
  for folder in tools/sdk/kotlin tools/sdk/dart tools/sdk/swift web/native; do
    echo "campaign: the tests of $folder"
    $folder/install.sh
    [ ! -e $folder/lint.sh ] || $folder/lint.sh # Plain ./check has the linter for Kotlin.
    $folder/test.sh
  done
  echo "campaign: the library for Kotlin under Robolectric, D8 and R8"
  tools/sdk/kotlin/android/test.sh
  echo "campaign: all scenarios for $libraries,cpp"
  PARLEY_LONG=yes tests/clients/run.sh $libraries,cpp
  echo "campaign: $histories histories for each library with a cache, from seed $PARLEY_FIRST_SEED on"
  PARLEY_SEEDS=$histories tests/clients/run.sh javascript,kotlin,dart,swift oracle
  echo "campaign: $cuts cuts for $libraries in one room"
  PARLEY_CUTS=$cuts tests/clients/run.sh $libraries trial
  echo "campaign: fresh installations of the last commit"
  web/test/run.sh client/test/fresh.ts
  for script in tools/sdk/fresh.sh tools/sdk/*/fresh.sh; do "$script"; done
  echo "campaign: a Next.js app, built from the packed library"
  web/test/run.sh client/test/next.ts
}

zones() {
  if ! unshare --net true 2>/dev/null || [ ! -w /dev/net/tun ]; then
    echo "campaign: zones are skipped, because they need root and /dev/net/tun"
    return
  fi
  tools/install-packages iproute2 nftables vde-switch vde-wirefilter
  for run in 'sends --wires 80' 'dials --wires 200' 'mixed --wires 200' 'loss' \
    'loss --wires lossy --nodes-per-zone 2' 'loss --wires 30 --nodes-per-zone 3 --replicas 5' \
    'loss --wires 30 --follow'; do
    echo "campaign: three zones, $run"
    echo "$run" | xargs tools/bench/zones.py
  done
}

fuzzers() {
  cmake --preset fuzz >/dev/null
  cmake --build --preset fuzz --parallel 1
  inputs=build-fuzz/inputs
  for fuzzer in build-fuzz/tests/fuzz/fuzz-*; do
    rm -rf $inputs
    mkdir -p $inputs/new
    tests/fuzz/corpus.py unpack "tests/fuzz/corpus/${fuzzer##*/fuzz-}.pack" $inputs/old
    echo "campaign: $fuzzer, $seconds s"
    "$fuzzer" -max_len=4096 -max_total_time=$seconds -verbosity=0 -print_final_stats=1 \
      $inputs/new $inputs/old
  done
}

with_logs() { # GROUP
  mkdir -p build/campaigns
  logs=$(mktemp -d "$PWD/build/campaigns/$1-XXXXXX")
  { PARLEY_LOGS=$logs tools/checks/campaigns.sh "$1" 2>&1 && touch "$logs/passed"; } | tee "$logs/output"
  [ -e "$logs/passed" ] || { echo "campaign: $1 FAILED; its logs are in $logs" >&2 && exit 1; }
  rm -r "$logs"
}

if [ $# -gt 0 ] && [ -z "${PARLEY_LOGS-}" ]; then
  with_logs "$1"
  exit
fi
case ${1-} in
  nodes | clusters | processes | sdks | firefox | delays | fuzzers | mls | zones) "$1" ;;
  growth) tools/checks/instructions.py --growth long ;;
  operating) tools/checks/operating.sh ;;
  containers) tests/packaging/containers.sh ;;
  release) packaging/release.sh ;;
  '') echo clusters processes nodes sdks firefox delays fuzzers operating mls zones growth |
    xargs -n 1 -P "$(nproc)" tools/checks/campaigns.sh ;;
  *) echo "there are no campaigns called $1" >&2 && exit 2 ;;
esac
