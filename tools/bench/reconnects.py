#!/usr/bin/env python3
"""Measures how fast a node takes back clients that all reconnect at once.

    sudo tools/bench/reconnects.py storm
    sudo tools/bench/reconnects.py logins

storm   The node gets a share of one core, and so many clients that their TLS handshakes (RSA-4096)
        need --work seconds of that share. A client that is not logged in after --patience seconds
        closes its connection and tries again. Two connected users chat meanwhile. Fails unless all
        are in within 1.5 times --work.
logins  Three nodes are 80 ms apart, as in zones.py, whose packages it needs. All clients log in at
        a node that leads no shard. Fails below 170 logins a second.
"""
import argparse
import asyncio
import contextlib
import itertools
import json
import random
import shutil
import signal
import socket
import ssl
import statistics
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from cpu_share import cpu_share
from nodes import Node
from zone_clients import new_user
from zone_network import Network
from zones import ASLEEP_AFTER, WIRES, Cluster, print_row

UPGRADE = (b"GET /v1/stream HTTP/1.1\r\nHost: 127.0.0.1\r\nUpgrade: websocket\r\n"
           b"Connection: Upgrade\r\nSec-WebSocket-Key: AAECAwQFBgcICQoLDA0ODw==\r\n"
           b"Sec-WebSocket-Version: 13\r\nSec-WebSocket-Protocol: parley.json.1\r\n\r\n")
TEXT, PING, PONG = 0x81, 0x89, 0x8a
STORM_GOAL = 1.5  # Times the time that the handshakes need.
LOGINS_GOAL = 170  # A second.

User = tuple[str, str]  # The name and a token.
Row = dict[str, float | str]


class Device:
    """A client of JSON over WebSocket."""

    def __init__(self, node: Node, user: User, tls: ssl.SSLContext | None) -> None:
        self.node, self.user, self.tls = node, user, tls
        self.ids = itertools.count(1)
        self.attempts = 0
        self.reader: asyncio.StreamReader
        self.writer: asyncio.StreamWriter

    def write(self, kind: int, data: bytes) -> None:
        size = bytes([128 + len(data)]) if len(data) < 126 else b"\xfe" + len(data).to_bytes(2)
        self.writer.write(bytes([kind]) + size + bytes(4) + data)

    async def ask(self, request: str, **fields: Any) -> None:
        number = next(self.ids)
        self.write(TEXT, json.dumps({"id": number, request: fields}).encode())
        while True:
            kind, size = await self.reader.readexactly(2)
            if size >= 126:
                size = int.from_bytes(await self.reader.readexactly(2 if size == 126 else 8))
            data = await self.reader.readexactly(size)
            if kind == PING:
                self.write(PONG, data)
            frames = json.loads(data) if kind == TEXT else []
            for frame in frames if isinstance(frames, list) else [frames]:
                if frame.get("id") == number and "error" in frame:
                    raise ConnectionError(frame["error"])
                if frame.get("id") == number:
                    return

    async def log_in(self) -> None:
        host, port = self.node.clients.split(":")
        name, token = self.user
        self.reader, self.writer = await asyncio.open_connection(host, int(port), ssl=self.tls)
        try:
            self.writer.write(UPGRADE)
            await self.reader.readuntil(b"\r\n\r\n")
            await self.ask("hello", agent="reconnects", user=name)
            await self.ask("login", name=name, token=token.split("~")[1])
        except BaseException:
            self.writer.transport.abort()
            raise

    async def reconnect(self, patience: float) -> None:
        while True:
            self.attempts += 1
            with contextlib.suppress(OSError, EOFError):  # TimeoutError is an OSError.
                return await asyncio.wait_for(self.log_in(), patience)
            await asyncio.sleep(random.random())


