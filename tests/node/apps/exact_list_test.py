#!/usr/bin/env python3
"""The requests and pushes of the feature `exact_list`, also where conversations rest."""
import contextlib
import time
import unittest
from collections.abc import Iterator
from typing import Any

from app_backend import App, Requests, Stream, add_key
from dev.dev_node import DevNode
from webhook_receiver import wait_for

ROOMS = 18  # A shorter list than limits::resting_list does not rest.


def pushes(stream: Stream, kind: str) -> list[Any]:
    return [x[kind] for x in stream.frames if kind in x and "id" not in x]


def summary(row: Any) -> tuple[int, int, str | None]:
    return row["unread"], row["mentions"], row.get("preview", {}).get("text")


class Pair(Requests):
    """Ada has a room with Bob, and a second device that has not logged in yet."""

    def setUp(self) -> None:
        self.ada, self.bob = self.user(), self.user()
        self.room = self.managed_room(self.ada, self.bob)
        self.messages = f"conversations/{self.room}/messages"
        self.device = self.add_device()
        wait_for(lambda: self.listed(self.ada.token))

    def add_device(self) -> str:
        return self.does(self.key, f"POST users/{self.ada.id}/sessions", {})["token"]

    @contextlib.contextmanager
    def phone(self, device: str = "", **more: Any) -> Iterator[Stream]:
        with Stream(self.node) as stream:
            self.assertIn("session", stream.ask("login", name=self.ada.name,
                                                token=device or self.device, **more))
            stream.ask("conversations", limit=1)
            yield stream

    def acknowledge(self, phone: Stream) -> None:
        heads = {x["conversation"]: x["seq"] for x in pushes(phone, "message")}
        if heads:
            phone.tell("ack", cursors=[{"conversation": x, "seq": y} for x, y in heads.items()])
        phone.ask("conversations", limit=1)

    def say(self, *texts: str, **more: Any) -> list[int]:
        return [self.send(self.bob.token, self.room, x, **more) for x in texts]

    def row(self) -> Any:
        rows = self.does(self.ada.token, "GET conversations?previews=true")["conversations"]
        return next(x for x in rows if x["conversation"] == self.room)

    def fill_list(self) -> list[str]:
        """Each further room has one unread message."""
        rooms = [self.managed_room(self.ada, self.bob) for _ in range(ROOMS - 1)]
        for number, room in enumerate(rooms):
            self.send(self.bob.token, room, f"old {number}")
        return rooms

    def wait_for_rests(self, name: str, count: int = ROOMS) -> None:
        wait_for(lambda: self.node.ctl("inspect", "user", name)["resting"] == count)

    def rest(self) -> None:
        with self.phone() as phone:
            self.acknowledge(phone)
        self.wait_for_rests(self.ada.name)

    def restart(self) -> None:
        self.node.kill()
        self.node.start()

    def update(self, phone: Stream, *expected: Any, **fields: Any) -> Any:
        """Returns the push in which the room's row has this summary, and forgets all frames."""
        def is_wanted(frame: Any) -> bool:
            return "id" not in frame and any(
                summary(x) == expected and x | fields | {"conversation": self.room} == x
                for x in frame.get("conversations", {}).get("conversations", []))
        try:
            found = phone.frame(is_wanted)["conversations"]
        except TimeoutError:
            self.fail(f"no row with {expected} {fields} in {pushes(phone, 'conversations')}")
        phone.frames.clear()
        return found


