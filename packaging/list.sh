#!/bin/bash
# Writes CONTENTS.txt, which lists the files inside each file of FOLDER, and then SHA256SUMS.
set -euo pipefail
export LC_ALL=C
cd "${1:?names no folder}"
rm -f CONTENTS.txt SHA256SUMS
files=(*)

for file in "${files[@]}"; do
  echo "$file ($(stat --format %s "$file") bytes)"
  case $file in
    *.deb) dpkg-deb --fsys-tarfile "$file" | tar --list ;;
    *.tar.gz | *.tgz) tar --list --file "$file" ;;
    *.whl | *.jar) unzip -Z1 "$file" ;;
    *-image.tar) cat "$file.packages" ;;
    *.pom | *.packages | *.cdx.json) ;;
    *) echo "$file is no file of a release" >&2 && exit 1 ;;
  esac | sed '\|/$|d; s|^\./||; s/^/    /' | sort
done >CONTENTS.txt
sha256sum CONTENTS.txt "${files[@]}" | tee SHA256SUMS
