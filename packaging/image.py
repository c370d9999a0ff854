#!/usr/bin/env python3
"""Makes a container image of a Debian package, without a container engine.

    sudo packaging/image.py build-packages/parleyd_*.deb parley.tar

The result is an OCI archive that `docker load` takes too. The list of what it contains is written
beside it. Needs the package mmdebstrap. DEBIAN_MIRROR names another mirror than Debian's.
"""
import argparse
import hashlib
import json
import os
import pathlib
import subprocess
import tarfile
import tempfile
from typing import Any

USER = 10001
DATA = "/var/lib/parley"
SUITES = {"12": "bookworm", "13": "trixie"}
MEDIA = "application/vnd.oci.image."
SECOND = 10 ** 9

Json = dict[str, Any]


def field(package: str, name: str) -> str:
    return subprocess.check_output(["dpkg-deb", "--field", package, name], text=True).strip()


def file_system(package: str, suite: str, contents: str) -> bytes:
    """As a tar."""
    return subprocess.check_output(
        ["mmdebstrap", "--quiet", "--variant=essential",
         f"--architectures={field(package, 'Architecture')}",
         "--hook-dir=/usr/share/mmdebstrap/hooks/file-mirror-automount",
         "--include=systemd-standalone-sysusers", f"--include={os.path.abspath(package)}",
         *(f"--dpkgopt=path-exclude=/usr/share/{x}/*" for x in ("info", "locale", "man")),
         f'--essential-hook=echo parley:x:{USER}:{USER}::{DATA}:/bin/false >>"$1/etc/passwd"',
         f'--essential-hook=echo parley:x:{USER}: >>"$1/etc/group"',
         f'--customize-hook=install -d -m 700 -o {USER} -g {USER} "$1{DATA}"',
         '--customize-hook=rm -f "$1/etc/hostname" "$1/etc/resolv.conf"',
         '--customize-hook=chroot "$1" dpkg-query --show >"$CONTENTS"',
         suite, "-", *os.environ.get("DEBIAN_MIRROR", "").split()],
        stdin=subprocess.DEVNULL, env=os.environ | {"CONTENTS": os.path.abspath(contents)})


def how_it_runs(version: str) -> Json:
    labels = {"title": "Parley", "version": version, "licenses": "Apache-2.0"}
    return {
        "User": f"{USER}:{USER}",
        "Entrypoint": ["/usr/bin/parleyd"],
        "Env": ["PATH=/usr/bin:/bin", f"PARLEY_DATA_DIR={DATA}", "PARLEY_LISTEN=0.0.0.0:7710"],
        "ExposedPorts": {"7710/tcp": {}},
        "Volumes": {DATA: {}},
        "Healthcheck": {"Test": ["CMD", "/usr/bin/parleyctl", "health"],
                        "Interval": 10 * SECOND, "StartPeriod": 600 * SECOND},
        "Labels": {f"org.opencontainers.image.{key}": x for key, x in labels.items()},
    }


def path_of(blob: Json) -> str:
    return "blobs/" + blob["digest"].replace(":", "/")


def add_blob(layout: pathlib.Path, kind: str, content: bytes | Json) -> Json:
    """Its descriptor."""
    data = content if isinstance(content, bytes) else json.dumps(content).encode()
    blob = {"mediaType": MEDIA + kind, "size": len(data),
            "digest": "sha256:" + hashlib.sha256(data).hexdigest()}
    (layout / path_of(blob)).write_bytes(data)
    return blob


def write_layout(layout: pathlib.Path, package: str, files: bytes) -> None:
    version = field(package, "Version")
    tag = version.split("+")[0]
    (layout / "blobs/sha256").mkdir(parents=True)
    layer = add_blob(layout, "layer.v1.tar", files)
    config = add_blob(layout, "config.v1+json", {
        "os": "linux", "architecture": field(package, "Architecture"),
        "config": how_it_runs(version),
        "rootfs": {"type": "layers", "diff_ids": [layer["digest"]]}})
    manifest = add_blob(layout, "manifest.v1+json", {
        "schemaVersion": 2, "mediaType": MEDIA + "manifest.v1+json", "config": config,
        "layers": [layer]})
    # Docker with containerd's store ignores manifest.json, and looks for the full name.
    manifest["annotations"] = {"org.opencontainers.image.ref.name": f"parley:{tag}",
                               "io.containerd.image.name": f"docker.io/library/parley:{tag}"}
    for_docker = {"Config": path_of(config), "Layers": [path_of(layer)],
                  "RepoTags": [f"parley:{tag}"]}
    for name, content in (("oci-layout", {"imageLayoutVersion": "1.0.0"}),
                          ("index.json", {"schemaVersion": 2, "manifests": [manifest]}),
                          ("manifest.json", [for_docker])):
        (layout / name).write_text(json.dumps(content))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("package")
    parser.add_argument("image")
    args = parser.parse_args()
    try:
        suite = SUITES.get(field(args.package, "Version").partition("~deb")[2])
        if not suite:
            parser.error("that is no package of packaging/build.sh")
        files = file_system(args.package, suite, args.image + ".packages")
        with tempfile.TemporaryDirectory() as place, tarfile.open(args.image, "w") as image:
            write_layout(pathlib.Path(place), args.package, files)
            for name in sorted(os.listdir(place)):
                image.add(os.path.join(place, name), name)
    except subprocess.CalledProcessError as failed:
        parser.exit(1, f"image: {failed.cmd[0]} failed\n")
    except OSError as failed:
        parser.exit(1, f"image: {failed}\n")


if __name__ == "__main__":
    main()
