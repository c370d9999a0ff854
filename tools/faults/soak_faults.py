"""The faults of the soak test. Each hits one node of three, and lasts as long as its block.

An exception leaves the fault in place, because the test then kills all nodes.
"""
import contextlib
import os
import pathlib
import random
import re
import signal
import subprocess
import sys
from collections.abc import Callable, Iterator
from typing import NamedTuple

from cluster import fake_clock
from nodes import BAD_DISK, Node
from soak_cluster import PATIENCE, Cluster

LOSS_PERCENT = 10
SLOW_SYNC_MS = 200  # Too fast for the node to hand over its groups.
LONGEST_HANG = 40  # Seconds. A node exits if its disk hangs for a minute.
CLOCK_AHEAD = 86400  # Seconds. By such a clock, retention would delete every message.
DRAIN_STATUSES = (0, 3)  # 3: the handover took more than five seconds.

Block = contextlib.AbstractContextManager[None]


def prepare_disk(node: Node) -> None:
    """Call it before the node starts."""
    node.environment = {"LD_PRELOAD": BAD_DISK, "BAD_DISK_SYNC_MS": str(SLOW_SYNC_MS),
                        "BAD_DISK_SLOW_WHILE": f"{node.data}.slow",
                        "BAD_DISK_HANGS_WHILE": f"{node.data}.hung"}


# -- links --------------------------------------------------------------------------------------

def port(node: Node) -> str:
    return node.peers.split(":")[1]


@contextlib.contextmanager
def dropping(directions: list[tuple[Node, Node]], percent: int = 100) -> Iterator[None]:
    """Drops packets from one node to another as they arrive, so that the sender gets no error.

    Either node may have dialed. The connection's mark is the group, and so the number, of that one.
    """
    ports = ", ".join({port(x) for direction in directions for x in direction})
    drop = f"numgen random mod 100 <= {percent - 1} counter drop"
    rules = "".join(f"ct mark {source.number} tcp dport {port(target)} {drop}\n"
                    f"ct mark {target.number} tcp sport {port(source)} {drop}\n"
                    for source, target in directions)
    subprocess.run(["nft", "-f", "-"], text=True, check=True, input=f"""table ip faults {{
        chain sent {{
            type filter hook output priority 0
            tcp dport {{ {ports} }} ct mark set meta skgid map {{ 1 : 1, 2 : 2, 3 : 3 }}
        }}
        chain received {{
            type filter hook input priority 0
            {rules}
        }}
    }}""")
    yield
    counters = subprocess.check_output(["nft", "list", "table", "ip", "faults"], text=True)
    if not re.search(r"packets [1-9]", counters):
        sys.exit("the packet filter has dropped nothing")
    subprocess.run(["nft", "delete", "table", "ip", "faults"], check=True)


def broken_link(node: Node, others: list[Node]) -> Block:
    return dropping([(node, others[0]), (others[0], node)])


def one_way_links(node: Node, others: list[Node]) -> Block:
    """The node's packets reach the others, but theirs do not reach it."""
    return dropping([(x, node) for x in others])


def packet_loss(node: Node, others: list[Node]) -> Block:
    return dropping([(x, node) for x in others] + [(node, x) for x in others], LOSS_PERCENT)


# -- disks --------------------------------------------------------------------------------------

@contextlib.contextmanager
def existing(path: str) -> Iterator[None]:
    pathlib.Path(path).touch()
    yield
    os.unlink(path)


def slow_disk(node: Node, _: list[Node]) -> Block:
    return existing(node.environment["BAD_DISK_SLOW_WHILE"])


def hung_disk(node: Node, _: list[Node]) -> Block:
    return existing(node.environment["BAD_DISK_HANGS_WHILE"])


# -- processes ----------------------------------------------------------------------------------

@contextlib.contextmanager
def stopped(node: Node, _: list[Node]) -> Iterator[None]:
    node.process.send_signal(signal.SIGSTOP)
    yield
    node.process.send_signal(signal.SIGCONT)


@contextlib.contextmanager
def killed(node: Node, _: list[Node]) -> Iterator[None]:
    node.kill()
    yield
    node.start()


def restart(node: Node, environment: dict[str, str]) -> None:
    if node.process.poll() is not None:
        sys.exit(f"node {node.number} has exited by itself, with status {node.process.poll()}")
    node.process.terminate()
    if (status := node.process.wait(PATIENCE)) not in DRAIN_STATUSES:
        sys.exit(f"node {node.number} has drained with status {status}")
    node.environment = environment
    node.start()


@contextlib.contextmanager
def wrong_clock(node: Node, _: list[Node]) -> Iterator[None]:
    """libfaketime does not work with jemalloc, so the node has it only during this fault."""
    usual = node.environment
    restart(node, {"LD_PRELOAD": f"{fake_clock()}:libtcmalloc_minimal.so.4",
                   "FAKETIME": f"+{CLOCK_AHEAD}", "FAKETIME_DONT_FAKE_MONOTONIC": "1",
                   "FAKETIME_FORCE_MONOTONIC_FIX": "0"})
    yield
    restart(node, usual)


# -- the schedule -------------------------------------------------------------------------------

class Fault(NamedTuple):
    apply: Callable[[Node, list[Node]], Block]
    restarts: bool = False
    longest: float = PATIENCE  # Seconds.


FAULTS = {
    "broken-link": Fault(broken_link),
    "one-way-links": Fault(one_way_links),
    "packet-loss": Fault(packet_loss),
    "slow-disk": Fault(slow_disk),
    "hung-disk": Fault(hung_disk, longest=LONGEST_HANG),
    "stopped": Fault(stopped),
    "killed": Fault(killed, restarts=True),
    "wrong-clock": Fault(wrong_clock, restarts=True),
}


def schedule(cluster: Cluster, names: list[str], count: int,
             seed: int) -> Iterator[tuple[str, Node, list[Node]]]:
    """Yields a fault, its node and the other nodes. All faults occur before one is repeated."""
    draw = random.Random(seed)
    for name in [x for _ in range(count) for x in draw.sample(names, len(names))][:count]:
        node = cluster.restarted if FAULTS[name].restarts else draw.choice(cluster.nodes)
        yield name, node, draw.sample([x for x in cluster.nodes if x is not node], 2)
