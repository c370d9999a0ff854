#!/usr/bin/env python3
"""Audit records are replicated, backed up, encrypted, and deleted after their retention period."""
import json
import os
import unittest

from app_backend import ClusterApp
from audit_trail import (BACKEND, DAY, OPERATOR, Audited, DevNode, ctl, data_of, insist, key_file,
                         run, summary)
from disk_files import age_uploads, files_below
from http_node import BIN, Node
from tenant_backend import ALL_SCOPES, Key, random_word, without
from webhook_receiver import wait_for


class OneNode(Audited):
    def test_records_outlive_a_deleted_and_an_erased_tenant(self):
        self.start_node()
        before = {}
        for tenant in "north", "south":
            key = self.key.at(tenant)
            target = self.by_id(key, self.user_in(key).id)
            before[tenant] = [without(x, "app_id") | {"target": target}
                              for x in self.records(tenant=tenant)]
        age_uploads(data_of(self.node))
        self.does(self.key, "DELETE tenants/north")
        self.does(self.key, "POST tenants/south/erasure")
        self.wait_until_deleted("north", "south")
        wait_for(lambda: self.does(self.key, "GET tenants/south/deletion")["state"] == "erased")
        self.restart()
        for tenant, action in ("north", "delete-tenant"), ("south", "erase-tenant"):
            *earlier, last = self.records(tenant=tenant)
            self.assertEqual(earlier, before[tenant])
            self.assertEqual(summary(last), (action, BACKEND, f"tenant {tenant}", tenant))
            self.assertEqual(self.node.ctl("audit", "--tenant", tenant)["records"][-1]["id"],
                             last["id"])

    def test_a_bound_key_sees_nothing_of_an_earlier_tenant_of_that_name(self):
        self.start_node()
        self.does(self.key, "PUT tenants/north", {})
        self.does(self.key, "DELETE tenants/north")
        self.wait_until_deleted("north")
        self.does(self.key, "PUT tenants/north", {})
        self.assertEqual(self.actions(self.bound_key("north")), ["put-tenant", "admin-add-key"])
        self.assertEqual(self.actions(tenant="north"),
                         ["put-tenant", "delete-tenant", "put-tenant", "admin-add-key"])

    def test_they_tell_who_erased_a_user(self):
        self.start_node()
        north = self.key.at("north")
        self.user_in(north, "bob")
        ada = self.user_in(north, "ada")
        self.does(north, "POST users/id:ada/erasure")
        expected = ["put-user", "import-account", "erase-user"]
        self.assertEqual(self.actions(north, user="id:ada"), expected)
        found = self.node.ctl("audit", "--tenant", "north", "--user", "id:ada")["records"]
        self.assertEqual([x["action"] for x in found], expected)
        self.assertNotIn(ada.name, str(found))
        self.refused("malformed", self.key, "GET audit-records?tenant=north&user=id:ada")

    def test_a_cancelled_deletion_has_a_record(self):
        self.start_node()
        self.does(self.key, "PUT tenants/north", {})
        self.does(self.key, "PUT tenants/north/deletion", {"after_days": 30})
        self.does(self.key, "DELETE tenants/north/deletion")
        self.assertEqual(self.actions()[-2:],
                         ["schedule-tenant-deletion", "cancel-tenant-deletion"])

    def test_a_backup_has_them(self):
        self.start_node()
        for _ in range(10):
            self.user_in(self.key.at("north"))
        records, of_north, target = self.records(), self.records(tenant="north"), self.folder()
        self.node.ctl("--timeout", "60", "backup", "create", "--cluster", target)
        self.node = self.enterContext(Node("--restore", target))
        self.assertEqual(self.records()[:len(records)], records)
        self.assertEqual(self.records(tenant="north"), of_north)

    def test_a_data_key_encrypts_them(self):
        self.start_node("--data-key", key_file(self.folder()))
        tenant = random_word()
        self.does(self.key, f"PUT tenants/{tenant}", {})
        for _ in range(2):  # First in the write-ahead log, and then in a table.
            self.assertEqual(self.actions(tenant=tenant), ["put-tenant"])
            self.assertEqual([path for path, x in files_below(data_of(self.node)).items()
                              if tenant[2:].encode() in x or b"put-tenant" in x], [])
            self.restart()

    def test_exports_logins_and_node_commands_work_on_a_full_disk(self):
        self.start_node()
        ada = self.user_in(self.key)
        self.stream(ada.token)  # The first login of a device needs space, also without a record.
        room = self.room_in(self.key, ada)
        self.restart("--disk-reserve", "1000000000")
        wait_for(lambda: self.node.ask("POST", f"/v1/conversations/{room}/messages", {"text": "x"},
                                       ada.token).json.get("code") == "storage_full")
        before = self.records()
        self.assertEqual(self.node.ask("PUT", "/v1/tenants/north", {}, self.key).json["code"],
                         "storage_full")
        self.assertEqual(self.records(), before)
        for path in f"users/{ada.id}", f"conversations/{room}":
            self.assertEqual(self.node.ask("GET", f"/v1/{path}/export", None, self.key).status, 200)
        self.assertEqual(len(self.operate("GET audit?containing=event=export-")["lines"]), 2)
        self.stream(ada.token)
        self.node.ctl("log", "debug")
        self.assertEqual(self.node.ctl("log")["now"], "debug")


