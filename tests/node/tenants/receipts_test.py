#!/usr/bin/env python3
"""A backend polls the receipt of a deletion, and an operator sees the jobs that wait."""
import json
import os
import re
import subprocess
import unittest
from typing import Any

from app_backend import ClusterApp, add_key
from data_rights import DataRights, Markers
from disk_files import age_uploads
from http_node import BIN, Node
from own_node import OwnNode
from tenant_backend import ALL_SCOPES, Key
from webhook_receiver import wait_for

TIME = "2024-03-01T09:00:00Z"


def total(name: str, *nodes: Node) -> float:
    """Adds up a metric's series."""
    values = [x for node in nodes for x in re.findall(rf"^{name}{{.*}} (.+)", node.metrics(), re.M)]
    assert values, name
    return sum(map(float, values))


def jobs(node: Node, *options: str) -> subprocess.CompletedProcess[str]:
    """The command fails while a node is down, but still lists the jobs of the others."""
    return subprocess.run(
        [os.path.join(BIN, "parleyctl"), "--node", node.admin, *options,
         "--key-file", f"{node.place.name}/data/admin.key", "jobs"],
        check=False, capture_output=True, text=True)


class Desk(DataRights):
    """Ada and Bob share a room."""

    def begin(self) -> None:
        self.mark, self.desk = Markers(), self.tenant()
        self.ada, self.bob = self.user_in(self.desk), self.user_in(self.desk)
        self.room = self.room_in(self.desk, self.ada, self.bob)
        self.user_path, self.room_path = f"users/{self.ada.id}", f"conversations/{self.room}"
        self.tenant_path = f"tenants/{self.desk.tenant}"

    def fill(self, to: str, name: str = "") -> str:
        """Ada sends a text and two files, and deletes one of them. Returns the conversation."""
        token = self.ada.token
        sent = self.does(token, f"POST conversations/{to}/messages",
                         {"text": self.mark[f"{name}text"]})
        self.send_file(token, to, self.mark[f"{name}file"].encode())
        seq = self.send_file(token, to, self.mark[f"{name}deleted file"].encode())
        self.does(token, f"DELETE conversations/{to}/messages/{seq}")
        self.mark.wait_until_on_disk(self.node)
        return sent["conversation"]

    def report(self, *seqs: int) -> Any:
        """Bob reports messages, or else the room. Returns the name of the case."""
        self.does(self.bob.token, "POST reports",
                  {"conversation": self.room, "seqs": list(seqs), "reason": "spam"})
        return {"conversation": self.room, "seq": seqs[0] if seqs else 0}


