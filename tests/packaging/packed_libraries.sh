#!/bin/sh
# Installs each library of packaging/libraries.sh from its file in FOLDER, and sends a message with
# it to the node of the tarball there. life_of_packages.sh does that for C++.
set -eu
release=$(realpath "${1:?names no folder}")
sdk=$(realpath "$(dirname "$0")/../../tools/sdk")
place=$(mktemp -d)
node=
trap '[ -z "$node" ] || kill -9 "$node"; rm -rf "$place"' EXIT
trap 'exit 1' INT TERM
cd "$place"

sends() { # LANGUAGE SEQ COMMAND...
  language=$1 expected=$2
  shift 2
  seq=$(timeout 120 "$@" "$url")
  [ "$seq" = "$expected" ] || { echo "$language: the seq is '$seq', not $expected" >&2 && exit 1; }
  echo "$language: installed, and sent a message"
}

tar --extract --strip-components 1 --file "$release"/parley-*.tar.gz
mkfifo started
bin/parleyd --data-dir data --listen 127.0.0.1:0 --admin-listen none --http-listen none \
  --log-level error >started &
node=$!
exec 3<started
read -r line <&3
url=http://$(echo "$line" | grep -o '127\.0\.0\.1:[0-9]*')

"$sdk/../python" -m venv venv
venv/bin/pip install --quiet --disable-pip-version-check "$release"/parley_chat-*-py3-none-any.whl
sends Python 1 venv/bin/python "$sdk/fresh/send.py"
venv/bin/parley-convert --help >/dev/null

npm install --prefix . --offline --no-audit --no-fund "$release"/parley-chat-*.tgz
sends JavaScript 2 node --input-type=module --eval '
  import { connect } from "parley-chat";
  const chat = connect(process.argv[1], { user: "ada", login: () => ({ password: "correct horse" }) });
  console.log(String((await chat.with("ada").send("from JavaScript")).seq));
  await chat.close();'

cp "$release"/parley-chat-*.pom pom.xml
cp "$release"/parley-chat-*.jar library.jar
"$sdk/kotlin/mvn.sh" -f "$place" dependency:build-classpath -DincludeScope=runtime -Dmdep.outputFile=classpath
sends Kotlin 3 java -cp "library.jar:$(cat classpath)" "$sdk/../../tests/packaging/Send.java"

unzip -q library.jar META-INF/LICENSE
for licence in META-INF venv/lib/*/site-packages/parley_chat-*/licenses node_modules/parley-chat; do
  cmp "$licence/LICENSE" "$sdk/../../LICENSE"
done
