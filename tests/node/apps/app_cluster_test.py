#!/usr/bin/env python3
"""An app's ids and keys mean the same on every node, and whatever happens to the nodes."""
import http.client
import os
import pathlib
import secrets
import shutil
import subprocess
import threading
import unittest
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from app_backend import BACKEND, ClusterApp, Requests, add_key
from http_node import BIN, Answer, Node
from ports import free_port
from webhook_receiver import wait_for


class OneNode(Requests):
    def setUp(self) -> None:
        self.node = self.enterContext(Node())
        self.key = add_key(self.node, *BACKEND)
        self.does(self.key, "PUT users/id:ada", {"display_name": "Ada", "locked": True})
        self.does(self.key, "PUT rooms/key:order", {"title": "bike", "history": "shared"})
        self.send(self.key, "key:order", "early")
        self.link = self.does(self.key, "POST rooms/key:order/links")["links"][0]["code"]
        self.before = self.state()

    def state(self) -> list[Any]:
        return [self.does(self.key, "PUT users/id:ada", {}, 200),
                self.does(self.key, "PUT rooms/key:order", {"title": "bike"}, 200)]

    def assert_nothing_is_lost(self) -> None:
        self.assertEqual(self.state(), self.before)
        bob, room = self.user(), self.before[1]["room"]
        self.does(bob.token, f"POST rooms/{room}/enter", {"code": self.link})
        self.assertEqual(self.texts(bob.token, room), ["early"])
        self.does(bob.token, f"DELETE rooms/{room}/members/me")

    def test_ids_and_keys_survive_a_kill(self) -> None:
        self.node.kill()
        self.node.start()
        self.assert_nothing_is_lost()

    def test_ids_and_keys_survive_a_restore(self) -> None:
        backups, data = (f"{self.node.place.name}/{x}" for x in ("backups", "data"))
        self.node.ctl("backup", "create", backups)
        later = self.does(self.key, "PUT users/id:later", {}, 201)
        self.node.kill()
        shutil.rmtree(data)
        for words in (("backup", "verify", backups), ("backup", "restore", backups, data),
                      ("store", "check", data)):
            subprocess.run([os.path.join(BIN, "parleyctl"), *words], check=True,
                           capture_output=True)
        self.node.start()
        self.assert_nothing_is_lost()
        self.assertEqual(self.does(self.key, "PUT users/id:later", {}, 201), later)

    def test_ids_and_keys_survive_growing_to_three_nodes(self) -> None:
        first, cluster_key = self.node, pathlib.Path(self.node.place.name, "cluster.key")
        cluster_key.write_text(secrets.token_hex(32), encoding="utf-8")
        seed = f"1=127.0.0.1:{free_port()}"
        first.kill()
        first.options = ("--node", "1", "--nodes", seed, "--cluster-key", str(cluster_key))
        first.start()
        self.assertEqual(self.state(), self.before)
        others = []
        for number in "23":
            address = f"{number}=127.0.0.1:{free_port()}"
            others.append(self.enterContext(Node("--node", number, "--nodes", f"{seed},{address}",
                                                 "--join", "--cluster-key", str(cluster_key))))
            first.ctl("cluster", "join", address)
        wait_for(lambda: all(len(x["voters"]) == 3
                             for x in first.ctl("cluster", "status")["groups"]))
        first.kill()
        for self.node in others:
            self.assert_nothing_is_lost()


class FirstIds(ClusterApp):
    def test_nodes_that_need_the_secret_at_once_get_the_same(self) -> None:
        def put(node: Node) -> list[Answer]:
            start.wait()
            return [node.insist("PUT", f"/v1/users/id:{i}", {}, self.key) for i in range(10)]
        start = threading.Barrier(3)
        with ThreadPoolExecutor(3) as pool:
            names = [[x.json["name"] for x in answers] for answers in pool.map(put, self.nodes)]
        self.assertEqual(names, [names[0]] * 3)
        self.assertEqual(len(set(names[0])), 10)
        rooms = []
        for self.node in self.nodes:
            rooms.append(self.does(self.key, "PUT rooms/key:7",
                                   {"title": "t", "members": ["id:7"]}))
            self.assertEqual(self.roles("key:7"), {names[0][7]: "member"})
            self.assertEqual(self.does(self.key, "GET me", Parley_As="id:7")["name"], names[0][7])
            self.assertEqual(self.events(self.key, "key:7"), ["created"])
        self.assertEqual(rooms, [rooms[0]] * 3)


class RacingKeys(ClusterApp):
    def test_eight_api_keys_create_each_room_once_while_a_node_dies(self) -> None:
        """There are many rooms, so that the dying node leads some."""
        count, together = 24, threading.Barrier(8, timeout=60)
        keys = [self.add_key(f"shop{i}", "rooms") for i in range(8)]

        def put(racer: int, number: int) -> Answer:
            request = ("PUT", f"/v1/rooms/key:{number}", {"title": "raced"}, keys[racer])
            together.wait()
            if (racer, number) == (7, count // 3):
                self.nodes[2].kill()
            try:
                return self.nodes[racer % 3].insist(*request)
            except (OSError, http.client.HTTPException):
                return self.nodes[racer % 2].insist(*request)
        with ThreadPoolExecutor(8) as pool:
            raced = list(pool.map(lambda x: [put(x, i) for i in range(count)], range(8)))
        for number, answers in enumerate(zip(*raced)):
            room = self.does(self.key, f"GET rooms/key:{number}")
            self.assertEqual([x.json for x in answers], [room] * 8)
            # The answer to the winner may be lost with the node.
            self.assertLessEqual([x.status for x in answers].count(201), 1)
            self.assertEqual(self.events(self.key, room["room"]), ["created"])
        self.assertCountEqual([x["key"] for x in self.all_of(self.key, "rooms", "rooms")],
                              map(str, range(count)))


if __name__ == "__main__":
    unittest.main()
