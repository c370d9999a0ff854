#!/usr/bin/env python3
"""How long a test waits for its private node.

    tools/bench/fixture.py
    tools/bench/fixture.py --runs 50

The time runs from the call of the Python library's start_node until it returns. The second scene
also applies the quickstart's setup file, and creates three users and a room.
"""
import argparse
import importlib
import os
import statistics
import subprocess
import sys
import time

from programs import ROOT, built

VENV = f"{ROOT}/build/sdk/venv"
SCENES: dict[str, dict[str, object]] = {
    "empty": {},
    "setup, users, room": {"setup": f"{ROOT}/web/examples/quickstart/parley-setup.toml",
                           "rooms": {"order-17": ["ada", "bob", "cleo"]}},
}


def enter_environment_of_library() -> None:
    if os.path.realpath(sys.prefix) != os.path.realpath(VENV):
        subprocess.run([f"{ROOT}/tools/sdk/python/install.sh"], check=True)
        os.execv(f"{VENV}/bin/python", [f"{VENV}/bin/python", *sys.argv])
    sys.path.append(f"{ROOT}/tools/sdk/python/src")


def measure(scene: dict[str, object]) -> tuple[float, float]:
    """Returns the seconds until the node is ready, and those that its end takes."""
    start_node = importlib.import_module("parley_chat.testing").start_node
    command = [built("parleyd")]
    begun = time.perf_counter()
    with start_node(command=command, **scene):
        ready = time.perf_counter()
    return ready - begun, time.perf_counter() - ready


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--runs", type=int, default=20)
    runs = parser.parse_args().runs
    if runs < 1:
        parser.error("--runs must be at least 1")
    enter_environment_of_library()
    built("parleyctl")
    print(f"{'scene':20}{'ready, median':>15}{'slowest':>10}{'end, median':>13}")
    for name, scene in SCENES.items():
        starts, ends = zip(*(measure(scene) for _ in range(runs)))
        print(f"{name:20}{statistics.median(starts):13.3f} s{max(starts):8.3f} s"
              f"{statistics.median(ends):11.3f} s")


if __name__ == "__main__":
    main()
