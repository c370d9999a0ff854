#!/usr/bin/env python3
"""A tenant's usage equals what its backend has done, and quotas limit it."""
import json
import os
import pathlib
import subprocess
import unittest

from app_backend import ClusterApp
from http_node import BIN
from own_node import OwnNode
from tenant_backend import ALL_SCOPES, Key, Tenants
from webhook_receiver import wait_for


def figures(usage):
    return usage["users"], usage["active_users"], usage["messages"], usage["file_bytes"]


class Usage(OwnNode):
    def usage(self, key, month=""):
        return self.does(self.key, f"GET tenants/{key.tenant}/usage{month and '?month='}{month}")

    def test_it_is_counted_by_day_and_active_users_by_month(self):
        north, south = self.tenant(), self.tenant()
        self.restart_at("@2041-01-30 12:00:00")
        ada, bob, eve = (self.user_in(north) for _ in range(3))
        room = self.room_in(north, ada, bob, eve)
        for _ in range(2):
            self.does(ada.token, f"POST conversations/{room}/messages", {"text": "once"},
                      Idempotency_Key="repeated")
        seq = self.send_file(ada.token, room, bytes(1000))
        self.does(ada.token, f"PUT conversations/{room}/messages/{seq}/reactions?reaction=x")
        self.send(self.user_in(south).token, f"@{self.user_in(south).name}", "elsewhere")

        self.restart_at("@2041-01-31 12:00:00")
        self.send(ada.token, f"@{bob.name}", "second day")
        self.stream(bob.token)
        self.send(north, room, "from the backend")
        self.does(north, f"DELETE users/{eve.id}")

        self.restart_at("@2041-02-02 12:00:00")
        self.send(bob.token, room, "next month")
        january = self.usage(north, "2041-01")
        self.assertEqual([(x["day"], *figures(x)) for x in january["days"][28:]], [
            ("2041-01-29", 0, 0, 0, 0), ("2041-01-30", 3, 1, 2, 1000),
            ("2041-01-31", 2, 2, 2, 1000)])
        self.assertEqual(figures(january), (2, 2, 4, 1000))
        self.assertEqual([figures(x) for x in self.usage(north)["days"]],
                         [(2, 0, 0, 1000), (2, 1, 1, 1000)])
        self.assertEqual(figures(self.usage(south, "2041-01")), (2, 1, 1, 0))
        shown = self.node.ctl("usage", north.tenant, "--month", "2041-01")
        self.assertEqual((shown["messages"], shown["stored_bytes"]), (4, january["stored_bytes"]))
        self.refused("malformed", self.key, f"GET tenants/{north.tenant}/usage?month=2041-13")
        self.refused("not_found", self.key, "GET tenants/nobody/usage")

    def test_stored_bytes_follow_messages_recalls_and_deletions(self):
        desk = self.tenant()
        ada = self.user_in(desk)
        room = self.room_in(desk, ada)
        empty = self.usage(desk)["stored_bytes"]
        seqs = [self.send(ada.token, room, "x" * 4000) for _ in range(3)]
        self.assertIn(self.usage(desk)["stored_bytes"] - empty, range(12_000, 13_000))
        self.does(ada.token, f"DELETE conversations/{room}/messages/{seqs[0]}")
        self.assertIn(self.usage(desk)["stored_bytes"] - empty, range(8_000, 9_000))
        wait_for(lambda: self.ask(desk, f"DELETE conversations/{room}").status == 204)
        self.assertEqual((self.usage(desk)["stored_bytes"], self.usage(desk)["messages"]), (0, 3))

    def test_an_outsiders_file_counts_once_in_each_tenant_where_it_is_sent(self):
        desks, sam = (self.tenant(), self.tenant()), self.user_in(self.key)
        self.does(sam.token, "POST files", b"never sent")
        for desk in *desks, desks[0]:
            room = self.room_in(desk, self.user_in(desk))
            self.does(desk, f"POST rooms/{room}/outsiders", {"outsiders": [sam.id]})
            self.send_file(sam.token, room, bytes(1000))
        self.restart()
        self.assertEqual([self.usage(x)["file_bytes"] for x in desks], [1000, 1000])
        self.does(self.key, f"POST users/{sam.id}/erasure")
        wait_for(lambda: [self.usage(x)["file_bytes"] for x in desks] == [0, 0])

    def test_the_busiest_and_the_most_failing_tenants_are_named(self):
        busy, failing = self.tenant(), self.tenant()
        for number in range(30):
            self.does(busy, f"PUT users/id:{number}", {})
        for _ in range(5):
            self.refused("unknown_user", failing, "GET users/id:nobody")
        shown = wait_for(lambda: (x := self.operate("GET tenant-traffic?at=all")["nodes"][0])
                         and x["busiest"] and x["busiest"][0]["requests"] >= 30 and x)
        self.assertEqual(shown["busiest"][0]["tenant"], busy.tenant)
        self.assertEqual(shown["failing"][0]["tenant"], failing.tenant)
        self.assertGreaterEqual(shown["failing"][0]["failures"], 5)
        self.assertNotIn(busy.tenant, self.node.metrics())


