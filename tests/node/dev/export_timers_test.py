#!/usr/bin/env python3
"""A timer that fires while an export runs is in it once."""
import itertools
import unittest

from additions_backend import in_seconds
from dev_node import Development
from transfer_tools import Gate, Transfers
from webhook_receiver import wait_for


class Export(Development, Transfers):
    def test_a_scheduled_message_may_fire_between_any_two_requests(self):
        self.begin("--user-rate", "0", setup="")
        with Gate(self.node, 1 << 30) as gate:
            self.finish(self.start("export", port=gate.port))
            size = (1 << 30) - gate.left
        for hours in itertools.count(1):
            self.does(self.ada.token, f"POST {self.here}/scheduled",
                      {"at": in_seconds(hours * 3600), "text": f"<{hours}>"})
            with Gate(self.node, size - 800 + hours * 64) as gate:
                tool = self.start("export", port=gate.port)
                wait_for(lambda x=gate, y=tool: x.is_reached.is_set() or y.poll() is not None)
                self.advance(3600)
                gate.is_open.set()
                self.assertEqual(self.finish(tool).stdout.count(f"<{hours}>"), 1)
                if not gate.is_reached.is_set():
                    break


if __name__ == "__main__":
    unittest.main()
