#!/usr/bin/env python3
"""Attachments, threads, pins, @all and marks over HTTP and JSON, in events and in transfers."""
import hashlib
import secrets
import unittest
import urllib.parse
from typing import Any

from app_backend import App, Requests, Stream, User
from transfer_tools import Transfers, direct, member, message, room, user
from webhook_receiver import wait_for


class Albums(Requests):
    def upload(self, who: User, content: bytes, **fields: Any) -> Any:
        return {**self.does(who.token, "POST files", content), **fields}

    def album(self, who: User) -> tuple[list[Any], list[bytes]]:
        """Returns ten attachments, and their contents with that of the last one's thumbnail."""
        contents = [secrets.token_bytes(100 + i) for i in range(9)]
        contents += [contents[0], secrets.token_bytes(50)]
        files = [self.upload(who, x, name="a.png", type="image/png") for x in contents[:10]]
        files[1] |= {"type": "audio/ogg", "duration_ms": 6200, "waveform": "00ff80"}
        files[9]["thumbnail"] = self.upload(who, contents[10], type="image/webp")
        return files, contents

    def downloads(self, who: User, conversation: str, seq: int) -> list[bytes]:
        path = f"GET conversations/{conversation}/messages/{seq}/file"
        queries = [f"index={i}" for i in range(10)] + ["index=9&thumbnail=true"]
        return [self.does(who.token, f"{path}?{x}") for x in queries]


class Attachments(App, Albums):
    options = ("--file-grace", "2")

    def setUp(self) -> None:
        self.ada, self.bob = self.user(), self.user()
        self.room = self.room_of(self.ada, self.bob)
        self.files, self.contents = self.album(self.ada)
        self.seq = self.send(self.ada.token, self.room, "The scratch", attachments=self.files)

    def is_kept(self, content: bytes) -> bool:
        """While the user has the file, the same hash with another size is a conflict."""
        path = f"PUT files/{hashlib.sha256(content).hexdigest()}?size=1"
        return self.ask(self.ada.token, path, b"").status == 422

    def test_ten_attachments_outlive_the_grace_period_and_a_recall_frees_them(self) -> None:
        self.upload(self.ada, b"named by nothing")
        wait_for(lambda: not self.is_kept(b"named by nothing"))
        self.assertEqual(self.downloads(self.bob, self.room, self.seq), self.contents)
        self.does(self.ada.token, f"DELETE conversations/{self.room}/messages/{self.seq}")
        wait_for(lambda: not any(map(self.is_kept, self.contents)))

    def test_banning_the_last_thumbnail_recalls_the_message(self) -> None:
        self.operate("POST erasures", {"file": self.files[9]["thumbnail"]["sha256"]})
        wait_for(lambda: not self.texts(self.bob.token, self.room))

    def test_history_has_the_senders_text_and_links_that_need_no_token(self) -> None:
        self.does(self.ada.token, f"PATCH conversations/{self.room}/messages/{self.seq}",
                  {"text": "The dent"})
        shown, = (x for x in self.history(self.bob.token, self.room) if x["seq"] == self.seq)
        self.assertEqual(shown["text"], "The dent")
        voice, last = shown["attachments"][1], shown["attachments"][9]
        self.assertEqual((voice["duration_ms"], voice["waveform"]), (6200, "00ff80"))
        for linked, content in ((voice, self.contents[1]), (last["thumbnail"], self.contents[10])):
            url = urllib.parse.urlsplit(linked["url"])
            self.assertEqual(self.node.ask("GET", f"{url.path}?{url.query}").bytes, content)

    def test_a_stream_has_the_line_for_released_clients_unless_it_names_rich(self) -> None:
        for features, text in (([], "The scratch\n[+10 files]"), (["rich"], "The scratch")):
            stream = self.enterContext(Stream(self.node))
            stream.ask("hello", version=1, features=features)
            stream.ask("login", name=self.bob.name, token=self.bob.token.split("~")[1])
            page = stream.ask("history", conversation=self.room, **{"from": self.seq})
            shown, = page["history"]["messages"]
            self.assertEqual((shown["text"], len(shown["attachments"])), (text, 10))

    def test_a_kept_attachment_can_be_sent_on(self) -> None:
        route = f"POST conversations/{self.room}/messages"
        self.refused("unknown_file", self.bob.token, route, {"attachments": self.files[8:]})
        for query in ("index=8", "index=9", "index=9&thumbnail=true"):
            self.does(self.bob.token, f"{route}/{self.seq}/file/keep?{query}")
        self.does(self.bob.token, route, {"attachments": self.files[8:]})

    def test_limits_are_refused_with_their_numbers(self) -> None:
        one = self.files[0]
        large = self.upload(self.ada, bytes(256 * 1024 + 1))
        for number, files in (("10", [one] * 11), ("262144", [one | {"thumbnail": large}]),
                              ("64", [one | {"waveform": "00" * 65}])):
            said = self.ask(self.ada.token, f"POST conversations/{self.room}/messages",
                            {"text": "words", "attachments": files})
            self.assertIn(number, said.json["title"])


