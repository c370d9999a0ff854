#!/usr/bin/env python3
"""The notification of a user's message names its sender."""
import unittest

from dev_node import Development
from webhook_receiver import wait_for


class Senders(Development):
    def shown(self, token, to, **push):
        sent = self.does(token, f"POST conversations/{to}/messages", {"text": "ok", "push": push})
        self.advance(120)
        return wait_for(lambda: [(x["title"], x["text"]) for x in self.pushed()
                                 if all(x[y] == sent[y] for y in ("conversation", "seq"))])[0]

    def test_only_a_service_removes_the_sender_from_a_notification(self):
        self.begin()
        self.add_phone(self.bob)
        ada, chat = self.user("ada", display_name="Ada").token, f"@{self.bob.name}"
        both = {"title": "Mrs Holt", "text": "No school"}
        for to in (self.room, chat):
            self.assertEqual(self.shown(self.key, to, **both), ("Mrs Holt", "No school"))
            self.assertEqual(self.shown(ada, to, **both), ("Ada: Mrs Holt", "No school"))
            self.assertEqual(self.shown(ada, to, title="Mrs Holt"), ("Ada: Mrs Holt", "ok"))
        self.assertEqual(self.shown(ada, self.room, text="No school"), ("club", "Ada: No school"))
        self.assertEqual(self.shown(ada, chat, text="No school"), ("Ada", "No school"))


if __name__ == "__main__":
    unittest.main()
