#!/usr/bin/env python3
"""A node that is killed directly after an operator's command has its audit record."""
import unittest

from audit_kills import Kills
from audit_trail import OPERATOR
from webhook_receiver import Receiver, wait_for


class OfOperators(Kills):
    def assert_stores(self, action, target, *words, tenant=""):
        self.node.ctl("--timeout", "60", *words)
        self.assert_survives(action, OPERATOR, target, tenant)

    def test_users_and_rooms(self):
        ada, bob, eve = (self.user_in(self.desk) for _ in range(3))
        room = self.room_in(self.desk, ada, bob, eve)
        seq = self.send(ada.token, room, "hello")
        self.send(eve.token, room, "hello")
        file = self.does(bob.token, "POST files", b"a picture")["sha256"]
        self.node.register("cyd")
        self.skip_records()
        for action, target, *words in (
                ("admin-lock", f"user {ada.name}", "lock", ada.name),
                ("admin-lock", f"user {ada.name}", "unlock", ada.name),
                ("admin-erase-messages", f"conversation {room}",
                 "erase", "message", room, str(seq), "--yes", "--hide-only"),
                ("admin-erase-user", f"user {eve.name}",
                 "erase", "user", eve.name, "--yes", "--hide-only"),
                ("admin-dissolve", f"conversation {room}", "close-room", room, "--yes"),
                ("admin-close-account", self.by_id(self.desk, ada.id),
                 "close-account", ada.name, "--yes")):
            self.assert_stores(action, target, *words, tenant=self.desk.tenant)
        self.assert_stores("admin-reset-password", "user cyd", "reset-password", "cyd")
        self.assert_stores("admin-erase-file", f"file {file}",
                           "erase", "file", file, "--yes", "--hide-only")

    def test_cases(self):
        room, seqs = self.open_cases(4)
        for seq, (verb, *more) in zip(seqs, (["dismiss"], ["erase", "--yes"],
                                             ["keep", "--for", "365d"])):
            case = f"{room}-{seq}"
            self.assert_stores(f"admin-{verb}-case", f"case {case}", "report", verb, case, *more,
                               tenant=self.desk.tenant)
        case = f"{room}-{seqs[-1]}"
        self.node.ctl("report", "lock", case, "--for", "2h")
        lock = "admin-lock", OPERATOR, f"user {self.author.name}", self.desk.tenant
        self.assert_survives("admin-lock-case", OPERATOR, f"case {case}", self.desk.tenant, [lock])

    def test_keys(self):
        self.does(self.key, "PUT tenants/north", {})
        self.skip_records()
        self.assert_stores("admin-add-key", "service office", "key", "add", "office", "desk",
                           "--scope", "read", "--tenant", "north", tenant="north")
        self.assert_stores("admin-remove-key", "service office", "key", "remove", "office", "desk",
                           tenant="north")
        self.assert_stores("admin-add-operator", "operator olga",
                           "operator", "add", "olga", "--role", "viewer")
        self.assert_stores("admin-remove-operator", "operator olga", "operator", "remove", "olga")
        self.assert_stores("admin-renew-service-token", "service service",
                           "renew", "service-token")
        self.assert_stores("admin-end-service-tokens", "service service",
                           "renew", "service-token", "--finish")

    def test_webhooks(self):
        receiver = self.enterContext(Receiver())
        self.skip_records()
        number = str(self.node.ctl("webhook", "add", receiver.url)["id"])
        target = f"webhook {number}"
        self.assert_survives("admin-add-webhook", OPERATOR, target)
        for action, verb, *more in (("change-webhook", "change", "--no-content"),
                                    ("renew-webhook-secret", "secret"),
                                    ("replay-webhook", "replay", "--since", "10m"),
                                    ("remove-webhook", "remove")):
            self.assert_stores(f"admin-{action}", target, "webhook", verb, number, *more)

    def test_push_apps_and_the_schedule_of_backups(self):
        self.skip_records()
        for verb, *more in (("add", "--web", "mailto:ops@example.invalid"),
                            ("change", "--no-text"), ("remove",)):
            self.assert_stores(f"admin-{verb}-push-app", "push-app site",
                               "push", verb, "site", *more)
        self.assert_stores("admin-set-push-delay", "settings", "push", "delay", "5")
        self.assert_stores("admin-schedule-backups", "settings",
                           "backup", "schedule", self.folder(), "--every", "6h")

    def test_commands_that_change_no_rows(self):
        """Their records are stored afterwards, so each kill waits for one."""
        ada = self.user_in(self.desk)
        self.skip_records()
        for action, target, tenant, *words in (
                ("admin-kick", f"user {ada.name}", self.desk.tenant, "kick", "user", ada.name),
                ("admin-log", "node", "", "log", "debug"),
                ("admin-renew-key", "node", "", "renew", "key"),
                ("admin-backup", "node", "", "backup", "create", self.folder()),
                ("admin-cluster-backup", "node", "",
                 "backup", "create", "--cluster", self.folder()),
                ("admin-follow", f"user {ada.name}", self.desk.tenant, "trace", "user", ada.name)):
            self.node.ctl("--timeout", "60", *words)
            wait_for(self.new_records)
            self.assert_survives(action, OPERATOR, target, tenant)
        self.node.ctl("drain")  # From now on only the operator can read.
        wait_for(lambda: self.node.ctl("audit")["records"][-1]["action"] == "admin-drain")
        self.assert_survives("admin-drain", OPERATOR, "node")


if __name__ == "__main__":
    unittest.main()
