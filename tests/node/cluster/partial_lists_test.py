#!/usr/bin/env python3
"""Two of five nodes are dead. The shards that they stop affect only their own conversations."""
import hashlib
import unittest
from typing import Any

from app_backend import ClusterApp, User
from http_node import Answer
from webhook_receiver import wait_for


class PartialLists(ClusterApp):
    options = ("--search",)
    size = 5

    def setUp(self) -> None:
        def groups() -> list[Any]:
            found = self.node.ctl("cluster", "status")["groups"]
            return found if all(len(x["voters"]) == 3 for x in found) else []
        self.doomed = {i for i, x in enumerate(wait_for(groups)) if {4, 5} <= set(x["voters"])}
        self.ada = self.surviving_user()
        self.stopped: list[str] = []
        self.healthy: list[str] = []
        while len(self.stopped) < 3 or len(self.healthy) < 14:  # A list of this length rests.
            room = self.managed_room(self.ada)
            self.send(self.key, room, "hello")
            (self.stopped if self.is_doomed(room) else self.healthy).append(room)
        self.bob = self.surviving_user()
        for room in self.healthy[0], self.stopped[0]:
            self.does(self.key, f"POST rooms/{room}/members", {"members": [self.bob.name]})
        wait_for(lambda: len(self.listed(self.bob.token)) == 2)
        wait_for(lambda: len(self.listed(self.ada.token)) == len(self.stopped + self.healthy))

    def is_doomed(self, hex_id: str) -> bool:
        return int(hex_id[:2], 16) >> 2 in self.doomed

    def surviving_user(self, survives: bool = True) -> User:
        while True:
            user = self.user()
            user_id = hashlib.blake2b(f"user:{user.name}".encode(), digest_size=16).hexdigest()
            if self.is_doomed(user_id) != survives:
                return user

    def changes(self, cursor: str) -> Any:
        return self.does(self.ada.token,
                         f"GET conversations?changed_since={cursor}&previews=true&limit=256")

    def search(self, page: str) -> Answer:
        query = f"?page={page}" if page else ""
        return self.node.ask("POST", f"/v1/search{query}", {"text": "hello"}, self.ada.token)

    def test_lists_searches_and_pushes_go_on_and_skip_nothing(self) -> None:
        cursor = self.does(self.ada.token, "GET conversations?with_cursor=true")["cursor"]
        self.send(self.bob.token, self.stopped[0], "before the outage")
        absent = self.surviving_user(survives=False)
        room = self.healthy[0]
        self.does(self.key, f"PATCH rooms/{room}", {"inviters": "member"})
        former = self.surviving_user()
        self.does(self.key, f"POST rooms/{self.stopped[1]}/members", {"members": [former.name]})
        self.does(self.key, f"DELETE rooms/{self.stopped[1]}/members/@{former.name}")
        wait_for(lambda: self.listed(former.token).get(self.stopped[1], {}).get("last_seq"))
        for node in self.nodes[3:]:
            node.kill()

        device = self.stream_once_led(self.ada)
        added = self.node.ask("POST", f"/v1/rooms/{room}/members", {"members": [absent.name]},
                              self.ada.token)
        self.assertEqual(added.json["code"], "retry")  # The room must not go on waiting for it.
        self.send(self.bob.token, self.healthy[0], "during the outage")
        page = self.does(self.ada.token, "GET conversations?limit=256&previews=true")
        self.assertTrue(page["partial"])
        rows = {x["conversation"]: x for x in page["conversations"]}
        self.assertCountEqual(rows, self.healthy + self.stopped)
        page = self.does(former.token, "GET conversations")
        self.assertTrue(page["partial"])
        self.assertEqual([x["conversation"] for x in page["conversations"]], [self.stopped[1]])
        self.assertTrue(device.ask("conversations")["conversations"]["partial"])
        self.send(self.bob.token, self.healthy[0], "to the device")
        device.pushed("to the device")
        during = self.changes(cursor)
        self.assertFalse({"too_old", "removed"} & during.keys())

        hits, found = wait_for(self.healthy_hits)
        self.assertTrue(found["partial"])
        self.assertEqual(self.search(found["next"]).json["code"], "retry")

        for node in self.nodes[3:]:
            node.start()
        after = wait_for(lambda: "partial" not in (x := self.changes(during["cursor"])) and x)
        previews = {x["conversation"]: x["preview"]["text"] for x in after["conversations"]}
        self.assertEqual(previews[self.stopped[0]], "before the outage")
        self.assertLessEqual(set(self.stopped), previews.keys())
        while "next" in found:
            found = self.does(self.ada.token, f"POST search?page={found['next']}",
                              {"text": "hello"})
            hits += [x["conversation"] for x in found["messages"]]
        self.assertCountEqual(hits, self.healthy + self.stopped)

    def stream_once_led(self, user: User) -> Any:
        """Logs a device in, once the surviving shards have leaders again."""
        def is_settled() -> bool:
            groups = self.node.ctl("cluster", "status")["groups"]
            return all(x["leader"] in (1, 2, 3) for i, x in enumerate(groups)
                       if i not in self.doomed)
        wait_for(is_settled)
        return self.stream(user.token)

    def healthy_hits(self) -> tuple[list[str], Any] | None:
        """Returns the hits of the healthy rooms and the last page with some, if none is missing."""
        hits: list[str] = []
        found = {"next": ""}
        while len(hits) < len(self.healthy):
            said = self.search(found["next"])
            if said.status != 200:
                return None
            found = said.json
            hits += [x["conversation"] for x in said.json["messages"]]
        return hits, found


if __name__ == "__main__":
    unittest.main()
