"""Nodes on loopback, for what is measured here."""
import atexit
import json
import os
import re
import signal
import subprocess
import sys
import time
from collections.abc import Callable
from typing import Any, TypeVar

from programs import ROOT, built
from reserved_ports import free_port

BAD_DISK = os.path.join(ROOT, "build", "lib", "bad_disk.so")
PATIENCE = 60  # Seconds.
# A user of a benchmark does what a thousand people do. Earlier builds know no limit.
UNBOUNDED = os.environ.get("PARLEY_UNBOUNDED", "--user-rate 0").split()
TICKS = os.sysconf("SC_CLK_TCK")

T = TypeVar("T")


class Node:
    environment: dict[str, str] = {}  # What they have besides ours.

    def __init__(self, directory: str, number: int, programs: str | None = None,
                 core: int | None = None) -> None:
        """`programs` is the folder of another build."""
        self.parleyd, self.parleyctl = (os.path.join(programs, x) if programs else built(x)
                                        for x in ("parleyd", "parleyctl"))
        self.pinned = [] if core is None else ["taskset", "-c", str(core)]
        self.directory = directory
        self.number = number
        self.data = os.path.join(directory, f"data{number}")
        self.clients, self.admin, self.peers = (f"127.0.0.1:{free_port()}" for _ in range(3))
        self.options: tuple[str, ...] = ()
        self.fixed_options: list[str] = []  # For every start.
        self.started: subprocess.Popen[str] | None = None

    @property
    def process(self) -> subprocess.Popen[str]:
        """Of a node that was started."""
        assert self.started
        return self.started

    def start(self, *options: str) -> None:
        """With other options than before, if there are any."""
        self.options = options or self.options
        with open(os.path.join(self.directory, f"log{self.number}"), "ab") as log:
            self.started = subprocess.Popen(
                [*self.pinned, self.parleyd, "--data-dir", self.data, "--listen", self.clients,
                 "--admin-listen", self.admin, *UNBOUNDED, *self.fixed_options, *self.options],
                stdout=subprocess.PIPE, stderr=log, text=True,
                env={**os.environ, **self.environment})
        assert self.process.stdout
        for line in self.process.stdout:
            if "parleyctl" in line:
                return
        with open(log.name) as said:
            sys.exit(f"node {self.number} does not start: {said.read()[-500:]}")

    def end(self) -> float:
        """Drains; the seconds that it took."""
        began = time.time()
        self.process.send_signal(signal.SIGTERM)
        if self.process.wait() != 0:
            sys.exit(f"node {self.number} left something behind")
        return time.time() - began

    def kill(self) -> None:
        if self.started:
            self.started.kill()
            self.started.wait()

    def cpu(self) -> float:
        """Seconds that it took of all cores, user and system."""
        with open(f"/proc/{self.process.pid}/stat") as file:
            fields = file.read().rsplit(")", 1)[1].split()
        return (int(fields[11]) + int(fields[12])) / TICKS

    def cpu_microseconds(self) -> float:
        """More exact than the ticks in /proc. The clock's id is that of clock_getcpuclockid(3)."""
        return time.clock_gettime((~self.process.pid << 3) | 2) * 1e6

    def open_files(self) -> int:
        """Connections are files, too."""
        return len(os.listdir(f"/proc/{self.process.pid}/fd"))

    def memory_mib(self, what: str = "VmRSS") -> float:
        """As /proc/PID/status has it."""
        with open(f"/proc/{self.process.pid}/status") as file:
            known = re.search(rf"^{what}:\s+(\d+)", file.read(), re.MULTILINE)
        if not known:
            sys.exit(f"node {self.number} has ended; see {self.directory}")
        return int(known[1]) / 1024

    def ctl(self, *words: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            [self.parleyctl, "--node", self.admin, "--key-file",
             os.path.join(self.data, "admin.key"), *words],
            stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True, check=False)

    def status(self) -> dict[str, Any] | None:
        """What it knows of the cluster; nothing while it does not answer."""
        answer = self.ctl("cluster", "status", "--json")
        return json.loads(answer.stdout) if answer.returncode == 0 else None

    def sees_three_voters_everywhere(self) -> bool:
        status = self.status()
        return status is not None and status["nobody"] == 0 and all(
            len(x["voters"]) == 3 and sorted(x["voters"]) == sorted(x["wanted"])
            and not x["others"] for x in status["groups"])

    def is_led_as_wanted(self) -> bool:
        """Whether every group is led by who shall lead it first."""
        status = self.status()
        return status is not None and status["nobody"] == 0 and all(
            x["leader"] == x["wanted"][0] for x in status["groups"])


def pin(process: subprocess.Popen[str], core: int) -> None:
    """All its threads; those that come later follow the one that starts them."""
    for thread in os.listdir(f"/proc/{process.pid}/task"):
        os.sched_setaffinity(int(thread), {core})


def peerload(node: Node, core: int | str, *words: str | float) -> dict[str, Any]:
    """What the generator on this core saw; ends the program if it failed."""
    command = ["taskset", "-c", str(core), built("peerload"), "--protocol", "parley",
               "--connect", node.clients, "--service-token",
               os.path.join(node.data, "service.token"), "--pid", str(node.process.pid),
               *map(str, words)]
    done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True,
                          check=False)
    if not done.stdout.strip():
        sys.exit(f"the generator ended: {done.stderr.strip()}")
    result = json.loads(done.stdout.splitlines()[-1])
    if result["error"] or result["failed_connections"]:
        sys.exit(f"the generator failed: {result['error']}")
    return result


def write_key(directory: str) -> str:
    key = os.path.join(directory, "key")
    with open(key, "w") as file:
        file.write("5" * 64 + "\n")
    return key


def found(nodes: list[Node], *options: str) -> None:
    """Starts them as one cluster."""
    key = write_key(nodes[0].directory)
    addresses = ",".join(f"{x.number}={x.peers}" for x in nodes)
    for x in nodes:
        x.start("--node", str(x.number), "--nodes", addresses, "--cluster-key", key, *options)


def swarm(nodes: list[Node], *options: str, directory: str = "",
          scheme: str = "") -> tuple[subprocess.Popen[bytes], str]:
    """A swarm at all nodes, and the file of what its clients saw. It ends with this program.

    Swarms that run side by side need a `directory` each. `scheme` may be ws:// or wss://.
    """
    directory = directory or nodes[0].directory
    result = os.path.join(directory, "result")
    with open(os.path.join(directory, "swarm"), "wb") as log:
        process = subprocess.Popen(
            [built("parley-swarm"), "--connect", scheme + ",".join(x.clients for x in nodes),
             "--service-token", os.path.join(nodes[0].data, "service.token"), "--json", result,
             *options],
            stdout=log, stderr=log)
    atexit.register(process.kill)
    return process, result


def wait_for(fact: Callable[[], T | None], what: str) -> T:
    """What is true of it, once something is."""
    until = time.time() + PATIENCE
    while not (seen := fact()):
        if time.time() > until:
            sys.exit(f"waited too long for {what}")
        time.sleep(0.05)
    return seen
