#!/usr/bin/env python3
"""Annotations, polls, signals, threads apart and pictures of rooms, also where features meet."""
import unittest
from concurrent.futures import ThreadPoolExecutor

from additions_backend import PICTURE, PNG, POLL, Club, in_seconds
from webhook_receiver import wait_for

FRENCH = {"data": {"text": "bonjour"}}


class Annotations(Club):
    def setUp(self):
        super().setUp()
        self.seq = self.send(self.ada.token, self.room, "hello https://example.org/a")
        self.message = f"{self.here}/messages/{self.seq}"

    def add_preview(self):
        self.does(self.key, f"PUT {self.message}/annotations/preview",
                  {"data": {"title": "A"}, "picture": PICTURE})
        return self.shown(self.bob, self.seq)["annotations"][-1]["picture_url"]

    def test_it_is_pushed_and_kept_but_changes_nothing_else_of_the_row(self):
        phone, before = self.stream(self.bob.token), self.row(self.bob)
        for name in "fr", "fr", "ca":
            self.does(self.key, f"PUT {self.message}/annotations/{name}", FRENCH)
        event = phone.frame(lambda x: x.get("message", {}).get("annotation") == "ca")["message"]
        self.assertEqual((event["target"], event["aside"]), (self.seq, 2))
        self.restart()
        self.does(self.key, f"DELETE {self.message}/annotations/ca")
        self.assertEqual(self.row(self.bob), {**before, "head": self.seq + 3})
        self.assertEqual(self.shown(self.bob, self.seq), {
            **before["last"], "annotations": [{"name": "fr", "seq": self.seq + 1, **FRENCH}]})

    def test_only_a_backend_writes_one_and_only_the_sender_removes_a_preview(self):
        address = self.add_preview()
        self.assertEqual(self.node.insist("GET", address).bytes, PNG)
        self.refused("forbidden", self.ada.token, f"PUT {self.message}/annotations/preview", FRENCH)
        self.refused("forbidden", self.ada.token, f"DELETE {self.message}/annotations/fr")
        self.refused("forbidden", self.bob.token, f"DELETE {self.message}/annotations/preview")
        self.does(self.ada.token, f"DELETE {self.message}/annotations/preview")
        self.assertEqual(self.node.insist("GET", address).status, 404)

    def test_an_edit_keeps_the_preview_until_its_link_changes(self):
        self.add_preview()
        for text, stays in (("see https://example.org/a.", True), ("“https://example.org/a”", True),
                            ("看https://example.org/a。好", True), ("https://example.org/b", False)):
            self.does(self.ada.token, f"PATCH {self.message}", {"text": text})
            now = self.shown(self.bob, self.seq)
            self.assertEqual((now["text"], "annotations" in now), (text, stays))

    def test_it_goes_with_a_recall(self):
        self.does(self.key, f"PUT {self.message}/annotations/fr", FRENCH)
        address = self.add_preview()
        self.does(self.ada.token, f"DELETE {self.message}")
        self.assertNotIn("bonjour", str(self.history(self.key, self.room)))
        self.assertEqual(self.node.insist("GET", address).status, 404)
        self.refused("unknown_message", self.key, f"PUT {self.message}/annotations/fr", FRENCH)

    def test_nobody_reads_it_who_joined_later_has_left_or_has_blocked(self):
        late, chat = self.user(), f"@{self.ada.name}"
        self.does(self.key, f"POST rooms/{self.room}/members", {"members": [late.name]})
        self.does(self.bob.token, f"DELETE rooms/{self.room}/members/me")
        self.send(self.bob.token, chat, "first")
        self.does(self.bob.token, f"POST contacts/{chat}/block")
        held = self.does(self.ada.token, f"POST conversations/@{self.bob.name}/messages",
                         {"text": "hello"})
        self.does(self.bob.token, f"POST contacts/{chat}/unblock")
        for message in self.message, f"conversations/{held['conversation']}/messages/{held['seq']}":
            self.does(self.key, f"PUT {message}/annotations/fr", FRENCH)
        self.assertIn("bonjour", str(self.history(self.ada.token, held["conversation"])))
        for user, conversation in (late, self.room), (self.bob, self.room), (self.bob, chat):
            self.assertNotIn("bonjour", str(self.history(user.token, conversation)))
        self.assertEqual(self.listed(self.bob.token)[held["conversation"]]["last"]["text"], "first")

    def test_its_limits_hold(self):
        put = f"PUT {self.message}/annotations/"
        for name in "abcdefgh":
            self.does(self.key, put + name, {"data": {"x": "x" * 2000}})
        self.refused("too_many", self.key, put + "i", FRENCH)
        self.refused("too_large", self.key, put + "a", {"data": {"x": "x" * 3000}})
        self.refused("malformed", self.key, put + "a%20b", FRENCH)
        self.refused("malformed", self.key, put + "a", {})

    def test_a_sealed_room_refuses_all_that_would_be_plain(self):
        poll = self.send(self.ada.token, self.room, "lunch?", poll=POLL)
        self.seal()
        self.refused("sealed_only", self.key, f"PUT {self.message}/annotations/fr", FRENCH)
        sealed = {"sealed": {"epoch": 1, "body": "AAAA"}}
        for route, body in ((f"PUT {self.here}/messages/{poll}/vote", {"options": [0]}),
                            (f"POST {self.here}/signals", {"kind": "x"}),
                            (f"POST {self.here}/scheduled", {"at": in_seconds(60), "text": "x"}),
                            (f"POST {self.here}/messages", {"text": "x", "poll": POLL}),
                            (f"POST {self.here}/messages", {**sealed, "summary": "x"}),
                            (f"POST {self.here}/messages", {**sealed, "push": {"text": "x"}})):
            self.refused("sealed_only", self.ada.token, route, body)


