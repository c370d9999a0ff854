#!/bin/sh
# Measures how long a page is blocked while it begins a sealed group of 250 devices.
exec "$(dirname "$0")/../../web/test/run.sh" client/test/large_group.ts
