#!/usr/bin/env python3
"""Mentions in thread-only replies count until the thread is read, and followers are notified."""
import unittest

from channel_backend import Channels, Development, OwnNode
from webhook_receiver import wait_for


class Team(Channels):
    """Ada has written `root`, and Bob has read it."""

    def begin_team(self, make_room):
        self.does(self.key, "PUT room-types/team", {"threads_apart": True})
        self.room = make_room(self.ada, self.bob, type="team", access="open")
        self.here = f"conversations/{self.room}"
        self.root = self.send(self.ada.token, self.room, "root")
        wait_for(lambda: self.room in self.listed(self.bob.token))
        self.does(self.bob.token, f"PUT {self.here}/read", {"seq": self.root})

    def mention(self, text="look", root=0, **more):
        return self.send(self.ada.token, self.room, text, thread=root or self.root,
                         mentions=[self.bob.name], **more)

    def read_thread(self, seq, root=0):
        self.does(self.bob.token, f"PUT {self.here}/threads/{root or self.root}", {"read": seq})


class Counts(Team, OwnNode):
    def setUp(self):
        super().setUp()
        self.ada, self.bob = self.user(), self.user()
        self.begin_team(self.managed_room)

    def assert_count(self, count):
        """A page reflects all that was acknowledged before its request."""
        page = self.does(self.bob.token, "GET conversations")
        row, = (x for x in page["conversations"] if x["conversation"] == self.room)
        self.assertEqual([x.get("thread_mentions", 0) for x in (row, page)], [count] * 2)
        return row

    def test_it_counts_apart_until_its_thread_is_read(self):
        other_root = self.send(self.ada.token, self.room, "another root")
        self.does(self.bob.token, f"PUT {self.here}/read", {"seq": other_root})
        first, second, other = self.mention(), self.mention(), self.mention(root=other_root)
        self.send(self.ada.token, self.room, "no mention", thread=self.root)
        row = self.assert_count(3)
        self.assertEqual((row["unread"], row.get("mentions", 0)), (0, 0))
        self.assertFalse(self.does(self.ada.token, "GET conversations").get("thread_mentions"))
        self.does(self.bob.token, f"PUT {self.here}/read", {"seq": row["head"]})
        self.restart()
        self.assert_count(3)
        for left, seq, root in (2, first, 0), (1, second, 0), (0, other, other_root):
            self.read_thread(seq, root)
            self.assert_count(left)

    def test_a_reply_in_the_timeline_counts_as_an_ordinary_mention(self):
        self.mention(also_in_room=True)
        self.assertEqual(self.assert_count(0)["mentions"], 1)

    def test_a_recall_and_hiding_remove_it(self):
        recalled, hidden, _ = (self.mention() for _ in range(3))
        self.does(self.ada.token, f"DELETE {self.here}/messages/{recalled}")
        self.assert_count(2)
        self.does(self.bob.token, f"DELETE {self.here}/messages/{hidden}?for=me")
        self.assert_count(1)

    def test_an_edit_that_drops_the_mention_removes_it_and_others_count_it_once(self):
        message = f"PATCH {self.here}/messages/{self.mention()}"
        self.does(self.ada.token, message, {"text": "look!", "mentions": [self.bob.name]})
        self.assert_count(1)
        self.does(self.ada.token, message, {"text": "never mind", "mentions": []})
        self.assert_count(0)

    def test_reading_everything_removes_it(self):
        self.mention()
        self.assert_count(1)
        self.does(self.bob.token, "POST read")
        self.assert_count(0)

    def test_leaving_removes_it_for_good(self):
        self.mention()
        self.assert_count(1)
        for method in "DELETE", "PUT":
            self.does(self.bob.token, f"{method} rooms/{self.room}/members/me")
            self.assert_count(0)

    def test_the_deletion_of_the_author_removes_it(self):
        self.mention()
        self.assert_count(1)
        self.does(self.key, f"DELETE users/{self.ada.id}")
        self.receipt_in(self.key, f"users/{self.ada.id}", "deleted")
        self.assert_count(0)

    def test_a_user_who_allows_no_mentions_or_blocks_the_author_has_none(self):
        self.does(self.bob.token, "PATCH me/privacy", {"mention": "nobody"})
        self.mention()
        self.assert_count(0)
        self.does(self.bob.token, "PATCH me/privacy", {"mention": "everybody"})
        self.does(self.bob.token, f"POST contacts/@{self.ada.name}/block")
        self.mention()
        self.assert_count(0)

    def test_at_most_64_count(self):
        *_, last = (self.mention() for _ in range(66))
        self.assert_count(64)
        self.read_thread(last)
        self.assert_count(0)

    def test_changes_and_row_updates_report_it(self):
        cursor = self.does(self.bob.token, "GET conversations?with_cursor=true")["cursor"]
        phone = self.stream(self.bob.token, "quiet_login")
        self.assertIn("session", phone.ask("login", name=self.bob.name, auto_ack=True,
                                           token=self.bob.token.split("~")[1], row_updates=True))
        phone.ask("conversations")
        for count in 1, 0:
            phone.frames.clear()
            if count:
                seq = self.mention()
            else:
                self.read_thread(seq)
            phone.frame(lambda x, n=count: [row.get("thread_mentions", 0) for row in x.get(
                "conversations", {}).get("conversations", [])] == [n])
            page = self.does(self.bob.token, f"GET conversations?changed_since={cursor}")
            cursor = page["cursor"]
            self.assertEqual([x.get("thread_mentions", 0) for x in (page, *page["conversations"])],
                             [count] * 2)

    def test_the_total_covers_all_pages_of_a_list_that_rests(self):
        rooms = [self.managed_room(self.ada, self.bob, type="team") for _ in range(19)]
        roots = [self.send(self.ada.token, x, "root") for x in rooms]
        wait_for(lambda: len(self.listed(self.bob.token)) == 20)
        self.let_rest(self.bob, 20)
        self.restart()
        self.mention()
        self.send(self.ada.token, rooms[0], "look", thread=roots[0], mentions=[self.bob.name])
        for _ in range(2):
            page = self.does(self.bob.token, "GET conversations?limit=1")
            self.assertEqual(page.get("thread_mentions"), 2)
            self.restart()


