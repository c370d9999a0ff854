#!/usr/bin/env python3
"""On a full disk anybody can still be shut out, and uploads stop long before messages do."""
import os
import pathlib
import shutil
import unittest

from app_backend import add_key, unique
from audit_trail import PASSWORD, Audited, ctl, run
from ports import free_port
from webhook_receiver import wait_for

MIB = 1 << 20


class Reserve(Audited):
    """A large --disk-reserve makes the disk count as full."""

    def setUp(self):
        self.start_node()
        self.ada, self.bob = self.user(), self.user()
        self.room = self.room_of(self.ada, self.bob)
        self.disk = shutil.disk_usage(self.node.place.name)

    def fill(self):
        self.restart("--disk-reserve", str(self.disk.total // MIB + 1))
        wait_for(lambda: self.ask(self.key, f"PUT users/@{unique('new')}", {}).json.get("code")
                 == "storage_full")

    def ask(self, token, route, body=None, **fields):
        """Does not repeat a request that the disk refuses."""
        method, path = route.split()
        return wait_for(lambda: (x := self.node.ask(method, f"/v1/{path}", body, token, **fields))
                        and (x.status < 400 or not x.json["retryable"]
                             or x.json["code"] == "storage_full") and x)

    def assert_shut_out(self, token):
        wait_for(lambda: self.ask(token, "GET me").status in (401, 403, 423))

    def test_a_backend_shuts_users_out(self):
        locked, deactivated = self.user(), self.user()
        north, south = (self.does(self.key, f"POST users/id:{x}/sessions", {}, Parley_Tenant=x)
                        for x in ("north", "south"))
        registered = self.node.register("mal")
        cases = (
            (locked.token, f"PUT users/{locked.id}", {"locked": True}),
            (deactivated.token, f"POST users/{deactivated.id}/deactivate", {}),
            (registered, "PUT users/@mal", {"adopt": True}),
            (f"{north['name']}~{north['token']}", "PUT tenants/north", {"suspended": True}),
            (f"{south['name']}~{south['token']}", "PUT tenants/south/deletion",
             {"after_days": 30}))
        self.fill()
        for token, route, body in cases:
            with self.subTest(route):
                self.does(token, "GET me")
                self.does(self.key, route, body)
                self.assert_shut_out(token)
        self.does(self.key, "PUT settings", {"registration": "closed"})
        wait_for(lambda: self.ask("", "POST users", {"name": "eve", "password": PASSWORD})
                 .json["code"] == "forbidden")

    def test_an_admin_shuts_members_out(self):
        muted, removed, reported = self.user(), self.user(), self.user()
        at = f"rooms/{self.room}"
        self.does(self.ada.token, f"POST {at}/members",
                  {"members": [x.name for x in (muted, removed, reported)]})
        link, = self.does(self.ada.token, f"POST {at}/links")["links"]
        seq = self.send(reported.token, self.room, "spam")
        self.does(self.ada.token, "POST reports",
                  {"conversation": self.room, "seqs": [seq], "reason": "spam"})
        wait_for(lambda: self.does(self.key, "GET cases")["cases"])
        self.fill()
        for route, body in ((f"PUT {at}/bans/@{self.bob.name}", {"reason": "spam"}),
                            (f"PATCH {at}/members/@{muted.name}", {"muted_until": "forever"}),
                            (f"DELETE {at}/members/@{removed.name}", None),
                            (f"DELETE {at}/links/{link['link']}", None)):
            with self.subTest(route):
                self.does(self.ada.token, route, body)
        self.does(self.key, f"POST conversations/{self.room}/cases/{seq}/decision",
                  {"decision": "dismissed"})
        members = self.members(self.key, self.room)
        self.assertEqual(members.keys(), {self.ada.name, muted.name, reported.name})
        self.assertTrue(members[muted.name]["muted_until"])
        self.assertEqual(self.does(self.ada.token, f"GET {at}/links")["links"], [])
        for user in self.bob, removed:
            wait_for(lambda x=user: self.listed(x.token).get(self.room, {"last_seq": 1})
                     .get("last_seq"))

    def test_a_user_logs_devices_out(self):
        key = f"{self.folder()}/key.p8"
        run("openssl", "genpkey", "-algorithm", "EC", "-pkeyopt", "ec_paramgen_curve:P-256",
            "-out", key)
        self.node.ctl("push", "add", "ios", "--apns", key, "--key-id", "KEY4567890",
                      "--team", "TEAM567890", "--topic", "org.example.chat",
                      "--url", f"https://127.0.0.1:{free_port()}")
        first = self.node.register("cyd")
        made = [self.does("", "POST sessions", {"name": "cyd", "password": PASSWORD})
                for _ in range(3)]
        tokens = [f"cyd~{x['token']}" for x in made]
        for token in tokens:
            self.does(token, "PUT me/push", {"app": "ios", "token": os.urandom(8).hex()})
        self.fill()
        for ended, *request in (
                (tokens[0], tokens[0], "DELETE sessions/current"),
                (tokens[1], first, f"DELETE devices/{made[1]['device']}"),
                (tokens[2], first, "PUT me/password", {"old": PASSWORD, "new": "battery staple"})):
            with self.subTest(request[1]):
                self.does(*request)
                self.assert_shut_out(ended)

    def test_an_operator_shuts_users_and_keys_out(self):
        leaked, replaced = (add_key(self.node, "users", "act", name=x) for x in ("leaked", "old"))
        issued = [self.device_of(x, self.ada.id).token for x in (leaked, replaced)]
        registered = self.node.register("cyd")
        password = pathlib.Path(self.folder(), "password")
        password.write_text("battery staple")
        self.fill()
        for tokens, words in (
                ([self.bob.token], ["lock", self.bob.name]),
                ([registered], ["reset-password", "cyd", "--password-file", password]),
                ([leaked, issued[0]], ["key", "remove", "shop", "leaked"]),
                ([replaced, issued[1]], ["key", "add", "shop", "old", "--scope", "read", "--yes"])):
            with self.subTest(words):
                done = ctl(self.node, *words)
                self.assertEqual(done.returncode, 0, done.stderr)
                for token in tokens:
                    self.assert_shut_out(token)

    def test_an_operator_removes_the_key_of_another(self):
        key = self.node.ctl("operator", "add", "olga", "--role", "admin")["key"]
        self.fill()
        self.node.ctl("operator", "remove", "olga")
        wait_for(lambda: self.node.operate("GET", "status", key=key).status == 401)

    def test_a_refused_command_names_the_full_disk(self):
        self.fill()
        done = ctl(self.node, "webhook", "add", "--pull")
        self.assertEqual(done.returncode, 1)
        self.assertRegex(done.stderr, "disk|storage")

    def test_uploads_stop_before_messages(self):
        headroom = min(self.disk.total // 10, 8192 * MIB)
        self.restart("--disk-reserve", str(max(1, (self.disk.free - headroom // 2) // MIB)))
        self.refused("storage_full", self.ada.token, "POST files", b"bytes")
        self.send(self.ada.token, self.room, "still here")


if __name__ == "__main__":
    unittest.main()
