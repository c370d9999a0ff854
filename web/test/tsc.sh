#!/bin/sh
# Runs TypeScript's native compiler, which is far faster than the version that ESLint and the packing use.
# Both call their program tsc, so node_modules/.bin may have either.
exec node "$(dirname "$0")/../node_modules/typescript-native/lib/tsc.js" "$@"
