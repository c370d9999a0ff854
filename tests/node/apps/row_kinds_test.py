#!/usr/bin/env python3
"""Moves, erasing and `store check` cover every kind of row, as row_kinds.py says."""
import base64
import contextlib
import json
import os
import pathlib
import re
import subprocess
import time
import unittest

from additions_backend import in_seconds
from app_backend import ClusterApp, User, add_key
from http_node import BIN, Node
from row_kinds import FIELDS, OF_NODES, OF_RAFT, OF_SHARDS, Erasure, Move
from tenant_tools import OF_ALL_TENANTS, Tenants
from transfer_tools import Transfers
from webhook_receiver import wait_for

ROOT = pathlib.Path(__file__).resolve().parents[3]
WORD = "qzjxkvwpgfby"  # It is in all that users write, and in their ids.
TENANT = "north"  # The audit trail keeps the name of a deleted tenant.
APP_WORDS = "settings/words/mask"


def source(path: str) -> str:
    return (ROOT / path).read_text(encoding="utf-8")


def kinds_in_grammar() -> list[str]:
    """Returns each letter with its operands. Two blanks or a record's name end those."""
    rules = re.findall(r"^//.* [=|] ('\S'.*)$", source("schema/keys.hpp").replace("' | '", "'/'"),
                       re.MULTILINE)
    return [x.replace("'", "") for rule in rules
            for x in re.split(r"  | [A-Z]", rule)[0].split("/")]


def check_store(node: Node) -> set[str]:
    """Stops the node for `store check`, and returns the letters of its rows."""
    node.kill()
    done = subprocess.run([os.path.join(BIN, "parleyctl"), "--json", "store", "check",
                           f"{node.place.name}/data"], check=False, stdout=subprocess.PIPE)
    node.start()
    found = json.loads(done.stdout)
    assert not found["wrong"], found["wrong"]
    return set(found["kinds"])


class Statements(unittest.TestCase):
    def test_each_kind_of_the_grammar_has_a_statement(self) -> None:
        self.assertCountEqual(kinds_in_grammar(), [*OF_SHARDS, *OF_RAFT, *OF_NODES])

    def test_each_field_of_accounts_and_conversations_is_moved_or_left(self) -> None:
        for name, (kept, left) in FIELDS.items():
            body = re.split(rf"^struct {name}\b", source("schema/record.capnp"), flags=re.MULTILINE)
            fields = re.findall(r"^  (\w+) @\d+", body[1].split("\n}")[0], re.MULTILINE)
            self.assertCountEqual(fields, kept.split() + left.split(), name)

    def test_store_check_has_a_decoder_for_each_kind(self) -> None:
        """It takes the decoders of a shard's rows from the inventory."""
        inventory = re.findall(r"^  \{'(.)', .*, (?:decodes|never_stored)",
                               source("schema/rows/row_kinds.hpp"), re.MULTILINE)
        self.assertCountEqual(inventory, [x[0] for x in OF_SHARDS])
        for table, kinds in (("raft_decoders", OF_RAFT), ("node_decoders", OF_NODES)):
            body = source("persistence/store_check.cpp").split(f" {table}[] = ")[1].split("\n};")[0]
            self.assertCountEqual(re.findall(r"\{'(\w)',", body), [x[0] for x in kinds], table)


