#!/usr/bin/env python3
"""One PUT creates or updates a room, with its members and their roles."""
import unittest

from tenant_backend import OneNode, random_word


class Rooms(OneNode):
    def setUp(self):
        self.path = f"rooms/key:{random_word()}"
        self.ada, self.bob, self.cyd = self.user(), self.user(), self.user()

    def put(self, status, **fields):
        return self.does(self.key, f"PUT {self.path}", fields, status)

    def assert_roles(self, **wanted):
        """The keywords are the users' attributes."""
        members = self.does(self.key, f"GET {self.path}/members")["members"]
        self.assertEqual({x["name"]: x.get("app_role") or x["role"] for x in members},
                         {getattr(self, x).name: role for x, role in wanted.items()})


class Settings(Rooms):
    def setUp(self):
        super().setUp()
        self.all = {"title": "Lobby", "announcement": "Be kind", "access": "open", "quiet": True,
                    "keep": {"seconds": 86400, "messages": 100}, "inviters": "admin", "slow": 5,
                    "newcomers": 7, "history": "shared", "tags": ["a"], "data": {"floor": 1},
                    "directory": "staff", "sealable": True, "members_mention_all": True}

    def settings(self):
        shown = self.does(self.key, f"GET {self.path}/members") | self.does(self.key,
                                                                            f"GET {self.path}")
        return {x: shown.get(x) for x in self.all}

    def test_one_request_creates_a_room_with_all_settings_and_a_repeat_stores_nothing(self):
        room = self.put(201, members=[self.ada.id], **self.all)
        self.assertEqual((self.settings(), room["managed"]), (self.all, True))
        before = self.history(self.key, room["room"])
        self.assertEqual(self.put(200, members=[self.ada.id], **self.all), room)
        self.assertEqual(self.history(self.key, room["room"]), before)

    def test_it_updates_the_given_settings_and_adds_members(self):
        room = self.put(201, title="Old", members=[self.ada.id])["room"]
        self.assertEqual(self.events(self.key, room), ["created"])
        self.put(200, members=[self.bob.id], **self.all)
        self.put(200, title="New", members=[])
        self.assertEqual(self.settings(), {**self.all, "title": "New"})
        self.assert_roles(ada="member", bob="member")

    def test_data_is_a_merge_patch(self):
        self.put(201, title="t", data={"a": 1, "b": 2})
        self.assertEqual(self.put(200, data={"b": None, "c": 3})["data"], {"a": 1, "c": 3})

    def test_a_wrong_field_creates_nothing(self):
        for wrong in ({"slow": "fast"}, {"owner": self.ada.id}, {"type": "nothing"},
                      {"exact_members": True}, {"members": self.ada.id}, {"members": [7]},
                      {"members": [{"role": "admin"}]},
                      {"members": [self.ada.id], "exact_members": "yes"},
                      {"members": [{"user": self.ada.id, "role": "owner"}]}):
            with self.subTest(wrong):
                self.refused("malformed", self.key, f"PUT {self.path}", {"title": "t", **wrong})
        self.refused("unknown_conversation", self.key, f"GET {self.path}")
        self.refused("unknown_conversation", self.key, f"PUT {self.path}", {"slow": 1})

    def test_a_refused_update_changes_nothing(self):
        self.put(201, title="Old")
        before = self.settings()
        for code, wrong in (("unknown_user", {"members": ["id:nobody"]}),
                            ("malformed", {"type": "nothing"}), ("conflict", {"sealed": True}),
                            ("conflict", {"live": True})):
            self.refused(code, self.key, f"PUT {self.path}", {"title": "New", "slow": 5, **wrong})
            self.assertEqual(self.settings(), before)
        self.assertEqual(self.put(200, slow=3, live=False)["title"], "Old")

    def test_if_none_match_only_creates(self):
        route = f"PUT {self.path}"
        room = self.does(self.key, route, {"title": "Old"}, 201, If_None_Match="*")["room"]
        said = self.ask(self.key, route, {"title": "New", "members": [self.ada.id]},
                        If_None_Match="*")
        self.assertEqual((said.status, said.json["code"], said.json["room"]),
                         (412, "conflict", room))
        self.refused("malformed", self.key, route, {"title": "New"}, If_None_Match='"7"')
        self.assertEqual(self.settings()["title"], "Old")
        self.assert_roles()

    def test_an_id_only_updates(self):
        room = self.put(201, title="Old")["room"]
        body = {"title": "New", "members": [self.ada.id]}
        self.assertEqual(self.does(self.key, f"PUT rooms/{room}", body, 200)["title"], "New")
        self.assert_roles(ada="member")
        self.refused("unknown_conversation", self.key, f"PUT rooms/{'1' * 32}", body)

    def test_a_dissolved_room_accepts_a_repeat_and_no_change(self):
        body = {"title": "t", "members": [self.ada.id]}
        self.put(201, **body)
        self.does(self.key, f"DELETE {self.path}")
        self.assertTrue(self.put(200, **body)["dissolved"])
        for change in {"title": "New"}, {"members": [self.bob.id]}, {"exact_members": True}:
            self.refused("dissolved", self.key, f"PUT {self.path}", body | change)


