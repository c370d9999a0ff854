"""Runs the steps of bench-scale (tests/instructions/scale) on the store of a stopped node."""
import subprocess
import time

from nodes import Node
from programs import built

Figures = dict[str, float]


def step(name: str, node: Node, users: int) -> Figures:
    done = subprocess.run([built("bench-scale"), name, node.data, str(users)],
                          stdout=subprocess.PIPE, text=True, check=True)
    lines = (x.split("\t") for x in done.stdout.splitlines() if "\t" in x)
    return {what: float(value) for what, value in lines}


def finish_compactions(node: Node) -> None:
    node.start()
    before = -1.0
    while node.cpu() - before > 0.1:
        before = node.cpu()
        time.sleep(3)
    node.end()
