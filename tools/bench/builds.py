#!/usr/bin/env python3
"""This build's parleyd and another one in turns, under the same load, as a table in Markdown.

    tools/bench/builds.py OTHER/parleyd              five pairs of each row
    tools/bench/builds.py OTHER/parleyd --runs 9

The ratio is the median of this build's figure over the other's in each pair. The node has one core
and the generator the other. Bytes are those that the node wrote to files, at a pace at which the
store merges nothing yet.
"""
import argparse
import statistics
from collections.abc import Callable

from engine import ROOM, Node


def rate(scenario: str, figure: str, *extra: str) -> Callable[[Node], float]:
    return lambda node: float(node.run(scenario, 1000, 5, *extra, core=1)[figure])


def bytes_written(node: Node) -> float:
    acked = int(node.run("pairs", 100, 5, "--rate", "5000", core=1)["acked"])
    with open(f"/proc/{node.process.pid}/io", encoding="utf-8") as file:
        return next(int(x.split()[1]) for x in file if x.startswith("wchar:")) / acked


ROWS = {
    "direct messages/s": rate("pairs", "rate_msgs_per_s"),
    "deliveries/s in a room": rate("rooms", "deliveries_per_s", *ROOM),
    "bytes written for a message": bytes_written,
}


def measure(program: str, row: Callable[[Node], float]) -> float:
    Node.program = program
    node = Node(core=0)
    result = row(node)
    node.stop()
    return result


def spread(values: list[float], digits: int = 0) -> str:
    low, median, high = min(values), statistics.median(values), max(values)
    return f"{median:,.{digits}f} ({low:,.{digits}f} to {high:,.{digits}f})"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("other", metavar="PARLEYD")
    parser.add_argument("--runs", type=int, default=5)
    args = parser.parse_args()
    programs = (Node.program, args.other)
    print("| what | this build | the other | ratio |\n|---|---|---|---|")
    for name, row in ROWS.items():
        figures: tuple[list[float], list[float]] = ([], [])
        for run in range(args.runs):
            for which in (run % 2, 1 - run % 2):  # Each goes first in every second pair.
                figures[which].append(measure(programs[which], row))
        ratios = [x / y for x, y in zip(*figures)]
        print(f"| {name} | {spread(figures[0])} | {spread(figures[1])} | {spread(ratios, 3)} |",
              flush=True)


if __name__ == "__main__":
    main()
