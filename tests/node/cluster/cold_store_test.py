#!/usr/bin/env python3
"""Answers do not depend on what a node has in memory.

Before each question, all nodes restart with hundreds of table files. RocksDB then has 16 of them
open, and no block in its cache.
"""
import os
import pathlib
import subprocess
import unittest
from collections.abc import Iterator
from contextlib import contextmanager

from app_backend import ClusterApp
from data_rights import DataRights
from http_node import BIN, Node
from tenant_backend import ALL_SCOPES, Key
from webhook_receiver import wait_for

USERS = 40
ROOMS = 12


def split_tables(node: Node) -> None:
    """Leaves the node stopped."""
    node.ctl("compact", "--wait")
    node.kill()
    store = next(pathlib.Path(node.place.name).rglob("CURRENT")).parent
    subprocess.run([os.path.join(BIN, "split-tables"), store], check=True)
    files = len(list(store.glob("*.sst")))
    assert files >= 200, files


class ThreeNodes(DataRights, ClusterApp):
    @contextmanager
    def after_restart(self, subject: str) -> Iterator[None]:
        for node in self.nodes:
            node.kill()
        for node in self.nodes:
            node.start()
        for node in self.nodes:
            node.wait_until_ready()
        with self.subTest(subject):
            yield

    def test_lists_exports_and_access_are_right(self) -> None:
        self.key = Key(self.add_key("vendor", *ALL_SCOPES))
        school = self.tenant()
        users = [self.user_in(school, display_name="Pupil") for _ in range(USERS)]
        ada, bob = users[:2]
        rooms = {self.room_in(school, ada, bob, tags=["maths"]) for _ in range(ROOMS)}
        for room in rooms:
            self.send(bob.token, room, "homework")
        wait_for(lambda: self.listed(ada.token).keys() == rooms)

        # Sam supports other schools than those of the strangers.
        sam = self.user_in(self.key)
        strangers = []
        for _ in range(8):
            other = self.tenant()
            strangers.append(self.user_in(other, display_name="Stranger").name)
            helpers = [self.user_in(self.key).id for _ in range(8)]
            self.does(other, f"POST rooms/{self.room_in(other)}/outsiders", {"outsiders": helpers})

        for node in self.nodes:
            split_tables(node)

        with self.after_restart("a tenant's users"):
            found = self.does(school, "GET users?limit=100")["accounts"]
            self.assertCountEqual([x["name"] for x in found], [x.name for x in users])
        with self.after_restart("a tenant's rooms"):
            self.assertCountEqual([x["room"] for x in self.all_of(school, "rooms", "rooms")], rooms)
        with self.after_restart("rooms by tag"):
            found = self.does(school, "GET active-rooms?tags=maths")["rooms"]
            self.assertCountEqual([x["room"] for x in found], rooms)
        with self.after_restart("a user's conversations"):
            page = self.does(ada.token, "GET conversations?previews=true")["conversations"]
            self.assertEqual({x["conversation"]: (x["title"], x["preview"]["text"]) for x in page},
                             dict.fromkeys(rooms, ("class", "homework")))
        with self.after_restart("a user's export"):
            texts = str(list(self.export_pages(school, bob.id)))
            self.assertEqual(texts.count("homework"), ROOMS)
        with self.after_restart("the profiles of other tenants"):
            page = self.does(sam.token, f"GET people?names={','.join(strangers)}")
            self.assertEqual(page["people"], [])


if __name__ == "__main__":
    unittest.main()
