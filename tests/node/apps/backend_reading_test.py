#!/usr/bin/env python3
"""What backends and new members read of the time in which they were not in a conversation."""
import os
import pathlib
import secrets
import tempfile
import unittest

from app_backend import App, Requests, User, add_key, unique
from http_node import Node
from webhook_receiver import wait_for


class Reading(App):
    def logged(self, key: str, count: int) -> list[str]:
        """Returns the key's lines in reads.log without their times, once there are so many."""
        def lines() -> list[str]:
            text = pathlib.Path(self.node.place.name, "data/reads.log").read_text(encoding="utf-8")
            return [x.partition(" ")[2] for x in text.splitlines() if x.endswith(f" key={key}")]
        wait_for(lambda: len(lines()) >= count)
        return lines()

    def test_a_key_that_issues_a_device_token_is_logged(self) -> None:
        ada, key = self.user(), add_key(self.node, "users", "act", name="devices")
        self.does(key, f"POST users/{ada.id}/sessions", {})
        self.assertIn(f"event=act-for user={ada.name} by=shop", self.logged("devices", 1)[0])

    def test_the_scope_reads_rooms_and_direct_chats_and_moves_no_cursor(self) -> None:
        ada, bob, key = self.user(), self.user(), add_key(self.node, "read")
        chat = self.does(ada.token, f"POST conversations/@{bob.name}/messages",
                         {"text": "first"})["conversation"]
        room = self.room_of(ada, bob)
        self.send(ada.token, room, "first")
        for where in (room, chat):
            at = f"conversations/{where}/messages"
            seq = self.send(ada.token, where, "draft")
            self.does(ada.token, f"PATCH {at}/{seq}", {"text": "final"})
            file = self.send_file(ada.token, where, b"bytes")
            self.assertEqual(self.texts(key, where), ["first", "final", None])
            found = self.does(key, f"POST conversations/{where}/search", {"text": "final"})
            self.assertEqual([x["seq"] for x in found["messages"]], [seq])
            self.assertEqual(self.does(key, f"GET {at}/{seq}/versions"),
                             self.does(bob.token, f"GET {at}/{seq}/versions"))
            self.assertEqual(self.does(key, f"GET {at}/{file}/file"), b"bytes")
            self.assertNotIn("url", self.history(key, where)[-1]["file"])
            self.assertIn("url", self.history(bob.token, where)[-1]["file"])
            self.assertEqual(self.does(ada.token, f"GET {at}/{seq}/readers")["read"], 0)
            wait_for(lambda x=where: self.listed(bob.token).get(x, {}).get("unread") == 3)

    def test_a_backend_reads_no_recalled_text(self) -> None:
        ada = self.user()
        room = self.managed_room(ada)
        at = f"conversations/{room}/messages/{self.send(ada.token, room, 'regret')}"
        self.assertEqual(self.texts(self.key, room), ["regret"])
        self.does(ada.token, f"DELETE {at}")
        self.assertNotIn("regret", repr([self.history(self.key, room),
                                         self.ask(self.key, f"GET {at}/versions")]))

    def test_a_conversation_that_does_not_exist_is_unknown(self) -> None:
        for where in ("key:none", "0" * 31 + "1"):
            self.refused("unknown_conversation", self.key, f"GET conversations/{where}/messages")
            self.refused("unknown_conversation", self.key, f"POST conversations/{where}/search",
                         {"text": "word"})

    def test_each_kind_of_read_is_logged_once_for_a_key_and_a_conversation(self) -> None:
        ada, rooms = self.user(), []
        keys = {x: add_key(self.node, "read", "rooms", name=x) for x in ("one", "two")}
        for route, body in (("GET conversations/{}/messages", None),
                            ("POST conversations/{}/search", {"text": "word"}),
                            ("GET conversations/{}/messages/2/versions", None),
                            ("GET conversations/{}/messages/2/file", None),
                            ("PATCH rooms/{}", {"history": "all"})):
            rooms.append(self.managed_room(ada))
            self.send_file(ada.token, rooms[-1], b"bytes")
            for key in (*keys.values(), *keys.values()):
                self.does(key, route.format(rooms[-1]), body)
        for name in keys:
            self.assertEqual(self.logged(name, 5),
                             [f"event=read conversation={x} by=shop key={name}" for x in rooms])

    def test_acting_for_a_user_is_logged_once_and_managing_is_not(self) -> None:
        ada, bob, name = self.user(), self.user(), unique("acts")
        key = add_key(self.node, "act", "rooms", "read", name=name)
        room = self.managed_room(ada)
        self.does(key, f"PATCH rooms/{room}", {"history": "shared"})
        self.does(key, f"GET rooms/{room}/members")
        for user in (ada.id, ada.name, bob.id):
            self.does(key, "GET conversations", Parley_As=user)
        self.assertEqual(self.logged(name, 2),
                         [f"event=act-for user={x.name} by=shop key={name}" for x in (ada, bob)])

    def test_a_key_that_acts_without_the_scope_act_reads_nothing(self) -> None:
        ada = self.user()
        room = self.room_of(ada)
        self.refused("forbidden", add_key(self.node, "rooms", "read"),
                     f"GET conversations/{room}/messages", Parley_As=ada.id)


