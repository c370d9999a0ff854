#!/bin/sh
# Runs parley, parleyctl or parley-swarm of the container's build, with the network and the files of
# the node that run.sh has started last.
set -eu
# shellcheck source=tools/container/engine.sh
. "$(dirname "$0")/engine.sh"
program=$root/build/bin/${1:?names no program}
shift
set -- parley-run "$program" "$@"
node=$("$engine" ps --quiet --filter "label=parley.clone=$root" | head -n 1)
[ -z "$node" ] || set -- --network "container:$node" --volumes-from "$node" "$@"
contain_with_terminal "$@"
