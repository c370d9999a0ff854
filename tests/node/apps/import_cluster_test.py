#!/usr/bin/env python3
"""An import into three nodes survives the death of the tool and of a leader."""
import collections
import random
import subprocess
import unittest
from collections.abc import Iterator

from app_backend import add_key
from http_node import Cluster, Node
from transfer_tools import (SCOPES, Gate, Line, Transfers, direct, member, message, room, user)
from webhook_receiver import wait_for

USERS = [f"id:{x:02}" for x in range(40)]


def messages(count: int, members: list[str], chance: random.Random) -> Iterator[Line]:
    for number in range(1, count + 1):
        line = message(number, chance.choice(members), f"{chance.getrandbits(256):x} ü")
        if number > 1 and chance.random() < 0.1:
            line["reply_to"] = f"m{chance.randrange(1, number)}"
        if chance.random() < 0.1:
            line["mentions"] = [chance.choice(USERS)]
            line["reactions"] = [{"user": x, "reaction": "👍"} for x in members]
        yield line


def ten_thousand_messages() -> Iterator[Line]:
    """In the order and form of an export."""
    chance = random.Random(1)
    yield from (user(x, display_name=f"User {x}") for x in USERS)
    for number, count in enumerate([3000, *[75] * 80]):
        members = sorted(chance.sample(USERS, 3))
        yield room(f"order-{number:02}")
        yield from messages(count, members, chance)
        yield member(members[0], role="admin", read=f"m{count - 7}")
        yield member(members[1], stays=[{"last": "m9"}, {"first": "m20"}], hidden=["m3"])
        yield member(members[2])
    for pair in zip(USERS[::2], USERS[1::2]):
        yield direct(*pair)
        yield from messages(50, list(pair), chance)
    yield {"type": "block", "user": USERS[0], "other": USERS[7]}


class Kills(Transfers):
    def try_key(self, node: Node) -> str:
        """Only the leader of the service's shard makes one."""
        try:
            return add_key(node, *SCOPES)
        except subprocess.CalledProcessError:
            return ""

    def test_the_export_equals_the_input_after_kills_of_tool_and_leader(self) -> None:
        nodes = self.enterContext(Cluster()).nodes
        self.node = nodes[0]
        self.key = wait_for(lambda: next(filter(None, map(self.try_key, nodes)), ""))
        lines = list(ten_thousand_messages())
        self.assertEqual(sum(x["type"] == "message" for x in lines), 10_000)

        self.interrupt(lines, 400_000)
        led = collections.Counter(x["leader"] for x in self.node.ctl("cluster", "status")["groups"])
        leader = nodes[max((1, 2, 3), key=led.__getitem__) - 1]
        gate = self.enterContext(Gate(leader, 400_000))
        tool = self.start("import", str(self.file), port=gate.port)  # It knows no other node yet.
        gate.wait()
        leader.kill()
        gate.is_open.set()
        self.assertIn("10000 messages", self.finish(tool).stdout)

        self.node = next(x for x in nodes if x is not leader)
        self.assert_lines(self.exported(), lines)


if __name__ == "__main__":
    unittest.main()
