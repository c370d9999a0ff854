"""A swarm of the soak test. Its bots use JSON over a WebSocket with TLS, as the SDK does."""
import contextlib
import json
import pathlib
import re
import signal
import subprocess
import sys
from typing import Any

from nodes import swarm
from soak_cluster import Cluster, eventually

PROGRESS = re.compile(r"^\d+ s load .* (\d+) acked/s .* (\d+) faults$", re.MULTILINE)
DRAIN_SECONDS = 300  # A busy machine needs minutes for the backlog of a burst.


class Swarm:
    def __init__(self, cluster: Cluster, name: str, cleanup: contextlib.ExitStack,
                 *options: object) -> None:
        """Returns when the load has begun."""
        self.name = name
        directory = pathlib.Path(cluster.directory, "swarms", name)
        directory.mkdir(parents=True)
        self.log = directory / "swarm"
        self.process, self.result = swarm(
            cluster.nodes, "--tls-ca", cluster.certificate, "--in-json", "--tag", name,
            "--drain-seconds", str(DRAIN_SECONDS), *map(str, options),
            directory=str(directory), scheme="wss://")
        cleanup.callback(self.process.wait)
        cleanup.callback(self.process.kill)
        eventually(lambda: self.process.poll() is not None or self.acknowledged(),
                   f"the swarm {name} to begin")

    def acknowledged(self) -> list[int]:
        """Returns the messages of each second of the load so far."""
        return [int(x[0]) for x in PROGRESS.findall(self.log.read_text())]

    def check(self) -> None:
        """Finds duplicated, reordered and forged messages. Losses show only in `finish`."""
        if self.process.poll() is not None:
            sys.exit(f"the swarm {self.name} has ended early; see {self.log}")
        if any(int(x[1]) for x in PROGRESS.findall(self.log.read_text())):
            self.end_load()
            self.finish()

    def end_load(self) -> None:
        self.process.send_signal(signal.SIGUSR1)

    def finish(self, load_seconds: float = 0) -> dict[str, Any]:
        """Waits for the checker, and returns its result. Exits if a guarantee was violated."""
        try:
            status = self.process.wait(load_seconds + 3 * DRAIN_SECONDS)
        except subprocess.TimeoutExpired:
            sys.exit(f"the swarm {self.name} does not end; see {self.log}")
        if status != 0:
            last_lines = "\n".join(self.log.read_text().splitlines()[-12:])
            sys.exit(f"the swarm {self.name} has failed with status {status}:\n{last_lines}")
        result = json.loads(pathlib.Path(self.result).read_text())
        return {x: result[x] for x in result if x not in ("series", "latency_bars")}
