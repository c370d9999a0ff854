#!/usr/bin/env python3
"""What a node does with five times the messages that it can handle.

    sudo tools/bench/goodput.py
    sudo tools/bench/goodput.py --off       without admission control

The node gets a share of the first core, and the swarm the second core. Each row has a new node.
First each sender keeps one message in flight, which saturates the node. With 16 and no admission
control they find its peak. Then an open loop offers that rate, and five times as much. Meanwhile
the backend of another tenant sends over HTTP, ten times a second.
It needs root, for a cgroup.
"""
import argparse
import concurrent.futures
import http.client
import json
import os
import pathlib
import signal
import tempfile
import time
from typing import Any, NamedTuple

from cpu_share import cpu_share
from nodes import Node, swarm, wait_for


class Row(NamedTuple):
    seen: dict[str, Any]  # The swarm's report.
    goodput: float
    memory_mib: float
    quiet_statuses: list[int]


def post(node: Node, token: str, method: str, path: str, body: dict[str, Any],
         acting_as: str = "") -> int:
    """Returns the status of a request in the tenant `quiet`."""
    connection = http.client.HTTPConnection(node.clients, timeout=120)
    headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/json",
               "Parley-Tenant": "quiet"} | ({"Parley-As": acting_as} if acting_as else {})
    try:
        connection.request(method, f"/v1/{path}", json.dumps(body), headers)
        return connection.getresponse().status
    finally:
        connection.close()


def send_quietly(node: Node, token: str, seconds: float) -> list[int]:
    with concurrent.futures.ThreadPoolExecutor(200) as pool:
        sends: list[concurrent.futures.Future[int]] = []
        until = time.time() + seconds
        while time.time() < until:
            path = f"conversations/id:{1 + len(sends) % 19}/messages"
            sends.append(pool.submit(post, node, token, "POST", path, {"text": "tea?"}, "id:0"))
            time.sleep(0.1)
    return [x.result() for x in sends]


def measure(args: argparse.Namespace, *load: str, off: bool) -> Row:
    with tempfile.TemporaryDirectory(prefix="parley-overload-", dir=args.scratch) as directory:
        node = Node(directory, 1, core=0)
        try:
            node.start(*(["--max-queue-delay", "0"] if off else []))
            token = node.ctl("key", "add", "shop", "backend", "--scope", "users", "--scope",
                             "act").stdout.split()[1]
            for user in range(20):
                assert post(node, token, "PUT", f"users/id:{user}", {}) < 300
            clients, report = swarm([node], "--users", str(args.users), "--seconds", "3600",
                                    "--drain-seconds", "600", *load)
            os.sched_setaffinity(clients.pid, {1})
            with cpu_share(node.process.pid, args.share):
                wait_for(lambda: "logged in" in pathlib.Path(directory, "swarm").read_text(),
                         "the logins")
                statuses = send_quietly(node, token, args.seconds)
                memory = node.memory_mib("VmHWM")
                clients.send_signal(signal.SIGUSR1)
            clients.wait()
        finally:
            node.kill()
        seen = json.loads(pathlib.Path(report).read_text())
    return Row(seen, min(seen["rate_msgs_per_s"], seen["deliveries_per_s"]), memory, statuses)


def show(name: str, row: Row) -> None:
    seen = row.seen
    wrong = sum(seen[x] for x in ("lost", "missing", "duplicated", "reordered"))
    refused = sum(x >= 300 for x in row.quiet_statuses)
    print(f"| {name} | {row.goodput:.0f} "
          f"| {seen['round_trip_us']['p99'] / 1000:.0f} | {row.memory_mib:.0f} "
          f"| {seen['errors'].get('overloaded', 0)} | {refused} of {len(row.quiet_statuses)} "
          f"| {wrong if seen['drained'] else 'not drained'} |", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--users", type=int, default=2000)
    parser.add_argument("--share", type=float, default=0.2, help="of a core")
    parser.add_argument("--seconds", type=float, default=30)
    parser.add_argument("--times", type=float, default=5)
    parser.add_argument("--off", action="store_true")
    parser.add_argument("--scratch", default="/var/tmp", metavar="DIR")
    args = parser.parse_args()
    print("| load | goodput | p99 of accepted sends, ms | peak MiB | overloaded "
          "| quiet tenant refused | lost, duplicated or reordered |\n" + "|---" * 7 + "|")
    show("saturated", measure(args, "--window", "1", off=args.off))
    peak = measure(args, "--window", "16", off=True)
    show("peak", peak)
    for times in 1, args.times:
        rate = str(times * peak.goodput)
        show(f"{times:g} times", measure(args, "--open-loop", "--rate", rate, off=args.off))


if __name__ == "__main__":
    main()
