#!/usr/bin/env python3
"""What ./run does on a Debian that lacks GCC 16 or CMake 4.4. The tools are mocks.

tools/checks/debians.sh builds with the real micromamba.
"""
import pathlib
import shutil
import subprocess
import tempfile
import unittest

SOURCE = pathlib.Path(__file__).resolve().parents[2]
COMPILER = shutil.which("c++")
SYSTEM_COMMANDS = ("awk dirname dpkg-query env flock grep head id install ln mkdir chmod realpath "
                   "rm sed sort touch uname").split()
MICROMAMBA = """echo "$@" >>downloads
while [ "$1" != --prefix ]; do shift; done
mkdir -p "$2/bin"
printf '#!/bin/sh\\necho cmake version 4.4.0\\n' | install /dev/stdin "$2/bin/cmake"
"""


class Toolchain(unittest.TestCase):
    def setUp(self):
        self.clone = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="my clone")))
        shutil.copytree(SOURCE / "tools/container", self.clone / "tools/container")
        for name in "run", "tools/builds-natively.sh", "tools/with-toolchain.sh":
            shutil.copy(SOURCE / name, self.clone / name)
        (self.clone / "bin").mkdir()
        for name in SYSTEM_COMMANDS:
            (self.clone / "bin" / name).symlink_to(shutil.which(name))

    def mock(self, name, text):
        (self.clone / "bin" / name).write_text(f"#!/bin/sh\n{text}\n")
        (self.clone / "bin" / name).chmod(0o755)

    def have(self, gcc, cmake):
        self.mock("c++", f"exec '{COMPILER}' -U__GNUC__ -D__GNUC__={gcc} \"$@\"")
        self.mock("cmake", f"echo cmake version {cmake}; echo; echo CMake suite")

    def call(self, *command, status=0):
        variables = {"PATH": str(self.clone / "bin"), "HOME": str(self.clone / "home")}
        done = subprocess.run(command, cwd=self.clone, env=variables, stdin=subprocess.DEVNULL,
                              capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, status, done.stderr)
        return done.stderr if status else done.stdout

    def test_run_names_exactly_what_is_missing_and_changes_nothing(self):
        self.assertIn("needs GCC 16 and CMake 4.4.", self.call("./run", status=1))
        for gcc, cmake, missing in ((12, "3.25.1", "GCC 16 and CMake 4.4"), (15, "4.4.0", "GCC 16"),
                                    (16, "4.3.9", "CMake 4.4")):
            self.have(gcc, cmake)
            self.assertRegex(
                self.call("./run", status=1),
                rf"\AParley needs {missing}\. .*micromamba.*\n.*Docker or Podman.*\n\Z")
        self.assertCountEqual([x.name for x in self.clone.iterdir()], ["bin", "run", "tools"])

    def test_run_uses_a_container_if_there_is_no_micromamba(self):
        self.have(12, "3.25.1")
        self.mock("podman", '[ "$1" != run ] || echo "$@"')
        self.assertIn(" parley-run ", self.call("./run"))

    def test_micromamba_comes_before_a_container(self):
        self.have(12, "3.25.1")
        self.mock("podman", "")
        self.mock("micromamba", MICROMAMBA)
        self.call("tools/builds-natively.sh")

    def test_nothing_is_downloaded_for_these_or_later_versions(self):
        self.mock("micromamba", MICROMAMBA)
        for gcc, cmake in (16, "4.4.0"), (17, "4.10.1"), (20, "10.0.0"):
            self.have(gcc, cmake)
            self.assertIn(cmake, self.call("tools/with-toolchain.sh", "cmake", "--version"))
        self.assertFalse((self.clone / "downloads").exists())

    def test_only_the_missing_tool_is_downloaded_and_only_once(self):
        self.have(16, "3.25.1")
        self.mock("micromamba", MICROMAMBA)
        for _ in range(2):
            self.assertEqual(self.call("tools/with-toolchain.sh", "cmake", "--version"),
                             "cmake version 4.4.0\n")
        self.assertRegex((self.clone / "downloads").read_text(), r"\A.* conda-forge cmake=4\.4\n\Z")


if __name__ == "__main__":
    unittest.main()
