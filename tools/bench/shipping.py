#!/usr/bin/env python3
"""Measures the throughput of saturated nodes with and without continuous backup, and its lag.

    tools/bench/shipping.py --nodes 1 --pairs 5

The nodes share the first core, and the clients have the second. The target is an encrypted
directory on the nodes' disk. Both runs of a pair begin with empty stores, in alternating order.
"""
import argparse
import json
import os
import statistics
import tempfile
from concurrent.futures import ThreadPoolExecutor, wait

from nodes import Node, found, peerload, wait_for, write_key


def shipping_of(node: Node) -> dict[str, int]:
    return json.loads(node.ctl("backup", "list", "--json").stdout or "{}")


def measure(nodes: list[Node], ships: bool, seconds: float) -> tuple[float, float]:
    """Returns the messages a second, and the longest lag in seconds."""
    first = nodes[0]
    key = write_key(first.directory)
    os.chmod(key, 0o600)
    if len(nodes) == 1:
        first.start("--backup-key", key)
    else:
        found(nodes, "--backup-key", key)
        wait_for(first.is_led_as_wanted, "leaders")
    if ships:
        wait_for(lambda: first.ctl("backup", "schedule", f"{first.directory}/target", "--every",
                                   "6h", "--continuous").returncode == 0, "the schedule")
        wait_for(lambda: shipping_of(first).get("shipped"), "the first backup")
    lag = 0
    with ThreadPoolExecutor() as pool:
        load = pool.submit(peerload, first, 1, "--workload", "W1", "--users", 1000, "--window", 16,
                           "--warm", 3, "--seconds", seconds)
        while wait([load], timeout=0.5).not_done:
            lag = max(lag, shipping_of(first).get("lag", 0))
    return load.result()["rate"], lag / 1e6


def run(count: int, ships: bool, seconds: float) -> tuple[float, float]:
    with tempfile.TemporaryDirectory(prefix="parley-shipping-") as directory:
        nodes = [Node(directory, i + 1, core=0) for i in range(count)]
        try:
            return measure(nodes, ships, seconds)
        finally:
            for node in nodes:
                node.kill()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--nodes", type=int, default=1)
    parser.add_argument("--pairs", type=int, default=5)
    parser.add_argument("--seconds", type=float, default=10)
    args = parser.parse_args()
    os.sched_setaffinity(0, {1})
    ratios = []
    print("| messages/s | with shipping | ratio | longest lag, s |\n|---|---|---|---|")
    for pair in range(args.pairs):
        order = (True, False) if pair % 2 else (False, True)
        seen = {ships: run(args.nodes, ships, args.seconds) for ships in order}
        (plain, _), (shipping, lag) = seen[False], seen[True]
        ratios.append(shipping / plain)
        print(f"| {plain:,.0f} | {shipping:,.0f} | {ratios[-1]:.2f} | {lag:.1f} |", flush=True)
    print(f"median ratio: {statistics.median(ratios):.2f}")


if __name__ == "__main__":
    main()
