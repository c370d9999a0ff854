#!/usr/bin/env python3
"""The console in a room that has a type, a roster and a word list."""
import unittest

import sealed_clients_test


class Console(sealed_clients_test.Town):
    """Ada is the teacher of a class, whose word list masks one word."""

    def setUp(self) -> None:
        super().setUp()
        scopes = [f"--scope={x}" for x in ("rooms", "configure", "moderate")]
        self.key = self.node.ctl("key", "add", "school", "test", *scopes)["key"]
        teacher = {"name": "teacher", "can": ["write", "see_members"]}
        self.put("room-types/class", {"roles": [teacher]})
        self.put("words/mask?type=class", b"darn")
        self.set_roster()

    def put(self, path: str, body: object) -> None:
        self.assertLess(self.node.insist("PUT", f"/v1/{path}", body, self.key).status, 300)

    def set_roster(self, *pupils: str) -> None:
        members = [{"user": "ada", "app_role": "teacher"}, *({"user": x} for x in pupils)]
        self.put("rooms/key:7b", {"title": "7b", "type": "class", "members": members,
                                  "exact_members": True})

    def test_the_sender_sees_the_masked_text(self) -> None:
        self.assertIn("**** it", self.ada.console("/room 7b", "darn it"))

    def test_a_new_roster_has_no_line_and_members_have_their_roles(self) -> None:
        self.set_roster("bob")
        self.assertEqual(self.ada.history("--room", "7b")[-1]["event_kind"], "members_changed")
        shown = self.ada.console("/room 7b", "/history", "/members")
        self.assertIn("ada (teacher)", shown)
        shown += self.ada("history", "--room", "7b") + self.ada("list")
        self.assertNotIn("changed the members", shown)
        self.assertIn("ada  teacher", self.ada("members", "--room", "7b"))


if __name__ == "__main__":
    unittest.main()
