#!/usr/bin/env python3
"""Measures a start, lists and periodic jobs on a large store, and on a tenth of it.

    tools/bench/large_store.py --users 200000

For each 200 users the store has 300 rooms, 3,000 messages, 20 files and a direct chat. It begins
without a catalog, as after an upgrade. Starts and lists use a real node; an idle hour passes in
virtual time. "Cold" evicts the store's files from the page cache first, but not their inodes.
"""
import argparse
import http.client
import json
import os
import pathlib
import tempfile
import time
from typing import Any

from nodes import Node
from reserved_ports import free_port
from scale_steps import Figures, finish_compactions, step

START_SECONDS = 10


def files_of(node: Node) -> list[pathlib.Path]:
    return [x for x in pathlib.Path(node.data).rglob("*") if x.is_file()]


def set_page_cache(node: Node, cold: bool) -> None:
    for path in files_of(node):
        with path.open("rb") as file:
            if cold:
                os.fdatasync(file.fileno())
                os.posix_fadvise(file.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)
            while not cold and file.read(1 << 20):
                pass


def used(node: Node) -> Figures:
    words = pathlib.Path(f"/proc/{node.process.pid}/io").read_text().split()
    return {"CPU ms": node.cpu_microseconds() / 1000,
            "MiB read": int(words[words.index("read_bytes:") + 1]) / 2**20}


def read_list(address: str, key: str, path: str, member: str, count: int) -> int:
    """Reads pages until it has `count` entries or the list ends, and returns how many it has."""
    connection = http.client.HTTPConnection(address)
    page: dict[str, Any] = {}
    cursor = "after" if member == "keys" else "page"
    found = 0
    while not page or (page.get("next") and found < count):
        rest = f"&{cursor}={page['next']}" if page else ""
        connection.request("GET", f"{path}?limit={count - found}{rest}",
                           headers={"Authorization": f"Bearer {key}"})
        page = json.load(connection.getresponse())
        found += len(page[member])
    return found


def start_and_list(node: Node, key: str) -> Figures:
    node.start()
    time.sleep(START_SECONDS)
    result = {f"a start and {START_SECONDS} s, {unit}": x for unit, x in used(node).items()}
    admin = pathlib.Path(node.data, "admin.key").read_text().strip()
    lists = {"all API keys": (node.fixed_options[1], admin, "/v1/keys", "keys"),
             "100 chats": (node.clients, key, "/v1/chats", "rooms"),
             "100 rooms": (node.clients, key, "/v1/rooms", "rooms"),
             "100 users": (node.clients, key, "/v1/users", "accounts")}
    for name, request in lists.items():
        before = used(node)
        assert read_list(*request, 100) > 0, name
        result |= {f"{name}, {unit}": x - before[unit] for unit, x in used(node).items()}
    node.end()
    return result


def measure(node: Node, users: int) -> dict[str, Figures]:
    node.fixed_options = ["--http-listen", f"127.0.0.1:{free_port()}"]
    node.start()
    scopes = [x for scope in ("users", "rooms", "read") for x in ("--scope", scope)]
    key = json.loads(node.ctl("--json", "key", "add", "shop", "bench", *scopes).stdout)["key"]
    node.end()
    step("fill-rooms", node, users)
    result = {}
    for name, cold in ("no catalog, cold", True), ("warm", False), ("cold", True):
        finish_compactions(node)
        set_page_cache(node, cold)
        figures = start_and_list(node, key)
        set_page_cache(node, cold)
        figures |= step("idle-hour", node, users)  # The first one builds the catalog.
        figures["the store, MiB"] = sum(x.stat().st_size for x in files_of(node)) / 2**20
        result[f"{users:,}: {name}"] = figures
    return result


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--users", type=int, default=200_000, help="a multiple of 2,000")
    args = parser.parse_args()
    columns: dict[str, Figures] = {}
    for users in args.users // 10, args.users:
        with tempfile.TemporaryDirectory(prefix="parley-large-") as directory:
            node = Node(directory, 1)
            try:
                columns |= measure(node, users)
            finally:
                node.kill()
    print(f"| | {' | '.join(columns)} |\n|---|{'---:|' * len(columns)}")
    for name in next(iter(columns.values())):
        print(f"| {name} | {' | '.join(f'{x[name]:,.1f}' for x in columns.values())} |")


if __name__ == "__main__":
    main()
