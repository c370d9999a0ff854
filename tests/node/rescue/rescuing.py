"""Helpers for the tests of `parleyctl rescue`."""
import hashlib
import json
import os
import pathlib
import shutil
import subprocess
import tempfile
from collections.abc import Iterable
from typing import Any

import operating
from http_node import BIN, Node
from ports import free_port
from tenant_backend import ALL_SCOPES, Key, Tenants

Path = pathlib.Path


class NodeFrom(Node):
    """A node that starts with a copy of a data directory."""

    def __init__(self, data: Path, *options: str) -> None:
        self.data = data
        super().__init__("--user-rate", "0", *options)

    def start(self) -> None:
        if not operating.data_of(self).exists():
            shutil.copytree(self.data, operating.data_of(self))
        super().start()


def fingerprint(data: Path) -> dict[Path, tuple[int, bytes]]:
    return {x: (x.stat().st_mtime_ns,
                hashlib.sha256(x.read_bytes()).digest() if x.is_file() else b"")
            for x in (data, *data.rglob("*"))}


class Rescues(Tenants):
    def setUp(self) -> None:
        self.place = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def new_path(self) -> Path:
        return Path(tempfile.mkdtemp(dir=self.place), "data")

    def found_alone(self, *options: str) -> None:
        """Makes `node` a cluster of one, which has Raft's logs and costs little."""
        self.cluster = ("--node", "1", "--nodes", f"1=127.0.0.1:{free_port()}",
                        "--cluster-key", operating.key_file(self.place), *options)
        self.node = self.enterContext(Node("--user-rate", "0", *self.cluster))
        self.node.wait_until_ready()
        scopes = [x for scope in ALL_SCOPES for x in ("--scope", scope)]
        self.key = Key(operating.insist(self.node, "key", "add", "shop", "all", *scopes)["key"])

    def disk_after_kill(self) -> Path:
        self.node.kill()
        return shutil.copytree(operating.data_of(self.node), self.new_path())

    def without(self, data: Path, shards: Iterable[int]) -> Path:
        copy = shutil.copytree(data, self.new_path())
        subprocess.run([os.path.join(BIN, "forget-shards"), copy, *map(str, shards)], check=True)
        return copy

    def offline(self, *words: object) -> Any:
        said = operating.run(operating.PARLEYCTL, "--json", *map(str, words))
        self.assertEqual(said.returncode, 0, said.stderr + said.stdout)
        return json.loads(said.stdout)

    def rescue(self, *words: object) -> tuple[Path, Any]:
        """Returns the new directory and the report."""
        into = self.new_path()
        return into, self.offline("rescue", *words, "--into", into, "--yes")

    def go_on_from(self, *words: object) -> Any:
        """Makes `node` a single node with the rescued data, and returns the findings."""
        into, report = self.rescue(*words)
        self.offline("store", "check", into)
        self.node = self.enterContext(NodeFrom(into))
        return report["findings"]

    def check_after_kill(self) -> None:
        self.node.kill()
        self.offline("store", "check", operating.data_of(self.node))

    def assert_refused(self, why: str, *words: object) -> None:
        said = operating.run(operating.PARLEYCTL, "rescue", *map(str, words))
        self.assertEqual(said.returncode, 1, said.stderr)
        self.assertIn(why, said.stderr)
