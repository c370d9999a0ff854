#!/usr/bin/env python3
"""Operators bind keys and webhooks to tenants, list by tenant, and name a tenant's users."""
import os
import subprocess
import unittest
import urllib.parse
from typing import Any

from app_backend import App, ClusterApp, add_key, unique
from http_node import BIN
from tenant_tools import OF_ALL_TENANTS, Tenants, failure_of
from webhook_receiver import wait_for


class Lists(Tenants):
    def pages(self, what: str, **query: Any) -> list[Any]:
        result: list[Any] = []
        while True:
            page = self.operate(f"GET {what}?{urllib.parse.urlencode(query)}")
            result += page[what]
            if "next" not in page:
                return result
            query["after"] = page["next"]


class OneNode(App, Lists):
    def setUp(self) -> None:
        self.key = add_key(self.node, *OF_ALL_TENANTS, name="all")
        self.north, self.south = unique("North, é/"), unique("")

    def printed(self, *words: str) -> str:
        return subprocess.check_output(
            [os.path.join(BIN, "parleyctl"), "--node", self.node.admin, "--key-file",
             f"{self.node.place.name}/data/admin.key", *words], text=True)

    def test_a_key_is_bound_by_a_command_and_by_a_route(self) -> None:
        by_command = self.bound_key(self.north, "users", "moderate")
        by_route = self.operate(f"POST users/@{unique('office')}/keys",
                                {"name": "a", "scopes": ["users"], "tenant": self.south})["key"]
        for key, tenant in ((by_command, self.north), (by_route, self.south)):
            self.assertEqual(self.does(key, "PUT users/id:7", {})["tenant"], tenant)
            self.assertEqual([x["tenant"] for x in self.pages("keys", tenant=tenant)], [tenant])

    def test_a_refused_key_names_the_cause(self) -> None:
        service = unique("office")
        self.bound_key(self.north, "send", service=service)
        other = "all keys of a service must have the tenant of its first key"
        for name, tenant, scope, status, cause in (
                (service, self.south, "send", 409, other),
                (service, None, "send", 409, other),
                ("shop", self.north, "send", 409, other),
                (service, self.north, "webhooks", 403, "cannot have the scopes webhooks and"),
                (service, self.north, "configure", 403, "cannot have the scopes webhooks and"),
                ("new", "", "send", 400, "1 to 128 bytes"),
                ("new", "x" * 129, "send", 400, "1 to 128 bytes")):
            with self.subTest(name=name, tenant=tenant, scope=scope):
                words = () if tenant is None else ("--tenant", tenant)
                self.assertIn(cause, failure_of(self.node.ctl, "key", "add", name, "k", "--scope",
                                                scope, *words))
                said = self.node.operate("POST", f"users/@{name}/keys",
                                         {"name": "k", "scopes": [scope], "tenant": tenant})
                self.assertEqual(said.status, status)
                self.assertIn(cause, said.json["title"])

    def test_a_webhook_has_a_tenant_and_names_its_users_and_rooms(self) -> None:
        ada = self.user_in(self.north, "7")
        room = self.within(self.north, "PUT rooms/key:a", {"title": "a"})["room"]
        by_command = self.node.ctl("webhook", "add", "--pull", "--tenant", self.north,
                                   "--user", "id:7", "--room", "key:a")
        by_route = self.operate("POST webhooks", {"pull": True, "tenant": self.north,
                                                  "users": ["id:7"], "rooms": ["key:a"]})
        for made in (by_command, by_route):
            self.addCleanup(self.operate, f"DELETE webhooks/{made['id']}")
            self.assertEqual((made["tenant"], made["users"], made["rooms"]),
                             (self.north, [ada.name], [room]))
        change, route = ("webhook", "change", str(made["id"])), f"webhooks/{made['id']}"
        self.assertEqual(self.node.ctl(*change, "--no-content")["tenant"], self.north)
        self.assertEqual(self.node.ctl(*change, "--tenant", "all")["tenant"], "all")
        self.assertNotIn("tenant", self.node.ctl(*change, "--all-tenants"))
        self.assertEqual(self.operate(f"PATCH {route}", {"tenant": "s"})["tenant"], "s")
        self.assertNotIn("tenant", self.operate(f"PATCH {route}", {"tenant": ""}))
        self.assertIn("1 to 128 bytes",
                      self.node.operate("PATCH", route, {"tenant": "x" * 129}).json["title"])

    def test_lists_of_a_tenant_have_all_of_it_and_nothing_else_on_pages_of_any_size(self) -> None:
        names = [self.within(self.north, f"PUT users/id:{x}", {})["name"] for x in range(230)]
        rooms = [self.within(self.north, f"PUT rooms/key:{x}", {"title": f"class {x}"})["room"]
                 for x in range(5)]
        self.send(self.user_in(self.north, "0").token, f"@{names[1]}", "a direct chat")
        other, plain = self.user_in(self.south, "0"), self.user()
        self.within(self.south, "PUT rooms/key:0", {"title": "class 3"})
        for limit in (0, 1, 7, 115):
            self.assertCountEqual(
                [x["name"] for x in self.pages("users", tenant=self.north, limit=limit)], names)
            self.assertCountEqual(
                [x["id"] for x in self.pages("rooms", tenant=self.north, limit=limit)], rooms)
        self.assertEqual([x["id"] for x in self.pages("rooms", tenant=self.north, containing="3")],
                         [rooms[3]])
        self.assertEqual(self.operate("GET users?tenant=nowhere"), {"users": []})
        everybody = {x["name"]: x.get("tenant") for x in self.pages("users")}
        self.assertEqual([everybody[x] for x in (names[0], other.name, plain.name)],
                         [self.north, self.south, None])
        self.assertEqual(self.node.operate("GET", f"users?tenant={'x' * 129}").status, 400)

    def test_tenants_are_listed_with_their_states(self) -> None:
        states = {unique("listed"): x % 2 == 0 for x in range(9)}
        for name, suspended in states.items():
            self.does(self.key, f"PUT tenants/{name}", {"suspended": suspended})
        for limit in (0, 2):
            self.assertCountEqual([(x["tenant"], x["state"] == "suspended") for x in
                                   self.pages("tenants", containing="listed", limit=limit)],
                                  states.items())

    def test_commands_and_routes_take_the_ids_and_keys_of_a_tenant(self) -> None:
        ada, bob = self.user_in(self.north, "7"), self.user_in(self.north, "8")
        plain = self.user("7")
        self.within(self.north, "PUT rooms/key:a,b", {"title": "ours"})
        self.send(ada.token, f"@{bob.name}", "psst")
        ctl, north = self.node.ctl, f"tenant:{self.north}/"
        user = ctl("inspect", "user", f"{north}id:7")
        room = ctl("inspect", "room", f"{north}key:a,b")
        self.assertEqual((user["name"], room["title"]), (ada.name, "ours"))
        self.assertEqual((user["tenant"], room["tenant"]), (self.north, self.north))
        self.assertEqual(ctl("inspect", "user", "id:7")["name"], plain.name)
        for pair in (f"{north}id:7,{north}id:8", f"{north}id:7,{bob.name}"):
            self.assertEqual(ctl("inspect", "room", pair)["kind"], "direct")
        in_path = urllib.parse.quote(north, safe=":")
        self.assertEqual(self.operate(f"GET conversations/{in_path}key:a,b")["title"], "ours")
        self.operate(f"POST users/{in_path}id:7/lock", {})
        self.assertTrue(ctl("inspect", "user", ada.name)["locked"])
        self.assertIn("neither a name", failure_of(ctl, "lock", f"{north}key:a,b"))

    def test_cases_are_listed_by_tenant_and_a_flag_names_the_word_list(self) -> None:
        for tenant in (self.north, self.south):
            self.put_words(tenant, "flag", "fight")
            ada, bob = self.user_in(tenant, "7"), self.user_in(tenant, "8")
            self.send(ada.token, f"@{bob.name}", "fight")
        case, = wait_for(lambda: self.node.ctl("reports", "--tenant", self.south)["cases"])
        self.assertEqual(self.operate(f"GET reports?tenant={self.south}")["cases"], [case])
        self.assertRegex(self.printed("report", "show", case["case"]), r"\(word list\)")
        self.assertEqual(case["tenant"], self.south)
        self.assertRegex(self.printed("reports"), f"(?s)TENANT.*{self.north}")


class ThreeNodes(ClusterApp, Lists):
    def test_every_node_lists_a_tenant(self) -> None:
        key = self.at_leader(lambda _: self.bound_key("north", "users", service="office"))
        names = [self.does(key, f"PUT users/id:{x}", {})["name"] for x in range(9)]
        for self.node in self.nodes:
            self.assertCountEqual([x["name"] for x in self.pages("users", tenant="north", limit=4)],
                                  ["office", *names])
            self.assertEqual([x["tenant"] for x in wait_for(lambda: self.pages("tenants"))],
                             ["north"])


if __name__ == "__main__":
    unittest.main()
