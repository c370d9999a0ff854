#!/usr/bin/env python3
"""A backend can remove personal data from a dissolved room, and nobody is stuck in one."""
import unittest

from tenant_backend import OneNode


class DissolvedRooms(OneNode):
    def test_a_backend_cleans_up_and_changes_nothing_else(self):
        ada, bob = self.user(), self.user()
        room = self.room_in(self.key, ada, bob, data={"address": "Elm Road 3"})
        member = f"rooms/{room}/members/{ada.id}"
        self.does(self.key, f"PATCH {member}", {"data": {"phone": "555"}})
        seq = self.send(ada.token, room, "I live at Elm Road 3")
        self.does(self.key, f"DELETE rooms/{room}")

        self.does(self.key, f"DELETE conversations/{room}/messages/{seq}")
        self.assertEqual(self.texts(bob.token, room), [])
        self.does(self.key, f"PATCH rooms/{room}", {"data": {"address": None}})
        self.assertNotIn("Elm", str(self.does(self.key, f"GET rooms/{room}")))
        self.does(self.key, f"PATCH {member}", {"data": {"phone": None}})
        self.does(self.key, f"DELETE {member}")
        self.assertEqual(self.members(self.key, room).keys(), {bob.name})
        self.refused("dissolved", self.key, f"PATCH rooms/{room}", {"tags": ["open"]})
        self.refused("dissolved", self.key, f"POST rooms/{room}/members", {"members": [ada.id]})

    def test_a_member_without_the_permission_leaves_once_the_room_is_dissolved(self):
        ada = self.user()
        room = self.room_in(self.key, ada, type=self.room_type(member=["write"]))
        self.lacks("leave", ada.token, f"DELETE rooms/{room}/members/me")
        self.does(self.key, f"DELETE rooms/{room}")
        self.does(ada.token, f"DELETE rooms/{room}/members/me")
        self.assertEqual(self.members(self.key, room), {})


if __name__ == "__main__":
    unittest.main()
