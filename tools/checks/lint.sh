#!/bin/sh
# Runs clang-tidy on the sources that changed since the last commit with the trailer "Linted: yes",
# tests included. When nothing is found, give your next commit that trailer. A source in which only
# paths have changed is left out. The rules are in .clang-tidy.
#
#   tools/checks/lint.sh [COMMIT]   since that commit instead
set -eu
cd "$(dirname "$0")/../.."
since=${1:-$(git log -1 --format=%H --grep='^Linted: yes$' 2>/dev/null || true)}
[ -n "$since" ] || { echo "lint: no history here"; exit 0; }
# Of a file that has moved, the new name is the last of the three records.
changed=$(git diff -z --numstat --diff-filter=d -I'^#include' -I'docs/' --ignore-blank-lines "$since" -- '*.cpp' |
  tr '\0' '\n' | awk -F '\t' 'NF == 3 { lines = $1 + $2; file = $3 }
    NF == 3 && file == "" { getline; getline file } lines > 0 { print file }')
[ -n "$changed" ] || { echo "lint: no source has changed"; exit 0; }
# The build compiles several sources at once, and with GCC's precompiled headers: Clang wants a
# command for each, without them.
cmake -G Ninja -S . -B build/lint -DCMAKE_BUILD_TYPE=RelWithDebInfo -DCMAKE_UNITY_BUILD=OFF \
  -DCMAKE_DISABLE_PRECOMPILE_HEADERS=ON >/dev/null
echo "$changed" | xargs -P "$(nproc)" -n 4 clang-tidy -p build/lint --quiet --warnings-as-errors='*' \
  --header-filter='^$' --extra-arg=-Wno-unknown-warning-option \
  --extra-arg=-Qunused-arguments --extra-arg=-I"$PWD/build" 2>/dev/null
echo "lint: $(echo "$changed" | wc -l) sources, nothing found"
