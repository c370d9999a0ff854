#!/usr/bin/env python3
"""Polls, annotations, timers, threads apart and pictures survive an export and an import."""
import base64
import unittest
from typing import Any

from additions_backend import in_seconds
from app_backend import add_key
from transfer_tools import SCOPES, Line, Transfers, at, member, message, room, user
from webhook_receiver import wait_for

PICTURE = b"\x89PNG".ljust(40 << 10, b"p")
POLL = {"options": ["pizza", "ramen", "salad"], "votes": 2}
MESSAGES = "conversations/key:team/messages"


def ballot(name: str, *options: int) -> Line:
    return {"user": f"id:{name}", "options": list(options)}


def scheduled(sender: str, text: str) -> Line:
    return {"type": "scheduled", "sender": sender, "time": at(9), "text": text}


class Additions(Transfers):
    maxDiff = None

    def setUp(self) -> None:
        super().setUp()
        self.begin()

    def begin(self) -> None:
        self.new_node("--user-rate", "0")
        self.key = add_key(self.node, *SCOPES, "configure")
        self.ada, self.bob = self.user("ada").token, self.user("bob").token

    def make_room(self, **more: Any) -> None:
        self.does(self.key, "PUT rooms/key:team",
                  {"title": "team", "members": ["id:ada", "id:bob"], **more})

    @property
    def room(self) -> str:
        return self.does(self.key, "GET rooms/key:team")["room"]

    def move(self) -> None:
        lines = self.exported()
        self.begin()
        self.imports(lines)
        self.assert_lines(self.exported(), lines)

    def shown(self) -> dict[str, Any]:
        return {x["text"]: x for x in self.history(self.bob, self.room) if x["type"] == "message"}

    def row(self) -> Any:
        return wait_for(lambda: self.listed(self.bob).get(self.room))

    def vote(self, token: str, seq: int, *options: int) -> Any:
        return self.does(token, f"PUT conversations/{self.room}/messages/{seq}/vote",
                         {"options": list(options)})

    def test_a_poll_goes_on_with_its_votes_unless_it_has_ended(self) -> None:
        self.make_room()
        over = self.send(self.ada, self.room, "over", poll=POLL)
        self.does(self.ada, f"POST conversations/{self.room}/messages/{over}/end-poll")
        seq = self.send(self.ada, self.room, "open", poll={**POLL, "ends": at(3e9)})
        self.send(self.ada, self.room, "reply", thread=seq)
        self.does(self.bob, f"PUT conversations/{self.room}/messages/{seq}/reactions?reaction=yes")
        self.vote(self.ada, seq, 0)
        self.vote(self.bob, seq, 1)
        self.vote(self.bob, seq, 2, 0)
        before = self.shown()["open"]["poll"]
        self.move()
        over, poll = self.shown()["over"]["seq"], self.shown()["open"]
        self.assertEqual(poll["poll"], before)
        self.assertEqual([poll["tally"][x] for x in ("counts", "voters", "chosen")],
                         [[2, 0, 1], 2, [0, 2]])
        self.assertEqual(self.vote(self.bob, poll["seq"], 1)["counts"], [1, 1, 0])
        self.refused("too_late", self.bob, f"PUT conversations/{self.room}/messages/{over}/vote",
                     {"options": [0]})

    def test_erasing_a_voter_finds_an_imported_ballot(self) -> None:
        self.imports([user("id:eve"), room("team"),
                      message(1, "id:ada", "lunch", poll=POLL,
                              ballots=[ballot("eve", 2, 0), ballot("bob", 0)]), member("id:bob")])
        self.assertEqual(self.row()["last"]["text"], "lunch")
        self.assertEqual(self.shown()["lunch"]["tally"]["counts"], [2, 0, 1])
        self.does(self.key, "DELETE users/id:eve")
        wait_for(lambda: self.shown()["lunch"]["tally"]["counts"] == [1, 0, 0])

    def test_more_ballots_and_reactions_than_a_batch_takes_survive_an_interruption(self) -> None:
        ballots = [ballot(f"{x:03}", x % 3) for x in range(300)]
        reactions = [{"user": x["user"], "reaction": y} for y in "ab" for x in ballots]
        lines = [room("team"),
                 message(1, "id:ada", "all", poll=POLL, ballots=ballots, reactions=reactions),
                 message(2, "id:ada", "reply", thread="m1", reply_to="m1"), member("id:bob")]
        self.imports(user(x["user"]) for x in ballots)
        self.interrupt(lines, 70_000)
        self.imports(lines)
        self.assert_lines(self.exported()[-4:], lines)
        self.does(self.key, "DELETE users/id:299")
        wait_for(lambda: self.shown()["all"]["tally"]["counts"] == [100, 100, 99])
        wait_for(lambda: self.shown()["all"]["reactions"] == {"a": 299, "b": 299})

    def test_the_node_holds_a_continuation_against_its_message(self) -> None:
        batch = {"key": "team", "fingerprint": "1", "head": {"title": "team", "time": at(0)}}
        entry, liked = {"sender": "id:ada", "time": at(1)}, [{"user": "id:bob", "reaction": "a"}]
        self.does(self.key, "POST imports", {**batch, "start": 2, "messages": [
            {**entry, "text": "a", "poll": POLL, "ballots": [ballot("bob", 0)],
             "reactions": liked}]})
        wrong: list[tuple[str, Line]] = [
            ("two ballots", {"ballots": [ballot("bob", 1)]}),
            ("positions", {"ballots": [ballot("ada", 3)]}),
            ("twice", {"reactions": liked}),
            ("requires", {}),
            *(("earlier message", {"reactions": liked, "continues": x}) for x in (3, 9))]
        for words, fields in wrong:
            messages = [{**entry, "text": "", "continues": 2, **fields}]
            said = self.ask(self.key, "POST imports", {**batch, "start": 5, "messages": messages})
            self.assertIn(words, said.json["title"])

    def test_timers_that_wait_move_in_their_order(self) -> None:
        self.make_room()
        root, due = self.send(self.ada, self.room, "root"), in_seconds(3600)
        self.does(self.key, f"PUT {MESSAGES}/{root}/reminder", {"seconds": 900})
        for text in "kjihgfedcba":
            made = self.does(self.ada, f"POST conversations/{self.room}/scheduled", {
                "at": due, "text": text, "thread": root, "mentions": [self.user("bob").name]})
        self.does(self.ada, f"DELETE conversations/{self.room}/scheduled/{made['scheduled']}")
        self.move()
        self.assertEqual([x["remind"] for x in self.exported() if "remind" in x], [900])
        waiting = self.does(self.ada, f"GET scheduled?conversation={self.room}")["scheduled"]
        fields = "text", "thread", "mentions"
        self.assertEqual([[x["message"][y] for y in fields] for x in waiting],
                         [[x, 2, [self.user("bob").name]] for x in "kjihgfedcb"])

    def test_imported_timers_fire_and_a_second_import_repeats_none(self) -> None:
        receiver = self.hook("--events", "timer.*")
        lines = [room("team"), message(1, "id:ada", "root", remind=60), member("id:ada"),
                 member("id:bob", read=False),
                 scheduled("id:ada", "hers"), scheduled("shop", "its")]
        self.imports(lines)
        wait_for(lambda: len(self.shown()) == 3)
        self.assertEqual(receiver.next_of_type("timer.unread")["user"], self.user("bob").name)
        self.imports(lines)
        self.assertEqual(sorted(x["text"] for x in self.exported() if "text" in x),
                         ["hers", "its", "root"])

    def test_wrong_scheduled_lines_are_named_before_anything_is_imported(self) -> None:
        hers = scheduled("id:ada", "a")
        for words, lines in [("come last", [hers, member("id:ada")]),
                             ("must be consecutive", [hers, scheduled("id:bob", "b"), hers]),
                             ("at most 25", [hers] * 26),
                             ("bytes of scheduled", [{**hers, "text": "x" * 16000}] * 9),
                             ("a year ahead", [{**hers, "time": at(3e9)}]),
                             ("fields of a send", [{**hers, "pinned": True}])]:
            self.assertIn(words, self.imports([room("team"), *lines], "--check", status=1).stderr)

    def test_annotations_stay_with_their_version_and_pictures_move(self) -> None:
        self.make_room()
        picture = base64.b64encode(PICTURE).decode()
        self.does(self.key, "PATCH rooms/key:team", {"picture": picture})
        push = {"title": "Order", "text": "Monday", "sound": "parcel.caf"}
        self.send(self.ada, self.room, "shipped", push=push)
        seq = self.send(self.ada, self.room, "helo")
        self.does(self.key, f"PUT {MESSAGES}/{seq}/annotations/fr", {"data": {"text": None}})
        self.does(self.ada, f"PATCH conversations/{self.room}/messages/{seq}",
                  {"text": "hello", "summary": "hi"})
        self.does(self.key, f"PUT {MESSAGES}/{seq}/annotations/preview",
                  {"data": {"title": "Bike"}, "picture": picture})
        self.move()
        moved = self.shown()["hello"]
        self.assertEqual((moved["summary"], self.shown()["shipped"]["push"]), ("hi", push))
        url = moved["annotations"][1].pop("picture_url")
        self.assertEqual(self.node.ask("GET", url, None, self.bob).bytes, PICTURE)
        self.assertEqual(moved["annotations"],
                         [{"name": "fr", "data": {"text": None}, "seq": moved["seq"]},
                          {"name": "preview", "data": {"title": "Bike"}, "seq": moved["edited"],
                           "picture": True}])
        self.assertEqual(self.node.ask("GET", self.row()["picture_url"], None, self.bob).bytes,
                         PICTURE)

    def test_the_largest_pictures_of_previews_move(self) -> None:
        fields: Line = {"annotations": [{"name": "preview", "data": {"title": "Bike"}}],
                        "picture": base64.b64encode(PICTURE.ljust(256 << 10)).decode()}
        lines = [room("team"), *(message(x, "id:ada", "look", **fields) for x in range(1, 6))]
        self.imports(lines)
        self.assert_lines(self.exported()[-6:], lines)

    def test_a_room_type_still_pushes_every_message(self) -> None:
        self.does(self.key, "PUT room-types/news", {"push_every_message": True})
        self.make_room(type="news")
        self.move()
        self.assertIn(("news", True), [(x.get("room_type"), x.get("push_every_message"))
                                       for x in self.exported()])

    def test_replies_apart_are_not_unread_and_mark_nothing_as_read(self) -> None:
        self.does(self.key, "PUT room-types/tidy", {"threads_apart": True})
        self.make_room(type="tidy")
        root = self.send(self.ada, self.room, "root")
        self.send(self.bob, self.room, "own", thread=root)
        self.send(self.ada, self.room, "apart", thread=root, mentions=[self.user("bob").name])
        self.send(self.ada, self.room, "both", thread=root, also_in_room=True)
        self.move()
        self.send(self.ada, self.room, "new", thread=self.shown()["root"]["seq"])
        self.assertEqual([text for text, x in self.shown().items() if x.get("apart")],
                         ["own", "apart", "new"])
        self.assertEqual((self.row()["unread"], self.row()["mentions"]), (2, 0))

    def test_an_own_message_that_read_nothing_is_not_unread_after_a_move(self) -> None:
        self.make_room()
        seq = self.send(self.ada, self.room, "question")
        self.send(self.bob, self.room, "written offline", unseen_from=seq)
        self.move()
        self.assertEqual(self.row()["unread"], 1)

    def test_parleyctl_and_the_node_refuse_what_does_not_fit(self) -> None:
        note = {"name": "a", "data": {}}
        wrong: list[tuple[str, Line]] = [
            ("need a 'poll'", {"ballots": [ballot("bob", 0)]}),
            ("need a 'poll'", {"poll_ended": True}),
            ("not 'edited'", {"poll": POLL, "edited": True}),
            ("'options'", {"poll": {"options": ["one"]}}),
            ("positions", {"poll": POLL, "ballots": [ballot("bob", 3)]}),
            ("positions", {"poll": POLL, "ballots": [ballot("bob", 1, 1)]}),
            ("at most 2", {"poll": POLL, "ballots": [ballot("bob", 0, 1, 2)]}),
            ("two ballots", {"poll": POLL, "ballots": [ballot("bob", 0), ballot("bob", 1)]}),
            ("nobody", {"poll": POLL, "ballots": [ballot("nobody", 0)]}),
            ("'preview'", {"picture": base64.b64encode(PICTURE).decode()}),
            ("a year", {"remind": 40_000_000}),
            ("'thread'", {"apart": True}),
            ("of its own", {"annotations": [note, note]}),
            ("a-z", {"annotations": [{**note, "name": "a b"}]}),
            ("at most 8", {"annotations": [{**note, "name": x} for x in "abcdefghi"]})]
        head = {"title": "team", "time": at(0)}
        batch = {"key": "team", "fingerprint": "1", "start": 2, "head": head}
        for words, fields in wrong:
            lines = [room("team"), message(1, "id:ada", "a", **fields)]
            self.assertIn(words, self.imports(lines, "--check", status=1).stderr)
            messages = [{"sender": "id:ada", "time": at(1), "text": "a", **fields}]
            said = self.ask(self.key, "POST imports", {**batch, "messages": messages})
            self.assertIn(words, said.json["title"])
        self.assertIn("PNG", self.imports([room("team", picture="AAAA")], status=1).stderr)
        self.assertIn("PNG", self.refused("malformed", self.key, "POST imports",
                                          {**batch, "head": {**head, "picture": "AAAA"}}))


if __name__ == "__main__":
    unittest.main()
