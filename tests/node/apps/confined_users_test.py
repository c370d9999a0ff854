#!/usr/bin/env python3
"""Confined users reach nobody whom the backend has not chosen, and backends learn of blocks."""
import json
import re
import unittest
from collections.abc import Iterator
from typing import Any

from api_document import DOCUMENT, resolved
from app_backend import App, User, add_key, unique
from webhook_receiver import wait_for

NAMED_IN_PATH = re.compile(r"\{(name|member|conversation)\}")
CONTACT_CHANGES = ("request", "accept", "reject", "withdraw", "remove", "block", "unblock",
                   "remark")
# For routes without an example, by the ends of their paths.
BODIES = {"growing": b"hi", "search": {"text": "hi"},
          "stop": {"sender_id": "1" * 32, "counter": "1"}}


def requests_about(name: str, room: str) -> Iterator[tuple[str, Any]]:
    """Yields a request for each place where a route takes a name."""
    user = f"@{name}"
    for path, operations in DOCUMENT["paths"].items():
        for method, operation in operations.items():
            query = {x["name"]: x for x in map(resolved, operation.get("parameters", []))
                     if x["in"] == "query"}
            if not NAMED_IN_PATH.search(path) and not query.keys() & {"names", "user"}:
                continue
            content = operation.get("requestBody", {}).get("content", {})
            example = content.get("application/json", {}).get("example", {}) if content else None
            body = BODIES.get(path.rpartition("/")[2], example)
            values = {"names": name, "user": name, "reaction": "yes"}
            tail = "&".join(f"{x}={y}" for x, y in values.items() if x in query)
            for change in CONTACT_CHANGES if "{change}" in path else ("",):
                target = path.format(name=user, member=user, conversation=user, room=room, seq=1,
                                     change=change, annotation="label", scheduled=1,
                                     sha256="00" * 32)
                target = target.removeprefix("/v1/")
                yield f"{method.upper()} {target}{tail and '?' + tail}", body
    yield "POST messages", {"to": [user], "text": "hi"}
    yield f"POST conversations/{room}/messages", {"text": "hi", "mentions": [name]}
    yield f"POST conversations/{room}/messages", {"text": "hi", "forwarded": name}
    yield "POST rooms", {"title": "t", "members": [name]}
    yield f"POST rooms/{room}/members", {"members": [name]}
    yield f"PATCH rooms/{room}", {"owner": name}
    yield f"PATCH rooms/{room}/members/{user}", {"muted_until": "forever"}
    yield "POST reports", {"user": name, "reason": "spam"}
    yield "POST sessions", {"name": name, "password": "correct horse"}
    yield f"GET directory/people?prefix={name}", None
    for path in ("contacts", "contacts?which=blocked", "conversations?with=people", "me/reports",
                 f"conversations/{room}/messages?with=people&limit=3",
                 f"rooms/{room}/members?which=banned&with=people"):
        yield f"GET {path}", None


class Tenants(App):
    def seen(self, user: User, name: str, room: str) -> list[tuple[str, str]]:
        """Returns all routes with their answers, without names, ids and times."""
        result = []
        for route, body in requests_about(name, room):
            said = self.ask(user.token, route, body)
            shown = said.json if said.bytes else {}
            shown.pop("request", None)
            self.assertNotEqual(shown.get("code"), "malformed", route)
            text = re.sub(rf"\b{name}\b|\b[0-9a-f]{{16,}}\b|{user.name}", "_", json.dumps(shown))
            result.append((route, f"{said.status} {text}"))
        return result

    def assert_cannot_tell(self, **fields: Any) -> None:
        """Two users with the same past ask about Bob, and about a name that nobody has."""
        self.does(self.key, "PUT users/@bob", {"display_name": "Bob", "directory": "other"})
        self.stream(self.node.account("bob"))
        answers = []
        for name in ("bob", "bib"):
            eve = self.user(directory="acme", **fields)
            room = self.managed_room(eve)
            self.does(self.key, f"PATCH rooms/{room}/members/{eve.id}", {"role": "admin"})
            wait_for(lambda x=eve: self.listed(x.token))
            answers.append(self.seen(eve, name, room))
        self.assertGreater(len(answers[0]), 50)
        for (route, of_bob), (_, of_nobody) in zip(*answers, strict=True):
            with self.subTest(route):
                self.assertEqual(of_bob, of_nobody)


