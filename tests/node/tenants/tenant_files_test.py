#!/usr/bin/env python3
"""The files of one tenant do not exist, and do not count, in another."""
import os
import time
import unittest
from typing import Any

from app_backend import unique
from tenant_backend import OneNode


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


if __name__ == "__main__":
    unittest.main()
