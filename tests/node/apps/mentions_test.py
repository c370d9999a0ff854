#!/usr/bin/env python3
"""A mention carries its user and its place, on every way in and out."""
import unittest
from typing import Any

from app_backend import App, add_key, unique
from webhook_receiver import wait_for

TEXT = "né @Sam Support, look"
TIME = "2024-03-01T09:00:00Z"


class Spans(App):
    def setUp(self) -> None:
        self.ada, self.sam = self.user(), self.user(display_name="Sam Support")
        self.room = self.managed_room(self.ada, self.sam)
        self.route = f"POST conversations/{self.room}/messages"
        self.span = {"user": self.sam.name, "offset": 4, "length": 12}

    def last(self) -> Any:
        return self.history(self.ada.token, self.room)[-1]

    def test_a_span_counts_as_a_mention_and_is_shown_wherever_its_message_is(self) -> None:
        got = self.hook("--events", "message.created", "--with", "people")
        stream = self.stream(self.sam.token)
        self.send(self.key, self.room, TEXT, mention_spans=[self.span | {"user": self.sam.id}])
        row = self.listed(self.sam.token)[self.room]
        found = self.does(self.ada.token, f"POST conversations/{self.room}/search?with=people",
                          {"text": "support"})
        event = got.next_of_type("message.created")
        for shown in (self.last(), row["last"], found["messages"][0], event,
                      stream.pushed(TEXT)[-1]):
            self.assertEqual((shown["text"], shown["mention_spans"], shown["mentions"]),
                             (TEXT, [self.span], [self.sam.name]))
        self.assertEqual(row["mentions"], 1)
        self.assertIn("Sam Support", [x["display_name"] for x in found["people"]])
        self.assertIn(self.sam.id, [f"id:{x.get('id')}" for x in event["people"]])

    def test_an_edit_and_the_end_of_a_growing_message_have_their_own_spans(self) -> None:
        seq = self.send(self.ada.token, self.room, "look")
        for spans in ([self.span], None):
            self.does(self.ada.token, f"PATCH conversations/{self.room}/messages/{seq}",
                      {"text": TEXT, "mention_spans": spans or []})
            self.assertEqual(self.history(self.ada.token, self.room)[-2 if spans else -3]
                             .get("mention_spans"), spans)
        stream = self.stream(self.ada.token)
        grow = {"to": self.room, "counter": "1", "text": TEXT, "mention_spans": [self.span]}
        self.assertIn("is finished", stream.ask("grow", step="piece", **grow)["error"]["text"])
        self.assertIn("sent", stream.ask("grow", step="end", **grow))
        self.assertEqual(self.last()["mention_spans"], [self.span])

    def test_an_import_keeps_spans(self) -> None:
        message = {"sender": self.ada.id, "time": TIME, "text": TEXT,
                   "mention_spans": [self.span | {"user": self.sam.id}]}
        room = self.does(add_key(self.node, "import"), "POST imports", {
            "key": unique("old"), "fingerprint": "1", "head": {"title": "t", "time": TIME},
            "start": 2, "messages": [message], "last": True})
        shown = self.history(self.key, room["conversation"])[1]
        self.assertEqual((shown["mention_spans"], shown["mentions"]),
                         ([self.span], [self.sam.name]))

    def test_a_derived_name_without_a_span_gets_one(self) -> None:
        stream = self.stream(self.sam.token)
        text = f"né @{self.sam.name}. @{self.sam.name}x"
        self.send(self.ada.token, self.room, text)
        for shown in (self.last(), stream.pushed(text)[-1]):
            self.assertEqual((shown["mention_spans"], shown.get("mentions")),
                             ([self.span | {"length": 29}], None))

    def test_a_span_that_does_not_fit_is_refused_with_the_reason(self) -> None:
        span = self.span
        for spans, text, reason in (([span | {"offset": 3}], TEXT, "begin at an @"),
                                    ([span | {"length": 40}], TEXT, "end within the text"),
                                    ([span | {"offset": 2**32 - 1}], TEXT, "end within the text"),
                                    ([span | {"length": 1}], TEXT, "2 to 129 bytes"),
                                    ([span | {"length": 130}], TEXT * 9, "2 to 129 bytes"),
                                    ([span | {"length": 2}], "né @é", "character boundary"),
                                    ([span | {"user": "Sam"}], TEXT, "lower case"),
                                    ([span, span], TEXT, "after the span before")):
            self.assertIn(reason, self.refused("malformed", self.ada.token, self.route,
                                               {"text": text, "mention_spans": spans}))
        for body in ({"kind": "k", "body": "00"}, {"sealed": {"epoch": 1, "body": "AAAA"}}):
            self.assertIn("require a text", self.refused("malformed", self.ada.token, self.route,
                                                         body | {"mention_spans": [span]}))
        for count, users in ((65, 1), (33, 33)):
            spans = [{"user": f"u{i % users}", "offset": 2 * i, "length": 2} for i in range(count)]
            self.refused("too_large", self.ada.token, self.route,
                         {"text": "@a" * count, "mention_spans": spans})

    def test_a_page_does_not_tell_whether_a_plain_name_in_a_span_has_an_account(self) -> None:
        plain = unique("plain")
        self.does(self.key, f"PUT users/@{plain}", {"display_name": "Plain"})
        self.send(self.ada.token, self.room, TEXT, mention_spans=[self.span | {"user": plain}])
        page = self.does(self.ada.token, f"GET conversations/{self.room}/messages?with=people")
        self.assertNotIn(plain, [x["name"] for x in page["people"]])

    def test_closing_an_account_takes_its_name_out_of_spans(self) -> None:
        seq = self.send(self.ada.token, self.room, TEXT, mention_spans=[self.span])
        self.does(self.key, f"DELETE users/{self.sam.id}")
        wait_for(lambda: self.sam.name not in repr(self.history(self.ada.token, self.room)))
        shown, = (x for x in self.history(self.ada.token, self.room) if x["seq"] == seq)
        self.assertEqual(shown["mention_spans"], [self.span | {"user": "(deleted)"}])


if __name__ == "__main__":
    unittest.main()