class Retention(Audited):
    def advance(self, days):
        self.operate("POST dev/clock", {"seconds": days * DAY})

    def test_records_are_deleted_after_365_days(self):
        self.use(DevNode(setup=""))
        north = self.key.at("north")
        for number in range(150):
            self.does(north, f"PUT users/id:{number}", {})
        old = self.records()
        self.advance(300)
        self.user_in(north)
        self.user_in(self.key)
        young = self.records(page=old[-1]["id"])
        self.advance(64)
        self.assertEqual(self.records(), old + young)
        self.advance(2)
        wait_for(lambda: self.records() == young)
        self.assertEqual(self.records(north), young[:2])
        self.assertEqual(len(self.all_of(north, "users", "accounts")), 151)

        target = self.folder()  # The node deletes its data when it stops.
        self.node.ctl("--timeout", "60", "backup", "create", "--cluster", target)
        self.node = self.enterContext(Node("--restore", target))
        self.assertEqual(self.records(north), young[:2])
        self.node.kill()
        found = run(os.path.join(BIN, "parleyctl"), "--json", "store", "check", data_of(self.node))
        self.assertFalse(json.loads(found.stdout)["wrong"], found.stdout)


class InACluster(Audited, ClusterApp):
    def setUp(self):
        self.key = Key(self.add_key("shop", *ALL_SCOPES, "audit", name="main"))
        wait_for(lambda: self.ask(self.key, "GET audit-records").status == 200)

    def test_records_survive_a_node_and_node_commands_need_no_quorum(self):
        first, second, third = self.nodes
        insist(first, "cluster", "rebalance")
        _, actor, target, _ = wait_for(lambda: [summary(x) for x in self.records()
                                                if x["action"] == "admin-rebalance"])[0]
        self.assertEqual((actor, target.split()[0]), (OPERATOR, "node"))
        names = [self.does(self.key.at("north"), f"PUT users/id:{x}", {})["name"]
                 for x in range(40)]
        self.kill(first)
        for self.node in second, third:
            self.assertEqual([summary(x) for x in self.records(tenant="north", limit=15)],
                             [("put-user", BACKEND, f"user {x}", "north") for x in names])
        self.assertEqual(len(insist(third, "audit", "--tenant", "north")["records"]), len(names))

        self.kill(second)
        done = ctl(third, "--timeout", "60", "log", "debug")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertEqual(third.ctl("log")["now"], "debug")
        wait_for(lambda: third.operate("GET", "audit?containing=admin-log").json["lines"])


if __name__ == "__main__":
    unittest.main()