class RowUpdates(Pair, App):
    def test_only_a_client_that_asks_gets_rows_after_a_recall_an_edit_and_a_hide(self) -> None:
        first, second, third = self.say("one", "two", "three", mentions=[self.ada.name])
        with self.phone(row_updates=True) as phone, self.phone(self.add_device()) as other:
            for user, route, body, expected in (
                    (self.bob, f"DELETE {self.messages}/{third}", None, (2, 2, "two")),
                    (self.bob, f"PATCH {self.messages}/{second}", {"text": "2"}, (2, 1, "2")),
                    (self.ada, f"DELETE {self.messages}/{second}?for=me", None, (1, 1, "one")),
                    (self.bob, f"DELETE {self.messages}/{first}", None, (0, 0, None))):
                self.does(user.token, route, body)
                push = self.update(phone, *expected)
                self.assertEqual((push["unread"], push["mentions"]), expected[:2])
            self.say("end")
            other.pushed("end")
            self.assertEqual(pushes(other, "conversations"), [])

    def test_a_row_follows_an_own_write_that_keeps_messages_unread(self) -> None:
        _, second = self.say("one", "two")
        with self.phone(row_updates=True) as phone:
            phone.ask("send", to=self.room, text="mine", unseen_from=second)
            self.update(phone, 1, 0, "mine")

    def test_a_row_follows_an_own_reaction_elsewhere_and_the_return_of_a_hidden_row(self) -> None:
        seq, = self.say("one", mentions=[self.ada.name])
        with self.phone(row_updates=True) as phone:
            self.does(self.ada.token, f"PUT {self.messages}/{seq}/reactions?reaction=yes")
            self.assertEqual(self.update(phone, 0, 0, "one")["unread"], 0)
            self.does(self.ada.token, f"PATCH conversations/{self.room}", {"hidden": True})
            self.assertEqual(self.update(phone, 0, 0, "one", hidden=True)["total"], 0)
            self.say("two")
            self.assertEqual(self.update(phone, 1, 0, "two", hidden=False)["total"], 1)

    def test_a_row_and_the_totals_follow_a_block_and_a_read_elsewhere(self) -> None:
        seq, = self.say("one", mentions=[self.ada.name])
        with self.phone(row_updates=True) as phone:
            self.does(self.ada.token, f"POST contacts/@{self.bob.name}/block")
            self.update(phone, 1, 0, "one")
            self.does(self.ada.token, f"PUT conversations/{self.room}/read", {"seq": seq})
            self.assertEqual(self.update(phone, 0, 0, "one")["unread"], 0)

    def test_a_row_follows_the_end_and_the_start_of_a_membership(self) -> None:
        with self.phone(row_updates=True, auto_ack=True) as phone:
            self.does(self.key, f"DELETE rooms/{self.room}/members/{self.ada.id}")
            self.update(phone, 0, 0, None, last_seq=2)
            self.does(self.key, f"POST rooms/{self.room}/members", {"members": [self.ada.id]})
            self.update(phone, 0, 0, None, first_seq=3, last_seq=0)

    def test_a_resting_conversation_is_updated_with_the_totals_of_the_whole_list(self) -> None:
        _, second, third = self.say("one", "two", "three")
        self.fill_list()
        for user, target, unread, text in ((self.bob, third, 2, "two"),
                                           (self.ada, f"{second}?for=me", 1, "one")):
            self.rest()
            with self.phone(row_updates=True) as phone:
                self.does(user.token, f"DELETE {self.messages}/{target}")
                push = self.update(phone, unread, 0, text)
                self.assertEqual((len(push["conversations"]), push["total"], push["unread"]),
                                 (1, ROOMS, ROOMS - 1 + unread))