class Quotas(OwnNode):
    def setUp(self):
        super().setUp()
        self.desk = self.tenant()
        self.does(self.key, f"PUT tenants/{self.desk.tenant}", {})

    def test_a_tenant_must_exist(self):
        self.refused("not_found", self.key, "PUT tenants/typo/quotas", {})

    def limit(self, **quotas):
        """A restart drops all copies of the earlier quotas."""
        shown = self.does(self.key, f"PUT tenants/{self.desk.tenant}/quotas", quotas)
        self.assertEqual({x: shown[x] for x in shown if x.startswith("max_")},
                         {x: value for x, value in quotas.items() if value})
        self.restart()

    def test_users(self):
        self.limit(max_users=2)
        ada, bob = self.user_in(self.desk), self.user_in(self.desk)
        for route in "PUT users/id:third", "POST users/id:third/sessions":
            self.assertIn("max_users", self.refused("quota_exceeded", self.desk, route, {}))
        self.does(self.desk, f"PUT users/{ada.id}", {"display_name": "Ada"})
        self.user_in(self.tenant())
        self.does(self.desk, f"DELETE users/{bob.id}")
        self.user_in(self.desk)
        self.limit(max_users=0)
        self.user_in(self.desk)

    def test_an_import_stops_at_the_first_line_over_the_quota(self):
        self.limit(max_users=3)
        file = pathlib.Path(self.node.place.name, "users.jsonl")
        file.write_text("".join(json.dumps({"type": "user", "user": f"id:{x}"}) + "\n"
                                for x in range(40, 0, -1)))
        done = subprocess.run(
            [os.path.join(BIN, "parleyctl"), "import", file, "--tenant", self.desk.tenant,
             "--connect", f"127.0.0.1:{self.node.port}", "--timeout", "60"], check=False,
            env=os.environ | {"PARLEY_API_KEY": self.key}, capture_output=True, text=True)
        self.assertRegex(done.stderr, r"line 4\b.*max_users")
        self.assertEqual({x["id"] for x in self.all_of(self.desk, "users", "accounts")},
                         {"40", "39", "38"})

    def test_file_bytes(self):
        self.limit(max_file_bytes=201_500)
        ada, bob = self.user_in(self.desk), self.user_in(self.desk)
        self.does(ada.token, "POST files", b"a" * 200_000)
        self.does(self.desk, "POST files", b"b" * 1000)
        for token in bob.token, self.desk:
            self.assertIn("max_file_bytes",
                          self.refused("quota_exceeded", token, "POST files", b"c" * 501))
        self.does(ada.token, "POST files", b"d" * 500)
        for again in b"a" * 200_000, b"d" * 500:
            self.assertEqual(self.does(ada.token, "POST files", again)["size"], len(again))
            self.refused("quota_exceeded", ada.token, "POST files", again.upper())
        self.does(self.tenant(), "POST files", b"e" * 300_000)

    def test_messages_per_minute(self):
        ada = self.user_in(self.desk)
        rooms = [self.room_in(self.desk, ada) for _ in range(4)]
        self.limit(max_messages_per_minute=1)

        def send(room):
            return wait_for(lambda: (x := self.node.ask(
                "POST", f"/v1/conversations/{room}/messages", {"text": "x"}, ada.token,
                Idempotency_Key=room)).status != 503 and x)
        self.assertEqual(send(rooms[0]).status, 201)
        refused = next(x for x in map(send, rooms[1:]) if x.status != 201)
        self.assertEqual((refused.status, refused.json["code"]), (429, "too_fast"))
        self.assertIn("max_messages_per_minute", refused.json["title"])
        self.assertIn(int(refused.fields["Retry-After"]), range(1, 62))
        self.assertLess(send(rooms[0]).status, 300)  # A repeat is no new message.

    def test_a_broadcast_leaves_the_rate_to_the_users(self):
        users = [self.user_in(self.desk) for _ in range(4)]
        self.limit(max_messages_per_minute=1)
        self.does(self.desk, "POST broadcasts", {"text": "news"})
        wait_for(lambda: all(self.listed(x.token) for x in users))
        self.assertEqual(self.node.ask("POST", f"/v1/conversations/@{users[1].name}/messages",
                                       {"text": "x"}, users[0].token).status, 201)


class UsageInACluster(Tenants, ClusterApp):
    def test_it_is_exact_after_a_change_of_leaders(self):
        self.key = Key(self.add_key("vendor", *ALL_SCOPES))
        desk = self.tenant()
        users = [self.user_in(desk) for _ in range(6)]
        rooms = [self.room_in(desk, x) for x in users]

        def send_all(*keys):
            for user, room in zip(users, rooms, strict=True):
                for key in keys:
                    self.does(user.token, f"POST conversations/{room}/messages", {"text": "x"},
                              Idempotency_Key=key)
        send_all("first")
        self.kill(self.nodes[2])
        send_all("first", "second")
        self.node = self.nodes[1]
        usage = self.does(self.key, f"GET tenants/{desk.tenant}/usage")
        self.assertEqual(figures(usage), (6, 6, 12, 0))


if __name__ == "__main__":
    unittest.main()
