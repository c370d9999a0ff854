#!/bin/sh
# Installs the Python library into an empty project outside the checkout, as its README says, and
# sends a message from there. The git URL takes the last commit.
set -eu
root=$(realpath "$(dirname "$0")/../..")
# shellcheck source=tools/sdk/fresh/node.sh
. "$root/tools/sdk/fresh/node.sh"

# Fails unless the program has printed this seq for its message.
expect() {
  [ "$2" = "$3" ] || { echo "$1: the message got the seq '$3', not $2" >&2 && exit 1; }
  echo "$1: installed, and sent message $2"
}

# Installs the requirement $2 into the new environment $1, and sends a message with it.
python_sends() {
  "$root/tools/python" -m venv "$1"
  "$1/bin/pip" install --quiet --disable-pip-version-check "$2"
  cp "$root/tools/sdk/fresh/send.py" "$1"
  "$1/bin/python" "$1/send.py" "$url"
}

commit=$(git -C "$root" rev-parse HEAD)
expect "Python from the checkout" 1 "$(python_sends checkout "$root/tools/sdk/python")"
expect "Python from a git URL" 2 \
  "$(python_sends git "git+file://$root@$commit#subdirectory=tools/sdk/python")"