class Polls(Club):
    def open_poll(self, **fields):
        self.seq = self.send(self.ada.token, self.room, "lunch?", poll={**POLL, **fields})
        self.poll = f"{self.here}/messages/{self.seq}"

    def vote(self, user, *options):
        return self.does(user.token, f"PUT {self.poll}/vote", {"options": [*options]})

    def test_concurrent_and_changed_votes_count_exactly_and_move_nothing(self):
        voters = [self.user() for _ in range(12)]
        self.does(self.key, f"POST rooms/{self.room}/members",
                  {"members": [x.name for x in voters]})
        self.open_poll(votes=2)
        before = self.row(voters[0])
        with ThreadPoolExecutor(12) as threads:
            list(threads.map(lambda i: [self.vote(voters[i], *x) for x in (
                [0, 1], [], [2, i % 2], [i % 2, 2])], range(12)))
        self.restart()
        self.assertEqual(self.shown(voters[1], self.seq)["tally"], {
            "counts": [6, 6, 12], "voters": 12, "chosen": [1, 2], "seq": self.seq + 36})
        self.assertEqual(self.row(voters[0]), {**before, "head": self.seq + 36})
        votes = self.pages(self.ada.token, f"GET {self.poll}/votes?limit=5", "reactions")
        self.assertEqual({x["user"]: x["chosen"] for x in votes},
                         {x.name: [i % 2, 2] for i, x in enumerate(voters)})

    def test_a_reaction_that_is_taken_back_leaves_the_vote(self):
        self.open_poll()
        self.vote(self.bob, 1)
        for method in "PUT", "DELETE":
            self.does(self.bob.token, f"{method} {self.poll}/reactions?reaction=x")
        self.assertEqual(self.shown(self.bob, self.seq)["tally"]["chosen"], [1])
        self.assertEqual(self.does(self.bob.token, f"GET {self.poll}/reactions")["reactions"], [])

    def test_wrong_and_late_votes_are_refused(self):
        def refused(code, *options):
            self.refused(code, self.bob.token, f"PUT {self.poll}/vote", {"options": [*options]})
        self.open_poll()
        refused("malformed", 3)
        refused("too_many", 0, 1)
        self.refused("malformed", self.ada.token, f"PATCH {self.poll}", {"text": "dinner?"})
        self.refused("forbidden", self.bob.token, f"POST {self.poll}/end-poll")
        self.assertTrue(self.does(self.ada.token, f"POST {self.poll}/end-poll")["ended"])
        refused("too_late", 0)
        self.does(self.ada.token, f"DELETE {self.poll}")
        refused("unknown_message", 0)
        self.open_poll(ends=in_seconds(-1))
        refused("too_late", 0)

    def test_a_user_who_has_blocked_the_other_does_not_vote(self):
        seq = self.send(self.ada.token, f"@{self.bob.name}", "lunch?", poll=POLL)
        self.does(self.bob.token, f"POST contacts/@{self.ada.name}/block")
        self.refused("blocked", self.bob.token,
                     f"PUT conversations/@{self.ada.name}/messages/{seq}/vote", {"options": [0]})

    def test_the_vote_of_a_closed_account_is_erased(self):
        self.open_poll()
        for user, option in (self.bob, 0), (self.ada, 2), (self.bob, 1):
            self.vote(user, option)
        self.erase(self.bob)
        wait_for(lambda: self.bob.name not in str(self.history(self.ada.token, self.room)))
        self.assertEqual(self.shown(self.ada, self.seq)["tally"]["counts"], [0, 0, 1])


