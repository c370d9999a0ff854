#!/usr/bin/env python3
"""Measures backups of a cluster of three: the hold, the memory, and the second upload.

    tools/bench/cluster_backup.py --mib 128,512

At each size of the data it makes a full backup into an empty directory, and then some more while
eight clients send, each as soon as it has its answer. `hold` is the longest send that overlapped a
backup's hold; `before` is the same for a time of equal length just before that backup.
"""
import argparse
import http.client
import json
import os
import statistics
import tempfile
import threading
import time
from typing import Any

from nodes import Node, found, swarm, wait_for

MIB = 1 << 20


def now_us() -> int:
    return time.time_ns() // 1000


class Sender(threading.Thread):
    """Sends to a room of its own, and notes when each send began and ended."""

    def __init__(self, node: Node) -> None:
        super().__init__(daemon=True)
        self.connection = http.client.HTTPConnection(node.clients)
        with open(os.path.join(node.data, "service.token"), encoding="utf-8") as file:
            self.token = f"service~{file.read().strip()}"
        self.room = self.post("rooms", {"title": "probe"})["room"]
        self.sends: list[tuple[int, int]] = []
        self.over = threading.Event()
        self.start()

    def post(self, path: str, body: object) -> Any:
        self.connection.request("POST", f"/v1/{path}", json.dumps(body), {
            "Authorization": f"Bearer {self.token}", "Content-Type": "application/json"})
        return json.load(self.connection.getresponse())

    def run(self) -> None:
        while not self.over.is_set():
            began = now_us()
            assert "seq" in self.post(f"conversations/{self.room}/messages", {"text": "x" * 100})
            self.sends.append((began, now_us()))


def longest_ms(senders: list[Sender], since: int, us: int) -> float:
    return max((end - began for x in senders for began, end in x.sends
                if began < since + us and end > since), default=0) / 1000


def fill(nodes: list[Node], mib: int) -> None:
    def stored() -> int:
        store = json.loads(nodes[0].ctl("--at", "1", "status", "--json").stdout)["store"]
        return int(store["file_bytes"] + store["memtable_bytes"])
    while stored() < mib * MIB:
        process, result = swarm(nodes, "--scenario", "pairs", "--users", "200", "--size", "4000",
                                "--seconds", "3", "--window", "4")
        process.wait()
        os.remove(result)


def back_up(node: Node, target: str) -> Any:
    return json.loads(node.ctl("--json", "backup", "create", "--cluster", target).stdout)


def with_growth(nodes: list[Node], target: str) -> tuple[Any, float]:
    """Returns a backup, and the most that a node's memory grew meanwhile."""
    made: list[Any] = []
    before = [x.memory_mib("RssAnon") for x in nodes]
    backup = threading.Thread(target=lambda: made.append(back_up(nodes[0], target)))
    backup.start()
    growth = 0.0
    while backup.is_alive():
        growth = max(growth, *(x.memory_mib("RssAnon") - y for x, y in zip(nodes, before)))
        backup.join(0.05)
    return made[0], growth


def measure(nodes: list[Node], target: str, rounds: int) -> str:
    first, growth = with_growth(nodes, target)
    senders = [Sender(nodes[i % 3]) for i in range(8)]
    later = []
    for _ in range(rounds):
        time.sleep(1)
        later.append(back_up(nodes[0], target))
    for sender in senders:
        sender.over.set()
        sender.join()
    hold = [longest_ms(senders, x["time"], x["held_us"]) for x in later]
    before = [longest_ms(senders, x["time"] - 500_000, x["held_us"]) for x in later]
    return (f"| {first['uploaded'] / MIB:.0f} | {growth:.0f} "
            f"| {statistics.median(x['uploaded'] for x in later) / MIB:.1f} "
            f"| {statistics.median(hold):.0f}, {max(hold):.0f} "
            f"| {statistics.median(before):.0f}, {max(before):.0f} |")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--mib", type=lambda x: [int(y) for y in x.split(",")], default=[128, 512])
    parser.add_argument("--rounds", type=int, default=7)
    args = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="parley-backup-") as directory:
        nodes = [Node(directory, x) for x in (1, 2, 3)]
        try:
            found(nodes)
            wait_for(nodes[0].is_led_as_wanted, "leaders")
            print("| first upload, MiB | memory grows, MiB | later uploads, MiB "
                  "| hold, ms: median, most | before, ms |\n|---|---|---|---|---|")
            for mib in args.mib:
                fill(nodes, mib)
                print(measure(nodes, os.path.join(directory, f"backups{mib}"), args.rounds),
                      flush=True)
        finally:
            for node in nodes:
                node.kill()


if __name__ == "__main__":
    main()