class Members(Rooms):
    def test_a_member_has_a_role_from_the_start_and_keeps_it_until_it_is_named(self):
        ada, bob = self.ada.id, self.bob.id
        self.put(201, title="t", type=self.room_type(teacher=["write"]), members=[
            {"user": ada, "role": "admin"}, {"user": bob, "app_role": "teacher"}, self.cyd.id])
        for exact in False, True:
            self.put(200, members=[ada, {"user": bob}, self.cyd.name], exact_members=exact)
            self.assert_roles(ada="admin", bob="teacher", cyd="member")
        self.put(200, members=[{"user": ada, "role": "member"}, {"user": bob, "app_role": ""}])
        self.assert_roles(ada="member", bob="member", cyd="member")

    def test_only_an_exact_list_removes(self):
        self.put(201, title="t", members=[self.ada.id, self.bob.id])
        self.put(200, members=[self.cyd.id], exact_members=False)
        self.assert_roles(ada="member", bob="member", cyd="member")
        self.put(200, members=[self.bob.id], exact_members=True)
        self.assert_roles(bob="member")
        self.put(200, members=[], exact_members=True)
        self.assert_roles()

    def test_only_an_exact_list_or_an_explicit_add_brings_somebody_back(self):
        everybody = [self.ada.id, {"user": self.bob.id, "role": "admin"}, self.cyd.id]
        self.put(201, title="t", members=everybody)
        self.does(self.key, f"PUT {self.path}/bans/{self.cyd.id}", {})
        for route, body in (
                (f"PUT {self.path}", {"members": [self.ada.id, self.bob.id, self.cyd.id],
                                      "exact_members": True}),
                (f"POST {self.path}/members", {"members": [self.ada.id, self.bob.id]})):
            self.does(self.ada.token, f"DELETE {self.path}/members/me")
            self.does(self.key, f"DELETE {self.path}/members/{self.bob.id}")
            self.put(200, title="t", members=everybody)
            self.assert_roles()
            self.does(self.key, route, body)
            self.assert_roles(ada="member", bob="member")

    def test_a_repeat_adds_the_members_that_a_refused_creation_left_out(self):
        members = [{"user": self.ada.id, "role": "admin"}, f"id:{random_word()}"]
        self.refused("unknown_user", self.key, f"PUT {self.path}",
                     {"title": "t", "members": members})
        self.dan = self.device_of(self.key, members[1])
        self.put(0, title="t", members=members)
        self.assert_roles(ada="admin", dan="member")

    def test_a_repeat_that_only_creates_finishes_a_refused_creation(self):
        route = f"PUT {self.path}"
        body = {"title": "t",
                "members": [{"user": self.ada.id, "role": "admin"}, f"id:{random_word()}"]}
        self.refused("unknown_user", self.key, route, body, If_None_Match="*")
        self.dan = self.device_of(self.key, body["members"][1])
        self.does(self.key, route, body, 201, If_None_Match="*")
        self.assert_roles(ada="admin", dan="member")
        self.put(200, members=[], exact_members=True)
        self.refused("conflict", self.key, route, body | {"exact_members": True}, If_None_Match="*")
        self.assert_roles()

    def test_a_wrong_role_creates_nothing(self):
        body = {"title": "t", "type": self.room_type(guest=[]), "unless_blocked": True}
        guest = {"user": self.ada.id, "app_role": "guest"}
        for wrong in {"app_role": "gust"}, {"app_role": "guest", "role": "admin"}:
            self.refused("malformed", self.key, f"PUT {self.path}",
                         body | {"members": [guest, {"user": self.bob.id} | wrong]})
            self.refused("unknown_conversation", self.key, f"GET {self.path}")
        self.put(201, **body, members=[guest])
        self.put(200, title="t", members=[guest | {"user": self.bob.id}])
        self.assert_roles(ada="guest", bob="guest")

    def test_a_change_of_somebody_who_is_no_member_names_that_user(self):
        self.put(201, title="t")
        said = self.ask(self.key, f"PATCH {self.path}/members/{self.ada.id}", {"role": "admin"})
        self.assertEqual((said.status, said.json["title"]), (404, f"{self.ada.id}: not a member"))

    def test_a_list_that_is_not_exact_takes_2000_members(self):
        backend = self.stream(self.key, "quiet_login")
        for start in range(0, 2000, 50):
            backend.frames.clear()
            backend.ask_all(*({"put_user": {"id": f"m{start + x}"}} for x in range(50)))
        members = [f"id:m{x}" for x in range(2000)]
        for _ in "created", "repeated":  # A busy node makes the client retry, so either may be 200.
            self.assertEqual(self.put(0, title="t", members=members)["members"], 2000)


if __name__ == "__main__":
    unittest.main()
