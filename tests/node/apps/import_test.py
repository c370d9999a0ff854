#!/usr/bin/env python3
"""`parleyctl import` and `export` at one node."""
import hashlib
import json
import os
import re
import secrets
import socket
import subprocess
import unittest
from typing import Any

from app_backend import add_key, in_path, unique
from disk_files import files_below
from http_node import BIN, Node
from transfer_tools import (SCOPES, START, Line, Transfers, as_text, at, direct, member, message,
                            room, user)
from webhook_receiver import wait_for

ADA, BOB, EVE = "id:ada@example.org", "id:auth0|64f1", "id:eve"
PEOPLE = [user(ADA), user(BOB)]


def long_room(key: str, *senders: str, text: str = "old") -> list[Line]:
    """It takes more than 300,000 bytes to send."""
    return [*map(user, sorted(senders)), room(key),
            *(message(x, senders[x % len(senders)], f"{text} {x:100}") for x in range(1, 2001)),
            *map(member, sorted(senders))]


class OwnNode(Transfers):
    """Each test has a new node, and compares its whole export."""

    def setUp(self) -> None:
        super().setUp()
        self.new_node("--user-rate", "0")

    def file_of(self, content: bytes, **more: Any) -> Line:
        digest = hashlib.sha256(content).hexdigest()
        (self.folder / digest).write_bytes(content)
        return {"path": digest, "name": "a.bin", "size": len(content), "sha256": digest, **more}

    def test_every_field_comes_back_and_a_second_run_changes_nothing(self) -> None:
        film = secrets.token_bytes(200_000)
        lines = [
            user("cleo", confined=True, directory="acme"),
            user(ADA, display_name="Ada", avatar="https://example.org/a.png", data={"a": [1]}),
            user(BOB, locked=True),
            user(EVE, avatar="https://example.org/e.png", avatar_trusted=True),
            {**room(""), "room": "ab" * 16, "access": "by_request", "dissolved": True},
            message(1, ADA, "bye"), member(ADA, role="owner"),
            room("a", announcement="Be kind", access="open", history="shared", shared_from="m3",
                 keep={"messages": 500}, tags=["sale"], directory="acme", data={"price": 80}),
            message(1, ADA, "Sold?", reactions=[{"user": BOB, "reaction": "👍"},
                                                {"user": "cleo", "reaction": "👍"}]),
            message(2, BOB, "No", reply_to="m1", mentions=[ADA], forwarded=True, data={"x": None}),
            message(3, BOB, file=self.file_of(film, type="video/mp4", width=4, height=3,
                                              preview="00ff")),
            message(4, ADA, file=self.file_of(b"")),
            message(5, "cleo", kind="poll", body="0001"),
            message(6, "shop", location={"latitude": 1.5, "longitude": -2.25, "label": "Here"}),
            member("cleo", stays=[{"last": "m1"}, {"after": "m6"}]),
            member(ADA, role="admin", read="m2", hidden=["m1", "m5"], data={"seat": 1}),
            member(BOB, stays=[{"first": "m2"}], read="m1", muted_until="forever"),
            member(EVE, stays=[{"first": "m2", "last": "m4"}]),
            {"type": "ban", "user": EVE, "until": "2100-01-01T00:00:00.000000Z", "reason": "spam"},
            room("b", live=True), member(ADA),
            room("c", history="shared", shared_after="m1"), message(1, ADA, "before"),
            direct("cleo", "cleo"), message(1, "cleo", "note"),
            direct(ADA, BOB), message(1, ADA, "hi"), message(2, ADA, "hello?"),
            member(BOB, stays=[{"last": "m1"}], read=False),
            direct(ADA, "shop"), message(1, "shop", "Your order has shipped"),
            {"type": "block", "user": BOB, "other": ADA}]
        self.assertEqual(self.imports(lines).stdout,
                         "imported 4 users, 7 conversations, 12 messages, 2 files and 1 block\n")
        self.assert_lines(self.exported("--files", "saved"), lines)
        saved = self.folder / "saved"
        self.assertCountEqual([x.read_bytes() for x in saved.iterdir()], [film, b""])
        self.assertEqual(json.loads(self.imports(lines, "--json").stdout)["imported_before"], 7)
        self.assert_lines(self.exported(), lines)

    def test_a_move_shows_nobody_more_and_its_export_is_the_same(self) -> None:
        ada, bob, eve, gone = map(self.user, ("ada", "bob", "eve", "gone"))
        order = self.does(self.key, "PUT rooms/key:order",
                          {"title": "order", "members": [ada.name, bob.name, gone.name]})["room"]
        said = f"conversations/{order}/messages"
        first = self.send(ada.token, order, "first")
        draft = self.send(ada.token, order, "draft")
        recalled = self.send(ada.token, order, "recalled")
        self.send(gone.token, order, "of a closed account")
        self.send(bob.token, order, "reply", reply_to=recalled, mentions=[gone.name, ada.name])
        for who, reaction in ((bob, "a"), (gone, "a"), (ada, "b")):
            self.does(who.token, f"PUT {said}/{first}/reactions?reaction={reaction}")
        self.does(ada.token, f"DELETE {said}/{first}/reactions?reaction=b")
        self.does(ada.token, f"DELETE {said}/{recalled}")
        self.does(ada.token, f"DELETE {said}/{first}?for=me")
        self.does(self.key, f"DELETE rooms/{order}/members/{bob.id}")
        self.does(ada.token, f"PATCH {said}/{draft}", {"text": "edited after bob left"})
        self.does(self.key, f"POST rooms/{order}/members", {"members": [eve.name]})
        self.send_file(eve.token, order, b"picture")
        self.send(self.key, order, "of a service")
        self.send(self.key, f"@{eve.name}", "welcome")
        self.send(gone.token, f"@{ada.name}", "psst")
        self.send(self.user("sam").token, self.room_of(self.user("sam")), "mine")
        self.does(self.key, f"DELETE users/{gone.id}")
        before = self.exported("--files", "saved")
        self.assertEqual([x["reactions"] for x in before if "reactions" in x],
                         [[{"user": "id:bob", "reaction": "a"}]])
        self.assertNotRegex(as_text(before), "gone|closed|psst|recalled|draft|u-[a-z2-7]{26}")

        self.new_node()
        self.imports(before, "--files", "saved")
        self.assert_lines(self.exported(), before)
        order = self.does(self.key, "GET rooms/key:order")["room"]
        seen = {x: self.texts(self.user(x).token, order) for x in ("ada", "bob", "eve")}
        self.assertEqual(seen, {"ada": ["edited after bob left", "reply", None, "of a service"],
                                "bob": ["first", "reply"], "eve": [None, "of a service"]})

    def test_untidy_files_import_like_a_clean_one(self) -> None:
        times = ["2024-03-01", "2024-03-01T09:00:01Z", "2024-03-01T10:00:02+01:00",
                 "2024-03-01 09:00:03", "Fri, 01 Mar 2024 04:00:04 -0500", START + 5,
                 str((START + 6) * 1000), (START + 7) * 1_000_000, f"{START + 8}.000200"]
        seconds = [-9 * 3600, 1, 2, 3, 4, 5, 6, 7, 8.0002]
        spellings = {"bom": ("utf-8-sig", "\n"), "crlf": ("utf-8", "\r\n"),
                     "gaps": ("utf-8", "\n \t\n\n"), "wide": ("utf-16", "\r\n")}
        clean = [user("ada", display_name="Äda 上")]
        for key, (encoding, end) in spellings.items():
            lines = [user("@Ada", display_name="Äda 上"), room(key, time=None),
                     *(message(0, "ADA", "hi", id=i, time=x) for i, x in enumerate(times)),
                     member("ada", read="3")]
            self.file.write_bytes(end.join(json.dumps(x, ensure_ascii=False)
                                           for x in lines).encode(encoding))
            self.finish(self.start("import", str(self.file)))
            clean += [room(key, time=at(seconds[0])),
                      *(message(i, "ada", "hi", time=at(x)) for i, x in enumerate(seconds, 1)),
                      member("ada", read="m4")]
        self.assert_lines(self.exported(), clean)

    def test_wrong_lines_are_named_by_number_and_nothing_is_written(self) -> None:
        def check(*lines: tuple[Line | str, str]) -> None:
            said = self.imports([x for x, _ in lines], status=1).stderr
            found = dict(re.findall(r"^parleyctl: line (\d+): (.*)$", said, re.MULTILINE))
            for number, (_, cause) in enumerate(lines, 1):
                self.assertRegex(found.get(str(number), ""), cause or "^$", f"line {number}")
            self.assertIn("nothing was written", said)

        self.file_of(b"x")
        many = [{"user": ADA, "reaction": str(x)} for x in range(9)]
        check((user(ADA), ""), ("", ""),
              (message(1, ADA, "x"), "room or direct must come before"),
              ('{"type": "user",', "JSON is broken at byte"),
              ({"type": "reaction"}, "'type' must be one of user, room"),
              (user(ADA), "line 1 defines"), (user("a b"), "'user' must be id: and"),
              (user(BOB, display_name="a\u202eb"), "direction marks"),
              (user("shop"), "is a service"), (room("a"), ""), (message(5, ADA, "x"), ""),
              (message(4, ADA, "x"), f"oldest first, and the one before has {at(5)}"),
              (message(6, "id:nobody", "x"), "neither the file nor the node has the user id:nob"),
              (message(7, ADA, "x" * 16385), "at most 16384 bytes, not 16385"),
              (message(8, ADA, "x", reply_to="m7"), ""),
              (message(9, ADA, "x", reply_to="m10"), "'reply_to' must be the id of an earlier"),
              (message(10, ADA, "x", id="m5"), "no other message"),
              (message(11, ADA, file={"path": "lost.png"}), "cannot read the file .*lost.png"),
              (message(12, ADA, file={"path": "../x"}), "within the folder"),
              (message(13, ADA, file=self.file_of(b"x") | {"sha256": "00"}), "not the hash"),
              (message(14, ADA, "x", txet="y"), "'txet' is not a known field"),
              (message(15, ADA, "x", reactions=many), "at most 8 reactions of one user, not 9"),
              (message(16, ADA, "x", time="03/01/2024"), "'time' must be a time"),
              (message(17, ADA, "x", time="2999-01-01"), "in the future"))
        check((user(ADA), ""), (user(BOB), ""), (user(EVE), ""),
              (room("a", shared_from="m9"), "'shared_from' must be the id of a message"),
              (message(1, ADA, "x"), ""), (message(2, ADA, "x"), ""),
              (member(ADA, stays=[{"first": "m2"}, {"first": "m1"}]), "must not overlap"),
              (member(EVE, data={"x": "y" * 600}), "at most 512 bytes, not 608"), (member(BOB), ""),
              (member(BOB), "already"), ({"type": "ban", "user": BOB}, "is banned"),
              (message(3, ADA, "x"), "come before the members"),
              (room("a"), "began in line 4"), (room("b", title=""), "must not be empty"),
              (direct(ADA, BOB), ""), (message(1, EVE, "x"), "not one of the two"),
              ({"type": "block", "user": ADA, "other": ADA}, "the same user"))
        self.assertIn("30 errors, of which these are the first 20",
                      self.imports(["?"] * 30, status=1).stderr)
        self.assertIn("checked 2 users", self.imports([*PEOPLE, room("a")], "--check").stdout)
        self.assertEqual(self.exported(), [])

    def test_an_account_closed_midway_leaves_no_word_behind(self) -> None:
        def is_on_disk() -> bool:
            return any(word.encode() in x for x in files_below(self.node.place.name).values())

        word = secrets.token_hex(8)
        lines = long_room("a", ADA, EVE)
        for line in lines:
            if line.get("sender") == EVE:
                line["text"] += word
        lines.insert(-2, message(2001, EVE, file=self.file_of(word.encode(), name=word)))
        lines.insert(-2, message(2002, ADA, "bye", reactions=[{"user": EVE, "reaction": word}]))
        self.interrupt(lines, 150_000)
        wait_for(is_on_disk)
        self.does(self.key, f"DELETE users/{EVE}")
        self.imports(lines)
        kept = [x["text"] for x in lines if x.get("sender") == ADA]
        wait_for(lambda: self.texts(self.key, "key:a", "limit=256") == kept)
        self.assertNotIn(word, json.dumps(self.history(self.key, "key:a", "limit=256")))
        self.node.ctl("--timeout", "60", "erase", "user", self.user().name, "--yes")  # It compacts.
        self.assertFalse(is_on_disk())


