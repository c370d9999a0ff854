#!/usr/bin/env python3
"""The metric, the log, parleyctl and the operator's port show a node's stalls."""
import os
import unittest
import unittest.mock

from http_node import BIN, Node
from operating import ctl, data_of, logged, metric, send


class Stalls(unittest.TestCase):
    def test_a_slow_sync_is_counted_logged_and_listed(self) -> None:
        with unittest.mock.patch.dict(os.environ, LD_PRELOAD=f"{BIN}/../lib/bad_disk.so",
                                      BAD_DISK_SYNC_MS="120"):
            node = self.enterContext(Node())
        node.account("bob")
        send(node, node.account("ada"), "@bob", text="slowly")
        self.assertGreaterEqual(metric(node, 'parley_stalls_total{kind="sync"}'), 1)
        self.assertRegex(logged(node, "kind=sync"), r"event=stall .*actor=journal .*ms=\d{3}")
        for listed in node.ctl("stalls"), node.operate("GET", "stalls?at=all").json["nodes"][0]:
            sync = next(x for x in listed["stalls"] if x["kind"] == "sync")
            self.assertEqual((sync["actor"], sync["work"]), ("journal", "write"))
            self.assertGreater(sync["took"], 100_000)
        shown = ctl(node, "stalls", key=data_of(node) / "viewer.key").stdout
        self.assertRegex(shown, r"AT +TOOK +KIND +ACTOR +WORK(.*\n)+.* sync +journal +write")
        self.assertEqual(node.operate("GET", "audit?containing=admin-list").json["lines"], [])


if __name__ == "__main__":
    unittest.main()
