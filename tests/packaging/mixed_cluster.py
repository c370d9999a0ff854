#!/usr/bin/python3
"""A node of another architecture joins two of this build, and loses nothing: mixed_cluster.py BIN

BIN has its programs. arm64.sh runs this, with tools/bench in PYTHONPATH.
"""
import contextlib
import json
import re
import shutil
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

from nodes import Node, found, swarm, wait_for, write_key


def join(new: Node, members: list[Node]) -> None:
    addresses = ",".join(f"{x.number}={x.peers}" for x in [*members, new])
    new.start("--node", str(new.number), "--nodes", addresses, "--join",
              "--cluster-key", write_key(new.directory))
    wait_for(members[0].is_led_as_wanted, "the cluster")
    members[0].ctl("cluster", "join", f"{new.number}={new.peers}").check_returncode()


def settle(nodes: list[Node]) -> None:
    for x in nodes:
        wait_for(x.sees_three_voters_everywhere, "three voters in all groups")
    wait_for(nodes[0].is_led_as_wanted, "each node to lead its groups")


@contextlib.contextmanager
def checked_load(nodes: list[Node], title: str) -> Iterator[None]:
    clients, result = swarm(nodes, "--scenario", "mixed", "--users", "24", "--room-size", "6",
                            "--rate", "50", "--seconds", "20")
    log = Path(nodes[0].directory, "swarm")
    wait_for(lambda: " s load" in log.read_text() or clients.poll() is not None, "the load")
    yield
    if clients.wait() != 0:
        sys.exit(f"{title}: {log.read_text()}")
    seen = json.loads(Path(result).read_text())
    print(f"{title}:", ", ".join(f"{seen[x]} {x}" for x in
                                 ("acked", "lost", "duplicated", "reordered")), flush=True)
    if not (seen["acked"] and seen["drained"]):
        sys.exit(f"{title}: the clients did not finish")


def main() -> None:
    directory = tempfile.mkdtemp(prefix="parley-mixed-")
    print(f"A failure leaves its logs in {directory}", flush=True)
    Node.environment = {"PARLEY_HTTP_LISTEN": "none"}
    first, second, foreign = Node(directory, 1), Node(directory, 2), Node(directory, 3, sys.argv[1])
    nodes = [first, second, foreign]
    try:
        found([first])
        join(second, [first])
        with checked_load([first, second], "it joins"):
            join(foreign, [first, second])
        settle(nodes)
        with checked_load(nodes, "the majority needs both architectures"):
            second.kill()
        second.start()
        settle(nodes)
        with checked_load(nodes, "it is killed"):
            foreign.kill()
        second.kill()
        second.parleyd, foreign.parleyd = foreign.parleyd, second.parleyd
        second.start()
        foreign.start()
        settle(nodes)
        with checked_load(nodes, "each has the other's store"):
            first.kill()
    finally:
        for x in nodes:
            x.kill()
    for log in Path(directory).glob("log*"):
        if re.search("event=(frame-refused|refused-by)(?!.*let it join)", log.read_text()):
            sys.exit(f"one node refused another: see {log}")
    shutil.rmtree(directory)


if __name__ == "__main__":
    main()
