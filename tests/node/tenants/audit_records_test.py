#!/usr/bin/env python3
"""Who reads which audit records, what they contain, and which lines the audit log has."""
import datetime
import json
import time
import unittest

from app_backend import add_key, signed
from audit_trail import (BACKEND, JWT_SECRET, OPERATOR, PASSWORD, Audited, ctl, data_of, key_file,
                         summary)
from data_rights import Markers
from tenant_backend import Key
from webhook_receiver import Receiver, wait_for


def ids(records):
    return [x["id"] for x in records]


def as_date(microseconds):
    epoch = datetime.datetime(1970, 1, 1, tzinfo=datetime.UTC)
    return (epoch + datetime.timedelta(microseconds=microseconds)).isoformat()


class Reading(Audited):
    def setUp(self):
        self.start_node()
        self.north, self.south = self.key.at("north"), self.key.at("north-east")
        for key in self.north, self.south, self.key:
            self.user_in(key)

    def auditor(self, tenant):
        return Key(self.node.ctl("key", "add", f"office-{tenant}", "audit", "--scope", "audit",
                                 "--tenant", tenant)["key"])

    def test_pages_have_each_record_once_and_the_oldest_first(self):
        names = [self.does(self.north, f"PUT users/id:{x}", {})["name"] for x in range(120)]
        records = self.records()
        self.assertEqual([x["target"] for x in records[-120:]], [f"user {x}" for x in names])
        self.assertEqual(ids(records), sorted(set(ids(records))))
        self.assertEqual([x["time"] for x in records], sorted(x["time"] for x in records))
        for query in {}, {"limit": 100}, {"limit": 1000}:
            self.assertEqual(self.page(self.key, **query)["records"], records[:100], query)
        self.assertEqual(self.records(limit=7), records)
        self.assertEqual(self.records(tenant="north", limit=50),
                         [x for x in records if x.get("tenant") == "north"])
        self.assertEqual(self.records(page=records[40]["id"]), records[41:])
        self.assertEqual(self.page(self.key, page=records[-4]["id"], limit=3),
                         {"records": records[-3:]})
        self.assertEqual(self.page(self.key, page=records[-1]["id"]), {"records": []})

        self.assertEqual(ids(self.node.ctl("audit")["records"]), ids(records))
        first = self.operate("GET audit-records")
        second = self.operate(f"GET audit-records?page={first['next']}")
        self.assertEqual((len(first["records"]), second.get("next")), (100, None))
        self.assertEqual(ids(first["records"] + second["records"]), ids(records))

    def test_since_is_inclusive_and_until_is_exclusive(self):
        records = self.records()
        since, until = records[2]["time"], records[5]["time"]
        self.assertEqual(self.records(since=since), records[2:])
        self.assertEqual(self.records(since=since + 1), records[3:])
        self.assertEqual(self.records(until=until), records[:5])
        self.assertEqual(self.records(since=since, until=until, limit=1), records[2:5])
        self.assertEqual(self.records(since=since, until=since), [])
        self.assertEqual(self.records(since=since, page=records[0]["id"]), records[2:])
        self.assertEqual(self.records(until=since, page=records[5]["id"]), [])
        self.assertEqual(ids(self.operate(f"GET audit-records?since={since}&until={until}")
                             ["records"]), ids(records[2:5]))
        for words, wanted in ((["--since", as_date(since), "--until", as_date(until)],
                               records[2:5]), (["--since", "7d"], records), (["--until", "7d"], []),
                              (["--tenant", "north"], self.records(self.north))):
            self.assertEqual(ids(self.node.ctl("audit", *words)["records"]), ids(wanted), words)

    def test_bad_input_is_refused(self):
        for query in "page=zz", "page=00", "since=yesterday", "limit=-1":
            self.refused("malformed", self.key, f"GET audit-records?{query}")
            self.assertEqual(self.node.operate("GET", f"audit-records?{query}").status, 400, query)
        self.assertEqual(ctl(self.node, "audit", "--since", "yesterday").returncode, 2)

    def test_a_bound_key_and_a_request_with_a_tenant_see_only_that_tenant(self):
        bound = self.auditor("north")
        records = self.records()
        self.assertEqual({x.get("tenant") for x in records}, {None, "north", "north-east"})
        own = [x for x in records if x.get("tenant") == "north"]
        foreign = self.records(self.south)[0]
        for key in bound, self.north:
            self.assertEqual(self.records(key), own)
            self.assertEqual(self.records(key, tenant="north"), own)
            self.assertEqual(self.records(key, page=foreign["id"]),
                             [x for x in own if x["id"] > foreign["id"]])
            for other in "north-east", "unknown":
                self.refused("forbidden", key, f"GET audit-records?tenant={other}")
            stream = self.stream(key, "quiet_login")
            self.assertEqual(stream.ask("audit_records"), {"audit_records": {"records": own}})
            self.assertEqual(stream.ask("audit_records", tenant="north-east")["error"]["code"],
                             "forbidden")
        self.refused("forbidden", bound.at("north-east"), "GET audit-records")
        self.assertEqual(self.records(tenant="unknown"), [])

    def test_it_needs_the_scope_audit_or_the_service_token(self):
        user = self.user_in(self.north)
        other = add_key(self.node, "send", "rooms", "users", "act", "read", "import", "moderate",
                        "configure", "webhooks")
        auditor = add_key(self.node, "audit")
        for token in other, user.token:
            self.refused("forbidden", token, "GET audit-records")
        self.refused("forbidden", self.north, "GET audit-records", Parley_As=user.name)
        self.assertEqual(self.ask("", "GET audit-records").status, 401)
        self.refused("forbidden", auditor, "GET users")
        for token in auditor, f"service~{self.node.secret('service.token')}":
            self.assertEqual(self.records(token), self.records())

    def test_of_the_operators_only_an_admin_reads(self):
        keys = {x: self.operate("POST operators", {"name": f"the-{x}", "role": x})["key"]
                for x in ("admin", "viewer", "moderator")}
        self.assertEqual({role: self.node.operate("GET", "audit-records", key=x).status
                          for role, x in keys.items()},
                         {"admin": 200, "viewer": 403, "moderator": 403})
        for role in "viewer", "moderator":
            self.assertEqual(
                ctl(self.node, "audit", key=data_of(self.node) / f"{role}.key").returncode, 1)
        for key in self.key, add_key(self.node, "webhooks", "audit"):
            self.assertIn(self.node.operate("GET", "audit-records", key=key).status, (401, 403))

    def test_only_operators_see_a_reason(self):
        ada = self.user_in(self.north)
        room = self.room_in(self.north, ada)
        seq = self.send(ada.token, room, "hello")
        olga = f"{self.folder()}/olga.key"
        self.node.ctl("operator", "add", "olga", "--role", "admin", "--save", olga)
        done = ctl(self.node, "erase", "message", room, seq, "--yes", "--hide-only",
                   "--reason", "court order 17", key=olga)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertEqual(summary(self.records()[-1]),
                         ("admin-erase-messages", ("operator", "operator/olga"),
                          f"conversation {room}", "north"))
        self.assertNotIn("court", json.dumps(self.records()))
        for shown in self.node.ctl("audit"), self.operate("GET audit-records"):
            self.assertEqual(shown["records"][-1]["reason"], "court order 17")
        self.assertIn("court order 17", ctl(self.node, "audit").stdout)


