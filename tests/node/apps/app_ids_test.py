#!/usr/bin/env python3
"""A backend names users and rooms by the app's ids and keys, and manages the users."""
import json
import tempfile
import unittest
from typing import Any

from app_backend import (DERIVED_NAME, SCOPES, App, Requests, Stream, add_key, in_path, signed,
                         unique)
from http_node import Node
from webhook_receiver import wait_for

PASSWORD = "correct horse"
BAD_IN_PATHS = ("", "x" * 257, "%C3%A9" * 128 + "x", "%FF", "a%C3", "%ED%A0%80")


class Ids(App):
    def test_the_node_has_the_feature(self) -> None:
        self.assertIn("apps", self.does("", "GET limits")["features"])

    def test_ids_are_compared_exactly_and_come_back_as_written(self) -> None:
        ids = ("ada", "Ada", "ada ", "a/b", "a%2Fb", "a+b", "a b", "a?b#c", "auth0|64f1", "id:ada",
               "\u00e9", "e\u0301", "雪", '"\\', "x" * 256, "\u00e9" * 128)
        names = set()
        for text in ids:
            with self.subTest(text):
                made = self.does(self.key, f"PUT users/{in_path('id:' + text)}", {}, 201)
                self.assertEqual(made["id"], text)
                self.assertRegex(made["name"], DERIVED_NAME)
                room = self.does(self.key, f"PUT rooms/{in_path('key:' + text)}",
                                 {"title": "t", "members": [f"id:{text}"]}, 201)
                self.assertEqual(room["key"], text)
                self.assertEqual(list(self.roles(room["room"])), [made["name"]])
                names |= {made["name"], room["room"]}
        self.assertEqual(len(names), 2 * len(ids))

    def test_an_empty_long_or_broken_id_is_refused(self) -> None:
        for text in BAD_IN_PATHS:
            for route, body in ((f"PUT users/id:{text}", {}), (f"GET users/id:{text}", None),
                                (f"POST users/id:{text}/sessions", {}),
                                (f"PUT rooms/key:{text}", {"title": "t"}),
                                (f"GET rooms/key:{text}", None)):
                with self.subTest(route[:40]):
                    self.refused("bad_name", self.key, route, body)
        for text in ("", "x" * 257):
            self.refused("bad_name", self.key, "POST rooms",
                         {"title": "t", "members": [f"id:{text}"]})
            self.refused("bad_name", self.key, "GET me", Parley_As=f"id:{text}")
        self.refused("bad_name", self.key, "GET me", Parley_As="id:\xff")

    def test_a_key_is_no_user_and_an_id_is_no_room(self) -> None:
        ada, key = self.user(), f"key:{unique('room')}"
        self.does(self.key, f"PUT rooms/{key}", {"title": "t"})
        for route, body in ((f"PUT users/{key}", {}), (f"GET rooms/{ada.id}", None),
                            (f"PUT rooms/{ada.id}", {"title": "t"}),
                            (f"POST rooms/{key}/members", {"members": [key]})):
            with self.subTest(route):
                self.assertIn(self.ask(self.key, route, body).status, (400, 404))

    def test_an_id_stands_wherever_a_name_does(self) -> None:
        ada, bob, eve = self.user(), self.user(), self.user()
        key = f"key:{unique('room')}"
        room = self.does(self.key, f"PUT rooms/{key}", {"title": "t", "members": [ada.id]})["room"]
        self.does(self.key, f"POST rooms/{key}/members", {"members": [bob.id, eve.name]})
        self.does(self.key, f"PATCH rooms/{key}/members/{bob.id}", {"role": "admin"})
        self.does(self.key, f"DELETE rooms/{key}/members/{eve.id}")
        self.assertEqual(self.roles(room), {ada.name: "member", bob.name: "admin"})
        self.send(self.key, key, "look", mentions=[ada.id])
        self.assertEqual(self.history(ada.token, room)[-1]["mentions"], [ada.name])
        self.send(self.key, ada.id, "alone")
        self.does(self.key, "POST messages", {"to": [ada.id, bob.id], "text": "both"})
        self.assertEqual(self.texts(ada.token, "@shop"), ["alone", "both"])
        self.assertEqual(self.texts(bob.token, "@shop"), ["both"])

    def test_an_id_stands_in_requests_for_a_user(self) -> None:
        ada, bob = self.user(), self.user()
        self.assertEqual(self.does(self.key, "GET me", Parley_As=ada.id)["name"], ada.name)
        room = self.room_of(ada, bob)
        self.does(self.key, f"PATCH rooms/{room}", {"owner": bob.id}, Parley_As=ada.id)
        self.assertEqual(self.does(bob.token, f"GET rooms/{room}/members")["offered_to"], bob.name)
        self.does(self.key, "POST reports", {"user": bob.id, "reason": "spam"}, Parley_As=ada.id)
        reports = wait_for(lambda: self.does(ada.token, "GET me/reports")["reports"])
        self.assertEqual([x["user"] for x in reports], [bob.name])
        self.does(self.key, f"POST conversations/{bob.id}/messages", {"text": "hi"},
                  Parley_As=ada.id)
        self.assertEqual(self.texts(bob.token, f"@{ada.name}"), ["hi"])

    def test_a_text_that_looks_like_an_id_stays(self) -> None:
        ada = self.user()
        room = self.managed_room(ada, title=ada.id)
        self.send(ada.token, room, ada.id)
        self.send(self.key, room, "key:17")
        self.assertEqual(self.does(ada.token, f"GET rooms/{room}")["title"], ada.id)
        self.assertEqual(self.texts(ada.token, room), [ada.id, "key:17"])

    def test_a_person_may_write_no_ids_and_only_the_keys_of_known_rooms(self) -> None:
        ada, bob, key = self.user(), self.user(), f"key:{unique('room')}"
        self.does(self.key, f"PUT rooms/{key}", {"title": "t", "members": [ada.id]})
        for route, body in ((f"GET users/{bob.id}", None), ("GET users/id:nobody", None),
                            (f"GET users/{bob.id}/avatar", None), (f"PUT users/{ada.id}", {}),
                            ("PUT rooms/key:new", {"title": "t"}),
                            ("POST messages", {"to": [bob.id], "text": "hi"}),
                            ("POST rooms", {"title": "t", "members": [bob.id]})):
            with self.subTest(route):
                self.refused("forbidden", ada.token, route, body)
        for route, body in ((f"GET rooms/{key}", None),
                            (f"POST conversations/{key}/messages", {"text": "hi"})):
            self.does(ada.token, route, body)
            self.refused("unknown_conversation", bob.token, route, body)
        self.refused("forbidden", ada.token, "GET me", Parley_As=bob.id)
        self.refused("login_first", "", f"GET users/{bob.id}")

    def test_a_connection_keeps_no_right_to_ids_for_its_next_user(self) -> None:
        stream, ada = self.stream(self.key, "quiet_login"), self.user()
        self.assertIn("resolved", stream.ask("resolve", text=ada.id))
        self.assertIn("session", stream.ask("act_for", name=ada.name))
        self.assertEqual(stream.ask("resolve", text=ada.id)["error"]["code"], "forbidden")

    def test_the_service_token_writes_ids_but_manages_no_room(self) -> None:
        ada = self.user()
        self.assertEqual(self.does(self.service, f"GET users/{ada.id}")["name"], ada.name)
        self.refused("forbidden", self.service, "PUT rooms/key:of-the-token", {"title": "t"})
        self.refused("forbidden", self.service, "POST rooms", {"title": "t", "managed": True})

    def test_a_request_has_at_most_300_different_ids(self) -> None:
        def create(code: str, members: list[str]) -> str:
            return self.refused(code, self.key, "POST rooms", {"title": "t", "members": members})
        self.assertIn("300", create("too_large", [f"id:n{i}" for i in range(301)]))
        for members in ([f"id:n{i}" for i in range(300)], ["id:n"] * 301):
            said = self.ask(self.key, "POST rooms", {"title": "t", "members": members})
            self.assertNotIn("ids and keys", said.json["title"])

    def test_a_request_with_256_ids_is_served(self) -> None:
        ids = [f"id:{unique('many')}" for _ in range(256)]
        names = {self.does(self.key, f"PUT users/{x}", {})["name"] for x in ids}
        self.does(self.key, "PUT rooms/key:crowd", {"title": "t", "members": ids})
        members = self.all_of(self.key, "rooms/key:crowd/members", "members")
        self.assertEqual({x["name"] for x in members}, names)

    def test_a_refusal_names_the_id_as_written(self) -> None:
        text = self.refused("unknown_user", self.key, "PUT rooms/key:refused",
                            {"title": "t", "members": [self.user().id, "id:who|ever"]})
        self.assertIn("id:who|ever", text)
        self.refused("unknown_conversation", self.key, "GET rooms/key:refused")
        self.refused("unknown_user", self.key, "GET me", Parley_As="id:who|ever")

    def test_the_result_for_a_receiver_names_the_id_as_written(self) -> None:
        ada = self.user()
        results = self.does(self.key, "POST messages", {"to": [ada.id, "id:none"], "text": "hi"})
        self.assertEqual(results["results"][1],
                         {"to": "id:none", "code": "unknown_user", "reason": "no such user"})

    def test_only_an_id_creates_the_account_of_a_derived_name(self) -> None:
        marked = f"id:{unique('later')}"
        name = self.stream(self.key, "quiet_login").ask("resolve", text=marked)["resolved"]["name"]
        for spelling in (name, name.upper()):
            self.refused("name_taken", "", "POST users", {"name": spelling, "password": PASSWORD})
        self.refused("unknown_user", self.key, f"PUT users/@{name}", {})
        self.refused("unknown_user", self.key, f"POST users/@{name}/sessions", {})
        self.assertEqual(self.does(self.key, f"PUT users/{marked}", {}, 201)["name"], name)
        self.assertEqual(self.does(self.key, f"PUT users/@{name}", {}, 200)["id"], marked[3:])

    def test_another_deployment_derives_other_names(self) -> None:
        with Node() as other:
            made = other.ask("PUT", "/v1/users/id:twin", {}, add_key(other, "users"))
        self.assertEqual(made.status, 201, made.bytes)  # The first use does not get `retry`.
        self.assertNotEqual(made.json["name"], self.user("twin").name)

    def test_services_see_ids_and_keys(self) -> None:
        ada = self.user("seen@example.org")
        room = self.does(self.key, "PUT rooms/key:seen", {"title": "t"})["room"]
        for token in (self.key, self.service):
            self.assertEqual(self.does(token, f"GET users/@{ada.name}")["id"], "seen@example.org")
            ids = {x["name"]: x.get("id") for x in self.all_of(token, "users", "accounts")}
            self.assertEqual((ids[ada.name], ids["shop"]), ("seen@example.org", None))
            rooms = {x["room"]: x for x in self.all_of(token, "rooms", "rooms")}
            alone = self.does(self.key, f"GET rooms/{room}")
            del alone["can"]
            self.assertEqual(rooms[room], alone)
            self.assertEqual(rooms[room]["key"], "seen")

    def test_no_byte_for_another_user_has_the_id_or_the_key(self) -> None:
        ada, bob = self.user("lovelace@example.org"), self.user()
        stream = self.stream(bob.token)
        self.does(self.key, f"PUT users/{ada.id}", {"display_name": "Ada"})
        room = self.does(self.key, "PUT rooms/key:lovelace-17", {
            "title": "bike", "members": ["id:lovelace@example.org", bob.id]})["room"]
        self.does(self.key, f"PATCH rooms/{room}/members/{bob.id}", {"role": "admin"})
        self.does(self.key, f"PATCH rooms/{room}/members/{ada.id}", {"muted_until": "forever"})
        seq = self.send(self.key, room, "hello", mentions=["id:lovelace@example.org"])
        self.does(self.key, f"POST contacts/{bob.id}/request", Parley_As="id:lovelace@example.org")
        self.does(bob.token, f"POST contacts/@{ada.name}/accept")
        self.send(ada.token, f"@{bob.name}", "last")
        stream.pushed("hello")
        stream.pushed("last")
        wait_for(lambda: len(self.listed(bob.token)) == 2)
        paths = (f"users/@{ada.name}", "contacts", f"presence?names={ada.name}", "conversations",
                 f"rooms/{room}", f"rooms/{room}/members", f"rooms/{room}/log",
                 f"conversations/{room}/messages", f"conversations/@{ada.name}/messages",
                 f"conversations/{room}/messages/{seq}/readers")
        answers = [self.ask(token, f"GET {path}", **fields) for path in paths
                   for token, fields in ((bob.token, {}), (self.key, {"Parley_As": bob.id}))]
        self.assertEqual({x.status for x in answers}, {200})
        frames = stream.ask_all({"profile": {"name": ada.name}}, {"get_room": {"room": room}},
                                {"members": {"room": room}})
        self.assertEqual([list(x) for x in frames], [["profile"], ["room"], ["members"]])
        for received in (repr(answers), json.dumps(stream.frames)):
            self.assertIn(ada.name, received)
            for secret in ("lovelace", b"lovelace".hex()):
                self.assertNotIn(secret, received)


