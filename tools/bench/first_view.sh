#!/bin/sh
exec "$(dirname "$0")/../../web/test/run.sh" chat/test/first_view.ts
