#!/bin/sh
# Runs a command with GCC 16 and CMake 4.4, or later ones, on the PATH. If the system lacks one,
# micromamba installs it once, for all of the user's clones. A compiler that CXX names is not checked.
#
#   tools/with-toolchain.sh cmake --preset debug
set -eu
[ $# != 0 ] || { echo "usage: $0 COMMAND..." >&2 && exit 2; }
# Not in the clone, because CMake finds no libraries if the compiler's path has a space.
place=${XDG_DATA_HOME:-${HOME-}/.local/share}/parley/toolchain
# Only these commands go on the PATH. CMake would find conda-forge's libraries beside the others.
export PATH="$place/bin:$PATH"

has_gcc() {
  [ -n "${CXX-}" ] || echo 'static_assert(__GNUC__ >= 16, "");' | c++ -fsyntax-only -x c++ -
} 2>/dev/null

has_cmake() {
  printf 'cmake version 4.4\n%s\n' "$(cmake --version | head -n 1)" | sort --version-sort --check=quiet
} 2>/dev/null

download() { # FOLDER PACKAGE
  echo "Installing $2 into $place/$1"
  rm -rf "${place:?}/$1"
  micromamba create --yes --quiet --prefix "$place/$1" --override-channels --channel conda-forge "$2"
}

install_gcc() {
  cpu=$(uname -m)
  download gcc "gxx_impl_linux-${cpu#x86_}=16"
  # The specs file only adds gcc/lib to each program's rpath, where conda-forge's zlib and zstd
  # would hide the system's. Ours adds a folder with nothing but GCC's own libraries.
  rm "$place"/gcc/lib/gcc/*/*/specs
  mkdir "$place/gcc/runtime"
  (cd "$place/gcc/runtime" && ln -s ../lib/libstdc++.so.6 ../lib/libgcc_s.so.1 \
    ../lib/libatomic.so.1 ../lib/lib*san.so.? .)
  printf '*link:\n+ -rpath %%:getenv(GCC_FOLDER /runtime)\n' >"$place/gcc/runtime.specs"
  for name in cc gcc g++ c++; do
    install /dev/stdin "$place/bin/$name" <<END
#!/bin/sh
export GCC_FOLDER="\$(realpath "\${0%/*}/../gcc")"
exec "\$GCC_FOLDER/bin/$cpu-conda-linux-gnu-$name" --sysroot=/ \\
  -specs="\$GCC_FOLDER/runtime.specs" "\$@"
END
  done
}

install_cmake() {
  download cmake cmake=4.4
  ln -sf ../cmake/bin/cmake ../cmake/bin/ctest "$place/bin"
}

missing=
has_gcc || missing='GCC 16'
has_cmake || missing="${missing:+$missing and }CMake 4.4"
if [ -n "$missing" ]; then
  command -v micromamba >/dev/null || {
    echo "Parley needs $missing. Install $missing, or micromamba for an automatic download." >&2
    exit 1
  }
  mkdir -p "$place/bin"
  (
    flock 9
    has_gcc || install_gcc
    has_cmake || install_cmake
  ) 9>"$place/lock" </dev/null >&2
  hash -r
fi
exec "$@"
