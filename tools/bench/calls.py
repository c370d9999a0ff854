#!/usr/bin/env python3
"""The system calls of a node and of its rivals, in the workloads of side_by_side.py.

    tools/bench/calls.py
    tools/bench/calls.py --only room

The server runs on the first core, the generator on the second, and perf (Debian: linux-perf) counts
while the load is steady. The figures are calls for 1,000 messages or deliveries, at the rate of the
whole run. It needs the right to trace the kernel, and the rivals that side_by_side.py installs.
"""
import argparse
import os
import sys
import tempfile

from peer_runs import end_servers_on_sigterm
from shares import SAMPLED_SECONDS, WORKLOADS, Workload, run_under_perf

RIVALS = {
    "room": ["nats-core"],
    "large-room": ["nats-core"],
    "direct": ["nats-js", "redis-always"],
    "paced": ["redis-always"],
}

KINDS = {
    "reads": ["read", "recvfrom", "recvmsg"],
    "writes": ["write", "writev", "pwrite64", "sendto", "sendmsg"],
    "syncs": ["fsync", "fdatasync"],
    "waits and wake-ups": ["epoll_wait", "epoll_pwait", "futex", "poll"],
}


def count(workload: Workload, scratch: str) -> list[float]:
    """Microseconds of CPU for one, and the calls of each kind for 1,000."""
    counts = os.path.join(scratch, "counts")
    events = [f"syscalls:sys_enter_{call}" for calls in KINDS.values() for call in calls]
    row = run_under_perf(workload, scratch, ["stat", "-x,", "-o", counts, "-e", ",".join(events)])
    with open(counts) as file:
        lines = [line.split(",") for line in file if "sys_enter_" in line]
    seen = {event.removeprefix("syscalls:sys_enter_"): number for number, _, event, *_ in lines}
    if not all(number.isdigit() for number in seen.values()):
        sys.exit("perf could not count the calls")
    thousands = row["rate"] * SAMPLED_SECONDS / 1000
    each = [sum(int(seen[call]) for call in calls) / thousands for calls in KINDS.values()]
    return [row["server_cpu_us"], *each]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--only", choices=RIVALS, action="append")
    parser.add_argument("--scratch", default="/var/tmp", metavar="DIR", help="on a real disk")
    args = parser.parse_args()
    end_servers_on_sigterm()
    print("| calls for 1,000 | CPU, us each | " + " | ".join(KINDS) + " |")
    print("|---" * (len(KINDS) + 2) + "|")
    with tempfile.TemporaryDirectory(prefix="parley-calls-", dir=args.scratch) as scratch:
        for name in args.only or RIVALS:
            for server in [WORKLOADS[name].server, *RIVALS[name]]:
                figures = count(WORKLOADS[name]._replace(server=server), scratch)
                print(f"| {name}, {server} | " + " | ".join(f"{x:,.1f}" for x in figures) + " |",
                      flush=True)


if __name__ == "__main__":
    main()
