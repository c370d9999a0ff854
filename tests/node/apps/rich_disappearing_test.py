#!/usr/bin/env python3
"""Messages disappear at their time, whatever happens to the nodes, and leave the disk."""
import contextlib
import pathlib
import time
import unittest
from typing import Any

from app_backend import BACKEND, App, ClusterApp, Requests, add_key
from http_node import Node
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
    def on_disk(self, word: str) -> bool:
        for path in pathlib.Path(self.node.place.name, "data").rglob("*"):
            with contextlib.suppress(FileNotFoundError, IsADirectoryError):
                if word[2:-1].encode() in path.read_bytes():
                    return True
        return False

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


if __name__ == "__main__":
    unittest.main()
