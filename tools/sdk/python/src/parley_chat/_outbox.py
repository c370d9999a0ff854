"""Sends each entry until it is stored or refused for good (docs/build/clients.md, "Sending")."""

import asyncio
import logging
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

from . import _limits as limits
from ._connection import Connection
from ._errors import NetworkError, ParleyError, RefusedError
from ._model import Model
from ._refused import Refusals, Refused
from ._sealed import SealedConversations, is_plain, sealed_only
from ._session import Session
from ._store import Store
from ._tasks import Tasks
from .models import ClientId, Error, Sent, ServerFrame

_log = logging.getLogger("parley_chat")


class Entry(Model):
    key: int = 0
    conversation: str
    request: str
    fields: dict[str, Any]
    device: str = ""
    """The device under whose id the entry has left. Its counter holds for that one only."""
    counter: int = 0
    tried: int = 0
    is_stale: bool = False
    """It names a seq from before a restore, which may now be that of another message."""

    @property
    def names_seq(self) -> bool:
        return any(self.fields.get(x) for x in ("target", "reply_to", "thread"))

    @property
    def is_plain(self) -> bool:
        return is_plain(self.request, self.fields)


@dataclass
class _Queue:
    entries: dict[int, Entry] = field(default_factory=dict)
    not_before: float = 0
    is_asking: bool = False
    asked_on: Connection | None = None
    """The node has answered on this connection whether the conversation is sealed, or refused."""


