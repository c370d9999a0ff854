#!/bin/sh
# Installs the packed library, and tests its screens in Jest, in Chromium and with Metro, and its core in Hermes.
# install.sh must have run.
set -eu
cd "$(dirname "$0")"
PATH=$(realpath "${PARLEY_BIN:-../../build/bin}"):$PATH # The fixture finds parleyd there.
rm -rf node_modules/parley-chat
mkdir -p node_modules/parley-chat node_modules/.readme
package=$(npm pack --silent --pack-destination node_modules ../client)
tar -xzf "node_modules/$package" -C node_modules/parley-chat --strip-components 1
awk '/^```$/ { exit } copying; /^```jsx$/ { copying = 1 }' README.md >node_modules/.readme/app.jsx
node_modules/.bin/jest --runInBand
../test/run.sh native/test/in_browser.ts
../test/run.sh native/hermes/screens.ts
../test/run.sh native/hermes/engine.test.ts
