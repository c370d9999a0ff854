"""Samples the nodes' memory and disk use, and judges whether they level off."""
import contextlib
import json
import os
import statistics
import threading
import time
from typing import NamedTuple

from nodes import Node
from soak_cluster import Cluster

SAMPLE_EVERY = 5  # Seconds.
MOST_GROWTH = 0.1
SLACK_MIB = 16  # Logs, memory tables and compactions come and go in steps of about this size.
SHORTEST_RUN = 45 * 60  # Seconds. Raft's logs and the caches fill in the first third of it.
RETENTIONS_PER_RUN = 9  # At least, so that the first third also covers the retention period.
KINDS = ("memory", "store", "files")
RULE = (f"A figure levels off if its median in the last third of the run is at most "
        f"{MOST_GROWTH:.0%} plus {SLACK_MIB} MiB above its median in the middle third.")


class Sample(NamedTuple):
    second: int
    node: int
    memory: float  # MiB of anonymous memory.
    store: float  # MiB of the data directory, without users' files.
    files: float  # MiB of users' files.
    descriptors: int


class Trend(NamedTuple):
    node: int
    kind: str
    thirds: list[float]  # Medians in MiB.
    verdict: str


def mib_in(directory: str) -> float:
    total = 0
    for where, _, names in os.walk(directory):
        for name in names:
            with contextlib.suppress(FileNotFoundError):
                total += os.path.getsize(os.path.join(where, name))
    return total / 2**20


def sample(node: Node, second: int) -> Sample:
    files = mib_in(f"{node.data}/files")
    return Sample(second, node.number, round(node.memory_mib("RssAnon"), 1),
                  round(mib_in(node.data) - files, 1), round(files, 1), node.open_files())


def levels_off(middle: float, last: float) -> bool:
    return last <= middle * (1 + MOST_GROWTH) + SLACK_MIB


class Growth:
    def __init__(self, cluster: Cluster, cleanup: contextlib.ExitStack) -> None:
        self.cluster = cluster
        self.samples: list[Sample] = []
        self.is_over = threading.Event()
        thread = threading.Thread(target=self.watch)
        thread.start()
        cleanup.callback(thread.join)
        cleanup.callback(self.is_over.set)

    def watch(self) -> None:
        began = time.monotonic()
        with open(f"{self.cluster.directory}/samples.jsonl", "w", buffering=1) as file:
            while not self.is_over.wait(SAMPLE_EVERY):
                for node in self.cluster.nodes:
                    with contextlib.suppress(OSError, SystemExit):  # The node is down.
                        self.samples.append(sample(node, round(time.monotonic() - began)))
                        print(json.dumps(self.samples[-1]._asdict()), file=file)

    def latest(self, kind: str) -> str:
        """Returns the figure of each node."""
        last = {x.node: getattr(x, kind) for x in self.samples}
        return "/".join(f"{last[x]:.0f}" for x in sorted(last))

    def trends(self, retention: float) -> list[Trend]:
        seconds = self.samples[-1].second + 1
        trends = []
        for node in self.cluster.nodes:
            thirds = [[x for x in self.samples if x.node == node.number
                       and 3 * x.second // seconds == third] for third in range(3)]
            for kind in KINDS:
                medians = [statistics.median([getattr(x, kind) for x in third] or [0])
                           for third in thirds]
                if seconds < max(SHORTEST_RUN, RETENTIONS_PER_RUN * retention):
                    verdict = "not judged: the run is too short"
                elif kind == "memory" and node is self.cluster.restarted:
                    verdict = "not judged: faults restart this node"
                else:
                    verdict = "levels off" if levels_off(*medians[1:]) else "grows"
                trends.append(Trend(node.number, kind, medians, verdict))
        return trends
