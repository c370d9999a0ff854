#!/usr/bin/env python3
"""Moderation covers every text that a user can put into a message."""
import unittest
from typing import Any

from tenant_backend import OneNode
from webhook_receiver import wait_for


class Texts(OneNode):
    def setUp(self) -> None:
        self.north = self.tenant()
        self.eve, self.bob = self.user_in(self.north), self.user_in(self.north)
        self.room = self.room_in(self.north, self.eve, self.bob)
        self.route = f"POST conversations/{self.room}/messages"

    def messages(self) -> list[Any]:
        """Each message has the words `rude N` in another field, where N is its index."""
        file = self.does(self.eve.token, "POST files", b"bytes")
        custom = {"kind": "order", "body": "7b7d"}
        return [{"text": "rude 0"},
                {"file": {**file, "name": "rude 1"}},
                {"text": "ok", "attachments": [{**file, "name": "rude 2"}]},
                {"location": {"latitude": 1, "longitude": 2, "label": "rude 3"}},
                {"text": "ok", "poll": {"options": ["fine", "rude 4"]}},
                {**custom, "summary": "rude 5"},
                {**custom, "push": {"title": "rude 6"}},
                {**custom, "push": {"text": "rude 7"}}]

    def test_the_operator_sees_each_text_in_the_evidence(self) -> None:
        seqs = [self.does(self.eve.token, self.route, x)["seq"] for x in self.messages()]
        self.does(self.bob.token, "POST reports",
                  {"conversation": self.room, "seqs": seqs, "reason": "abuse"})
        case, = self.operate(f"GET reports?tenant={self.north.tenant}")["cases"]
        shown = str(self.operate(f"GET reports/{case['case']}"))
        self.assertEqual([x for x in range(len(seqs)) if f"rude {x}" not in shown], [])

    def test_a_word_list_checks_each_text(self) -> None:
        self.set_words(self.north, "refuse", "rude")
        for message in self.messages():
            self.refused("refused", self.eve.token, self.route, message)

    def test_a_hook_for_texts_is_asked_about_each_text(self) -> None:
        hook = self.hook("--before-send", "--fail", "closed", "--kind", "text")
        hook.answer = lambda x: (200, {"allow": "rude " not in str(x)})
        wait_for(lambda: self.ask(self.eve.token, self.route, {"text": "rude "}).status == 403)
        for message in self.messages():
            self.refused("refused", self.eve.token, self.route, message)
        hook.answer = lambda _: (200, {"allow": False})
        self.does(self.eve.token, self.route, {"kind": "order", "body": "7b7d"})


if __name__ == "__main__":
    unittest.main()