class Outbox:
    def __init__(self, session: Session, store: Store, tasks: Tasks, sealed: SealedConversations,
                 on_stored: Callable[[Sent], None]) -> None:
        self._session = session
        self._store = store
        self._tasks = tasks
        self._sealed = sealed
        self._on_stored = on_stored
        self._queues: dict[str, _Queue] = {}
        self._in_flight: set[int] = set()
        self._outcomes: dict[int, asyncio.Future[Sent]] = {}
        self.refusals = Refusals(store)
        self._last_key = max(self.refusals.kept, default=0)
        for entry in store.load("outbox/", Entry).values():
            self._append(entry)
        session.listeners.append(self._receive)

    def add(self, entry: Entry) -> asyncio.Future[Sent]:
        """The entry is durable after the next commit of the store."""
        if sum(len(x.entries) for x in self._queues.values()) >= limits.MAX_OUTBOX:
            raise RefusedError("outbox_full", f"{limits.MAX_OUTBOX} messages are waiting already",
                               retryable=True)
        entry.key = self._last_key + 1
        self._store.put(_row(entry), entry)
        self._append(entry)
        outcome = self._outcomes[entry.key] = asyncio.get_running_loop().create_future()
        self._pump()
        return outcome

    def writes_to_timeline(self, conversation: str) -> bool:
        """Tells whether entries wait for the conversation, and none of them can be `apart`."""
        queue = self._queues.get(conversation)
        return queue is not None and all(x.request == "send" and not x.fields.get("thread")
                                         for x in queue.entries.values())

    def abandon(self, error: ParleyError) -> None:
        for outcome in self._outcomes.values():
            if not outcome.done():
                outcome.set_exception(error)
                outcome.exception()  # The entry stays in the store, so nothing is to be logged.

    def _append(self, entry: Entry) -> None:
        self._last_key = max(self._last_key, entry.key)
        self._queues.setdefault(entry.conversation, _Queue()).entries[entry.key] = entry

    def _receive(self, frame: ServerFrame) -> None:
        if self._session.is_reset(frame):
            for entry in (x for queue in self._queues.values() for x in queue.entries.values()):
                if entry.names_seq:
                    entry.is_stale = True
                    self._store.put(_row(entry), entry)
        if frame.session:
            self._pump()

    def _pump(self) -> None:
        if not (connection := self._session.online):
            return
        device = self._session.identity.devices[0]
        for queue in [x for x in self._queues.values()
                      if x.not_before <= time.monotonic() and not x.is_asking]:
            previous = 0
            for entry in queue.entries.values():
                if (queue.asked_on is not connection
                        and self._sealed.needs_asking(entry.conversation) and entry.is_plain):
                    queue.is_asking = True
                    self._tasks.spawn(self._ask(connection, queue, entry.conversation))
                    break
                if entry.key not in self._in_flight:
                    if len(self._in_flight) >= limits.MAX_IN_FLIGHT:
                        return
                    self._in_flight.add(entry.key)
                    self._stamp(entry, device)
                    self._tasks.spawn(self._attempt(connection, entry, device, previous))
                # The outcome of such an entry decides what the next one follows.
                if entry.device != device or entry.is_stale or self._is_barred(entry):
                    break
                previous = entry.counter

    def _is_barred(self, entry: Entry) -> bool:
        return self._sealed.has(entry.conversation) and entry.is_plain

    async def _ask(self, connection: Connection, queue: _Queue, conversation: str) -> None:
        try:
            await self._sealed.check(connection, conversation)
            queue.asked_on = connection
        except (RefusedError, NetworkError) as error:
            await asyncio.sleep(max(error.retry_after, limits.SHORTEST_WAIT))
        queue.is_asking = False
        self._pump()

    def _stamp(self, entry: Entry, device: str) -> None:
        if entry.device not in ("", device) or self._is_barred(entry):
            return
        entry.tried = self._session.now()
        if not entry.device:
            me = self._session.identity
            entry.device = device
            entry.counter = me.counter = max(me.counter + 1, entry.tried)
            self._session.save()
        self._store.put(_row(entry), entry)

    async def _attempt(self, connection: Connection, entry: Entry, device: str,
                       previous: int) -> None:
        queue = self._queues[entry.conversation]
        await self._store.commit()
        sent = None
        try:
            if entry.is_stale:
                self._finish(entry, RefusedError(
                    "restored", "the node was restored, so the seq may name another message"))
            elif entry.device == device and not self._is_barred(entry):
                fields = {**entry.fields, "counter": entry.counter, "previous": previous}
                with self._sealed.guard(entry.conversation if entry.is_plain else None):
                    sent = (await connection.request(entry.request, fields)).sent
            elif not entry.device:
                raise sealed_only()
            elif not (sent := await self._find(entry, device)):
                entry.device = ""
            if sent:
                self._on_stored(sent)
                self._finish(entry, sent)
        except (RefusedError, NetworkError) as error:
            if error.retryable and not (error.code == "too_fast"
                                        and error.retry_after > limits.LONGEST_WAIT):
                pause = max(error.retry_after, limits.SHORTEST_WAIT)
                queue.not_before = max(queue.not_before, time.monotonic() + pause)
            else:
                self._finish(entry, error)
        self._in_flight.discard(entry.key)
        self._pump()
        await self._store.commit()
        while (left := queue.not_before - time.monotonic()) > 0:  # noqa: ASYNC110
            await asyncio.sleep(left)
        self._pump()

    async def _find(self, entry: Entry, device: str) -> Sent | None:
        """Looks in history for an entry that has left as another device, or before the sealing."""
        if entry.device != device:
            await asyncio.sleep(limits.LATE_ARRIVAL - (self._session.now() - entry.tried) / 1e6)
        wanted = ClientId(device=entry.device, counter=str(entry.counter))
        fields = {"since": entry.counter - limits.CLOCK_SKEW * 10**6, "limit": limits.PAGE}
        while page := await self._session.history(entry.conversation, fields):
            for x in page.messages:
                if x.client_id == wanted:
                    return Sent(conversation=x.conversation, seq=x.seq, time=x.time, repeated=True)
            if not page.more:
                break
            fields["from"] = page.messages[-1].seq + 1
        return None

    def _finish(self, entry: Entry, result: Sent | ParleyError) -> None:
        self._store.delete(_row(entry))
        entries = self._queues[entry.conversation].entries
        del entries[entry.key]
        if not entries:
            del self._queues[entry.conversation]
        outcome = self._outcomes.pop(entry.key, None)
        if outcome and not outcome.done():
            if isinstance(result, Sent):
                outcome.set_result(result)
            else:
                outcome.set_exception(result)
        elif not isinstance(result, Sent):
            _log.error("a message to %s was refused: %s", entry.conversation, result)
            self.refusals.keep(Refused(
                key=entry.key, conversation=entry.conversation, request=entry.request,
                fields=entry.fields,
                refusal=Error(code=result.code, text=result.text, retryable=result.retryable)))


def _row(entry: Entry) -> str:
    return f"outbox/{entry.key:016}"