class Conversations(App, Albums):
    def setUp(self) -> None:
        self.ada, self.bob = self.user(), self.user()
        self.room = self.room_of(self.ada, self.bob)
        self.path = f"conversations/{self.room}"
        self.root = self.send(self.ada.token, self.room, "lunch?")

    def test_a_thread_is_counted_read_and_followed_on_all_devices(self) -> None:
        first = self.send(self.bob.token, self.room, "yes", thread=self.root)
        self.send(self.bob.token, self.room, "something else")
        last = self.send(self.bob.token, self.room, "at one", thread=self.root)
        thread, = self.does(self.ada.token, f"GET {self.path}/threads")["threads"]
        self.assertEqual([thread[x] for x in ("root", "replies", "last", "unread")],
                         [self.root, 2, last, 2])
        self.assertEqual(self.texts(self.ada.token, self.room, f"thread={thread['root']}&limit=1"),
                         ["yes", "at one"])
        root, = (x for x in self.history(self.bob.token, self.room) if x["seq"] == self.root)
        self.assertEqual((root["replies"], root["last_reply"]), (2, last))
        phone = self.stream(self.ada.token)
        route = f"PUT {self.path}/threads/{thread['root']}"
        self.assertEqual(self.does(self.ada.token, route, {"read": first})["unread"], 1)
        self.assertEqual(phone.frame(lambda x: "thread" in x)["thread"]["read"], first)
        self.does(self.ada.token, route, {"following": False})
        self.assertEqual(self.does(self.ada.token, f"GET {self.path}/threads")["threads"], [])

    def test_pages_of_threads_and_reactions_lead_to_the_next(self) -> None:
        roots = [self.root, self.send(self.ada.token, self.room, "dinner?")]
        for root in roots:
            self.send(self.bob.token, self.room, "yes", thread=root)
        for who in (self.ada, self.bob):
            self.does(who.token, f"PUT {self.path}/messages/{self.root}/reactions?reaction=ok")
        for path, listed, field, wanted in (
                ("threads", "threads", "root", roots),
                (f"messages/{self.root}/reactions", "reactions", "user",
                 [self.ada.name, self.bob.name])):
            first = self.does(self.ada.token, f"GET {self.path}/{path}?limit=1")
            second = self.does(self.ada.token, f"GET {self.path}/{path}?page={first['next']}")
            self.assertCountEqual([x[field] for x in first[listed] + second[listed]], wanted)

    def test_admins_and_backends_pin(self) -> None:
        route = f"rooms/{self.room}/pins"
        self.refused("forbidden", self.bob.token, f"PUT {route}/{self.root}")
        self.does(self.ada.token, f"PUT {route}/{self.root}")
        pinned, = self.does(self.bob.token, f"GET {route}")["messages"]
        self.does(self.ada.token, f"DELETE {route}/{pinned['seq']}")
        self.assertEqual(self.does(self.bob.token, f"GET {route}")["messages"], [])
        self.assertEqual(self.events(self.bob.token, self.room)[-2:], ["pinned", "unpinned"])
        order = self.managed_room(self.bob)
        seq = self.send(self.key, order, "read this", mention_all=True)
        self.does(self.key, f"PUT rooms/{order}/pins/{seq}")
        self.assertEqual(len(self.does(self.bob.token, f"GET rooms/{order}/pins")["messages"]), 1)
        wait_for(lambda: self.listed(self.bob.token)[order]["mentions"] == 1)

    def test_a_mark_is_pushed_to_the_users_devices(self) -> None:
        phone = self.stream(self.ada.token)
        phone.frame(lambda x: x.get("message", {}).get("seq") == self.root)
        self.does(self.ada.token, f"PATCH {self.path}", {"unread_from": self.root})
        phone.frame(lambda x: x.get("conversation", {}).get("unread_from") == self.root)
        marked, = self.does(self.ada.token, "GET conversations?unread=true")["conversations"]
        self.assertEqual(marked["conversation"], self.room)

    def test_webhooks_and_feeds_have_the_new_fields(self) -> None:
        receiver, blind = self.hook(), self.hook("--no-content")
        feed = self.feed({"events": ["message.created"], "rooms": [self.room]})
        files, _ = self.album(self.ada)
        seq = self.send(self.ada.token, self.room, "look", attachments=files, thread=self.root,
                        mention_all=True)
        self.does(self.ada.token, f"PUT rooms/{self.room}/pins/{seq}")
        pulled = self.pull(feed)[0]["events"][-1]["data"]
        for got in (receiver.next_of_type("message.created"), pulled):
            self.assertEqual([got["text"], len(got["attachments"]), got["thread"],
                              got["mention_all"]], ["look", 10, self.root, True])
        self.assertNotIn("attachments", blind.next_of_type("message.created"))
        wait_for(lambda: [x for x in receiver.events if x["data"].get("event_kind") == "pinned"
                          and x["data"]["target"] == seq])


