#!/usr/bin/env python3
"""Credentials hold for a whole cluster, and the death of a leader loses no notification."""
import collections
import itertools
import json
import random
import threading
import unittest
from concurrent.futures import ThreadPoolExecutor

from app_backend import LONG, ClusterApp, User
from http_node import Node
from push_doubles import APPS, RETRY_PATIENCE, Phones, run_ctl, wait_until


class Cluster(ClusterApp, Phones):
    @classmethod
    def setUpClass(cls) -> None:
        cls.options = cls.start_doubles()
        super().setUpClass()
        cls.add_apps(cls.nodes[1])

    def test_each_node_lists_changes_and_tests_what_one_has_added(self) -> None:
        bob = self.user()
        for app in APPS:
            self.phone(bob, app)
        for self.node in self.nodes:
            self.assertEqual([x["name"] for x in self.node.ctl("push", "list")["apps"]], list(APPS))
            self.node.ctl("push", "change", "ios", "--text")
            self.assertEqual(self.push_test(bob)[0], 0)

    def leading_node(self) -> Node:
        """Returns the node that leads most, once all groups have a leader and three voters."""
        def leaders() -> list[int]:
            answers = [run_ctl(x, "--json", "cluster", "status") for x in self.nodes]
            if any(x.returncode for x in answers):
                return []
            statuses = [json.loads(x.stdout) for x in answers]
            is_whole = all(x["leader"] and len(x["voters"]) == 3
                           for status in statuses for x in status["groups"])
            return [x["leader"] for x in statuses[0]["groups"]] if is_whole else []
        return self.nodes[collections.Counter(wait_until(leaders)).most_common(1)[0][0] - 1]

    def write_once_to_each(self, users: list[User], killed: threading.Event) -> dict[str, User]:
        """Returns the reader of each chat. It has one message, so no other can mend a loss."""
        readers = {}
        senders = (self.user() for _ in itertools.count())
        for sender in itertools.takewhile(lambda _: not killed.is_set(), senders):
            user = random.choice(users)
            readers[self.chat(sender, user, "hello")[0]] = user
        return readers

    def test_an_announcement_to_a_large_room_outlives_its_leader(self) -> None:
        self.node = self.leading_node()
        phones = {x: self.phone(x) for x in (self.user() for _ in range(30))}
        room = self.large_room(*phones)
        victim, before = self.leader_of(room), len(self.doubles.pushes)
        seq = self.send(self.key, room, "closed tomorrow", mention_all=True)
        wait_until(lambda: len(self.doubles.pushes) > before)
        victim.kill()
        for phone in phones.values():
            phone.gets(patience=RETRY_PATIENCE, conversation=room, seq=seq)
        victim.start()
        self.leading_node()

    def test_no_unread_message_is_without_a_notification_after_kills_of_the_leader(self) -> None:
        for _ in range(20 if LONG else 2):
            victim = self.leading_node()
            self.node = next(x for x in self.nodes if x is not victim)
            phones = {self.user(): app for app in APPS * 10}
            phones = {user: self.phone(user, app) for user, app in phones.items()}
            killed, goal = threading.Event(), len(self.doubles.pushes) + len(phones)
            with ThreadPoolExecutor(8) as pool:
                writers = [pool.submit(self.write_once_to_each, list(phones), killed)
                           for _ in range(8)]
                try:
                    wait_until(lambda x=goal: len(self.doubles.pushes) >= x)
                    victim.kill()
                finally:
                    killed.set()
            readers = {chat: user for x in writers for chat, user in x.result().items()}
            for chat, user in readers.items():
                phones[user].gets(patience=RETRY_PATIENCE, conversation=chat, kind="message")
            for user, phone in phones.items():
                unread = sum(x.get("unread", 0) for x in self.listed(user.token).values())
                if unread:
                    phone.has_badge(unread)
            victim.start()


if __name__ == "__main__":
    unittest.main()