class Users(App):
    def test_put_creates_and_then_changes_only_the_given_fields(self) -> None:
        put = f"PUT users/id:{unique('ada')}"
        made = self.does(self.key, put, {"display_name": "Ada", "avatar": "https://a.example"}, 201)
        self.assertEqual((made["display_name"], made["avatar"], made["locked"]),
                         ("Ada", "https://a.example", False))
        self.assertEqual(self.does(self.key, put, {}, 200), made)
        locked = made | {"locked": True, "locked_by_app": True}
        self.assertEqual(self.does(self.key, put, {"locked": True}, 200), locked)
        self.assertEqual(self.does(self.key, put, {"display_name": "A."}, 200),
                         locked | {"display_name": "A."})
        self.does(self.key, put, {"avatar": "", "locked": False}, 200)
        shown = self.does(self.user().token, f"GET users/@{made['name']}")
        self.assertEqual((shown["display_name"], shown.get("avatar", "")), ("A.", ""))

    def test_put_takes_a_plain_name_and_makes_no_device(self) -> None:
        made = self.does(self.key, "PUT users/@plain", {}, 201)
        self.assertEqual((made["name"], made.get("id")), ("plain", None))
        self.assertEqual(len(self.does(self.node.account("plain"), "GET devices")["devices"]), 1)

    def test_a_refused_put_creates_nobody(self) -> None:
        for code, body in (("malformed", {"locked": "very"}), ("malformed", {"colour": "red"}),
                           ("too_large", {"display_name": "x" * 1000})):
            with self.subTest(body=list(body)):
                self.refused(code, self.key, "PUT users/id:refused", body)
        self.refused("unknown_user", self.key, "GET users/id:refused")

    def test_an_id_in_the_body_is_not_dropped_silently(self) -> None:
        self.refused("malformed", self.key, "PUT users/@named", {"id": "7"})
        self.refused("malformed", self.key, "PUT rooms/key:a", {"title": "t", "key": "b"})

    def test_put_changes_no_service_and_is_not_for_people(self) -> None:
        ada = self.user()
        for name in ("shop", "service"):
            self.refused("forbidden", self.key, f"PUT users/@{name}", {"locked": True})
        self.refused("forbidden", ada.token, f"PUT users/@{ada.name}", {})
        self.refused("forbidden", self.key, f"PUT users/{ada.id}", {}, Parley_As=ada.id)

    def test_a_lock_disconnects_and_keeps_out_until_it_is_lifted(self) -> None:
        ada = self.user()
        got = self.hook("--user", ada.name, "--events", "user.locked,user.unlocked,user.deleted")
        stream = self.stream(ada.token)
        for _ in range(2):
            self.does(self.key, f"PUT users/{ada.id}", {"locked": True})
        self.assertEqual(stream.end(), "locked")
        self.refused("locked", ada.token, "GET me")
        self.refused("locked", self.key, "GET me", Parley_As=ada.id)
        locked = {x["name"]: x["locked"] for x in self.all_of(self.key, "users", "accounts")}
        self.assertTrue(locked[ada.name])
        for _ in range(2):
            self.does(self.key, f"PUT users/{ada.id}", {"locked": False})
        self.does(self.key, f"DELETE users/{ada.id}")
        got.next_of_type("user.deleted")
        self.assertEqual([x["type"] for x in got.events],
                         ["user.locked", "user.unlocked", "user.deleted"])

    def test_a_locked_user_gets_no_working_token(self) -> None:
        marked = f"id:{unique('locked')}"
        name = self.does(self.key, f"PUT users/{marked}", {"locked": True}, 201)["name"]
        said = self.ask(self.key, f"POST users/{marked}/sessions", {})
        if said.status == 201:
            said = self.ask(f"{name}~{said.json['token']}", "GET me")
        self.assertEqual(said.json.get("code"), "locked")

    def test_a_filter_by_title_ignores_derived_names(self) -> None:
        ada, bob = self.user(), self.user()
        self.send(ada.token, f"@{bob.name}", "hello")
        room = self.room_of(ada, bob, title="Lunch")
        wait_for(lambda: len(self.listed(ada.token)) == 2)
        found = self.does(ada.token, "GET conversations?title=u")["conversations"]
        self.assertEqual([x["conversation"] for x in found], [room])

    def test_the_locks_of_backend_and_operator_are_separate(self) -> None:
        ada = self.user()
        self.assertEqual(self.node.order(ada.name, "lock").status, 204)
        shown = self.does(self.key, f"PUT users/{ada.id}", {"locked": False})
        self.assertEqual((shown["locked"], "locked_until" in shown, "locked_by_app" in shown),
                         (True, True, False))
        self.refused("locked", ada.token, "GET me")
        self.does(self.key, f"PUT users/{ada.id}", {"locked": True})
        self.assertEqual(self.node.order(ada.name, "unlock").status, 204)
        self.refused("locked", ada.token, "GET me")
        self.does(self.key, f"PUT users/{ada.id}", {"locked": False})
        self.does(ada.token, "GET me")

    def test_a_closed_id_is_in_the_event_and_then_in_no_answer(self) -> None:
        ada, bob = self.user("gone@example.org"), self.user()
        got = self.hook("--events", "user.deleted")
        room = self.managed_room(ada, bob)
        self.send(ada.token, room, "bye")
        self.does(self.key, f"DELETE users/{ada.id}", status=202)
        self.assertEqual(got.next_of_type("user.deleted"),
                         {"user": ada.name, "id": "gone@example.org"})
        wait_for(lambda: list(self.roles(room)) == [bob.name])
        self.refused("unknown_user", self.key, f"GET users/@{ada.name}")
        answers = [self.all_of(self.key, "users", "accounts"), self.history(self.key, room),
                   self.ask(self.key, f"GET users/@{ada.name}"),
                   self.ask(self.key, f"PUT users/@{ada.name}", {}),
                   self.ask(self.key, f"GET rooms/{room}/log")]
        self.assertNotIn("gone@", repr(answers))

    def test_a_closed_id_stays_closed(self) -> None:
        ada = self.user()
        self.does(self.key, f"DELETE users/{ada.id}")
        self.refused("name_taken", self.key, f"PUT users/{ada.id}", {"locked": False})
        self.refused("name_taken", self.key, f"POST users/{ada.id}/sessions", {})
        self.refused("unknown_user", self.key, "GET me", Parley_As=ada.id)

    def test_a_session_may_be_temporary(self) -> None:
        ada = self.user()
        visits = [self.does(self.key, f"POST users/{ada.id}/sessions", {"temporary": True})
                  for _ in range(20)]  # More than the devices of a user.
        self.assertEqual({x["name"] for x in visits}, {ada.name})
        self.does(f"{ada.name}~{visits[-1]['token']}", "GET me")
        self.does(ada.token, "GET me")  # The oldest device was not pushed out.

    def test_a_login_with_a_password_answers_with_the_name(self) -> None:
        self.does("", "POST users", {"name": "Cleo", "password": PASSWORD})
        session = self.does("", "POST sessions", {"name": "CLEO", "password": PASSWORD})
        self.assertEqual(session["name"], "cleo")
        self.refused("malformed", "", "POST sessions", {"password": PASSWORD})

    def test_each_scope_alone_allows_only_its_routes(self) -> None:
        ada = self.user()
        room = self.managed_room(ada)
        at = f"conversations/{room}/messages/{self.send_file(ada.token, room, b'bytes')}"
        for scope in SCOPES:
            key = add_key(self.node, scope)
            for needed, route, body in (
                    ("users", f"PUT users/{ada.id}", {}),
                    ("two", f"POST users/{ada.id}/sessions", {"temporary": True}),
                    ("rooms", f"PUT rooms/key:by-{scope}", {"title": "t"}),
                    ("rooms", "POST rooms", {"title": "t", "managed": True}),
                    ("rooms", f"GET rooms/{room}", None),
                    ("rooms", f"GET rooms/{room}/members", None),
                    ("rooms", f"GET rooms/{room}/log", None),
                    ("rooms", f"GET rooms/{room}/links", None),
                    ("rooms", f"PATCH rooms/{room}", {"history": "shared"}),
                    ("rooms", f"PATCH rooms/{room}", {"managed": True}),
                    ("two", f"PATCH rooms/{room}", {"history": "all"}),
                    ("read", f"GET conversations/{room}/messages", None),
                    ("read", f"POST conversations/{room}/search", {"text": "word"}),
                    ("read", f"GET {at}/versions", None), ("read", f"GET {at}/file", None),
                    ("send", f"PUT {at}/reactions?reaction=yes", None),
                    ("two", f"DELETE {at}", None)):
                with self.subTest(scope=scope, route=route, body=body):
                    if scope == needed:
                        self.does(key, route, body)
                    else:
                        self.refused("forbidden", key, route, body)


