"""The user's conversations. The node pushes no row for a new message, so they are counted here."""

from collections.abc import Callable

from . import _limits as limits
from ._connection import Fields
from ._errors import ParleyError, RefusedError
from ._live import Live
from ._messages import expiry_of, is_never_shown, revised, seq_before, tombstone
from ._session import Session
from ._tasks import Tasks
from .models import (
    ContentMessage,
    Conversation,
    ConversationsPage,
    Message,
    RevisionMessage,
    ServerFrame,
)


def _with_last(row: Conversation, message: Message) -> Conversation:
    """Returns a copy whose `last` has taken the message or revision into account."""
    last = row.last
    if isinstance(message, RevisionMessage):
        last = last and revised(last, message)
    elif message.seq > (last.seq if last else 0) and not is_never_shown(message):
        last = message
    return row.model_copy(update={"last": last})


class ConversationList(Live[Conversation]):
    def __init__(self, session: Session, tasks: Tasks,
                 writes_to_timeline: Callable[[str], bool]) -> None:
        self._writes_to_timeline = writes_to_timeline
        self._rows: dict[str, Conversation] = {}
        self._doubted: dict[str, int] = {}  # The rows to ask for, with their lowest heads.
        self._missed: dict[str, int] = {}  # The first seq that a row's `last` has not seen.
        self._unasked = 1  # The events since the last request that call for another.
        self._cursor: str | None = None  # The rows have all changes up to here.
        super().__init__(session, tasks)

    def _items(self) -> list[Conversation]:
        rows = [x for x in self._rows.values() if not x.hidden]
        return sorted(rows, key=lambda x: (x.pinned, x.active), reverse=True)

    def _receive(self, frame: ServerFrame) -> None:
        if self._session.is_reset(frame):
            self._rows, self._doubted, self._missed, self._cursor = {}, {}, {}, None
        if frame.session or frame.hidden:
            self._unasked += 1
            self._is_stale = True
        elif told := frame.conversation:
            self._update(told)
            if told.next and told.unread:  # An announcement may count too few mentions.
                self._doubt(told.conversation, 0)
        elif frame.message:
            self._count(frame.message)
        elif frame.sent and frame.sent.seq:
            key, seq = frame.sent.conversation, frame.sent.seq
            if (row := self._rows.get(key)) and seq == row.head + 1:
                row = self._rows[key] = row.model_copy(update={"head": seq})
                if self._writes_to_timeline(key):  # Otherwise only the node's row can tell.
                    row.read, row.unread, row.mentions = seq, 0, 0
            self._miss(key, seq)  # The node pushes nothing that this device has written.

    def _doubt(self, key: str, head: int) -> None:
        self._doubted[key] = max(self._doubted.get(key, 0), head)
        self._is_stale = True

    def _miss(self, key: str, seq: int) -> None:
        self._missed[key] = min(self._missed.get(key, seq), seq)
        self._doubt(key, seq)

    def _update(self, row: Conversation) -> None:
        key = row.conversation
        if is_never_shown(row.last):
            row = row.model_copy(update={"last": None})
        known = self._rows.get(key, row)
        if row.head < known.head:  # Messages have overtaken the row.
            self._doubt(key, 0)
            return
        if isinstance(row.last, RevisionMessage) and known.last:
            row = row.model_copy(update={"last": revised(known.last, row.last)})
        self._rows[key] = row if row.last else row.model_copy(update={"last": known.last})
        if row.head >= self._doubted.get(key, 0):
            self._doubted.pop(key, None)

    def _count(self, message: Message) -> None:
        key, seq = message.conversation, message.seq
        if message.aside and key not in self._rows:
            return
        if not (row := self._rows.get(key)) or seq > row.head + 1:
            self._miss(key, seq)
            return
        row = self._rows[key] = _with_last(row, message)
        if seq <= row.head:
            return
        row.head = seq
        if message.aside:
            return
        row.active = message.time
        if message.apart:
            if row.hidden:
                self._doubt(key, seq)
        elif message.keeps_unread or not isinstance(message, ContentMessage | RevisionMessage):
            self._doubt(key, seq)
        elif message.sender == self._session.identity.user:
            row.read, row.unread, row.mentions = seq, 0, 0
        elif isinstance(message, ContentMessage):
            row.unread += seq > row.read
            if row.hidden or message.mentions or message.mention_all:  # Settings decide on these.
                self._doubt(key, seq)
        elif row.unread and not message.reaction:  # It may change mentions, or erase a message.
            self._doubt(key, seq)

    async def _refresh(self) -> None:
        while self._unasked:
            asked = self._unasked
            if not await self._read_changes():
                self._unasked -= asked
        for key in list(self._doubted):
            try:  # The read cursor never moves back, so this only asks. `_update` gets the row.
                await self._session.request("read", {"conversation": key, "seq": 0})
            except RefusedError as error:
                if error.retryable:
                    raise
                self._doubted.pop(key, None)
        for key in list(self._missed):  # The answer to `read` has no `last`.
            await self._catch_up(key)
        self._is_stale |= bool(self._doubted)

    async def _read_changes(self) -> bool:
        """Reads all pages if the node cannot tell the changes. Returns whether more follow."""
        since = {"with_cursor": True, "changed_since": self._cursor}
        page = first = await self._read_page(since if "changes" in self._session.features else {})
        while page and page.next:
            page = await self._read_page({"page": page.next})
        self._cursor = first.cursor if first else None
        return bool(first and first.more_changes)

    async def _read_page(self, fields: Fields) -> ConversationsPage | None:
        known = list(self._rows)
        answer = await self._session.request("conversations", {"limit": limits.PAGE, **fields})
        if page := answer.conversations:
            for key in known if page.too_old else page.removed or []:
                self._rows.pop(key, None)
            for row in page.conversations:
                self._update(row)
        return page

    async def _catch_up(self, key: str) -> None:
        if not (first := self._missed.pop(key, None)):
            return
        try:
            fields = {"from": first, "back": True, "limit": limits.PAGE}
            page = await self._session.history(key, fields)
            if page and page.more and all(x.aside for x in page.messages):
                last = max(first, seq_before(page.messages[0]))
                page = await self._session.history(key, {**fields, "to": last})
        except ParleyError:
            self._miss(key, first)
            raise
        for message in page.messages if page and key in self._rows else []:
            self._rows[key] = _with_last(self._rows[key], message)

    def _expire(self) -> None:
        for key, row in self._rows.items():
            if row.last and self._session.has_passed(expiry_of(row.last)):
                self._rows[key] = row.model_copy(update={"last": tombstone(row.last, expired=True)})
