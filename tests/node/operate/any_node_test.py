#!/usr/bin/env python3
"""Every command works at any node of a cluster, with any operator's key."""
import json
import os
import signal
import unittest

from app_backend import Stream
from disk_files import files_below
from http_node import Cluster
from operating import ctl, ctl_at_terminal, data_of, insist, send, succeed
from webhook_receiver import wait_for


class ThreeNodes(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(Cluster())
        cls.nodes = cls.cluster.nodes
        cls.ada, cls.bob = cls.nodes[0].account("ada"), cls.nodes[0].account("bob")

    def setUp(self):
        for node in self.nodes:  # An earlier test may have suspended a node, which lost its groups.
            wait_for(lambda x=node: all(y["leader"] == y["wanted"][0]
                                        for y in x.ctl("cluster", "status")["groups"]))

    def room(self, title="tea"):
        return succeed(self.nodes[0], "POST", "/v1/rooms", {"title": title, "members": ["bob"]},
                       self.ada).json["room"]

    def operator(self, name, role):
        path = f"{self.cluster.place.name}/{name}.key"
        self.nodes[0].ctl("operator", "add", name, "--role", role, "--save", path)
        return path

    def test_each_node_takes_the_commands_for_a_user_and_a_room(self):
        for number, node in enumerate(self.nodes):
            room = self.room()
            self.assertEqual(node.ctl("inspect", "user", "ada")["name"], "ada")
            self.assertTrue(node.ctl("lock", "bob")["locked"])
            self.assertEqual(node.order("bob", "unlock").status, 204)
            self.assertFalse(node.operate("GET", "users/@bob").json["locked"])
            key = node.ctl("key", "add", "shop", f"key{number}", "--scope", "send")["key"]
            send(node, key, "@ada", text="paid")
            node.ctl("close-room", room)
            self.assertTrue(self.nodes[0].ctl("inspect", "room", room)["dissolved"])

    def test_the_node_that_decides_logs_the_operator_once(self):
        key = self.operator("carol", "admin")
        self.nodes[0].account("audited")
        for node in self.nodes:
            self.assertEqual(ctl(node, "doze", "user", "audited", key=key).returncode, 0)

        def lines():
            each = self.nodes[0].operate("GET", "audit?at=all&containing=admin-doze").json["nodes"]
            return sorted((x["lines"] for x in each), key=len)
        wait_for(lambda: len(lines()[-1]) == 3)
        self.assertEqual(lines()[:2], [[], []])
        for line in lines()[-1]:
            self.assertRegex(line, "event=admin-doze from=127.0.0.1 .* key=operator/carol")

    def test_at_names_the_node_that_answers(self):
        self.assertEqual(self.nodes[0].ctl("--at", "3", "status")["node"], 3)
        self.assertEqual(self.nodes[1].operate("GET", "status?at=1").json["node"], 1)
        each = self.nodes[0].ctl("--at", "all", "log", "warn")["nodes"]
        self.assertEqual([(x["node"], x["now"]) for x in each], [(i, "warn") for i in (1, 2, 3)])
        self.nodes[0].ctl("--at", "all", "log", "info")
        for words, why in ((("--at", "9", "status"), "node 9 is not in the cluster"),
                           (("--at", "all", "drain"), "a drain is for one node"),
                           (("--at", "all", "lock", "ada"), "leave out --at all")):
            said = ctl(self.nodes[0], *words)
            self.assertEqual(said.returncode, 1)
            self.assertIn(why, said.stderr)
        self.assertEqual(ctl(self.nodes[0], "--at", "many", "status").returncode, 2)

    def test_status_shows_all_nodes_and_names_a_silent_one(self):
        status = self.nodes[1].ctl("status")
        self.assertEqual((status["node"], [x["node"] for x in status["nodes"]]), (2, [1, 2, 3]))
        self.nodes[2].process.send_signal(signal.SIGSTOP)
        self.addCleanup(self.nodes[2].process.send_signal, signal.SIGCONT)
        said = ctl(self.nodes[0], "status")
        self.assertEqual(said.returncode, 0, said.stderr)
        self.assertRegex(said.stdout, r"silent +node 3 ")

    def test_top_and_sessions_span_the_nodes(self):
        stream = self.enterContext(Stream(self.nodes[2]))
        stream.ask("login", name="bob", token=self.bob.partition("~")[2])
        top = self.nodes[0].ctl("--at", "all", "top", "--rounds", "1", "--every", "0.1", "--kind",
                                "session", "--of", "bob")
        session, = top["actors"]
        self.assertEqual((session["node"], top["kinds"]["shard"]), (3, 3 * 64))
        self.assertTrue(self.nodes[0].ctl("inspect", "session", str(session["actor"])))
        own = self.nodes[0].ctl("top", "--rounds", "1", "--every", "0.1")
        self.assertEqual(own["kinds"]["shard"], 64)

    def test_a_trace_has_the_steps_of_all_nodes(self):
        groups = self.nodes[0].ctl("cluster", "status")["groups"]
        bob, = self.nodes[0].operate("GET", "users?containing=bob").json["users"]

        def leader_of(hex_id):
            return groups[int(hex_id[:2], 16) >> 2]["leader"]
        room = wait_for(lambda: leader_of(x := self.room()) != leader_of(bob["id"]) and x)
        stream = self.enterContext(Stream(self.nodes[0]))
        stream.ask("login", name="bob", token=self.bob.partition("~")[2])
        stream.frame(lambda x: x.get("message", {}).get("conversation") == room)
        self.nodes[0].ctl("trace", "room", room)
        seq = send(self.nodes[0], self.ada, room, text="followed")
        stream.pushed("followed")
        for node in self.nodes:
            way = node.ctl("trace", "message", room, str(seq))["way"]
            self.assertEqual({leader_of(room), leader_of(bob["id"])}, {x["node"] for x in way})
            self.assertEqual([x["at"] for x in way], sorted(x["at"] for x in way))
        self.nodes[0].ctl("trace", "off")

    def test_a_named_key_opens_each_node_as_far_as_its_role_goes_until_it_is_removed(self):
        key = self.operator("vera", "viewer")
        with open(key, encoding="utf-8") as file:
            bearer = file.read().strip()
        self.assertEqual(os.stat(key).st_mode & 0o777, 0o600)
        for node in self.nodes:
            self.assertEqual(ctl(node, "inspect", "user", "ada", key=key).returncode, 0)
            for words in ("lock", "ada"), ("--at", "2", "compact"), ("operator", "remove", "vera"):
                self.assertIn("read-only", ctl(node, *words, key=key).stderr)
            self.assertEqual(node.operate("GET", "cluster", key=bearer).status, 200)
            self.assertEqual(node.order("ada", "lock", key=bearer).status, 403)
        listed = self.nodes[2].ctl("operator", "list")["operators"]
        self.assertIn(("vera", "viewer"), [(x["name"], x["role"]) for x in listed])
        self.assertNotIn(bearer, json.dumps(listed))
        self.assertIn("has a key already",
                      ctl(self.nodes[1], "operator", "add", "vera", "--role", "admin").stderr)
        self.nodes[1].ctl("operator", "remove", "vera")
        for node in self.nodes:
            self.assertEqual(node.operate("GET", "cluster", key=bearer).status, 401)

    def test_a_new_key_works_at_once_at_a_node_that_leads_nothing(self):
        first, _, drained = self.enterContext(Cluster()).nodes
        drained.ctl("drain")
        wait_for(lambda: all(x["leader"] in (1, 2)
                             for x in drained.ctl("cluster", "status")["groups"]))
        for name in "one", "two", "three":
            key = first.ctl("operator", "add", name, "--role", "viewer")["key"]
            self.assertEqual(drained.operate("GET", "cluster", key=key).status, 200)

    def test_a_key_that_cannot_be_saved_is_neither_shown_nor_added(self):
        node = self.nodes[0]
        for file in f"{self.cluster.place.name}/absent/eva.key", "":
            said = ctl(node, "operator", "add", "eva", "--role", "admin", "--save", file)
            self.assertNotEqual(said.returncode, 0)
            self.assertNotRegex(said.stdout + said.stderr, "[0-9a-f]{32}")
            self.assertIn(f"cannot make {file}:" if file else "--save", said.stderr)
        self.operator("eva", "admin")  # The name is still free.

    def test_without_a_majority_a_named_key_works_until_a_restart(self):
        key, lone = self.operator("lone", "admin"), self.nodes[0]
        for node in self.nodes[1:]:
            node.kill()
            self.addCleanup(node.start)
        self.assertEqual(ctl(lone, "cluster", "status", key=key).returncode, 0)
        lone.kill()
        lone.start()
        unknown = "has not read the cluster's settings yet"
        self.assertIn(unknown, ctl(lone, "cluster", "status", key=key).stderr)
        self.assertIn(unknown, ctl(lone, "operator", "list").stderr)
        with open(key, encoding="utf-8") as file:
            said = lone.operate("GET", "cluster", key=file.read().strip())
        self.assertEqual((said.status, said.json["retryable"]), (503, True))
        self.assertEqual(ctl(lone, "cluster", "status").returncode, 0)

    def test_status_fails_while_no_shard_has_a_leader(self):
        lone = self.nodes[0]
        wait_for(lambda: ctl(lone, "status").returncode == 0)
        for node in self.nodes[1:]:
            node.kill()
            self.addCleanup(node.start)
        said, = wait_for(lambda: (x := ctl(lone, "status")).returncode != 0 and [x])
        self.assertEqual(said.returncode, 1)
        self.assertIn("no shard has a leader", said.stderr)
        self.assertTrue(said.stdout)

    def test_only_a_terminal_is_asked_before_what_cannot_be_undone(self):
        node, room = self.nodes[0], self.room()
        node.account("doomed")
        node.ctl("key", "add", "mill", "old", "--scope", "send")
        hook = node.ctl("webhook", "add", "--pull")["id"]
        for words in (("close-room", room), ("close-account", "doomed"), ("cluster", "leave", 3),
                      ("cluster", "replace", 3, "4=127.0.0.1:1"), ("webhook", "remove", hook),
                      ("key", "add", "mill", "old", "--scope", "send")):
            said = ctl_at_terminal(node, "n\n", *words)
            self.assertEqual(said.returncode, 1, words)
            self.assertIn("nothing was done", said.stderr)
        self.assertFalse(node.ctl("inspect", "room", room)["dissolved"])
        for typed, words in (("y\n", ("close-room", room)),
                             ("", ("webhook", "remove", hook, "--yes")),
                             ("", ("key", "add", "mill", "new", "--scope", "send"))):
            self.assertEqual(ctl_at_terminal(node, typed, *words).returncode, 0, words)
        self.assertEqual(ctl(node, "close-account", "doomed").returncode, 0)

    def test_lists_have_each_user_room_and_key_once(self):
        node = self.nodes[1]
        names = [f"listed{i}" for i in range(7)]
        for name in names:
            node.account(name)
        found, after = [], ""
        while after is not None:
            page = node.operate("GET", f"users?limit=3&containing=LISTED{after}").json
            found += [x["name"] for x in page["users"]]
            after = f"&after={page['next']}" if "next" in page else None
        self.assertCountEqual(found, names)
        room = self.room("Listed room")
        self.assertEqual([x["id"] for x in node.operate(
            "GET", "rooms?containing=listed").json["rooms"]], [room])
        node.operate("POST", "users/@lister/keys", {"name": "one", "scopes": ["send", "read"]})
        keys = node.operate("GET", "keys?containing=lister").json["keys"]
        self.assertEqual([(x["key"], x["scopes"]) for x in keys], [("one", "send read")])

    def test_a_preview_changes_nothing(self):
        node = self.nodes[2]
        before = insist(node, "cluster", "status")
        preview = node.operate("GET", "cluster/join?node=4%3D127.0.0.1:1").json
        self.assertGreater(preview["nodes"][3]["shall_hold"], 0)
        self.assertEqual(node.operate("GET", "cluster/leave?node=3").status, 403)
        self.assertEqual(node.ctl("cluster", "status")["epoch"], before["epoch"])

    def test_no_node_stores_a_named_key(self):
        with open(self.operator("hidden", "admin"), encoding="utf-8") as file:
            key = file.read().strip()
        for content in files_below(data_of(self.nodes[0])).values():
            self.assertNotIn(bytes.fromhex(key), content)


if __name__ == "__main__":
    unittest.main()
