#!/bin/sh
# Runs a command in a clone of this repository on a bare Debian. Needs root, debootstrap and
# micromamba, which is the only program that the system gets besides git.
#
#   tools/checks/bare.sh trixie ROOT HEAD ./check
#
# The system is made in the folder ROOT unless it is there. The clone is ROOT/parley.
# DEBIAN_MIRROR names another mirror than that of debootstrap.
set -eu
[ $# -ge 4 ] || { echo "usage: $0 SUITE ROOT COMMIT COMMAND..." >&2 && exit 2; }
suite=$1 root=$(realpath -m "$2")
cd "$(dirname "$0")/../.."
commit=$(git rev-parse --verify "$3^{commit}")
shift 3

if [ ! -e "$root/parley" ]; then
  mkdir -p "$root"
  # shellcheck disable=SC2086  # No mirror is no argument.
  debootstrap --variant=minbase --include=git "$suite" "$root" ${DEBIAN_MIRROR-} >/dev/null
  # It shares the host's network: the same names and authorities, and no services of its own.
  cp /etc/hosts "$root/etc/"
  cp -rL /usr/local/share/ca-certificates "$root/usr/local/share/"
  printf '#!/bin/sh\nexit 101\n' | install /dev/stdin "$root/usr/sbin/policy-rc.d"
  git init --quiet "$root/parley"
fi
install "$(command -v micromamba)" "$root/usr/bin/micromamba"
git -C "$root/parley" fetch --quiet "$PWD" HEAD
git -C "$root/parley" checkout --quiet --force --detach "$commit"

# No chroot, for tests could not make namespaces in one. The mounts end with the command.
# shellcheck disable=SC2016  # The inner shell expands them.
exec unshare --mount sh -ec '
  mount --bind "$0" "$0"
  cd "$0"
  for place in dev proc sys; do mount --rbind /$place $place; done
  pivot_root . mnt
  /bin/umount --lazy /mnt
  cd /parley
  exec /usr/bin/env -i HOME=/root LANG=C.UTF-8 PATH=/usr/sbin:/usr/bin \
    PIP_CERT=/etc/ssl/certs/ca-certificates.crt \
    NODE_EXTRA_CA_CERTS=/etc/ssl/certs/ca-certificates.crt "$@"' "$root" "$@"
