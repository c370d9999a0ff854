#!/usr/bin/env python3
"""What pending timers cost an idle node.

    tools/bench/timers.py                    a million timers in 10,000 rooms
    tools/bench/timers.py --timers 100000

It fills three nodes with messages: one with a tenth of the timers, one with all, and one with as
many messages that have no timer. Then it starts all three again, and lets them idle side by side.
"""
import argparse
import http.client
import json
import socket
import sys
import tempfile
import time
from typing import Any

from nodes import Node

MESSAGES_PER_ROOM = 100
LIFE = 30 * 86400  # Seconds.
SETTLING = 20  # Seconds in which a node that has started may still compact its store.


def fill(node: Node, messages: int, disappearing: bool) -> None:
    added = node.ctl("key", "add", "shop", "bench", "--scope", "send", "--scope", "rooms", "--json")
    fields = {"Authorization": f"Bearer {json.loads(added.stdout)['key']}",
              "Content-Type": "application/json"}
    connection = http.client.HTTPConnection(node.clients)

    def ask(method: str, path: str, body: dict[str, Any]) -> None:
        connection.request(method, f"/v1/{path}", json.dumps(body), fields)
        if (said := connection.getresponse()).status >= 300:
            sys.exit(f"{method} {path}: {said.read().decode()}")
        said.read()

    rooms = [f"key:{x}" for x in range(messages // MESSAGES_PER_ROOM)]
    for room in rooms:
        ask("PUT", f"rooms/{room}", {"title": "order"})
        if disappearing:
            ask("PATCH", f"conversations/{room}/disappearing", {"seconds": LIFE})
    host, port = node.clients.split(":")
    lines = [socket.create_connection((host, int(port))) for _ in range(MESSAGES_PER_ROOM)]
    head = "".join(f"{name}: {value}\r\n" for name, value in fields.items())
    body = json.dumps({"text": "Is the blue bike still for sale?"})
    for room in rooms:  # One request on each line, so that they share the node's syncs.
        request = (f"POST /v1/conversations/{room}/messages HTTP/1.1\r\nHost: {host}\r\n{head}"
                   f"Content-Length: {len(body)}\r\n\r\n{body}").encode()
        for line in lines:
            line.sendall(request)
        for line in lines:
            answer = line.recv(4096)
            if (b'"expires"' in answer) != disappearing or b'"seq"' not in answer:
                sys.exit(f"a message was answered with {answer.decode()}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--timers", type=int, default=1_000_000)
    parser.add_argument("--idle", type=float, default=120, help="seconds (default: 120)")
    given = parser.parse_args()
    cases = [(given.timers, 0), (given.timers // 10, given.timers // 10),
             (given.timers, given.timers)]
    with tempfile.TemporaryDirectory(prefix="parley-timers-") as directory:
        nodes = [Node(directory, x) for x in range(len(cases))]
        try:
            for node, (messages, timers) in zip(nodes, cases):
                node.start()
                fill(node, messages, timers != 0)
                node.end()
            for node in nodes:
                node.start()
            time.sleep(SETTLING)
            before = [x.cpu() for x in nodes]
            time.sleep(given.idle)
            print("messages    timers  CPU ms/s  memory MiB")
            for node, (messages, timers), cpu in zip(nodes, cases, before):
                print(f"{messages:8}  {timers:8}  {1000 * (node.cpu() - cpu) / given.idle:8.2f}"
                      f"  {node.memory_mib('RssAnon'):10.1f}")
        finally:
            for node in nodes:
                node.kill()


if __name__ == "__main__":
    main()