class Timers(Pair):
    def setUp(self) -> None:
        self.node = node = self.enterContext(DevNode(setup=""))
        self.key = node.about["api_key"]
        super().setUp()

    def test_a_row_follows_an_expiry_in_a_resting_conversation(self) -> None:
        self.say("stays")
        self.does(self.key, f"PATCH conversations/{self.room}/disappearing", {"seconds": 600})
        self.say("goes")
        self.fill_list()
        self.rest()
        with self.phone(row_updates=True) as phone:
            self.operate("POST dev/clock", {"seconds": 601})
            self.assertEqual(self.update(phone, 1, 0, "stays")["unread"], ROOMS)

    def test_a_row_follows_retention(self) -> None:
        self.does(self.key, f"PATCH rooms/{self.room}", {"keep": {"seconds": 7200}})
        self.say("one", "two", mentions=[self.ada.name])
        self.operate("POST dev/clock", {"seconds": 6000})
        kept, = self.say("three")
        with self.phone(row_updates=True) as phone:
            self.operate("POST dev/clock", {"seconds": 6000})
            self.update(phone, 1, 0, "three")
        self.assertEqual(self.row()["kept_from"], kept)

    def test_reading_a_deleted_message_keeps_those_behind_a_recalled_one_unread(self) -> None:
        self.does(self.key, f"PATCH rooms/{self.room}", {"keep": {"messages": 2}})
        deleted, _, recalled, _ = self.say("one", "two", "three", "four")
        self.does(self.bob.token, f"DELETE {self.messages}/{recalled}")
        self.operate("POST dev/clock", {"seconds": 60})
        wait_for(lambda: self.row().get("kept_from") == recalled)
        self.does(self.ada.token, f"PUT conversations/{self.room}/read", {"seq": deleted})
        self.assertEqual(summary(self.row()), (1, 0, "four"))

    def test_the_totals_follow_the_end_of_a_mute(self) -> None:
        self.say("one")
        self.does(self.ada.token, f"PATCH conversations/{self.room}",
                  {"muted_until": (int(time.time()) + 600) * 1_000_000})
        with self.phone(row_updates=True) as phone:
            self.operate("POST dev/clock", {"seconds": 601})
            push = self.update(phone, 1, 0, "one")
            self.assertEqual((push["unread"], push["muted_unread"]), (1, 0))

    def test_a_scheduled_first_message_shows_its_recipient_no_chat(self) -> None:
        def kinds() -> list[str]:
            return [x["kind"] for x in
                    self.does(self.bob.token, "GET conversations?which=all")["conversations"]]
        self.does(self.ada.token, f"POST conversations/@{self.bob.name}/scheduled",
                  {"at": (int(time.time()) + 600) * 1_000_000, "text": "later"})
        wait_for(lambda: len(self.does(self.ada.token, "GET conversations")["conversations"]) == 2)
        self.assertNotIn("direct", kinds())
        self.does(self.ada.token, f"POST conversations/@{self.bob.name}/messages", {"text": "now"})
        wait_for(lambda: "direct" in kinds())

    def test_an_empty_chat_is_announced_once(self) -> None:
        with self.phone() as phone:
            self.does(self.ada.token, f"POST conversations/@{self.bob.name}/scheduled",
                      {"at": (int(time.time()) + 600) * 1_000_000, "text": "later"})
            for _ in range(3):
                phone.ask("conversations", with_cursor=True)
            self.assertEqual([x["kind"] for x in pushes(phone, "conversation")].count("direct"), 1)

    def test_a_scheduled_message_reads_nothing(self) -> None:
        self.say("before")
        self.does(self.ada.token, f"POST conversations/{self.room}/scheduled",
                  {"at": (int(time.time()) + 600) * 1_000_000, "text": "later"})
        self.say("after", mentions=[self.ada.name])
        self.operate("POST dev/clock", {"seconds": 601})
        self.assertTrue(self.history(self.ada.token, self.room)[-1]["keeps_unread"])
        self.assertEqual(summary(self.row()), (2, 1, "later"))


class LateJoiner(Pair, App):
    """Ada joins after Bob's message, and he then edits it."""

    def texts_of_the_edit(self, history: str) -> list[str | None]:
        """Returns what Ada gets online, after being offline, in history, and as the last record."""
        room = self.managed_room(self.bob, history=history)
        seq = self.send(self.bob.token, room, "door code 4711, tpyo")
        with self.phone(laptop := self.add_device()):
            pass
        self.does(self.key, f"POST rooms/{room}/members", {"members": [self.ada.id]})

        def is_edit(frame: Any) -> bool:
            x = frame.get("message", {})
            return (x.get("conversation"), x.get("seq")) == (room, seq + 2)
        with self.phone() as phone:
            self.does(self.bob.token, f"PATCH conversations/{room}/messages/{seq}",
                      {"text": "door code 4711"})
            online = phone.frame(is_edit)["message"]
        with self.phone(laptop) as stream:
            offline = stream.frame(is_edit)["message"]
        records = (online, offline, self.history(self.ada.token, room)[-1],
                   self.listed(self.ada.token)[room]["last"])
        return [x.get("text") for x in records]

    def test_an_edit_does_not_reveal_an_earlier_message(self) -> None:
        self.assertEqual(self.texts_of_the_edit("joined"), [None] * 4)

    def test_shared_history_includes_the_edit(self) -> None:
        self.assertEqual(self.texts_of_the_edit("shared"), ["door code 4711"] * 4)


