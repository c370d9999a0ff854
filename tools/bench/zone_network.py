"""Three zones, each a network namespace, with a slow wire between each two of them.

The namespaces have no names and no way out, and end with their last process. VDE's wirefilter
delays the packets, because not every kernel has netem.
"""
import contextlib
import ctypes
import itertools
import os
import subprocess
from collections.abc import Iterator
from typing import NamedTuple

from nodes import wait_for

ZONES = "abc"
ADDRESS = {zone: f"10.79.0.{number}" for number, zone in enumerate(ZONES, 1)}
CLONE_NEWNET = 0x40000000
LIBC = ctypes.CDLL(None, use_errno=True)


class Wires(NamedTuple):
    round_trips: tuple[int, int, int]  # Milliseconds: from a to b, from a to c, from b to c.
    jitter: int = 0  # Milliseconds more or less, in each direction.
    loss: float = 0  # Percent of the packets, in each direction.

    def __str__(self) -> str:
        times = "/".join(map(str, self.round_trips))
        return f"{times} ms" + (f" ±{self.jitter}, {self.loss:g}% loss" if self.loss else "")


def check(result: int) -> None:
    if result != 0:
        raise OSError(ctypes.get_errno(), "network namespaces need root")


def open_namespace() -> int:
    return os.open("/proc/thread-self/ns/net", os.O_RDONLY)


@contextlib.contextmanager
def returning() -> Iterator[None]:
    """Puts the thread back into its present namespace."""
    before = open_namespace()
    try:
        yield
    finally:
        check(LIBC.setns(before, CLONE_NEWNET))
        os.close(before)


class Network:
    def __init__(self, wires: Wires, directory: str, cleanup: contextlib.ExitStack) -> None:
        self.wires, self.directory, self.cleanup = wires, directory, cleanup
        self.namespaces: dict[str, int] = {}
        for zone in ZONES:
            self.add_zone(zone)
        for (left, right), round_trip in zip(itertools.combinations(ZONES, 2), wires.round_trips):
            self.add_wire(left, right, round_trip)

    @contextlib.contextmanager
    def inside(self, zone: str) -> Iterator[None]:
        """Sockets, threads and processes that this thread makes meanwhile stay in the zone."""
        with returning():
            check(LIBC.setns(self.namespaces[zone], CLONE_NEWNET))
            yield

    def run(self, zone: str, command: str) -> None:
        with self.inside(zone):
            subprocess.run(command.split(), check=True)

    def start(self, zone: str, *command: str) -> None:
        with self.inside(zone), open(f"{self.directory}/wires", "ab") as log:
            process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=log, stderr=log)
        self.cleanup.enter_context(process)
        self.cleanup.callback(process.kill)

    def add_zone(self, zone: str) -> None:
        with returning():
            check(LIBC.unshare(CLONE_NEWNET))
            self.namespaces[zone] = open_namespace()
        self.cleanup.callback(os.close, self.namespaces[zone])
        self.run(zone, "ip link set lo up")
        self.run(zone, "nft add table ip zone")
        self.run(zone, "nft add chain ip zone arriving { type filter hook input priority 0 ; }")

    def add_wire(self, left: str, right: str, round_trip: int) -> None:
        for here, there in (left, right), (right, left):
            self.run(here, f"ip tuntap add to-{there} mode tap")
            self.run(here, f"ip addr add {ADDRESS[here]} peer {ADDRESS[there]} dev to-{there}")
            self.run(here, f"ip link set to-{there} up")
        switch = f"{self.directory}/{left}{right}"
        self.start(left, "vde_switch", "--hub", "--tap", f"to-{right}", "--sock", switch)
        wait_for(lambda: os.path.exists(f"{switch}/ctl"), "vde_switch")
        self.start(right, "wirefilter", "-v", f"{switch}:tap://to-{left}",
                   "-d", f"{round_trip / 2}+{self.wires.jitter}", "-l", str(self.wires.loss))

    def silence(self, zone: str) -> None:
        """Drops packets where they arrive: those on their way too, and no sender gets an error."""
        for other in ZONES.replace(zone, ""):
            for here, there in (zone, other), (other, zone):
                self.run(here, f"nft add rule ip zone arriving ip saddr {ADDRESS[there]} drop")

    def change_routes(self, verb: str) -> None:
        """Without routes a dial fails at once, so nodes repeat it several times a second."""
        for here, there in itertools.permutations(ZONES, 2):
            self.run(here, f"ip route {verb} {ADDRESS[there]} dev to-{there}")

    def heal(self) -> None:
        for zone in ZONES:
            self.run(zone, "nft flush chain ip zone arriving")
