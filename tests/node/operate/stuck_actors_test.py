#!/usr/bin/env python3
"""`inspect` says what a stuck actor waits for, and `top` counts the work that has not finished."""
import concurrent.futures
import itertools
import os
import pathlib
import tempfile
import unittest
import unittest.mock
from typing import Any

from http_node import BIN, Cluster, Node
from operating import ctl, insist, logged, metric, send, succeed
from webhook_receiver import wait_for


def stuck_row(node: Node, kind: str) -> Any:
    def rows() -> Any:
        listed = node.ctl("actors", "--every", "0.1", "--kind", kind, "--limit", "200")["actors"]
        return [x for x in listed if "waits_for" in x]
    return wait_for(rows)[0]


class Case(unittest.TestCase):
    def setUp(self) -> None:
        self.hung = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()), "hung")
        self.pool = self.enterContext(concurrent.futures.ThreadPoolExecutor())

    def bad_disk(self) -> Any:
        return unittest.mock.patch.dict(os.environ, LD_PRELOAD=f"{BIN}/../lib/bad_disk.so",
                                        BAD_DISK_HANGS_WHILE=str(self.hung))


class OneNode(Case):
    def test_everything_that_waits_for_a_hung_disk_names_it(self) -> None:
        with self.bad_disk():
            node = self.enterContext(Node())
        ada = node.account("ada")
        room = succeed(node, "POST", "/v1/rooms", {"title": "Tea"}, ada).json["room"]
        send(node, ada, room, text="before")
        self.hung.touch()
        sending = self.pool.submit(send, node, ada, room, text="stuck")
        disk = "the disk of node 1"
        for kind in "journal", "room", "session":
            self.assertIn(disk, stuck_row(node, kind)["waits_for"])
        wait_for(lambda: disk in ctl(node, "inspect", "session",
                                     stuck_row(node, "session")["actor"]).stdout)
        for words in ("journal@1",), ("room", room), (stuck_row(node, "room")["reference"],):
            self.assertRegex(ctl(node, "inspect", *words).stdout, f"waits.for +{disk}")

        def top() -> Any:
            shown = node.ctl("top", "--rounds", "1", "--every", "0.1")
            return shown["stuck_requests"] == 1 and shown
        stages = wait_for(top)["stages"]
        self.assertGreaterEqual(min(stages[x]["unfinished_us"] for x in ("sync", "answer")), 1e6)
        self.assertIn("stuck actors wait for: disk of node 1",
                      ctl(node, "top", "--rounds", "1", "--every", "0.1").stdout)

        self.hung.unlink()
        sending.result()
        wait_for(lambda: "stuck" not in node.ctl("actors", "--every", "0.1"))
        self.assertEqual(metric(node, "parley_requests_stuck"), 0)


def shard_of(hexadecimal: str) -> int:
    return int(hexadecimal[:2], 16) >> 2


class Clusters(Case):
    def test_a_room_names_the_shard_that_it_cannot_ask(self) -> None:
        node, *_, fourth, fifth = self.enterContext(Cluster(size=5)).nodes
        groups = insist(node, "cluster", "status")["groups"]

        def is_doomed(hexadecimal: str) -> bool:
            return {4, 5} <= set(groups[shard_of(hexadecimal)]["wanted"])

        def find_user(doomed: bool) -> tuple[str, str]:
            tokens = (node.account(f"user{x}") for x in itertools.count())
            users = ((x, succeed(node, "GET", "/v1/me", None, x).json["user_id"]) for x in tokens)
            return next(x for x in users if is_doomed(x[1]) == doomed)
        (owner, _), (guest, guest_id) = find_user(False), find_user(True)
        rooms = (succeed(node, "POST", "/v1/rooms", {"title": "Tea"}, owner).json["room"]
                 for _ in itertools.count())
        room = next(x for x in rooms if not is_doomed(x))
        fourth.kill()
        fifth.kill()
        self.pool.submit(node.insist, "POST", f"/v1/rooms/{room}/members",
                         {"members": [guest.split("~")[0]]}, owner)
        expected = f"shard {shard_of(guest_id)}, which has no leader"
        wait_for(lambda: insist(node, "inspect", "room", room).get("waits_for") == expected)
        self.assertEqual(wait_for(lambda: node.ctl("inspect", "peer", "4").get("waits_for")),
                         "node 4, which is unreachable")

    def test_an_operator_finds_the_shards_that_are_down_and_their_nodes(self) -> None:
        node, *_, fourth, fifth = self.enterContext(Cluster(size=5)).nodes
        user = succeed(node, "GET", "/v1/me", None, node.account("ada")).json["user_id"]
        self.assertEqual(insist(node, "inspect", "user", "ada")["shard"], shard_of(user))

        def settled_voters() -> list[set[int]]:
            groups = insist(node, "cluster", "status")["groups"][:64]
            is_settled = all(set(x["voters"]) == set(x["wanted"]) for x in groups)
            return [set(x["wanted"]) for x in groups] if is_settled else []
        voters = wait_for(settled_voters)
        doomed = [shard for shard, nodes in enumerate(voters) if {4, 5} <= nodes]
        fourth.kill()
        fifth.kill()
        self.assertIn("event=shards-down", logged(node, "shards=" + ",".join(map(str, doomed))))
        shard = insist(node, "inspect", "shard", str(doomed[0]))
        self.assertEqual(set(shard["voters"]), voters[doomed[0]])

        node.kill()  # Its next run has never heard from that shard's leader.
        node.start()
        shard = insist(node, "inspect", "shard", str(doomed[0]))
        self.assertEqual(set(shard["voters"]), voters[doomed[0]])
        logged(node, "shards-down")
        fourth.start()
        logged(node, "shards-up")


if __name__ == "__main__":
    unittest.main()
