#!/usr/bin/env python3
"""Users name rooms by the app's keys."""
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
        for path in (key, random_word()):
            self.refused("forbidden", ada.token, f"PUT rooms/key:{path}", {"title": "mine"})


if __name__ == "__main__":
    unittest.main()
