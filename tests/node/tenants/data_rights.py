"""What the tests of exports and of the receipts of deletions have in common."""
import base64
import contextlib
import os
import urllib.parse
from collections.abc import Iterable, Iterator
from typing import Any

from disk_files import age_uploads, settled_files_below
from http_node import Node
from tenant_backend import Key, Tenants
from webhook_receiver import wait_for


class Markers(dict[str, str]):
    """A random word for each place in which a test writes something, made on first use."""

    def __missing__(self, place: str) -> str:
        return self.setdefault(place, base64.b32encode(os.urandom(15)).decode().lower())

    def found_in(self, contents: Iterable[bytes]) -> set[str]:
        """Half a word counts, because compression or the end of a block may split it."""
        everything = b"\0".join(contents)
        return {place for place, word in self.items()
                if word[2:12].encode() in everything or word[12:22].encode() in everything}

    def on_disk(self, *nodes: Node) -> set[str]:
        return self.found_in(content for x in nodes
                             for content in settled_files_below(f"{x.place.name}/data").values())

    def wait_until_on_disk(self, *nodes: Node) -> None:
        """A follower may get a write after its answer."""
        with contextlib.suppress(AssertionError):
            wait_for(lambda: self.on_disk(*nodes) == set(self))
            return
        raise AssertionError(f"the search misses {set(self) - self.on_disk(*nodes)}")


class DataRights(Tenants):
    """A subject is the path of a user, a conversation or a tenant."""

    def export_pages(self, key: Key, user: str) -> Iterator[Any]:
        route = f"GET users/{user}/export"
        yield (page := self.does(key, route))
        while "next" in page:
            yield (page := self.does(key, f"{route}?page={urllib.parse.quote(page['next'])}"))

    def receipt(self, key: Key, subject: str) -> Any:
        return self.does(key, f"GET {subject}/deletion")

    def receipt_in(self, key: Key, subject: str, *states: str) -> Any:
        """Returns the receipt once it has one of these states."""
        return wait_for(lambda: (x := self.receipt(key, subject))["state"] in states and x)

    def erase(self, key: Key, subject: str) -> Any:
        """Returns the first receipt that says `erased` or `retained`."""
        age_uploads(f"{self.node.place.name}/data")
        self.does(key, f"POST {subject}/erasure", status=202)
        return self.receipt_in(key, subject, "erased", "retained")

    def delete_case(self, key: Key, case: Any) -> None:
        self.does(key, f"DELETE conversations/{case['conversation']}/cases/{case['seq']}",
                  status=204)
