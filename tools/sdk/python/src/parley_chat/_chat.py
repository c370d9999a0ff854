"""One device of a user, put together from its parts.

    send -> Outbox -> Session <-> Connection <-> node
               |         |
               +----> Inbox -> messages()      Views and lists also get the frames.
"""

import asyncio
import contextlib
import json
import logging
from collections.abc import AsyncIterable, AsyncIterator, Callable, Mapping
from ssl import SSLContext
from typing import Any

import httpx

from . import _limits as limits
from . import _logout
from ._additions import Additions
from ._backend import AsyncBackend
from ._device_api import DeviceApi
from ._errors import ClosedError, ParleyError
from ._growing import GrowingText, Reader, Writer
from ._http import checked_url
from ._ids import conversation_id
from ._inbox import Inbox
from ._list import ConversationList
from ._live import Live
from ._messages import content_fields, expiry_of, tombstone
from ._model import to_json
from ._outbox import Entry, Outbox
from ._permissions import Permissions
from ._refused import Refused
from ._sealed import SealedConversations, sealed_only
from ._session import Login, Options, Session, State
from ._store import Path, Store
from ._tasks import Tasks
from ._view import View
from .models import (
    ContentMessage,
    Conversation,
    Message,
    SendMessageBody,
    Sent,
    ServerFrame,
    Upload,
)

_log = logging.getLogger("parley_chat")


@contextlib.asynccontextmanager
async def connect(url: str, user: str, login: Login, *, store: Path | None,
                  label: str | None = None, ssl: SSLContext | None = None,
                  on_state: Callable[[State], object] | None = None,
                  on_reset: Callable[[], object] | None = None) -> AsyncIterator[Chat]:
    """Opens a chat, which logs in and reconnects in the background.

    :param login: Credentials, or a coroutine function that gets the device's word and returns them.
        It is used when the store has no token, or the node refuses that token.
    :param store: An SQLite file. With None, each start is a new device, without a past.
    :param label: The name of the device in the user's list of devices.
    :param on_reset: Is called when the node was restored from a backup, or is another deployment,
        or has created the account again. Messages, seqs and links to files that the program has
        kept are void then.
    """
    options = Options(checked_url(url), user.removeprefix("@").lower(), login, label, ssl)
    async with contextlib.AsyncExitStack() as stack:
        opened = await asyncio.to_thread(Store, store)
        stack.push_async_callback(opened.close)
        chat = Chat(options, opened, on_state, on_reset)
        stack.push_async_callback(chat._close)
        yield chat


