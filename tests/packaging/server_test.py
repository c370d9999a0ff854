#!/usr/bin/python3
"""The wheel and the npm package parley-server install and run: server_test.py FOLDER

server.sh runs this file by itself on a bare system, where the ports of `parleyd --dev` are free.
"""
import json
import os
import platform
import re
import subprocess
import sys
import tempfile
import unittest
import urllib.request
from pathlib import Path

RELEASE = Path(sys.argv.pop(1)).resolve()
[WHEEL] = RELEASE.glob("parley_server-*.whl")
[NPM_PACKAGE] = RELEASE.glob("parley-server-*.tgz")
VERSION = WHEEL.name.split("-")[1]
CPU = platform.machine()


def run(*command: str | Path, succeeds: bool = True, **environment: str) -> str:
    """Returns both streams."""
    done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                          env=os.environ | environment, check=False)
    assert (done.returncode == 0) == succeeds, f"{command}: {done.stdout}"
    return done.stdout


def put(url: str, body: object, headers: dict[str, str]) -> None:
    """Raises if the node refuses."""
    request = urllib.request.Request(url, json.dumps(body).encode(),
                                     headers | {"Content-Type": "application/json"}, method="PUT")
    urllib.request.urlopen(request).close()


class Package(unittest.TestCase):
    """These claims hold for both packages."""

    place: Path
    commands: Path
    files: Path

    @classmethod
    def setUpClass(cls) -> None:
        cls.place = Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="my app ")))

    def start(self, word: str, *options: str) -> tuple[subprocess.Popen[str], str]:
        """Returns a node, and the first line of its output that has the word."""
        node = self.enterContext(subprocess.Popen(
            [self.commands / "parleyd", "--dev", *options], stdin=subprocess.PIPE,
            stdout=subprocess.PIPE, text=True, env={"TMPDIR": str(self.place)}))
        self.addCleanup(node.kill)
        assert node.stdout
        return node, next(line for line in node.stdout if word in line)

    def test_dev_serves_the_chat_and_stops(self) -> None:
        node, _ = self.start("cleo")
        with urllib.request.urlopen("http://127.0.0.1:7710") as page:
            self.assertEqual(page.headers.get_content_type(), "text/html")
        self.assertEqual(run(self.commands / "parleyctl", "health"), "healthy\n")
        asked = subprocess.run([self.commands / "parleyctl", "--node", "127.0.0.1:7710", "health"],
                               capture_output=True, text=True, check=True)
        self.assertIn("health ignores --node", asked.stderr)
        node.terminate()
        self.assertEqual(node.wait(30), 0)

    def test_the_command_is_the_node_itself_so_a_kill_leaves_nothing(self) -> None:
        node, _ = self.start("url", "--fixture")
        self.assertIn(f"{self.files}/libexec/parleyd", Path(f"/proc/{node.pid}/maps").read_text())

    def test_it_uses_the_c_library_of_a_system_that_is_new_enough(self) -> None:
        node, _ = self.start("url", "--fixture")
        self.assertNotIn("/lib/glibc/", Path(f"/proc/{node.pid}/maps").read_text())

    def test_the_node_has_its_own_time_zones(self) -> None:
        ready = json.loads(self.start("url", "--fixture")[1])
        backend = {"Authorization": f"Bearer {ready['api_key']}"}
        put(f"{ready['url']}/v1/users/id:ada", {}, backend)
        put(f"{ready['url']}/v1/me/quiet-hours",
            {"from": "22:00", "to": "07:00", "zone": "Europe/Berlin"},
            backend | {"Parley-As": "id:ada"})

    def test_it_has_exactly_the_libraries_that_its_programs_load_besides_glibc(self) -> None:
        glibc = {Path(x).name for x in run("dpkg-query", "--listfiles", "libc6").split()}
        loaded = re.findall(r"(\S+) => ([^(\n]*)", run("ldd", *self.files.glob("libexec/*")))
        self.assertEqual({Path(x.strip()).resolve() for name, x in loaded if name not in glibc},
                         set(self.files.glob("lib/lib*")))

    def test_it_has_the_licences(self) -> None:
        self.assertIn("Apache License", (self.files / "LICENSE").read_text())
        licences = self.files / "licenses"
        loaded = re.findall(r"(?m)^[^:\t]+", (licences / "libraries.txt").read_text())
        for name in (*loaded, "gcc", "librocksdb-dev", "libtomlplusplus-dev",
                     "common-licenses/LGPL-3"):
            self.assertTrue((licences / name).read_bytes(), name)

    def test_it_has_the_version_of_its_programs(self) -> None:
        for name in ("parleyd", "parleyctl"):
            self.assertIn(VERSION, run(self.commands / name, "--version"))


class Wheel(Package):
    @classmethod
    def setUpClass(cls) -> None:
        super().setUpClass()
        cls.commands = cls.place / "bin"
        run(sys.executable, "-m", "venv", cls.place)
        run(cls.commands / "pip", "install", "--no-index", WHEEL)
        [cls.files] = cls.place.glob("lib/*/site-packages/parley_server")

    def program(self, name: str, succeeds: bool = True) -> str:
        return run(self.commands / "python", "-c", "import parley_server\n"
                   f"print(parley_server.program({name!r}))", succeeds=succeeds).strip()

    def install_for(self, system: str, succeeds: bool) -> str:
        return run(self.commands / "pip", "install", "--dry-run", "--no-index", "--no-deps",
                   "--target", self.place / "x", "--platform", system, WHEEL, succeeds=succeeds)

    def test_program_returns_the_executable_and_refuses_other_names(self) -> None:
        self.assertEqual(self.program("parleyd"), str(self.files / "bin/parleyd"))
        self.assertIn("not 'parley'", self.program("parley", succeeds=False))

    def test_pip_refuses_other_systems(self) -> None:
        self.install_for(f"manylinux_2_17_{CPU}", succeeds=True)
        for system in (f"musllinux_1_2_{CPU}", "manylinux_2_17_s390x", "macosx_14_0_arm64"):
            self.assertIn("not a supported wheel", self.install_for(system, succeeds=False))


class NpmPackage(Package):
    install = ("npm", "install", "--offline", "--no-audit", "--no-fund", NPM_PACKAGE, "--prefix")

    @classmethod
    def setUpClass(cls) -> None:
        super().setUpClass()
        run(*cls.install, cls.place)
        cls.commands = cls.place / "node_modules/.bin"
        cls.files = cls.place / "node_modules/parley-server"

    def test_it_installs_on_a_mac_where_the_fixture_takes_the_image(self) -> None:
        app = self.place / "mac"
        app.mkdir()
        (app / "mac.cjs").write_text('Object.defineProperty(process,"platform",{value:"darwin"})')
        mac = f'--require "{app}/mac.cjs"'
        run(*self.install, app, *RELEASE.glob("parley-chat-*.tgz"), NODE_OPTIONS=mac)
        (app / "test.cjs").write_text('require("parley-chat/testing").startNode()')
        (app / "docker").symlink_to("/bin/false")
        said = run("node", app / "test.cjs", succeeds=False, NODE_OPTIONS=mac,
                   PATH=f"{app}/node_modules/.bin:{app}:{os.environ['PATH']}")
        self.assertRegex(said, f"docker run .* parley:{VERSION} ")


if __name__ == "__main__":
    unittest.main(defaultTest=["Wheel", "NpmPackage"])