class Backlog(Pair, App):
    def test_only_a_backlog_above_the_limit_is_skipped(self) -> None:
        short, other = self.fill_list()[0], self.add_device()
        with self.phone(other):
            pass
        self.rest()
        seqs = self.say(*"abcdef")
        for text in "vwxyz":
            self.send(self.bob.token, short, text)
        with self.phone(max_backlog=5) as phone:
            phone.pushed("z")
            self.assertCountEqual([x["text"] for x in phone.pushed("f")], "fvwxyz")
            skip, = (x for x in pushes(phone, "conversation") if x.get("skipped"))
            self.assertEqual((skip["conversation"], skip["next"]), (self.room, seqs[-1]))
            last = phone.frame(lambda x: x.get("message", {}).get("text") == "f")
            self.assertLess(phone.frames.index({"conversation": skip}), phone.frames.index(last))
            self.acknowledge(phone)
        self.assertEqual(self.row()["unread"], 6)
        self.say("g")
        for device, expected in (self.device, "g"), (other, "abcdefg"):
            with self.phone(device) as phone:
                self.assertEqual([x["text"] for x in phone.pushed("g")
                                  if x["conversation"] == self.room], list(expected))


class Folded(Pair, App):
    def pages(self, query: str) -> list[list[int]]:
        route = f"GET {self.messages}?folded=true&{query}"
        pages = [self.does(self.ada.token, route)]
        while "next" in pages[-1]:
            pages.append(self.does(self.ada.token, f"{route}&page={pages[-1]['next']}"))
        return [[x["seq"] for x in page["messages"]] for page in pages]

    def test_pages_count_messages_and_events_in_both_directions(self) -> None:
        a, b, c = self.say(*"abc")
        for method in ("PUT", "DELETE") * 105:
            self.does(self.ada.token, f"{method} {self.messages}/{a}/reactions?reaction=maybe")
        d, e, f = self.say(*"def")
        for user, reaction in (self.ada, "yes"), (self.bob, "yes"), (self.bob, "no"):
            self.does(user.token, f"PUT {self.messages}/{a}/reactions?reaction={reaction}")
        for seq in b, e:
            self.does(self.bob.token, f"PATCH {self.messages}/{seq}", {"text": "edited"})
        self.does(self.bob.token, f"DELETE {self.messages}/{e}")
        self.assertEqual(self.pages("limit=2"), [[e, f], [c, d], [a, b], [1]])
        self.assertEqual(self.pages("limit=3&after=0"), [[1, a, b], [c, d, e], [f]])
        for user, own in (self.ada, ["yes"]), (self.bob, ["no", "yes"]):
            page = self.history(user.token, self.room, "folded=true")
            self.assertEqual([x.get("text", x["type"]) for x in page],
                             ["event", "a", "edited", "c", "d", "tombstone", "f"])
            self.assertEqual(page[1]["reactions"], {"yes": 2, "no": 1})
            self.assertCountEqual(page[1]["own_reactions"], own)
            said = self.stream(user.token).ask("history", conversation=self.room, folded=True,
                                               back=True, limit=6)["history"]
            self.assertEqual((said["messages"], said["more"]), (page[1:], True))

    def test_asides_and_replies_that_are_only_in_their_thread_are_left_out(self) -> None:
        self.does(add_key(self.node, "configure"), "PUT room-types/team", {"threads_apart": True})
        self.does(self.key, f"PATCH rooms/{self.room}", {"type": "team"})
        root, = self.say("root")
        both, = self.say("both", thread=root, also_in_room=True)
        _, recalled = self.say("apart", "recalled", thread=root)
        self.does(self.bob.token, f"DELETE {self.messages}/{recalled}")
        self.does(self.key, f"PUT {self.messages}/{root}/annotations/note", {"data": {"a": 1}})
        self.assertEqual(self.pages("limit=2")[0], [root, both])
        self.assertEqual(summary(self.row()), (2, 0, "both"))


