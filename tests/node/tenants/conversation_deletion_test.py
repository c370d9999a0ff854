#!/usr/bin/env python3
"""A backend deletes a room or a direct chat permanently."""
import concurrent.futures
import unittest

from additions_backend import in_seconds
from own_node import OwnNode, files_with
from tenant_backend import random_word
from webhook_receiver import wait_for


class ConversationDeletion(OwnNode):
    def setUp(self):
        super().setUp()
        self.desk = self.tenant()
        self.agent, self.customer = self.user_in(self.desk), self.user_in(self.desk)
        self.word = random_word()

    def delete(self, conversation):
        while (said := self.ask(self.desk, f"DELETE conversations/{conversation}")).status != 204:
            self.assertEqual(said.status, 202, said.bytes)

    def fill(self, to):
        """Returns the conversation and its last seq."""
        token, word = self.customer.token, self.word
        sent = self.does(token, f"POST conversations/{to}/messages",
                         {"text": word, "data": {"a": word}}, Idempotency_Key="once")
        chat, message = sent["conversation"], f"messages/{sent['seq']}"
        self.does(token, f"PATCH conversations/{chat}/{message}", {"text": word * 2})
        self.does(self.agent.token, f"PUT conversations/{chat}/{message}/reactions?reaction={word}")
        self.send(self.agent.token, chat, word, thread=sent["seq"], mentions=[self.customer.name])
        self.send(token, chat, word, poll={"options": [word, "no"]})
        self.does(token, f"POST conversations/{chat}/scheduled",
                  {"at": in_seconds(86400), "text": word})
        return chat, self.send_file(token, chat, word.encode() * 9)

    def assert_word_leaves_the_disk(self):
        self.assertTrue(files_with(self.node, self.word))
        self.node.options += ("--file-grace", "1")
        self.assertEqual(self.restart() & set("erqPN3"), set())
        wait_for(lambda: not [x for x in files_with(self.node, self.word) if x.startswith("files")])
        self.purge()
        self.assertEqual(files_with(self.node, self.word), [])

    def test_a_room_leaves_only_its_key(self):
        kept = self.room_in(self.desk, self.agent, self.customer)
        self.send(self.customer.token, kept, "another ticket")
        former = self.user_in(self.desk)
        room = self.room_in(self.desk, self.agent, self.customer, former, name="ticket",
                            title=self.word, tags=[self.word], data={"a": self.word})
        self.fill(room)
        self.does(self.desk, f"DELETE rooms/{room}/members/{former.id}")

        self.delete("key:ticket")
        for user, left in (self.agent, {kept}), (self.customer, {kept}), (former, set()):
            wait_for(lambda x=user, y=left: self.listed(x.token).keys() == y)
            self.refused("unknown_conversation", user.token, f"GET conversations/{room}/messages")
        self.refused("unknown_conversation", self.desk, f"GET conversations/{room}/messages")
        self.assertNotIn(room, str(self.does(self.agent.token, "POST search", {"text": self.word})))
        self.assertEqual([x["room"] for x in self.does(self.desk, "GET rooms")["rooms"]], [kept])
        self.refused("dissolved", self.desk, "PUT rooms/key:ticket", {"title": "again"})
        self.delete(room)
        self.assertEqual(self.texts(self.agent.token, kept), ["another ticket"])
        self.assertIn(f"conversation={room}", wait_for(lambda: self.audited("delete-conv"))[0])
        self.assert_word_leaves_the_disk()

    def test_a_direct_chat_continues_its_seqs(self):
        chat, last = self.fill(f"@{self.agent.name}")
        self.delete(chat)
        for user in self.agent, self.customer:
            wait_for(lambda x=user: not self.listed(x.token))
        self.assert_word_leaves_the_disk()

        self.assertGreater(self.send(self.agent.token, f"@{self.customer.name}", "again"), last)
        for user in self.agent, self.customer:
            wait_for(lambda x=user: chat in self.listed(x.token))
            self.assertEqual(self.texts(user.token, chat), ["again"])
        self.assertEqual(self.listed(self.customer.token)[chat]["unread"], 1)

    def test_a_mute_outlasts_the_deletion_of_a_direct_chat_until_it_is_lifted(self):
        def mutes_after_a_deletion(restarts=False):
            self.delete(chat)
            for user in users:
                wait_for(lambda x=user: not self.listed(x.token))
            if restarts:
                self.restart()
            self.send(self.agent.token, f"@{self.customer.name}", "again")
            return [wait_for(lambda x=user: self.listed(x.token).get(chat))["muted_until"]
                    for user in users]
        users = self.agent, self.customer
        chat, _ = self.fill(f"@{self.agent.name}")
        for user in users:
            wait_for(lambda x=user: chat in self.listed(x.token))
        self.does(self.customer.token, f"PATCH conversations/{chat}", {"muted_until": "forever"})
        self.assertEqual(mutes_after_a_deletion(), [0, "forever"])
        self.assertEqual(mutes_after_a_deletion(restarts=True), [0, "forever"])
        self.does(self.customer.token, f"PATCH conversations/{chat}", {"muted_until": 0})
        self.assertEqual(mutes_after_a_deletion(), [0, 0])

    def test_a_repeat_with_the_same_key_keeps_the_later_messages_of_a_direct_chat(self):
        def delete(key):
            route = f"DELETE conversations/{chat}"
            wait_for(lambda: self.ask(self.desk, route, Idempotency_Key=key).status == 204)
        chat, _ = self.fill(f"@{self.agent.name}")
        for key in "first", "second":
            delete(key)
            self.assertEqual(self.texts(self.agent.token, chat), [])
            self.send(self.agent.token, chat, f"after the {key}")
        for _ in range(2):
            for key in "first", "second":
                delete(key)
            self.assertEqual(self.texts(self.agent.token, chat), ["after the second"])
            self.restart()

    def test_a_connected_device_gets_no_error_and_keeps_the_name_of_its_partner(self):
        phone = self.stream(self.customer.token)
        chat, last = self.fill(f"@{self.agent.name}")
        phone.frame(lambda x: x.get("message", {}).get("seq") == last)
        self.delete(chat)
        wait_for(lambda: not self.listed(self.customer.token))
        phone.tell("ack", cursors=[{"conversation": chat, "seq": last}])
        phone.ask("conversations")
        self.assertEqual([x for x in phone.frames if "error" in x or "(deleted)" in str(x)], [])

    def test_a_feed_loses_nothing_that_it_has_had_and_gets_waiting_votes(self):
        messages, votes = (self.feed({"events": [x]}) for x in ("message.created", "poll.voted"))
        room = self.room_in(self.desk, self.agent, self.customer)
        seq = self.send(self.agent.token, room, "rate us", poll={"options": ["good", "bad"]})
        self.does(self.customer.token, f"PUT conversations/{room}/messages/{seq}/vote",
                  {"options": [1]})

        def read_up_to(feed, is_last):
            events = []
            while not any(map(is_last, events)):
                batches = self.pull(feed)
                self.settle(feed, done=[x["cursor"] for x in batches])
                events += [x for batch in batches for x in batch["events"]]
            return [x["type"] for x in events]
        self.send(self.agent.token, room, "bye")
        read_up_to(messages, lambda x: x["data"].get("text") == "bye")
        self.delete(room)
        self.send(self.agent.token, f"@{self.customer.name}", "later")
        self.assertEqual(read_up_to(messages, lambda x: x["data"].get("text") == "later"),
                         ["message.created"])
        read_up_to(votes, lambda x: x["data"].get("options") == [1])

    def test_a_block_outlasts_the_chat(self):
        chat, _ = self.fill(f"@{self.agent.name}")
        self.does(self.agent.token, f"POST contacts/@{self.customer.name}/block")
        self.delete(chat)
        self.ask(self.customer.token, f"POST conversations/{chat}/messages", {"text": "x"})
        self.restart()
        self.assertEqual(self.listed(self.agent.token), {})

    def test_a_deletion_goes_on_after_kills(self):
        room = self.room_in(self.desk, self.agent, self.customer, title=self.word)
        phone = self.stream(self.customer.token)
        for first in range(1, 3000, 100):
            phone.ask_all(*({"send": {"to": room, "counter": str(x), "text": self.word}}
                            for x in range(first, first + 100)))
        backend = self.stream(self.desk, "quiet_login")
        backend.loop.run_until_complete(backend.socket.send(
            f'{{"id": 9, "delete_conversation": {{"conversation": "{room}"}}}}'))
        wait_for(lambda: self.ask(self.desk, f"GET conversations/{room}/messages").status == 404)
        for _ in range(2):
            self.node.kill()
            self.node.start()
        wait_for(lambda: not self.listed(self.agent.token))
        self.delete(room)
        self.assert_word_leaves_the_disk()

    def test_a_deletion_finishes_on_a_full_disk(self):
        chat, _ = self.fill(f"@{self.agent.name}")
        self.node.options += ("--disk-reserve", "1000000000")
        self.restart()
        self.delete(chat)
        wait_for(lambda: not self.listed(self.agent.token))

    def test_a_key_that_comes_during_or_after_a_deletion_keeps_later_messages_too(self):
        chat, _ = self.fill(f"@{self.agent.name}")

        def delete_with(key):
            return self.ask(self.desk, f"DELETE conversations/{chat}", Idempotency_Key=key).status

        keys = [f"click-{x}" for x in range(4)]
        with concurrent.futures.ThreadPoolExecutor(len(keys)) as pool:
            self.assertLessEqual(set(pool.map(delete_with, keys)), {202, 204})
        wait_for(lambda: delete_with(keys[0]) == 204)
        self.assertEqual(delete_with("afterwards"), 204)
        self.restart()
        self.send(self.agent.token, chat, "later")
        self.assertEqual({delete_with(x) for x in (*keys, "afterwards")}, {204})
        self.assertEqual(self.texts(self.agent.token, chat), ["later"])

    def test_only_a_backend_of_its_tenant_deletes(self):
        room = self.room_in(self.desk, self.agent, self.customer)
        self.send(self.customer.token, room, "stays")
        self.refused("unknown_conversation", self.tenant(), f"DELETE conversations/{room}")
        self.refused("unknown_conversation", self.key, f"DELETE conversations/{room}")
        self.refused("forbidden", self.agent.token, f"DELETE conversations/{room}")
        self.assertEqual(self.texts(self.agent.token, room), ["stays"])


if __name__ == "__main__":
    unittest.main()
