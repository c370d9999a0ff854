#!/usr/bin/env python3
"""Copies of large shards under load: how long they take, and what clients notice.

    tools/bench/copies.py grow --gb 5 --disk 2 /dev/shm --disk 3 /dev/shm
    tools/bench/copies.py replace --gb 10 --mb-per-s 5 --disk 3 /dev/shm --disk 4 /dev/shm

grow: one busy shard, and two nodes join its only one. replace: all shards, and one of three
nodes dies. All nodes are on loopback, and each needs up to three times --gb of disk. Fails
if a copy begins twice or does not end under the load, if anything was lost, duplicated or
reordered, and for grow if the clients' p99 is 100 ms or more meanwhile.
"""
import argparse
import collections
import json
import os
import re
import shutil
import signal
import sys
import tempfile
import time
from typing import Any

from nodes import Node, found, swarm, wait_for

MESSAGE_BYTES = 16384
P99_MS = 100


class Load:
    """Pairs that write large messages; as fast as they can if the rate is 0."""

    def __init__(self, nodes: list[Node], users: int, mb_per_s: float, seconds: float) -> None:
        self.began = time.time()
        self.ends = self.began + seconds
        self.process, self.result = swarm(
            nodes, "--users", str(users), "--size", str(MESSAGE_BYTES), "--seconds", str(seconds),
            "--rate", str(mb_per_s * 1e6 / MESSAGE_BYTES), "--window", "64" if mb_per_s else "2")

    def end(self) -> dict[str, Any]:
        if self.process.wait() != 0:
            sys.exit(f"copies: something was not kept; see {os.path.dirname(self.result)}")
        with open(self.result) as file:
            return json.load(file)


def p99_ms_at_most(bars: list[dict[str, int]], deliveries: int) -> float:
    """Of so many deliveries of a run, even if all its slow ones were among them."""
    left = deliveries / 100
    for bar in reversed(bars):
        left -= bar["count"]
        if left < 0:
            return bar["to_us"] / 1000
    return float("inf")


def passes(node: Node) -> int:
    """The most copies that it began of one shard."""
    with open(os.path.join(node.directory, f"log{node.number}")) as log:
        shards = re.findall(r"event=copy-begun shard=(\d+)", log.read())
    return max(collections.Counter(shards).values(), default=0)


def admit(first: Node, new: Node, *command: str) -> None:
    address = f"{new.number}={new.peers}"
    new.start("--node", str(new.number), "--nodes", f"1={first.peers},{address}", "--join",
              "--cluster-key", os.path.join(first.directory, "key"))
    wait_for(lambda: first.ctl("cluster", *command, address).returncode == 0, "the new node")


def watch(nodes: list[Node], load: Load, gb: float, p99_bar: float) -> bool:
    """Reports on the copies that begin now; whether they met the bars."""
    began = time.time()
    memory = []
    while not (done := nodes[0].sees_three_voters_everywhere()) and time.time() < load.ends:
        memory.append([x.memory_mib() for x in nodes])
        time.sleep(1)
    took = time.time() - began
    load.process.send_signal(signal.SIGUSR1)
    seen = load.end()
    slices = [x for x in seen["series"] if 0 < load.began + x["to"] - began <= took + 1]
    rate = sum(x["acked"] for x in slices) * MESSAGE_BYTES / (slices[-1]["to"] - slices[0]["from"])
    most = max(map(passes, nodes))
    p99 = p99_ms_at_most(seen["latency_bars"], sum(x["delivered"] for x in slices))
    print(f"{gb:.1f} GB {'copied' if done else 'NOT copied'} in {took:.0f} s "
          f"({gb * 1000 / took:.0f} MB/s), passes: {most}")
    print(f"clients meanwhile: {rate / 1e6:.1f} MB/s, p99 at most {p99:.0f} ms, "
          f"max {max(x['latency_us']['max'] for x in slices) / 1000:.0f} ms")
    for node, mib in zip(nodes, zip(*memory)):
        quarter = len(mib) // 4 + 1
        peaks = (f"{max(mib[i:i + quarter]):.0f}" for i in range(0, len(mib), quarter))
        print(f"node {node.number}, most MiB in each quarter: {', '.join(peaks)}")
    return done and most == 1 and p99 < p99_bar


def grow(nodes: list[Node], args: argparse.Namespace) -> bool:
    first = nodes[0]
    found([first])
    wait_for(first.is_led_as_wanted, "leaders")
    filling = args.gb * 1000 / args.mb_per_s
    load = Load([first], 2, args.mb_per_s, filling + args.seconds)
    time.sleep(filling)
    for x in nodes[1:3]:
        admit(first, x, "join")
    return watch(nodes[:3], load, args.gb, P99_MS)


def replace(nodes: list[Node], args: argparse.Namespace) -> bool:
    first, second, lost, new = nodes
    found(nodes[:3])
    wait_for(first.is_led_as_wanted, "leaders")
    gb = 0.0
    while gb < args.gb:
        gb += Load(nodes[:3], 128, 0, 10).end()["acked"] * MESSAGE_BYTES / 1e9
    lost.kill()
    shutil.rmtree(lost.data)
    wait_for(lambda: (x := first.status()) and all(
        group["leader"] in (1, 2) for group in x["groups"]), "new leaders")
    load = Load([first, second], 128, args.mb_per_s, args.seconds)
    admit(first, new, "replace", str(lost.number))
    return watch([first, second, new], load, gb, float("inf"))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("what", choices=["grow", "replace"])
    parser.add_argument("--gb", type=float, default=1, help="of messages before the copy")
    parser.add_argument("--mb-per-s", type=float, default=20, help="that clients write")
    parser.add_argument("--seconds", type=float, default=600, help="that the copy may take")
    parser.add_argument("--disk", nargs=2, action="append", default=[], metavar=("NODE", "FOLDER"),
                        help="keeps the data of that node on another disk")
    args = parser.parse_args()
    directory = tempfile.mkdtemp(prefix="parley-copies-")
    nodes = [Node(directory, i) for i in (1, 2, 3, 4)]
    for number, folder in args.disk:
        nodes[int(number) - 1].data = tempfile.mkdtemp(prefix="parley-copies-", dir=folder)
    try:
        met = (grow if args.what == "grow" else replace)(nodes, args)
    finally:
        for x in nodes:
            x.kill()
            shutil.rmtree(x.data, ignore_errors=True)
    if not met:
        sys.exit(f"copies: a bar was missed; see {directory}")
    shutil.rmtree(directory)


if __name__ == "__main__":
    main()