class UnseenFrom(Pair, App):
    def test_each_kind_of_write_reads_only_what_its_author_saw_also_after_a_kill(self) -> None:
        seqs = self.say(*"abcdef", mentions=[self.ada.name])
        own = f"{self.messages}/{self.send(self.ada.token, self.room, 'mine', unseen_from=1)}"
        self.assertEqual(summary(self.row()), (6, 6, "mine"))
        for seen, (route, body) in enumerate((
                (f"POST {self.messages}", {"text": "last", "unseen_from": seqs[1]}),
                (f"PATCH {own}", {"text": "edited", "unseen_from": seqs[2]}),
                (f"PUT {own}/reactions?reaction=yes&unseen_from={seqs[3]}", None),
                (f"DELETE {own}/reactions?reaction=yes&unseen_from={seqs[4]}", None),
                (f"DELETE {own}?unseen_from={seqs[5]}", None)), 1):
            self.does(self.ada.token, route, body)
            self.restart()
            row = self.row()
            self.assertEqual((row["read"], *summary(row)),
                             (seqs[seen] - 1, 6 - seen, 6 - seen, "last"), route)
            self.assertTrue(self.history(self.ada.token, self.room)[-1]["keeps_unread"])

    def test_a_write_reads_all_without_the_field_or_if_nothing_was_unseen(self) -> None:
        for has_field in False, True:
            seq = self.say("one", "two")[-1] + 1
            more = {"unseen_from": seq} if has_field else {}
            self.send(self.ada.token, self.room, "mine", **more)
            self.assertEqual((self.row()["read"], self.row()["unread"]), (seq, 0))
            self.assertNotIn("keeps_unread", self.history(self.ada.token, self.room)[-1])

    def test_a_socket_reads_the_same_and_never_backwards(self) -> None:
        first, second, _ = self.say(*"abc")
        with self.phone() as phone:
            self.assertIn("sent", phone.ask("revise", conversation=self.room, target=first,
                                            change="react", reaction="yes", unseen_from=second))
            self.assertIn("sent", phone.ask("send", to=self.room, text="mine", unseen_from=1))
            self.assertEqual((self.row()["read"], *summary(self.row())), (first, 2, 0, "mine"))


class Resting(Pair, App):
    def setUp(self) -> None:
        super().setUp()
        self.rooms = self.fill_list()
        self.rest()

    def test_a_new_device_gets_all_that_came_after_its_first_login_and_nothing_else(self) -> None:
        laptop = self.add_device()
        self.send(self.bob.token, self.rooms[1], "before the login")
        with self.phone(laptop) as stream:
            self.send(self.bob.token, self.rooms[0], "online")
            self.assertEqual([x["text"] for x in stream.pushed("online")], ["online"])
            self.acknowledge(stream)
        self.wait_for_rests(self.ada.name)
        for texts in "abc", "def":
            for room, text in zip(self.rooms, texts):
                self.send(self.bob.token, room, text)
            with self.phone() as phone:
                for text in texts:
                    phone.pushed(text)
                self.acknowledge(phone)
            self.wait_for_rests(self.ada.name)
        self.restart()
        with self.phone(laptop) as stream:
            for text in "def":
                stream.pushed(text)
            self.send(self.bob.token, self.rooms[3], "g")
            self.assertCountEqual([x["text"] for x in stream.pushed("g")], "abcdefg")

    def test_a_recalled_message_does_not_count_after_a_block_has_ended(self) -> None:
        to_ada = f"conversations/@{self.ada.name}/messages"
        sent = [self.does(self.bob.token, f"POST {to_ada}", {"text": x}) for x in "ab"][-1]
        self.does(self.bob.token, f"DELETE {to_ada}/{sent['seq']}")
        with self.phone() as phone:
            self.does(self.ada.token, f"POST contacts/@{self.bob.name}/block")
            self.acknowledge(phone)
        self.wait_for_rests(self.ada.name, ROOMS + 1)
        self.does(self.ada.token, f"POST contacts/@{self.bob.name}/unblock")
        row = wait_for(lambda: [x for x in self.listed(self.ada.token).values()
                                if x["kind"] == "direct" and not x["last_seq"]])[0]
        self.assertEqual(row["unread"], 1)

    def test_a_search_finds_messages_of_resting_conversations(self) -> None:
        self.send(self.bob.token, self.rooms[0], "not so old")
        for _ in range(2):
            found = self.does(self.ada.token, "POST search", {"text": "old"})["messages"]
            self.assertEqual([x["conversation"] for x in found], [self.rooms[0], *self.rooms[::-1]])
            self.restart()

    def test_a_closed_account_leaves_resting_rooms_and_the_rows_of_others(self) -> None:
        chat = self.does(self.bob.token, f"POST conversations/@{self.ada.name}/messages",
                         {"text": "direct"})["conversation"]
        for user in self.ada, self.bob:
            self.assertIn(chat, self.listed(user.token))
            with Stream(self.node) as stream:
                stream.ask("login", name=user.name, token=user.token.split("~")[1])
                stream.ask("conversations")
            self.wait_for_rests(user.name, ROOMS + 1)
        self.does(self.key, f"DELETE users/{self.bob.id}")
        for room in self.room, *self.rooms:
            wait_for(lambda x=room: list(self.roles(x)) == [self.ada.name])
        for conversation in chat, *self.rooms:
            wait_for(lambda x=conversation: not self.texts(self.ada.token, x))
        page = self.does(self.ada.token, "GET conversations?previews=true")
        self.assertEqual({summary(x) for x in page["conversations"]}, {(0, 0, None)})
        self.assertEqual(page["unread"], 0)


