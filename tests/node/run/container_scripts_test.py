"""What the scripts of tools/container ask of an engine. A mock `docker` records its arguments.

tests/packaging/containers.sh runs them with a real engine.
"""
import os
import subprocess
import tempfile
import unittest
from pathlib import Path

from built_clone import make_clone, write_script

DOCKER = """case $1 in
  info) echo "$ABOUT" ;;
  build) echo built; [ -z "$BUILD_FAILS" ] ;;
  buildx) [ -z "$NO_BUILDX" ] ;;
  run) echo "$@" ;;
esac"""


class ContainerScripts(unittest.TestCase):
    def setUp(self) -> None:
        self.place = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        self.clone = self.place / "clone"
        make_clone(self.clone)
        write_script(self.place / "docker", DOCKER)

    def call(self, *command: str, status: int = 0, **variables: str) -> str:
        done = subprocess.run(
            command, cwd=self.clone, text=True, check=False, stdin=subprocess.DEVNULL,
            env={"PATH": f"{self.place}:{os.defpath}", "PARLEY_ENGINE": "docker", **variables},
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.assertEqual(done.returncode, status, done.stdout)
        return done.stdout

    def test_a_development_node_gets_the_host_the_setup_file_and_its_variables(self) -> None:
        (app := self.place / "app").mkdir()
        (app / "setup.toml").write_text('url = { env = "HOOK_URL" }\nsecret.env=\'SECRET\'\n')
        asked = self.call("./run", "--dev", "--setup", "../app/setup.toml")
        for words in "--dev-container", f"--volume {app}:{app}", "--env HOOK_URL", "--env SECRET":
            self.assertIn(words, asked)
        self.assertNotIn("--dev-container", self.call("./run"))

    def test_a_fixture_builds_nothing_and_publishes_only_its_own_ports(self) -> None:
        asked = self.call("tools/container/run.sh", "--listen", "127.0.0.1:4000", "--http-listen",
                          "127.0.0.1:4002", "--admin-listen", "127.0.0.1:0", "--dev", "--fixture")
        self.assertRegex(asked, r"\Arun .*--interactive .*/build/bin/parleyd .*--dev-container")
        self.assertEqual(asked.count("--publish"), 2)

    def test_each_node_of_a_cluster_is_published(self) -> None:
        asked = self.call("./run", "--cluster", "3")
        for port in 7710, 7711, 7712, 7720, 7721, 7722, 7730, 7731, 7732:
            self.assertIn(f"--publish 127.0.0.1:{port}:", asked)

    def test_a_failed_build_names_a_missing_buildx(self) -> None:
        self.assertIn("docker-buildx", self.call("./run", status=1, BUILD_FAILS="1", NO_BUILDX="1"))
        self.assertEqual(self.call("./run", status=1, BUILD_FAILS="1"), "built\n")
        self.assertNotIn("buildx", self.call("./run", NO_BUILDX="1"))

    def test_an_engine_with_less_than_4_gib_gets_a_warning(self) -> None:
        for about in " Total Memory: 1.914GiB", " Total Memory: 958.2MiB", "  memTotal: 2048000000":
            self.assertIn("Give it 4 GiB", self.call("./run", ABOUT=about))
        for about in " Total Memory: 3.827GiB", " Total Memory: 1.1TiB", "  memTotal: 4100000000":
            self.assertNotIn("Warning", self.call("./run", ABOUT=about))

    def test_maven_gets_a_home_in_the_build_folder(self) -> None:
        self.assertRegex(self.call("tools/container/check.sh"),
                         r"--volume \S+/build-container/home:(\S+) .*MAVEN_OPTS=-Duser.home=\1 ")


if __name__ == "__main__":
    unittest.main()
