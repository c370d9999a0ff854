#!/bin/sh
# Holds the node to its promises: runs every scenario of the swarm, kills the
# node with SIGKILL and starts it again so many times in between, and fails if
# a client saw anything lost, duplicated, reordered or missing.
#
#   tools/bench/promises.sh [SECONDS [USERS [KILLS [WAY]]]]     60 500 5 tcp
#
# WAY is how clients come: tcp, ws, wss, or json over a WebSocket.
set -eu
seconds=${1:-60} users=${2:-500} kills=${3:-5} way=${4:-tcp}
bin=${PARLEY_BIN:-$(cd "$(dirname "$0")/../.." && pwd)/build/bin}
dir=$(mktemp -d)
port=$(python3 -c 'import socket; s = socket.socket(); s.bind(("127.0.0.1", 0)); print(s.getsockname()[1])')
case $way in
  tcp) set -- --connect "127.0.0.1:$port" ;;
  ws) set -- --connect "ws://127.0.0.1:$port" ;;
  wss) set -- --connect "wss://127.0.0.1:$port" --tls-ca "$dir/data/tls.cert" ;;
  json) set -- --connect "ws://127.0.0.1:$port" --in-json ;;
  *) echo "there is no way $way" >&2 && exit 2 ;;
esac
tls=
[ "$way" != wss ] || tls=--tls-self-signed

start() {
  # shellcheck disable=SC2086  # None is no argument.
  "$bin/parleyd" --data-dir "$dir/data" --listen "127.0.0.1:$port" $tls \
    --admin-listen none --http-listen none >"$dir/out" 2>>"$dir/log" &
  node=$!
  until grep -q listens "$dir/out"; do
    kill -0 "$node"
    sleep 0.05
  done
}

# shellcheck disable=SC2317  # The trap calls it.
finish() {
  kill -9 "$node" 2>/dev/null || true
  rm -rf "$dir"
}

trap finish EXIT
failed=0
start
for scenario in pairs rooms offline storm mixed; do
  "$bin/parley-swarm" "$@" --scenario "$scenario" --users "$users" \
    --seconds "$seconds" --service-token "$dir/data/service.token" >"$dir/result" 2>"$dir/$scenario" &
  swarm=$!
  while kill -0 "$swarm" 2>/dev/null && ! grep -qs ' s load ' "$dir/$scenario"; do
    sleep 0.05
  done
  round=0
  while [ "$round" -lt "$kills" ]; do
    sleep $((seconds / (kills + 1)))
    kill -9 "$node"
    wait "$node" 2>/dev/null || true
    start
    round=$((round + 1))
  done
  verdict=kept
  wait "$swarm" || { verdict=BROKEN failed=1 && tail -n 3 "$dir/$scenario"; }
  echo "$scenario over $way: $verdict, $kills kills"
  sed 's/^/  /' "$dir/result"
done
exit $failed
