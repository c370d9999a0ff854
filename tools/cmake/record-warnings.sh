#!/bin/sh
# A compiler launcher: runs its arguments, and keeps the compiler's diagnostics beside the object,
# in OBJECT.warnings. A warning does not stop the build; ./check fails on these files instead.
previous=
for argument; do
  [ "$previous" != -o ] || record=$argument.warnings
  previous=$argument
done
"$@" 2>"$record"
status=$?
if [ -s "$record" ]; then cat "$record" >&2; else rm -f "$record"; fi
exit $status
