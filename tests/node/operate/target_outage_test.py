#!/usr/bin/env python3
"""A backup target that hangs or is gone stops no healthy node, and hides no takeover."""
import os
import pathlib
import socket
import tempfile
import time
import unittest
import unittest.mock

from http_node import BIN, PATIENCE, Cluster, Node
from operating import data_of, insist, logged, send, start_again
from webhook_receiver import wait_for


def set_downtime(node: Node, minutes: int) -> None:
    """Makes a stopped node's files as old as after that time."""
    then = time.time() - 60 * minutes
    for path in data_of(node).iterdir():
        os.utime(path, (then, then))


class Case(unittest.TestCase):
    def setUp(self) -> None:
        self.place = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.place / "mount").mkdir()
        self.target = self.place / "mount" / "backups"

    def schedule(self, *nodes: Node) -> None:
        insist(nodes[0], "backup", "schedule", str(self.target), "--every", "6h", "--continuous")
        wait_for(lambda: all(x.ctl("backup", "list").get("shipped") for x in nodes))

    def schedule_and_look(self, *nodes: Node) -> None:
        self.schedule(*nodes)
        wait_for(lambda: all((data_of(x) / "fence-target").exists() for x in nodes))

    def unmount(self) -> None:
        (self.place / "mount").rename(self.place / "unmounted")

    def mount(self) -> None:
        (self.place / "unmounted").rename(self.place / "mount")

    def take_over(self) -> None:
        with Node("--restore", str(self.target), "--restore-as", "takeover") as successor:
            logged(successor, "took-over")


class Hanging(Case):
    def test_a_hung_directory_is_named_and_does_not_hold_up_a_stop(self) -> None:
        hung = self.place / "hung"
        with unittest.mock.patch.dict(os.environ, LD_PRELOAD=f"{BIN}/../lib/bad_disk.so",
                                      BAD_DISK_HANGS_WHILE=str(hung),
                                      BAD_DISK_FAILS_FOR=str(self.target)):
            node = self.enterContext(Node())
        ada = node.account("ada")
        self.schedule(node)
        hung.touch()
        send(node, ada, "@ada", text="not shipped")
        self.assertIn(f"{self.target} has not answered",
                      wait_for(lambda: node.ctl("backup", "list").get("not_shipped")))
        send(node, ada, "@ada", text="goes on")
        node.process.terminate()
        self.assertEqual(node.process.wait(PATIENCE), 0)


class Fences(Case):
    def test_a_node_that_has_missed_a_takeover_serves_nobody_without_its_target(self) -> None:
        node = self.enterContext(Node())
        self.schedule_and_look(node)
        node.kill()
        self.take_over()
        self.unmount()
        set_downtime(node, 6)
        for _ in range(2):  # A restart is no way around it.
            node.kill()
            node.start()
            self.assertIn(str(self.target), node.ctl("status")["not_ready"])
        with socket.create_connection(("127.0.0.1", node.port), PATIENCE) as client:
            client.sendall(b"GET /v1/limits HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n")
            self.mount()
            self.assertEqual(node.process.wait(PATIENCE), 1)
            with self.assertRaises(ConnectionResetError):
                client.recv(1)

    def test_a_node_serves_after_a_restart_with_its_target_or_by_an_operators_word(self) -> None:
        node = self.enterContext(Node())
        ada = node.account("ada")
        self.schedule_and_look(node)
        for minutes, mend in ((1, None), (60, self.mount),
                              (60, (data_of(node) / "fence-target").unlink)):
            node.kill()
            if self.target.exists():
                self.unmount()
            set_downtime(node, minutes)
            node.start()
            self.assertEqual(bool(node.ctl("status")["not_ready"]), mend is not None)
            if mend:
                mend()
            send(node, ada, "@ada", text="goes on")

    def test_a_node_follows_ready_peers_and_finds_its_fence_without_them(self) -> None:
        nodes = self.enterContext(Cluster()).nodes
        ada = nodes[0].account("ada")
        self.schedule_and_look(*nodes)
        nodes[0].kill()
        self.unmount()
        set_downtime(nodes[0], 60)
        nodes[0].start()
        self.assertIn("ready-peer", logged(nodes[0], "clients-released"))
        send(nodes[0], ada, "@ada", text="goes on")
        for node in nodes:
            node.kill()
        self.mount()
        self.take_over()
        self.assertIn("event=fenced", start_again(nodes[1]).stderr)


if __name__ == "__main__":
    unittest.main()
