"""Today's programs on a copy of the data that a release wrote."""
import contextlib
import glob
import http.client
import json
import lzma
import os
import subprocess
import tarfile
import tempfile
import time
import unittest.mock
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from http_node import BIN, PARLEYD, Answer, Node, exchange
from webhook_receiver import wait_for

STORES = Path(__file__).parent / "stores"


class StoredNode(Node):
    """A node that takes over a data directory, at the port that its clients have stored."""

    def __init__(self, data: Path | None, port: int, *options: str) -> None:
        self.place = tempfile.TemporaryDirectory(prefix="parley-released-")
        self.program = PARLEYD
        self.options = options
        self.port = port
        if data:
            data.rename(f"{self.place.name}/data")
        self.start()

    def ask(self, method: str, path: str, body: Any = None, token: str = "",
            **fields: str) -> Answer:
        """Skips the check against the OpenAPI document, which is slow for so many messages."""
        with contextlib.closing(
                http.client.HTTPConnection("127.0.0.1", self.port, timeout=30)) as connection:
            return exchange(connection, method, path, body, token, **fields)


class Deployment(contextlib.ExitStack):
    """An unpacked fixture and its nodes. Requests go to the first node."""

    def __init__(self, fixture: str) -> None:
        super().__init__()
        self.folder = Path(self.enter_context(tempfile.TemporaryDirectory(prefix="parley-")))
        self.nodes: list[StoredNode] = []
        with lzma.open(STORES / f"{fixture}.json.xz") as file:
            recorded = json.load(file)
        self.kept: dict[str, Any] = recorded["kept"]
        self.seen: dict[str, list[Any]] = recorded["seen"]
        self.enter_context(clock_at(self.unpack(fixture) + 60))

    def unpack(self, archive: str) -> float:
        """Returns the time of its newest file."""
        with tarfile.open(STORES / f"{archive}.tar.xz") as tar:
            tar.extractall(self.folder)
            return max(member.mtime for member in tar)

    def start(self, data: str | None, port: int, *options: str) -> None:
        folder = self.folder / data if data else None
        self.nodes.append(self.enter_context(StoredNode(folder, port, *options)))

    def wait_until_ready(self) -> None:
        for node in self.nodes:
            wait_for(lambda: node.ask("GET", "/readyz").status == 200)

    def console(self, state: str, user: str, *words: str) -> str:
        """Runs `parley` without a password, so it needs the token in the folder `state`."""
        return subprocess.run(
            [os.path.join(BIN, "parley"), "--connect", f"127.0.0.1:{self.nodes[0].port}",
             "--state-dir", state, "--timeout", "60", "--user", user, *words], cwd=self.folder,
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True, check=True).stdout


@contextlib.contextmanager
def clock_at(moment: float) -> Iterator[None]:
    """Sets the clock of new processes, so that the stored keys and records never expire."""
    library, = glob.glob("/usr/lib/*/faketime/libfaketimeMT.so.1")
    with unittest.mock.patch.dict(  # jemalloc would ask for the time too early.
            os.environ, LD_PRELOAD=f"{library}:libtcmalloc_minimal.so.4",
            FAKETIME=f"{moment - time.time():+.0f}", FAKETIME_DONT_FAKE_MONOTONIC="1",
            FAKETIME_FORCE_MONOTONIC_FIX="0"):
        yield
