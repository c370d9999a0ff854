#!/usr/bin/env python3
"""Draws the chart of the performance page from the results of side_by_side.py.

    tools/bench/chart.py side-by-side/raw.jsonl >docs/internals/performance.svg
"""
import argparse
import statistics
import sys

import packages
from peer_runs import Kept
from sheets import figure, svg_of

WORKLOADS = {"W1-lone": "10,000 users,\none message in flight per pair",
             "W1": "1,000 users,\n16 in flight per pair",
             "W4": "stored for offline users"}
SERVERS = {"parley": ("Parley", "tab:orange"),
           "redis-always": ("Redis, appendfsync always", "tab:blue")}
BAR = 0.38  # Its height, in rows.


def median_rate(kept: Kept, server: str, workload: str) -> float:
    runs = kept.find(server=server, workload=workload, size="full", error="")
    if not runs:
        sys.exit(f"{kept.path} has no full run of {workload} for {server}")
    return statistics.median(float(x["rate"]) for x in runs)


def main() -> None:
    packages.restart_with_python_packages()
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("results")
    kept = Kept(parser.parse_args().results)
    drawing, axes = figure(8, 2.8)
    for place, (server, (label, colour)) in enumerate(SERVERS.items()):
        rates = [median_rate(kept, server, x) for x in WORKLOADS]
        rows = [x + (place - 0.5) * BAR for x in range(len(WORKLOADS))]
        bars = axes.barh(rows, rates, BAR, label=label, color=colour)
        axes.bar_label(bars, [f"{x:,.0f}" for x in rates], padding=3)
    axes.set_yticks(range(len(WORKLOADS)), WORKLOADS.values())
    axes.invert_yaxis()
    axes.set_xticks([])
    axes.margins(x=0.12)
    axes.spines[["top", "right", "bottom"]].set_visible(False)
    axes.set_title("Durable direct messages per second, on one core")
    axes.legend(frameon=False, loc="upper right")
    print(svg_of(drawing), end="")


if __name__ == "__main__":
    main()
