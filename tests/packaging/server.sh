#!/bin/sh
# Tries the wheel and the npm package of a release on a bare Debian that has pip and npm, as a user
# who has neither root nor the checkout. Needs root, micromamba, mmdebstrap and systemd-container.
#
#   tests/packaging/server.sh bookworm build-release
set -eu
suite=${1:?names no release of Debian} release=$(realpath "${2:?names no folder}")
cd "$(dirname "$0")/../.."
root=$(tests/packaging/root.sh "$suite" ca-certificates)
runtimes=$(tests/packaging/runtimes.sh)
place=$(mktemp -d)
trap 'rm -rf --one-file-system "$place"' EXIT
chmod 1777 "$place"
install -m 644 tests/packaging/server_test.py tests/web/quickstart.py docs/build/quickstart.md "$place"

inside() { # COMMAND OPTIONS-OF-NSPAWN...
  command=$1
  shift
  systemd-nspawn --quiet --directory "$root" --read-only --register=no --keep-unit --as-pid2 \
    --console=pipe --link-journal=no --timezone=off --bind-ro "$release:/mnt" --bind "$place:/tmp" \
    --bind-ro "$runtimes:/opt" --setenv PATH=/opt/bin:/usr/bin --setenv HOME=/tmp --chdir /tmp "$@" \
    setpriv --reuid nobody --regid nogroup --clear-groups timeout 900 sh -c "$command" </dev/null
}

echo '== Both packages work with nothing else'
inside 'python3 server_test.py /mnt' \
  --private-network --tmpfs /usr/share/zoneinfo --tmpfs /etc/ssl --tmpfs /usr/lib/ssl

# The quickstart downloads other packages, so it finds and trusts registries as this system does.
authorities=/etc/ssl/certs/ca-certificates.crt
for way in node python; do
  echo "== The quickstart passes with $way"
  inside "python3 quickstart.py quickstart.md /mnt $way" \
    --resolv-conf=bind-host --bind-ro /etc/hosts --bind-ro $authorities \
    --setenv NODE_EXTRA_CA_CERTS=$authorities --setenv PIP_CERT=$authorities
done
echo "server: $suite passed"
