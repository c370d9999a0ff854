#!/bin/sh
# Makes a tarball of the packages in FOLDER, on the system that built them: the programs, and every
# library that they need. launcher.sh decides whether they use its C library.
set -eu
here=$(realpath "$(dirname "$0")")
cd "${1:?names no folder}"
arch=$(dpkg-deb --field parleyd_*.deb Architecture)
name=parley-$(dpkg-deb --field parleyd_*.deb Version)-linux-$arch
place=$(mktemp -d)
trap 'rm -rf "$place"' EXIT
dpkg-deb --extract parleyd_*.deb "$place"
dpkg-deb --extract parleyd-clients_*.deb "$place"
tree=$place/$name
mkdir -p "$tree/bin" "$tree/lib/glibc"
mv "$place/usr/bin" "$tree/libexec"
mv "$place"/usr/lib/parleyd/* "$tree/lib"
mv "$place/usr/share" "$tree"
cp -r /usr/share/common-licenses "$tree/share"
documents=$tree/share/doc/parleyd

for program in "$tree"/libexec/*; do
  # shellcheck disable=SC2016  # The loader expands it. Unlike RUNPATH, it holds for libraries too.
  patchelf --force-rpath --set-rpath '$ORIGIN/../lib' "$program"
  sed "s/@PROGRAM@/${program##*/}/; s/@ARCH@/$arch/" "$here/launcher.sh" >"$tree/bin/${program##*/}"
done

loader=$(patchelf --print-interpreter "$tree/libexec/parleyd")
cp "$loader" "$tree/bin/.parley-loader"
printf 'gcc\t%s\n' "$("${CXX:-c++}" -dumpfullversion)" >"$documents/libraries.txt"
loaded=$(ldd "$tree"/libexec/*)
for library in $(echo "$loaded" | awk '$2 == "=>" && $3 !~ /libexec/ { print $3 }' | sort -u); do
  file=$(realpath "$library")
  package=$(dpkg-query --search "*${file#/usr}" | sed -n '$s/:.*//p')
  if [ "$package" = libc6 ]; then cp "$library" "$tree/lib/glibc"; else cp "$library" "$tree/lib"; fi
  cp "/usr/share/doc/$package/copyright" "$documents/licenses/$package"
  dpkg-query --show "$package:$arch" >>"$documents/libraries.txt"
done
sort --unique --output "$documents/libraries.txt" "$documents/libraries.txt"

chmod 755 "$tree"/bin/*
tar --create --gzip --owner 0 --group 0 --file "$name.tar.gz" --directory "$place" "$name"
