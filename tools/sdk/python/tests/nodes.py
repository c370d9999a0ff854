"""A real node for the tests, from the folder in PARLEY_BIN."""

import asyncio
import json
import os
import re
import shutil
import subprocess
import uuid
from collections.abc import Callable, Coroutine
from pathlib import Path
from typing import Any

from reserved_ports import free_port

from parley_chat import Backend, Live, Token

PATIENCE = 120  # Only a test that has failed waits so many seconds.


class Node:
    def __init__(self, folder: Path, *options: str) -> None:
        self._folder = folder
        self._programs = Path(os.environ["PARLEY_BIN"])
        self._address = f"127.0.0.1:{free_port()}"  # It stays free during a restore.
        self._start(options)
        self.url = f"http://{self._address}"
        scopes = [f"--scope={x}"
                  for x in ("send", "rooms", "read", "users", "act", "configure", "moderate",
                            "import")]
        self.key: str = self.parleyctl("key", "add", "shop", "test", *scopes)["key"]
        self.backend = Backend(self.url, self.key)

    def _start(self, options: tuple[str, ...]) -> None:
        self._ports: dict[str, str] = {}
        self._process = subprocess.Popen(
            [self._programs / "parleyd", "--data-dir", self._folder, "--http-listen", "none",
             "--listen", self._address, "--admin-listen", "127.0.0.1:0", *options],
            stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)
        for line in self._process.stdout or []:
            self._ports.update(re.findall(r"(\w+) on .*127\.0\.0\.1:(\d+)", line))
            if self._ports.keys() >= {"clients", "parleyctl"}:
                return
        raise RuntimeError("parleyd did not start")

    def kill(self) -> None:
        self.backend.close()
        self._process.kill()
        self._process.communicate()

    def restore(self, backups: Path) -> None:
        """Loses the node's disk, and starts it from a backup at the same address."""
        self._process.kill()
        self._process.communicate()
        shutil.rmtree(self._folder)
        self._start(("--restore", str(backups)))

    def parleyctl(self, *command: str) -> Any:
        return json.loads(subprocess.check_output(
            [self._programs / "parleyctl", "--node", f"127.0.0.1:{self._ports['parleyctl']}",
             "--key-file", self._folder / "admin.key", "--timeout", str(PATIENCE), "--json",
             *command]))

    def user(self) -> tuple[str, Token]:
        """Makes an account, and returns its name and the token of a device."""
        name = f"u{uuid.uuid4().hex[:12]}"
        return name, Token(self.backend.import_account(f"@{name}").token or "")

    def texts(self, conversation: str) -> list[str | None]:
        return [getattr(x, "text", None) for x in self.backend.list_messages(conversation).messages
                if x.type == "message"]


def run[T](test: Coroutine[Any, Any, T]) -> T:
    return asyncio.run(asyncio.wait_for(test, PATIENCE))


async def until[T](live: Live[T], holds: Callable[[list[T]], object]) -> list[T]:
    async for items in live:
        if holds(items):
            return items
    raise AssertionError("the live list was closed")
