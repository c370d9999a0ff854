#!/usr/bin/env python3
"""Scheduled messages and reminders fire once, and with the rights of their moment."""
import unittest

from additions_backend import POLL, Club, in_seconds
from app_backend import ClusterApp
from webhook_receiver import wait_for


class Scheduled(Club):
    def schedule(self, token, text, seconds, to="", **fields):
        return self.does(token, f"POST conversations/{to or self.room}/scheduled",
                         {"at": in_seconds(seconds), "text": text, **fields})

    def pending(self, user):
        return self.pages(user.token, "GET scheduled?page=", "scheduled")

    def test_it_is_sent_once_after_a_kill_and_a_repeat_tells_its_seq(self):
        body = {"at": in_seconds(0.5), "text": "lunch?", "poll": POLL, "summary": "A poll"}
        made = self.does(self.ada.token, f"POST {self.here}/scheduled", body, Idempotency_Key="a")
        self.restart()
        wait_for(lambda: self.row(self.bob)["unread"])
        again = self.does(self.ada.token, f"POST {self.here}/scheduled", body, Idempotency_Key="a")
        sent = self.shown(self.bob, again["seq"])
        self.assertEqual((sent["sender"], sent["poll"], sent["summary"]),
                         (self.ada.name, POLL, "A poll"))
        self.assertEqual(self.texts(self.bob.token, self.room), ["lunch?"])
        self.refused("too_late", self.ada.token,
                     f"DELETE {self.here}/scheduled/{made['scheduled']}")

    def test_only_its_sender_lists_and_cancels_it(self):
        made = self.schedule(self.ada.token, "later", 3600)
        self.assertEqual((self.pending(self.ada), self.pending(self.bob)), ([made], []))
        cancel = f"DELETE {self.here}/scheduled/{made['scheduled']}"
        self.refused("no_request", self.bob.token, cancel)
        self.assertEqual(self.does(self.ada.token, cancel)["state"], "cancelled")
        self.assertEqual(self.pending(self.ada), [])

    def test_those_for_one_time_keep_their_order(self):
        at = in_seconds(0.5)
        for text in "abcdef":
            self.schedule(self.ada.token, text, 0, at=at)
        wait_for(lambda: self.row(self.bob)["unread"] == 6)
        self.assertEqual(self.texts(self.bob.token, self.room), [*"abcdef"])

    def test_its_key_takes_no_other_text(self):
        post, at = f"POST {self.here}/scheduled", in_seconds(3600)
        self.does(self.ada.token, post, {"at": at, "text": "a"}, Idempotency_Key="k")
        self.refused("conflict", self.ada.token, post, {"at": at, "text": "b"}, Idempotency_Key="k")

    def test_it_loses_the_name_of_a_closed_account(self):
        self.schedule(self.ada.token, "look", 3600, mentions=[self.bob.name])
        self.erase(self.bob)
        wait_for(lambda: self.pending(self.ada)[0]["message"]["mentions"] == ["(deleted)"])

    def test_it_can_begin_a_direct_chat(self):
        for token, sender in (self.ada.token, self.ada.name), (self.key, "shop"):
            chat = self.schedule(token, sender, 0, f"@{self.bob.name}")["conversation"]
            self.assertEqual(wait_for(lambda x=chat: self.texts(self.bob.token, x)), [sender])

    def test_a_refusal_reaches_the_device_the_list_and_the_backend(self):
        receiver, phone = self.hook("--events", "timer.*"), self.stream(self.bob.token)
        root = self.send(self.ada.token, self.room, "root")
        self.does(self.ada.token, f"DELETE {self.here}/messages/{root}")
        made = self.schedule(self.bob.token, "reply", 0, thread=root)
        told = phone.frame(lambda x: "refusal" in x.get("scheduled", {}))["scheduled"]
        self.assertEqual((told["refusal"], told["message"]["text"]), ("unknown_message", "reply"))
        self.assertEqual(self.pending(self.bob), [told])
        self.assertEqual(receiver.next_of_type("timer.refused")["scheduled"], made["scheduled"])

    def test_a_removal_a_lock_or_a_block_before_its_time_refuses_it(self):
        receiver = self.hook("--events", "timer.*")
        for seconds in 1, 4, 16, 64:  # A busy machine may be too late with the changes.
            removed, locked, blocker = people = [self.user() for _ in range(3)]
            self.room, due = self.room_of(self.ada, removed, locked), in_seconds(seconds)
            for user, to in zip(people, ("", "", f"@{self.ada.name}")):
                self.schedule(user.token, "later", seconds, to)
            self.does(self.key, f"DELETE rooms/{self.room}/members/{removed.id}")
            self.does(self.key, f"PUT users/{locked.id}", {"locked": True})
            self.does(blocker.token, f"POST contacts/@{self.ada.name}/block")
            if in_seconds(0) < due:
                break

        def refusals():
            told = {x["user"]: x["refusal"] for x in receiver.of_type("timer.refused")}
            return [told.get(x.name) for x in people]
        wait_for(lambda: all(refusals()))
        self.assertEqual(refusals(), ["not_member", "locked", "blocked"])
        self.assertEqual(self.texts(self.ada.token, self.room), [])

    def test_its_limits_hold(self):
        post = f"POST {self.here}/scheduled"
        self.refused("malformed", self.key, post, {"at": in_seconds(4e7), "text": "x"})
        for _ in range(25):
            self.schedule(self.key, "x", 3600)
        self.refused("too_many", self.key, post, {"at": in_seconds(3600), "text": "x"})


