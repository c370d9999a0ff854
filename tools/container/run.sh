#!/bin/sh
# Does what ./run does, in a container: publishes the node's ports, and mounts its data directory.
set -eu
# shellcheck source=tools/container/engine.sh
. "$(dirname "$0")/engine.sh"

data=${PARLEY_DATA_DIR-}
clients=${PARLEY_LISTEN:-127.0.0.1:7710}
admin=${PARLEY_ADMIN_LISTEN:-127.0.0.1:7711}
http=${PARLEY_HTTP_LISTEN:-127.0.0.1:7712}
web=${PARLEY_WEB_LISTEN:-none}
before=
for word; do
  case $before=$word in
    --data-dir=* | *=--data-dir=*) data=${word#--data-dir=} ;;
    --listen=* | *=--listen=*) clients=${word#--listen=} ;;
    --admin-listen=* | *=--admin-listen=*) admin=${word#--admin-listen=} ;;
    --http-listen=* | *=--http-listen=*) http=${word#--http-listen=} ;;
    --web-listen=* | *=--web-listen=*) web=${word#--web-listen=} ;;
  esac
  before=${word%%=*}
  [ "$before" = "$word" ] || before=
done

# An engine cannot publish a container's loopback, so relay.sh listens for it on other ports.
published='' relayed='' relay=61000
for address in "$clients" "$admin" "$http" "$web"; do
  port=${address##*:}
  case $address in
    none | *:0) ;;
    127.* | localhost:* | '[::1]':*)
      relay=$((relay + 1))
      published="$published --publish $(echo "$address" | sed s/localhost/127.0.0.1/):$relay"
      relayed="$relayed $relay=$address"
      ;;
    *) published="$published --publish $address:$port" ;;
  esac
done

build_image run

# The programs are for the container, so build/bin gets commands that run them there.
mkdir -p "$root/build/bin"
for name in parley parleyctl parley-swarm; do
  [ -e "$root/build/bin/$name" ] && continue
  # shellcheck disable=SC2016  # The command expands them.
  printf '#!/bin/sh\nexec "$(dirname "$0")/../../tools/container/program.sh" %s "$@"\n' $name \
    >"$root/build/bin/$name"
  chmod +x "$root/build/bin/$name"
done

set -- parley-run "$root/tools/container/relay.sh" "$relayed" "$root/run" "$@"
if [ -n "$data" ]; then
  (umask 077 && mkdir -p "$data")
  data=$(cd "$data" && pwd)
  is_inside "$data" "$root" || is_inside "$data" "$PWD" || set -- --volume "$data:$data" "$@"
fi
[ -t 0 ] || set -- --interactive "$@" # Reading a terminal would stop `./run &`.
set -f
# shellcheck disable=SC2086  # The options are split into words.
contain $published --label "parley.clone=$root" --env "TMPDIR=$root/build/home" "$@"
