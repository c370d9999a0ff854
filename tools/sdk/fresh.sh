#!/bin/sh
# Installs each library into an empty project outside the checkout, as its README says, and sends a
# message from there. The git URL and Kotlin take the last commit. Maven's local repository keeps
# the Kotlin library.
set -eu
root=$(realpath "$(dirname "$0")/../..")
programs=$(realpath "${PARLEY_BIN:-$root/build/bin}")
work=$(mktemp -d)
node=
trap '[ -z "$node" ] || kill -9 "$node"; rm -rf "$work"' EXIT
trap 'exit 1' INT TERM
cd "$work"

mkfifo started
"$programs/parleyd" --data-dir data --listen 127.0.0.1:0 --admin-listen none --http-listen none \
  --log-level error >started &
node=$!
exec 3<started
read -r line <&3
url=http://$(echo "$line" | grep -o '127\.0\.0\.1:[0-9]*')

# Fails unless the program has printed this seq for its message.
expect() {
  [ "$2" = "$3" ] || { echo "$1: the message got the seq '$3', not $2" >&2 && exit 1; }
  echo "$1: installed, and sent message $2"
}

# Installs the requirement $2 into the new environment $1, and sends a message with it.
python_sends() {
  /usr/bin/python3 -m venv "$1"
  "$1/bin/pip" install --quiet --disable-pip-version-check "$2"
  cp "$root/tools/sdk/fresh/send.py" "$1"
  "$1/bin/python" "$1/send.py" "$url"
}

commit=$(git -C "$root" rev-parse HEAD)
expect "Python from the checkout" 1 "$(python_sends checkout "$root/tools/sdk/python")"
expect "Python from a git URL" 2 \
  "$(python_sends git "git+file://$root@$commit#subdirectory=tools/sdk/python")"

git -C "$root" archive "$commit" tools/sdk/kotlin | tar -x
tools/sdk/kotlin/mvn.sh install -Dmaven.test.skip
cp -R "$root/tools/sdk/fresh/app" .
tools/sdk/kotlin/mvn.sh -f "$work/app" dependency:build-classpath -Dmdep.outputFile=classpath
expect "Kotlin, called from Java" 3 "$(cd app && java -cp "$(cat classpath)" Send.java "$url")"
