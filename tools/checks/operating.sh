#!/bin/sh
# The Helm chart, updates under Kubernetes' controllers, and backups and users' files against a
# real S3 store, with a cluster of seven. It installs these programs from conda-forge into
# build/conda. All of them listen on loopback.
set -eu
cd "$(dirname "$0")/../.."
tools=$PWD/build/conda
if [ ! -x "$tools/bin/weed" ] || [ ! -x "$tools/bin/helm" ] || [ ! -x "$tools/bin/etcd" ]; then
  if ! command -v micromamba >/dev/null; then
    echo "campaign: SeaweedFS is skipped, because micromamba is missing"
    echo "campaign: Helm is skipped, because micromamba is missing"
    exit 0
  fi
  micromamba create --yes --quiet --prefix "$tools" --override-channels --channel conda-forge \
    seaweedfs=4.18 kubernetes-helm=4.2 kubernetes-server=1.34 kubernetes-client=1.34 etcd
fi

echo "campaign: the Helm chart"
PATH=$tools/bin:$PATH tools/python tests/packaging/helm_test.py
echo "campaign: updates under Kubernetes' controllers"
PATH=$tools/bin:$PATH PYTHONPATH=tests/node tools/python tests/packaging/controller_test.py
for test in whole_backup_test continuous_backup_test bucket_files_test secrets_test incarnations_test \
  takeover_test; do
  echo "campaign: $test against SeaweedFS"
  PARLEY_WEED=$tools/bin/weed PARLEY_LONG=yes PARLEY_BIN=build/bin \
    PYTHONPATH=tests/node:tests/node/apps tools/python tests/node/operate/$test.py
done