class SharedNode(Transfers):
    @classmethod
    def setUpClass(cls) -> None:
        cls.node = cls.enterClassContext(Node("--user-rate", "0"))
        cls.key = add_key(cls.node, *SCOPES)

    def listener(self, token: str) -> subprocess.Popen[str]:
        """Returns `parley listen`, once it is online."""
        name, secret = token.split("~")
        (self.folder / "token").write_text(secret)
        parley = self.enterContext(subprocess.Popen(
            [os.path.join(BIN, "parley"), "--connect", f"127.0.0.1:{self.node.port}", "--user",
             name, "--token-file", "token", "--state-dir", "state", "listen", "--json"],
            cwd=self.folder, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True))
        self.addCleanup(parley.kill)
        wait_for(lambda: any(x["online"] for x in self.does(token, "GET devices")["devices"]))
        return parley

    def test_devices_and_webhooks_get_no_imported_message_but_the_next_one(self) -> None:
        ada, bob, eve = (self.user(x) for x in ("ada-1", "bob-1", "eve-1"))
        parley, stream, hook = self.listener(ada.token), self.stream(bob.token), self.hook()
        self.imports([room("quiet"), message(1, eve.id, "old", mentions=[ada.id]),
                      message(2, eve.id, "old", reactions=[{"user": ada.id, "reaction": "a"}]),
                      member(ada.id, read=False), member(bob.id, read=False), member(eve.id),
                      direct(bob.id, eve.id), message(1, eve.id, "old"),
                      member(bob.id, read=False)])
        wait_for(lambda: len(self.listed(bob.token)) == 2)
        self.send(eve.token, f"@{bob.name}", "new here")
        self.send(eve.token, self.does(self.key, "GET rooms/key:quiet")["room"], "new")

        stream.pushed("new here")
        self.assertCountEqual([x.get("text") for x in stream.pushed("new")], ["new here", "new"])
        assert parley.stdout
        self.assertEqual(json.loads(parley.stdout.readline())["text"], "new")
        hook.texts_up_to("new here")
        hook.texts_up_to("new")
        self.assertEqual([x["type"] for x in hook.events if not x["type"].startswith("user.")],
                         ["message.created"] * 2)

    def test_unread_counts_follow_the_read_places(self) -> None:
        people = [self.user() for _ in range(5)]
        writer, some, none, late, left = (x.id for x in people)
        thumb = [{"user": some, "reaction": "a"}]
        self.imports([room("unread"),
                      *(message(x, writer, "hi", reactions=thumb, mentions=[some] if x % 2 else [])
                        for x in range(1, 11)),
                      member(writer), member(some, read="m6"), member(none, read=False),
                      member(late, stays=[{"first": "m8"}], read=False),
                      member(left, stays=[{"last": "m3"}])])
        entries = [wait_for(lambda x=x: list(self.listed(x.token).values()))[0] for x in people]
        self.assertEqual([x["unread"] for x in entries], [0, 4, 10, 3, 0])
        self.assertEqual([x["mentions"] for x in entries], [0, 2, 0, 0, 0])
        self.send(people[0].token, entries[0]["conversation"], "new")
        wait_for(lambda: [x["unread"] for x in self.listed(people[1].token).values()] == [5])

    def test_a_changed_file_is_a_conflict_and_the_first_one_resumes(self) -> None:
        lines = long_room("changed", ADA)
        self.interrupt(lines, 150_000)
        said = self.imports(long_room("changed", ADA, text="new"), status=1).stderr
        self.assertRegex(said, "line 2: conflict: an import of other lines")
        self.imports([x | {"time": START + int(x["id"][1:])} if "id" in x else x for x in lines])
        self.assertEqual(self.texts(self.key, "key:changed", "limit=256"),
                         [x["text"] for x in lines if "text" in x])
        said = self.imports(lines[:-2] + lines[-1:], status=1).stderr
        self.assertRegex(said, "line 2: conflict: .* ended with 2000 .* the file has 1999")

    def test_a_conversation_in_use_is_a_conflict_before_anything_is_written(self) -> None:
        self.does(self.key, "PUT rooms/key:used", {"title": "used"})
        said = self.imports([room("unused"), room("used")], status=1).stderr
        self.assertRegex(said, "line 2: conflict: cannot import into a conversation")
        self.refused("unknown_conversation", self.key, "GET rooms/key:unused")

    def test_a_missing_scope_is_named(self) -> None:
        blocks = [*PEOPLE, {"type": "block", "user": ADA, "other": BOB}]
        for scopes, missing in ((["send"], "import, users"), (["import", "users"], "act")):
            said = self.imports(blocks, status=1, key=add_key(self.node, *scopes)).stderr
            self.assertEqual(said, f"parleyctl: the API key lacks these scopes: {missing}\n")
        self.imports([*PEOPLE, room(unique("room"))], key=add_key(self.node, "import", "users"))
        said = self.finish(self.start("export", key=add_key(self.node, "users")), 1).stderr
        self.assertIn("lacks these scopes: rooms, read", said)

    def test_secrets_come_from_files_or_the_environment(self) -> None:
        data = f"{self.node.place.name}/data"
        name = f"id:{unique('uploader')}"
        (self.folder / "a.txt").write_text("a")
        lines = [user(name), room(unique("room")), message(1, name, file={"path": "a.txt"})]
        self.imports(lines, "--key-file", f"{data}/admin.key", key="")
        self.does(self.key, f"GET users/{in_path(name)}")
        self.imports(lines, "--service-token", f"{data}/service.token", key="")
        (self.folder / "key").write_text(f"{self.key}\r\n")
        self.imports(lines, "--api-key-file", "key", key="")
        said = self.imports(lines, "--api-key-file", self.key, key="", status=2).stderr
        self.assertNotIn(self.key, said)
        self.assertIn("refuses the API key", self.imports(lines, key="shop~00", status=1).stderr)
        self.assertIn("needs an API key", self.finish(self.start("export", key=""), 2).stderr)
        (self.folder / "service.token").write_text("ab" * 32)
        said = self.imports(lines, "--key-file", "admin.key", key="", status=1).stderr
        self.assertIn("does not prove", said)

    def test_without_connect_it_uses_the_node_of_the_admin_address(self) -> None:
        app_id = f"id:{unique('person')}"
        self.node.ctl("import", self.write([user(app_id)]))
        self.does(self.key, f"GET users/{app_id}")
        without_admin_key = subprocess.run(
            [os.path.join(BIN, "parleyctl"), "--node", self.node.admin, "--key-file", "missing",
             "export"], env=os.environ | {"PARLEY_API_KEY": self.key}, capture_output=True,
            text=True, check=False)
        self.assertEqual(without_admin_key.returncode, 1)
        self.assertIn("give it with --connect", without_admin_key.stderr)

    def test_without_a_node_the_status_is_3(self) -> None:
        with socket.socket() as nobody:
            nobody.bind(("127.0.0.1", 0))
            self.finish(self.start("import", self.write(PEOPLE), port=nobody.getsockname()[1]), 3)


if __name__ == "__main__":
    unittest.main()
