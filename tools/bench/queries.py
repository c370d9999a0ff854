#!/usr/bin/env python3
"""Compares the node's CPU time for a full page of each query with that at ten times the data.

    tools/bench/queries.py

Two nodes run side by side and are asked in turns. The smaller one has SIZE tagged rooms, and a user
with ten rooms of together SIZE messages. Each message has the searched word, and each of the first
room has a picture. Figures are medians.
"""
import argparse
import contextlib
import json
import statistics
import tempfile
import urllib.request
from typing import Any

from app_loads import add_users, text, wait_until_idle
from nodes import Node
from push import for_each

PAGE = 20
REPEATS = 100  # Of a query in one turn.


class Desk:
    """A node with rooms and messages."""

    def __init__(self, node: Node, size: int) -> None:
        self.node = node
        node.start("--search")
        self.key = json.loads(node.ctl("key", "add", "desk", "bench", "--scope", "rooms",
                                       "--scope", "act", "--json").stdout)["key"]
        ada = "~".join(add_users(node, 1).popitem())
        for_each(node, range(size), lambda ask, x: ask(
            "POST", "rooms", {"title": f"ticket {x}", "tags": ["open"], "managed": True}, self.key))
        self.rooms = [self.ask("POST", "rooms", {"title": "club"})["room"] for _ in range(10)]
        picture = {"name": "a.png", "type": "image/png", **self.ask("POST", "files", {})}
        for_each(node, range(size), lambda ask, x: ask(
            "POST", f"conversations/{self.rooms[x % 10]}/messages",
            {"text": f"invoice {text()}", "attachments": [picture][x % 10:]}, ada))
        node.end()
        node.start("--search")
        wait_until_idle(node)

    def ask(self, method: str, path: str, body: Any = None, as_user: bool = True) -> Any:
        fields = {"Authorization": f"Bearer {self.key}", "Content-Type": "application/json"}
        request = urllib.request.Request(
            f"http://{self.node.clients}/v1/{path}",
            None if body is None else json.dumps(body).encode(),
            {**fields, "Parley-As": "u0"} if as_user else fields, method=method)
        with urllib.request.urlopen(request) as answer:
            return json.load(answer)

    def page(self, query: str) -> Any:
        if query == "rooms":
            return self.ask("GET", f"active-rooms?tags=open&limit={PAGE}", as_user=False)["rooms"]
        if query == "files":
            return self.ask("GET", f"conversations/{self.rooms[0]}/files?limit={PAGE}")["messages"]
        return self.ask("POST", f"search?limit={PAGE}", {"text": "invoice"})["messages"]

    def measure(self, query: str) -> float:
        before = self.node.cpu_microseconds()
        if any(len(self.page(query)) != PAGE for _ in range(REPEATS)):
            raise SystemExit(f"a page of {query} is not full: raise --size")
        return (self.node.cpu_microseconds() - before) / REPEATS


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--size", type=int, default=1000)
    parser.add_argument("--runs", type=int, default=7)
    args = parser.parse_args()
    with contextlib.ExitStack() as ends:
        desks = []
        for size in args.size, 10 * args.size:
            place = ends.enter_context(tempfile.TemporaryDirectory(prefix="parley-bench-"))
            node = Node(place, 1)
            ends.callback(node.kill)
            desks.append(Desk(node, size))
        print(f"{'µs a page':>18}{'ten times':>10}{'ratio':>8}")
        for query in "rooms", "search", "files":
            runs = [[x.measure(query) for x in desks] for _ in range(args.runs)]
            small, large = map(statistics.median, zip(*runs))
            ratio = statistics.median(y / x for x, y in runs)
            print(f"{query:8}{small:10,.0f}{large:10,.0f}{ratio:8.2f}")


if __name__ == "__main__":
    main()
