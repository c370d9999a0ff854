"""Runs a workload for several builds at the same time, with all their nodes on one core.

The speed of a shared machine changes from second to second. Builds that are measured in the same
seconds see the same speed, so the ratio of their CPU times stays stable.
"""
import contextlib
import pathlib
import re
import tempfile
import threading
import urllib.request
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import NamedTuple, TypeVar

from nodes import Node
from reserved_ports import free_port

T = TypeVar("T")


class Build(NamedTuple):
    programs: str | None  # The folder; None for this checkout.
    options: Sequence[str]  # Of parleyd.


class Side:
    """The nodes of one build. All sides call `wait_for_others` equally often."""

    def __init__(self, build: Build, core: int, directory: str, barrier: threading.Barrier) -> None:
        self.build, self.core, self.directory = build, core, directory
        self.wait_for_others = barrier.wait
        self.monitoring: dict[Node, str] = {}
        self.environment: dict[str, str] = {}  # Of the nodes that are added.

    def add_node(self) -> Node:
        node = Node(self.directory, len(self.monitoring) + 1, self.build.programs, self.core)
        self.monitoring[node] = f"127.0.0.1:{free_port()}"
        node.fixed_options = ["--http-listen", self.monitoring[node], *self.build.options]
        node.environment = dict(self.environment)
        return node

    def cpu_microseconds(self) -> float:
        return sum(x.cpu_microseconds() for x in self.monitoring)

    def thread_microseconds(self) -> dict[str, float]:
        result = {}
        for node in self.monitoring:
            for thread in pathlib.Path(f"/proc/{node.process.pid}/task").iterdir():
                with contextlib.suppress(OSError):  # It has ended.
                    result[thread.name] = int((thread / "schedstat").read_text().split()[0]) / 1000
        return result

    def deliveries(self) -> float:
        def of_node(address: str) -> float:
            with urllib.request.urlopen(f"http://{address}/metrics") as answer:
                text = answer.read().decode()
            return float(re.findall(r"^parley_messages_pushed_total (\S+)", text, re.MULTILINE)[0])
        return sum(map(of_node, self.monitoring.values()))

    def close(self) -> None:
        for node in self.monitoring:
            node.kill()


def run_together(builds: Sequence[Build], core: int, workload: Callable[[Side], T]) -> list[T]:
    def run(build: Build) -> T:
        try:
            with (tempfile.TemporaryDirectory(prefix="parley-bench-") as directory,
                  contextlib.closing(Side(build, core, directory, barrier)) as side):
                return workload(side)
        except BaseException as failure:
            failures.append(failure)
            barrier.abort()
            raise
    barrier = threading.Barrier(len(builds))
    failures: list[BaseException] = []
    with ThreadPoolExecutor(len(builds)) as pool:
        runs = [pool.submit(run, x) for x in builds]
    if failures:
        raise failures[0]  # The others only report the broken barrier.
    return [x.result() for x in runs]