class Tenants(App):
    def test_an_unbound_service_lists_and_counts_only_the_rooms_of_one_tenant(self) -> None:
        rooms: dict[str, list[str]] = {"north": [], "south": []}
        for tenant in rooms:
            self.does(self.key, "PUT users/id:ada", {}, Parley_Tenant=tenant)
        for tenant in ("north", "south", "north") * 7:
            room = self.does(self.service, "POST rooms", {"title": "desk", "members": ["id:ada"]},
                             Parley_Tenant=tenant)["room"]
            self.does(self.key, f"PATCH rooms/{room}", {"tags": ["open"]}, Parley_Tenant=tenant)
            self.does(self.key, f"POST conversations/{room}/messages", {"text": tenant},
                      Parley_Tenant=tenant, Parley_As="id:ada")
            rooms[tenant].insert(0, room)
        for tenant, own in rooms.items():
            wait_for(lambda x=tenant, y=own: self.pages(x, "tag=open")[0]["total"] == len(y))
        wait_for(lambda: all(self.pages(x, "which=shown") for x in rooms)
                 and self.node.ctl("inspect", "user", "service")["resting"] >= 14, backs_off=True)
        for _ in range(2):
            for tenant, own in rooms.items():
                for query in "which=shown", "which=all", "tag=open", "unread=true", "title=desk":
                    pages = self.pages(tenant, query)
                    rows = [x for page in pages for x in page["conversations"]]
                    self.assertEqual(
                        [(x["conversation"], summary(x)) for x in rows],
                        [(x, (1, 0, tenant)) for x in (sorted(own) if "all" in query else own)])
                    self.assertEqual(pages[0]["total"], len(own), query)
                    if query != "which=all":
                        self.assertEqual(pages[0]["unread"], len(own), query)
            page = self.does(self.service, "GET conversations")
            self.assertEqual((page["conversations"], page["total"], page["unread"]), ([], 0, 0))
            self.node.kill()
            self.node.start()

    def pages(self, tenant: str, query: str) -> list[Any]:
        route = f"GET conversations?previews=true&limit=5&{query}"
        pages = [self.does(self.service, route, Parley_Tenant=tenant)]
        while "next" in pages[-1]:
            pages.append(self.does(self.service, f"{route}&page={pages[-1]['next']}",
                                   Parley_Tenant=tenant))
        return pages


if __name__ == "__main__":
    unittest.main()
