#!/usr/bin/env python3
"""A backend learns how far a message has come, and which rule holds it back."""
import unittest

from app_backend import ClusterApp, add_key
from push_doubles import PushApp, wait_until

STEPS = ("stored", "delivered", "read", "pushed")


class Delivery(PushApp):
    def way(self, conversation, seq, user=None):
        said = self.does(self.key, f"GET conversations/{conversation}/messages/{seq}/delivery/"
                                   + (user or self.bob).id)
        return [f"{said[x]['state']} {said[x].get('rule', '')}".strip() for x in STEPS]

    def reaches(self, message, step, wanted):
        wait_until(lambda: self.way(*message)[STEPS.index(step)] == wanted,
                   seen=lambda: self.way(*message))

    def test_it_follows_a_message_also_over_a_kill_and_says_when_it_no_longer_knows(self):
        self.phone(self.bob)
        first = self.chat(self.ada, self.bob, "first")
        self.reaches(first, "pushed", "yes")
        self.restart()
        self.assertEqual(self.way(*first), ["yes", "pending offline", "no", "yes"])
        second = self.chat(self.ada, self.bob, "second")
        self.reaches(second, "pushed", "yes")
        self.assertEqual(self.way(*first)[3], "unknown replaced")
        self.stream(self.bob.token).pushed("second")
        self.reaches(second, "delivered", "yes")
        self.does(self.bob.token, "PATCH me/privacy", {"receipts": False})
        self.read(self.bob, *second)
        self.assertEqual(self.way(*first), ["yes", "yes", "yes", "unknown read"])

    def test_it_names_the_rule_that_holds_a_push_back(self):
        self.assertEqual(self.way(*self.chat(self.ada, self.bob, "a"))[3], "no no_token")
        self.phone(self.bob)
        silent = self.chat(self.ada, self.bob, "b", alert="none")
        self.assertEqual([self.way(*silent, x)[3] for x in (self.bob, self.ada)],
                         ["no silent", "no own"])
        for setting, rule in ({"notify": "mentions"}, "notify_mentions"), \
                             ({"muted_until": "forever"}, "muted"):
            self.does(self.bob.token, f"PATCH conversations/{silent[0]}", setting)
            self.assertEqual(self.way(*self.chat(self.ada, self.bob, "c"))[3], f"no {rule}")

    def test_it_has_the_answer_of_the_provider(self):
        phone = self.phone(self.bob)
        for status, reason, wanted in (400, "BadDeviceToken", "no refused"), \
                                      (429, "TooManyRequests", "pending retrying"):
            self.doubles.answer(phone.token, status, {"reason": reason})
            chat, seq = self.chat(self.ada, self.bob, "a")
            self.reaches((chat, seq), "pushed", wanted)
            shown = self.node.ctl("trace", "delivery", self.bob.id, chat, str(seq))
            self.assertIn(reason, shown["steps"][3]["reason"])

    def test_it_tells_of_blocks_late_joiners_recalls_and_missing_messages(self):
        room = self.room_of(self.ada)
        seq = self.send(self.ada.token, room, "early")
        self.does(self.ada.token, f"POST rooms/{room}/members", {"members": [self.bob.name]})
        self.does(self.ada.token, f"DELETE conversations/{room}/messages/{seq}")
        self.assertEqual(self.way(room, seq), ["yes recalled", *["no not_member"] * 3])
        self.assertEqual(self.way(room, 99), ["no not_stored"] * 4)
        seq = self.send(self.ada.token, room, "late")
        self.does(self.ada.token, f"DELETE rooms/{room}/members/@{self.bob.name}")
        self.does(self.ada.token, f"POST rooms/{room}/members", {"members": [self.bob.name]})
        self.reaches((room, seq), "pushed", "unknown earlier_stay")
        self.chat(self.ada, self.bob, "before")
        self.does(self.bob.token, f"POST contacts/@{self.ada.name}/block")
        self.assertEqual(self.way(*self.chat(self.ada, self.bob, "a")),
                         ["yes", *["no blocked"] * 3])

    def test_it_obeys_scopes_and_tenants(self):
        chat, seq = self.chat(self.ada, self.bob, "a")
        route = f"GET conversations/{chat}/messages/{seq}/delivery/"
        for token in self.ada.token, add_key(self.node, "read"), add_key(self.node, "users"):
            self.refused("forbidden", token, f"{route}@{self.bob.name}")
        self.does(self.key, "PUT users/id:eve", {}, Parley_Tenant="north")
        self.refused("unknown_conversation", self.key, f"{route}id:eve", Parley_Tenant="north")
        self.refused("unknown_user", self.key, f"{route}@{self.bob.name}", Parley_Tenant="north")
        self.does(self.key, f"DELETE users/{self.bob.id}")
        self.refused("unknown_user", self.key, route + self.bob.id)


class InACluster(ClusterApp):
    def test_each_node_gives_backends_and_operators_the_same_answer(self):
        ada, bob = self.user(), self.user()
        room = self.room_of(ada, bob)
        seq = self.send(ada.token, room, "a")
        for self.node in self.nodes:
            said = self.does(self.key, f"GET conversations/{room}/messages/{seq}/delivery/{bob.id}")
            shown = self.operate(f"GET users/{bob.id}/delivery?conversation={room}&seq={seq}")
            for states in [said[x] for x in STEPS], shown["steps"]:
                self.assertEqual([x["state"] for x in states[:2]], ["yes", "pending"])


if __name__ == "__main__":
    unittest.main()