class Notifications(Team, Development):
    def setUp(self):
        self.begin()

    def pushes_to(self, user, **fields):
        """Returns the pushes once all that are due have been sent."""
        self.advance(60)
        return [x for x in self.captured("pushes")
                if x["user"] == user.name and fields.items() <= x.items()]

    def test_only_a_device_that_asks_has_them_in_its_badge(self):
        def badges():
            self.advance(60)
            return {x["token"]: x["badge"] for x in self.captured("pushes")}
        self.begin_team(self.managed_room)
        for token, more in ("aa", {"thread_mentions": True}), ("bb", {}):
            self.does(self.device_of(self.key, self.bob.id).token, "PUT me/push",
                      {"app": "ios", "token": token, **more})
        seq = self.mention()
        wait_for(lambda: badges() == {"aa": 1, "bb": 0})
        self.send(self.ada.token, f"@{self.bob.name}", "direct")
        wait_for(lambda: badges() == {"aa": 2, "bb": 1})
        self.read_thread(seq)
        wait_for(lambda: badges() == {"aa": 1, "bb": 1})
        seq = self.mention()
        wait_for(lambda: badges() == {"aa": 2, "bb": 1})
        self.does(self.ada.token, f"DELETE {self.here}/messages/{seq}")
        wait_for(lambda: badges() == {"aa": 1, "bb": 1})

    def test_a_large_room_notifies_the_followers_of_a_thread_until_the_recall(self):
        self.begin_team(self.large_room)
        replier, follower, quitter, bystander = others = [self.user() for _ in range(4)]
        self.does(self.key, f"POST rooms/{self.room}/members", {"members": [x.id for x in others]})
        self.assertIn("push", self.does(self.key, f"GET rooms/{self.room}")["limited"])
        root = self.send(self.bob.token, self.room, "a question")
        for user in quitter, replier:
            last = self.send(user.token, self.room, "an answer", thread=root)
        for user in self.bob, replier, follower:
            self.does(user.token, f"PUT {self.here}/threads/{root}",
                      {"read": last, **({"following": True} if user is follower else {})})
        self.does(quitter.token, f"PUT {self.here}/threads/{root}", {"following": False})
        for user in self.ada, self.bob, *others:
            self.add_phone(user)

        seq = self.send(self.ada.token, self.room, "the answer", thread=root)
        for user in self.bob, replier, follower:
            wait_for(lambda x=user: self.pushes_to(x, seq=seq, kind="message"))
        for user in self.ada, quitter, bystander:
            self.assertEqual(self.pushes_to(user), [])
        self.does(self.ada.token, f"DELETE {self.here}/messages/{seq}")
        for user in self.bob, replier, follower:
            wait_for(lambda x=user: self.pushes_to(x)[-1]["kind"] in ("withdrawal", "deleted"))


if __name__ == "__main__":
    unittest.main()
