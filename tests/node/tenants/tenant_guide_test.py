#!/usr/bin/env python3
"""A deployment with --confine moves a customer into a tenant, by the commands of the guide."""
import os
import re
import subprocess
import unittest

from api_document import ROOT
from http_node import BIN, PATIENCE
from tenant_backend import OneNode
from transfer_tools import Transfers

GUIDE = (ROOT / "docs/build/tenants.md").read_text(encoding="utf-8")


class Move(OneNode, Transfers):
    options = ("--confine",)

    def run_commands_of(self, heading: str) -> None:
        section = GUIDE.split(f"\n## {heading}")[1].split("\n## ")[0]
        tool = (f'parleyctl() {{ "{BIN}/parleyctl" "$@" --timeout {PATIENCE} '
                f'--connect 127.0.0.1:{self.node.port}; }}')
        done = subprocess.run(
            ["sh", "-ec", "\n".join([tool, *re.findall(r"(?m)^    \$ (.*)", section)])],
            cwd=self.folder, env=os.environ | {"PARLEY_API_KEY": self.key}, check=False,
            capture_output=True, text=True)
        self.assertEqual(done.returncode, 0, done.stderr)

    def test_a_move_copies_one_customer_under_new_names(self) -> None:
        for school in ("south", "north"):
            ada, bob = (self.user_in(self.key, f"{school}-{x}") for x in "12")
            room = self.room_in(self.key, ada, bob, name=f"{school}-7b")
            self.send(ada.token, room, f"in the {school}")
            self.send_file(bob.token, room, b"homework")
            self.does(self.key, f"POST conversations/{bob.id}/messages", {"text": "hello"},
                      Parley_As=ada.id)
        self.run_commands_of("Moving from `--confine`")

        north = self.key.at("north")
        self.assertCountEqual([x["id"] for x in self.all_of(north, "users", "accounts")],
                              ["north-1", "north-2"])
        moved, = self.all_of(north, "rooms", "rooms")
        new_ada, new_bob = (self.device_of(north, x.id) for x in (ada, bob))
        self.assertEqual(self.texts(new_ada.token, moved["room"]), ["in the north", None])
        self.assertEqual(self.texts(new_ada.token, f"@{new_bob.name}"), ["hello"])
        self.assertEqual((moved["key"], moved["room"] == room, new_ada.name == ada.name),
                         ("north-7b", False, False))
        self.refused("unknown_conversation", ada.token, f"GET rooms/{moved['room']}")

        self.does(self.key, f"DELETE users/{bob.id}")
        self.does(self.key, f"DELETE rooms/{room}")
        seq = self.history(new_ada.token, moved["room"])[-1]["seq"]
        self.assertEqual(self.does(new_ada.token,
                                   f"GET conversations/{moved['room']}/messages/{seq}/file"),
                         b"homework")
        self.run_commands_of("Suspend, export or delete a tenant")
        self.assertIn("in the north", (self.folder / "north.jsonl").read_text(encoding="utf-8"))


if __name__ == "__main__":
    unittest.main()
