# shellcheck shell=sh
# Source this file in the repository's root. Where the system lacks Node.js 26, Java 25 or
# Maven 3.10, as Debian does, it installs them into build/toolchains and puts them on the PATH.
# It also puts the GCC and CMake of tools/with-toolchain.sh there.

toolchains=$PWD/build/toolchains
maven=3.10.3
PATH=$toolchains/apache-maven-$maven/bin:$toolchains/conda/bin:$PATH
PATH=$(tools/with-toolchain.sh printenv PATH) || exit

# Succeeds if the first version number that the command prints is at least $1.
has_version() {
  least=$1
  shift
  found=$("$@" 2>/dev/null | grep -Eo '[0-9]+(\.[0-9]+)*' | head -n 1)
  [ "$(printf '%s\n' "$least" "${found:-0}" | sort -V | head -n 1)" = "$least" ]
}

if ! has_version 26 node --version || ! has_version 25 javac --version; then
  command -v micromamba >/dev/null || {
    echo "Parley's checks need Node.js 26 and Java 25, or micromamba." >&2
    exit 1
  }
  micromamba create --yes --quiet --prefix "$toolchains/conda" --override-channels \
    --channel conda-forge nodejs=26 openjdk=25
  hash -r
fi

if ! has_version 3.10 mvn --batch-mode --version; then
  command -v mvn >/dev/null || tools/install-packages maven # An older one fetches the new one.
  mvn --quiet --batch-mode --strict-checksums -DoutputDirectory="$toolchains" \
    -Dartifact=org.apache.maven:apache-maven:$maven:tar.gz:bin \
    org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy
  tar -xf "$toolchains/apache-maven-$maven-bin.tar.gz" -C "$toolchains"
  hash -r
fi
