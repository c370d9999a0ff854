#!/bin/sh
# Installs the last commit into an empty project from a git URL. Runs the README's example there
# with a node, and then without one.
set -eu
here=$(realpath "$(dirname "$0")")
programs=$(realpath "${PARLEY_BIN:-$here/../../../build/bin}")
work=$(mktemp -d -p /tmp) # The toolchain sees no other temporary folder.
trap 'rm -rf "$work"' EXIT
trap 'exit 1' INT TERM
cd "$work"

git init --quiet --bare --initial-branch main parley
git -C parley fetch --quiet --depth 1 "file://$(realpath "$here/../../..")" HEAD:main
mkdir -p app/Sources
cp "$here/Tests/Fresh/main.swift" "$here/Tests/ParleyChatTests/Example.swift" \
  "$here/Tests/PlainSocket/PlainSocket.swift" app/Sources
cat >app/Package.swift <<END
// swift-tools-version: 6.0
import PackageDescription

let package = Package(
    name: "App",
    dependencies: [.package(url: "file://$work/parley", branch: "main")],
    targets: [.executableTarget(name: "App", dependencies: [.product(name: "ParleyChat", package: "parley")])]
)
END
"$here/toolchain.sh" swift build --package-path "$work/app" --disable-dependency-cache >log 2>&1 ||
  { cat log >&2 && exit 1; }

# The node ends with its standard input.
mkfifo input output
"$programs/parleyd" --dev --fixture --log-level error <input >output &
node=$!
exec 3>input 4<output
read -r line <&4

login=$(python3 - "$line" <<'END'
import json, sys
from urllib.request import Request, urlopen
node = json.loads(sys.argv[1])
headers = {"Authorization": "Bearer " + node["api_key"], "Content-Type": "application/json"}
for user in "bob", "ada":
    device = json.load(urlopen(Request(f"{node['url']}/v1/users/@{user}/sessions", b"{}", headers)))
print(node["url"], device["token"])
END
)
url=${login% *} token=${login#* }

shows() {
  timeout "${PARLEY_TIMEOUT:-120}" "$here/toolchain.sh" app/.build/debug/App "$url" "$token" "$@" ||
    { echo "Swift: the app did not show $*" >&2 && exit 1; }
}
shows "Hello (sent)"
exec 3>&-
wait "$node"
shows "Hello (sent)" "Hello (waiting)"
echo "Swift from a git URL: installed, sent a message, and showed it after a start without a node"
