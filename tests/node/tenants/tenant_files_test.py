#!/usr/bin/env python3
"""The files of one tenant do not exist, and do not count, in another."""
import hashlib
import os
import time
import unittest
from typing import Any

from app_backend import unique
from tenant_backend import OneNode
from webhook_receiver import wait_for

LARGE = 600_000  # Two files of this size exceed the quota.


class Files(OneNode):
    options: tuple[str, ...] = ("--file-quota", "1")

    def setUp(self) -> None:
        self.north, self.south = self.tenant(), self.tenant()

    def upload(self, token: str, content: bytes = b"") -> Any:
        return {"name": "a.bin", **self.does(token, "POST files", content or os.urandom(9))}


class Imports(Files):
    def test_a_bound_key_imports_only_the_files_of_its_tenant(self) -> None:
        def batch(sender: str, token: str) -> Any:
            then = int(time.time() - 60) * 10**6
            return {"key": unique("room"), "fingerprint": "1", "start": 2,
                    "head": {"time": then, "title": "old"},
                    "messages": [{"sender": sender, "time": then, "file": self.upload(token)}]}
        office = self.bound_key(self.north.tenant)
        ada, zoe = self.user_in(self.north), self.user_in(self.south)
        self.does(office, "POST imports", batch(ada.name, ada.token))
        self.does(self.north, "POST imports", batch("shop", self.north))
        for sender, token in (("shop", self.south), ("shop", self.key), (zoe.name, zoe.token)):
            self.refused("unknown_file", office, "POST imports", batch(sender, token))


class Services(Files):
    def test_a_file_exists_in_the_tenants_for_which_it_was_uploaded(self) -> None:
        keys = self.north, self.south, self.tenant(), self.key
        routes = [f"POST conversations/{self.room_in(x)}/messages" for x in keys]
        for uploader, count in ((self.north, 1), (self.south, 2), (self.key, 4)):
            message = {"file": self.upload(uploader, b"logo")}
            self.assertEqual([self.ask(*x, message).json.get("code") for x in zip(keys, routes)],
                             [None] * count + ["unknown_file"] * (4 - count))

    def test_each_tenant_has_its_own_uploads(self) -> None:
        uploads = [(self.stream(self.tenant(), "quiet_login"), os.urandom(2)) for _ in range(8)]
        for offset in (0, 1):
            for stream, content in uploads:
                said = stream.ask("put_file", sha256=hashlib.sha256(content).hexdigest(), size=2,
                                  offset=offset, data=content[offset:offset + 1].hex())
                self.assertEqual(said["file_state"]["held"], offset + 1)


class Quotas(Files):
    def fits(self, key: str) -> bool:
        stream, _ = self.log_in(key, "quiet_login")
        said = stream.ask("put_file", sha256=os.urandom(32).hex(), size=LARGE)
        self.assertIn(said.get("error", {}).get("code"), (None, "quota_exceeded"))
        return "error" not in said

    def test_each_tenant_has_its_own_quota_and_gets_it_back(self) -> None:
        content, keys = os.urandom(LARGE), (self.north, self.south, self.key)
        for key in keys:
            self.assertTrue(self.fits(key))
            self.upload(key, content)
            self.assertFalse(self.fits(key))
        self.node.kill()
        self.node.options += ("--file-grace", "1")
        self.node.start()
        wait_for(lambda: all(self.fits(x) for x in keys), backs_off=True)


if __name__ == "__main__":
    unittest.main()
