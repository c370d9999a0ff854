#!/usr/bin/env python3
"""Backends put data and tags on users and rooms, and pages come with the people whom they name."""
import unittest
from typing import Any

from app_backend import App, User, add_key, unique
from http_node import Lenient
from webhook_receiver import wait_for


def of_size(size: int) -> Any:
    """Returns an object that has so many bytes in compact JSON."""
    return {"a": "x" * (size - len('{"a":""}'))}


def of_depth(levels: int) -> Any:
    return {"a": of_depth(levels - 1)} if levels else 1


class Room(App):
    def setUp(self) -> None:
        self.ada, self.bob = self.user(display_name="Ada"), self.user(display_name="Bob")
        self.room = self.managed_room(self.ada, self.bob)
        self.at = f"conversations/{self.room}/messages"

    def entry(self, user: User, query: str) -> Any:
        """Returns the room's entry in the user's list, once there is one."""
        return wait_for(lambda: [x for x in self.does(user.token, f"GET conversations?{query}")
                                 ["conversations"] if x["conversation"] == self.room])[0]


class Data(Room):
    def setUp(self) -> None:
        super().setUp()
        self.member = f"PATCH rooms/{self.room}/members/@{self.ada.name}"
        self.places = {f"PUT users/@{self.ada.name}": 2048, f"PATCH rooms/{self.room}": 2048,
                       self.member: 512}

    def shown(self) -> list[Any]:
        """Returns the data of Ada, the room and her membership, as Bob sees them."""
        user, room, page = (self.does(self.bob.token, f"GET {x}") for x in (
            f"users/@{self.ada.name}", f"rooms/{self.room}",
            f"rooms/{self.room}/members?with=data"))
        member, = (x for x in page["members"] if x["name"] == self.ada.name)
        return [x.get("data") for x in (user, room, member)]

    def test_a_change_is_a_merge_patch(self) -> None:
        for patch, result in (
                ({"a": {"b": 1, "c": [1, 2]}, "d": "é", "e": None},
                 {"a": {"b": 1, "c": [1, 2]}, "d": "é"}),
                ({"a": {"b": None, "c": [3]}, "f": 1.5}, {"a": {"c": [3]}, "d": "é", "f": 1.5}),
                ({}, {"a": {"c": [3]}, "d": "é", "f": 1.5}),
                (dict.fromkeys("adf"), None)):
            for route in self.places:
                self.does(self.key, route, {"data": patch})
            self.assertEqual(self.shown(), [result] * 3)

    def test_data_has_2_kib_or_512_bytes_and_8_levels(self) -> None:
        for route, most in self.places.items():
            with self.subTest(route):
                self.does(self.key, route, {"data": of_depth(8)})
                self.refused("malformed", self.key, route, {"data": of_depth(9)})
                self.does(self.key, route, {"data": of_size(most)})
                for data in (of_size(most + 1), {"b": 1}, of_size(3 * most)):
                    self.assertIn(str(most),
                                  self.refused("too_large", self.key, route, {"data": data}))
                for data in ([], "text", '{"a": 1}', 7, True):
                    self.refused("malformed", self.key, route, {"data": data})
        self.assertEqual(self.shown(), [of_size(x) for x in self.places.values()])

    def test_a_room_and_a_user_are_created_with_data_or_not_at_all(self) -> None:
        for route, body in (("users/id:new", {}), ("rooms/key:new", {"title": "t"})):
            self.refused("too_large", self.key, f"PUT {route}", body | {"data": of_size(2049)})
            made = self.does(self.key, f"PUT {route}", body | {"data": {"a": 1, "b": None}}, 201)
            self.assertEqual([made["data"], self.does(self.key, f"GET {route}")["data"]],
                             [{"a": 1}] * 2)

    def test_only_backends_write_data_tags_and_directories(self) -> None:
        club = self.room_of(self.ada, self.bob)
        for token, fields in ((self.ada.token, {}), (self.key, {"Parley_As": self.ada.id})):
            for body in ({"data": {"a": 1}}, {"tags": ["sale"]}, {"directory": "acme"}):
                self.refused("forbidden", token, f"PATCH rooms/{club}", body, **fields)
                self.refused("forbidden", token, "POST rooms", body | {"title": "t"}, **fields)
            for route in (f"PATCH rooms/{club}/members/@{self.bob.name}",
                          f"PUT users/@{self.ada.name}"):
                self.refused("forbidden", token, route, {"data": {"a": 1}}, **fields)
        self.refused("malformed", self.ada.token, "PATCH me", {"data": {"a": 1}})

    def test_a_user_writes_back_the_profile_that_has_data(self) -> None:
        self.does(self.key, f"PUT users/{self.ada.id}", {"data": {"a": 1}})
        shown = self.does(self.ada.token, "GET me") | {"display_name": "A."}
        said = self.node.ask("PATCH", Lenient("/v1/me"), shown, self.ada.token)
        self.assertLess(said.status, 300, said.bytes)

    def test_a_service_is_told_how_to_set_its_display_name(self) -> None:
        key = add_key(self.node, "send")
        name = self.does(key, "GET me")["name"]
        said = self.ask(self.key, f"PUT users/@{name}", {"display_name": "Shop"})
        self.assertIn(b"PATCH /v1/me", said.bytes)
        self.does(key, "PATCH me", {"display_name": "Shop"})
        self.assertEqual(self.does(key, "GET me")["display_name"], "Shop")

    def test_a_direct_chat_and_a_stranger_get_no_data(self) -> None:
        chat = self.does(self.ada.token, f"POST conversations/@{self.bob.name}/messages",
                         {"text": "hi"})["conversation"]
        for route, body in ((f"PATCH rooms/{chat}", {"data": {"a": 1}}),
                            (f"PATCH rooms/{chat}", {"tags": ["sale"]}),
                            (f"PATCH rooms/{self.room}/members/{self.user().id}",
                             {"data": {"a": 1}})):
            self.assertIn(self.ask(self.key, route, body).status, (403, 404))

    def test_a_change_is_one_event_without_contents(self) -> None:
        for route, body in ((f"PATCH rooms/{self.room}", {"data": {"a": "secret"}}),
                            (self.member, {"data": {"a": "secret"}}),
                            (f"PATCH rooms/{self.room}", {"tags": ["secret"]}),
                            (f"PATCH rooms/{self.room}", {"directory": "secret"})):
            for _ in range(2):
                self.does(self.key, route, body)
        events = self.history(self.bob.token, self.room)[1:]
        self.assertEqual([(x["event_kind"], x.get("members", [])) for x in events],
                         [("data_changed", []), ("data_changed", [self.ada.name]),
                          ("tags_changed", []), ("directory_changed", [])])
        self.assertNotIn("secret", repr(events))

    def test_pages_have_data_only_on_request_and_for_current_members(self) -> None:
        self.does(self.key, f"PATCH rooms/{self.room}", {"data": {"of": "room"}})
        self.does(self.key, self.member, {"data": {"of": "member"}})
        entry = self.entry(self.ada, "with=data")
        self.assertEqual((entry["data"], entry["member_data"]), ({"of": "room"}, {"of": "member"}))
        for path in ("conversations", f"rooms/{self.room}/members", "conversations?with=people"):
            self.assertNotIn("'of'", repr(self.does(self.ada.token, f"GET {path}")))
        self.does(self.key, f"DELETE rooms/{self.room}/members/{self.ada.id}")
        self.assertNotIn("'of'", repr(self.entry(self.ada, "with=data")))
        self.assertEqual(self.ask(self.ada.token, f"GET rooms/{self.room}").status, 404)
        self.does(self.key, f"POST rooms/{self.room}/members", {"members": [self.ada.id]})
        self.assertEqual(self.shown(), [None, {"of": "room"}, None])

    def test_the_data_of_a_message_is_content(self) -> None:
        reader = self.stream(self.bob.token)
        seq = self.send(self.ada.token, self.room, "offer", data={"price": 80, "note": None})
        self.assertEqual(reader.pushed("offer")[-1]["data"], {"price": 80, "note": None})
        self.does(self.ada.token, f"PATCH {self.at}/{seq}", {"text": "less", "data": {"price": 70}})
        self.assertEqual(self.history(self.bob.token, self.room)[1]["data"], {"price": 70})
        self.does(self.ada.token, f"DELETE {self.at}/{seq}")
        self.assertNotIn("price", repr(self.history(self.key, self.room)))

    def test_the_data_of_a_message_has_2_kib_and_counts_in_a_repeat(self) -> None:
        def send(data: Any) -> Any:
            return self.ask(self.ada.token, f"POST {self.at}", {"text": "t", "data": data},
                            Idempotency_Key="offer").json
        self.assertEqual([send(x)["code"] for x in (of_size(2049), of_depth(9), [1])],
                         ["too_large", "malformed", "malformed"])
        self.assertEqual(send(of_size(2048)), send(of_size(2048)) | {"seq": 2})
        self.assertEqual(send({"a": 1})["code"], "conflict")

    def test_broadcasts_mailings_and_the_end_of_a_growing_message_have_data(self) -> None:
        reader, writer = self.stream(self.bob.token), self.stream(self.ada.token)
        self.does(self.key, "POST broadcasts", {"text": "all", "data": {"a": 1}})
        self.does(self.key, "POST messages", {"to": [self.bob.id], "text": "few", "data": {"a": 1}})
        writer.ask("grow", to=self.room, counter="7", text="gro")
        writer.ask("grow", to=self.room, counter="7", step="end", text="grown", data={"a": 1})
        for text in ("all", "few", "grown"):
            self.assertEqual([x["data"] for x in reader.pushed(text) if x.get("text") == text],
                             [{"a": 1}])

    def test_a_webhook_without_content_gets_no_data(self) -> None:
        words = ("--room", self.room, "--events", "message.created")
        hooks = self.hook(*words), self.hook(*words, "--no-content")
        self.send(self.ada.token, self.room, "offer", data={"price": 80})
        self.assertEqual([x.next_of_type("message.created").get("data") for x in hooks],
                         [{"price": 80}, None])


