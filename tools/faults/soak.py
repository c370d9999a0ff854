#!/usr/bin/env python3
"""Three nodes with all features on, under gray faults and bursts of overload.

    sudo tools/faults/soak.py --hours 1 --out soak
    sudo tools/faults/soak.py --minutes 1 --stretches 2 --fault hung-disk --out /tmp/soak

Two swarms run from start to end: pairs that make the SDK's requests, and the watchers of a room.
Each stretch adds a small swarm of the scenario mixed, and keeps one node under a fault for a
third of its time. Every second stretch begins with a burst of messages, during which the nodes
get little CPU. Messages are kept for two minutes longer than a stretch lasts.

The run fails if
- a swarm's checker finds a violation, or a swarm does not drain;
- the pairs or any of 128 probing chats get no acknowledgement while a fault is in place;
- the probes' messages do not reach the push provider and the webhook, or that gets events.lost;
- a node exits by itself, or does not lead groups again after a fault;
- memory or disk use does not level off. That is judged only in runs of 45 minutes or more.

The swarms of stretches and bursts have new accounts. The test deletes their conversations after
the retention period. Their accounts stay, and count as growth.

OUT gets soak.md with the tables, soak.jsonl with the swarms' results, samples.jsonl, and all logs.
The nodes' data stays only after a failure. The test needs root, for a network namespace, and
build/lib/bad_disk.so. It installs the Debian packages that it lacks.
"""
import argparse
import contextlib
import json
import os
import signal
import sys
import tempfile
import time
from typing import Any

sys.path.append(os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "bench"))
import packages  # noqa: E402
from cpu_share import cpu_share  # noqa: E402
from nodes import BAD_DISK, Node  # noqa: E402
from soak_cluster import PATIENCE, Cluster  # noqa: E402
from soak_faults import FAULTS, prepare_disk, schedule  # noqa: E402
from soak_growth import KINDS, RULE, Growth  # noqa: E402
from soak_probes import Probes, Unanswered  # noqa: E402
from soak_swarm import Swarm  # noqa: E402

PACKAGES = ["faketime", "iproute2", "libtcmalloc-minimal4", "nftables", "nginx-light"]
FOREVER = 10**7  # Seconds. A signal ends the load.
WATCHERS = ("--scenario", "watchers", "--users", 54, "--room-size", 4, "--rate", 3)
MIXED = ("--scenario", "mixed", "--users", 20, "--room-size", 6, "--rate", 10)
BURST_SECONDS = 6
BURST_SHARE = 0.1  # Of a core for each node. One swarm cannot overload nodes that have more.
BURST = ("--users", 200, "--open-loop", "--rate", 8000, "--seconds", BURST_SECONDS, "--size", 32)
COLUMNS = ("stretch", "fault", "node", "pairs' messages in it", "probes s", "overloaded",
           "webhook events", "pushes", *(f"{x} MiB" for x in KINDS))


