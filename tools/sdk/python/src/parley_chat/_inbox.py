"""Hands over each message once and in order (docs/build/clients.md, "Receiving").

A push is acknowledged once the store has the conversation's head. Whatever lies between the
last handled message and that head can be read from history, so the buffer may drop it.
"""

import asyncio
import contextlib
import time
from collections import deque
from dataclasses import dataclass, field
from typing import NoReturn

from pydantic import Field

from . import _limits as limits
from ._connection import Connection, Fields
from ._errors import NetworkError, ParleyError, RefusedError
from ._model import Model
from ._session import Session
from ._store import Store
from ._tasks import Signal
from .models import Message, Sent, ServerFrame


class Cursor(Model):
    handled: int = 0
    head: int = 0
    start: int = 0
    """The first seq that the node has offered. Earlier ones count since the first login."""
    latest: int = Field(default_factory=lambda: time.time_ns() // 1000)
    """The time of the last handled message, which outlasts a restore. Older stores lack it."""


@dataclass
class _Timeline:
    cursor: Cursor
    buffer: dict[int, Message | None] = field(default_factory=dict)  # None is an own message.
    complete: int = 0  # Up to here, the buffer has all that history has.
    read_at: float = 0  # The time at which a gap is read from history.


class Inbox:
    def __init__(self, session: Session, store: Store) -> None:
        self._session = session
        self._store = store
        self._timelines = {k: _Timeline(v) for k, v in store.load("cursor/", Cursor).items()}
        # The conversations with unhandled messages. They take turns.
        self._due = {k: v for k, v in self._timelines.items() if v.cursor.head > v.cursor.handled}
        self._buffered = 0
        self._live: deque[Message] = deque(maxlen=limits.MAX_BUFFERED)
        self._pushed: dict[str, int] = {}  # The highest seqs of this connection.
        self._unacknowledged: set[str] = set()
        self._gathered = 0  # The messages since the last acknowledgement.
        self._changed = Signal()
        session.listeners.append(self._receive)
        session.resume = self._resume

    async def peek(self) -> Message:
        """Returns the next message, and the same one until it is `handled`."""
        while not self._live:
            if message := self._first_ready():
                return message
            gaps = sorted((x.read_at, key) for key, x in self._due.items())
            left = gaps[0][0] - time.monotonic() if gaps and self._session.online else None
            if left is not None and left <= 0:
                await self._read(gaps[0][1])
            else:
                await self._changed.wait(left)
        return self._live[0]

    def handled(self, message: Message) -> None:
        x = self._timelines.get(message.conversation)
        if self._live and self._live[0] is message:
            self._live.popleft()
        elif x and x.buffer.get(message.seq) is message:  # A reset empties the buffers.
            x.cursor.latest = message.time
            self._pass(x, message.seq)
            del self._due[message.conversation]  # Its next turn is the last.
            self._save(message.conversation)

    def fill(self, sent: Sent) -> None:
        """Fills the place of a message of this device."""
        if sent.seq:
            self._add(sent.conversation, sent.seq, None)

    async def acknowledge(self) -> NoReturn:
        while True:
            while not (self._unacknowledged and (connection := self._session.online)):
                await self._changed.wait()
            await self._send_acks(connection)
            pause_ends = time.monotonic() + limits.ACK_PAUSE
            while (self._gathered < limits.ACK_MESSAGES and not self._session.is_away
                   and (left := pause_ends - time.monotonic()) > 0):
                await self._changed.wait(left)

    async def flush(self) -> None:
        """Sends the acknowledgements that wait. The answer to a ping shows that they have left."""
        if self._unacknowledged and (connection := self._session.online):
            with contextlib.suppress(ParleyError, TimeoutError):
                await self._send_acks(connection)
                await asyncio.wait_for(connection.request("ping", {}), limits.LAST_ACK_TIMEOUT)

    async def _send_acks(self, connection: Connection) -> None:
        cursors = [{"conversation": x, "seq": self._pushed[x]} for x in self._unacknowledged]
        self._unacknowledged.clear()
        self._gathered = 0
        await self._store.commit()
        for at in range(0, len(cursors), limits.MAX_CURSORS):
            connection.tell("ack", {"cursors": cursors[at:at + limits.MAX_CURSORS]})

    async def catch_up(self) -> NoReturn:
        """Turns what was written while the device was logged out into gaps."""
        while True:
            while not (self._session.identity.is_behind and (connection := self._session.online)):
                await self._changed.wait()
            try:
                await self._reach_all(connection)
            except (RefusedError, NetworkError):
                await asyncio.sleep(limits.GAP_TIMEOUT)

    async def _reach_all(self, connection: Connection) -> None:
        me = self._session.identity
        fields: dict[str, object] = {"which": "all", "limit": limits.PAGE}
        while page := (await connection.request("conversations", fields)).conversations:
            for row in page.conversations:
                if row.active >= me.since:
                    self._reach(row.conversation, row.head)
            if not page.next:
                break
            fields["page"] = page.next
        me.is_behind = False
        self._session.save()

    def _resume(self) -> list[Fields]:
        cursors: list[Fields] = [{"conversation": key, "seq": x.cursor.head}
                                 for key, x in self._timelines.items() if x.cursor.handled]
        return cursors[-limits.MAX_CURSORS:]

    def _receive(self, frame: ServerFrame) -> None:
        if message := frame.message:
            key = message.conversation
            self._offer(key, message.seq)
            self._add(key, message.seq, message)
            self._pushed[key] = max(self._pushed.get(key, 0), message.seq)
            self._unacknowledged.add(key)
            self._gathered += 1
        elif frame.live and not self._is_own(frame.live):
            self._live.append(frame.live)
        elif (row := frame.conversation) and row.next:
            self._offer(row.conversation, row.next)
            self._reach(row.conversation, row.next - 1)
        elif frame.change and frame.change.seq:
            self._reach(frame.change.room, frame.change.seq)
        elif frame.welcome:
            self._pushed.clear()
            self._unacknowledged.clear()
        if self._session.is_reset(frame):
            self._reset()
        self._changed.notify()

    def _reset(self) -> None:
        """Forgets all seqs. Each conversation goes on behind the time of its last message."""
        self._due, self._buffered = {}, 0
        for key, x in self._timelines.items():
            self._timelines[key] = _Timeline(Cursor(latest=x.cursor.latest))
            self._save(key)

    def _is_own(self, x: Message) -> bool:
        return bool(x.client_id and x.client_id.device in self._session.identity.devices)

    def _timeline(self, key: str) -> _Timeline:
        """Also makes it the most recent one, for `resume`."""
        x = self._timelines.pop(key) if key in self._timelines else _Timeline(Cursor(latest=0))
        self._timelines[key] = x
        return x

    def _offer(self, key: str, seq: int) -> None:
        cursor = self._timeline(key).cursor
        cursor.start = min(cursor.start or seq, seq)

    def _add(self, key: str, seq: int, message: Message | None) -> None:
        x = self._timeline(key)
        if seq > x.cursor.head + 1 and x.read_at <= time.monotonic():
            x.read_at = time.monotonic() + limits.GAP_TIMEOUT
        x.cursor.head = max(x.cursor.head, seq)
        if self._buffered < limits.MAX_BUFFERED:
            self._keep(x, seq, message)
        self._save(key)

    def _reach(self, key: str, head: int) -> None:
        """The conversation goes up to `head`, and what is missing up to there is not pushed."""
        x = self._timeline(key)
        x.cursor.head = max(x.cursor.head, head)
        if head > x.cursor.handled:
            x.read_at = 0
        self._save(key)

    def _keep(self, x: _Timeline, seq: int, message: Message | None) -> None:
        if seq > x.cursor.handled and seq not in x.buffer:
            x.buffer[seq] = message
            self._buffered += 1

    def _pass(self, x: _Timeline, seq: int) -> None:
        x.cursor.handled = seq
        if seq in x.buffer:
            del x.buffer[seq]
            self._buffered -= 1

    def _save(self, key: str) -> None:
        x = self._timelines[key]
        self._store.put(f"cursor/{key}", x.cursor)
        if x.cursor.head > x.cursor.handled:
            self._due.setdefault(key, x)
        else:
            self._due.pop(key, None)
        self._changed.notify()

    def _first_ready(self) -> Message | None:
        """Passes own messages, and places that history has shown to be empty."""
        for key, x in list(self._due.items()):
            while (seq := x.cursor.handled + 1) in x.buffer or seq <= x.complete:
                message = x.buffer.get(seq)
                if message and not self._is_own(message):
                    return message
                self._pass(x, seq if seq in x.buffer else min([x.complete + 1, *x.buffer]) - 1)
                self._save(key)
        return None

    async def _read(self, key: str) -> None:
        x = self._timelines[key]
        cursor = x.cursor
        end = min([cursor.head + 1, *x.buffer]) - 1
        since = None
        if not cursor.handled and cursor.start != 1:
            end = min(end, (cursor.start or end + 1) - 1)
            since = max(self._session.identity.since, cursor.latest + 1)
        size = limits.PAGE if self._buffered < limits.MAX_BUFFERED else limits.SMALL_PAGE
        try:
            page = await self._session.history(
                key, {"from": cursor.handled + 1, "to": end, "since": since, "limit": size})
        except (RefusedError, NetworkError) as error:
            x.read_at = time.monotonic() + max(error.retry_after, limits.REFRESH_PAUSE)
            return
        if page and self._timelines.get(key) is x:
            for message in page.messages:
                self._keep(x, message.seq, message)
            end = page.messages[-1].seq if page.more else min(end, page.head)
        x.complete = end
        if end <= cursor.handled:  # The node's history does not reach so far yet.
            x.read_at = time.monotonic() + limits.GAP_TIMEOUT
