#!/usr/bin/env python3
"""Operators set and see the preferred zone. tools/bench/zones.py runs zones that are far apart."""
import unittest

from http_node import Cluster
from operating import ctl, insist
from webhook_receiver import wait_for


class Zones(unittest.TestCase):
    def test_an_operator_gives_zones_to_a_running_cluster_and_prefers_one(self):
        node = self.enterContext(Cluster()).nodes[0]

        def status():
            return node.operate("GET", "cluster").json

        def put_into(*zones):
            for x, zone in zip(status()["nodes"], zones):
                insist(node, "cluster", "join", f"{x['node']}={x['address']}/{zone}")

        put_into("east", "west")
        self.assertRegex(ctl(node, "cluster", "status").stdout, "no zone +node 3;")
        put_into("east", "west", "west")
        self.assertIn("zone west has the majority of 65", ctl(node, "cluster", "status").stdout)
        put_into("east", "west", "north")
        self.assertEqual(status()["exposed"], {})

        insist(node, "cluster", "prefer", "west")
        wait_for(lambda: "zone 'wets'" in ctl(node, "cluster", "prefer", "wets").stderr)
        for words in (), ("east", "--none"):
            self.assertEqual(ctl(node, "cluster", "prefer", *words).returncode, 2)
        self.assertEqual(node.operate("GET", "cluster/prefer?zone=east").json["preferred_zone"],
                         "east")
        self.assertEqual({x["wanted"][0] for x in status()["groups"]}, {2})
        wait_for(lambda: all(x["round_trip_us"] for x in status()["nodes"][1:]))
        self.assertRegex(ctl(node, "cluster", "status").stdout,
                         r"ms to node 2, .* ms to node 3\npreferred zone west leads \d+ of 65")

        insist(node, "cluster", "prefer", "--none")
        self.assertEqual({x["wanted"][0] for x in status()["groups"]}, {1, 2, 3})


if __name__ == "__main__":
    unittest.main()
