#!/usr/bin/env python3
"""A tenant's deletion is a resource that a backend schedules, reads and cancels."""
import json
import pathlib
import time
import unittest

from audit_trail import DAY, NODE, Audited, ctl, summary
from own_node import OwnNode

DELETION = "tenants/north/deletion"


class Schedules(Audited, OwnNode):
    def setUp(self):
        self.start_node()
        self.ada = self.user_in(self.key.at("north"))

    def schedule(self, days):
        return self.does(self.key, f"PUT {DELETION}", {"after_days": days})

    def north(self):
        return self.does(self.key, "GET tenants/north")

    def apply(self, text, *words):
        """Returns the changes and the warnings."""
        file = pathlib.Path(self.folder(), "setup.toml")
        file.write_text(text)
        done = ctl(self.node, "--json", "--timeout", "60", "apply", file,
                   "--connect", f"127.0.0.1:{self.node.port}", *words)
        self.assertEqual(done.returncode, 0, done.stderr)
        return [(x["action"], x["name"]) for x in json.loads(done.stdout)["changes"]], done.stderr

    def test_it_suspends_and_a_repeat_keeps_the_date(self):
        stream, begun = self.stream(self.ada.token), time.time()
        shown = self.schedule(30)
        self.assertEqual((shown["state"], shown.keys()),
                         ("scheduled", {"state", "requested", "delete_at"}))
        self.assertTrue(begun - 1 <= shown["requested"] / 1e6 <= time.time() + 1, shown)
        self.assertEqual(shown["delete_at"] - shown["requested"], 30 * DAY * 10**6)
        self.assertEqual((self.north()["state"], self.north()["delete_at"]),
                         ("suspended", shown["delete_at"]))
        stream.end()
        self.refused("locked", self.ada.token, "GET me")

        self.restart_at("+2d")
        self.assertEqual(self.does(self.key, f"GET {DELETION}"), shown)
        self.assertEqual(self.schedule(30), shown)
        other = self.schedule(10)
        self.assertEqual(round((other["delete_at"] / 1e6 - begun) / DAY), 12)
        self.assertEqual(self.does(self.key, f"GET {DELETION}"), other)

    def test_cancelling_restores_the_earlier_state(self):
        for state in "suspended", "active":
            before = self.does(self.key, "PUT tenants/north", {"suspended": state == "suspended"})
            self.assertEqual(before["state"], state)
            self.assertEqual(self.does(self.key, f"DELETE {DELETION}"), before)
            self.schedule(30)
            self.schedule(1)
            self.restart()
            for _ in range(2):
                self.assertEqual(self.does(self.key, f"DELETE {DELETION}"), before)
            self.assertEqual(self.north(), before)
            self.refused("not_found", self.key, f"GET {DELETION}")
        self.does(self.ada.token, "GET me")

    def test_an_unknown_tenant_is_not_created(self):
        for route, body in (("PUT tenants/typo/deletion", {"after_days": 30}),
                            ("DELETE tenants/typo/deletion", None),
                            ("GET tenants/typo", None)):
            self.assertEqual(self.ask(self.key, route, body).status, 404, route)
        self.assertEqual(self.does(self.key, "PUT tenants/typo", {})["state"], "active")

    def test_bad_days_and_keys_without_the_right_are_refused(self):
        for body in {}, {"after_days": 0}, {"after_days": 3651}, {"after_days": -1}:
            self.refused("malformed", self.key, f"PUT {DELETION}", body)
        for token in self.bound_key("north"), self.ada.token:
            self.refused("forbidden", token, f"PUT {DELETION}", {"after_days": 30})
            self.refused("forbidden", token, f"DELETE {DELETION}")
        self.assertEqual(self.north()["state"], "active")

    def test_the_tenants_put_schedules_no_deletion(self):
        self.refused("malformed", self.key, "PUT tenants/north", {"delete_after_days": 30})
        self.assertEqual(self.north()["state"], "active")

    def test_a_deletion_that_has_begun_cannot_be_changed(self):
        def codes():
            return [self.ask(self.key, f"PUT {DELETION}", {"after_days": 1}).json.get("code"),
                    self.ask(self.key, f"DELETE {DELETION}").json.get("code")]

        self.does(self.key, "DELETE tenants/north")
        found = codes()
        if self.ask(self.key, "GET tenants/north").status != 404:
            self.assertEqual(found, ["locked"] * 2)
        self.restart_at("+1m")  # The deletion of a tenant begins after some seconds.
        self.wait_until_deleted("north")
        self.assertEqual(codes(), ["not_found"] * 2)

    def test_the_node_begins_it_at_its_time_and_records_that(self):
        self.schedule(2)
        self.restart_at("+3d")
        self.wait_until_deleted("north")
        self.restart_at("+3d")
        *_, scheduled, begun = self.records(tenant="north")
        self.assertEqual(scheduled["action"], "schedule-tenant-deletion")
        self.assertEqual((*summary(begun), begun["detail"]),
                         ("delete-tenant", NODE, "tenant north", "north", "scheduled"))
        self.assertRegex(pathlib.Path(self.node.place.name, "data/audit.log").read_text(),
                         "event=delete-tenant .*tenant=north")

    def test_apply_leaves_a_scheduled_tenant_alone(self):
        self.does(self.key, "PUT tenants/south", {})
        shown = self.schedule(30)
        for text, words, wanted in (("[tenants.west]", ["--prune-tenants", "--yes"],
                                     [("add", "west"), ("delete", "south")]),
                                    ("[tenants.north]\nsuspended = false", [], [])):
            changes, warnings = self.apply(text, *words)
            self.assertCountEqual(changes, wanted)
            self.assertRegex(warnings, "'north'.*scheduled")
            self.assertEqual(self.does(self.key, f"GET {DELETION}"), shown)
            self.assertEqual(self.north()["state"], "suspended")


if __name__ == "__main__":
    unittest.main()
