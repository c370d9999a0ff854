#!/usr/bin/env python3
"""Other projects build the bots of client.hpp and of the manual, as the manual shows."""
import os
import pathlib
import re
import subprocess
import unittest

from http_node import PATIENCE, Node
from installation import SOURCE, Installed, output_of

PAGE = (SOURCE / "docs/build/bots.md").read_text()
HEADER = (SOURCE / "tools/client/client.hpp").read_text()
GREETER = "\n".join(re.findall(r"^//   (.*)", HEADER, re.MULTILINE))


def block_with(word: str) -> str:
    return next(x for x in re.findall(r"```\w+\n(.*?)```", PAGE, re.DOTALL) if word in x)


class LibraryTest(Installed):
    def setUp(self) -> None:
        self.node = self.enterContext(Node())
        project = self.place / self.id()
        project.mkdir()
        os.chdir(project)
        self.write_bot(GREETER)

    def write_bot(self, text: str) -> None:
        pathlib.Path("bot.cpp").write_text(text.replace("7710", str(self.node.port)))

    def configure(self, finding: str, *options: str) -> None:
        text = re.sub(r"find_package.*", finding, block_with("find_package"))
        pathlib.Path("CMakeLists.txt").write_text(text)
        output_of("cmake", "-G", "Ninja", *options, ".")

    def compile_with_pkg_config(self) -> None:
        output_of("sh", "-c", block_with("pkg-config"),
                  PKG_CONFIG_PATH=str(self.prefix / "lib/pkgconfig"))

    def start(self, password: str = "correct horse") -> subprocess.Popen[str]:
        bot = self.enterContext(subprocess.Popen(
            ["timeout", str(PATIENCE), "./bot"], stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
            text=True, env=os.environ | {"PARLEY_PASSWORD": password}))
        self.addCleanup(bot.terminate)
        return bot

    def say(self, token: str, to: str, text: str) -> None:
        sent = self.node.insist("POST", f"/v1/conversations/@{to}/messages", {"text": text}, token)
        self.assertEqual(sent.status, 201)

    def check_greeter(self) -> None:
        """It registers, reports that there is no bob, and hears him when there is."""
        bot = self.start()
        self.assertRegex(bot.stdout.readline(), "^parley: not sent: .*user")
        self.say(self.node.register("bob"), "ada", "here I am")
        self.assertEqual(bot.stdout.readline(), "bob: here I am\n")

    def test_find_package(self) -> None:
        self.configure(r"\g<0>", f"-DCMAKE_PREFIX_PATH={self.prefix}")
        output_of("ninja")
        self.check_greeter()

    def test_pkg_config(self) -> None:
        self.compile_with_pkg_config()
        self.check_greeter()

    @unittest.skipUnless((SOURCE / ".git").exists(), "there is no repository to fetch")
    def test_fetch_content_looks_for_nothing_of_the_node(self) -> None:
        commit = output_of("git", "-C", SOURCE, "rev-parse", "HEAD").strip()
        fetching = block_with("FetchContent").replace("COMMIT", commit)
        self.configure(fetching.replace("URL", SOURCE.as_uri()), "-DCMAKE_UNITY_BUILD=ON")
        self.assertNotRegex(pathlib.Path("CMakeCache.txt").read_text(), "(?m)^(RocksDB|CAF|RAFT)_")
        if "PARLEY_LONG" in os.environ:  # It compiles the library once more.
            output_of("ninja", "-j2")
            self.check_greeter()

    def test_the_bot_of_the_page_misses_nothing_while_it_is_stopped(self) -> None:
        self.write_bot(block_with("int main"))
        self.compile_with_pkg_config()
        bot = self.start()
        self.assertEqual(bot.stdout.readline(), "online\n")
        bot.terminate()
        bot.wait()
        self.say(self.node.register("bob"), "echo", "meanwhile")
        bot = self.start()
        self.assertEqual([bot.stdout.readline() for _ in range(2)], ["online\n", "answered: #2\n"])
        output_of("rm", "-r", "tokens")
        self.assertRegex(self.start("a wrong one").stdout.read(), "^parley: refused: wrong")


if __name__ == "__main__":
    unittest.main()
