#!/bin/sh
# Becomes a program of the tarball, the wheel or the npm package. It uses the system's C library if
# that is new enough, because only that has the system's updates and name services. Otherwise it
# uses the package's own. packaging/tarball.sh fills in the names.
self=$(readlink -f "$0")
top=${self%/*/*}
program=$top/libexec/@PROGRAM@
# It lies beside this file, because parleyd looks for parleyctl beside the running executable.
loader=$top/bin/.parley-loader

# The package's OpenSSL looks for authorities where Debian has them.
if [ ! -d /usr/lib/ssl/certs ] && [ -z "${SSL_CERT_FILE-}" ]; then
  for file in /etc/ssl/cert.pem /etc/ssl/ca-bundle.pem /etc/pki/tls/certs/ca-bundle.crt; do
    [ ! -e $file ] || export SSL_CERT_FILE=$file
  done
fi

if "$program" --version >/dev/null 2>&1 </dev/null; then
  exec "$program" "$@"
elif "$loader" --version >/dev/null 2>&1 </dev/null; then
  exec "$loader" --library-path "$top/lib/glibc" "$program" "$@"
fi
echo "This @PROGRAM@ is for Linux on @ARCH@. Use Parley's container image here." >&2
exit 126
