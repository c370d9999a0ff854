#!/bin/sh
# Makes the wheel and the npm package parley-server of the tarball in FOLDER, on the system that
# built it. Both have parleyd, parleyctl, the libraries that these two load, and the licences.
set -eu
umask 022
templates=$(realpath "$(dirname "$0")")
out=$(realpath "${1:?names no folder}")
version=$(basename "$out"/parley-*-linux-amd64.tar.gz | sed 's/^parley-\([0-9.]*\).*/\1/')
glibc_minor=$(getconf GNU_LIBC_VERSION | cut -d . -f 2)
place=$(mktemp -d)
trap 'rm -rf "$place"' EXIT
cd "$place"

fill_in() { sed -i "s/@VERSION@/$version/; s/@GLIBC_MINOR@/$glibc_minor/" "$@"; }

mkdir -p tarball files/bin files/lib
tar --extract --strip-components 1 --directory tarball --file "$out"/parley-*-linux-amd64.tar.gz
cp tarball/bin/parleyd tarball/bin/parleyctl files/bin
for library in $(ldd tarball/bin/parleyd tarball/bin/parleyctl | grep -o 'tarball/bin/\.\./lib/[^ ]*'); do
  ln -f "$library" files/lib
done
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