class Contents(Audited):
    def setUp(self):
        self.start_node()
        self.desk = self.tenant()
        self.ada, self.bob = self.user_in(self.desk), self.user_in(self.desk)
        self.room = self.room_in(self.desk, self.ada, self.bob)
        self.last = self.records()[-1]["id"]

    def added(self):
        """Returns the records since the last call."""
        records = self.records(page=self.last)
        self.last = records[-1]["id"] if records else self.last
        return [summary(x) for x in records]

    def test_put_user_is_recorded_only_if_it_changes_access(self):
        route = f"PUT users/{self.ada.id}"
        self.does(self.key, "PUT rights-profiles/guest", {"deny": ["create_rooms"]})
        self.added()
        for body in ({}, {"display_name": "Ada"}, {"data": {"a": 1}},
                     {"locked": False, "confined": False, "rights": "", "directory": ""}):
            self.does(self.desk, route, body)
            self.assertEqual(self.added(), [], body)
        for body in ({"locked": True}, {"locked": False}, {"confined": True}, {"rights": "guest"},
                     {"directory": "staff"}, {"locked_until": int(time.time() + 3600) * 10**6}):
            for _ in range(2):
                self.does(self.desk, route, body)
            self.assertEqual(self.added(), [("put-user", BACKEND, f"user {self.ada.name}",
                                             self.desk.tenant)], body)

    def test_logins_by_token_messages_and_reads_store_nothing(self):
        self.stream(self.ada.token)
        self.stream(self.desk, "quiet_login")
        self.send(self.ada.token, self.room, "hello")
        self.does(self.desk, "GET me", Parley_As=self.ada.name)
        self.history(self.desk, self.room)
        self.node.ctl("status")
        self.node.ctl("audit")
        self.assertEqual(self.added(), [])

    def test_only_the_first_page_of_an_export_is_recorded(self):
        path = f"conversations/{self.room}/export"
        crowd = [self.does(self.desk, f"PUT users/id:{x}", {})["name"] for x in range(70)]
        self.does(self.desk, f"POST rooms/{self.room}/members", {"members": crowd})
        self.added()
        self.does(self.desk, f"GET {path}?page={self.does(self.desk, f'GET {path}')['next']}")
        self.assertEqual([x[0] for x in self.added()], ["export-conversation"])

    def test_failures_store_nothing(self):
        self.node.register("eve")
        self.does(self.key, f"PUT tenants/{self.desk.tenant}/quotas", {"max_users": 2})
        self.restart()  # This drops all copies of the earlier quotas.
        reader = add_key(self.node, "read")
        self.added()
        for token, route, body in (
                ("", "POST users", {"name": "eve", "password": PASSWORD}),
                ("", "POST sessions", {"name": "eve", "password": "wrong horse"}),
                (reader, f"DELETE tenants/{self.desk.tenant}", None),
                (self.desk, "PUT users/id:third", {}),
                (self.desk, "POST users/id:third/sessions", {}),
                (self.desk, "POST users/id:nobody/deactivate", None),
                (self.desk, "GET users/id:nobody/export", None),
                (self.key.at("other"), f"GET conversations/{self.room}/export", None),
                (self.key.at("other"), f"DELETE users/@{self.ada.name}", None),
                (self.desk, f"POST conversations/{self.room}/cases/1/decision",
                 {"decision": "dismissed"}),
                (self.key, "PUT tenants/unknown/quotas", {"max_users": 1}),
                (self.key, "PUT tenants/unknown/deletion", {"after_days": 1}),
                (self.key, "DELETE room-types/unknown", None)):
            self.assertIn(self.ask(token, route, body).status, range(400, 500), route)
            self.assertEqual(self.added(), [], route)
        for words in (["lock", "nobody"], ["kick", "user", "nobody"], ["webhook", "remove", "7"],
                      ["key", "remove", "shop", "none"], ["operator", "remove", "nobody"]):
            self.assertEqual(ctl(self.node, *words).returncode, 1, words)
            self.assertEqual(self.added(), [], words)
        ctl(self.node, "lock", "eve", key=data_of(self.node) / "viewer.key")
        self.assertEqual(self.added(), [])

    def test_a_webhook_that_an_api_key_adds_names_that_key(self):
        key = add_key(self.node, "webhooks", "read", name="hooks")
        self.added()
        number = self.node.operate("POST", "webhooks", {"pull": True}, key).json["id"]
        self.assertEqual(self.added(), [("admin-add-webhook", ("backend", "shop/hooks"),
                                         f"webhook {number}", "")])

    def test_an_operators_route_is_recorded_like_its_command(self):
        self.assertLess(self.node.order(self.ada.name, "lock", {}).status, 300)
        self.assertEqual(self.added(),
                         [("admin-lock", OPERATOR, f"user {self.ada.name}", self.desk.tenant)])

    def test_no_record_has_personal_data_or_a_secret(self):
        mark = Markers()
        eve = self.user_in(self.desk, mark["app id"], display_name=mark["display name"],
                           data={"a": mark["data"]})
        room = self.room_in(self.desk, eve, self.bob, name=mark["room key"], title=mark["title"])
        self.set_words(self.desk, "refuse", mark["listed word"])
        seq = self.send(eve.token, room, mark["text"])
        self.does(self.bob.token, "POST reports", {"conversation": room, "seqs": [seq],
                                                   "reason": "spam", "text": mark["report"]})
        self.does(self.desk, f"POST conversations/{room}/cases/{seq}/decision",
                  {"decision": "erased", "tell": mark["decision"]})
        self.does(self.desk, f"GET conversations/key:{mark['room key']}/export")
        self.does("", "POST users", {"name": "cyd", "password": mark["password"]})
        url = f"{self.enterContext(Receiver()).url}/{mark['url']}"
        mark["webhook secret"] = self.node.ctl("webhook", "add", url, "--events",
                                               "timer.unread")["secret"][8:]
        mark["new password"] = self.node.ctl("reset-password", "cyd")["password"]
        mark["operator key"] = self.operate("POST operators",
                                            {"name": "olga", "role": "admin"})["key"]
        mark["token"], mark["API key"] = eve.token.split("~")[1], self.key.split("~")[1]
        outsider = self.user_in(self.key, mark["outsider's app id"])
        for words in ["lock"], ["unlock"], ["kick", "user"], ["trace", "user"]:
            self.node.ctl(*words, outsider.id)
        self.node.ctl("close-room", room, "--yes")
        for route in "GET {}/export", "POST {}/deactivate", "POST {}/reactivate", "POST {}/erasure":
            self.does(self.desk, route.format(f"users/{eve.id}"))
        wait_for(lambda: {"admin-kick", "admin-follow"} < set(self.actions()))
        self.assertEqual(self.records()[-1].get("app_id"), None)
        self.assertIn(mark["outsider's app id"], [x.get("app_id") for x in self.records()])
        self.does(self.key, f"DELETE users/{outsider.id}")  # App ids are shown until then.
        shown = json.dumps([self.records(), self.node.ctl("audit")])
        self.assertEqual([place for place, x in mark.items() if x[:20] in shown], [])


