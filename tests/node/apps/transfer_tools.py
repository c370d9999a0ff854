"""Helpers for the tests of `parleyctl import` and `export`."""
import contextlib
import datetime
import json
import os
import pathlib
import socket
import subprocess
import tempfile
import threading
from collections.abc import Iterable
from typing import Any

from app_backend import Requests, add_key
from http_node import BIN, PATIENCE, Node

Line = dict[str, Any]
Done = subprocess.CompletedProcess[str]
SCOPES = ("import", "users", "act", "rooms", "read", "send")
START = 1_709_283_600  # 2024-03-01T09:00:00Z


def at(seconds: float) -> str:
    """Returns a time so long after START, as an export writes it."""
    time = datetime.datetime.fromtimestamp(START + seconds, datetime.timezone.utc)
    return time.strftime("%Y-%m-%dT%H:%M:%S.%fZ")


def user(name: str, **more: Any) -> Line:
    return {"type": "user", "user": name, **more}


def room(key: str, **more: Any) -> Line:
    return {"type": "room", "room": f"key:{key}", "title": "Blue bike", "time": at(0), **more}


def direct(*users: str) -> Line:
    return {"type": "direct", "users": list(users), "time": at(0)}


def message(number: int, sender: str, text: str = "", **more: Any) -> Line:
    return {"type": "message", "id": f"m{number}", "sender": sender, "time": at(number),
            **({"text": text} if text else {}), **more}


def member(name: str, **more: Any) -> Line:
    return {"type": "member", "user": name, **more}


def as_text(lines: Iterable[Line | str]) -> str:
    return "".join((x if isinstance(x, str) else json.dumps(x)) + "\n" for x in lines)


class Gate:
    """A proxy before a node's client port. It holds back what clients send beyond some bytes."""

    def __init__(self, node: Node, most: int) -> None:
        self.port_behind = node.port
        self.left = most
        self.is_reached = threading.Event()
        self.is_open = threading.Event()
        self.server = socket.create_server(("127.0.0.1", 0))
        self.port = self.server.getsockname()[1]
        threading.Thread(target=self.accept, daemon=True).start()

    def __enter__(self) -> "Gate":
        return self

    def __exit__(self, *_: object) -> None:
        self.is_open.set()
        self.server.shutdown(socket.SHUT_RDWR)
        self.server.close()

    def wait(self) -> None:
        assert self.is_reached.wait(PATIENCE), "the client has sent less"

    def accept(self) -> None:
        with contextlib.suppress(OSError):
            while True:
                threading.Thread(target=self.serve, args=self.server.accept()[:1],
                                 daemon=True).start()

    def serve(self, client: socket.socket) -> None:
        with (client, contextlib.suppress(OSError),
              socket.create_connection(("127.0.0.1", self.port_behind)) as node):
            answers = threading.Thread(target=self.carry, args=(node, client, False), daemon=True)
            answers.start()
            self.carry(client, node, True)
            answers.join()

    def carry(self, source: socket.socket, to: socket.socket, counts: bool) -> None:
        with contextlib.suppress(OSError):
            to.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while came := source.recv(1 << 16):
                self.left -= len(came) if counts else 0
                if counts and self.left < 0:
                    self.is_reached.set()
                    self.is_open.wait()
                to.sendall(came)
        with contextlib.suppress(OSError):
            to.shutdown(socket.SHUT_RDWR)


class Transfers(Requests):
    """Runs parleyctl at `node`, with `key` and in a folder of its own."""

    def setUp(self) -> None:
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.file = self.folder / "chats.jsonl"

    def new_node(self, *options: str) -> None:
        self.node = self.enterContext(Node(*options))
        self.key = add_key(self.node, *SCOPES)

    def start(self, *words: str, port: int = 0, key: str | None = None) -> subprocess.Popen[str]:
        tool = self.enterContext(subprocess.Popen(
            [os.path.join(BIN, "parleyctl"), *words, "--timeout", str(PATIENCE),
             "--connect", f"127.0.0.1:{port or self.node.port}"],
            env=os.environ | {"PARLEY_API_KEY": self.key if key is None else key}, cwd=self.folder,
            stdout=subprocess.PIPE, stderr=subprocess.PIPE, encoding="utf-8"))
        self.addCleanup(tool.kill)
        return tool

    def finish(self, tool: subprocess.Popen[str], status: int = 0) -> Done:
        out, errors = tool.communicate()
        self.assertEqual(tool.returncode, status, errors)
        return Done(tool.args, status, out, errors)

    def write(self, lines: Iterable[Line | str]) -> str:
        self.file.write_text(as_text(lines), encoding="utf-8")
        return str(self.file)

    def imports(self, lines: Iterable[Line | str], *words: str, status: int = 0,
                key: str | None = None) -> Done:
        return self.finish(self.start("import", self.write(lines), *words, key=key), status)

    def interrupt(self, lines: Iterable[Line], after_bytes: int) -> None:
        """Kills an import that has sent so much."""
        gate = self.enterContext(Gate(self.node, after_bytes))
        tool = self.start("import", self.write(lines), port=gate.port)
        gate.wait()
        tool.kill()
        tool.wait()

    def exported(self, *words: str) -> list[Line]:
        text = self.finish(self.start("export", *words)).stdout
        return [json.loads(x) for x in text.split("\n")[:-1]]

    def assert_lines(self, got: list[Line], wanted: list[Line]) -> None:
        """Shows the first difference; that of two long lists takes minutes to compute."""
        for number, (one, other) in enumerate(zip(got, wanted), 1):
            self.assertEqual(one, other, f"line {number}")
        self.assertEqual(len(got), len(wanted))