class Receipts(Desk, OwnNode):
    def setUp(self) -> None:
        super().setUp()
        self.begin()

    def assert_erases(self, key: Key, subject: str, *kept: str) -> None:
        receipt = self.erase(key, subject)
        self.assertEqual((receipt["state"], self.mark.on_disk(self.node)), ("erased", set(kept)))
        self.assertLessEqual(receipt["requested"], receipt["finished"])
        self.restart_at("+2m")
        self.assertEqual(self.receipt(key, subject), receipt)

    def assert_deletes_and_erases(self, key: Key, subject: str, *kept: str) -> None:
        self.refused("not_found", key, f"GET {subject}/deletion")
        self.does(key, f"DELETE {subject}")
        self.assertIn(self.receipt(key, subject)["state"], ("deleting", "deleted"))
        self.restart_at("+1m")  # The deletion of a tenant begins after some seconds.
        self.assertNotIn("finished", self.receipt_in(key, subject, "deleted"))
        self.assert_erases(key, subject, *kept)

    def test_a_user_is_deleted_and_later_erased(self) -> None:
        self.fill(self.room)
        self.send(self.bob.token, self.room, self.mark["his"])
        self.assert_deletes_and_erases(self.desk, self.user_path, "his")

    def test_a_room_is_deleted_and_later_erased(self) -> None:
        self.fill(self.room)
        for to in self.room, f"@{self.bob.name}":
            seq = self.send_file(self.ada.token, to, self.mark["also elsewhere"].encode())
        self.assert_deletes_and_erases(self.desk, self.room_path, "also elsewhere")
        self.assertEqual(
            self.does(self.bob.token, f"GET conversations/@{self.ada.name}/messages/{seq}/file"),
            self.mark["also elsewhere"].encode())

    def test_a_tenant_is_deleted_and_later_erased(self) -> None:
        self.fill(self.room)
        self.user_in(self.tenant(), display_name=self.mark["of another tenant"])
        self.assert_deletes_and_erases(self.key, self.tenant_path, "of another tenant")

    def test_a_tenant_is_erased_with_the_files_of_an_unbound_backend(self) -> None:
        def upload(place: str, tenant: str = self.desk.tenant) -> Any:
            return self.does(self.key, "POST files", self.mark[place].encode(),
                             Parley_Tenant=tenant)

        upload("unsent")
        upload("of another tenant", self.tenant().tenant)
        self.does(self.key, f"POST {self.room_path}/messages",
                  {"file": {"name": "invoice", **upload("of a deleted room")}},
                  Parley_Tenant=self.desk.tenant)
        self.does(self.desk, f"DELETE {self.room_path}")
        self.assert_erases(self.key, self.tenant_path, "of another tenant")

    def test_the_erasure_of_a_tenant_survives_a_kill(self) -> None:
        self.fill(self.room)
        self.fill(f"@{self.bob.name}", "direct ")
        self.does(self.ada.token, "PATCH me", {"display_name": self.mark["name"]})
        self.does(self.ada.token, "POST files", self.mark["unsent file"].encode())
        self.report(self.send(self.ada.token, self.room, self.mark["evidence"]))
        age_uploads(f"{self.node.place.name}/data")
        self.does(self.key, f"POST {self.tenant_path}/erasure", status=202)
        self.restart_at("+1m")
        self.receipt_in(self.key, self.tenant_path, "erased")
        self.assertEqual(self.mark.on_disk(self.node), set())
        self.assertEqual(self.ask(self.key, f"GET {self.tenant_path}").status, 404)

    def test_a_repeated_erasure_of_a_direct_chat_spares_its_later_messages(self) -> None:
        chat = self.fill(f"@{self.bob.name}")
        path = f"conversations/{chat}"
        age_uploads(f"{self.node.place.name}/data")
        self.does(self.desk, f"POST {path}/erasure", status=202, Idempotency_Key="once")
        self.receipt_in(self.desk, path, "erased")
        self.assertEqual(self.mark.on_disk(self.node), set())
        self.send(self.ada.token, f"@{self.bob.name}", self.mark["later"])
        self.does(self.desk, f"POST {path}/erasure", status=202, Idempotency_Key="once")
        self.assertEqual(self.texts(self.bob.token, chat), [self.mark["later"]])
        self.assert_erases(self.desk, path)

    def test_an_erasure_finds_files_whose_grace_has_ended(self) -> None:
        """The rows of an unused file go first, and the sweep deletes its bytes later."""
        self.fill(self.room)
        self.does(self.desk, f"DELETE {self.user_path}")
        self.receipt_in(self.desk, self.user_path, "deleted")
        self.restart_at("+25h")
        wait_for(lambda: self.does(self.key, f"GET {self.tenant_path}/usage")["file_bytes"] == 0)
        self.assertEqual(self.erase(self.desk, self.user_path)["state"], "erased")
        self.assertEqual(self.mark.on_disk(self.node), set())

    def assert_retained_until_deleted(self, subject: str, case: Any) -> None:
        receipt = self.erase(self.desk, subject)
        self.assertEqual((receipt["state"], receipt.get("retained_by"), receipt.get("cases")),
                         ("retained", ["evidence"], [case]))
        self.assertEqual(self.mark.on_disk(self.node), {"evidence"})
        self.restart()
        self.assertEqual(self.receipt(self.desk, subject)["state"], "retained")
        self.delete_case(self.desk, case)
        self.assertEqual(self.all_of(self.desk, "cases", "cases"), [])
        self.assertNotIn("cases", self.receipt_in(self.desk, subject, "erased"))
        self.assertEqual(self.mark.on_disk(self.node), set())

    def test_a_case_retains_a_message_of_a_user(self) -> None:
        self.fill(f"@{self.bob.name}")
        case = self.report(self.send_file(self.ada.token, self.room,
                                          self.mark["evidence"].encode()))
        self.assert_retained_until_deleted(self.user_path, case)
        self.assertEqual(self.does(self.desk, f"GET {self.user_path}/erasure")["state"], "erased")

    def test_a_case_retains_a_title_of_a_user(self) -> None:
        self.room = self.room_of(self.ada, self.bob, title=self.mark["evidence"])
        self.does(self.ada.token, f"PATCH rooms/{self.room}", {"owner": self.bob.name})
        self.bob, owner = self.user_in(self.desk), self.bob
        self.does(owner.token, f"POST rooms/{self.room}/members", {"members": [self.bob.name]})
        self.assert_retained_until_deleted(self.user_path, self.report())

    def test_a_case_retains_a_message_of_a_room(self) -> None:
        case = self.report(self.send(self.ada.token, self.room, self.mark["evidence"]))
        self.fill(self.room)
        self.assert_retained_until_deleted(self.room_path, case)

    def test_an_event_retains_a_user_until_it_is_delivered(self) -> None:
        feed = self.feed({"events": ["user.deleted"]})
        self.does(self.desk, f"POST {self.user_path}/erasure")
        self.restart_at("+1m")  # An erasure first gives the event some seconds.
        receipt = self.receipt_in(self.desk, self.user_path, "retained", "erased")
        self.assertEqual((receipt["state"], receipt.get("retained_by")), ("retained", ["events"]))
        self.assertEqual(self.does(self.desk, f"GET {self.user_path}/erasure")["state"], "retained")
        self.key = Key(add_key(self.node, "webhooks", "read"))
        self.settle(feed, done=[x["cursor"] for x in self.pull(feed)])
        self.receipt_in(self.desk, self.user_path, "erased")

    def test_an_open_import_delays_only_the_erasure_of_its_author(self) -> None:
        batch = {"key": "old", "fingerprint": "1"}
        self.does(self.desk, "POST imports", {
            **batch, "start": 2, "head": {"title": "Old", "time": TIME},
            "messages": [{"sender": self.ada.id, "time": TIME, "text": self.mark["imported"]}]})
        self.does(self.desk, f"POST {self.user_path}/erasure")
        wait_for(lambda: [x for x in self.node.ctl("jobs")["jobs"] if "import" in x["waits_for"]])

        south = self.tenant()
        zoe = self.user_in(south, display_name=self.mark["name"])
        self.assertEqual(self.erase(south, f"users/{zoe.id}")["state"], "erased")
        self.assertEqual(self.mark.on_disk(self.node), {"imported"})
        waiting = wait_for(lambda: (x := self.receipt(self.desk, self.user_path)).get("waits_for")
                           and x)
        self.assertIn(waiting["state"], ("deleting", "erasing"))
        self.does(self.desk, "POST imports", {**batch, "start": 3, "last": True})
        self.receipt_in(self.desk, self.user_path, "erased")
        self.assertEqual(self.mark.on_disk(self.node), set())

    def test_an_erasure_deletes_the_direct_chats_in_which_no_person_remains(self) -> None:
        def chats() -> set[str]:
            return {x["room"] for x in self.all_of(self.desk, "chats", "rooms")}

        def chat_with(token: str, place: str) -> str:
            return self.does(token, f"POST conversations/@{self.ada.name}/messages",
                             {"text": self.mark[place]})["conversation"]
        gone = self.user_in(self.desk)
        with_bob = chat_with(self.bob.token, "of a person")
        others = {chat_with(self.desk, "of the service"), chat_with(gone.token, "of a deleted one")}
        wait_for(lambda: chats() == {with_bob, *others})
        self.does(self.desk, f"DELETE users/{gone.id}")
        self.receipt_in(self.desk, f"users/{gone.id}", "deleted")
        self.assert_erases(self.desk, self.user_path, "of a person")
        self.assertEqual(chats(), {with_bob})
        self.assertEqual(self.texts(self.bob.token, with_bob), [self.mark["of a person"]])


