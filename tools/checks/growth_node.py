"""Drives tests/instructions/scripted_node.cpp with clients that speak JSON over WebSocket."""
import itertools
import json
import subprocess
from collections.abc import Sequence
from typing import Any

Fields = dict[str, Any]

BEGINS = 1_800_000_000  # The node's virtual clock, in seconds since 1970.
TOKEN_BYTES = 32
PING_MS = 5000  # Clients answer pings at least this often.
TEXT, PING, PONG = 1, 9, 10  # Opcodes.
UPGRADE = (b"GET /v1/stream HTTP/1.1\r\nHost: localhost\r\nUpgrade: websocket\r\n"
           b"Connection: Upgrade\r\nSec-WebSocket-Key: AAECAwQFBgcICQoLDA0ODw==\r\n"
           b"Sec-WebSocket-Version: 13\r\nSec-WebSocket-Protocol: parley.json.1\r\n\r\n")


class Node:
    def __init__(self, command: Sequence[str]) -> None:
        self.process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        assert self.process.stdin and self.process.stdout
        self.commands, self.output = self.process.stdin, self.process.stdout
        self.clients: dict[int, Client] = {}
        self.connections = itertools.count(1)
        self.counters = itertools.count(1)
        self.milliseconds = 0
        self.notifications = 0
        self.has_written = False

    def end(self) -> None:
        self.process.kill()
        self.process.communicate()

    def tell(self, *words: object, then: bytes = b"") -> None:
        self.commands.write(" ".join(map(str, words)).encode() + b"\n" + then)
        self.has_written = True

    def settle(self) -> None:
        """Hands the node's output to the clients, until they have nothing more to say."""
        while self.has_written:
            self.tell("read")
            self.commands.flush()
            self.has_written = False
            arrived = []
            while line := self.output.readline():
                connection, size = map(int, line.split())
                if connection == 0:
                    self.notifications = size
                    break
                arrived.append((self.clients[connection], self.output.read(size)))
            else:
                raise RuntimeError("the node has ended")
            for client, data in arrived:
                client.receive(data)

    def wait(self, milliseconds: int) -> None:
        for passed in range(0, milliseconds, PING_MS):
            self.tell("pass", min(PING_MS, milliseconds - passed))
            self.settle()
        self.milliseconds += milliseconds

    def time_in(self, seconds: int) -> int:
        return (BEGINS + seconds) * 1_000_000 + self.milliseconds * 1000


class Client:
    """A device. It logs in as the JavaScript SDK does, and acknowledges what it receives."""

    def __init__(self, node: Node, name: str, device: int = 1) -> None:
        self.node, self.name = node, name
        self.token = f"{name}/{device}".ljust(TOKEN_BYTES, ".").encode().hex()
        self.connection = 0
        self.ids = itertools.count(1)
        self.answers: dict[int, Fields] = {}
        self.messages = 0

    def connect(self) -> "Client":
        self.connection = next(self.node.connections)
        self.node.clients[self.connection] = self
        self.node.tell("open")
        self.write(UPGRADE)
        self.post("hello", agent="growth", user=self.name)
        self.ask("login", name=self.name, token=self.token, row_updates=True, compact=True,
                 profiles=True)
        return self

    def close(self) -> None:
        self.node.tell("close", self.connection)
        del self.node.clients[self.connection]
        self.node.settle()

    def write(self, data: bytes) -> None:
        self.node.tell("write", self.connection, len(data), then=data)

    def write_frame(self, opcode: int, data: bytes) -> None:
        size = bytes([128 + len(data)]) if len(data) < 126 else b"\xfe" + len(data).to_bytes(2)
        self.write(bytes([128 + opcode]) + size + bytes(4) + data)

    def tell(self, request: str, fields: Fields, **more: int) -> None:
        self.write_frame(TEXT, json.dumps({**more, request: fields}).encode())

    def post(self, request: str, **fields: Any) -> int:
        number = next(self.ids)
        self.tell(request, fields, id=number)
        return number

    def ask(self, request: str, **fields: Any) -> Fields:
        number = self.post(request, **fields)
        self.node.settle()
        for _ in range(100):
            if number in self.answers:
                return self.answers.pop(number)
            self.node.wait(50)
        raise RuntimeError(f"{self.name} got no answer to {request}")

    def send(self, to: str, **fields: Any) -> Fields:
        counter = next(self.node.counters)
        return self.ask("send", to=to, text="tea at five", counter=counter, **fields)

    def receive(self, data: bytes) -> None:
        if data.startswith(b"HTTP/"):
            data = data.partition(b"\r\n\r\n")[2]
        heads: dict[str, int] = {}
        while data:
            start = {126: 4, 127: 10}.get(data[1], 2)
            end = start + (int.from_bytes(data[2:start], "big") if start > 2 else data[1])
            opcode, payload, data = data[0] & 15, data[start:end], data[end:]
            if opcode == PING:
                self.write_frame(PONG, payload)
            elif opcode != TEXT:
                raise RuntimeError(f"{self.name} was disconnected: {payload!r}")
            else:
                frames = json.loads(payload)
                for frame in frames if isinstance(frames, list) else [frames]:
                    self.take(frame, heads)
        if heads:
            self.tell("ack", {"cursors": [{"conversation": x, "seq": heads[x]} for x in heads]})

    def take(self, frame: Fields, heads: dict[str, int]) -> None:
        if "error" in frame or "closing" in frame:
            raise RuntimeError(f"{self.name} got {frame}")
        if "id" in frame:
            number = frame.pop("id")
            self.answers[number], = frame.values()
        elif message := frame.get("message"):
            heads[message["conversation"]] = message["seq"]
            self.messages += 1
