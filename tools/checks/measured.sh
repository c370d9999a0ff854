#!/bin/sh
# Runs the script of a test, and writes the CPU time of its processes into SCRIPT.times.
"$@"
status=$?
times >"$1.times"
exit $status
