#!/usr/bin/python3
"""An image runs as a container engine would run it: image_test.py IMAGE

IMAGE is an archive of packaging/image.py, or one in Docker's format of the Dockerfile's image.
"""
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest
from typing import Any

IMAGE = sys.argv.pop(1)
USER = 10001


def output_of(*command: str | pathlib.Path) -> str:
    return subprocess.check_output(command, text=True)


IS_OCI = "index.json" in output_of("tar", "-tf", IMAGE).split()


class ImageTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls) -> None:
        place = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.bundle = place / "bundle"
        cls.runtime = ["runc", "--root", place / "state"]
        source = (["--dest-oci-accept-uncompressed-layers", f"oci-archive:{IMAGE}"] if IS_OCI
                  else [f"docker-archive:{IMAGE}"])
        output_of("skopeo", "copy", *source, f"oci:{place}/layout:it")
        output_of("umoci", "unpack", "--image", f"{place}/layout:it", cls.bundle)
        cls.spec = (cls.bundle / "config.json").read_text()

    def spec_with_volume(self, owner: int) -> dict[str, Any]:
        volume = self.enterContext(tempfile.TemporaryDirectory())
        os.chown(volume, owner, owner)
        spec: dict[str, Any] = json.loads(self.spec)
        data = next(x for x in spec["mounts"] if x["destination"] == "/var/lib/parley")
        data |= {"type": "bind", "source": volume, "options": ["bind"]}
        return spec

    def start(self, owner: int, *environment: str) -> subprocess.Popen[str]:
        """Without capabilities, and with nothing to write to but an empty volume."""
        spec = self.spec_with_volume(owner)
        spec["root"]["readonly"] = True
        spec["process"]["env"] += environment
        return self.run_container(spec, subprocess.DEVNULL)

    def start_dev(self, stdin: int, *options: str) -> subprocess.Popen[str]:
        """With the image's own /tmp, as `docker run` has it."""
        spec = self.spec_with_volume(USER)
        spec["process"]["args"] += ["--dev", "--listen", "0.0.0.0:7710", *options]
        return self.run_container(spec, stdin)

    def run_container(self, spec: dict[str, Any], stdin: int) -> subprocess.Popen[str]:
        spec["process"] |= {"terminal": False, "capabilities": {}}
        (self.bundle / "config.json").write_text(json.dumps(spec))
        node = self.enterContext(subprocess.Popen(
            [*self.runtime, "run", "--bundle", self.bundle, "it"], stdin=stdin,
            stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True))
        self.addCleanup(subprocess.call, [*self.runtime, "delete", "--force", "it"])
        return node

    def inside(self, *command: str) -> str:
        return output_of(*self.runtime, "exec", "it", *command)

    def test_the_node_is_process_1_without_privileges_and_healthy_and_stops(self) -> None:
        node = self.start(USER, "PARLEY_TLS_SELF_SIGNED=yes")
        self.assertIn("0.0.0.0:7710 with TLS", node.stdout.readline())
        self.assertRegex(self.inside("cat", "/proc/1/status"), f"(?s)\tparleyd\n.*Uid:\t{USER}\t")
        for_docker = output_of("skopeo", "inspect", "--config", "--raw", f"docker-archive:{IMAGE}")
        check = json.loads(for_docker)["config"]["Healthcheck"]["Test"][1:]
        self.assertEqual(self.inside(*check), "healthy\n")
        self.assertIn("0 connected", self.inside("parleyctl", "status"))
        output_of(*self.runtime, "kill", "it", "TERM")
        self.assertEqual(node.wait(10), 0)

    def test_dev_shows_its_chat_and_is_healthy_and_leaves_the_volume_alone(self) -> None:
        node = self.start_dev(subprocess.DEVNULL)
        if not any("cleo" in line for line in node.stdout):
            self.fail(node.stderr.read())
        self.assertEqual(self.inside("parleyctl", "health"), "healthy\n")
        self.assertEqual(self.inside("ls", "-A", "/var/lib/parley"), "")
        output_of(*self.runtime, "kill", "it", "TERM")
        self.assertEqual(node.wait(30), 0)

    def test_a_fixture_keeps_its_data_in_tmp_and_ends_with_its_input(self) -> None:
        node = self.start_dev(subprocess.PIPE, "--fixture", "--http-listen", "0.0.0.0:7712")
        ready = json.loads(node.stdout.readline() or self.fail(node.stderr.read()))
        self.assertRegex(ready["data_dir"], "^/tmp/")
        node.stdin.close()
        self.assertEqual(node.wait(30), 0)
        self.assertFalse((self.bundle / f"rootfs{ready['data_dir']}").exists())

    @unittest.skipUnless(IS_OCI, "an engine names what it builds")
    def test_it_has_the_name_that_containerd_looks_for(self) -> None:
        index = json.loads(output_of("tar", "-xOf", IMAGE, "index.json"))
        self.assertRegex(index["manifests"][0]["annotations"]["io.containerd.image.name"],
                         r"^docker\.io/library/parley:\d")

    def test_it_has_the_authorities_that_webhooks_need(self) -> None:
        authorities = self.bundle / "rootfs/etc/ssl/certs/ca-certificates.crt"
        self.assertIn("BEGIN CERTIFICATE", authorities.read_text())

    def test_plain_text_needs_consent(self) -> None:
        self.assertIn("PARLEY_ALLOW_PLAINTEXT=yes", self.start(USER).communicate(timeout=30)[1])

    def test_a_volume_of_somebody_else_brings_advice(self) -> None:
        node = self.start(0, "PARLEY_ALLOW_PLAINTEXT=yes")
        self.assertIn(f"chown -R {USER}", node.communicate(timeout=30)[1])


if __name__ == "__main__":
    unittest.main()
