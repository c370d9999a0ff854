#!/bin/sh
# Does what ./run does, in a container: publishes the node's ports, and mounts its data directory.
# The SDKs' fixtures call it with --fixture, which starts the last build at once.
set -eu
# shellcheck source=tools/container/engine.sh
. "$(dirname "$0")/engine.sh"

data=${PARLEY_DATA_DIR-}
clients=${PARLEY_LISTEN:-127.0.0.1:7710}
admin=${PARLEY_ADMIN_LISTEN:-127.0.0.1:7711}
http=${PARLEY_HTTP_LISTEN:-127.0.0.1:7712}
web=${PARLEY_WEB_LISTEN:-none}
setup='' nodes='' is_dev='' is_fixture='' before=''
for word; do
  case $before=$word in
    *=--dev) is_dev=yes ;;
    *=--fixture) is_fixture=yes ;;
    --setup=* | *=--setup=*) setup=${word#--setup=} ;;
    --cluster=* | *=--cluster=*) nodes=${word#--cluster=} ;;
    --data-dir=* | *=--data-dir=*) data=${word#--data-dir=} ;;
    --listen=* | *=--listen=*) clients=${word#--listen=} ;;
    --admin-listen=* | *=--admin-listen=*) admin=${word#--admin-listen=} ;;
    --http-listen=* | *=--http-listen=*) http=${word#--http-listen=} ;;
    --web-listen=* | *=--web-listen=*) web=${word#--web-listen=} ;;
  esac
  before=${word%%=*}
  [ "$before" = "$word" ] || before=
done

addresses="$clients $admin $http $web"
case $nodes in [3-9]) # The ports of tools/cluster/supervise.sh.
  addresses=
  for node in $(seq "$nodes"); do
    addresses="$addresses 127.0.0.1:77${node}0 127.0.0.1:77${node}1 127.0.0.1:77${node}2"
  done ;;
esac

# An engine cannot publish a container's loopback, so relay.sh listens for it on other ports.
published='' relayed='' relay=61000
set -f
for address in $addresses; do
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

[ -n "$is_fixture" ] || build_image run

# The programs are for the container, so build/bin gets commands that run them there.
mkdir -p "$root/build/bin"
for name in parley parleyctl parley-swarm; do
  [ -e "$root/build/bin/$name" ] && continue
  # shellcheck disable=SC2016  # The command expands them.
  printf '#!/bin/sh\nexec "$(dirname "$0")/../../tools/container/program.sh" %s "$@"\n' $name \
    >"$root/build/bin/$name"
  chmod +x "$root/build/bin/$name"
done

[ -z "$is_dev" ] || set -- "$@" --dev-container
if [ -n "$is_fixture" ]; then
  set -- parley-run "$root/tools/container/relay.sh" "$relayed" "$root/build/bin/parleyd" "$@"
else
  set -- --label "parley.clone=$root" parley-run "$root/tools/container/relay.sh" "$relayed" "$root/run" "$@"
fi

[ -z "$data" ] || (umask 077 && mkdir -p "$data")
for folder in "$data" "${setup:+$(dirname "$setup")}"; do
  [ -d "$folder" ] || continue
  folder=$(cd "$folder" && pwd)
  is_inside "$folder" "$root" || is_inside "$folder" "$PWD" || set -- --volume "$folder:$folder" "$@"
done

# The node reads the variables that the setup file names.
if [ -f "$setup" ]; then
  # shellcheck disable=SC2013  # Each line is one word.
  for name in $(grep -Eo "env *= *[\"'][A-Za-z0-9_]+" "$setup" | sed "s/.*[\"']//"); do
    set -- --env "$name" "$@"
  done
fi
[ -t 0 ] || set -- --interactive "$@" # Reading a terminal would stop `./run &`.
# shellcheck disable=SC2086  # The options are split into words.
contain $published --env "TMPDIR=$root/build/home" "$@"
