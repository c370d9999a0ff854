#!/usr/bin/env python3
"""A scheduled deletion suspends a tenant, can be cancelled, and begins at its time."""
import tempfile
import time
import unittest

from http_node import Node
from own_node import OwnNode

DAY = 86400


class ScheduledDeletion(OwnNode):
    def schedule(self, key, days):
        self.does(self.key, f"PUT tenants/{key.tenant}/deletion", {"after_days": days})
        return self.does(self.key, f"GET tenants/{key.tenant}")

    def test_only_the_deletion_that_is_due_and_not_cancelled_begins(self):
        due, later, cancelled = (self.tenant() for _ in range(3))
        school = self.school(cancelled)
        state = self.state_of(school)
        users = [self.user_in(x) for x in (due, later)]
        self.does(self.key, f"PUT tenants/{due.tenant}", {"suspended": True})
        for key, days in (due, 2), (later, 30), (cancelled, 1):
            shown = self.schedule(key, days)
            at = shown["delete_at"] / 1e6
            self.assertEqual((shown["state"], round((at - time.time()) / DAY)), ("suspended", days))
        self.assertNotIn("delete_at",
                         self.does(self.key, f"DELETE tenants/{cancelled.tenant}/deletion"))

        self.restart_at("+3d")
        self.wait_until_deleted(due.tenant)
        self.refused("wrong_credentials", users[0].token, "GET me")
        self.refused("locked", users[1].token, "GET me")
        self.assertIn("delete_at", self.does(self.key, f"GET tenants/{later.tenant}"))
        self.assert_state(school, state)

    def assert_waits(self, key, at):
        """The deletion of another tenant begins later, and so shows that this one had its turn."""
        self.restart_at(at)
        other = self.tenant()
        self.user_in(other)
        self.does(self.key, f"DELETE tenants/{other.tenant}")
        self.wait_until_deleted(other.tenant)
        self.assertEqual(self.does(self.key, f"GET tenants/{key.tenant}")["state"], "suspended")

    def test_after_a_restore_it_waits_for_the_takeover_and_a_day(self):
        due, target = self.tenant(), self.enterContext(tempfile.TemporaryDirectory())
        self.user_in(due)
        self.schedule(due, 1)
        self.node.ctl("backup", "create", "--cluster", target)
        self.node.kill()
        self.node = self.enterContext(Node(*self.options, "--restore", target))
        self.assertIn("delete_at", self.does(self.key, f"GET tenants/{due.tenant}"))
        self.assert_waits(due, "+3d")
        self.node.ctl("backup", "take-over", "--yes")
        self.assert_waits(due, "+84h")
        self.restart_at("+5d")
        self.wait_until_deleted(due.tenant)


if __name__ == "__main__":
    unittest.main()