class Tags(Room):
    def test_the_list_and_its_totals_follow_the_filters(self) -> None:
        def page(query: str) -> tuple[set[str], int, int, int]:
            said = self.does(self.bob.token, f"GET conversations?which=shown&{query}")
            return ({x["conversation"] for x in said["conversations"]},
                    *(said[x] for x in ("total", "unread", "mentions")))
        sale, quiet, rent = (self.managed_room(self.ada, self.bob, tags=x)
                             for x in (["sale", "new"], ["sale"], ["rent"]))
        for room in (sale, sale, rent):
            self.send(self.ada.token, room, "hi", mentions=[self.bob.name] if room == rent else [])
        wait_for(lambda: page("") == ({self.room, sale, quiet, rent}, 4, 3, 1))
        for query, result in (("tag=sale", ({sale, quiet}, 2, 2, 0)),
                              ("tag=sale&unread=true", ({sale}, 1, 2, 0)),
                              ("unread=true", ({sale, rent}, 2, 3, 1)),
                              ("tag=Sale", (set(), 0, 0, 0))):
            self.assertEqual(page(query), result, query)
        self.assertEqual(page("tag=sale&limit=1")[1:], (2, 2, 0))

    def test_pages_keep_the_filter(self) -> None:
        rooms = {self.managed_room(self.ada, tags=[x]): x for x in ["sale", "rent"] * 3}
        wait_for(lambda: len(self.listed(self.ada.token)) == 7)
        for which in ("all", "shown"):
            route = f"GET conversations?which={which}&tag=sale&limit=2"
            first = self.does(self.ada.token, route)
            second = self.does(self.ada.token, f"{route}&page={first['next']}")
            self.assertEqual([rooms[x["conversation"]]
                              for x in first["conversations"] + second["conversations"]],
                             ["sale"] * 3)

    def test_changed_tags_reach_old_and_new_members_and_outlast_the_node(self) -> None:
        eve = self.user()
        for tags in (["old"], ["sale", "é"]):
            self.does(self.key, f"PATCH rooms/{self.room}", {"tags": tags})
        self.does(self.key, f"POST rooms/{self.room}/members", {"members": [eve.id]})
        self.node.kill()
        self.node.start()
        for user in (self.ada, eve):
            self.assertEqual(self.entry(user, "tag=sale")["tags"], ["sale", "é"])
        self.does(self.key, f"PATCH rooms/{self.room}", {"tags": []})
        wait_for(lambda: "tags" not in self.entry(eve, "which=all"))

    def test_a_room_has_8_tags_of_32_bytes(self) -> None:
        route, most = f"PATCH rooms/{self.room}", [str(i) * 32 for i in range(8)]
        self.does(self.key, route, {"tags": most})
        for code, tags in (("too_large", [*most, "x"]), ("too_large", ["é" * 16 + "x"]),
                           ("bad_text", [""]), ("bad_text", ["@bob"]), ("malformed", [7])):
            with self.subTest(tags):
                self.refused(code, self.key, route, {"tags": tags})
                self.refused(code, self.key, "POST rooms", {"title": "t", "tags": tags})
        self.assertEqual(self.does(self.ada.token, f"GET rooms/{self.room}")["tags"], most)
        self.refused("too_large", self.ada.token, f"GET conversations?tag={'x' * 33}")


