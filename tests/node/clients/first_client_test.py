#!/usr/bin/env python3
"""The pycapnp client of docs/build/protocol.md does what the page prints."""
import os
import pathlib
import re
import subprocess
import tempfile
import threading
import unittest

from http_node import PATIENCE, Node

ROOT = pathlib.Path(__file__).resolve().parents[3]
PAGE = (ROOT / "docs/build/protocol.md").read_text()
VENV = ROOT / "build/venv"  # web/openapi/test/install.sh puts pycapnp there.


def printed_after(command: str) -> list[str]:
    found = re.search(rf"(?m)^    \$ {re.escape(command)}\n((?:    [^$].*\n)*)", PAGE)
    assert found, f"the page has no command {command}"
    return [x.strip() for x in found[1].splitlines()]


class FirstClient(unittest.TestCase):
    def setUp(self) -> None:
        self.node = self.enterContext(Node())
        self.place = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.place / "venv").symlink_to(VENV)
        client = re.findall(r"(?s)```python\n(.*?)```", PAGE)[0]
        (self.place / "chat.py").write_text(self.at_our_port(client))
        download = re.findall(r"\$ (curl .*)", PAGE)[0]
        subprocess.run(self.at_our_port(download).split(), cwd=self.place, check=True)

    def at_our_port(self, text: str) -> str:
        return text.replace("7710", str(self.node.port))

    def start(self, command: str) -> subprocess.Popen[str]:
        client = self.enterContext(subprocess.Popen(
            command.split(), cwd=self.place, env=os.environ | {"PYTHONUNBUFFERED": "1"},
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True))
        self.addCleanup(client.kill)
        deadline = threading.Timer(PATIENCE, client.kill)  # Ends a read that would never return.
        deadline.start()
        self.addCleanup(deadline.cancel)
        return client

    def lines_of(self, client: subprocess.Popen[str], count: int) -> list[str]:
        assert client.stdout
        return [client.stdout.readline().strip() for _ in range(count)]

    def test_the_node_serves_the_schema_of_its_sources(self) -> None:
        self.assertEqual((self.place / "client.capnp").read_text(),
                         (ROOT / "schema/client.capnp").read_text())

    def test_two_users_chat_as_the_page_shows(self) -> None:
        listens, writes = re.findall(r"\$ (venv/bin/python .*)", PAGE)
        lee = self.start(listens)
        heard = self.lines_of(lee, 1)
        self.assertEqual(self.lines_of(self.start(writes), 2), printed_after(writes))
        self.assertEqual(heard + self.lines_of(lee, 1), printed_after(listens))

    def test_a_message_for_a_stopped_client_is_printed_at_its_next_start(self) -> None:
        lee = self.start("venv/bin/python chat.py lee")
        self.lines_of(lee, 1)
        lee.kill()
        lee.wait()
        self.lines_of(self.start("venv/bin/python chat.py kim lee later"), 2)
        self.assertIn("#1 kim: later", self.lines_of(self.start("venv/bin/python chat.py lee"), 2))

    def test_a_refusal_ends_it_with_the_reason(self) -> None:
        kim = self.start("venv/bin/python chat.py kim nobody hello")
        self.assertIn("no such user", self.lines_of(kim, 2)[1])
        self.assertEqual(kim.wait(), 1)


if __name__ == "__main__":
    unittest.main()