class Everybody(Tenants):
    options = ("--confine", "--directory")

    def test_a_confined_user_of_another_tenant_cannot_tell_whether_bob_exists(self) -> None:
        self.assert_cannot_tell()

    def test_nobody_registers_and_no_backend_frees_a_user(self) -> None:
        ada = self.user(confined=False)
        for name in ("new", "shop", ada.name):
            self.refused("forbidden", "", "POST users", {"name": name, "password": "correct horse"})
        self.refused("forbidden", ada.token, "POST rooms", {"title": "t"})
        self.refused("forbidden", ada.token, "GET directory/people?prefix=ad")


class Guests(Tenants):
    options = ("--directory",)

    def setUp(self) -> None:
        self.guest, self.ada = self.user(confined=True), self.user(display_name="Ada")
        self.room = self.managed_room(self.guest, self.ada)

    def test_a_guest_cannot_tell_whether_bob_exists(self) -> None:
        self.assert_cannot_tell(confined=True)

    def test_a_guest_takes_part_in_the_rooms_of_a_backend(self) -> None:
        guest, at = self.guest.token, f"conversations/{self.room}/messages"
        question = self.send(self.ada.token, self.room, "well?")
        seq = self.send(guest, self.room, "so", reply_to=question, mentions=[self.ada.name])
        self.does(guest, f"PATCH {at}/{seq}", {"text": "yes"})
        self.does(guest, f"PUT {at}/{question}/reactions?reaction=yes")
        self.send_file(guest, self.room, b"bytes")
        for path in (at, f"rooms/{self.room}/members"):
            people = self.does(guest, f"GET {path}?with=people")["people"]
            self.assertIn("Ada", [x["display_name"] for x in people])
        self.does(guest, f"DELETE rooms/{self.room}/members/me")

    def test_the_people_of_a_page_include_members_with_plain_names(self) -> None:
        name = unique("sam")
        self.does(self.key, f"PUT users/@{name}", {"display_name": "Sam"})
        self.does(self.key, f"POST rooms/{self.room}/members", {"members": [name]})
        people = self.does(self.guest.token, f"GET rooms/{self.room}/members?with=people")["people"]
        self.assertIn("Sam", [x["display_name"] for x in people])

    def test_a_guest_reaches_nobody_unless_a_backend_acts(self) -> None:
        bob = self.user()
        self.does(self.key, f"PATCH rooms/{self.room}", {"inviters": "member"})
        self.does(self.key, f"PATCH rooms/{self.room}/members/{self.guest.id}", {"role": "admin"})
        for route, body in (("POST rooms", {"title": "t"}), ("PATCH me", {"display_name": "Sam"}),
                            (f"POST rooms/{self.room}/members", {"members": [bob.name]}),
                            (f"POST rooms/{self.room}/links", None),
                            (f"POST conversations/@{bob.name}/messages", {"text": "hi"}),
                            (f"POST contacts/@{self.ada.name}/request", None)):
            with self.subTest(route):
                self.refused("forbidden", self.guest.token, route, body)
                self.does(self.key, route, body, Parley_As=self.guest.id)
        self.refused("forbidden", self.guest.token, "PATCH me/privacy", {"listed": True})

    def test_only_a_backend_reaches_a_guest(self) -> None:
        name, club = self.guest.name, self.room_of(self.ada)
        for route, body in (("POST rooms", {"title": "t", "members": [name]}),
                            (f"POST rooms/{club}/members", {"members": [name]}),
                            (f"POST conversations/@{name}/messages", {"text": "hi"}),
                            (f"POST contacts/@{name}/request", None)):
            with self.subTest(route):
                self.refused("forbidden", self.ada.token, route, body)
        self.assertEqual(list(self.roles(club)), [self.ada.name])

    def test_both_write_in_a_direct_chat_that_a_backend_began(self) -> None:
        self.does(self.key, f"POST conversations/{self.guest.id}/messages", {"text": "one"},
                  Parley_As=self.ada.id)
        self.send(self.guest.token, f"@{self.ada.name}", "two")
        self.send(self.ada.token, f"@{self.guest.name}", "three")
        self.assertEqual(self.texts(self.guest.token, f"@{self.ada.name}"), ["one", "two", "three"])
        self.send(self.key, self.guest.id, "paid")
        self.send(self.guest.token, "@shop", "thanks")

    def test_a_guest_neither_finds_nor_reads_nor_joins_an_open_room(self) -> None:
        kind, guest = unique("type"), self.user(confined=True, directory="staff")
        configure = add_key(self.node, "configure")
        self.does(configure, f"PUT room-types/{kind}",
                  {"roles": [{"name": "audience", "can": []}], "watcher_role": "audience"})
        hall = self.managed_room(access="open", history="shared", directory="staff", type=kind)
        routes = ("GET directory/people?prefix=ada", "GET directory/rooms?prefix=order",
                  "GET directory/open-rooms", f"GET conversations/{hall}/messages",
                  f"PUT rooms/{hall}/members/me")
        for route in routes:
            self.assertIn(self.ask(guest.token, route).status, (403, 404), route)
        self.assertIn("error", self.stream(guest.token).ask("watch", conversation=hall))

        self.does(configure, "PUT rights-profiles/visitor",
                  {"allow": ["join_rooms", "search_people"]})
        visitor = self.user(confined=True, directory="staff", rights="visitor")
        for route in routes:
            self.does(visitor.token, route)

    def test_only_the_link_of_a_backend_admits_a_guest(self) -> None:
        club, desk = self.room_of(self.ada), self.managed_room()
        for token, room, fields, admits in ((self.ada.token, club, {}, False),
                                            (self.key, club, {"Parley_As": self.ada.id}, True),
                                            (self.key, desk, {}, True)):
            links = self.does(token, f"POST rooms/{room}/links", **fields)["links"]
            code, = (x["code"] for x in links if "code" in x)
            self.ask(self.guest.token, f"POST rooms/{room}/enter", {"code": code})
            self.assertEqual(self.guest.name in self.roles(room), admits, fields)

    def test_an_invitation_of_a_user_does_not_admit_somebody_who_is_confined_later(self) -> None:
        bob, club = self.user(), self.room_of(self.ada)
        self.does(bob.token, "PATCH me/privacy", {"add": "contacts"})
        self.does(self.ada.token, f"POST rooms/{club}/members", {"members": [bob.name]})
        self.does(self.key, f"PUT users/{bob.id}", {"confined": True})
        self.assertEqual(self.stream(bob.token).ask("join", room=club)["error"]["code"],
                         "forbidden")

    def test_derived_names_work_in_profiles_presence_blocks_and_reports(self) -> None:
        name = self.user().name
        for route, body in ((f"GET users/@{name}", None), (f"GET people?names={name}", None),
                            (f"GET presence?names={name}", None),
                            (f"POST contacts/@{name}/block", None),
                            (f"POST contacts/@{name}/unblock", None),
                            ("POST reports", {"user": name, "reason": "spam"})):
            self.does(self.guest.token, route, body)

    def test_a_confined_user_blocks_a_plain_name_without_learning_whether_it_exists(self) -> None:
        plain, nobody = unique("plain"), unique("nobody")
        self.does(self.key, f"PUT users/@{plain}", {})
        for name in (plain, nobody):
            self.does(self.guest.token, f"POST contacts/@{name}/block")
            blocked = self.does(self.guest.token, "GET contacts?which=blocked")["contacts"]
            self.assertEqual([x["name"] for x in blocked], [name])
            self.refused("forbidden", self.guest.token, f"POST contacts/@{name}/accept")
            self.does(self.guest.token, f"POST contacts/@{name}/unblock")

    def test_changing_confined_disconnects_and_changes_the_rights(self) -> None:
        for confined in (True, False):
            stream = self.stream(self.ada.token)
            shown = self.does(self.key, f"PUT users/{self.ada.id}", {"confined": confined})
            self.assertEqual((shown.get("confined", False), stream.end()), (confined, "kicked"))
            said = self.stream(self.ada.token).ask("create_room", title="t")
            self.assertEqual(list(said), ["error" if confined else "change"])

    def test_the_list_of_accounts_shows_who_is_confined(self) -> None:
        shown = {x["name"]: x.get("confined") for x in self.all_of(self.key, "users", "accounts")}
        self.assertEqual((shown[self.guest.name], shown[self.ada.name]), (True, None))