class People(Room):
    def people(self, token: str, route: str, body: Any = None) -> dict[str, Any]:
        page = self.does(token, route, body)
        result = {x["name"]: x for x in page["people"]}
        self.assertEqual(len(result), len(page["people"]))
        return result

    def test_each_kind_of_page_has_the_people_whom_it_names(self) -> None:
        eve, mentioned, both = self.user(), self.user(), {self.ada.name, self.bob.name}
        self.send(self.ada.token, self.room, "word", mentions=[mentioned.name])
        self.send(self.bob.token, f"@{eve.name}", "hi")
        wait_for(lambda: sorted(x["head"] for x in self.listed(self.bob.token).values()) == [1, 2])
        for route, body, names in (
                (f"GET {self.at}?limit=1", None, {self.ada.name}),
                (f"GET {self.at}?limit=2", None, both | {"shop"}),
                (f"POST conversations/{self.room}/search?limit=9", {"text": "word"},
                 {self.ada.name}),
                (f"GET rooms/{self.room}/members?limit=9", None, both),
                ("GET conversations?limit=9", None, both | {eve.name})):
            with self.subTest(route):
                self.assertNotIn("people", self.does(self.bob.token, route, body))
                self.assertEqual(set(self.people(self.bob.token, f"{route}&with=people", body)),
                                 names)

    def test_backends_get_ids_and_data_comes_on_request(self) -> None:
        self.does(self.key, f"PUT users/{self.ada.id}", {"display_name": "A.", "data": {"a": 1}})
        page, names = f"GET rooms/{self.room}/members?with=people", f"names={self.ada.name}"
        for token, route, more in (
                (self.bob.token, page, {}), (self.bob.token, f"{page},data", {"data": {"a": 1}}),
                (add_key(self.node, "rooms"), page, {"id": self.ada.id[3:]}),
                (self.bob.token, f"GET people?{names}&with=data", {"data": {"a": 1}}),
                (self.key, f"GET people?{names}", {"id": self.ada.id[3:]})):
            shown = self.people(token, route)[self.ada.name]
            self.assertEqual({x: shown[x] for x in shown.keys() & {"display_name", "id", "data"}},
                             {"display_name": "A.", **more}, route)

    def test_a_backend_asks_for_people_by_their_ids(self) -> None:
        found = self.people(self.key, f"GET people?names={self.ada.id},{self.bob.id}")
        self.assertEqual(set(found), {self.ada.name, self.bob.name})

    def test_an_avatar_in_a_page_has_a_url_that_works(self) -> None:
        picture = b"\x89PNG\r\n\x1a\n and so on"
        file = self.does(self.ada.token, "PUT files", picture)
        self.does(self.ada.token, "PATCH me", {"avatar": f"file:{file['sha256']}"})
        for route in (f"GET {self.at}?with=people", f"GET people?names={self.ada.name}"):
            url = self.people(self.bob.token, route)[self.ada.name]["avatar_url"]
            self.assertEqual(self.node.ask("GET", url).bytes, picture)

    def test_unknown_and_closed_accounts_are_left_out(self) -> None:
        self.does(self.key, f"DELETE users/{self.ada.id}")
        self.assertEqual(list(self.people(
            self.bob.token, f"GET people?names={self.ada.name},nobody,{self.bob.name}")),
            [self.bob.name])

    def test_bad_requests_for_people_are_refused(self) -> None:
        for code, path in (("malformed", f"{self.at}?with=friends"), ("malformed", "people"),
                           ("bad_name", "people?names=a/b"),
                           ("too_large", "people?names=" + ",".join(["ada"] * 257))):
            self.refused(code, self.bob.token, f"GET {path}")
        self.refused("forbidden", add_key(self.node, "read"), f"GET people?names={self.ada.name}")

    def test_answers_with_people_come_over_the_websocket_beside_others(self) -> None:
        more = {"with": ["people"]}
        answers = self.stream(self.bob.token).ask_all(
            {"members": {"room": self.room, **more}}, {"get_room": {"room": self.room}},
            {"history": {"conversation": self.room, **more}},
            {"people": {"names": [self.ada.name]}}, {"members": {"room": "1" * 32, **more}})
        self.assertEqual([(x, len(y.get("people", []))) for z in answers for x, y in z.items()],
                         [("members", 2), ("room", 0), ("history", 3), ("people", 1), ("error", 0)])