class InACluster(Desk, ClusterApp):
    def test_erasures_wait_for_a_node_that_is_down_and_the_operator_sees_them(self) -> None:
        self.key = Key(self.add_key("vendor", *ALL_SCOPES))
        *others, away = self.nodes
        self.begin()
        self.fill(self.room)
        subjects = [(self.desk, self.room_path)]
        self.ada = self.user_in(self.desk)
        self.fill(f"@{self.bob.name}", "user's ")
        subjects.append((self.desk, f"users/{self.ada.id}"))
        south = self.tenant()
        self.user_in(south, display_name=self.mark["of the tenant"])
        subjects.append((self.key, f"tenants/{south.tenant}"))
        self.mark.wait_until_on_disk(away)
        wait_for(lambda: self.ask(self.key, f"GET tenants/{south.tenant}").status == 200)
        for node in self.nodes:
            age_uploads(f"{node.place.name}/data")

        away.kill()
        for key, subject in subjects:
            self.does(key, f"POST {subject}/erasure", status=202)
        for key, subject in subjects:
            wait_for(lambda x=key, y=subject: (z := self.receipt(x, y))["state"] == "erasing"
                     and z.get("waits_for"))

        def waiting() -> list[Any]:
            listed = json.loads(jobs(self.node, "--json").stdout or "{}")
            return [x for x in listed.get("jobs", []) if x["waits_for"]]
        wait_for(lambda: {self.room, south.tenant} < {x["of"] for x in waiting()})
        wait_for(lambda: [x for x in waiting() if "node 3" in x["waits_for"]])
        self.assertIn("node 3", jobs(self.node).stderr)
        wait_for(lambda: total("parley_jobs", *others) >= len(subjects))
        stalled = total("parley_jobs_stalled_seconds", *others)
        wait_for(lambda: total("parley_jobs_stalled_seconds", *others) > stalled + 2)

        away.start()
        for key, subject in subjects:
            self.receipt_in(key, subject, "erased")
        self.assertEqual(self.mark.on_disk(*self.nodes), set())
        wait_for(lambda: jobs(self.node).stdout == "no job is running\n")
        wait_for(lambda: total("parley_jobs", *self.nodes) == 0
                 == total("parley_jobs_stalled_seconds", *self.nodes))


if __name__ == "__main__":
    unittest.main()
