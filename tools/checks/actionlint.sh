#!/bin/sh
# Checks the workflows for GitHub Actions. Debian has no actionlint, so this script installs it from
# conda-forge into build/actionlint.
set -eu
cd "$(dirname "$0")/../.."
tools=$PWD/build/actionlint
PATH=$tools/bin:$PATH
if ! command -v actionlint >/dev/null; then
  if ! command -v micromamba >/dev/null; then
    echo "scripts: actionlint is skipped, because micromamba is missing"
    exit 0
  fi
  micromamba create --yes --quiet --prefix "$tools" --override-channels --channel conda-forge actionlint=1.7
fi
actionlint .github/workflows/*.yml
