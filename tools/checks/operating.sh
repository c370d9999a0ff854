#!/bin/sh
# The Helm chart, and backups and users' files against a real S3 store, with a cluster of seven.
# It installs Helm and SeaweedFS from conda-forge into build/conda. The store listens on loopback.
set -eu
cd "$(dirname "$0")/../.."
tools=$PWD/build/conda
if [ ! -x "$tools/bin/weed" ] || [ ! -x "$tools/bin/helm" ]; then
  if ! command -v micromamba >/dev/null; then
    echo "campaign: SeaweedFS is skipped, because micromamba is missing"
    echo "campaign: Helm is skipped, because micromamba is missing"
    exit 0
  fi
  micromamba create --yes --quiet --prefix "$tools" --override-channels --channel conda-forge \
    seaweedfs=4.18 kubernetes-helm=4.2
fi

echo "campaign: the Helm chart"
PATH=$tools/bin:$PATH /usr/bin/python3 tests/packaging/helm_test.py
for test in whole_backup_test bucket_files_test; do
  echo "campaign: $test against SeaweedFS"
  PARLEY_WEED=$tools/bin/weed PARLEY_LONG=yes PARLEY_BIN=build/bin \
    PYTHONPATH=tests/node:tests/node/apps /usr/bin/python3 tests/node/operate/$test.py
done
