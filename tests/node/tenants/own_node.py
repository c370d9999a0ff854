"""A node for each test, whose disk the test searches and whose clock it moves."""
import glob
import json
import os
import subprocess
import unittest.mock

from app_backend import add_key
from disk_files import files_below
from http_node import BIN, Node
from tenant_backend import ALL_SCOPES, Key, Tenants


def files_with(node: Node, word: str) -> list[str]:
    """A key in a table leaves out the bytes that it shares with the key before it."""
    return [path for path, content in files_below(f"{node.place.name}/data").items()
            if word[2:-1].encode() in content]


class OwnNode(Tenants):
    options: tuple[str, ...] = ("--search", "--sealed", "--notices", "--user-rate", "0")

    def setUp(self) -> None:
        self.node = self.enterContext(Node(*self.options))
        self.key = Key(add_key(self.node, *ALL_SCOPES))

    def restart(self) -> set[str]:
        """Kills the node and checks its store. Returns the letters of the kinds of its rows."""
        self.node.kill()
        found = json.loads(subprocess.run(
            [os.path.join(BIN, "parleyctl"), "--json", "store", "check",
             f"{self.node.place.name}/data"], check=False, stdout=subprocess.PIPE).stdout)
        self.node.start()
        self.assertFalse(found["wrong"], found)
        return set(found["kinds"])

    def restart_at(self, time: str) -> None:
        """Takes a time as libfaketime does: `+3d`, or `@2031-01-30 12:00:00`."""
        library, = glob.glob("/usr/lib/*/faketime/libfaketimeMT.so.1")
        self.node.kill()
        with unittest.mock.patch.dict(  # jemalloc would ask for the time too early.
                os.environ, LD_PRELOAD=f"{library}:libtcmalloc_minimal.so.4", FAKETIME=time,
                FAKETIME_DONT_FAKE_MONOTONIC="1", FAKETIME_FORCE_MONOTONIC_FIX="0", TZ="UTC"):
            self.node.start()

    def purge(self) -> None:
        """Erases a user who has nothing, which purges all earlier erasures."""
        self.node.ctl("--timeout", "60", "erase", "user", self.user().name, "--yes")

    def audited(self, event: str) -> list[str]:
        return self.node.operate("GET", f"audit?containing={event}").json["lines"]
