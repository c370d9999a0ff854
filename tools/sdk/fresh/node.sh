# shellcheck shell=sh disable=SC2034,SC2154  # The script that sources this sets $root, and uses $url.
# Starts a node at $url, and changes into the temporary folder $work. Both end with the script.
programs=$(realpath "${PARLEY_BIN:-$root/build/bin}")
work=$(mktemp -d)
node=
trap '[ -z "$node" ] || kill -9 "$node"; rm -rf "$work"' EXIT
trap 'exit 1' INT TERM
cd "$work" || exit

mkfifo started
"$programs/parleyd" --data-dir data --listen 127.0.0.1:0 --admin-listen none --http-listen none \
  --log-level error >started &
node=$!
exec 3<started
read -r line <&3
url=http://$(echo "$line" | grep -o '127\.0\.0\.1:[0-9]*')

# Runs the command after the title $1 with the node's URL and a text, which it sends as ada. Then
# it ends the node, and runs the command with the URL alone. That must print the text.
shows_history_offline() {
  title=$1
  shift
  curl -fsS -o /dev/null "$url/v1/users" --json '{"name": "ada", "password": "correct horse"}'
  timeout 120 "$@" "$url" "written online" >/dev/null
  kill -9 "$node"
  node=
  shown=$(timeout 120 "$@" "$url")
  [ "$shown" = "written online" ] || { echo "$title: shows '$shown' offline" >&2 && exit 1; }
  echo "$title: sent a message, and showed it offline"
}
