#!/bin/sh
# Makes the wheel and the npm package parley-server of the tarball in FOLDER, on the system that
# built it. Both have parleyd, parleyctl, the libraries that these two load, and the licences.
set -eu
umask 022
templates=$(realpath "$(dirname "$0")")
out=$(realpath "${1:?names no folder}")
tarball=$(echo "$out"/parley-*-linux-*.tar.gz)
version=$(basename "$tarball" | sed 's/^parley-\([0-9.]*\).*/\1/')
case $tarball in
  *-amd64.tar.gz) for_pip=x86_64 for_npm=x64 ;;
  *-arm64.tar.gz) for_pip=aarch64 for_npm=arm64 ;;
  *) echo "pack: there are no packages for the architecture of $tarball" >&2 && exit 0 ;;
esac
place=$(mktemp -d)
trap 'rm -rf "$place"' EXIT
cd "$place"

fill_in() { sed -i "s/@VERSION@/$version/; s/@PIP_CPU@/$for_pip/; s/@NPM_CPU@/$for_npm/" "$@"; }

mkdir -p tarball files/bin files/libexec files/lib
tar --extract --strip-components 1 --directory tarball --file "$tarball"
cp tarball/bin/parleyd tarball/bin/parleyctl tarball/bin/.parley-loader files/bin
cp tarball/libexec/parleyd tarball/libexec/parleyctl files/libexec
loaded=$(ldd tarball/libexec/parleyd tarball/libexec/parleyctl)
echo "$loaded" | awk '$3 ~ /libexec/ { print $3 }' | sort -u | xargs ln --target-directory files/lib
mv tarball/lib/glibc files/lib
documents=tarball/share/doc/parleyd
mv $documents/licenses files
# Neither format has symbolic links.
cp -rL $documents/copyright $documents/libraries.txt tarball/share/common-licenses files/licenses
cp "$templates/../../LICENSE" "$templates/README.md" files

cp -r "$templates/npm" package
cp -rl files/. package
fill_in package/package.json
tar --create --gzip --owner 0 --group 0 --file "$out/parley-server-$version.tgz" package

metadata=wheel/parley_server-$version.dist-info
cp -r "$templates/wheel" wheel
cp -rl files/. wheel/parley_server
mv wheel/dist-info "$metadata"
fill_in "$metadata"/*
{ echo && cat files/README.md; } >>"$metadata/METADATA"
cp files/LICENSE "$metadata"
/usr/bin/python3 -m wheel pack --dest-dir "$out" wheel >/dev/null