class WebSocket(App):
    def test_resolve_gives_what_http_creates(self) -> None:
        stream = self.stream(add_key(self.node, "webhooks"), "quiet_login")
        user, room = stream.ask_all({"resolve": {"text": "id:a|b"}},
                                    {"resolve": {"text": "key:a|b"}})
        self.assertEqual(user, {"resolved": {"name": self.user("a|b").name}})
        made = self.does(self.key, "PUT rooms/key:a%7Cb", {"title": "t"}, 201)
        self.assertEqual(room, {"resolved": {"room": made["room"]}})

    def test_bad_ids_are_refused(self) -> None:
        stream, long = self.stream(self.key, "quiet_login"), "x" * 257
        for code, member, fields in (
                ("malformed", "resolve", {"text": "ada"}), ("malformed", "resolve", {"text": ""}),
                ("bad_name", "resolve", {"text": "id:"}), ("bad_name", "resolve", {"text": "key:"}),
                ("bad_name", "resolve", {"text": f"id:{long}"}),
                ("bad_name", "put_user", {"id": long}), ("bad_name", "put_user", {}),
                ("bad_name", "import_account", {"id": long}),
                ("bad_name", "create_room", {"title": "t", "key": long})):
            with self.subTest(member=member, fields=str(fields)[:30]):
                self.assertEqual(stream.ask(member, **fields)["error"]["code"], code)

    def test_a_person_is_refused(self) -> None:
        stream = self.stream(self.user().token)
        answers = stream.ask_all({"resolve": {"text": "id:7"}}, {"put_user": {"id": "7"}},
                                 {"import_account": {"id": "7"}},
                                 {"create_room": {"title": "t", "key": "7"}},
                                 {"create_room": {"title": "t", "managed": True}})
        self.assertEqual([x["error"]["code"] for x in answers], ["forbidden"] * 5)

    def test_put_user_changes_the_fields_that_count(self) -> None:
        stream = self.stream(self.key, "quiet_login")
        made = stream.ask("put_user", id="ws", display_name="Ada",
                          changes={"display_name": True})["user"]
        self.assertEqual(made, self.does(self.key, "PUT users/id:ws", {}, 200))
        self.assertEqual(made["display_name"], "Ada")
        again = stream.ask("put_user", id="ws", display_name="Eve", locked=True,
                           changes={"locked": True})["user"]
        self.assertEqual(again, made | {"locked": True, "locked_by_app": True, "repeated": True})

    def test_import_account_takes_an_id(self) -> None:
        session = self.stream(self.key, "quiet_login").ask("import_account", id="in")["session"]
        self.assertEqual(session["name"], self.does(self.key, "GET users/id:in")["name"])

    def test_a_key_creates_one_room(self) -> None:
        stream = self.stream(self.key, "quiet_login")
        first, second = (stream.ask("create_room", title=x, key="ws")["change"] for x in "ab")
        self.assertEqual(first["room"], second["room"])
        shown = stream.ask("get_room", room=first["room"])["room"]
        self.assertEqual((shown["title"], shown["key"], shown["managed"]), ("a", "ws", True))
        self.assertEqual(shown, self.does(self.key, "GET rooms/key:ws"))

    def test_the_first_requests_of_a_node_wait_for_the_secret(self) -> None:
        self.node = self.enterContext(Node())
        stream = self.stream(add_key(self.node, "users", "rooms"), "quiet_login")
        answers = stream.ask_all({"resolve": {"text": "id:7"}}, {"put_user": {"id": "7"}},
                                 {"create_room": {"title": "t", "key": "7"}},
                                 {"resolve": {"text": "key:7"}})
        self.assertEqual([list(x) for x in answers],
                         [["resolved"], ["user"], ["change"], ["resolved"]])
        self.assertEqual(answers[0]["resolved"]["name"], answers[1]["user"]["name"])
        self.assertEqual(answers[3]["resolved"]["room"], answers[2]["change"]["room"])


