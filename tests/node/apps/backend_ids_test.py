#!/usr/bin/env python3
"""A backend gets the app's ids and the room's key wherever Parley names a user or a room."""
import unittest
from typing import Any

from app_backend import App, add_key, unique
from webhook_receiver import wait_for


def ids(data: Any) -> list[str]:
    return [f"id:{x['id']}" for x in data["people"]]


class Ids(App):
    options = ("--notices",)

    def setUp(self) -> None:
        self.ada, self.bob, self.room_key = self.user(), self.user(), unique("lesson")
        body = {"title": "t", "members": [self.ada.id, self.bob.id]}
        self.room = self.does(self.key, f"PUT rooms/key:{self.room_key}", body)["room"]

    def test_the_before_send_hook_has_people_and_room(self) -> None:
        got = self.hook("--before-send", "--fail", "closed", "--within", "5000",
                        "--with", "people,room")
        got.answer = lambda _: (200, {"allow": True})
        self.send(self.ada.token, self.room, "hi", mentions=[self.bob.name])
        self.send(self.bob.token, f"@{self.ada.name}", "hi")
        in_room, direct = (x["data"] for x in got.bodies)
        self.assertEqual((ids(in_room), in_room["room"]["key"]),
                         ([self.ada.id, self.bob.id], self.room_key))
        self.assertEqual((ids(direct), "room" in direct), ([self.bob.id, self.ada.id], False))

    def test_user_away_has_the_sender_and_the_room(self) -> None:
        got = self.hook("--events", "user.away", "--with", "people,room", "--room", self.room)
        self.send(self.ada.token, self.room, "hi")
        data = got.next_of_type("user.away")
        self.assertEqual((ids(data), data["room"]["key"]),
                         ([self.bob.id, self.ada.id], self.room_key))

    def test_a_notice_has_them_on_request(self) -> None:
        def notices() -> list[Any]:
            pages = (self.does(self.key, f"GET notices?feed={i}&app_ids=true") for i in range(64))
            return [x for page in pages for x in page["notices"] if x["conversation"] == self.room]
        self.send(self.ada.token, self.room, "hi")
        x, = wait_for(notices)
        self.assertEqual((f"id:{x['user_app_id']}", f"id:{x['sender_app_id']}", x["room_key"]),
                         (self.bob.id, self.ada.id, self.room_key))

    def test_a_case_has_them_in_the_list_alone_and_after_a_decision(self) -> None:
        seq = self.send(self.ada.token, self.room, "buy now")
        self.does(self.bob.token, "POST reports",
                  {"conversation": self.room, "seqs": [seq], "reason": "spam"})
        listed, = self.operate("GET reports")["cases"]
        case = self.operate(f"GET reports/{listed['case']}")
        decided = self.operate(f"POST reports/{listed['case']}/dismiss", {})
        for x in (listed, case, decided):
            self.assertEqual((f"id:{x['user_app_id']}", x["room_key"]),
                             (self.ada.id, self.room_key))
        self.assertEqual(f"id:{case['reports'][0]['reporter_app_id']}", self.bob.id)
        self.assertEqual(f"id:{case['evidence'][-1]['sender_app_id']}", self.ada.id)

    def test_an_api_key_is_told_that_cases_are_not_for_it(self) -> None:
        key = add_key(self.node, "users")
        for path, words in (("reports", "only manage webhooks"), ("webhooks", "lacks the scope")):
            self.assertIn(words, self.node.operate("GET", path, key=key).json["title"])

    def test_an_id_with_a_comma_is_one_name(self) -> None:
        odd = self.user("doe,jane")
        for query, names in ((odd.id, [odd.name]),
                             (f"{odd.id},{self.ada.id}", [odd.name, self.ada.name]),
                             (f"{self.bob.name}%2C{self.ada.name}", [self.bob.name, self.ada.name]),
                             (f"{self.bob.id}%2C{self.ada.id}".replace(":", "%3A"),
                              [self.bob.name, self.ada.name])):
            people = self.does(self.key, f"GET people?names={query}")["people"]
            self.assertEqual([x["name"] for x in people], names)


if __name__ == "__main__":
    unittest.main()