class Reminders(Club):
    def remind(self, seq, seconds=1):
        self.does(self.key, f"PUT {self.here}/messages/{seq}/reminder", {"seconds": seconds})

    def test_only_members_who_have_not_read_it_are_named_and_only_once(self):
        receiver = self.hook("--events", "timer.*")
        reader, muter, closed = people = [self.user() for _ in range(3)]
        self.does(self.key, f"POST rooms/{self.room}/members",
                  {"members": [x.name for x in people]})
        first, last = (self.send(self.ada.token, self.room, "look") for _ in range(2))
        self.does(reader.token, f"PUT {self.here}/read", {"seq": last})
        self.does(muter.token, f"PATCH {self.here}", {"muted_until": "forever"})
        self.erase(closed)
        self.remind(first)
        self.restart()
        receiver.next_of_type("timer.unread")
        self.remind(first)
        self.remind(last)
        wait_for(lambda: receiver.of_type("timer.unread")[-1]["seq"] == last)
        by_id = {x["id"]: (x["data"]["user"], x["data"]["seq"]) for x in receiver.events}
        self.assertEqual(list(by_id.values()), [(self.bob.name, first), (self.bob.name, last)])

    def test_a_cancelled_one_and_that_of_a_recalled_message_do_not_fire(self):
        receiver = self.hook("--events", "timer.*")
        for seconds in 1, 4, 16, 64:  # A busy machine may be too late with the changes.
            due = in_seconds(seconds)
            seqs = [self.send(self.ada.token, self.room, "look") for _ in range(3)]
            for seq in seqs:
                self.remind(seq, seconds)
            self.does(self.key, f"DELETE {self.here}/messages/{seqs[0]}/reminder")
            self.does(self.ada.token, f"DELETE {self.here}/messages/{seqs[1]}")
            if in_seconds(0) < due:
                break
        self.assertEqual(wait_for(lambda: [x["seq"] for x in receiver.of_type("timer.unread")
                                           if x["seq"] in seqs]), seqs[2:])


class InACluster(ClusterApp):
    options = ("--search",)

    def test_timers_and_queries_outlive_the_leader(self):
        ada, bob = self.user(), self.user()
        room = self.managed_room(ada, bob, tags=["open"])
        leader = self.leader_of(room)
        self.node = next(x for x in self.nodes if x is not leader)
        feed = self.feed({"events": ["timer.*"]})
        seq = self.send(ada.token, room, "tea now")
        self.does(self.key, f"PUT conversations/{room}/messages/{seq}/reminder", {"seconds": 2})
        self.does(ada.token, f"POST conversations/{room}/scheduled",
                  {"at": in_seconds(1), "text": "tea later"}, Idempotency_Key="a")
        self.kill(leader)
        self.assertEqual([x["data"]["user"] for x in self.pull(feed)[0]["events"]], [bob.name])
        wait_for(lambda: "tea later" in self.texts(bob.token, room))
        found = self.does(bob.token, "POST search", {"text": "later"})["messages"]
        self.assertEqual([x["text"] for x in found], ["tea later"])
        self.assertEqual([x["room"] for x in self.does(
            self.key, "GET active-rooms?tags=open")["rooms"]], [room])


if __name__ == "__main__":
    unittest.main()