class LogOfReads(Requests):
    def test_old_lines_expire(self) -> None:
        self.node = self.enterContext(Node("--audit-days", "1"))
        self.key = add_key(self.node, "rooms", "read")
        room, log = self.managed_room(), pathlib.Path(self.node.place.name, "data/reads.log")
        self.history(self.key, room)
        line = wait_for(log.read_bytes)
        self.node.kill()
        log.write_bytes(b"time=2020" + line[len("time=2020"):] + line)
        self.node.start()
        wait_for(lambda: log.read_bytes() == line)

    def test_an_encrypted_node_writes_reads_to_its_own_log(self) -> None:
        place = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="parley-key-")))
        (place / "key").write_text(secrets.token_hex(32), encoding="utf-8")
        os.chmod(place / "key", 0o600)
        self.node = self.enterContext(Node("--data-key", str(place / "key"),
                                           "--log-file", str(place / "log")))
        self.key = add_key(self.node, "rooms", "read", name="reader")
        room = self.managed_room()
        self.history(self.key, room)
        wait_for(lambda: f"event=read conversation={room} by=shop key=reader"
                 in (place / "log").read_text(encoding="utf-8"))
        self.assertFalse(pathlib.Path(self.node.place.name, "data/reads.log").exists())


class SharedHistory(App):
    def setUp(self) -> None:
        self.ada, self.bob = self.user(), self.user()
        self.room = self.room_of(self.ada, access="open")
        self.at = f"conversations/{self.room}/messages"

    def write(self, text: str) -> int:
        return self.send(self.ada.token, self.room, text)

    def share(self, how: str, token: str = "") -> None:
        self.does(token or self.ada.token, f"PATCH rooms/{self.room}", {"history": how})

    def join(self, user: User) -> None:
        self.does(user.token, f"PUT rooms/{self.room}/members/me")

    def found(self, user: User, text: str) -> list[int]:
        page = self.does(user.token, f"POST conversations/{self.room}/search", {"text": text})
        return sorted(x["seq"] for x in page["messages"])

    def test_shared_begins_now_all_opens_the_past_and_joined_ends_both(self) -> None:
        def state() -> tuple[list[str], set[str | None]]:
            return self.texts(self.bob.token, self.room), {
                self.does(self.bob.token, f"GET rooms/{self.room}{x}").get("history")
                for x in ("", "/members")}
        self.write("private")
        self.share("shared")
        self.write("shared")
        self.share("shared")
        self.join(self.bob)
        self.write("own")
        self.assertEqual(state(), (["shared", "own"], {"shared"}))
        for how in ("all", "all", "shared"):
            self.share(how, self.key)
            self.assertEqual(state(), (["private", "shared", "own"], {"shared"}))
        for _ in range(2):
            self.share("joined")
            self.assertEqual(state(), (["own"], {None}))
        self.assertEqual(self.events(self.ada.token, self.room),
                         ["created", "history_shared", "joined", "past_shared", "history_closed"])
        self.share("shared")
        self.assertEqual(state(), (["own"], {"shared"}))

    def test_a_room_that_is_created_so_shares_everything(self) -> None:
        self.room = self.room_of(self.ada, access="open", history="shared")
        self.write("early")
        self.join(self.bob)
        self.assertEqual(self.texts(self.bob.token, self.room), ["early"])
        self.assertEqual(self.events(self.bob.token, self.room), ["created", "joined"])

    def test_the_owner_shares_but_only_a_reading_backend_shares_the_past(self) -> None:
        self.join(self.bob)
        self.does(self.ada.token, f"PATCH rooms/{self.room}/members/@{self.bob.name}",
                  {"role": "admin"})
        patch = f"PATCH rooms/{self.room}"
        self.refused("forbidden", self.bob.token, patch, {"history": "shared"})
        self.refused("forbidden", self.ada.token, patch, {"history": "all"})
        self.refused("forbidden", self.key, patch, {"history": "all"}, Parley_As=self.ada.id)
        self.refused("malformed", self.ada.token, patch, {"history": "some"})
        self.assertNotIn("history", self.does(self.key, f"GET rooms/{self.room}"))

    def test_a_direct_chat_shares_nothing(self) -> None:
        chat = self.does(self.ada.token, f"POST conversations/@{self.bob.name}/messages",
                         {"text": "hi"})["conversation"]
        self.refused("forbidden", self.ada.token, f"PATCH rooms/{chat}", {"history": "shared"})

    def test_every_request_reaches_the_shared_part_and_nothing_before(self) -> None:
        def statuses(text: int, file: int) -> list[int]:
            return [self.ask(self.bob.token, route, body).status for route, body in (
                (f"GET {self.at}/{text}/versions", None), (f"GET {self.at}/{file}/file", None),
                (f"POST {self.at}", {"text": "so", "reply_to": text}),
                (f"PUT {self.at}/{text}/reactions?reaction=yes", None),
                ("POST reports", {"conversation": self.room, "seqs": [text], "reason": "spam"}))]
        before = self.write("word"), self.send_file(self.ada.token, self.room, b"before")
        self.share("shared")
        after = self.write("word"), self.send_file(self.ada.token, self.room, b"after")
        self.join(self.bob)
        self.assertEqual(self.found(self.bob, "word"), [after[0]])
        self.assertEqual(statuses(*before), [404] * 5)
        self.assertEqual(statuses(*after), [200, 200, 201, 204, 204])
        url = next(x["file"]["url"] for x in self.history(self.bob.token, self.room) if "file" in x)
        self.assertEqual(self.node.ask("GET", url).bytes, b"after")
        self.share("joined")
        self.assertEqual((self.found(self.bob, "word"), statuses(*after)), ([], [404] * 5))
        self.assertEqual(self.node.ask("GET", url).status, 404)

    def test_a_newcomer_sees_edits_reactions_and_recalls(self) -> None:
        self.share("shared")
        edited, recalled = self.write("draft"), self.write("regret")
        self.does(self.ada.token, f"PATCH {self.at}/{edited}", {"text": "final"})
        self.does(self.ada.token, f"PUT {self.at}/{edited}/reactions?reaction=yes")
        self.does(self.ada.token, f"DELETE {self.at}/{recalled}")
        self.join(self.bob)
        seen = {x["seq"]: x for x in self.history(self.bob.token, self.room)}
        self.assertEqual(seen[edited]["text"], "final")
        self.assertEqual(list(seen[edited]["reactions"]), ["yes"])
        self.assertEqual(seen[recalled]["type"], "tombstone")

    def test_an_edit_in_the_shared_part_shows_no_older_text(self) -> None:
        seq = self.write("private")
        self.share("shared")
        self.does(self.ada.token, f"PATCH {self.at}/{seq}", {"text": "mended"})
        self.join(self.bob)
        self.assertNotIn("private", repr(self.history(self.bob.token, self.room)))
        self.assertEqual(self.texts(self.bob.token, self.room), [])

    def test_history_has_the_shared_part_by_default_only_over_http(self) -> None:
        self.share("shared")
        self.write("shared")
        self.join(self.bob)
        self.write("own")
        for query, texts in (("shared=false", ["own"]), ("shared=true", ["shared", "own"])):
            self.assertEqual(self.texts(self.bob.token, self.room, query), texts)
        stream = self.stream(self.bob.token)
        for fields, texts in (({}, ["own"]), ({"shared": True}, ["shared", "own"])):
            page = stream.ask("history", conversation=self.room, **fields)["history"]
            self.assertEqual([x["text"] for x in page["messages"] if x["type"] == "message"], texts)

    def test_pages_go_through_the_shared_part(self) -> None:
        self.write("private")
        self.share("shared")
        first = self.write("shared") - 1
        self.join(self.bob)
        last = self.write("own")
        for query, begin in (("limit=1", first), ("limit=1&shared=false", last - 1)):
            self.assertEqual([x["seq"] for x in self.history(self.bob.token, self.room, query)],
                             list(range(begin, last + 1)))

    def test_delivery_counts_and_readers_begin_at_joining(self) -> None:
        self.share("shared")
        early = self.send(self.ada.token, self.room, "early", mentions=[self.bob.name])
        self.join(self.bob)
        late = self.write("late")
        entry = wait_for(lambda: (x := self.listed(self.bob.token).get(self.room))
                         and x["head"] == late and x)
        self.assertEqual((entry["unread"], entry.get("mentions", 0)), (1, 0))
        pushed = self.stream(self.bob.token).pushed("late")
        self.assertEqual([x["text"] for x in pushed if x["type"] == "message"], ["late"])
        self.assertEqual([self.does(self.ada.token, f"GET {self.at}/{x}/readers")["members"]
                          for x in (early, late)], [0, 1])

    def test_a_former_member_keeps_only_the_stays(self) -> None:
        self.share("shared")
        shared = self.write("shared")
        for route in ("DELETE rooms/{}/members/me", "DELETE rooms/{}/members/@{}",
                      "PUT rooms/{}/bans/@{}"):
            with self.subTest(route):
                user = self.user()
                self.join(user)
                self.write("own")
                self.assertEqual(self.found(user, "shared"), [shared])
                self.does(user.token if route.endswith("me") else self.ada.token,
                          route.format(self.room, user.name))
                self.write("later")
                self.assertEqual(self.texts(user.token, self.room), ["own"])
                self.assertEqual(self.found(user, "shared"), [])
                self.refused("unknown_message", user.token, f"GET {self.at}/{shared}/versions")

    def test_a_member_who_returns_reads_both_stays_and_the_shared_part(self) -> None:
        self.join(self.bob)
        self.write("first stay")
        self.does(self.bob.token, f"DELETE rooms/{self.room}/members/me")
        self.write("gap")
        self.share("shared")
        self.write("shared")
        self.join(self.bob)
        self.assertEqual(self.texts(self.bob.token, self.room), ["first stay", "shared"])

    def test_a_stranger_reads_nothing(self) -> None:
        self.share("all", self.key)
        self.assertEqual(self.ask(self.bob.token, f"GET {self.at}").status, 404)


if __name__ == "__main__":
    unittest.main()
