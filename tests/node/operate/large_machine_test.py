#!/usr/bin/env python3
"""A node with many threads and connections."""
import subprocess
import unittest

from http_node import BIN, Node


class LargeMachine(unittest.TestCase):
    def test_the_longest_list_of_actors_is_shown(self):
        node = self.enterContext(Node("--io-threads", "16"))
        swarm = self.enterContext(subprocess.Popen(
            [f"{BIN}/parley-swarm", "--connect", f"127.0.0.1:{node.port}", "--scenario", "idle",
             "--service-token", f"{node.place.name}/data/service.token", "--users", "2000",
             "--seconds", "3600", "--tag", "a-name-that-makes-the-answer-long"],
            stderr=subprocess.PIPE, text=True))
        self.addCleanup(swarm.kill)
        self.assertTrue(any(" s load " in x for x in swarm.stderr))
        listed = node.ctl("actors", "--kind", "inbox", "--limit", "2000")["actors"]
        self.assertEqual(len(listed), 2000)


if __name__ == "__main__":
    unittest.main()