class Soak:
    def __init__(self, given: argparse.Namespace, cleanup: contextlib.ExitStack) -> None:
        self.cleanup = cleanup
        self.seconds = given.minutes * 60  # Of a stretch.
        # The checker of `mixed` reads all messages of its stretch at the end.
        self.retention = round(self.seconds + PATIENCE)
        self.cluster = Cluster(given.out, cleanup)
        for node in self.cluster.nodes:
            prepare_disk(node)
        self.cluster.start(self.retention)
        self.growth = Growth(self.cluster, cleanup)
        self.probes = Probes(self.cluster)
        self.pairs = self.swarm("pairs", "--as-apps", "--users", given.users, "--rate", given.rate,
                                "--seconds", FOREVER)
        self.watchers = self.swarm("watchers", *WATCHERS, "--api-key", self.cluster.api_key,
                                   "--seconds", FOREVER)
        self.refusals: list[int] = []  # Of each burst.

    def swarm(self, name: str, *options: object) -> Swarm:
        return Swarm(self.cluster, name, self.cleanup, *options)

    def finish(self, swarm: Swarm, load_seconds: float = 0) -> dict[str, Any]:
        result = swarm.finish(load_seconds)
        with open(f"{self.cluster.directory}/soak.jsonl", "a") as ledger:
            print(json.dumps({"swarm": swarm.name, **result}), file=ledger)
        return result

    def report(self, line: str) -> None:
        print(line, flush=True)
        with open(f"{self.cluster.directory}/soak.md", "a") as file:
            print(line, file=file)

    def report_row(self, *cells: object) -> None:
        self.report("| " + " | ".join(map(str, cells)) + " |")

    def report_header(self, *names: str) -> None:
        self.report_row(*names)
        self.report_row(*["---"] * len(names))

    def burst(self, number: int) -> int:
        burst = self.swarm(f"burst{number}", *BURST)
        with contextlib.ExitStack() as limits:
            for node in self.cluster.nodes:
                limits.enter_context(cpu_share(node.process.pid, BURST_SHARE))
            time.sleep(BURST_SECONDS)
        result = self.finish(burst)
        self.refusals.append(result["errors"].get("overloaded", 0))
        self.cluster.wait_until_whole()
        return self.refusals[-1]

    def probe(self, nodes: list[Node], seconds: float, longest: float) -> tuple[int, float]:
        """Returns the pairs' messages after a third of the time, and the probes' seconds."""
        began = time.monotonic()
        time.sleep(seconds / 3)
        before = len(self.pairs.acknowledged())
        self.probes.write_everywhere(nodes, until=began + longest)
        probed = time.monotonic() - began - seconds / 3
        time.sleep(max(0, began + seconds - time.monotonic()))
        while not (acknowledged := sum(self.pairs.acknowledged()[before:])):
            if time.monotonic() > began + longest:
                raise Unanswered("the pairs got no acknowledgement")
            time.sleep(1)
        return acknowledged, probed

    def hold_fault(self, name: str, node: Node, others: list[Node]) -> tuple[int, float]:
        """A fault that must end soon gets several attempts, because the machine may be busy."""
        fault = FAULTS[name]
        for _ in range(round(PATIENCE / fault.longest)):
            with fault.apply(node, others):
                try:
                    return self.probe(others, min(self.seconds / 3, fault.longest), fault.longest)
                except Unanswered as problem:
                    print(f"during {name}: {problem}", file=sys.stderr)
            self.cluster.wait_until_whole()
        sys.exit(f"the cluster has not acknowledged messages during {name}")

    def stretch(self, number: int, fault: str, node: Node, others: list[Node]) -> None:
        overloaded = self.burst(number) if number % 2 == 0 else ""
        mixed = self.swarm(f"mixed{number}", *MIXED, "--seconds", self.seconds)
        time.sleep(self.seconds / 10)
        self.cluster.check_running()
        acknowledged, probed = self.hold_fault(fault, node, others)
        self.cluster.wait_until_whole()
        self.probes.wait_for_events()
        self.finish(mixed, self.seconds)
        self.pairs.check()
        self.watchers.check()
        self.cluster.receiver.check()
        self.probes.delete_abandoned_conversations(self.retention)
        self.cluster.check_running()
        self.report_row(number, fault, node.number, acknowledged, f"{probed:.1f}", overloaded,
                        self.cluster.receiver.events, self.cluster.provider.count(),
                        *map(self.growth.latest, KINDS))

    def conclude(self) -> None:
        self.report("")
        for swarm in self.pairs, self.watchers:
            swarm.end_load()
            x = self.finish(swarm)
            self.report(f"- {swarm.name}: {x['acked']:,} messages and {x['delivered']:,} "
                        f"deliveries; none lost, missing, duplicated, reordered or forged.")
        self.cluster.check_running()
        self.cluster.receiver.check()
        self.report(f"- {sum(map(bool, self.refusals))} of {len(self.refusals)} bursts caused "
                    f"`overloaded` refusals." + ("" if any(self.refusals) else
                                                 " This run has not tested overload."))
        self.report(f"\n{RULE}\n")
        self.report_header("node", "MiB of", "first third", "middle third", "last third", "verdict")
        trends = self.growth.trends(self.retention)
        for trend in trends:
            self.report_row(trend.node, trend.kind, *map(round, trend.thirds), trend.verdict)
        if any(x.verdict == "grows" for x in trends):
            sys.exit("memory or disk use does not level off")


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--hours", type=float, help="of all stretches; overrides --stretches")
    parser.add_argument("--minutes", type=float, default=3, help="of a stretch")
    parser.add_argument("--stretches", type=int, default=20)
    parser.add_argument("--users", type=int, default=200, help="of the pairs")
    parser.add_argument("--rate", type=int, default=50, help="the pairs' messages a second")
    parser.add_argument("--seed", type=int, default=1, help="selects the faults and their nodes")
    parser.add_argument("--fault", choices=FAULTS, action="append", help="draw from these only")
    parser.add_argument("--out", required=True, type=os.path.abspath, help="a new directory")
    given = parser.parse_args()
    if given.hours:
        given.stretches = max(1, round(given.hours * 60 / given.minutes))
    if os.geteuid() != 0:
        parser.error("it needs root, for a network namespace")
    if not os.path.exists(BAD_DISK):
        parser.error(f"{BAD_DISK} is missing: run tools/build --target bad_disk")
    if os.path.exists(given.out):
        parser.error(f"{given.out} exists already")
    return given


def main() -> None:
    packages.restart_with_python_packages()  # The Python of Debian 12 lacks os.unshare.
    given = parse_options()
    packages.install(PACKAGES, services=["nftables", "nginx"])
    os.makedirs(given.out)
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("terminated"))
    with contextlib.ExitStack() as cleanup:
        # A swarm that is killed leaves its temporary files behind.
        os.environ["TMPDIR"] = cleanup.enter_context(tempfile.TemporaryDirectory(dir=given.out))
        soak = Soak(given, cleanup)
        soak.report_header(*COLUMNS)
        faults = schedule(soak.cluster, given.fault or list(FAULTS), given.stretches, given.seed)
        for number, (fault, node, others) in enumerate(faults, 1):
            try:
                soak.stretch(number, fault, node, others)
            except SystemExit:
                soak.report(f"\nStretch {number} has failed, with {fault} on node {node.number}.")
                raise
        soak.conclude()
    soak.cluster.remove_data()


if __name__ == "__main__":
    main()
