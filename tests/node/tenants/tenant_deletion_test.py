#!/usr/bin/env python3
"""A deleted tenant leaves only a tombstone and audit records, and takes nothing else with it."""
import json
import os
import pathlib
import subprocess
import unittest
from typing import Any

from http_node import BIN
from own_node import OwnNode, files_with
from webhook_receiver import wait_for


def with_tombstone(rows: dict[str, int]) -> dict[str, int]:
    """Adds the tombstone (`C`) and the receipt (`0`) of a deleted tenant."""
    return {**rows, **{x: rows.get(x, 0) + 1 for x in "C0"}}


class Deletion(OwnNode):
    maxDiff = None

    def setUp(self) -> None:
        super().setUp()
        self.data = pathlib.Path(self.node.place.name, "data")
        self.doomed = self.tenant()
        self.path = f"tenants/{self.doomed.tenant}"

    def rows(self, without: str = "V") -> dict[str, int]:
        """Restarts the node, to check its store and to count the rows of each kind."""
        def store(command: str) -> Any:
            return json.loads(subprocess.run(
                [os.path.join(BIN, "parleyctl"), "--json", "store", command, self.data],
                check=False, stdout=subprocess.PIPE).stdout)
        self.node.kill()
        checked, counted = store("check"), store("stats")
        self.node.start()
        self.assertFalse(checked["wrong"], checked)
        # The row of a delivered event, of the kind `V`, may outlast a kill.
        return {kind: x["rows"] for kind, x in counted["kinds"].items() if kind != without}

    def rows_at_rest(self) -> dict[str, int]:
        """Outbox rows (`o`) and timers (`T`, `Y`) are work that is still to be done."""
        def look() -> dict[str, int]:
            found = self.rows()
            found.pop("#", None)  # The hashes of deleted files expire.
            found.pop("*", None)  # Audit records outlive their tenant.
            return found if found.keys().isdisjoint("oTY") else {}
        return wait_for(look, backs_off=True)

    def test_nothing_is_left_of_a_tenant_and_all_of_another(self) -> None:
        other = self.school(self.tenant())
        rows, state = self.rows_at_rest(), self.state_of(other)
        school = self.school(self.doomed)
        bound = self.bound_key(self.doomed.tenant)
        self.send_file(bound, school.open, school.word.encode())
        self.send(bound, f"@{school.ada.name}", school.word)
        self.does(self.doomed, "POST broadcasts", {"text": school.word})
        self.does(self.doomed, f"DELETE users/{self.user_in(self.doomed).id}")
        self.does(self.doomed, f"DELETE rooms/{self.room_in(self.doomed, school.bob)}")
        self.does(school.bob.token, "POST files", b"never sent " + school.word.encode())
        # Both tenants have this file.
        self.send_file(school.ada.token, school.closed, other.word.encode() * 9)
        # One that stayed open would reach a later tenant of this name.
        connections = [self.stream(school.ada.token), self.stream(school.bob.token, "quiet_login"),
                       self.stream(bound, "quiet_login")]

        self.assertEqual(self.does(self.key, f"DELETE {self.path}", status=202)["state"],
                         "deleting")
        self.refused("locked", self.key, f"PUT {self.path}", {"suspended": False})
        self.refused("locked", self.doomed, "PUT users/id:late", {})
        self.assertEqual(connections[0].end(), "revoked")  # A device then drops its cache.
        for connection in connections[1:]:
            connection.end()
        self.wait_until_deleted(self.doomed.tenant)
        for token in (school.ada.token, bound):
            self.refused("wrong_credentials", token, f"GET rooms/{school.open}")

        self.node.options += ("--file-grace", "1")
        self.rows()
        wait_for(lambda: not [x for x in files_with(self.node, school.word)
                              if x.startswith("files")])
        self.assertEqual(self.rows_at_rest(), with_tombstone(rows))
        self.assert_state(other, state)
        self.assertTrue(files_with(self.node, school.word))
        self.purge()
        self.assertEqual(files_with(self.node, school.word), [])

    def test_a_deletion_goes_on_after_kills_and_frees_ids_and_keys(self) -> None:
        sam = self.user_in(self.key)
        own_room = self.room_in(self.key, sam)
        hook = self.hook("--events", "tenant.deleted")
        rows = self.rows_at_rest()
        school = self.school(self.doomed)
        self.does(self.doomed, f"POST rooms/{school.open}/outsiders", {"outsiders": [sam.id]})
        self.send(sam.token, school.open, "from support")
        for number in range(300):
            self.does(self.doomed, f"PUT users/id:{number}", {})
            self.room_in(self.doomed, school.ada)
        self.assertEqual(self.listed(sam.token).keys(), {own_room, school.open})

        def has_reached(progress: str) -> bool:
            said = self.ask(self.key, f"GET {self.path}")
            return said.status == 404 or progress in said.json
        self.does(self.key, f"DELETE {self.path}")
        wait_for(lambda: any(
            f"tenant={self.doomed.tenant}" in x
            for x in self.node.operate("GET", "audit?containing=delete-tenant").json["lines"]))
        self.rows()
        for progress in ("deleted_conversations", "deleted_users"):
            wait_for(lambda x=progress: has_reached(x))
            self.node.kill()
            self.node.start()
        self.wait_until_deleted(self.doomed.tenant)
        self.assertEqual(hook.next_of_type("tenant.deleted")["tenant"], self.doomed.tenant)
        self.assertEqual(self.listed(sam.token).keys(), {own_room})
        self.assertEqual(self.rows_at_rest(), with_tombstone(rows))

        self.does(self.key, f"PUT {self.path}", {})
        self.does(self.doomed, f"PUT users/{school.ada.id}", {}, 201)
        self.refused("wrong_credentials", school.ada.token, "GET me")
        ada = self.device_of(self.doomed, school.ada.id)
        self.assertEqual(self.room_in(self.doomed, ada, name=school.room_key), school.open)
        self.send(ada.token, school.open, f"{school.word}x")  # The word list is gone too.
        self.assertEqual(self.texts(ada.token, school.open), [f"{school.word}x"])
        self.assertEqual(self.listed(ada.token).keys(), {school.open})
        self.refused("unknown_conversation", sam.token, f"GET conversations/{school.open}/messages")
        self.assertEqual(self.does(self.key, f"GET {self.path}")["state"], "active")

    def test_only_its_put_brings_a_deleted_tenant_back(self) -> None:
        ada = self.user_in(self.doomed)
        self.does(self.key, f"DELETE {self.path}")
        self.wait_until_deleted(self.doomed.tenant)
        writes = ((f"POST users/{ada.id}/tokens", {}), ("POST users/id:new/sessions", {}),
                  ("PUT users/id:new", {}), ("PUT rooms/key:new", {"title": "t"}),
                  ("PUT words/mask", b"darn"),
                  ("POST imports", {"key": "old", "fingerprint": "1", "start": 2, "messages": [],
                                    "head": {"time": 1, "title": "t"}, "last": True}))
        for _ in range(2):
            for route, body in writes:
                self.refused("locked", self.doomed, route, body)
            self.assertEqual(self.ask(self.key, f"GET {self.path}").status, 404)
            self.restart()
        self.does(self.key, f"PUT {self.path}", {})
        for route, body in writes:
            self.does(self.doomed, route, body)

    def test_a_new_tenant_inherits_no_events_about_people(self) -> None:
        feed = self.feed({"tenant": self.doomed.tenant, "events": ["user.blocked"]})

        def block() -> str:
            ada, bob = self.user_in(self.doomed), self.user_in(self.doomed)
            self.does(ada.token, f"POST contacts/@{bob.name}/block")
            return ada.name
        for _ in range(50):
            block()
        self.does(self.key, f"DELETE {self.path}")
        self.wait_until_deleted(self.doomed.tenant)
        self.rows_at_rest()
        self.assertNotIn("V", self.rows(without=""))
        self.does(self.key, f"PUT {self.path}", {})
        name = block()
        self.assertEqual([x["data"]["user"] for batch in self.pull(feed) for x in batch["events"]],
                         [name])


if __name__ == "__main__":
    unittest.main()