async def chat(device: Device, to: str, delays: list[float]) -> None:
    """Sends five messages a second, and notes how long each acknowledgement takes."""
    for counter in itertools.count(time.time_ns() // 1000):
        began = time.monotonic()
        await device.ask("send", to=to, text="still here", counter=counter)
        delays.append(time.monotonic() - began)
        await asyncio.sleep(0.2)


async def reconnect_all(node: Node, users: list[User], tls: ssl.SSLContext | None, patience: float,
                        longest: float) -> tuple[float, Row]:
    """The first user is connected, and writes to the second. Returns the seconds until all others
    were in, or `longest`."""
    writer, *crowd = (Device(node, x, tls) for x in users)
    await writer.reconnect(patience)
    delays: list[float] = []
    chatting = asyncio.create_task(chat(writer, f"@{users[1][0]}", delays))
    began, cpu = time.monotonic(), node.cpu()
    done, late = await asyncio.wait([asyncio.create_task(x.reconnect(patience)) for x in crowd],
                                    timeout=longest)
    seconds = time.monotonic() - began
    if chatting.done():
        sys.exit(f"the connected user could not send: {chatting.exception()!r}")
    for task in done:
        task.result()
    delays = sorted(delays or [seconds])
    return longest if late else seconds, {
        "clients": len(crowd), "logged in": len(done), "seconds": f"{seconds:.1f}",
        "logins/s": len(done) / seconds, "attempts": sum(x.attempts for x in crowd),
        "% of a core": 100 * (node.cpu() - cpu) / seconds,
        "send p50, ms": 1000 * statistics.median(delays), "longest send, ms": 1000 * delays[-1]}


def new_users(node: Node, count: int) -> list[User]:
    with ThreadPoolExecutor(64) as threads:
        return list(threads.map(new_user, [node] * count))


def handshake_seconds(node: Node, tls: ssl.SSLContext) -> float:
    """Returns the node's CPU time for a connection that makes a handshake and nothing else."""
    host, port = node.clients.split(":")
    before, samples = node.cpu_microseconds(), 200
    for _ in range(samples):
        with socket.create_connection((host, int(port))) as plain:
            tls.wrap_socket(plain, server_hostname=host).close()
    return (node.cpu_microseconds() - before) / 1e6 / samples


def storm(directory: str, cleanup: contextlib.ExitStack, args: argparse.Namespace) -> Row:
    certificate, key = f"{directory}/tls.cert", f"{directory}/tls.key"
    subprocess.run(["openssl", "req", "-x509", "-nodes", "-newkey", "rsa:4096", "-keyout", key,
                    "-out", certificate, "-subj", "/CN=127.0.0.1", "-addext",
                    "subjectAltName=IP:127.0.0.1"], check=True, capture_output=True)
    tls = ssl.create_default_context(cafile=certificate)
    node = Node(directory, 1)
    node.fixed_options = ["--io-threads", "1", "--http-listen", "none"]
    cleanup.callback(node.kill)
    with_tls = ("--tls-cert", certificate, "--tls-key", key)
    node.start(*with_tls)
    handshake = handshake_seconds(node, tls)
    node.end()
    node.start("--allow-plaintext")
    users = new_users(node, 1 + round(args.work * args.share / handshake))
    node.end()
    node.start(*with_tls)
    with cpu_share(node.process.pid, args.share):
        seconds, row = asyncio.run(reconnect_all(node, users, tls, args.patience, 2 * args.work))
    return {"handshake, ms": f"{1000 * handshake:.1f}", **row,
            "times --work": f"{seconds / args.work:.2f}",
            "goal": "met" if seconds <= STORM_GOAL * args.work else "missed"}


def logins(directory: str, cleanup: contextlib.ExitStack, args: argparse.Namespace) -> Row:
    cluster = Cluster(Network(WIRES["80"], directory, cleanup), 1, 3, False)
    with cluster.network.inside("a"):
        users = new_users(cluster.nodes("a")[0], 1 + args.clients)
    time.sleep(ASLEEP_AFTER)
    with cluster.network.inside("b"):
        seconds, row = asyncio.run(
            reconnect_all(cluster.nodes("b")[0], users, None, args.patience, args.work))
    return {**row, "goal": "met" if args.clients / seconds >= LOGINS_GOAL else "missed"}


def main() -> None:
    runs = {"storm": storm, "logins": logins}
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("run", choices=runs)
    parser.add_argument("--share", type=float, default=0.3, help="of a core, in a storm")
    parser.add_argument("--work", type=float, default=150, help="seconds")
    parser.add_argument("--patience", type=float, default=30, help="seconds")
    parser.add_argument("--clients", type=int, default=3000, help="for logins")
    args = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("terminated"))
    directory = tempfile.mkdtemp(prefix="parley-reconnects-")
    with contextlib.ExitStack() as cleanup:
        row = runs[args.run](directory, cleanup, args)
    for cells in row, ["---"] * len(row), row.values():
        print_row(cells)
    if row["goal"] != "met":
        sys.exit(f"the logs are in {directory}")
    shutil.rmtree(directory)


if __name__ == "__main__":
    main()
