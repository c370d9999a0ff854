#!/bin/sh
# Tries the tarball, the wheel and the npm package on a system whose only C library is glibc 2.28, as
# in RHEL 8. That system consists of conda-forge's packages. Needs root and micromamba.
#
#   tests/packaging/old_glibc.sh build-release
set -eu
release=$(realpath "${1:?names no folder}")
cd "$(dirname "$0")/../.."
if [ "$(uname -m)" != x86_64 ]; then
  echo "old_glibc: skipped, because it needs amd64"
  exit 0
fi
command -v micromamba >/dev/null || { echo "old_glibc: install micromamba" >&2 && exit 1; }

tools=$PWD/build-roots/glibc-2.28
[ -d "$tools" ] || micromamba create --yes --quiet --prefix "$tools" --override-channels \
  --channel conda-forge sysroot_linux-64=2.28 bash coreutils nodejs=26 openssl python=3.14
ln -sf bash "$tools/bin/sh"
root=$(mktemp -d)
trap 'rm -rf --one-file-system "$root"' EXIT
cp tests/packaging/old_glibc_test.py tests/web/quickstart.py docs/build/quickstart.md "$root"
cd "$root"
mkdir -p ".$tools" dev etc/pki/tls/certs lib64 mnt proc tmp usr
ln -s "$tools/bin" bin
ln -s "$tools/bin" usr/bin
cp /etc/hosts /etc/resolv.conf etc
echo 'hosts: files dns myhostname' >etc/nsswitch.conf
authorities=/etc/pki/tls/certs/ca-bundle.crt
cp /etc/ssl/certs/ca-certificates.crt .$authorities

inside() { # OPTION-OF-UNSHARE COMMAND
  # shellcheck disable=SC2016  # The inner shell expands them.
  unshare --mount "$1" sh -ec '
    [ "$1" != --net ] || ip link set lo up
    mount --bind "$2" ".$2"
    mount --bind "$2"/x86_64-conda-linux-gnu/sysroot/lib64 lib64
    mount --bind -o ro "$3" mnt
    for place in dev proc; do mount --rbind /$place $place; done
    exec chroot . /bin/env -i HOME=/tmp PATH=/bin NODE_EXTRA_CA_CERTS="$4" PIP_CERT="$4" sh -c "$5"
  ' sh "$1" "$tools" "$release" $authorities "$2" </dev/null
}

for way in node python; do
  echo "== The quickstart passes with $way"
  inside --ipc "python3 quickstart.py quickstart.md /mnt $way"
done
echo '== The tarball resolves names and verifies certificates'
inside --net 'python3 old_glibc_test.py /mnt'
echo 'old_glibc: passed'
