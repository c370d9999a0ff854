#!/bin/sh
# Runs COMMAND in a container, and passes published ports on to its loopback. So the node listens on
# loopback as it does natively, with the same rules for Host, origins and the dashboard.
#
#   relay.sh '61001=127.0.0.1:7710 61002=127.0.0.1:7711' COMMAND...
set -euf
for pair in $1; do
  socat -t 60 "TCP-LISTEN:${pair%%=*},fork,reuseaddr,nodelay,backlog=1024" "TCP:${pair#*=},nodelay" \
    2>/dev/null &
done
shift
exec "$@"
