#!/bin/sh
# Does `./run --kill NODE` and `./run --restart NODE`. It leaves a file for supervise.sh instead of
# sending a signal, because that script may run in a container.
set -eu
data=parley-cluster
patience=120 # Seconds.

fail() { # STATUS TEXT
  echo "run: $2" >&2
  exit "$1"
}

case $1 in *=*) set -- "${1%%=*}" "${1#*=}" ;; esac
[ $# = 2 ] || fail 2 "$1 takes the number of one node, as in $1 2"
[ -e $data/running ] || fail 1 "no cluster is running in $PWD; start one with ./run --cluster 3"
[ -d "$data/node$2" ] || fail 2 "the cluster has no node '$2'"

request=$data/node$2.${1#--}
touch "$request"
deadline=$(($(date +%s) + patience))
while [ -e "$request" ]; do
  if [ ! -e $data/running ] || [ "$(date +%s)" -gt $deadline ]; then
    fail 1 "the cluster in $PWD has stopped or does not respond"
  fi
  sleep 0.05
done

if [ "$1" = --kill ]; then
  echo "run: node $2 is down"
elif [ -e "$data/node$2.pid" ]; then
  echo "run: node $2 is up"
else
  fail 1 "node $2 did not start; see $data/node$2.log"
fi
