#!/usr/bin/env python3
"""A cluster of real nodes keeps answering while a link, a disk or a clock stays broken."""
import glob
import os
import pathlib
import socket
import tempfile
import time
import unittest
import unittest.mock

from http_node import BIN, PATIENCE, Cluster
from operating import ctl, history, logged, metric, send, succeed
from webhook_receiver import wait_for

DAY = 86400


def restart(node, **environment):
    node.kill()
    with unittest.mock.patch.dict(os.environ, environment):
        node.start()


def restart_with_clock(node, ahead):
    """jemalloc asks for the time before libfaketime can tell it, so another malloc goes first."""
    library, = glob.glob("/usr/lib/*/faketime/libfaketimeMT.so.1")
    restart(node, LD_PRELOAD=f"{library}:libtcmalloc_minimal.so.4", FAKETIME=f"{ahead:+}",
            FAKETIME_DONT_FAKE_MONOTONIC="1", FAKETIME_FORCE_MONOTONIC_FIX="0")


def health_seen_by(node):
    return [x.get("health", {}) for x in node.ctl("cluster", "status")["nodes"]]


class Case(unittest.TestCase):
    def setUp(self):
        self.place = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.nodes = self.enterContext(Cluster("--keep-for", "30d")).nodes
        self.ada = self.nodes[0].account("ada")
        self.chats = [f"@friend{i}" for i in range(16)]
        for chat in self.chats:
            self.nodes[0].account(chat[1:])
        self.texts = []
        self.write_everywhere(self.nodes[0])

    def write_everywhere(self, node):
        """Sends to chats in many shards, and finds the messages in the list."""
        self.texts.append(f"text {len(self.texts)}")
        heads = [send(node, self.ada, chat, text=self.texts[-1]) for chat in self.chats]
        wait_for(lambda: sorted(heads) == sorted(
            x["head"] for x in
            succeed(node, "GET", "/v1/conversations", None, self.ada).json["conversations"]))

    def assert_has_only_what_was_written(self, node):
        for chat in self.chats:
            self.assertEqual([x["text"] for x in history(node, self.ada, chat)], self.texts)

    def wait_until_they_lead_all(self, nodes):
        wait_for(lambda: sum(metric(x, "parley_groups_led") for x in nodes) == 65)

    def assert_is_sent_away(self, node, why):
        """The client keeps its connection busy, so that no timeout ends it."""
        with socket.create_connection(("127.0.0.1", node.port), PATIENCE) as client:
            def is_closed():
                try:
                    client.sendall(b"GET /healthz HTTP/1.1\r\nHost: localhost\r\n\r\n")
                    return not client.recv(65536)
                except ConnectionError:
                    return True
            wait_for(is_closed)
        self.assertIn(why, logged(node, "clients-moved"))


class Links(Case):
    def cut(self, one, other):
        """It takes effect at the next connection."""
        for source, target in ((one, other), (other, one)):
            port = target.options[3].split(",")[self.nodes.index(target)].split(":")[1]
            (self.place / str(source.port)).mkdir(exist_ok=True)
            (self.place / str(source.port) / port).touch()

    def reconnect(self):
        for node in self.nodes:
            restart(node, LD_PRELOAD=f"{BIN}/../lib/broken_link.so",
                    BROKEN_LINKS=str(self.place / str(node.port)))

    def test_the_third_node_relays_a_broken_link_until_it_works_again(self):
        one, two, three = self.nodes
        self.cut(one, two)
        self.reconnect()
        for node in self.nodes:
            wait_for(lambda x=node: [(y.get("ready"), y.get("broken_links"))
                                     for y in health_seen_by(x)]
                     == [(True, [2]), (True, [1]), (True, [])])
            self.write_everywhere(node)
        self.assertIn("the link between nodes 1 and 2", ctl(three, "cluster", "status").stdout)
        wait_for(lambda: [metric(x, "parley_links_broken") for x in self.nodes] == [1, 1, 0])
        wait_for(lambda: "the link to node 2 is broken" in ctl(one, "status").stdout)
        self.assertGreater(metric(three, "parley_frames_relayed_total"), 0)
        self.assertIn("via=3", logged(one, "link-relayed"))

        for port in self.place.glob("*/*"):
            port.unlink()
        logged(one, "relay-ended")
        logged(two, "relay-ended")
        three.kill()
        self.write_everywhere(one)
        self.assert_has_only_what_was_written(two)

    def test_a_node_that_is_cut_off_sends_its_clients_away(self):
        alone, *others = self.nodes
        for other in others:
            self.cut(alone, other)
        self.reconnect()
        self.assert_is_sent_away(alone, "cut off")
        self.assertEqual(metric(alone, "parley_ready"), 0)
        self.write_everywhere(others[0])


class Disks(Case):
    def test_a_leader_resigns_while_its_disk_hangs(self):
        *others, hung = self.nodes
        restart(hung, LD_PRELOAD=f"{BIN}/../lib/bad_disk.so", BAD_DISK_SYNC_MS="3600000",
                BAD_DISK_SLOW_WHILE=str(self.place / "hang"))
        wait_for(lambda: metric(hung, "parley_groups_led") >= 10)
        (self.place / "hang").touch()
        self.write_everywhere(others[0])
        self.wait_until_they_lead_all(others)
        self.assertIsNone(hung.process.poll(), "the groups moved only when the node exited")
        wait_for(lambda: "disk" in health_seen_by(others[0])[2].get("trouble", ""))
        wait_for(lambda: any(metric(x, "parley_replica_lag_entries") for x in others))
        self.assert_has_only_what_was_written(others[1])


class Clocks(Case):
    def setUp(self):
        super().setUp()
        next_week = int(time.time() + 7 * DAY) * 1_000_000
        for number, chat in enumerate(self.chats):
            succeed(self.nodes[0], "POST", f"/v1/conversations/{chat}/scheduled",
                    {"at": next_week, "text": "next week"}, self.ada, Idempotency_Key=f"s{number}")

    def test_a_node_that_starts_with_a_wrong_clock_only_votes_and_replicates(self):
        one, two, wrong = self.nodes
        restart_with_clock(wrong, 60 * DAY)
        self.assertIn("ahead of the majority's", logged(wrong, "clock-wrong"))
        self.assertAlmostEqual(metric(wrong, "parley_clock_skew_seconds"), 60 * DAY, delta=600)
        wait_for(lambda: "clock" in health_seen_by(one)[2].get("trouble", ""))
        two.kill()
        self.wait_until_they_lead_all([one])
        self.write_everywhere(one)
        self.assert_is_sent_away(wrong, "clock")
        self.assertEqual(metric(wrong, "parley_ready"), 0)
        self.assert_has_only_what_was_written(one)

    def test_two_clocks_that_disagree_delete_and_fire_nothing(self):
        one, dead, wrong = self.nodes
        dead.kill()
        one.kill()
        restart_with_clock(wrong, 60 * DAY)
        one.start()
        wait_for(lambda: metric(wrong, "parley_groups_led") >= 10)
        self.assertIn("the clock of node 3 differs", ctl(one, "status").stdout)
        self.write_everywhere(one)
        self.assert_has_only_what_was_written(one)


if __name__ == "__main__":
    unittest.main()
