#!/usr/bin/env python3
"""Messages disappear at their time, whatever happens to the nodes, and leave the disk."""
import subprocess
import time
import unittest
from typing import Any

from app_backend import BACKEND, App, ClusterApp, Requests, add_key
from disk_files import files_below
from http_node import BIN, Node
from webhook_receiver import wait_for


class Setting(App):
    def test_a_time_outside_the_limits_is_refused_with_them(self) -> None:
        ada, bob = self.user(), self.user()
        for seconds in (9, 365 * 86400 + 1):
            said = self.refused("malformed", ada.token,
                                f"PATCH conversations/@{bob.name}/disappearing",
                                {"seconds": seconds})
            self.assertIn("10 to 31536000", said)

    def test_only_the_node_says_when_a_message_disappears(self) -> None:
        ada, bob = self.user(), self.user()
        room = self.room_of(ada, bob)
        route = f"PATCH conversations/{room}/disappearing"
        self.refused("forbidden", bob.token, route, {"seconds": 60})
        self.does(ada.token, route, {"seconds": 60})
        self.assertEqual(self.events(bob.token, room)[-1], "disappearing_changed")
        self.assertEqual(self.does(bob.token, f"GET rooms/{room}/members")["disappearing"], 60)
        sent = self.stream(bob.token).ask("send", to=room, counter="1", text="words",
                                          expires=time.time_ns() // 1000)["sent"]
        self.assertAlmostEqual(sent["expires"], sent["time"] + 60_000_000, delta=1_000_000)
        self.assertEqual(self.history(ada.token, room)[-1]["expires"], sent["expires"])


class Disk(Requests):
    def test_the_store_passes_its_check_with_a_chat_that_has_only_a_timer(self) -> None:
        self.node = self.enterContext(Node())
        self.key = add_key(self.node, *BACKEND)
        ada, bob, eve = self.user(), self.user(), self.user()
        self.does(ada.token, f"PATCH conversations/@{bob.name}/disappearing", {"seconds": 60})
        self.send(ada.token, f"@{eve.name}", "hello")
        self.does(eve.token, f"POST contacts/@{ada.name}/block")
        self.send(ada.token, f"@{eve.name}", "unseen")
        self.does(eve.token, f"POST contacts/@{ada.name}/unblock")
        self.node.kill()
        subprocess.run([f"{BIN}/parleyctl", "store", "check", f"{self.node.place.name}/data"],
                       check=True, capture_output=True)

    def on_disk(self, word: str) -> bool:
        files = files_below(f"{self.node.place.name}/data").values()
        return any(word[2:-1].encode() in x for x in files)

    def test_an_expired_word_is_gone_from_the_compacted_store_though_nobody_looked(self) -> None:
        """Reading the room would wake it, so the test waits for the attachment to go."""
        self.node = self.enterContext(Node("--search", "--file-grace", "1"))
        self.key = add_key(self.node, *BACKEND)
        ada, bob = self.user(), self.user()
        room = self.room_of(ada, bob)
        self.send(ada.token, room, "qzjxkvbwpyfm")
        self.does(ada.token, f"PATCH conversations/{room}/disappearing", {"seconds": 10})
        file = {"name": "a.bin", **self.does(ada.token, "POST files", b"hgtrnmdlcsqe")}
        self.send(ada.token, room, "wkvpzqjfxbym", attachments=[file])
        self.node.kill()
        self.node.start()
        self.assertTrue(self.on_disk("wkvpzqjfxbym"))
        wait_for(lambda: not self.on_disk("hgtrnmdlcsqe"))
        order = self.operate("POST erasures", {"user": self.user().name})["erasure"]
        wait_for(lambda: self.operate(f"POST erasures/{order}/purge")["state"] == "erased")
        self.assertEqual([self.on_disk(x) for x in ("qzjxkvbwpyfm", "wkvpzqjfxbym")], [True, False])


class Leaders(ClusterApp):
    def test_the_next_leader_fires_the_timers_of_a_dead_one_and_none_early(self) -> None:
        ada, bob = self.user(), self.user()
        room = self.room_of(ada, bob)
        self.does(ada.token, f"PATCH conversations/{room}/disappearing", {"seconds": 10})
        sent = [self.does(ada.token, f"POST conversations/{room}/messages", {"text": "words"})
                for _ in range(100)]
        leader = self.leader_of(room)
        self.node = next(x for x in self.nodes if x is not leader)
        self.kill(leader)

        def expired() -> list[Any]:
            gone = {x["seq"] for x in self.history(bob.token, room) if x.get("expired")}
            now = time.time() * 1e6
            self.assertEqual([x for x in sent if x["seq"] in gone and x["expires"] > now], [])
            return [x for x in sent if x["seq"] in gone]
        wait_for(lambda: expired() == sent)


class Unread(App):
    def counts(self, token: str) -> tuple[int, int, int]:
        """Returns the totals of messages and mentions, and the number of unread conversations."""
        page = self.does(token, "GET conversations?which=shown")
        unread = self.does(token, "GET conversations?which=shown&unread=true")
        self.assertEqual(len(unread["conversations"]), unread["total"])
        return page["unread"], page["mentions"], unread["total"]

    def test_what_has_disappeared_is_not_unread_and_a_greeting_disappears_too(self) -> None:
        ada, bob = self.user(), self.user()
        self.stream(bob.token)  # The inbox stays awake, and keeps its counts.
        mixed, brief = self.room_of(ada, bob), self.room_of(ada, bob)
        self.send(ada.token, mixed, "stays")
        for to in (mixed, brief, f"@{bob.name}"):
            self.does(ada.token, f"PATCH conversations/{to}/disappearing", {"seconds": 10})
        self.does(ada.token, f"POST contacts/@{bob.name}/request", {"text": "hello"})
        self.does(bob.token, f"POST contacts/@{ada.name}/accept")
        self.assertIn("expires", self.history(bob.token, f"@{ada.name}")[-1])
        seqs = [self.send(ada.token, mixed, "goes") for _ in range(70)]
        self.send(ada.token, brief, "goes", mentions=[bob.name])
        self.does(ada.token, f"PATCH conversations/{mixed}/disappearing", {"seconds": 0})
        self.send(ada.token, mixed, "stays")
        self.counts(bob.token)
        wait_for(lambda: self.counts(bob.token) == (2, 0, 1))
        for seq in (seqs[0], seqs[-2]):
            self.does(bob.token, f"PUT conversations/{mixed}/read", {"seq": seq})
            self.assertEqual(self.counts(bob.token), (1, 0, 1))

    def test_the_messages_of_a_closed_account_are_not_unread(self) -> None:
        ada, bob, eve = self.user(), self.user(), self.user()
        room = self.room_of(ada, bob, eve)
        for user, to in ((eve, room), (ada, room), (eve, room), (eve, f"@{bob.name}")):
            self.send(user.token, to, "words")
        wait_for(lambda: self.counts(bob.token) == (4, 0, 2))
        self.does(self.key, f"DELETE users/{eve.id}")
        wait_for(lambda: self.counts(bob.token) == (1, 0, 1))


if __name__ == "__main__":
    unittest.main()
