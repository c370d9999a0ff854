#!/usr/bin/python3
"""./run uses a container on systems where it cannot build: run_test.py CLONE

containers.sh runs this as root, with a network and mounts of its own.
"""
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest
import urllib.error
import urllib.request
from pathlib import Path

CLONE = Path(sys.argv.pop(1)).resolve()


def status_of(url: str, **headers: str) -> int:
    try:
        with urllib.request.urlopen(urllib.request.Request(url, None, headers)) as answer:
            return int(answer.status)
    except urllib.error.HTTPError as refusal:
        return refusal.code


class RunTest(unittest.TestCase):
    def setUp(self) -> None:
        self.place = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="my place ")))
        self.commands = self.place / "bin"
        self.commands.mkdir()
        self.app = self.place / "app"
        self.app.mkdir()

    def have_all_commands_but(self, *missing: str) -> None:
        for name in {*os.listdir("/usr/bin"), *os.listdir("/usr/sbin")} - {"docker", *missing}:
            if found := shutil.which(name, path="/usr/bin:/usr/sbin"):
                (self.commands / name).symlink_to(found)

    def be_ubuntu(self, *missing: str) -> None:
        self.have_all_commands_but("apt-cache", "pkg-config", *missing)
        (self.commands / "apt-cache").write_text("#!/bin/sh\necho '  Candidate: 0.18.1-1'\n")
        (self.commands / "apt-cache").chmod(0o755)
        (release := self.place / "os-release").write_text("ID=ubuntu\nVERSION_CODENAME=noble\n")
        subprocess.run(["mount", "--bind", release, "/etc/os-release"], check=True)
        self.addCleanup(subprocess.check_call, ["umount", "/etc/os-release"])

    def call(self, *command: str | Path) -> subprocess.CompletedProcess[str]:
        return subprocess.run(command, cwd=self.app, env=os.environ | {"PATH": str(self.commands)},
                              stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)

    def start(self, *options: str | Path) -> subprocess.Popen[str]:
        node = self.enterContext(subprocess.Popen(
            [CLONE / "run", *options], cwd=self.app, env=os.environ | {"PATH": str(self.commands)},
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True))
        self.addCleanup(node.terminate)
        said = ""
        for line in node.stdout or []:
            said += line
            if "listens for clients" in said and "are ready in" in said:
                return node
        self.fail(said)

    def parleyctl(self, *words: str | Path) -> str:
        done = self.call(CLONE / "build/bin/parleyctl", *words)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout

    def test_without_dpkg_the_node_works_as_it_does_natively(self) -> None:
        self.have_all_commands_but("dpkg", "dpkg-query", "pkg-config")
        node = self.start()
        chat = "http://127.0.0.1:7710"
        self.assertEqual(status_of(chat), 200)
        self.assertEqual(status_of(chat, Host="rebound.example.org"), 421)
        self.assertEqual(status_of(f"{chat}/v1/me", Origin="http://localhost:3000"), 401)
        self.assertEqual(status_of(f"{chat}/v1/me", Origin="http://other.example.org"), 403)

        self.assertIn("0 connected", self.parleyctl("status"))
        [link] = [word for word in self.parleyctl("dashboard", "--print").split()
                  if word.startswith("http://127.0.0.1:7712/")]
        self.assertEqual(status_of(link), 200)
        key = (self.app / "parley-data/admin.key").read_text().strip()
        self.assertEqual(
            status_of("http://127.0.0.1:7712/v1/status", Authorization=f"Bearer {key}"), 200)

        listening = subprocess.check_output(["ss", "-Hltn"], text=True).splitlines()
        self.assertEqual(sorted(line.split()[3] for line in listening),
                         ["127.0.0.1:7710", "127.0.0.1:7711", "127.0.0.1:7712"])
        node.send_signal(signal.SIGINT)
        self.assertEqual(node.wait(60), 0)
        self.parleyctl("store", "check", "parley-data")

    def test_with_dpkg_but_without_libraft_it_takes_other_ports_and_another_directory(self) -> None:
        self.be_ubuntu()
        key = self.place / "data/admin.key"
        self.start("--data-dir", "../data", "--listen=localhost:8000", "--http-listen", "none")
        self.assertEqual(status_of("http://127.0.0.1:8000"), 200)
        self.assertIn("0 connected", self.parleyctl("--key-file", key, "status"))
        self.assertEqual(key.stat().st_uid, os.getuid())
        self.assertEqual(os.listdir(self.app), [])

    def test_without_an_engine_both_scripts_say_what_to_install_and_change_nothing(self) -> None:
        self.be_ubuntu("podman")
        clone = self.place / "clone"
        clone.mkdir()
        subprocess.run([CLONE / "packaging/copy-sources.sh", clone], check=True)
        before = sorted(self.place.rglob("*"))
        for script in ("run", "check"):
            done = self.call(clone / script)
            self.assertEqual(done.returncode, 1)
            self.assertRegex(done.stderr, r"\A.*\n.*install.*Docker or Podman.*\n\Z")
        self.assertEqual(sorted(self.place.rglob("*")), before)


if __name__ == "__main__":
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    unittest.main()
