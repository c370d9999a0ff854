#!/bin/sh
# Runs the type checker, the linter and a search for import cycles. `npm run check` runs it.
#
#   web/test/check.sh [FOLDER...]
#
# The folders are those at the top of web/, by default all. A folder that has passed is skipped
# until one of its files changes, or a file that it imports.
set -eu
cd "$(dirname "$0")/.."
PATH=$PWD/node_modules/.bin:$PATH
cache=node_modules/.cache/check
status=0

projects_in() {
  find "$@" -name node_modules -prune -o -name tsconfig.json -print | sort
}

sources_in() {
  find "$@" \( -name node_modules -o -name dist \) -prune -o -type f -regex '.*\.[cm]?[jt]sx?' -print | sort
}

# Lists the files on which a folder's result depends. The type checker's records name those that it imports.
inputs_of() {
  sources_in "$1"
  projects_in .
  printf '%s\n' eslint.config.js package-lock.json test/check.sh
  find "$cache/$1" -name '*.info' -exec node -e 'for (const info of process.argv.slice(1))
    for (const file of JSON.parse(fs.readFileSync(info)).fileNames)
      if (!file.startsWith("lib.")) console.log(path.join(info, "..", file))' {} +
}

hash_of() {
  inputs_of "$1" | sort -u | xargs sha256sum 2>&1 | sha256sum
}

# ESLint's own cache would miss that a typed rule depends on imported files, so a folder is linted whole.
check() {
  mkdir -p "$cache/$1"
  [ "$(hash_of "$1")" = "$(cat "$cache/$1/passed" 2>/dev/null)" ] && return
  touch "$cache/$1/begun"
  failed=0
  for project in $(projects_in "$1"); do
    test/tsc.sh -p "$project" --incremental --tsBuildInfoFile "$cache/$project.info" || failed=1
  done
  eslint "$1" || failed=1
  # shellcheck disable=SC2046 # The names of the files have no blanks.
  if [ $failed = 0 ] && [ -z "$(find $(inputs_of "$1") -newer "$cache/$1/begun")" ]; then
    hash_of "$1" >"$cache/$1/passed"
  fi
  return $failed
}

# tsort gets a pair of files for each import, also of types and on demand, and names the files of a cycle.
find_cycles() {
  sources_in client/src chat/src chat/worker dashboard/src | xargs grep -HEo '(from |import[ (])"\.[^"]+\.js"' |
    sed -E 's|^((.*)/[^/]*)\.tsx?:[^"]*"(.*)\.js"$|\1\n\2/\3|' | xargs realpath -ms --relative-to=. |
    tsort >/dev/null
}

# shellcheck disable=SC2046 # The names of the folders have no blanks.
[ $# -gt 0 ] || set -- $(projects_in . | cut -d / -f 2 | uniq)
for folder; do
  folder=${folder%/}
  [ -n "$(projects_in "$folder")" ] || { echo "web/$folder has no tsconfig.json" >&2 && exit 2; }
  check "$folder" || status=1
done
find_cycles || status=1
exit $status
