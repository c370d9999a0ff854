#!/usr/bin/env python3
"""How long it takes to close an account that has written in many rooms.

    tools/bench/closing.py                  1,000 and 10,000 rooms
    tools/bench/closing.py --rooms 400

One node on loopback. The account makes the rooms and writes one message in each. The time runs
from DELETE /v1/me until the operator's port says that all of it is hidden.
"""
import argparse
import http.client
import json
import pathlib
import tempfile
import time
from typing import Any

from nodes import Node, free_port


class Caller:
    """One connection to a port that speaks HTTP."""

    def __init__(self, address: str, token: str) -> None:
        self.connection = http.client.HTTPConnection(address, timeout=60)
        self.fields = {"Authorization": f"Bearer {token}", "Content-Type": "application/json"}

    def ask(self, method: str, path: str, body: dict[str, Any] | None = None) -> Any:
        """Repeats the request while the node says that it may succeed later."""
        while True:
            text = None if body is None else json.dumps(body)
            self.connection.request(method, f"/v1/{path}", text, self.fields)
            answer = self.connection.getresponse()
            said = json.loads(answer.read() or "null")
            if answer.status < 300:
                return said
            assert said["retryable"], said
            time.sleep(0.1)


def close_account(node: Node, monitoring: str, rooms: int) -> tuple[float, float]:
    """Returns the seconds that it took, and the node's CPU in them."""
    def secret(name: str) -> str:
        return pathlib.Path(node.data, name).read_text().strip()

    name = f"owner{rooms}"
    service = Caller(node.clients, f"service~{secret('service.token')}")
    token = service.ask("POST", f"users/@{name}/sessions")["token"]
    owner = Caller(node.clients, f"{name}~{token}")
    for _ in range(rooms):
        room = owner.ask("POST", "rooms", {"title": "tea"})["room"]
        owner.ask("POST", f"conversations/{room}/messages", {"text": "hello"})
    began, cpu = time.time(), node.cpu()
    owner.ask("DELETE", "me")
    while Caller(monitoring, secret("admin.key")).ask("GET", "erasures")["state"] != "hidden":
        time.sleep(0.2)
    return time.time() - began, node.cpu() - cpu


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--rooms", type=int, nargs="+", default=[1000, 10000])
    args = parser.parse_args()
    print("| rooms | seconds | seconds of CPU |\n|---|---|---|")
    for rooms in args.rooms:
        with tempfile.TemporaryDirectory(prefix="parley-closing-") as directory:
            node, monitoring = Node(directory, 1), f"127.0.0.1:{free_port()}"
            try:
                node.start("--http-listen", monitoring)
                seconds, cpu = close_account(node, monitoring, rooms)
            finally:
                node.kill()
        print(f"| {rooms:,} | {seconds:.1f} | {cpu:.1f} |", flush=True)


if __name__ == "__main__":
    main()
