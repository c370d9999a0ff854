"""Reads the webhook requests and the pushes that a node has captured."""

import math
import threading
import time
from collections.abc import Callable

from .._errors import RefusedError
from .._model import Model
from ._server import Server

_LONGEST_WAIT_SECONDS = 30
_ITEMS_IN_ERROR = 5


class WebhookRequest(Model):
    """One attempt to call a webhook, as its receiver would get it."""

    number: int
    webhook: int
    url: str
    headers: dict[str, str]
    body: str
    status: int


class Push(Model):
    number: int
    app: str
    token: str
    user: str
    """The user's name, not the app's id."""
    conversation: str
    seq: int
    kind: str
    badge: int
    title: str
    text: str
    silent: bool
    sound: str


class Captures[Item: Model]:
    def __init__(self, server: Server, route: str, kind: type[Item]) -> None:
        self._server, self._route, self._kind = server, route, kind
        self._returned: set[str] = set()
        self._lock = threading.Lock()

    def all(self) -> list[Item]:
        """Returns all items, once those that are due have come."""
        self._server.ask("clock", {"seconds": 0})
        page = self._server.ask(self._route)
        if page["dropped"]:
            raise RuntimeError(f"the node has dropped {page['dropped']} captured {self._route}: "
                               "share a node among fewer tests")
        return [self._kind.model_validate(x) for x in page["items"]]

    def wait_for[Entry](self, wanted: str, select: Callable[[list[Item]], dict[str, Entry]],
                        seconds: float) -> Entry:
        """Returns the first entry that no earlier wait has returned.

        `select` picks the wanted entries from the items, each under a key that its repeats share.
        """
        __tracebackhide__ = True  # pytest then shows the line of the test.
        deadline = time.monotonic() + seconds
        items: list[Item] = []
        after = wait = 0
        while True:
            page = self._server.ask(f"{self._route}?after={after}&wait={wait}")
            items += map(self._kind.model_validate, page["items"])
            after, unknown = page["last"], ""
            try:
                with self._lock:
                    for key, entry in select(items).items():
                        if key not in self._returned:
                            self._returned.add(key)
                            return entry
            except RefusedError as error:  # The app may be about to create the user or the room.
                if error.code not in ("unknown_user", "unknown_conversation"):
                    raise
                unknown = f" ({error.text})"
            wait = min(math.ceil(deadline - time.monotonic()), _LONGEST_WAIT_SECONDS)
            if wait <= 0:
                raise AssertionError("\n".join([
                    f"no {wanted} came within {seconds} s{unknown}. "
                    f"Captured {self._route}: {len(items)}",
                    *(str(getattr(x, "body", x)) for x in items[-_ITEMS_IN_ERROR:])]))
