#!/bin/sh
# Prints how many compilers may run at once: one for each core, as far as the memory allows.
set -eu
each=3072 # MiB. The largest source takes almost that.

free=$(awk '/^MemAvailable:/ { print int($2 / 1024) }' /proc/meminfo)
# A container may have less than its host.
for file in /sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes; do
  limit=$(grep -sx '[0-9]*' $file) || continue
  [ $((limit >> 20)) -ge "$free" ] || free=$((limit >> 20))
done

jobs=$(nproc)
[ $((jobs * each)) -le "$free" ] || jobs=$((free / each))
echo $((jobs > 0 ? jobs : 1))
