#!/usr/bin/env python3
"""An app's data leaves the disk when it is erased."""
import json
import os
import pathlib
import random
import string
import subprocess
import time
import unittest
from typing import Any

from app_backend import BACKEND, Requests, add_key
from disk_files import files_below
from http_node import BIN, Node
from webhook_receiver import wait_for


class Erasing(Requests):
    def setUp(self) -> None:
        self.node = self.enterContext(Node("--search", "--search-prefixes",
                                           "--keep-dissolved", "1s"))
        self.key = add_key(self.node, *BACKEND)
        self.data = pathlib.Path(self.node.place.name, "data")
        self.words: dict[str, str] = {}
        self.letters = random.Random(1)

    def word(self, place: str) -> str:
        """Returns random letters, which compression leaves as they are."""
        return self.words.setdefault(
            place, "".join(self.letters.choices(string.ascii_lowercase, k=12)))

    def on_disk(self) -> set[str]:
        """Returns the places whose words are in a file."""
        files = files_below(self.data).values()
        # A key in a table leaves out the bytes that it shares with the key before it, and LZ4 may
        # find the last letter with the zeros behind it elsewhere.
        return {x for x, word in self.words.items() if any(word[2:-1].encode() in y for y in files)}

    def restart(self) -> set[str]:
        """Returns which rows of directories (D) and of search terms (j) the store has."""
        self.node.kill()
        done = subprocess.run([os.path.join(BIN, "parleyctl"), "--json", "store", "stats",
                               self.data], check=True, stdout=subprocess.PIPE)
        self.node.start()
        return json.loads(done.stdout)["kinds"].keys() & {"D", "j"}

    def assert_has_all(self) -> None:
        """Search terms are hashes, so only their rows show."""
        self.assertEqual((self.on_disk(), self.restart()), (set(self.words), {"D", "j"}))

    def erase(self, user: str) -> None:
        """Also rewrites the store."""
        order = self.operate("POST erasures", {"user": user})["erasure"]
        wait_for(lambda: self.operate(f"POST erasures/{order}/purge")["state"] == "erased")

    def place_words_of_a_user(self) -> tuple[str, str]:
        """Returns the user's name and the room."""
        def data(place: str) -> Any:
            return {"data": {"a": self.word(place)}}
        ada = self.user(self.word("id"), display_name=self.word("display name"),
                        directory=self.word("directory"), **data("user data"))
        room = self.managed_room(ada, self.user())
        self.does(self.key, f"PATCH rooms/{room}/members/{ada.id}", data("member data"))
        seq = self.send(ada.token, room, self.word("text"), **data("message data"))
        self.does(ada.token, f"PATCH conversations/{room}/messages/{seq}",
                  {"text": "mended", **data("edited data")})
        self.assert_has_all()
        return ada.name, room

    def test_no_word_of_a_closed_account_is_in_the_compacted_store(self) -> None:
        name, room = self.place_words_of_a_user()
        self.does(self.key, f"DELETE users/@{name}")
        wait_for(lambda: name not in self.roles(room) and not self.texts(self.key, room))
        self.erase(self.user().name)
        self.assertEqual((self.on_disk(), self.restart()), (set(), set()))

    def test_an_erased_user_keeps_only_the_id_the_directory_and_the_memberships(self) -> None:
        name, room = self.place_words_of_a_user()
        self.node.options = ("--search",)  # The terms of prefixes go all the same.
        self.restart()
        self.erase(name)
        self.assertEqual(self.on_disk(), {"id", "directory", "member data"})
        self.does(self.key, f"DELETE rooms/{room}/members/@{name}")
        self.erase(name)
        self.assertEqual((self.on_disk(), self.restart()), ({"id", "directory"}, set()))

    def test_no_word_of_a_deleted_room_is_in_the_compacted_store(self) -> None:
        ada, path = self.user(), f"rooms/key:{self.word('key')}"
        room = self.does(self.key, f"PUT {path}", {
            "title": self.word("title"), "members": [ada.id], "access": "open",
            "data": {"a": self.word("room data")}, "tags": [self.word("tag")],
            "directory": self.word("directory")})["room"]
        self.does(self.key, f"PATCH {path}/members/{ada.id}", {"data": {"a": self.word("member")}})
        self.send(ada.token, room, self.word("text"), data={"a": self.word("message data")})
        self.assert_has_all()
        self.does(self.key, f"DELETE {path}")
        due = time.time() + 1
        wait_for(lambda: time.time() > due)
        self.restart()  # A room checks its age when it wakes.
        wait_for(lambda: self.ask(self.key, f"GET {path}").status == 404)
        wait_for(lambda: self.listed(ada.token)[room]["title"] == "(deleted)")
        self.erase(self.user().name)
        self.assertEqual((self.on_disk(), self.restart()), (set(), set()))

    def test_data_and_tags_that_were_replaced_are_not_in_the_compacted_store(self) -> None:
        ada = self.user(data={"a": self.word("user data")}, display_name=self.word("name"),
                        directory="acme")
        room = self.managed_room(ada, data={"a": self.word("room data")}, tags=[self.word("tag")])
        member = f"PATCH rooms/{room}/members/{ada.id}"
        self.does(self.key, member, {"data": {"a": self.word("member data")}})
        self.assertEqual(self.on_disk(), set(self.words))
        for route, more in ((f"PUT users/{ada.id}", {"display_name": "Ada"}), (member, {}),
                            (f"PATCH rooms/{room}", {"tags": []})):
            self.does(self.key, route, {"data": {"a": None}, **more})
        wait_for(lambda: "tags" not in self.listed(ada.token)[room])
        self.erase(self.user().name)
        self.assertEqual(self.on_disk(), set())

    def test_a_word_of_a_directory_is_not_kept_as_the_bound_of_a_table(self) -> None:
        """RocksDB's manifest has the first and the last key of each table."""
        for fields in ({}, {"display_name": self.word("name"), "directory": "acme"}):
            self.does(self.key, "PUT users/@ada", fields)
            self.node.ctl("compact")
        self.erase("ada")
        self.assertEqual(self.on_disk(), set())


if __name__ == "__main__":
    unittest.main()
