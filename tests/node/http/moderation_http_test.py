"""Cases and erasing over HTTP, at the operator's port of a real node."""

import json
import pathlib
import socket
import time
import unittest
from typing import Any

from disk_files import files_below
from http_node import Answer, Node
from webhook_receiver import wait_for


class Moderation(unittest.TestCase):
    def setUp(self) -> None:
        self.node = self.enterContext(Node())
        self.data = pathlib.Path(self.node.place.name) / "data"
        self.eve = self.node.register("eve")
        self.bob = self.node.register("bob")

    def call(self, method: str, path: str, body: Any = None, key: str = "admin.key") -> Answer:
        return self.node.operate(method, path, body, self.node.secret(key))

    def send(self, text: str, **more: Any) -> Any:
        return self.node.ask("POST", "/v1/conversations/@bob/messages", more or {"text": text},
                             self.eve).json

    def reported(self, **more: Any) -> str:
        sent = self.send("threat", **more)
        said = self.node.ask("POST", "/v1/reports", {
            "conversation": sent["conversation"], "seqs": [sent["seq"]], "reason": "threat"},
            self.bob)
        self.assertLess(said.status, 300, said.bytes)
        return f"{sent['conversation']}-{sent['seq']}"

    def is_on_disk(self, text: str) -> bool:
        return any(text.encode() in x for x in files_below(self.data).values())

    def test_a_moderator_works_through_the_queue(self) -> None:
        def moderator(method: str, path: str, body: Any = None) -> Answer:
            return self.call(method, path, body, "moderator.key")
        case = self.reported()
        self.assertEqual([x["case"] for x in moderator("GET", "reports").json["cases"]], [case])
        shown = moderator("GET", f"reports/{case}").json
        self.assertEqual(shown["evidence"][0]["text"], "threat")
        seen = {"version": shown["version"]}
        locked = moderator("POST", f"reports/{case}/lock", {**seen, "seconds": 60})
        self.assertIn("locked_until", locked.json)
        self.assertEqual(moderator("POST", f"reports/{case}/dismiss", seen).status, 409)
        self.assertEqual(moderator("GET", "reports").json["cases"], [])
        self.assertEqual(len(moderator("GET", "reports?all=true").json["cases"]), 1)

    def test_a_moderator_gets_the_file_of_a_case_in_pieces(self) -> None:
        content = bytes(range(256)) * 300
        file = self.node.ask("PUT", "/v1/files", content, self.eve).json
        path = f"reports/{self.reported(file={'name': 'a', **file})}/files/{file['sha256']}"
        pieces = [self.call("GET", f"{path}?offset={x}", key="moderator.key").json
                  for x in (0, 65536)]
        self.assertEqual(pieces[0]["size"], len(content))
        self.assertEqual(bytes.fromhex("".join(x["hex"] for x in pieces)), content)

    def test_what_a_key_may_not_do_is_refused(self) -> None:
        case = self.reported()
        for status, key, method, path, body in (
                (403, "viewer.key", "GET", "reports", None),
                (403, "moderator.key", "POST", "users/@eve/lock", None),
                (403, "moderator.key", "POST", "erasures", {"user": "eve"}),
                (403, "moderator.key", "POST", f"reports/{case}/keep", {"until": 0}),
                (400, "admin.key", "POST", f"reports/{case}/lock", {"seconds": 31 * 86400}),
                (400, "admin.key", "POST", "erasures", {"user": "eve", "sinse": 1}),
                (400, "admin.key", "POST", "erasures", {"file": "abc"}),
                (404, "admin.key", "GET", f"reports/{case}0", None),
                (404, "moderator.key", "GET", f"reports/{case}/files/{'0' * 64}", None),
                (400, "moderator.key", "GET", f"reports/{case}/files/abc", None),
                (404, "admin.key", "GET", "reports/none", None)):
            with self.subTest(path):
                self.assertEqual(self.call(method, path, body, key).status, status)

    def test_the_query_of_an_order_is_read(self) -> None:
        self.send("from before")
        self.assertEqual(self.call("POST", "erasures?since=2100-01-01", {"user": "@eve"}).status,
                         202)
        until = time.monotonic() + 20
        while self.call("GET", "erasures").json["state"] != "hidden":
            self.assertLess(time.monotonic(), until)
        left = self.node.ask("GET", "/v1/conversations/@eve/messages", token=self.bob)
        self.assertIn(b"from before", left.bytes)
        self.assertEqual(self.call("POST", "users/@eve/lock?until=2100-01-01").status, 204)
        self.assertIn("locked_until", json.dumps(self.node.ctl("inspect", "user", "eve")))

    def test_a_query_that_may_be_misread_is_refused(self) -> None:
        for method, path, body in (
                ("POST", "erasures?sinse=2100-01-01", {"user": "eve"}),
                ("POST", "erasures?since=", {"user": "eve"}),
                ("POST", "erasures?since=2100-01-01&since=2000-01-01", {"user": "eve"}),
                ("POST", "erasures?since=2100-01-01", {"user": "eve", "since": "2000-01-01"}),
                ("PATCH", "webhooks/1?stat=off", None),
                ("DELETE", "webhooks/1?dry_run=true", None)):
            with self.subTest(path):
                self.assertEqual(self.call(method, path, body).status, 400)

    def test_an_order_needs_no_body_and_no_capital_in_bearer(self) -> None:
        with socket.create_connection(("127.0.0.1", self.node.monitoring)) as line:
            line.sendall("POST /v1/users/@eve/lock HTTP/1.1\r\nHost: node\r\nAuthorization: "
                         f"bearer {self.node.secret('admin.key')}\r\n\r\n".encode())
            self.assertRegex(line.recv(100), b"^HTTP/1.1 204 ")

    def test_a_patch_with_one_wrong_field_changes_nothing(self) -> None:
        added = self.call("POST", "webhooks", {"url": "http://127.0.0.1:9/", "state": "off"})
        self.assertEqual(added.status, 201, added.bytes)
        before = self.call("GET", "webhooks/1").json
        for wrong in ({"events": ["no.such"]}, {"timeout_ms": "long"}, {"colour": "red"}):
            with self.subTest(wrong):
                said = self.call("PATCH", "webhooks/1", {"url": "http://127.0.0.1:9/new", **wrong})
                self.assertEqual(said.status, 400)
                self.assertEqual(self.call("GET", "webhooks/1").json, before)

    def test_an_erased_message_is_on_no_disk(self) -> None:
        text = "QZXJVKWPFGBYMHDU"
        sent = self.send(text)
        self.assertTrue(self.is_on_disk(text))
        ordered = self.call("POST", "erasures",
                            {"conversation": sent["conversation"], "seqs": [sent["seq"]]})
        self.assertEqual(ordered.status, 202)
        purge = f"erasures/{ordered.json['erasure']}/purge"
        until = time.monotonic() + 20
        while self.call("POST", purge).json["state"] != "erased":
            self.assertLess(time.monotonic(), until)
        self.assertFalse(self.is_on_disk(text))
        self.assertEqual(self.call("GET", "erasures").json, {"state": "hidden"})

    def test_a_purge_ends_after_a_restart(self) -> None:
        for _ in range(2):
            order = wait_for(lambda: self.call("POST", "erasures", {"user": "eve"})
                             .json.get("erasure"))
            wait_for(lambda x=order: self.call("POST", f"erasures/{x}/purge")
                     .json.get("state") == "erased")
            self.node.kill()
            self.node.start()


if __name__ == "__main__":
    unittest.main()