class Chat(Additions):
    """A device of a user; `connect` makes it. `to` is "@name" or the id of a conversation."""

    def __init__(self, options: Options, store: Store,
                 on_state: Callable[[State], object] | None,
                 on_reset: Callable[[], object] | None = None) -> None:
        self.user = options.user
        self.state = State("connecting")
        self._options = options
        self._store = store
        self._on_state = on_state
        self._on_reset = on_reset
        self._api: AsyncBackend | None = None
        self._reader: object = None
        self._tasks = Tasks(self._ended)
        self._session = Session(options, store, self._set_state)
        self._sealed = SealedConversations(self._session, store, self._tasks)
        self._inbox = Inbox(self._session, store)
        self._outbox = Outbox(self._session, store, self._tasks, self._sealed, self._inbox.fill)
        self._session.listeners.append(self._report_reset)
        store.on_failure = self._tasks.end
        for work in (self._session.run(), self._inbox.acknowledge(), self._inbox.catch_up(),
                     _logout.keep_revoking(store, self._backend)):
            self._tasks.spawn(work)

    # -- receiving ---------------------------------------------------------------------------------

    async def messages(self) -> AsyncIterator[ContentMessage]:
        """Yields the messages of other users, as `records` does."""
        async for record in self.records():
            if isinstance(record, ContentMessage) and record.sender != self.user:
                yield record

    async def records(self) -> AsyncIterator[Message]:
        """Yields all that this device has not written, once and in each conversation's order.

        A record is handled when the loop asks for the next one. After a crash, an exception or a
        `break`, the unfinished one comes again. A chat serves one loop, the latest.
        """
        me = self._reader = object()
        while True:
            record = await self._tasks.run(self._inbox.peek())
            if self._reader not in (me, None):
                raise RuntimeError("another loop reads the messages of this chat")
            has_expired = self._session.has_passed(expiry_of(record))
            yield tombstone(record, expired=True) if has_expired else record
            # After a refusal by the node, closing the store writes this. A logout has emptied it.
            if self._reader:
                self._inbox.handled(record)
            await self._tasks.run(self._store.commit())

    def on_frame(self, listener: Callable[[ServerFrame], object]) -> Callable[[], None]:
        """Passes every frame on, such as typing and receipts. Returns a function that ends it."""
        def call(frame: ServerFrame) -> None:
            asyncio.get_running_loop().call_soon(listener, frame)
        self._session.listeners.append(call)
        return lambda: self._session.listeners.remove(call)

    def view(self, to: str, *, last: int = 50) -> View:
        if last < 1:
            raise ValueError(f"last must be at least 1, not {last}")
        return View(self._session, self._tasks, self.id_of(to), last)

    def conversations(self) -> Live[Conversation]:
        """Follows the user's list: pinned conversations first, and then the most recent."""
        return ConversationList(self._session, self._tasks, self._outbox.writes_to_timeline)

    def can(self, to: str | None = None) -> Live[str]:
        """Follows the user's permissions in a conversation, or without one the user's rights."""
        return Permissions(self._session, self._tasks, None if to is None else self.id_of(to))

    def growing(self, to: str) -> Live[GrowingText]:
        """Follows the messages that others are writing."""
        return Reader(self._session, self._tasks, self.id_of(to))

    # -- sending -----------------------------------------------------------------------------------

    async def send(self, to: str, content: str | SendMessageBody) -> Sent:
        """Returns when the node has stored the message. Cancelling does not take it back."""
        return await (await self.enqueue(to, content))

    async def enqueue(self, to: str, content: str | SendMessageBody) -> asyncio.Future[Sent]:
        """Returns when the store has the message, also while offline. The future is `send`'s."""
        return await self._enqueue("send", to, {"to": to, **content_fields(content)})

    async def reply(self, message: ContentMessage, content: str | AsyncIterable[str]) -> Sent:
        """Answers a message, in its thread if it has one. Pieces of text make the answer grow."""
        to, seq, thread = message.conversation, message.seq or None, message.thread
        if isinstance(content, str):
            fields = {"to": to, "text": content, "reply_to": seq, "thread": thread}
            return await (await self._enqueue("send", to, fields))
        return await self.grow(to, content, reply_to=seq, thread=thread)

    async def grow(self, to: str, pieces: AsyncIterable[str], *, reply_to: int | None = None,
                   thread: int | None = None, stoppable: bool = False,
                   data: Mapping[str, Any] | None = None) -> Sent:
        """Writes a message while others read along. It does not pass through the outbox.

        If `pieces` raises, the text so far is stored as interrupted, and this raises the same. If
        a reader stops the message, this raises a `RefusedError` with `stopped`.
        """
        place = {"reply_to": reply_to, "thread": thread}
        writer = Writer(self._session, self._sealed, to, {**place, "stoppable": stoppable or None},
                        {**place, "data": data})
        return await self._tasks.run(writer.write(pieces))

    async def upload(self, to: str, content: bytes | AsyncIterable[bytes]) -> Upload:
        """Uploads a file for a message to this conversation, unless that is sealed."""
        if await self.is_sealed(to):
            raise sealed_only()
        return await self.api.upload_file(content)

    async def is_sealed(self, to: str) -> bool:
        """Tells whether a conversation is encrypted end to end. It may wait for a connection."""
        async def ask(conversation: str) -> bool:
            return await self._sealed.check(await self._session.connection(), conversation)
        return self._sealed.has(self.id_of(to)) or await self._tasks.run(ask(self.id_of(to)))

    async def edit(self, to: str, seq: int, content: str | SendMessageBody) -> Sent:
        return await self._revise(to, seq, "edit", content_fields(content))

    async def recall(self, to: str, seq: int) -> Sent:
        return await self._revise(to, seq, "recall", {})

    async def react(self, to: str, seq: int, reaction: str, *, on: bool = True) -> Sent:
        return await self._revise(to, seq, "react" if on else "unreact", {"reaction": reaction})

    @property
    def refused(self) -> list[Refused]:
        """The messages that the node has refused while no call waited, as after a restart."""
        return sorted(self._outbox.refusals.kept.values(), key=lambda x: x.key)

    async def discard(self, key: int) -> None:
        """Removes an entry of `refused` from the store."""
        if self._tasks.error:
            raise self._tasks.error
        self._outbox.refusals.discard(key)
        await self._store.commit()

    # -- the device --------------------------------------------------------------------------------

    def id_of(self, to: str) -> str:
        """Returns the id of a conversation, which need not exist yet."""
        return conversation_id(self.user, to)

    async def online(self) -> None:
        """Waits for the login."""
        await self._tasks.run(self._session.connection())

    @property
    def api(self) -> AsyncBackend:
        """The HTTP routes with this device's token. They wait for the first login."""
        self._api = self._api or DeviceApi(self._options.url, self._client(), self._session,
                                           self._tasks, self._sealed)
        return self._api

    async def request(self, name: str, fields: Mapping[str, object] | None = None) -> ServerFrame:
        """Waits for a connection, and sends a request of docs/reference/requests.md once."""
        return await self._tasks.run(self._sealed.request(name, fields or {}))

    def set_away(self, away: bool) -> None:
        """Sets the device's presence. Coming back also tests the connection."""
        self._tasks.spawn(self._session.set_away(away))

    async def logout(self) -> None:
        """Ends the chat and empties the store. If the node is away, the next chat revokes."""
        patience = limits.HTTP_TIMEOUT if self._session.online else limits.LOGOUT_TIMEOUT
        self._reader = None
        self._tasks.end(ClosedError("logged_out", "the device has logged out"))
        await self._tasks.join()
        self._outbox.refusals.kept.clear()
        _logout.forget(self._store, self._session.identity)
        await self._store.commit()
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(patience):
                await _logout.revoke(self._store, self._backend)

    async def _close(self) -> None:
        try:
            await self._inbox.flush()
        finally:
            self._tasks.end(ClosedError("closed", "the chat is closed"))
        await self._tasks.join()
        if self._api:
            await self._api.close()

    def _client(self) -> httpx.AsyncClient:
        return httpx.AsyncClient(timeout=limits.HTTP_TIMEOUT, verify=self._options.ssl or True)

    def _backend(self, key: str) -> AsyncBackend:
        return AsyncBackend(self._options.url, key, client=self._client())

    async def _revise(self, to: str, seq: int, change: str, fields: Mapping[str, object]) -> Sent:
        return await (await self._enqueue(
            "revise", to, {"conversation": to, "target": seq, "change": change, **fields}))

    async def _enqueue(self, request: str, to: str,
                       fields: Mapping[str, object]) -> asyncio.Future[Sent]:
        if self._tasks.error:
            raise self._tasks.error
        self._session.require_login()
        outcome = self._outbox.add(Entry(conversation=self.id_of(to),
                                         request=request, fields=json.loads(to_json(fields))))
        await self._store.commit()
        return outcome

    def _report_reset(self, frame: ServerFrame) -> None:
        if self._on_reset and self._session.is_reset(frame):
            asyncio.get_running_loop().call_soon(self._on_reset)

    def _set_state(self, state: State) -> None:
        if state.name == "offline":
            _log.warning("%s is offline: %s", self.user, state.error)
        self.state = state
        if self._on_state:
            asyncio.get_running_loop().call_soon(self._on_state, state)

    def _ended(self, error: ParleyError) -> None:
        self._session.online = None
        self._outbox.abandon(error)
        is_wanted = error.code in ("closed", "logged_out")
        self._set_state(State("closed" if is_wanted else "refused", error))
