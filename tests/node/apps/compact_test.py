#!/usr/bin/env python3
"""The feature `compact`: read marks as counts, rows with one last message, and pushed profiles."""
import unittest
from typing import Any

from app_backend import App, Stream
from exact_list_test import Pair, pushes
from webhook_receiver import wait_for

COMPACT = {"row_updates": True, "compact": True}


class Counts(Pair, App):
    def counts(self, head: int, read: int, **more: int) -> Any:
        return {"conversation": self.room, "head": head, "read": read, **more}

    def pushed_counts(self, phone: Stream) -> Any:
        return phone.frame(lambda x: "counts" in x and "id" not in x)["counts"]

    def rows_before_another_update(self, phone: Stream) -> list[str]:
        """Returns the conversations of all row updates up to that of a later pin."""
        other = self.managed_room(self.ada, self.bob)
        phone.frame(lambda x: x.get("conversation", {}).get("conversation") == other)
        self.does(self.ada.token, f"PATCH conversations/{other}", {"pinned": True})
        phone.frame(lambda x: any(
            row["pinned"] for row in x.get("conversations", {}).get("conversations", [])))
        return [row["conversation"] for x in pushes(phone, "conversations")
                for row in x["conversations"]]

    def test_a_mark_is_answered_with_exact_counts_and_no_row_follows(self) -> None:
        first, _, last = self.say("one", "two", "three", mentions=[self.ada.name])
        with self.phone(**COMPACT) as phone:
            for seq, expected in ((first, self.counts(last, first, unread=2, mentions=2)),
                                  (last, self.counts(last, last)),
                                  (first, self.counts(last, last))):
                self.assertEqual(phone.ask("read", conversation=self.room, seq=seq, compact=True),
                                 {"counts": expected})
            self.assertNotIn(self.room, self.rows_before_another_update(phone))
            self.assertEqual(pushes(phone, "counts"), [])

    def test_a_mark_elsewhere_is_pushed_as_counts_and_ends_marked_as_unread(self) -> None:
        seq, = self.say("one")
        self.does(self.ada.token, f"PATCH conversations/{self.room}", {"unread_from": seq})
        with self.phone(**COMPACT) as phone:
            self.does(self.ada.token, f"PUT conversations/{self.room}/read", {"seq": seq})
            self.assertEqual(self.pushed_counts(phone), self.counts(seq, seq))
            self.assertNotIn(self.room, self.rows_before_another_update(phone))

    def test_a_reply_to_an_unread_message_is_followed_by_counts(self) -> None:
        self.say("one")
        with self.phone(**COMPACT) as phone:
            seq = phone.ask("send", to=self.room, text="mine")["sent"]["seq"]
            self.assertEqual(self.pushed_counts(phone), self.counts(seq, seq))

    def test_a_row_follows_a_page_whose_preview_an_own_message_has_overtaken(self) -> None:
        page = {"conversations": {"with_cursor": True, "compact": True}}
        with self.phone(**COMPACT) as phone:
            for number in range(30):
                self.say("question")
                phone.frames.clear()
                _, *answers = phone.ask_all({"send": {"to": self.room, "text": str(number)}},
                                            page, page)
                while (row := answers[-1]["conversations"]["conversations"][0])["unread"]:
                    answers = phone.ask_all(page)
                if row["preview"]["seq"] != row["head"]:
                    self.update(phone, 0, 0, str(number))

    def test_a_device_without_the_feature_gets_whole_rows_for_a_compact_mark(self) -> None:
        seq, = self.say("one")
        with self.phone(**COMPACT) as phone, self.phone(self.add_device(), row_updates=True) as old:
            phone.ask("read", conversation=self.room, seq=seq, compact=True)
            push = self.update(old, 0, 0, "one")
            self.assertEqual((push["conversations"][0]["last"]["text"], push["unread"]), ("one", 0))

    def test_a_compact_row_has_its_last_message_once(self) -> None:
        seq, = self.say("one")
        whole = self.row()
        rows = self.does(self.ada.token, "GET conversations?compact=true")["conversations"]
        self.assertEqual([{**x, "last": whole["last"]} for x in rows if "last" not in x], [whole])
        with self.phone(**COMPACT) as phone:
            self.does(self.bob.token, f"PATCH {self.messages}/{seq}", {"text": "1"})
            self.assertNotIn("last", self.update(phone, 1, 0, "1")["conversations"][0])


class Profiles(Pair, App):
    def names_until(self, phone: Stream) -> list[str]:
        """Returns the names of all pushed profiles, once a further sender's has come."""
        last = self.user()
        self.send(last.token, f"@{self.ada.name}", "end")
        phone.frame(lambda x: any(
            y["name"] == last.name for y in x.get("people", {}).get("people", [])))
        return [x["name"] for push in pushes(phone, "people") for x in push["people"]][:-1]

    def test_a_senders_profile_follows_the_first_message_and_is_not_stored_in_it(self) -> None:
        self.does(self.key, f"PUT users/{self.bob.id}", {"display_name": "Bob", "data": {"a": 1}})
        with self.phone(profiles=True) as phone, self.phone(self.add_device()) as other:
            self.say("one", "two")
            self.assertEqual(self.names_until(phone), [self.bob.name])
            asked = other.ask("people", names=[self.bob.name])["people"]
            self.assertEqual(pushes(phone, "people")[0], asked)
            self.assertEqual(asked["people"][0]["display_name"], "Bob")
            self.assertEqual(pushes(other, "people"), [])
        self.assertNotIn("Bob", str(self.history(self.ada.token, self.room)))

    def test_a_profile_that_the_connection_has_asked_for_is_not_pushed(self) -> None:
        with self.phone(profiles=True) as phone:
            phone.ask("people", names=[self.bob.name])
            self.say("one")
            self.assertEqual(self.names_until(phone), [])

    def test_a_confined_user_gets_the_profile_of_a_service_in_a_live_room(self) -> None:
        shop = self.does(self.key, "PATCH me", {"display_name": "The Shop"})["name"]
        self.does(self.key, f"PUT users/{self.ada.id}", {"confined": True})
        room = self.managed_room(self.ada, self.bob, live=True)
        wait_for(lambda: room in self.listed(self.ada.token))
        with self.phone(profiles=True) as phone:
            wait_for(lambda: self.does(self.key, f"POST conversations/{room}/messages",
                                       {"text": "hello"})
                     and phone.ask("conversations", limit=1) and pushes(phone, "live"))
            phone.frame(lambda x: (shop, "The Shop") in [
                (y["name"], y["display_name"]) for y in x.get("people", {}).get("people", [])])

    def test_missed_messages_bring_profiles_but_not_that_of_a_closed_account(self) -> None:
        gone = self.user()
        with self.phone() as phone:
            self.acknowledge(phone)
        self.send(gone.token, f"@{self.ada.name}", "bye")
        self.does(self.key, f"DELETE users/{gone.id}")
        self.say("one")
        with self.phone(profiles=True) as phone:
            phone.pushed("one")
            self.assertEqual(set(self.names_until(phone)) - {"service"}, {self.bob.name})


if __name__ == "__main__":
    unittest.main()
