"""Keeps the messages that were refused while no call waited (docs/build/clients.md, S12)."""

import logging
from typing import Any

from . import _limits as limits
from ._model import Model
from ._store import Store
from .models import Error

_log = logging.getLogger("parley_chat")


class Refused(Model):
    """A message or a revision that the node has refused for good."""

    key: int
    conversation: str
    request: str
    """The name of the request: `send` or `revise`."""
    fields: dict[str, Any]
    refusal: Error

    @property
    def text(self) -> str | None:
        return self.fields.get("text")


class Refusals:
    """They lie apart from the outbox, so a program that never discards one can still send."""

    def __init__(self, store: Store) -> None:
        self._store = store
        self.kept = {x.key: x for x in store.load("refused/", Refused).values()}

    def keep(self, refused: Refused) -> None:
        if len(self.kept) >= limits.MAX_OUTBOX:
            oldest = self.kept[min(self.kept)]
            _log.error("a refused message to %s was discarded: too many are kept",
                       oldest.conversation)
            self.discard(oldest.key)
        self.kept[refused.key] = refused
        self._store.put(_row(refused.key), refused)

    def discard(self, key: int) -> None:
        if self.kept.pop(key, None):
            self._store.delete(_row(key))


def _row(key: int) -> str:
    return f"refused/{key:016}"
