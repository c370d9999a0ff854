"""The process of a test's node. It ends when its standard input closes, and so with the test's."""

import atexit
import os
import queue
import re
import ssl
import subprocess
import threading
from collections.abc import Callable, Mapping
from contextlib import ExitStack
from typing import Any

import httpx

from .._limits import HTTP_TIMEOUT
from .._model import Model
from ._command import Command

_START_SECONDS = 120
_END_SECONDS = 30
_START_ATTEMPTS = 3  # Another program may take a published port between its choice and its use.
_PORT_IS_TAKEN = re.compile("in use|already allocated")


class Webhook(Model):
    id: int
    secret: str


class Feed(Model):
    id: int


class Ready(Model):
    """The line that `parleyd --fixture` prints."""

    url: str
    operator_url: str
    admin_address: str
    data_dir: str
    admin_key: str
    api_key: str
    keys: dict[str, str]
    webhooks: dict[str, Webhook]
    feeds: dict[str, Feed]


class Server:
    def __init__(self, command: Command, env: Mapping[str, str]) -> None:
        self.log = ""
        self._failed = f"{' '.join(command.words)} did not start"
        try:
            self._process = subprocess.Popen(
                command.words, env={**os.environ, **env}, encoding="utf-8", errors="replace",
                stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        except OSError as error:
            raise RuntimeError(f"{self._failed}: {error}. Install the package parley-server, "
                               "put parleyd on the PATH, set PARLEYD_COMMAND, or install this "
                               "library from a clone that ./run has built") from None
        self._ready_line = queue.SimpleQueue[str]()
        self._reader = threading.Thread(target=self._read, daemon=True)
        self._reader.start()
        self._clients = ExitStack()
        self._client = self.new_client()
        atexit.register(self.close)
        try:
            self.ready = self._await_ready().model_copy(update=command.published)
        except BaseException:
            self.close()
            raise

    def new_client(self) -> httpx.Client:
        """Returns a client for loopback, which uses no proxy and loads no certificates."""
        return self._clients.enter_context(httpx.Client(
            timeout=HTTP_TIMEOUT, trust_env=False, verify=ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)))

    def ask(self, path: str, body: Mapping[str, object] | None = None) -> Any:
        """Calls a route below /v1/dev."""
        try:
            response = self._client.request(
                "POST" if body else "GET", f"{self.ready.operator_url}/v1/dev/{path}", json=body,
                headers={"Authorization": f"Bearer {self.ready.admin_key}"})
        except httpx.TransportError as error:
            raise RuntimeError(
                f"the node at {self.ready.operator_url} did not answer\n{self.log}") from error
        if not response.is_success:
            raise RuntimeError(f"the node refused /v1/dev/{path}: {response.text}")
        return response.json()

    def close(self) -> None:
        atexit.unregister(self.close)
        self._clients.close()
        assert self._process.stdin
        self._process.stdin.close()
        self._process.terminate()  # A fork of this process may keep the input open.
        self._reader.join(_END_SECONDS)
        self._process.kill()
        self._process.wait()

    def _read(self) -> None:
        assert self._process.stdout
        with self._process.stdout as lines:
            for line in lines:
                if re.match(r'\{.*"operator_url"', line):
                    self._ready_line.put(line)
                else:
                    self.log += line
        self._process.wait()
        self._ready_line.put("")

    def _await_ready(self) -> Ready:
        try:
            if line := self._ready_line.get(timeout=_START_SECONDS):
                return Ready.model_validate_json(line)
            reason = f"it ended with status {self._process.returncode}"
        except queue.Empty:
            reason = f"it was not ready after {_START_SECONDS} s"
        raise RuntimeError(f"{self._failed}: {reason}\n{self.log}".strip())


def start_server(next_command: Callable[[], Command], env: Mapping[str, str]) -> Server:
    for _ in range(_START_ATTEMPTS - 1):
        try:
            return Server(next_command(), env)
        except RuntimeError as error:
            if not _PORT_IS_TAKEN.search(str(error)):
                raise
    return Server(next_command(), env)
