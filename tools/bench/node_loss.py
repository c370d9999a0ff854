#!/usr/bin/env python3
"""Kills one node of a loaded cluster with many real connections, all on loopback.

    tools/bench/node_loss.py --nodes 7 --users 100000 --rate 1000

Each node and each swarm needs up to 20,000 open files. The exit status is 0 if every client
returns, and no message is lost, duplicated or reordered.
"""
import argparse
import contextlib
import json
import math
import pathlib
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from typing import Any

from nodes import Node, found, wait_for
from programs import built

USERS_PER_SWARM = 10_000
COUNTS = "acked", "delivered", "reconnects", "lost", "missing", "gaps", "duplicated", "reordered"


class Swarm:
    def __init__(self, nodes: list[Node], number: int, *options: object) -> None:
        self.log = pathlib.Path(nodes[0].directory, f"swarm{number}")
        self.result = self.log.with_suffix(".json")
        first = number % len(nodes)
        with self.log.open("wb") as log:
            self.process = subprocess.Popen(
                [built("parley-swarm"), "--seconds", "86400", "--json", self.result,
                 "--connect", ",".join(x.clients for x in nodes[first:] + nodes[:first]),
                 "--service-token", f"{nodes[0].data}/service.token", *map(str, options)],
                stdout=log, stderr=log)

    def is_online(self) -> bool:
        if self.process.poll() is not None:
            sys.exit(f"a swarm has ended: {self.log.read_text()[-500:]}")
        return "connections are logged in" in self.log.read_text()

    def verdict(self) -> dict[str, Any]:
        self.process.wait()
        return dict(json.loads(self.result.read_text()))


def connections(nodes: list[Node]) -> list[int]:
    return [json.loads(x.ctl("--json", "status").stdout or "{}").get("connections", 0)
            for x in nodes]


def show(when: str, nodes: list[Node]) -> None:
    print(f"{when}: connections {connections(nodes)}, "
          f"MiB {[round(x.memory_mib()) for x in nodes]}, "
          f"CPU s {[round(x.cpu()) for x in nodes]}", flush=True)


def seconds_until(fact: Callable[[], bool], patience: float) -> float:
    began = time.monotonic()
    while not fact():
        if time.monotonic() - began > patience:
            sys.exit("not all clients are online in time")
        time.sleep(1)
    return time.monotonic() - began


def run(nodes: list[Node], args: argparse.Namespace, cleanup: contextlib.ExitStack) -> bool:
    found(nodes, "--connections", str(args.connections), "--http-listen", "none")
    wait_for(nodes[0].is_led_as_wanted, "the leaders")
    count = math.ceil(args.users / USERS_PER_SWARM)
    swarms = []
    for number in range(count):
        swarms.append(Swarm(nodes, number, "--users", args.users // count, "--window", 1,
                            "--rate", args.rate / count, "--drain-seconds", args.patience))
        cleanup.callback(swarms[-1].process.kill)
        seconds_until(swarms[-1].is_online, args.patience)
        show(f"swarm {number + 1} of {count} is online", nodes)
    time.sleep(args.seconds)
    show("before the kill", nodes)
    victim = max(nodes, key=Node.open_files)
    victim.kill()
    rest = [x for x in nodes if x is not victim]
    took = seconds_until(lambda: sum(connections(rest)) >= args.users // count * count,
                         args.patience)
    time.sleep(args.seconds)
    show(f"all were connected {took:.0f} s after the kill", rest)
    for swarm in swarms:
        swarm.process.send_signal(signal.SIGUSR1)
    verdicts = [x.verdict() for x in swarms]
    print(", ".join(f"{name} {sum(x[name] for x in verdicts)}" for name in COUNTS))
    print(f"{sum(x['passed'] for x in verdicts)} of {count} swarms have drained and passed")
    return all(x["passed"] for x in verdicts)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--nodes", type=int, default=7)
    parser.add_argument("--users", type=int, default=100_000)
    parser.add_argument("--connections", type=int, default=18_000, help="the limit of each node")
    parser.add_argument("--rate", type=float, default=1000, help="messages per second, in all")
    parser.add_argument("--seconds", type=float, default=15, help="of load around the kill")
    parser.add_argument("--patience", type=float, default=300, help="seconds for each wait")
    args = parser.parse_args()
    with contextlib.ExitStack() as cleanup:
        directory = cleanup.enter_context(tempfile.TemporaryDirectory(prefix="parley-loss-"))
        nodes = [Node(directory, x + 1) for x in range(args.nodes)]
        for node in nodes:
            cleanup.callback(node.kill)
        sys.exit(0 if run(nodes, args, cleanup) else 1)


if __name__ == "__main__":
    main()