class Tokens(Requests):
    secret = b"0123456789abcdef" * 2

    def start(self, *options: str) -> None:
        file = self.enterContext(tempfile.NamedTemporaryFile(prefix="parley-jwt-"))
        file.write(self.secret)
        file.flush()
        self.node = self.enterContext(Node("--jwt-key", file.name, "--jwt-algorithm", "HS256",
                                           *options))

    def login(self, **claims: Any) -> dict[str, str]:
        return {"jwt": signed(self.secret, **claims)}

    def test_the_first_request_of_a_node_logs_in_by_the_apps_id(self) -> None:
        self.start("--jwt-ids")
        said = self.node.ask("POST", "/v1/sessions", self.login(sub="auth0|64f1"))
        self.assertEqual(said.status, 201, said.bytes)
        name = said.json["name"]
        self.assertEqual(self.does(f"{name}~{said.json['token']}", "GET me")["name"], name)
        user = self.does(add_key(self.node, "users"), "PUT users/id:auth0%7C64f1", {}, 200)
        self.assertEqual((user["name"], user["id"]), (name, "auth0|64f1"))

    def test_requests_behind_the_first_login_of_a_node_are_the_users(self) -> None:
        self.start("--jwt-ids")
        with Stream(self.node) as stream:
            login, room = stream.ask_all({"login": self.login(sub="auth0|64f1")},
                                         {"create_room": {"title": "t"}})
            name = login["session"]["name"]
            members = stream.ask("members", room=room["change"]["room"])["members"]["members"]
            self.assertEqual([x["name"] for x in members], [name])
            sent = stream.ask("send", to=f"@{name}", text="note")["sent"]
            page = stream.ask("history", conversation=f"@{name}")["history"]
            self.assertEqual(page["conversation"], sent["conversation"])

    def test_a_token_opens_only_the_account_of_its_id(self) -> None:
        self.start("--jwt-ids")
        key, login = add_key(self.node, "users"), self.login(sub="auth0|64f1")
        name, other = (self.does(key, f"PUT users/id:{x}", {}, 201)["name"]
                       for x in ("auth0%7C64f1", "other"))
        for body in (login, login | {"name": name}):
            self.assertEqual(self.does("", "POST sessions", body)["name"], name)
        for body in (login | {"name": other}, login | {"name": "ada"}, self.login(sub=""),
                     self.login(sub="x" * 257), self.login(sub=7), {"jwt": "no.such.token"},
                     {"jwt": signed(b"x" * 32, sub="auth0|64f1")}):
            self.refused("wrong_credentials", "", "POST sessions", body)

    def test_a_token_opens_no_locked_or_closed_account(self) -> None:
        self.start("--jwt-ids")
        key = add_key(self.node, "users")
        self.does(key, "PUT users/id:7", {"locked": True})
        self.refused("locked", "", "POST sessions", self.login(sub="7"))
        self.does(key, "DELETE users/id:7")
        self.refused("wrong_credentials", "", "POST sessions", self.login(sub="7"))

    def test_an_address_must_be_verified(self) -> None:
        self.start("--jwt-ids", "--jwt-claim", "email")
        key, claims = add_key(self.node, "send"), {"sub": "7", "email": "ada@example.org"}
        for more in ({}, {"email_verified": False}, {"email_verified": "false"}):
            self.assertIn("email_verified", self.refused("wrong_credentials", "", "POST sessions",
                                                         self.login(**claims, **more)))
        self.refused("unknown_user", key, "GET users/id:ada@example.org")
        session = self.does("", "POST sessions", self.login(**claims, email_verified=True))
        self.assertEqual(self.does(key, "GET users/id:ada@example.org")["name"], session["name"])

    def test_without_the_option_the_subject_is_a_name_but_no_derived_one(self) -> None:
        self.start()
        self.assertEqual(self.does("", "POST sessions", self.login(sub="Ada"))["name"], "ada")
        derived = self.does(add_key(self.node, "users"), "PUT users/id:7", {})["name"]
        for body in (self.login(sub="auth0|64f1"), self.login(sub=derived),
                     self.login(sub=derived) | {"name": derived}):
            self.refused("wrong_credentials", "", "POST sessions", body)


if __name__ == "__main__":
    unittest.main()
