#!/bin/sh
# Starts parleyd for the tests of the fixtures, as the command of a container would:
#
#   MARK=FILE like_a_container.sh SETUP-DIR PORT OPERATOR-PORT OPTIONS...
#
# The addresses that it prints are of no use outside. Its first run finds a port taken.
set -eu
[ -e "$MARK" ] || { touch "$MARK" && echo "port is already allocated" >&2 && exit 125; }
cd "$1"
port=$2 operator_port=$3
shift 3
case $* in *"--setup /"*) echo "the container has no such file" >&2 && exit 2 ;; esac
echo "Pulling the image"
parleyd --listen "127.0.0.1:$port" --http-listen "127.0.0.1:$operator_port" "$@" | sed -u 's|http://|inside://|g'
