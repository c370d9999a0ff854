#!/usr/bin/env python3
"""Workers of a feed, and the messages that they grow, outlive the nodes of a cluster."""
import collections
import http.client
import itertools
import random
import threading
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from typing import Any, NamedTuple

from app_backend import LONG, ClusterApp, Writer
from webhook_receiver import wait_for

CONVERSATIONS = 1000 if LONG else 60
QUESTIONS = ("first", "second")
LEASE = 5  # Seconds.


class Lease(NamedTuple):
    """A time in which a worker had a conversation for certain."""

    begin: float  # When the batch came.
    end: float  # When it was confirmed, or could expire at the earliest.


class Agents(ClusterApp):
    def leave(self, dying: Any) -> None:
        """Makes requests go to another node."""
        self.node = next(x for x in self.nodes if x is not dying)

    def anywhere(self, token: str, path: str, body: Any, **fields: str) -> Any:
        """Posts to one node after the other, until the answer is one for good."""
        def attempt() -> Any:
            try:
                said = random.choice(self.nodes).ask("POST", f"/v1/{path}", body, token, **fields)
            except (OSError, http.client.HTTPException):
                return None
            self.assertTrue(said.status < 300 or said.json["retryable"], (path, said.bytes))
            return said.status < 300 and said.json
        return wait_for(attempt)

    def test_four_workers_answer_each_question_once_while_workers_and_leaders_die(self) -> None:
        def handle(batch: Any, asked: float, came: float) -> None:
            """One of 16 workers dies before it answers, and one before it confirms."""
            room, fate = batch["events"][0]["data"]["conversation"], next(fates) % 16
            for event in batch["events"] if fate != 3 else []:
                self.anywhere(key, f"conversations/{room}/messages",
                              {"text": f"on {event['data']['text']}"}, Idempotency_Key=event["id"])
            dies = fate in (3, 11)
            end = asked + LEASE
            leases[room].append(Lease(came, end if dies else min(end, time.time())))
            if not dies:
                self.anywhere(key, f"{feed}/settle", {"done": [batch["cursor"]]})
                confirmed.update(x["id"] for x in batch["events"])

        def work() -> None:
            while not over.is_set():
                asked = time.time()
                said = self.anywhere(key, f"{feed}/pull", {"wait": 1, "lease": LEASE, "limit": 4})
                came = time.time()
                for batch in said["batches"]:
                    handle(batch, asked, came)

        def progress(count: int) -> None:
            """Waits for so many confirmed questions, as long as further ones come."""
            while (before := len(confirmed)) < count:
                wait_for(lambda: len(confirmed) > before or any(x.done() for x in workers))
                for worker in filter(lambda x: x.done(), workers):
                    worker.result()

        key, ada = self.add_key("agent", "read", "send", name="worker"), self.user()
        rooms = [self.managed_room(ada) for _ in range(CONVERSATIONS)]
        feed = self.feed({"events": ["message.created"], "own_key": "agent/worker"})
        questions = [(room, text) for room in rooms for text in QUESTIONS]
        leases: dict[str, list[Lease]] = collections.defaultdict(list)
        confirmed: set[str] = set()
        fates, over = itertools.count(), threading.Event()
        with ThreadPoolExecutor(4) as pool:
            workers = [pool.submit(work) for _ in range(4)]
            try:
                dying = {len(questions) * i // 4: x for i, x in enumerate(self.nodes, 1)}
                for number, (room, text) in enumerate(questions):
                    if number in dying:
                        progress(number // 2)
                        dying[number].kill()
                    self.anywhere(ada.token, f"conversations/{room}/messages", {"text": text},
                                  Idempotency_Key=text)
                    if number - 8 in dying:
                        dying[number - 8].start()
                progress(len(questions))
            finally:
                over.set()
        for worker in workers:
            worker.result()
        for room in rooms:
            texts = self.texts(self.key, room)
            self.assertEqual([x for x in texts if x not in QUESTIONS], ["on first", "on second"])
            for one, other in itertools.combinations(leases[room], 2):
                self.assertGreaterEqual(max(one.begin, other.begin), min(one.end, other.end), room)

    def test_a_lease_outlives_its_leader(self) -> None:
        def pulled() -> list[str]:
            batches = self.pull(feed)
            self.settle(feed, done=[x["cursor"] for x in batches])
            return [x["data"]["text"] for batch in batches for x in batch["events"]]
        room, feed = self.managed_room(), self.feed({"events": ["message.created"]})
        self.send(self.key, room, "leased")
        batch, = self.pull(feed, lease=600)
        leader = self.leader_of(room)
        self.leave(leader)
        self.kill(leader)
        self.anywhere(self.key, f"conversations/{room}/messages", {"text": "behind"},
                      Idempotency_Key="behind")
        self.assertEqual(self.does(self.key, f"POST {feed}/pull", {"wait": 2})["batches"], [])
        self.assertEqual(self.settle(feed, done=[batch["cursor"]]), [])
        self.assertEqual(pulled(), ["behind"])

    def test_a_growing_message_over_http_outlives_a_change_of_the_leader(self) -> None:
        def shown() -> str:
            text = ""
            for piece in (x["piece"] for x in reader.frames if "piece" in x):
                text = text[:piece["offset"]] + piece["text"]
            return text
        ada = self.user()
        room = self.managed_room(ada)
        leader = self.leader_of(room)
        self.leave(leader)
        reader = self.stream(ada.token)
        reader.frame(lambda x: x.get("message", {}).get("conversation") == room)
        writer = self.enterContext(Writer(self.node, self.key, room))
        writer.write("Let me")
        reader.frame(lambda _: shown() == "Let me")
        self.kill(leader)
        writer.write(" think")
        self.does(self.key, f"GET rooms/{room}")  # Another node leads.
        writer.write(" again.")
        writer.write("")
        said = writer.answer()
        self.assertEqual(said.status, 201, said.bytes)
        self.assertEqual([(x["seq"], x["text"], x.get("interrupted"))
                          for x in self.history(self.key, room)[1:]],
                         [(said.json["seq"], "Let me think again.", None)])


if __name__ == "__main__":
    unittest.main()
