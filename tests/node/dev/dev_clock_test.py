#!/usr/bin/env python3
"""When a move of the clock returns, all that became due has fired. No case waits after it."""
import datetime
import json
import tempfile
import unittest

from additions_backend import in_seconds
from app_backend import signed
from dev_node import Development

HOUR, DAY = 3600, 86400


def hours_ahead(time):
    if isinstance(time, str):
        time = datetime.datetime.fromisoformat(time).timestamp() * 1e6
    return round((time - in_seconds(0)) / 1e6 / HOUR)


class Clock(Development):
    def test_timers_that_begin_timers_fire_each_at_its_time(self):
        self.begin()
        self.add_phone(self.bob)
        self.does(self.ada.token, f"PATCH {self.here}/disappearing", {"seconds": 3 * DAY})
        for days in 1, 3, 9:
            self.does(self.ada.token, f"POST {self.here}/scheduled",
                      {"at": in_seconds(days * DAY), "text": f"day {days}"})
        self.node.ctl("doze", "room", self.room)
        self.assertEqual(hours_ahead(self.advance(5 * DAY)), 120)
        self.assertEqual([hours_ahead(x["time"]) for x in self.hooked("message.created")], [24, 72])
        self.assertEqual(len({x["seq"] for x in self.pushed()}), 2)
        self.assertEqual(self.texts(self.bob.token, self.room), ["day 3"])

    def test_an_idempotency_key_that_is_reused_after_a_week_repeats_no_event_id(self):
        self.begin()
        for refused in False, False, True, True:
            self.does(self.key, f"PUT users/{self.ada.id}", {"locked": False})
            token = self.does(self.key, f"POST users/{self.ada.id}/sessions", {})["token"]
            at = self.advance(1)
            said = self.node.insist("POST", f"/v1/{self.here}/scheduled",
                                    {"at": in_seconds((hours_ahead(at) + 2) * HOUR), "text": "hi"},
                                    f"{self.ada.name}~{token}", Idempotency_Key="weekly")
            self.assertEqual(said.json.get("state"), "waiting", said.json)
            self.does(self.key, f"PUT users/{self.ada.id}", {"locked": refused})
            self.advance(8 * DAY)
        events = {x["id"]: x["type"] for post in self.captured("webhooks")
                  for x in json.loads(post["body"])["data"] if "/timer/" in x["id"]}
        self.assertCountEqual(events.values(), ["message.created", "timer.refused"] * 2)

    def test_a_reminder_reaches_its_webhook(self):
        self.begin()
        seq = self.send(self.ada.token, self.room, "hello")
        self.does(self.key, f"PUT {self.here}/messages/{seq}/reminder", {"seconds": 2 * HOUR})
        self.advance(HOUR)
        self.assertEqual(self.hooked("timer.unread"), [])
        self.advance(HOUR)
        self.assertEqual([x["seq"] for x in self.hooked("timer.unread")], [seq])

    def test_no_push_waits_for_the_rate_of_its_device(self):
        self.begin()
        self.add_phone(self.bob, "android")
        for i in range(25):
            seq = self.send(self.ada.token, self.room, "hi", mentions=[self.bob.name][:i % 2])
            self.advance(3)
            self.assertEqual(self.pushed()[-1]["seq"], seq)

    def test_retention_and_slow_mode_follow(self):
        self.begin("--keep-for", "2d")
        self.does(self.ada.token, f"PATCH rooms/{self.room}", {"slow": HOUR})
        self.send(self.bob.token, self.room, "old")
        self.advance(DAY + HOUR)
        said = self.node.ask("POST", f"/v1/{self.here}/messages", {"text": "new"}, self.bob.token)
        self.assertEqual(hours_ahead(said.json["time"]), 25)
        self.advance(DAY)
        self.assertEqual(self.texts(self.bob.token, self.room), ["new"])

    def test_short_tokens_expire_while_web_tokens_connections_and_files_go_on(self):
        file = self.enterContext(tempfile.NamedTemporaryFile("w"))
        print("s" * 32, file=file, end="", flush=True)
        self.begin("--jwt-key", file.name, "--jwt-algorithm", "HS256")
        short = self.does(self.key, "POST users/id:ada/tokens", {})
        phone = self.stream(self.bob.token)
        self.advance(30 * DAY)
        self.refused("token_expired", f"{short['name']}~{short['token']}", "GET me")
        self.does("", "POST sessions", {"jwt": signed(b"s" * 32, sub="eve")})
        self.send_file(self.ada.token, self.room, b"bytes")
        self.send(self.ada.token, self.room, "later")
        phone.pushed("later")
        link = self.history(self.bob.token, self.room)[-2]["file"]["url"]
        self.assertEqual(self.node.ask("GET", link).bytes, b"bytes")


if __name__ == "__main__":
    unittest.main()