class Crowd(App):
    @classmethod
    def setUpClass(cls) -> None:
        super().setUpClass()
        cls.ids = [f"id:{i}" for i in range(401)]
        for x in cls.ids:
            cls.node.insist("PUT", f"/v1/users/{x}", {"data": of_size(2048)}, cls.key)

    def room(self, size: int) -> str:
        room = f"rooms/key:{unique('crowd')}"
        self.does(self.key, f"PUT {room}", {"title": "t", "members": self.ids[:200]})
        self.does(self.key, f"POST {room}/members", {"members": self.ids[200:size]})
        return room

    def test_the_longest_tags_fit_with_400_members_and_further_lists_follow(self) -> None:
        room = self.room(400)
        self.does(self.key, f"PATCH {room}", {"tags": [str(i) * 32 for i in range(8)]})
        self.does(self.key, f"POST {room}/members", {"members": self.ids[400:]})
        self.assertTrue(self.does(self.key, f"PATCH {room}", {"tags": []})["pending"])

    def test_a_page_has_up_to_256_people_and_64_kib_of_them(self) -> None:
        route = f"GET {self.room(401)}/members?limit=256&with=people"
        self.assertEqual(len(self.does(self.key, route)["people"]), 256)
        self.assertEqual(len(self.does(self.key, f"{route},data")["people"]), 31)


if __name__ == "__main__":
    unittest.main()
