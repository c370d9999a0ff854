#!/bin/sh
# Measures how soon the web chat shows its first view on a slowed CPU.
exec "$(dirname "$0")/../../web/test/run.sh" chat/test/first_view.ts
