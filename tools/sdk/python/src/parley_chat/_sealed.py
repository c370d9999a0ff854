"""Lets no plain content leave for a sealed conversation (docs/build/clients.md, S13)."""

import contextlib
from collections.abc import Iterator

from ._connection import Connection, Fields
from ._errors import RefusedError
from ._ids import conversation_id
from ._model import Model
from ._session import Session
from ._store import Store
from ._tasks import Tasks
from .models import ContentMessage, EventMessage, Message, RevisionMessage, ServerFrame

_CONTENT = ("text", "file", "location", "kind", "body", "attachments", "data", "summary", "push",
            "poll")
_BEYOND_ALL_EPOCHS = 2**53 - 1


def is_plain(request: str, fields: Fields) -> bool:
    """Tells whether a request shows the node what the user writes for a conversation."""
    if request == "change_contact":
        return fields.get("change") == "request" and bool(fields.get("text"))
    if request in ("vote", "signal", "schedule"):
        return True
    return request in ("send", "revise", "grow", "search", "annotate") and any(
        fields.get(x) is not None for x in _CONTENT)


def sealed_only() -> RefusedError:
    return RefusedError("sealed_only", "the conversation is encrypted end to end, and this library "
                                       "cannot encrypt")


def _shows_sealing(x: Message) -> bool:
    if isinstance(x, EventMessage):
        return x.event_kind == "sealed"
    return isinstance(x, ContentMessage | RevisionMessage) and x.sealed is not None


class _Seen(Model):
    """A row without fields. Its key has the id of the conversation."""


class SealedConversations:
    def __init__(self, session: Session, store: Store, tasks: Tasks) -> None:
        self._session = session
        self._store = store
        self._tasks = tasks
        self._sealed = set(store.load("sealed/", _Seen))
        self._plain: set[str] = set()  # The node has called these not sealed on this connection.
        session.listeners.append(self._receive)

    def has(self, conversation: str) -> bool:
        return conversation in self._sealed

    def add(self, conversation: str) -> None:
        """Nothing but a logout takes this back, whatever a node answers later."""
        if not self.has(conversation) and not self._tasks.error:
            self._sealed.add(conversation)
            self._store.put(f"sealed/{conversation}", _Seen())
            self._tasks.spawn(self._store.commit())

    def needs_asking(self, conversation: str) -> bool:
        return "sealing" in self._session.features and not (
            self.has(conversation) or conversation in self._plain)

    async def check(self, connection: Connection, conversation: str) -> bool:
        """Tells whether a conversation is sealed. It asks the node once for each connection."""
        if not self.needs_asking(conversation):
            return self.has(conversation)
        try:
            log = (await connection.request(
                "key_log", {"conversation": conversation, "after": _BEYOND_ALL_EPOCHS})).key_log
        except RefusedError as error:
            if error.retryable:
                raise
            # A service may never ask. Other refusals end when the user joins, or the chat begins.
            if error.code == "forbidden":
                self._plain.add(conversation)
        else:
            if log and log.epoch:
                self.add(conversation)
            else:
                self._plain.add(conversation)
        return self.has(conversation)

    def addressee(self, request: str, fields: Fields) -> str | None:
        """Returns the conversation for which a request has plain content, if it has any."""
        to = (f"@{fields.get('name')}".replace("@@", "@") if request == "change_contact"
              else fields.get("to") or fields.get("conversation"))
        if not (is_plain(request, fields) and isinstance(to, str)):
            return None
        return conversation_id(self._session.identity.user, to)

    @contextlib.contextmanager
    def guard(self, conversation: str | None) -> Iterator[None]:
        """Stands around a request with plain content for this conversation."""
        if conversation and self.has(conversation):
            raise sealed_only()
        try:
            yield
        except RefusedError as error:
            if conversation and error.code == "sealed_only":
                self.add(conversation)
            raise

    async def request(self, name: str, fields: Fields) -> ServerFrame:
        """Sends any request once, on the connection on which it was checked."""
        conversation = self.addressee(name, fields)
        with self.guard(conversation):
            connection = await self._session.connection_for(fields)
            if conversation and await self.check(connection, conversation):
                raise sealed_only()
            answer = await connection.request(name, fields)
        if name == "create_room" and fields.get("sealed") and answer.change:
            self.add(answer.change.room)
        return answer

    def _receive(self, frame: ServerFrame) -> None:
        if frame.welcome:
            self._plain.clear()
        rows = frame.conversations.conversations if frame.conversations else [frame.conversation]
        for row in rows:
            if row and row.sealed:
                self.add(row.conversation)
        page = frame.history or frame.versions
        for message in page.messages if page else [frame.message]:
            if message and _shows_sealing(message):
                self.add(message.conversation)
