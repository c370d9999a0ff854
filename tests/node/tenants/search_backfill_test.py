#!/usr/bin/env python3
"""Search finds the messages from before it was turned on. The test keeps its own list of them."""
import json
import random
import subprocess
import unittest

from http_node import BIN
from own_node import OwnNode
from webhook_receiver import wait_for

WORDS = "amber birch cedar delta ember fjord grove heath inlet jetty".split()


class Backfill(OwnNode):
    options = ("--user-rate", "0")

    def setUp(self):
        super().setUp()
        self.ada, self.bob = self.user(), self.user()
        self.room = self.room_of(self.ada, self.bob)
        self.random, self.current = random.Random(131), {}

    def write(self, count):
        """Sends messages, and edits or recalls some of all that were sent."""
        stream = self.stream(self.ada.token, "quiet_login")

        def text():
            return " ".join(self.random.sample(WORDS, 2))
        for _ in range(count):
            said = text()
            sent = stream.ask("send", to=self.room, text=said,
                              counter=self.random.getrandbits(50) + 1)
            self.current[sent["sent"]["seq"]] = said
        for seq in self.random.sample(sorted(self.current), 6):
            path = f"conversations/{self.room}/messages/{seq}"
            if seq % 2:
                self.current[seq] = text()
                self.does(self.ada.token, f"PATCH {path}", {"text": self.current[seq]})
            else:
                self.does(self.ada.token, f"DELETE {path}")
                del self.current[seq]

    def found(self, word, **more):
        stream, seqs, before = self.stream(self.bob.token, "quiet_login"), [], 0
        while True:
            page = stream.ask("search", conversation=self.room, text=word, before=before,
                              **more)["found"]
            seqs += [x["seq"] for x in page["messages"]]
            if not (before := page.get("next")):
                return seqs

    def assert_finds_all(self, length=None, **more):
        for word in WORDS:
            expected = sorted((x for x, text in self.current.items() if word in text), reverse=True)
            wait_for(lambda x=word, y=expected: self.found(x[:length], **more) == y, backs_off=True)

    def restart_with(self, *options):
        self.node.options = (*self.options, *options)
        self.restart()

    def index_rows(self):
        self.node.kill()
        counted = json.loads(subprocess.run(
            [f"{BIN}/parleyctl", "--json", "store", "stats", f"{self.node.place.name}/data"],
            check=False, stdout=subprocess.PIPE).stdout)
        self.node.start()
        return counted["kinds"].get("j", {}).get("rows", 0)

    def test_the_setting_indexes_earlier_messages_with_their_edits(self):
        self.write(600)
        self.refused("unsupported", self.bob.token, "POST search", {"text": "amber"})
        self.does(self.key, "PUT settings", {"search": True})
        self.write(70)
        self.assert_finds_all()

    def test_sleeping_conversations_are_indexed_without_a_request(self):
        others = [self.user() for _ in range(20)]
        for other in others:
            self.send(other.token, f"@{self.ada.name}", "needle")
        self.restart_with("--search")
        wait_for(lambda: len(self.does(self.ada.token, "POST search", {"text": "needle"})[
            "messages"]) == len(others), backs_off=True)

    def test_a_pause_of_search_and_later_prefixes_leave_no_gap_across_crashes(self):
        for options in (["--search"], [], ["--search"], ["--search", "--search-prefixes"]):
            self.restart_with(*options)
            self.restart()
            self.write(150)
            if options:
                self.assert_finds_all()
        self.assert_finds_all(length=3, prefix=True)

    def test_indexed_messages_get_no_further_rows_and_a_recall_leaves_none(self):
        self.restart_with("--search")
        seqs = [self.send(self.ada.token, self.room, "amber birch") for _ in range(70)]
        before = self.index_rows()
        self.restart_with()
        seqs.append(self.send(self.ada.token, self.room, "cedar delta"))
        self.restart_with("--search")
        wait_for(lambda: self.found("cedar") == seqs[-1:], backs_off=True)
        self.assertEqual(self.index_rows(), before + 2)
        for seq in seqs:
            self.does(self.ada.token, f"DELETE conversations/{self.room}/messages/{seq}")
        self.assertEqual(self.index_rows(), 0)


if __name__ == "__main__":
    unittest.main()
