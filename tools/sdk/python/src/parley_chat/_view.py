"""The last messages of a conversation, as people see them."""

import asyncio

from . import _limits as limits
from ._connection import Fields
from ._errors import ParleyError
from ._live import Live
from ._messages import (
    expiry_of,
    is_never_shown,
    revised,
    seq_before,
    tallied,
    tombstone,
    with_reply,
)
from ._session import Session
from ._tasks import Tasks
from .models import (
    ContentMessage,
    EventMessage,
    HistoryPage,
    Message,
    RevisionMessage,
    ServerFrame,
    TombstoneMessage,
)


class View(Live[Message]):
    """Has the last messages, oldest first, with revisions, votes and annotations applied."""

    def __init__(self, session: Session, tasks: Tasks, conversation: str, size: int) -> None:
        self._conversation = conversation
        self._size = size
        self._records: dict[int, Message] = {}  # Sorted by seq.
        self._head: int | None = None  # None makes the next refresh load everything anew.
        self._outdated: set[int] = set()  # Only the node has their annotations or replies.
        self._has_older = False
        self._loading = asyncio.Lock()
        super().__init__(session, tasks)

    async def older(self, count: int = 50) -> bool:
        """Widens the view by `count` messages. Returns False if it has reached the beginning."""
        self._size += count
        await self._tasks.run(self._refresh())
        self._changed.notify()
        return self._has_older or len(_shown(self._records)) > self._size

    def _items(self) -> list[Message]:
        return _shown(self._records)[-self._size:]

    def _receive(self, frame: ServerFrame) -> None:
        mine = self._conversation
        if self._session.is_reset(frame):
            self._records, self._head = {}, None
        if frame.session:  # Messages may have been hidden meanwhile, which no record shows.
            self._head, self._is_stale = None, True
        elif (message := frame.message) and message.conversation == mine:
            if self._head is not None and message.seq == self._head + 1:
                self._append(message)
            else:
                self._is_stale |= self._head is None or message.seq > self._head
        elif frame.hidden and frame.hidden.conversation == mine:
            for seq in self._records.keys() & frame.hidden.seqs:
                self._records[seq] = tombstone(self._records[seq], "hidden")
        else:  # The node pushes nothing that this device has written.
            self._is_stale |= mine in (
                frame.sent and frame.sent.conversation, frame.change and frame.change.room,
                frame.conversation and frame.conversation.next and frame.conversation.conversation)

    def _append(self, message: Message) -> None:
        self._head = message.seq
        self._records[message.seq] = message
        if isinstance(message, RevisionMessage):
            if message.change == "recall" and not message.message:
                self._recount_thread(message)
            if target := self._records.get(message.target):
                self._records[target.seq] = revised(target, message)
            if message.message:  # A reaction was recalled, and only the node has the new counts.
                self._head, self._is_stale = None, True
        elif isinstance(message, EventMessage):
            if target := self._records.get(message.target or 0):
                self._records[target.seq] = tallied(target, message, self._session.identity.user)
                if message.annotation:
                    self._outdate(target.seq)
        elif isinstance(message, ContentMessage) and (
                root := self._records.get(message.thread or 0)):
            self._records[root.seq] = with_reply(root, message.seq)
        if len(self._records) > 2 * self._size + limits.PAGE:
            shown = self._items()
            self._has_older |= len(shown) < len(_shown(self._records))
            self._records = {x.seq: x for x in shown}

    def _outdate(self, seq: int) -> None:
        if (held := self._records.get(seq)) and not held.apart:
            self._outdated.add(seq)
            self._is_stale = True

    def _recount_thread(self, recall: RevisionMessage) -> None:
        if isinstance(reply := self._records.get(recall.target), ContentMessage):
            self._outdate(reply.thread or 0)
        elif recall.apart:  # The view has dropped the reply, so any root may be its own.
            for x in self._items():
                if isinstance(x, ContentMessage | TombstoneMessage) and x.replies:
                    self._outdate(x.seq)

    async def _refresh(self) -> None:
        async with self._loading:
            while self._head is not None:
                page = await self._page({"from": self._head + 1, "limit": limits.PAGE})
                for message in page.messages:
                    if self._head is not None and message.seq > self._head:
                        self._append(message)
                if not page.more:
                    break
            if self._head is None or (self._has_older and len(self._items()) < self._size):
                await self._load()
            for seq in list(self._outdated):
                await self._read_again(seq)

    async def _read_again(self, seq: int) -> None:
        """Takes only annotations and replies, because pushes may have overtaken the answer."""
        self._outdated.discard(seq)
        try:
            page = await self._page({"from": seq, "to": seq, "limit": 1})
        except (ParleyError, asyncio.CancelledError):
            self._outdate(seq)
            raise
        held = self._records.get(seq)
        if page.messages and isinstance(held, ContentMessage | TombstoneMessage):
            if (held.last_reply or 0) > page.head:
                self._outdate(seq)
            names = type(held).model_fields.keys() & {"annotations", "replies", "last_reply"}
            self._records[seq] = held.model_copy(
                update={x: getattr(page.messages[0], x, None) for x in names})

    async def _load(self) -> None:
        """Reads backwards from the end. History has applied the revisions up to its head."""
        records: dict[int, Message] = {}
        more = True
        while more and len(_shown(records)) < self._size:
            last = seq_before(records[min(records)]) if records else 0
            limit = min(max(self._size, len(records)), limits.PAGE)  # Few records may be shown.
            page = await self._page({"back": True, "to": last, "limit": limit})
            records = {x.seq: x for x in page.messages} | records
            more = page.more
        head = max(records, default=0)
        self._is_stale |= (self._head or 0) > head
        self._records, self._head, self._has_older = records, head, more

    async def _page(self, fields: Fields) -> HistoryPage:
        await self._session.connection()
        shared = "apps" in self._session.features or None
        page = await self._session.history(self._conversation, {**fields, "shared": shared})
        return page or HistoryPage(conversation="", head=0, messages=[], more=False, first=0)

    def _expire(self) -> None:
        for x in [x for x in self._records.values() if self._session.has_passed(expiry_of(x))]:
            if isinstance(x, RevisionMessage):
                del self._records[x.seq]
            else:
                self._records[x.seq] = tombstone(x, expired=True)


def _shown(records: dict[int, Message]) -> list[Message]:
    """A tombstone that does not raise the ordinal was an edit of a recalled message."""
    def is_shown(x: Message) -> bool:
        before = records.get(x.seq - 1)
        was_edit = isinstance(x, TombstoneMessage) and before and before.ordinal == x.ordinal
        return not (was_edit or x.apart or isinstance(x, RevisionMessage) or is_never_shown(x))
    return list(filter(is_shown, records.values()))
