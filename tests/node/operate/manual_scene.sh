# shellcheck shell=bash
# What each page of the manual finds when manual_commands_test.py runs its commands:
#
# - A single node with its data in parley-data, at the default ports.
# - The users ada, bob and eve. Eve has sent two messages to Bob.
# - chat.pem and chat.key, a certificate for *.example.org that all programs trust.
# - The directories /etc/parley and /backups.
# - If the page's commands mention s3: the bucket `chat` at https://s3.example.org, with its key in
#   s3.key. The programs have both in their variables.
#
# A page's `before` comments may call the functions below.
set -eEo pipefail
trap 'echo "this command failed: $BASH_COMMAND" >&2' ERR
trap stop_all EXIT
declare -A nodes # The process of each data directory.

stop() { # DATA-DIR
  [ -z "${nodes[$1]}" ] || { kill -9 "${nodes[$1]}" && wait "${nodes[$1]}"; } 2>/dev/null || true
  unset "nodes[$1]"
}

stop_all() {
  local dir
  for dir in "${!nodes[@]}"; do stop "$dir"; done
}

# Stops all nodes, and deletes their data.
fresh() {
  local dirs=("${!nodes[@]}")
  stop_all
  rm -rf parley-data "${dirs[@]}"
}

# Returns when the node listens. A node that has the same data directory is stopped first.
parleyd() {
  local dir=parley-data log
  [[ " $*" =~ \ --data-dir[\ =]([^ ]+) ]] && dir=${BASH_REMATCH[1]}
  stop "$dir"
  log=$(mktemp -p "$HOME")
  env parleyd "$@" >"$log" 2>&1 &
  nodes[$dir]=$!
  until grep -q '^parleyd listens for clients' "$log"; do
    kill -0 "${nodes[$dir]}" 2>/dev/null || { echo "parleyd $*" && cat "$log" && return 1; }
    sleep 0.02
  done
}

eventually() { # COMMAND...
  until "$@" >/dev/null 2>&1; do sleep 0.05; done
}

# Prints a second after now, once continuous backup has shipped it.
shipped_moment() {
  local at=$((EPOCHSECONDS + 1)) pattern='"shipped": ?([0-9]+)'
  until [[ $(parleyctl --json backup list) =~ $pattern ]] && ((BASH_REMATCH[1] >= at * 1000000)); do
    sleep 0.2
  done
  date -u -d "@$((BASH_REMATCH[1] / 1000000))" +%FT%TZ
}

new_key() { # FILE
  (umask 077 && openssl rand -hex 32 >"$1")
}

# Writes the key files that Apple and Google would issue.
push_keys() {
  openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out AuthKey_KEY4567890.p8
  openssl genpkey -quiet -algorithm RSA | jq -Rs '{type: "service_account", project_id: "chat-1",
    private_key_id: "1", private_key: ., client_email: "push@example.org",
    token_uri: "https://id.example.org/token"}' >service-account.json
}

# Succeeds if a message has a link preview. A node fetches a link only once, which can time out on
# a busy machine, so this resends the last text after each failed fetch.
has_preview() { # CONVERSATION-URL
  local failed
  ada "$1/messages" >history.json || return
  jq -e '.messages[].annotations[]?' history.json && return
  failed=$(curl -s http://127.0.0.1:7712/metrics | awk '/^parley_link_previews_total.*"failed"/ {print $2}')
  if ((failed > ${resent_links:-0})); then
    ada "$1/messages" -d "$(jq '.messages | max_by(.seq) | {text}' history.json)" && resent_links=$failed
  fi
  return 1
}

# Replaces all nodes by an empty cluster in node1, node2 and node3, at 127.0.0.1, .2 and .3.
# parley-data is node1. Node 2 is chat2.example.org, and has TLS for operators.
three_nodes() {
  local n tls
  fresh
  new_key three.key
  for n in 1 2 3; do
    tls=()
    [ $n != 2 ] || tls=(--admin-cert chat.pem --admin-cert-key chat.key)
    parleyd --data-dir node$n --node $n --nodes 1=127.0.0.1:7713,2=127.0.0.2:7713,3=127.0.0.3:7713 \
      --cluster-key three.key --listen 127.0.0.$n:7710 --admin-listen 127.0.0.$n:7711 \
      --http-listen 127.0.0.$n:7712 "${tls[@]}"
  done
  ln -s node1 parley-data
  eventually parleyctl operator list
  eventually parleyctl health --all
}

mkdir -p etc/parley backups
echo fail >.curlrc # An error of HTTP is an error of curl.
cp chat.pem trusted.pem # A page may make a chat.pem of its own.
export SSL_CERT_FILE=$PWD/trusted.pem PARLEY_PASSWORD='correct horse'
if [ -e s3.key ]; then
  export PARLEY_S3_URL=https://s3.example.org PARLEY_S3_KEY_FILE=$PWD/s3.key
  export PARLEY_S3_CA_FILE=$SSL_CERT_FILE
fi

parleyd
for user in ada bob eve; do parley --user $user register; done
for text in hello again; do parley --user eve send --to bob $text; done
