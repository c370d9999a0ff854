#!/usr/bin/env python3
"""Measures the node's CPU time for the traffic of apps: starts, and messages in JSON.

    tools/bench/apps.py                          all workloads, some minutes
    tools/bench/apps.py --against OTHER/bin      at the same time as another build
    tools/bench/apps.py --against build/bin --option=--no-io-uring     the effect of an option
    tools/bench/apps.py --only start --runs 5

Each run has fresh nodes on the first core, and their clients on the last. Figures are medians, and
a ratio is the median of the runs' ratios. docs/internals/performance.md describes the workloads.
"""
import argparse
import os
import resource
import statistics
from collections.abc import Callable

import packages
from paired import Build, Side, run_together
from programs import built

packages.restart_with_python_packages()

import app_sdk  # noqa: E402
from app_cores import empty_on_96_cores, json_on_16_cores  # noqa: E402
from app_heap import heap, heap_with_chats  # noqa: E402
from app_lists import long_list  # noqa: E402
from app_loads import Figures, Size, backend_sends, of_swarm, starts, with_everything  # noqa: E402

CORES = sorted(os.sched_getaffinity(0))
PER_CHAT = 256  # Messages. Fewer would hide the cost of indexing, ingestions and compactions.
QUICK = Size(online=20, members=10, starters=6, seconds=1, long_list=300)
WORKLOADS: dict[str, Callable[[Side, Size], Figures]] = {
    "sdk-turns": app_sdk.turns,
    "sdk-all": app_sdk.turns_with_everything,
    "sdk-room": app_sdk.room,
    "sdk-start": app_sdk.start_with_cache,
    "start": starts,
    "long-list": long_list,
    "capnp": lambda side, x: of_swarm(side, x, "--users", x.online),
    "json": lambda side, x: of_swarm(side, x, "--users", x.online, "--in-json"),
    "paced": lambda side, x: of_swarm(side, x, "--users", x.members, "--in-json", "--rate", 1000),
    "lone": lambda side, x: of_swarm(side, x._replace(seconds=3 * x.seconds), "--users", x.online,
                                     "--in-json", "--rate", 1000),
    "room": lambda side, x: of_swarm(side, x, "--scenario", "rooms", "--users", x.members,
                                     "--room-size", x.members, "--publishers", 4, "--in-json"),
    "cluster": lambda side, x: of_swarm(side, x, "--users", x.members, "--in-json", node_count=3),
    "lone-nodes": lambda side, x: of_swarm(side, x, "--users", x.members, "--in-json",
                                           "--rate", 200, node_count=3),
    "backend": backend_sends,
    "everything": lambda side, x: with_everything(side, x.members, PER_CHAT),
    "lone-all": lambda side, x: with_everything(side, 2 * x.members, 3, 800 * x.seconds),
    "heap": heap,
    "heap-chats": heap_with_chats,
    "16-cores": json_on_16_cores,
    "96-cores": empty_on_96_cores,
}


def measure(workload: str, size: Size, builds: list[Build]) -> list[Figures]:
    return run_together(builds, CORES[0], lambda side: WORKLOADS[workload](side, size))


def report(workload: str, runs: list[list[Figures]]) -> None:
    """Each run has the figures of this build, and perhaps those of the other."""
    for name in runs[0][0]:
        line = f"{workload:12}{name:20}"
        for of_build in zip(*runs):
            line += f"{statistics.median(x[name] for x in of_build):12,.1f}"
        if len(runs[0]) == 2:
            ratios = [x[name] / y[name] for x, y in runs]
            line += f"{statistics.median(ratios):8.2f} ({min(ratios):.2f} to {max(ratios):.2f})"
        print(line, flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--only", action="append", choices=WORKLOADS)
    parser.add_argument("--against", metavar="DIR")
    parser.add_argument("--option", action="append", default=[], help="of this build's parleyd")
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--quick", action="store_true", help="a trial with few users")
    args = parser.parse_args()
    if args.runs < 1:
        parser.error("--runs must be at least 1")
    if args.against and not os.path.isfile(f"{args.against}/parleyd"):
        parser.error(f"--against: {args.against} has no parleyd")
    for program in "parleyd", "parleyctl", "parley-swarm":
        built(program)
    if set(args.only or WORKLOADS) & {"backend", "everything", "lone-all"}:
        built("bench-apps")
    _, most_files = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most_files, most_files))
    os.sched_setaffinity(0, CORES[-1:])
    builds = [Build(None, args.option)] + ([Build(args.against, [])] if args.against else [])
    print(f"{'this build':>44}" + (f"{'the other':>12}{'ratio':>8}" if args.against else ""))
    for workload in args.only or WORKLOADS:
        report(workload, [measure(workload, QUICK if args.quick else Size(), builds)
                          for _ in range(args.runs)])


if __name__ == "__main__":
    main()
