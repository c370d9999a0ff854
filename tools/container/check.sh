#!/bin/sh
# Does what ./check does, in a container.
set -eu
# shellcheck source=tools/container/engine.sh
. "$(dirname "$0")/engine.sh"
build_image check

set -- parley-check "$root/check" "$@"
# A second worktree has its history elsewhere.
if history=$(git -C "$root" rev-parse --path-format=absolute --git-common-dir 2>/dev/null); then
  is_inside "$history" "$root" || set -- --volume "$history:$history" "$@"
fi
# Java takes its home from /etc/passwd, which lacks the user. MAVEN_OPTS cannot hold a path with spaces.
set -- --volume "$root/build-container/home:/home/parley" --env MAVEN_OPTS=-Duser.home=/home/parley "$@"
# Chromium needs shared memory and namespaces, and some tests need io_uring.
contain_with_terminal --shm-size 1g --security-opt seccomp=unconfined "$@"
