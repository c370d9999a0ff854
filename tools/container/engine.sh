# shellcheck shell=sh
# Finds Docker or Podman for the scripts of this folder, which also run with macOS's tools.
#
# A container sees the clone and the current directory at their own paths. Its build/ is the clone's
# build-container/, so that the two never mix.
root=$(cd "$(dirname "$0")/../.." && pwd -P)
cd -P . || exit
unset DOCKER_DEFAULT_PLATFORM # The container runs what it compiles.

engine=
for name in ${PARLEY_ENGINE:-docker podman}; do
  if about=$("$name" info 2>/dev/null); then engine=$name && break; fi
done
if [ -z "$engine" ]; then
  "$root/tools/builds-natively.sh" --explain || :
  echo "To build in a container, install and start ${PARLEY_ENGINE:-Docker or Podman}." >&2
  exit 1
fi

# The caller owns what the container writes. To a rootless engine the caller is root.
user=$(id -u):$(id -g)
if echo "$about" | grep -Eq '^ *rootless(: true)?$'; then user=0:0; fi

# An engine that was given 4 GiB reports a little less.
warn_of_little_memory() {
  echo "$about" | awk -v engine="$engine" '
    /^ *memTotal: / { gib = $2 / 2^30 }
    /^ *Total Memory: / { gib = $3 ~ /GiB/ ? $3 + 0 : $3 ~ /MiB/ ? $3 / 1024 : 0 }
    END {
      if (gib > 0 && gib < 3.5)
        printf "Warning: %s has %.1f GiB of memory, and the compiler may be killed. Give it 4 GiB, " \
          "as with `colima start --memory 4` or `podman machine set --memory 4096`.\n", engine, gib
    }'
}

build_image() { # STAGE
  warn_of_little_memory
  "$engine" build --target "$1" --tag "parley-$1" \
    ${PARLEY_BASE_IMAGE:+--build-arg "BASE=$PARLEY_BASE_IMAGE"} \
    ${PARLEY_MICROMAMBA_IMAGE:+--build-arg "MICROMAMBA=$PARLEY_MICROMAMBA_IMAGE"} "$root" && return
  # Only now, because Docker's client needs no buildx with Podman's engine.
  if [ "$engine" = docker ] && ! docker buildx version >/dev/null 2>&1; then
    echo "The build needs Docker's buildx plugin. Install docker-buildx, and run this again."
  fi
  exit 1
} >&2

is_inside() { case $1/ in "$2"/*) ;; *) false ;; esac; } # PATH FOLDER

contain() { # OPTIONS... IMAGE COMMAND...
  mkdir -p "$root/build" "$root/build-container/home"
  for name in $(env | sed -n 's/^\(PARLEY_[A-Z0-9_]*\)=.*/\1/p'); do
    [ "$name" = PARLEY_ENGINE ] || set -- --env "$name" "$@"
  done
  is_inside "$PWD" "$root" || set -- --volume "$PWD:$PWD" "$@"
  exec "$engine" run --rm --pull never --user "$user" --security-opt label=disable \
    --volume "$root:$root" --volume "$root/build-container:$root/build" --workdir "$PWD" \
    --env "HOME=$root/build/home" --env "USER=$(id -un)" "$@"
}

contain_with_terminal() { # OPTIONS... IMAGE COMMAND...
  if [ -t 0 ] && [ -t 1 ]; then set -- --tty --env TERM "$@"; fi
  contain --interactive "$@"
}
