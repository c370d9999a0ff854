#!/bin/sh
# Builds the Dockerfile on a local base, and tries its image, its packages, and ./run in a container.
# Needs root and micromamba. The files stay in build-roots/containers/, and the images in Podman's store.
set -eu
cd "$(dirname "$0")/../.."
tools/install-packages buildah containernetworking-plugins iproute2 iptables mmdebstrap podman \
  runc skopeo slirp4netns umoci
PARLEY_BASE_IMAGE=$(tests/packaging/base_image.sh)
PARLEY_MICROMAMBA_IMAGE=$(tests/packaging/micromamba_image.sh)
export PARLEY_BASE_IMAGE PARLEY_MICROMAMBA_IMAGE
export BUILDAH_ISOLATION=chroot BUILDAH_FORMAT=docker # One format shares its layers.
out=$PWD/build-roots/containers
image=parley:$(sed -n '1s/.*(\(.*\)).*/\1/p' packaging/debian/changelog)

rm -rf "$out/packages" "$out/image.tar"
mkdir -p "$out/clone"

# Podman's bridge would change this system's firewall, and its default limits may exceed ours.
export CONTAINERS_CONF="$out/containers.conf"
cat >"$CONTAINERS_CONF" <<END
[containers]
netns = "slirp4netns"
default_ulimits = ["nofile=16384:16384", "nproc=16384:16384"]
END

tests/packaging/dockerfile.sh --tag "$image"
tests/packaging/dockerfile.sh --target packages --output "$out/packages"

echo '== The image behaves like that of image.py'
podman save --quiet --output "$out/image.tar" "$image"
tests/packaging/image_test.py "$out/image.tar"

runtimes=$(tests/packaging/runtimes.sh)
for way in node python; do
  echo "== The quickstart passes with the image and $way"
  # Without /usr/local/bin, where a parleyd or a client of Docker may be.
  PATH=$runtimes/bin:/usr/sbin:/usr/bin tests/web/quickstart.py --engine podman \
    docs/build/quickstart.md "$out/packages" $way
done

echo '== ./run uses a container where it cannot build'
packaging/copy-sources.sh "$out/clone"
podman build --target run --build-arg BASE="$PARLEY_BASE_IMAGE" \
  --build-arg MICROMAMBA="$PARLEY_MICROMAMBA_IMAGE" "$out/clone" # While there is a network.
unshare --net --mount tests/packaging/run_test.py "$out/clone"
echo 'containers: passed'
