#!/usr/bin/env python3
"""How long direct messages take beside a saturated room.

    tools/bench/beside_room.py
    tools/bench/beside_room.py --members 1000 --cores 0

Four members write to one room as fast as its last member receives. Meanwhile 20 other users send
50 direct messages a second. The clients run on the second core, and the node on each set of
--cores in turn.
"""
import argparse
import concurrent.futures
import json
import os
import statistics
import sys
import tempfile
import time

from nodes import Node, peerload, swarm, wait_for

CLIENTS_CORE = 1
LOOKS_FOR = 0.3  # Seconds in which the node's use of the CPU is looked at.


def measure(cores: str, args: argparse.Namespace) -> tuple[float, float, float]:
    """Returns p50 and p99 of the direct messages in ms, and the room's deliveries a second."""
    with (tempfile.TemporaryDirectory(prefix="parley-beside-", dir=args.scratch) as directory,
          concurrent.futures.ThreadPoolExecutor(1) as beside):
        node = Node(directory, 1)
        os.sched_setaffinity(0, {int(x) for x in cores.split(",")})  # The node inherits them.
        node.start()
        try:
            room = beside.submit(peerload, node, CLIENTS_CORE, "--workload", "W3", "--users",
                                 args.members, "--window", 4, "--publishers", 4, "--settle", 12,
                                 "--warm", 1, "--seconds", 3 * args.seconds, "--patience", 200)
            wait_until_busy(node, args.members)
            os.sched_setaffinity(0, {CLIENTS_CORE})
            direct, path = swarm([node], "--users", "20", "--rate", "50", "--seconds",
                                 str(args.seconds))
            if direct.wait() != 0 or room.done():
                sys.exit("the direct messages failed, or the room was not busy until their end")
            with open(path, encoding="utf-8") as file:
                latency = json.load(file)["latency_us"]
            return latency["p50"] / 1000, latency["p99"] / 1000, room.result()["rate"]
        finally:
            node.kill()


def wait_until_busy(node: Node, members: int) -> None:
    """The members join, the room rests for three seconds, and then its messages flow."""
    def is_busy() -> bool:
        before = node.cpu()
        time.sleep(LOOKS_FOR)
        return node.cpu() - before > LOOKS_FOR / 2

    wait_for(lambda: node.open_files() >= members, "the members")
    wait_for(lambda: not is_busy(), "the room to rest")
    wait_for(is_busy, "the room's messages")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--members", type=int, default=10000)
    parser.add_argument("--cores", nargs="+", default=["0", "0,1"])
    parser.add_argument("--seconds", type=int, default=6)
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--scratch", metavar="DIR", help="for the node's data, on a real disk")
    args = parser.parse_args()
    print("| cores | p50 ms | p99 ms | the room's deliveries/s |\n|---|---|---|---|")
    for cores in args.cores:
        p50, p99, rate = map(statistics.median,
                             zip(*(measure(cores, args) for _ in range(args.runs))))
        print(f"| {cores} | {p50:.1f} | {p99:.1f} | {rate:,.0f} |", flush=True)


if __name__ == "__main__":
    main()
