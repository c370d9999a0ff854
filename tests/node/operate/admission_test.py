#!/usr/bin/env python3
"""A node with too much work refuses some of it, says so, and loses nothing."""
import http.client
import json
import os
import pathlib
import signal
import subprocess
import tempfile
import unittest
import unittest.mock

from http_node import BIN, PATIENCE, Node, exchange
from operating import data_of, logged, metric
from webhook_receiver import wait_for


class SlowNode(unittest.TestCase):
    def test_it_sheds_sends_and_stays_ready(self) -> None:
        slow = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()), "slow")
        with unittest.mock.patch.dict(os.environ, LD_PRELOAD=f"{BIN}/../lib/bad_disk.so",
                                      BAD_DISK_SYNC_MS="400", BAD_DISK_SLOW_WHILE=str(slow)):
            node = self.enterContext(Node("--max-queue-delay", "100"))
        ada = node.account("ada")
        swarm = self.enterContext(subprocess.Popen(
            [f"{BIN}/parley-swarm", "--connect", f"127.0.0.1:{node.port}", "--service-token",
             data_of(node) / "service.token", "--users", "100", "--open-loop", "--rate", "4000",
             "--seconds", "600", "--drain-seconds", "300", "--json", "-"],
            stdout=subprocess.PIPE, stderr=subprocess.DEVNULL))
        self.addCleanup(swarm.kill)
        wait_for(lambda: metric(node, "parley_messages_stored_total") > 1000)

        slow.touch()
        wait_for(lambda: metric(node, "parley_requests_shed_total") > 1000)
        wait_for(lambda: metric(node, "parley_shards_behind") > 0)
        self.assertRegex(str(logged(node, "event=overloaded")), r"refused=[1-9]")
        for port in node.port, node.monitoring:
            probe = http.client.HTTPConnection("127.0.0.1", port, timeout=PATIENCE)
            self.addCleanup(probe.close)
            for path in "/healthz", "/readyz":
                self.assertEqual(exchange(probe, "GET", path).status, 200)
        self.assertLess(node.ask("DELETE", "/v1/sessions/current", None, ada).status, 300)

        slow.unlink()
        swarm.send_signal(signal.SIGUSR1)
        seen = json.loads(swarm.communicate()[0])
        self.assertTrue(seen["passed"], seen["examples"])
        self.assertEqual(seen["acked"], seen["sent"])
        self.assertGreater(seen["errors"]["overloaded"], 1000)
        wait_for(lambda: metric(node, "parley_shards_behind") == 0)


if __name__ == "__main__":
    unittest.main()