class RealRows(Transfers, Tenants):
    def new_node(self, *options: str) -> None:
        super().new_node("--user-rate", "0", "--search", "--sealed", "--notices",
                         "--keep-dissolved", "1s", *options)
        self.key = add_key(self.node, *OF_ALL_TENANTS)

    def write_messages(self, ada: User, bob: User, room: str) -> None:
        said = f"conversations/{room}/messages"
        root, seq = (self.send(ada.token, room, WORD, mentions=[bob.name]) for _ in range(2))
        self.send(bob.token, room, WORD, thread=root)
        self.does(ada.token, f"POST {said}", {"text": WORD}, Idempotency_Key="once")
        self.does(ada.token, f"PATCH {said}/{seq}", {"text": f"{WORD}!", "mentions": [bob.name]})
        self.does(bob.token, f"PUT {said}/{seq}/reactions?reaction={WORD}")
        self.does(bob.token, f"DELETE {said}/{seq}?for=me")
        self.does(bob.token, "POST reports", {"conversation": room, "seqs": [seq], "text": WORD,
                                              "reason": "spam"})
        self.node.ctl("erase", "message", room, str(root), "--yes", "--hide-only")
        self.send_file(ada.token, room, b"a file")
        self.node.ctl("erase", "file", "ab" * 32, "--yes", "--hide-only")
        self.does(ada.token, f"PATCH conversations/{room}/disappearing", {"seconds": 86400})
        self.send(ada.token, room, WORD)

    def write_additions(self, ada: User, bob: User, room: str) -> None:
        picture = base64.b64encode(b"\x89PNG" + WORD.encode()).decode()
        self.does(self.key, f"PATCH rooms/{room}", {"tags": [WORD], "picture": picture})
        seq = self.send(ada.token, room, WORD, poll={"options": [WORD, "no"]}, summary=WORD)
        poll = f"conversations/{room}/messages/{seq}"
        self.does(bob.token, f"PUT {poll}/vote", {"options": [0]})
        self.does(self.key, f"PUT {poll}/annotations/preview",
                  {"data": {"title": WORD}, "picture": picture})
        for token, to in (self.key, room), (ada.token, f"@{bob.name}"):
            self.does(token, f"POST conversations/{to}/scheduled",
                      {"at": in_seconds(86400), "text": WORD})

    def write_tenant(self) -> None:
        self.put_words(TENANT, "mask", f"{WORD}x")
        pupil = self.user_in(TENANT, WORD, display_name=WORD)
        self.within(TENANT, f"PUT rooms/key:{WORD}",
                    {"title": WORD, "members": [pupil.id], "tags": [WORD]})

    def write_deletions(self, ada: User, room: str) -> None:
        seq = self.send_file(ada.token, room, b"a recalled file")
        self.does(ada.token, f"DELETE conversations/{room}/messages/{seq}")
        gone = self.user()
        self.send(gone.token, f"@{ada.name}", "bye")
        self.does(self.key, f"DELETE users/{gone.id}")

    def write_every_kind(self) -> tuple[list[User], list[str]]:
        self.hook_id = self.operate("POST webhooks", {"pull": True})["id"]
        people = [self.user(f"{WORD}{x}", display_name=WORD, directory=WORD) for x in range(4)]
        ada, bob, eve, shy = people
        self.does(shy.token, "PATCH me/privacy", {"add": "nobody"})
        room, sealed = self.room_of(ada, bob, shy, title=WORD), self.room_of(ada)
        self.does(ada.token, f"PUT rooms/{room}/bans/@{eve.name}", {"reason": WORD})
        self.does(ada.token, f"POST rooms/{room}/links", {})
        self.does(ada.token, f"POST contacts/@{eve.name}/block", {})
        self.does(ada.token, "PUT me/quiet-hours", {"from": "22:00", "to": "07:00", "zone": "UTC"})
        self.write_additions(ada, bob, room)
        self.write_messages(ada, bob, room)
        self.write_deletions(ada, room)
        self.write_tenant()
        self.does(self.key, f"PUT {APP_WORDS}", f"{WORD}y".encode(), Content_Type="text/plain")
        for _ in range(6):
            self.send(ada.token, sealed, WORD)
        self.does(ada.token, f"PATCH rooms/{sealed}", {"keep": {"messages": 1}})
        phone, key = self.stream(ada.token), base64.b64encode(bytes(32)).decode()
        phone.ask("set_keys", identity=key, key=key, package=key)
        phone.ask("vault", slot="marks", encrypted=key)
        log = phone.ask("key_log", conversation=sealed)["key_log"]
        self.assertIn("done", phone.ask("commit", to=sealed, base=log["epoch"], head=log["head"]))
        phone.ask("send", to=f"@{bob.name}", counter="1", text=WORD)
        self.send(bob.token, f"@{ada.name}", WORD)
        self.node.ctl("kick", "user", ada.name)
        return people, [room, sealed]

    def assert_rows(self, present: set[str], absent: set[str]) -> None:
        """Some rows are written or erased a moment after the answer."""
        def wrong() -> tuple[set[str], set[str]]:
            found = check_store(self.node)
            return {x for x in present if x[0] not in found}, {x for x in absent if x[0] in found}
        with contextlib.suppress(AssertionError):
            wait_for(lambda: wrong() == (set(), set()), backs_off=True)
            return
        self.assertEqual(wrong(), (set(), set()), "these are missing, and those are left")

    def setUp(self) -> None:
        super().setUp()
        self.new_node()
        self.people, self.rooms = self.write_every_kind()
        self.tried = {x: kind for x, kind in OF_SHARDS.items() if not kind.untried}
        self.assert_rows(set(self.tried), set())

    def test_a_move_keeps_and_leaves_what_is_stated(self) -> None:
        lines = self.exported("--files", "saved")
        of_tenant = self.exported("--tenant", TENANT)
        self.new_node()
        self.imports(of_tenant, "--tenant", TENANT)
        self.imports(lines, "--files", "saved")
        self.assert_rows({x for x, kind in self.tried.items() if kind.move is Move.KEPT},
                         {x for x, kind in self.tried.items() if kind.move is Move.LEFT})
        self.assertEqual(self.does(self.key, f"GET {APP_WORDS}"), b"")

    def test_erasing_leaves_what_is_stated_and_no_word(self) -> None:
        for case in self.operate("GET reports")["cases"]:
            self.operate(f"POST reports/{case['case']}/keep", {"until": 0})
        for room in self.rooms:
            self.does(self.key, f"DELETE rooms/{room}")
        self.delete_tenant(TENANT)
        self.does(self.key, f"PUT {APP_WORDS}", b"", Content_Type="text/plain")
        due = time.time() + 1
        for person in self.people:
            self.does(self.key, f"DELETE users/{person.id}")
        wait_for(lambda: time.time() > due and self.operate("GET erasures")["state"] == "hidden")
        self.operate(f"DELETE webhooks/{self.hook_id}")  # It would keep `user.deleted` with the id.
        check_store(self.node)  # A room checks its age when it wakes.
        for room in self.rooms:
            wait_for(lambda x=room: self.ask(self.key, f"GET rooms/{x}").status == 404)
        self.assert_rows(set(),
                         {x for x, kind in self.tried.items() if kind.erasure is Erasure.GONE})
        self.node.ctl("--timeout", "60", "erase", "user", self.user().name, "--yes")  # It compacts.
        self.node.kill()
        self.assertEqual([x.name for x in pathlib.Path(self.node.place.name).rglob("*")
                          if x.is_file() and WORD[2:-1].encode() in x.read_bytes()], [])


class RowsOfACluster(ClusterApp):
    def test_store_check_knows_the_rows_of_raft_and_of_a_member(self) -> None:
        self.send(self.user().token, f"@{self.user().name}", "hello")
        self.assertIn("R", check_store(self.node))


if __name__ == "__main__":
    unittest.main()
