#!/usr/bin/env python3
"""A restore undoes later erasures, and its review lists them until the operator decides."""
import base64
import datetime
import os
import shutil
import tempfile
import time
import unittest
from typing import Any

from app_backend import BACKEND, Requests, add_key
from disk_files import age_uploads, settled_files_below
from http_node import Node
from operating import ctl, ctl_at_terminal, data_of, insist
from webhook_receiver import wait_for

ERASED = {"user", "room", "tenant", "message", "file"}


class Restored(Requests):
    backs_up_the_erasures: bool

    @classmethod
    def setUpClass(cls) -> None:
        cls.place = cls.enterClassContext(tempfile.TemporaryDirectory())
        cls.original = cls()
        with Node("--user-rate", "0") as cls.original.node:
            cls.original.write_and_erase()
        shutil.move(f"{cls.place}/backups", f"{cls.place}/untouched")

    def setUp(self) -> None:
        """Each test takes over from the same backups, at the moment before the erasures."""
        for name in ("key", "leaked", "words", "ada", "bob", "closed", "room", "doomed",
                     "subjects"):
            setattr(self, name, getattr(self.original, name))
        target = shutil.copytree(f"{self.place}/untouched", f"{self.place}/backups")
        self.addCleanup(shutil.rmtree, target)
        self.node = self.enterContext(Node("--user-rate", "0", "--restore", target, "--restore-as",
                                           "takeover", "--restore-moment", self.original.moment))
        self.assert_all_is_back()
        age_uploads(data_of(self.node))

    def write_and_erase(self) -> None:
        """Erases one thing of each kind, and removes a key."""
        target = f"{self.place}/backups"
        self.key = add_key(self.node, *BACKEND, "configure")
        self.leaked = add_key(self.node, "users", name="leaked")
        insist(self.node, "backup", "schedule", target, "--every", "6h", "--continuous")
        self.words = {x: base64.b32encode(os.urandom(20)).decode() for x in (*ERASED, "kept")}
        self.ada, self.bob, self.closed = self.user(), self.user(), self.user()
        self.room = self.managed_room(self.ada, self.bob)
        self.doomed = self.managed_room(self.bob)
        self.send(self.ada.token, self.room, self.words["user"])
        self.send(self.bob.token, self.doomed, self.words["room"])
        self.send(self.bob.token, self.room, self.words["kept"])
        file = self.does(self.bob.token, "POST files", self.words["file"].encode())["sha256"]
        seq = self.send(self.bob.token, self.room, self.words["message"])
        self.does(self.key, "PUT users/id:pupil", {"display_name": self.words["tenant"]},
                  Parley_Tenant="north")
        wait_for(lambda: self.ask(self.key, "GET tenants/north").status == 200)
        self.moment = datetime.datetime.fromtimestamp(self.ship() / 1e6, datetime.UTC).isoformat()

        age_uploads(data_of(self.node))
        self.node.ctl("key", "remove", "shop", "leaked")
        self.does(self.key, f"DELETE users/{self.closed.id}")
        self.subjects = f"users/{self.ada.id}", f"conversations/{self.doomed}", "tenants/north"
        for subject in self.subjects:
            self.does(self.key, f"POST {subject}/erasure")
        self.wait_until_erased()
        if self.backs_up_the_erasures:  # The next two are always in the shipped changes.
            self.node.ctl("--timeout", "60", "backup", "create", "--cluster")
        self.node.ctl("--timeout", "60", "erase", "message", self.room, str(seq), "--yes")
        self.node.ctl("--timeout", "60", "erase", "file", file, "--yes")
        self.ship()

    def ship(self) -> int:
        """Returns a shipped moment that has all earlier writes."""
        now = time.time_ns() // 1000
        return wait_for(lambda: (x := int(self.operate("GET backups").get("shipped") or 0)) > now
                        and x)

    def wait_until_erased(self) -> None:
        wait_for(lambda: all(self.does(self.key, f"GET {x}/deletion")["state"] == "erased"
                             for x in self.subjects))

    def on_disk(self) -> set[str]:
        """Half a word counts, because compression or the end of a block may split it."""
        everything = b"\0".join(settled_files_below(data_of(self.node)).values())
        return {place for place, x in self.words.items()
                if x[:16].encode() in everything or x[16:].encode() in everything}

    def assert_all_is_back(self) -> None:
        self.assertEqual(self.texts(self.bob.token, self.room),
                         [self.words[x] for x in ("user", "kept", "message")])
        self.assertEqual(self.texts(self.bob.token, self.doomed), [self.words["room"]])
        self.assertEqual(self.does(self.key, "GET tenants/north")["state"], "active")
        for user in self.ada, self.closed:
            self.does(user.token, "GET me")

    def review(self, *options: str) -> Any:
        return self.node.ctl("--timeout", "60", "backup", "review", *options)

    def undone(self) -> list[str]:
        return sorted(x["what"] for x in self.review().get("undone", []))

    def is_key_revoked(self) -> bool:
        return self.ask(self.leaked, "GET users").status == 401

    def restart(self) -> None:
        self.node.kill()
        self.node.options = ("--user-rate", "0")
        self.node.start()
        self.does(self.key, "GET users")

    def revoke_and_keep_the_erasures(self) -> None:
        erasures = ["closed-account", "deleted-tenant", "erased-account", "erased-file",
                    "erased-messages", "erased-messages"]
        self.assertEqual(self.undone(), ["api-key", *erasures])
        self.assertFalse(self.review("--revoke")["pending"])
        wait_for(self.is_key_revoked)
        self.restart()
        wait_for(self.undone)
        self.assertEqual(self.undone(), erasures)
        self.assertIn("--repeat-erasures", ctl(self.node, "backup", "review").stderr)
        self.assertIn("erasures", ctl(self.node, "status").stdout)
        self.assert_all_is_back()

    def assert_has_ended(self) -> None:
        self.restart()
        self.assertEqual(self.review(), {"pending": False})
        self.assertNotIn("erasures", ctl(self.node, "status").stdout)

    def assert_is_erased_again(self, *later: str) -> None:
        self.wait_until_erased()
        self.assertEqual(self.on_disk() - {"message", "file"}, {"kept"})
        wait_for(lambda: self.on_disk() == {"kept"})  # Those two erasures have no receipt.
        self.assertEqual(self.texts(self.bob.token, self.room), [self.words["kept"], *later])
        self.refused("unknown_conversation", self.key, f"GET conversations/{self.doomed}/messages")
        self.assertEqual(self.ask(self.key, "GET tenants/north").status, 404)
        for user in self.ada, self.closed:
            wait_for(lambda x=user: self.ask(x.token, "GET me").status == 401)
        self.assert_has_ended()