class Signals(Club):
    def test_they_reach_online_members_without_a_block_and_are_not_stored(self):
        self.send(self.ada.token, f"@{self.bob.name}", "hello")
        self.does(self.bob.token, f"POST contacts/@{self.ada.name}/block")
        phone, before = self.stream(self.bob.token), self.history(self.bob.token, self.room)
        phone.ask("conversations")
        self.does(self.ada.token, f"POST conversations/@{self.bob.name}/signals", {"kind": "held"})
        self.does(self.key, f"POST {self.here}/signals", {"kind": "thinking", "data": {"a": 1}})
        first = phone.frame(lambda x: "signal" in x)["signal"]
        self.assertEqual([first[x] for x in ("sender", "kind", "data")],
                         ["shop", "thinking", {"a": 1}])
        self.assertEqual(self.history(self.bob.token, self.room), before)

    def test_a_flood_is_slowed(self):
        answers = self.stream(self.ada.token).ask_all(
            *60 * [{"signal": {"conversation": self.room, "kind": "moving"}}])
        self.assertEqual({x.get("error", {}).get("code") for x in answers}, {None, "too_fast"})


class ThreadsApart(Club):
    def setUp(self):
        super().setUp()
        self.room = self.managed_room(self.ada, self.bob, type=self.room_type(threads_apart=True))
        self.root = self.send(self.ada.token, self.room, "root")

    def unread(self, user):
        threads = self.pages(user.token, "GET threads?page=", "threads")
        return self.row(user)["unread"], [x["unread"] for x in threads]

    def test_a_reply_counts_only_in_its_thread_and_reads_nothing(self):
        phone = self.stream(self.bob.token)
        phone.ask("conversations")
        phone.ask("send", to=self.room, text="one", thread=self.root)
        reply = self.send(self.bob.token, self.room, "two", thread=self.root)
        self.does(self.bob.token, f"PATCH conversations/{self.room}/messages/{reply}",
                  {"text": "2"})
        self.assertTrue(self.shown(self.ada, reply)["apart"])
        for _ in "online", "after a restart":
            self.assertEqual((self.unread(self.ada), self.unread(self.bob)), ((0, [2]), (1, [])))
            self.restart()
        self.send(self.bob.token, self.room, "three", thread=self.root, also_in_room=True)
        self.assertEqual((self.unread(self.ada), self.unread(self.bob)), ((1, [3]), (0, [])))

    def test_an_erased_reply_takes_nothing_from_the_count_of_the_room(self):
        self.send(self.key, self.room, "news")
        self.send(self.bob.token, self.room, "reply", thread=self.root)
        self.erase(self.bob)
        wait_for(lambda: not self.unread(self.ada)[1])
        self.assertEqual(self.unread(self.ada), (1, []))

    def test_marking_everything_reads_conversations_and_threads_and_tells_devices(self):
        self.send(self.bob.token, f"@{self.ada.name}", "hello")
        last = self.send(self.bob.token, self.room, "reply", thread=self.root, also_in_room=True)
        wait_for(lambda: len(self.listed(self.ada.token)) == 3)
        phone = self.stream(self.ada.token)
        self.assertIn("done", phone.ask("read_all"))
        phone.frame(lambda x: x.get("conversation", {}).get("read") == last)
        self.restart()
        self.assertEqual(self.does(self.ada.token, "GET conversations")["unread"], 0)
        self.send(self.bob.token, self.room, "later", thread=self.root)
        self.assertEqual(self.unread(self.ada), (0, [1]))


class Rooms(Club):
    def test_a_picture_is_for_all_members_and_goes_with_the_account_that_set_it(self):
        change = f"PATCH rooms/{self.room}"
        self.refused("forbidden", self.bob.token, change, {"picture": PICTURE})
        self.refused("malformed", self.ada.token, change, {"picture": "PHN2Zz4="})
        self.does(self.ada.token, change, {"picture": PICTURE})
        late = self.user()
        self.does(self.key, f"POST rooms/{self.room}/members", {"members": [late.name]})
        address = self.row(late)["picture_url"]
        self.assertEqual(self.node.insist("GET", address).bytes, PNG)
        self.erase(self.ada)
        wait_for(lambda: "picture" not in self.row(late))
        self.assertEqual(self.node.insist("GET", address).status, 404)

    def test_a_large_room_gets_its_title_and_tags_in_all_lists_despite_a_kill(self):
        with ThreadPoolExecutor(8) as threads:
            people = list(threads.map(lambda _: self.user(), range(420)))
        for part in people[:210], people[210:]:
            self.does(self.key, f"POST rooms/{self.room}/members",
                      {"members": [x.name for x in part]})
        self.does(self.key, f"PATCH rooms/{self.room}", {"title": "all hands", "tags": ["big"]})
        self.restart()
        for person in people:
            wait_for(lambda x=person: self.does(
                x.token, "GET conversations?tags=big&title=HAND")["conversations"])


if __name__ == "__main__":
    unittest.main()
