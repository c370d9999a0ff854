#!/usr/bin/env python3
"""An announcement to a large room: its time and memory, and the latency of direct messages.

    tools/bench/announcement.py --members 100000

Each member has one phone, and nginx plays APNs as in push.py. A second announcement is
interrupted by SIGKILL halfway. Fails unless both reach every phone.
"""
import argparse
import json
import os
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from nodes import Node, peerload
from push import RECOVERY, Phones, Provider, for_each

ADDED_AT_ONCE = 250


class School(Phones):
    """All users are in one room."""

    def __init__(self, node: Node, provider: Provider, members: int) -> None:
        super().__init__(node, provider, members)
        self.provider = provider
        self.ask("PUT", "rooms/key:school", {"title": "School"})
        for x in range(0, members, ADDED_AT_ONCE):
            self.ask("POST", "rooms/key:school/members",
                     {"members": self.users[x:x + ADDED_AT_ONCE]})

    def ask(self, method: str, path: str, body: dict[str, Any]) -> None:
        for_each(self.node, [body], lambda ask, x: ask(method, path, x, self.key))

    def announce(self) -> None:
        os.truncate(f"{self.provider.place}/paths", 0)
        self.ask("POST", "conversations/key:school/messages",
                 {"text": "The school is closed tomorrow.", "mention_all": True})

    def wait_for_all(self) -> dict[str, int]:
        began, peak, wanted = time.time(), 0.0, set(self.tokens.values())
        while self.provider.count() < len(wanted) or not wanted <= self.provider.tokens():
            if time.time() > began + RECOVERY:
                sys.exit(f"{len(wanted - self.provider.tokens())} phones were not notified")
            peak = max(peak, self.node.memory_mib("RssAnon"))
            time.sleep(0.1)
        return {"seconds": round(time.time() - began), "peak_mib": round(peak),
                "duplicates": self.provider.count() - len(wanted)}

    def direct_latency_us(self) -> dict[str, float]:
        seen = peerload(self.node, "0-1", "--workload", "W2", "--users", 100, "--rate", 200,
                        "--warm", 2, "--seconds", 10)
        return {x: seen["latency_us"][x] for x in ("p50", "p99")}


def undisturbed(school: School) -> dict[str, Any]:
    alone = school.direct_latency_us()
    school.ask("GET", "rooms/key:school", {})  # Loads the room.
    memory, cpu = school.node.memory_mib("RssAnon"), school.node.cpu()
    school.announce()
    with ThreadPoolExecutor() as pool:
        beside = pool.submit(school.direct_latency_us)
        result = school.wait_for_all()
    return {**result, "before_mib": round(memory),
            "cpu_us_each": round(1e6 * (school.node.cpu() - cpu) / len(school.users)),
            "direct_alone_us": alone, "direct_beside_us": beside.result()}


def killed(school: School) -> dict[str, Any]:
    school.announce()
    school.provider.wait_for_count(len(school.users) // 2)
    school.node.kill()
    school.node.start()
    return school.wait_for_all()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--members", type=int, default=100_000, help="(default: 100000)")
    members = parser.parse_args().members
    with tempfile.TemporaryDirectory(prefix="parley-announcement-") as place:
        node, provider = Node(place, 1), Provider(place)
        try:
            school = School(node, provider, members)
            with provider.up():
                for run in (undisturbed, killed):
                    node.end()
                    node.start()
                    print(json.dumps({"run": run.__name__, **run(school)}), flush=True)
        finally:
            node.kill()


if __name__ == "__main__":
    main()