class Moving(Transfers):
    def test_an_export_has_what_was_imported_and_imports_again(self) -> None:
        for name in ("a.png", "small.webp", "note.ogg"):
            (self.folder / name).write_bytes(name.encode())
        files = [{"path": "a.png", "thumbnail": {"path": "small.webp", "type": "image/webp"}},
                 {"path": "note.ogg", "duration_ms": 6200, "waveform": "00ff"}]
        self.new_node()
        self.imports([user("id:ada"), user("id:bob"),
                      room("order", members_mention_all=True, disappearing=3600),
                      message(1, "id:ada", "look", attachments=files, pinned=True),
                      message(2, "id:bob", "nice", thread="m1", mention_all=True),
                      member("id:ada"), member("id:bob"),
                      direct("id:ada", "id:bob"), message(3, "id:ada", "hi"),
                      member("id:ada", disappearing=60), member("id:bob")],
                     "--files", str(self.folder))
        root, reply = (x for x in self.history(self.key, "key:order") if x["type"] == "message")
        self.assertEqual((root["replies"], reply["thread"]), (1, root["seq"]))
        self.send(self.key, "key:order", "this disappears")
        (saved := self.folder / "saved").mkdir()
        lines = self.exported("--files", str(saved))
        self.assertCountEqual([x.read_text() for x in saved.iterdir()],
                              ["a.png", "small.webp", "note.ogg"])
        by_text = {x["text"]: x for x in lines if x["type"] == "message"}
        self.assertCountEqual(by_text, ["look", "nice", "hi"])
        self.assertEqual([by_text["look"]["pinned"], by_text["nice"]["mention_all"],
                          by_text["look"]["attachments"][1]["duration_ms"],
                          by_text["nice"]["thread"]], [True, True, 6200, by_text["look"]["id"]])
        self.assertCountEqual([x["disappearing"] for x in lines if "disappearing" in x], [60, 3600])
        self.new_node()
        self.imports(lines, "--files", str(saved))
        self.assert_lines(self.exported(), lines)

    def test_wrong_threads_are_refused_with_their_lines(self) -> None:
        self.new_node()
        said = self.imports([user("id:ada"), room("order"), message(1, "id:ada", "root"),
                             message(2, "id:ada", "reply", thread="m1"),
                             message(3, "id:ada", "nested", thread="m2"), member("id:ada")],
                            status=1)
        self.assertRegex(said.stderr, "5.*not a reply itself")


if __name__ == "__main__":
    unittest.main()
