#!/usr/bin/env python3
"""Measures the memory of one node with many connections, without sockets and in virtual time.

    tools/bench/connections.py --thousands 100

Each user has 50 direct chats. For a minute, every tenth user writes into one of them every ten
seconds. The memory is that of the whole process, so it includes the simulated clients.
"""
import argparse
import tempfile

from nodes import Node
from scale_steps import finish_compactions, step


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--thousands", type=int, default=100, help="of connections")
    users = parser.parse_args().thousands * 1000
    with tempfile.TemporaryDirectory(prefix="parley-connections-") as directory:
        node = Node(directory, 1)
        try:
            node.start()
            node.end()
            step("fill-chats", node, users)
            finish_compactions(node)
        finally:
            node.kill()
        for name, value in step("connections", node, users).items():
            print(f"| {name} | {value:,.0f} |")


if __name__ == "__main__":
    main()
