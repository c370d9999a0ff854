#!/usr/bin/env python3
"""Users name rooms by the app's keys, and a backend creates or updates a room in one request."""
import unittest

from tenant_backend import OneNode, random_word, without


class ForUsers(OneNode):
    def answers(self, user, key):
        said = self.ask(user.token, f"GET conversations/key:{key}/messages")
        pushed = self.stream(user.token, "quiet_login").ask("resolve", text=f"key:{key}")
        return said.status, without(said.json, "request"), pushed

    def resolved(self, user, key):
        return self.answers(user, key)[2].get("resolved", {}).get("room")

    def keyed(self, *members, at=None, **settings):
        key = random_word()
        return key, self.room_in(at or self.key, *members, name=key, **settings)

    def test_a_member_uses_the_key_until_leaving(self):
        ada = self.user()
        key, room = self.keyed(ada)
        self.send(ada.token, f"key:{key}", "hello")
        self.assertEqual((self.resolved(ada, key), self.texts(ada.token, room)), (room, ["hello"]))
        self.does(ada.token, f"DELETE rooms/key:{key}/members/me")
        self.assertEqual(self.answers(ada, key), self.answers(ada, random_word()))

    def test_a_listed_room_can_be_joined_by_its_key(self):
        for at, listed in ((self.key, {"directory": "staff"}), (self.tenant(), {})):
            ada = self.user_in(at, **listed)
            for access in ("open", "by_request"):
                key, room = self.keyed(at=at, access=access, **listed)
                self.assertEqual(self.resolved(ada, key), room)
                self.does(ada.token, f"PUT rooms/key:{key}/members/me")

    def test_every_other_key_answers_like_an_unknown_one(self):
        self.does(self.key, "PUT rights-profiles/stays", {"deny": ["join_rooms"]})
        ada, nobody = self.user(directory="staff"), self.user()
        listed, _ = self.keyed(access="open", directory="staff")
        dissolved, room = self.keyed(access="open", directory="staff")
        self.does(self.key, f"DELETE rooms/{room}")
        unlisted, _ = self.keyed(access="open")
        for user, key in ((ada, self.keyed(directory="staff")[0]), (ada, unlisted),
                          (ada, self.keyed(access="open", directory="other")[0]), (ada, dissolved),
                          (ada, self.keyed(at=self.tenant(), access="open", directory="staff")[0]),
                          (nobody, listed), (nobody, unlisted),
                          (self.user_in(self.tenant(), directory="staff"), listed),
                          (self.user(directory="staff", rights="stays"), listed)):
            self.assertEqual(self.answers(user, key), self.answers(user, random_word()))
            self.assertEqual(self.answers(user, key)[0], 404)

    def test_users_neither_write_ids_nor_create_rooms_by_key(self):
        ada = self.user()
        key, _ = self.keyed(ada)
        self.refused("forbidden", ada.token, f"GET users/{ada.id}")
        for path in (key, random_word(), f"{key}/settings", f"{random_word()}/settings"):
            self.refused("forbidden", ada.token, f"PUT rooms/key:{path}", {"title": "mine"})


class Upsert(OneNode):
    def setUp(self):
        self.path, self.ada = f"rooms/key:{random_word()}", self.user()
        self.all = {"title": "Lobby", "announcement": "Be kind", "access": "open", "quiet": True,
                    "keep": {"seconds": 86400, "messages": 100}, "inviters": "admin", "slow": 5,
                    "newcomers": 7, "history": "shared", "tags": ["a"], "data": {"floor": 1},
                    "directory": "staff", "sealable": True, "members_mention_all": True}

    def upsert(self, status, **fields):
        return self.does(self.key, f"PUT {self.path}/settings", fields, status=status)

    def settings(self):
        shown = self.does(self.key, f"GET {self.path}/members") | self.does(self.key,
                                                                            f"GET {self.path}")
        return {x: shown.get(x) for x in self.all}

    def test_one_request_creates_a_room_with_all_settings_and_a_repeat_stores_nothing(self):
        room = self.upsert(201, members=[self.ada.id], **self.all)
        self.assertEqual((self.settings(), room["managed"]), (self.all, True))
        before = self.history(self.key, room["room"])
        self.assertEqual(self.upsert(200, members=[self.ada.id], **self.all), room)
        self.assertEqual(self.history(self.key, room["room"]), before)

    def test_it_updates_the_given_settings_and_the_released_put_updates_none(self):
        room = self.upsert(201, title="Old", members=[self.ada.id])["room"]
        self.assertEqual(self.events(self.key, room), ["created"])
        self.assertEqual(self.does(self.key, f"PUT {self.path}", {"title": "Other"}, status=200)[
            "title"], "Old")
        bob = self.user()
        self.upsert(200, members=[bob.id], **self.all)
        self.upsert(200, title="New", members=[])
        self.assertEqual(self.settings(), {**self.all, "title": "New"})
        self.assertEqual(set(self.roles(room)), {self.ada.name, bob.name})

    def test_a_wrong_field_creates_nothing(self):
        for wrong in ({"slow": "fast"}, {"owner": self.ada.id}, {"type": "nothing"}):
            self.refused("malformed", self.key, f"PUT {self.path}/settings",
                         {"title": "t", **wrong})
        self.refused("unknown_conversation", self.key, f"GET {self.path}")
        self.refused("unknown_conversation", self.key, f"PUT {self.path}/settings", {"slow": 1})

    def test_a_refused_update_changes_nothing(self):
        self.upsert(201, title="Old")
        before = self.settings()
        for code, wrong in (("unknown_user", {"members": ["id:nobody"]}),
                            ("malformed", {"type": "nothing"}), ("conflict", {"sealed": True}),
                            ("conflict", {"live": True})):
            self.refused(code, self.key, f"PUT {self.path}/settings",
                         {"title": "New", "slow": 5, **wrong})
            self.assertEqual(self.settings(), before)
        self.assertEqual(self.upsert(200, slow=3, live=False)["title"], "Old")


if __name__ == "__main__":
    unittest.main()