class Lines(Audited):
    def lines(self, *words):
        text = (data_of(self.node) / "audit.log").read_text()
        return [x for x in text.splitlines() if set(words) <= set(x.split())]

    def test_successes_are_not_throttled(self):
        self.start_node(*self.jwt_options(), "--jwt-ids", "--jwt-tenant-claim", "school")
        for number in range(50):
            self.does(self.key.at("north"), f"PUT users/id:{number}", {})
            self.does("", "POST sessions",
                      {"jwt": signed(JWT_SECRET, sub=str(number), school="north")})
        for action in "put-user", "login-by-jwt":
            wait_for(lambda x=action: len(self.lines(f"event={x}")) >= 50)
            self.assertEqual(len(self.lines(f"event={action}", "tenant=north", "outcome=done")), 50)
            self.assertEqual(self.actions(tenant="north").count(action), 50)

    def test_failures_are_throttled_and_hide_no_success(self):
        self.start_node()
        for _ in range(50):
            self.refused("not_found", self.key, "PUT tenants/north/quotas", {})
        self.does(self.key, "PUT tenants/north", {})
        wait_for(lambda: self.lines("event=put-tenant", "tenant=north", "outcome=done"))
        self.assertIn(len(self.lines("event=put-quotas")), range(1, 50))

    def test_each_record_has_a_line_with_its_tenant(self):
        self.start_node()
        north = self.key.at("north")
        self.does(self.key, "PUT tenants/north", {})
        ada, bob = self.user_in(north), self.user_in(north)
        room = self.room_in(north, ada, bob)
        self.set_words(north, "refuse", "casino")
        self.bound_key("north")
        self.does(bob.token, "DELETE sessions/current")
        self.node.ctl("lock", bob.name)
        self.node.ctl("close-room", room, "--yes")
        for route in (f"POST users/{ada.id}/deactivate", f"GET conversations/{room}/export",
                      f"DELETE users/{bob.id}"):
            self.does(north, route)
        self.does(self.key, "PUT tenants/north/deletion", {"after_days": 1})
        self.does(self.key, "DELETE tenants/north/deletion")
        self.does(self.key, "DELETE tenants/north")
        wait_for(lambda: self.lines("event=delete-tenant"))
        self.assertEqual([x.split()[1].removeprefix("event=") for x in self.lines("tenant=north")],
                         self.actions(tenant="north"))

    def test_the_released_route_works_with_encryption_and_any_log_level(self):
        encrypted, quiet = ("--data-key", key_file(self.folder())), ("--log-level", "warn")
        for options in encrypted, quiet, encrypted + quiet:
            self.start_node(*options)
            self.does(self.key, "PUT tenants/north", {})
            line, = wait_for(lambda: self.operate("GET audit?containing=put-tenant")["lines"])
            self.assertIn("tenant=north", line.split(), options)


if __name__ == "__main__":
    unittest.main()
