#!/bin/sh
# Runs swift-format on all sources that are not generated. With --fix it formats them.
set -eu
case $* in
  '') set -- lint --strict ;;
  --fix) set -- format --in-place ;;
  *) echo "usage: tools/sdk/swift/lint.sh [--fix]" >&2 && exit 2 ;;
esac
cd "$(dirname "$0")/../../.."
here=tools/sdk/swift
find Package.swift $here -name Generated -prune -o -name '*.swift' \
  -exec $here/toolchain.sh swift format "$@" --configuration $here/.swift-format {} +
