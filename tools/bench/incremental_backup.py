#!/usr/bin/env python3
"""Measures a backup after a few scattered messages against a full one, on a single node.

    tools/bench/incremental_backup.py --mib 1024 --messages 1000

It imports rooms with 40 messages of 600 bytes each until the store has that size. The CPU time is
the node's. `check` is the part that reads the reused pieces from the target to find damage.
"""
import argparse
import http.client
import json
import os
import random
import re
import tempfile
import threading
import time
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from nodes import Node

MIB = 1 << 20
ROOMS_AT_ONCE = 1000
ROOMS_OF_A_USER = 4


class Backend:
    """Any thread may use it."""

    def __init__(self, node: Node) -> None:
        scopes = [x for scope in ("users", "act", "rooms", "send", "import")
                  for x in ("--scope", scope)]
        made = node.ctl("--json", "key", "add", "shop", "bench", *scopes)
        self.key = json.loads(made.stdout)["key"]
        self.address = node.clients
        self.local = threading.local()

    def call(self, method: str, path: str, body: object, user: str = "") -> None:
        if not hasattr(self.local, "connection"):
            self.local.connection = http.client.HTTPConnection(self.address)
        fields = {"Authorization": f"Bearer {self.key}", "Content-Type": "application/json"}
        while True:
            self.local.connection.request(method, f"/v1/{path}", json.dumps(body),
                                          fields | ({"Parley-As": user} if user else {}))
            answer = self.local.connection.getresponse()
            said = json.loads(answer.read() or "{}")
            if answer.status < 300:
                return
            assert said.get("retryable"), said
            time.sleep(0.2)

    def import_room(self, number: int) -> None:
        members = [author_of(number), author_of(number // 2)]
        texts = [{"sender": random.choice(members), "time": "2025-03-01T09:01:00Z",
                  "text": os.urandom(300).hex()} for _ in range(40)]
        room = {"key": f"r{number}", "fingerprint": "1"}
        self.call("POST", "imports", room | {
            "start": 2, "messages": texts,
            "head": {"time": "2025-03-01T09:00:00Z", "title": "tea"}})
        self.call("POST", "imports", room | {
            "start": 42, "members": [{"user": x} for x in set(members)], "last": True})

    def send(self, room: int) -> None:
        self.call("POST", f"conversations/key:r{room}/messages", {"text": "shipped"},
                  author_of(room))


def author_of(room: int) -> str:
    return f"id:{room // ROOMS_OF_A_USER}"


def in_parallel(job: Callable[[int], None], numbers: Iterable[int]) -> None:
    with ThreadPoolExecutor(16) as pool:
        list(pool.map(job, numbers))


def fill(node: Node, backend: Backend, mib: int) -> int:
    """Returns the number of rooms."""
    def stored() -> int:
        store = json.loads(node.ctl("--json", "status").stdout)["store"]
        return int(store["file_bytes"] + store["memtable_bytes"])
    rooms = 0
    while stored() < mib * MIB:
        new = range(rooms, rooms + ROOMS_AT_ONCE)
        in_parallel(lambda x: backend.call("PUT", f"users/{author_of(x)}", {}),
                    new[::ROOMS_OF_A_USER])
        in_parallel(backend.import_room, new)
        rooms = new.stop
    return rooms


def wait_until_idle(node: Node) -> None:
    """Compactions and delayed writes must not count for a backup."""
    while True:
        before = node.cpu()
        time.sleep(6)
        if node.cpu() - before < 0.3:
            return


def back_up(node: Node, target: str) -> dict[str, Any]:
    wait_until_idle(node)
    before = node.cpu()
    said = node.ctl("--json", "backup", "create", "--cluster", target, "--rate", "0")
    cpu = node.cpu() - before
    with open(os.path.join(node.directory, "log1"), encoding="utf-8") as log:
        check = int(re.findall(r"check-cpu-ms=(\d+)", log.read())[-1]) / 1000
    return {"uploaded": json.loads(said.stdout)["uploaded"], "cpu": cpu - check, "check": check}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--mib", type=int, default=1024)
    parser.add_argument("--messages", type=int, default=1000)
    args = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="parley-backup-") as directory:
        node = Node(directory, 1)
        try:
            node.start()
            backend = Backend(node)
            rooms = fill(node, backend, args.mib)
            target = os.path.join(directory, "backups")
            full = back_up(node, target)
            in_parallel(backend.send, random.Random(1).choices(range(rooms), k=args.messages))
            later = back_up(node, target)
        finally:
            node.kill()
    print(f"{rooms} rooms\n| backup | uploaded, MiB | CPU, s | check, s |\n|---|---|---|---|")
    for name, x in ("full", full), (f"after {args.messages} messages", later):
        print(f"| {name} | {x['uploaded'] / MIB:.1f} | {x['cpu']:.2f} | {x['check']:.2f} |")
    print(f"| ratio | {later['uploaded'] / full['uploaded']:.2%} "
          f"| {later['cpu'] / full['cpu']:.1%} | {later['check'] / full['cpu']:.1%} |")


if __name__ == "__main__":
    main()
