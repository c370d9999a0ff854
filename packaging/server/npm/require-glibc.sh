#!/bin/sh
# Fails unless the system has glibc VERSION or later. package.json has no field for that version.
set -eu
needed="glibc ${1:?names no version}"
found=$(getconf GNU_LIBC_VERSION 2>/dev/null) || found='another C library'
case $found in
  'glibc 2.'*) [ "$(echo "$found" | cut -d . -f 2)" -lt "${needed#*.}" ] || exit 0 ;;
esac
echo "parley-server needs $needed or later, but this system has $found. Use Parley's image." >&2
exit 1