class ErasuresInTheChanges(Restored):
    backs_up_the_erasures = False

    def test_erasures_stay_listed_after_revoke_until_they_are_accepted(self) -> None:
        self.revoke_and_keep_the_erasures()
        self.review("--accept")
        self.assert_has_ended()
        self.assert_all_is_back()
        self.assertTrue(self.is_key_revoked())


class ErasuresInABackup(Restored):
    backs_up_the_erasures = True

    def test_erasures_are_repeated_after_revoke_only_with_a_confirmation(self) -> None:
        self.revoke_and_keep_the_erasures()
        refused = ctl(self.node, "backup", "review", "--repeat-erasures")
        self.assertEqual(refused.returncode, 1, refused.stderr)
        self.assertIn(self.doomed, refused.stderr)
        self.assert_all_is_back()
        done = ctl_at_terminal(self.node, "y\n", "--timeout", "60", "backup", "review",
                               "--repeat-erasures")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assert_is_erased_again()

    def test_one_command_revokes_and_erases_and_spares_later_messages(self) -> None:
        self.send(self.bob.token, self.room, "after the restore")
        self.assertEqual(self.on_disk(), set(self.words))
        self.assertFalse(self.review("--repeat-erasures", "--yes")["pending"])
        wait_for(self.is_key_revoked)
        self.assert_is_erased_again("after the restore")


if __name__ == "__main__":
    unittest.main()
