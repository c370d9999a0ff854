#!/bin/bash
# Runs the cluster of `./run --cluster N` until a signal stops it. Other options go to every node.
#
# Node 2 has the ports 7720 to 7723, and these files in ./parley-cluster:
#
#   node2/                        its data
#   node2.log                     its output
#   node2.pid                     exists while it runs
#   node2.kill, node2.restart     requests of request.sh, which are deleted when they are done
#
# The file `running` exists while this script takes requests.
set -eu
root=$(cd "$(dirname "$0")/../.." && pwd)
data=parley-cluster
pids=() log_starts=() options=() count=

fail() { # STATUS TEXT
  echo "run: $2" >&2
  exit "$1"
}

read_options() {
  while [ $# != 0 ]; do
    case ${1%%=*} in
      --cluster) if [ "$1" = --cluster ] && [ $# != 1 ]; then count=$2 && shift; else count=${1#*=}; fi ;;
      --data-dir | --listen | --admin-listen | --http-listen | --node | --nodes | --cluster-key)
        fail 2 "--cluster sets ${1%%=*} for each node; docs/operate/cluster.md starts nodes by hand" ;;
      --dev) fail 2 "--dev runs one node, so it cannot be used with --cluster" ;;
      -h | --help) exec "$root/build/bin/parleyd" --help ;;
      *) options+=("$1") ;;
    esac
    shift
  done
  [[ $count = [3-9] ]] || fail 2 "--cluster takes a number of nodes from 3 to 9, not '$count'"
}

open_data() {
  (umask 077 && mkdir -p $data)
  exec 9>$data/lock
  flock --nonblock 9 || fail 1 "the cluster in $data is running already"
  [ -s $data/count ] || echo "$count" >$data/count
  [ "$(<$data/count)" = "$count" ] ||
    fail 2 "$data has a cluster of $(<$data/count) nodes; delete it to start one of $count"
  [ -s $data/cluster.key ] || (umask 077 && od -An -N32 -tx1 /dev/urandom | tr -d ' \n' >$data/cluster.key)
  rm -f $data/running $data/node?.{pid,kill,restart}
}

# A node has its own session, so that Ctrl-C reaches only this script. It exits if this script dies.
start() { # NODE
  local node founders=
  for node in $(seq "$count"); do founders+=",$node=127.0.0.1:77${node}3"; done
  touch "$data/node$1.log"
  log_starts[$1]=$(($(wc -c <"$data/node$1.log") + 1))
  setsid setpriv --pdeathsig KILL "$root/build/bin/parleyd" --node "$1" --nodes "${founders#,}" \
    --cluster-key $data/cluster.key --data-dir "$data/node$1" --listen "127.0.0.1:77${1}0" \
    --admin-listen "127.0.0.1:77${1}1" --http-listen "127.0.0.1:77${1}2" "${options[@]}" \
    >>"$data/node$1.log" 2>&1 9>&- &
  pids[$1]=$!
  disown # Or bash prints the whole command of a killed node.
  echo "${pids[$1]}" >"$data/node$1.pid"
}

output_of() { tail -c "+${log_starts[$1]}" "$data/node$1.log"; } # NODE

# Reports the exit of a node once.
is_running() { # NODE
  [ -n "${pids[$1]-}" ] || return 1
  kill -0 "${pids[$1]}" 2>/dev/null && return 0
  unset "pids[$1]"
  rm -f "$data/node$1.pid"
  echo "run: node $1 is down; its log is $data/node$1.log"
  output_of "$1" | grep '^parleyd: ' >&2
  return 1
}

await_listening() { # NODE
  until output_of "$1" | grep -q '^parleyd listens for clients'; do
    is_running "$1" || return 1
    sleep 0.1
  done
}

is_ready() { "$root/build/bin/parleyctl" health --all --http "127.0.0.1:77${1}2" >/dev/null 2>&1; } # NODE

await_leaders() {
  local node other
  for node in "${!pids[@]}"; do await_listening "$node" || exit 1; done
  for node in "${!pids[@]}"; do
    until is_ready "$node"; do
      for other in "${!pids[@]}"; do is_running "$other" || exit 1; done
      sleep 0.1
    done
  done
}

kill_node() { # NODE
  if is_running "$1"; then kill -KILL "${pids[$1]}" 2>/dev/null || :; fi
  while is_running "$1"; do sleep 0.02; done
}

restart_node() { # NODE
  kill_node "$1"
  start "$1"
  await_listening "$1" || return 0
  local until=$((SECONDS + 10)) # Without a majority it will not get ready.
  until is_ready "$1" || ((SECONDS >= until)); do sleep 0.1; done
  echo "run: node $1 is up"
}

# SIGTERM would make each node wait for another to take its shards. What was acknowledged is on disk.
stop_all() {
  local node
  trap '' INT TERM HUP
  rm -f $data/running
  for node in "${!pids[@]}"; do kill_node "$node" >/dev/null; done
}

print_usage() {
  local node from=$root
  [ "$PWD" != "$root" ] || from=.
  echo "A cluster of $count nodes is ready, with its data and logs in $data. Ctrl-C stops it."
  printf '\n  node  clients and web chat   parleyctl       monitoring\n'
  for node in "${!pids[@]}"; do
    echo "  $node     http://127.0.0.1:77${node}0  127.0.0.1:77${node}1  http://127.0.0.1:77${node}2"
  done
  cat <<END

In another terminal, in this directory:

  inspect it      $from/build/bin/parleyctl --key-file $data/node1/admin.key status
  load it         $from/build/bin/parley-swarm --service-token $data/node1/service.token
  kill a node     $from/run --kill 2
  restart it      $from/run --restart 2

END
}

read_options "$@"
open_data
trap stop_all EXIT
trap 'exit 0' INT TERM HUP
for node in $(seq "$count"); do start "$node"; done
await_leaders
touch $data/running
print_usage
while sleep 0.1; do
  for node in $(seq "$count"); do
    is_running "$node" || :
    for request in kill restart; do
      if [ -e "$data/node$node.$request" ]; then "${request}_node" "$node" && rm -f "$data/node$node.$request"; fi
    done
  done
done
