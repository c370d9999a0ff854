#!/usr/bin/env python3
"""A backend goes on creating rooms beyond the limit of earlier releases, and manages the old ones.

PARLEYD_BEFORE names the parleyd that fills the list, such as one of disk format 10. Without it the
current one does.
"""
import http.client
import os
import unittest
from concurrent.futures import ThreadPoolExecutor

from app_backend import BACKEND, LONG, Requests, add_key
from http_node import PARLEYD, PATIENCE, Node, exchange
from webhook_receiver import wait_for

FULL = 10_000
MORE = 20_000 if LONG else 400
CONNECTIONS = 16


class FullList(Requests):
    def create(self, count: int) -> list[str]:
        """Creates rooms as version 0.2.0 does."""
        def share(_: int) -> list[str]:
            connection = http.client.HTTPConnection("127.0.0.1", self.node.port, timeout=PATIENCE)
            answers = [exchange(connection, "POST", "/v1/rooms", {"title": "t"}, self.key)
                       for _ in range(count // CONNECTIONS)]
            connection.close()
            self.assertEqual([x.bytes for x in answers if x.status != 201], [])
            return [x.json["room"] for x in answers]
        with ThreadPoolExecutor(CONNECTIONS) as pool:
            return [x for rooms in pool.map(share, range(CONNECTIONS)) for x in rooms]

    def is_managed(self, room: str) -> bool:
        return self.does(self.key, f"GET rooms/{room}").get("managed", False)

    def test_a_service_with_a_long_list_creates_more_rooms_and_manages_old_ones(self) -> None:
        self.node = self.enterContext(Node(program=os.environ.get("PARLEYD_BEFORE", PARLEYD)))
        self.key = add_key(self.node, "rooms")
        old = self.create(FULL)
        wait_for(lambda: self.length_of_list("shop") == FULL)
        self.node.kill()
        self.node.program = PARLEYD
        self.node.start()
        self.key = add_key(self.node, *BACKEND)

        new = self.create(MORE)
        self.assertEqual(len(set(old + new)), FULL + MORE)
        wait_for(lambda: self.length_of_list("shop") == FULL + MORE)
        self.assertEqual([self.is_managed(x) for x in (old[0], old[-1], new[0], new[-1])],
                         [False] * 4)

        ada, bob = self.user(), self.user()
        self.does(self.key, f"PATCH rooms/{old[0]}", {"managed": True})
        self.does(self.key, f"DELETE rooms/{old[1]}/members/me")
        for room in (*old[:3], new[-1]):
            self.does(self.key, f"POST rooms/{room}/members", {"members": [ada.id]})
            self.does(ada.token, f"POST rooms/{room}/members", {"members": [bob.name]})
            self.does(self.key, f"PATCH rooms/{room}", {"title": "order", "tags": ["sale"]})
            self.send(self.key, room, "paid")
            self.assertEqual(self.texts(bob.token, room), ["paid"])
        self.assertEqual([self.roles(x).get("shop") for x in old[:3]], [None, None, "owner"])


if __name__ == "__main__":
    unittest.main()
