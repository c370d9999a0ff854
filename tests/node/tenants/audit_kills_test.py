#!/usr/bin/env python3
"""A node that is killed directly after its response has the change's audit record."""
import base64
import os
import unittest

from app_backend import signed
from audit_kills import Kills
from audit_trail import BACKEND, JWT_SECRET, NODE, PASSWORD, summary


class OfUsers(Kills):
    def log_in_as_ada(self, password=PASSWORD):
        made = self.does("", "POST sessions", {"name": "ada", "password": password})
        return f"ada~{made['token']}"

    def test_accounts_and_devices(self):
        ada = ("user", "ada"), "user ada"
        self.skip_records()
        self.does("", "POST users", {"name": "ada", "password": PASSWORD})
        self.assert_survives("register", *ada)
        token = self.log_in_as_ada()
        self.assert_survives("login", *ada)

        public = base64.b64encode(os.urandom(32)).decode()
        said = self.stream(token, "quiet_login").ask("set_keys", identity=public, key=public,
                                                     package=public)
        self.assert_survives("set-keys", *ada)
        self.assertIn("done", said)

        self.log_in_as_ada()
        self.skip_records()
        self.does(token, "DELETE devices?others=true")
        self.assert_survives("revoke-devices", *ada)
        self.does(token, "PUT me/password", {"old": PASSWORD, "new": "battery staple"})
        self.assert_survives("change-password", *ada)
        self.does(token, "DELETE sessions/current")
        self.assert_survives("logout", *ada)

        self.restart(*self.jwt_options())  # These turn registration off.
        for _ in range(2):  # The first login also creates the account.
            self.does("", "POST sessions", {"jwt": signed(JWT_SECRET, sub="eve")})
            self.assert_survives("login-by-jwt", ("user", "eve"), "user eve")


class OfBackends(Kills):
    def test_users(self):
        self.does(self.key, f"PUT tenants/{self.desk.tenant}", {})
        other = self.user_in(self.desk)
        self.skip_records()
        name = self.does(self.desk, "PUT users/id:ada", {})["name"]
        about = BACKEND, f"user {name}", self.desk.tenant
        self.assert_survives("put-user", *about)
        for action, route, body in (
                ("import-account", "POST users/id:ada/sessions", {}),
                ("put-user", "PUT users/id:ada", {"confined": True}),
                ("deactivate-user", "POST users/id:ada/deactivate", None),
                ("reactivate-user", "POST users/id:ada/reactivate", None),
                ("export-user", "GET users/id:ada/export", None)):
            self.does(self.desk, route, body)
            self.assert_survives(action, *about)
        for action, user, route in (("close-account", "id:ada", "DELETE users/{}"),
                                    ("erase-user", other.id, "POST users/{}/erasure")):
            target = self.by_id(self.desk, user)
            self.does(self.desk, route.format(user))
            self.assert_survives(action, BACKEND, target, self.desk.tenant)

    def test_conversations(self):
        ada = self.user_in(self.desk)
        first, second = (self.room_in(self.desk, ada) for _ in range(2))
        self.skip_records()
        for action, room, route in (("export-conversation", first, "GET conversations/{}/export"),
                                    ("delete-conversation", first, "DELETE conversations/{}"),
                                    ("erase-conversation", second,
                                     "POST conversations/{}/erasure")):
            self.does(self.desk, route.format(room))
            self.assert_survives(action, BACKEND, f"conversation {room}", self.desk.tenant)

    def test_deletions_in_a_room(self):
        ada = self.user_in(self.desk)
        room = self.room_in(self.desk, ada)
        own, other = (self.send(ada.token, room, "hello") for _ in range(2))
        self.skip_records()
        self.does(ada.token, f"DELETE conversations/{room}/messages/{own}")  # It has no record.
        for action, route, body in (
                ("delete-message", f"DELETE conversations/{room}/messages/{other}", None),
                ("set-retention", f"PATCH rooms/{room}", {"keep": {"messages": 1}}),
                ("dissolve-room", f"DELETE rooms/{room}", None)):
            self.does(self.desk, route, body)
            self.assert_survives(action, BACKEND, f"conversation {room}", self.desk.tenant)

    def test_a_token_that_creates_its_user(self):
        self.skip_records()
        for _ in range(2):
            name = self.does(self.desk, "POST users/id:ada/tokens", {})["name"]
        self.assert_survives("put-user", BACKEND, f"user {name}", self.desk.tenant)

    def test_tenants(self):
        self.does(self.key, "PUT tenants/south", {})
        self.skip_records()
        for action, route, body in (
                ("put-tenant", "PUT tenants/north", {}),
                ("put-quotas", "PUT tenants/north/quotas", {"max_users": 5}),
                ("put-tenant", "PUT tenants/north", {"suspended": True}),
                ("schedule-tenant-deletion", "PUT tenants/north/deletion", {"after_days": 30}),
                ("cancel-tenant-deletion", "DELETE tenants/north/deletion", None),
                ("delete-tenant", "DELETE tenants/north", None)):
            self.does(self.key, route, body)
            self.assert_survives(action, BACKEND, "tenant north", "north")
        self.does(self.key, "POST tenants/south/erasure")
        self.assert_survives("erase-tenant", BACKEND, "tenant south", "south")

    def test_settings(self):
        self.does(self.key, f"PUT tenants/{self.desk.tenant}", {})
        self.skip_records()
        self.set_words(self.desk, "refuse", "casino")
        self.assert_survives("put-words", BACKEND, f"tenant {self.desk.tenant}", self.desk.tenant)
        self.set_type("support", agent=["write"])
        self.assert_survives("put-room-type", BACKEND, "room-type support")
        self.set_words(self.key, "mask", "dolt", room_type="support")
        self.assert_survives("put-words", BACKEND, "room-type support")
        self.does(self.key, "DELETE room-types/support")
        self.assert_survives("delete-room-type", BACKEND, "room-type support")
        self.does(self.key, "PUT rights-profiles/guest", {"deny": ["create_rooms"]})
        self.assert_survives("put-profile", BACKEND, "rights-profile guest")
        self.does(self.key, "DELETE rights-profiles/guest")
        self.assert_survives("delete-profile", BACKEND, "rights-profile guest")
        self.does(self.key, "PUT settings", {"registration": "closed"})
        self.assert_survives("put-settings", BACKEND, "settings app")
        self.does(self.key, "PUT settings/words/mask", b"dolt", Content_Type="text/plain")
        self.assert_survives("put-words", BACKEND, "settings app")

    def test_cases(self):
        room, (seq,) = self.open_cases(1)
        about = BACKEND, f"case {room}-{seq}", self.desk.tenant
        path = f"conversations/{room}/cases/{seq}"
        self.does(self.desk, f"POST {path}/decision", {"decision": "dismissed"})
        self.assert_survives("decide-case", *about)
        self.does(self.desk, f"DELETE {path}")
        self.assert_survives("delete-case", *about)


class OfTheNode(Kills):
    def test_the_deletion_of_a_tenant_deletes_a_case_that_an_operator_keeps(self):
        room, (seq,) = self.open_cases(1)
        case = f"{room}-{seq}"
        self.node.ctl("report", "keep", case, "--for", "365d")
        self.does(self.key, f"DELETE tenants/{self.desk.tenant}")
        self.wait_until_deleted(self.desk.tenant)
        self.restart()
        self.assertEqual([summary(x) for x in self.records() if x["actor_kind"] == "node"],
                         [("delete-case", NODE, f"case {case}", self.desk.tenant)])


if __name__ == "__main__":
    unittest.main()
