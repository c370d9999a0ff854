#!/usr/bin/env python3
"""An edit does what it says, or is refused with the reason."""
import unittest
import urllib.parse
from typing import Any

from app_backend import App, add_key

PLACE = {"latitude": 1.0, "longitude": 2.0}


class Edits(App):
    def setUp(self) -> None:
        self.ada, self.bob = self.user(), self.user()
        self.room = self.room_of(self.ada, self.bob)
        self.a, self.b, self.c = (
            {"name": x, "type": "image/png", **self.does(self.ada.token, "POST files", x.encode())}
            for x in "abc")

    def post(self, **content: Any) -> int:
        return self.does(self.ada.token, f"POST conversations/{self.room}/messages", content)["seq"]

    def edit(self, seq: int, **content: Any) -> Any:
        """Returns the message as bob sees it afterwards."""
        self.does(self.ada.token, f"PATCH conversations/{self.room}/messages/{seq}", content)
        return next(x for x in self.history(self.bob.token, self.room) if x["seq"] == seq)

    def refusal(self, seq: int, **content: Any) -> str:
        route = f"PATCH conversations/{self.room}/messages/{seq}"
        return self.refused("malformed", self.ada.token, route, content)

    def contents(self, message: Any) -> list[bytes]:
        urls = (urllib.parse.urlsplit(x["url"]) for x in message.get("attachments", []))
        return [self.node.ask("GET", f"{x.path}?{x.query}").bytes for x in urls]

    def test_a_caption_keeps_its_picture_through_further_edits(self) -> None:
        for named_again in ({}, {"attachments": [self.a]}):
            seq = self.post(attachments=[self.a])
            for text in ("the scratch", "the dent"):
                shown = self.edit(seq, text=text, **named_again)
                self.assertEqual((shown["text"], self.contents(shown)), (text, [b"a"]))
            shown = self.edit(seq, attachments=[self.a])
            self.assertEqual((shown["text"], self.contents(shown)), ("", [b"a"]))

    def test_a_member_who_joined_later_gets_no_caption_and_no_file_of_an_edit(self) -> None:
        seq, other, late = self.post(file=self.a), self.post(text="soon"), self.user()
        self.does(self.ada.token, f"POST rooms/{self.room}/members", {"members": [late.name]})
        self.edit(seq, text="the scratch")
        self.edit(other, file=self.b)
        edits = self.history(late.token, self.room)[-2:]
        self.assertEqual([x["type"] for x in edits], ["tombstone", "tombstone"])
        for number in (seq, *(x["seq"] for x in edits)):
            self.refused("unknown_file", late.token,
                         f"GET conversations/{self.room}/messages/{number}/file")

    def test_an_earlier_version_is_only_for_those_who_could_read_it_then(self) -> None:
        def seen(token: str) -> list[str]:
            pages = repr([self.does(token, f"GET {at}/{seq}/versions"), self.history(token, room)])
            return [x for x in ("alpha", "bravo", "charlie") if x in pages]
        self.does(add_key(self.node, "configure"), "PUT room-types/stream",
                  {"roles": [{"name": "audience", "can": []}], "watcher_role": "audience"})
        room = self.managed_room(self.ada, self.bob, type="stream", access="open", history="shared")
        at, middle, late, admin = f"conversations/{room}/messages", *(self.user() for _ in "abc")
        seq = self.send(self.ada.token, room, "alpha")
        for text, users in ("bravo", [middle]), ("charlie", [late, admin]):
            self.does(self.ada.token, f"PATCH {at}/{seq}", {"text": text})
            self.does(self.key, f"POST rooms/{room}/members", {"members": [x.id for x in users]})
        self.does(self.key, f"PATCH rooms/{room}/members/{admin.id}", {"role": "admin"})
        viewer = self.does(self.key, "POST viewer-tokens", {"rooms": [room]})
        for token in self.ada.token, self.bob.token, admin.token, self.key:
            self.assertEqual(seen(token), ["alpha", "bravo", "charlie"])
        self.assertEqual(seen(middle.token), ["bravo", "charlie"])
        for token in late.token, self.user().token, f"{viewer['name']}~{viewer['token']}":
            self.assertEqual(seen(token), ["charlie"])

    def test_another_list_of_attachments_is_refused(self) -> None:
        a, b, c = self.a, self.b, self.c
        for before, after in (([a, b], [a]), ([a, b], [a, b, c]), ([a, b], [b, a]), ([a, b], []),
                              ([a], [b]), ([a], [a | {"name": "z"}]), ([], [a])):
            for text in ("look", "") if before else ("look",):
                seq = self.post(text=text, attachments=before)
                self.assertIn("cannot add, remove or change attachments",
                              self.refusal(seq, text="see", attachments=after))
        self.assertEqual(self.edit(self.post(text="x"), text="y", attachments=[])["text"], "y")

    def test_what_an_edit_cannot_change_is_refused_by_name(self) -> None:
        root, seq = self.post(text="root"), self.post(text="look", attachments=[self.a])
        self.assertIn("stays a text", self.refusal(seq, location=PLACE))
        self.assertIn("thread", self.refusal(seq, text="x", thread=root))
        self.assertIn("mention_all", self.refusal(seq, text="x", mention_all=True))

    def test_a_file_is_replaced_only_by_something_that_is_named(self) -> None:
        seq = self.post(file=self.a)
        self.assertEqual(self.edit(seq, file=self.b)["file"]["name"], "b")
        self.assertIn("cannot get a caption", self.refusal(seq, text="x"))
        self.assertNotIn("file", self.edit(seq, location=PLACE))
        self.assertEqual(self.contents(self.edit(seq, text="x")), [])

    def test_the_quote_and_the_mark_of_a_forward_stay(self) -> None:
        one, two = self.post(text="one"), self.post(text="two")
        seq = self.post(text="yes", reply_to=one, forwarded=self.ada.name)
        for content, quote in (({"text": "no"}, one), ({"location": PLACE}, one),
                               ({"text": "no", "reply_to": two}, two), ({"text": "yes"}, two)):
            shown = self.edit(seq, **content)
            record = self.history(self.bob.token, self.room)[-1]
            for x in (shown, record):
                self.assertEqual((x.get("reply_to"), x.get("forwarded")), (quote, self.ada.name))

    def test_mentions_count_as_the_last_edit_has_them(self) -> None:
        def mentions() -> int:
            return self.listed(self.bob.token)[self.room]["mentions"]
        seq = self.post(text="hello")
        for names, count in (([self.bob.name], 1), ([], 0), ([self.bob.name], 1)):
            self.edit(seq, text="hello you", mentions=names)
            self.assertEqual(mentions(), count)
        self.does(self.ada.token, f"DELETE conversations/{self.room}/messages/{seq}")
        self.assertEqual(mentions(), 0)


if __name__ == "__main__":
    unittest.main()