class Blocks(App):
    def block(self, user: User, other: User, change: str = "block") -> None:
        self.does(user.token, f"POST contacts/@{other.name}/{change}")

    def test_a_room_is_refused_while_one_member_has_blocked_another(self) -> None:
        ada, bob, eve = self.user(), self.user(), self.user()
        put = f"PUT rooms/key:{unique('room')}"
        body = {"title": "t", "members": [eve.id, ada.id, bob.id], "unless_blocked": True}
        self.block(bob, eve)
        self.refused("blocked", self.key, put, body)
        self.refused("blocked", self.key, "POST rooms", body | {"members": [bob.id, eve.id]})
        self.managed_room(ada, bob, unless_blocked=True)
        self.managed_room(bob, eve)
        self.block(bob, eve, "unblock")
        self.does(self.key, put, body, 201)
        self.block(bob, eve)
        self.does(self.key, put, body, 200)

    def test_only_a_backend_asks_for_that_and_for_up_to_8_members(self) -> None:
        users = [self.user() for _ in range(9)]
        body = {"title": "t", "members": [x.name for x in users], "unless_blocked": True}
        self.assertIn("8", self.refused("too_large", self.key, "POST rooms", body))
        self.managed_room(*users[:8], unless_blocked=True)
        self.refused("forbidden", users[0].token, "POST rooms", body | {"members": [users[1].name]})

    def test_a_backend_pages_through_the_blocks_and_gets_no_remark(self) -> None:
        ada, others = self.user(), [self.user() for _ in range(3)]
        for other in others:
            self.block(ada, other)
        self.does(ada.token, f"POST contacts/@{others[0].name}/remark", {"text": "private"})
        route = f"GET users/{ada.id}/blocks?limit=2"
        first = self.does(add_key(self.node, "users"), route)
        both = first["contacts"] + self.does(self.key, f"{route}&page={first['next']}")["contacts"]
        self.assertCountEqual([x["name"] for x in both], [x.name for x in others])
        self.assertNotIn("private", repr(both))
        self.assertEqual(self.does(self.key, f"GET users/{others[0].id}/blocks")["contacts"], [])
        self.refused("unknown_user", self.key, "GET users/id:nobody/blocks")
        for token in (others[0].token, add_key(self.node, "read", "rooms")):
            self.refused("forbidden", token, f"GET users/@{ada.name}/blocks")

    def test_a_block_and_its_end_are_one_event_each(self) -> None:
        ada, bob = self.user(), self.user()
        got = self.hook("--events", "user.blocked,user.unblocked")
        for change in ("block", "block", "unblock"):
            self.block(ada, bob, change)
        got.next_of_type("user.unblocked")
        self.assertEqual([(x["type"], x["data"]) for x in got.events],
                         [(x, {"user": ada.name, "other": bob.name})
                          for x in ("user.blocked", "user.unblocked")])


if __name__ == "__main__":
    unittest.main()
