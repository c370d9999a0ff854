"""Writes and reads messages in pieces (docs/build/clients.md, "Streamed messages")."""

import asyncio
import contextlib
import secrets
import time
from collections.abc import AsyncIterable
from dataclasses import dataclass

from . import _limits as limits
from ._connection import Fields
from ._errors import NetworkError, ParleyError, RefusedError
from ._live import Live
from ._model import well_formed
from ._restores import names_seq, restored
from ._sealed import SealedConversations
from ._session import Session
from ._tasks import Tasks
from .models import Piece, Sent, ServerFrame


class Writer:
    """Writes one message. `with_pieces` and `with_end` are further fields of those requests."""

    def __init__(self, session: Session, sealed: SealedConversations, to: str, with_pieces: Fields,
                 with_end: Fields) -> None:
        self._session = session
        self._sealed = sealed
        self._name = {"to": to, "counter": str(1 + secrets.randbits(52))}
        self._with_pieces = with_pieces
        self._with_end = with_end
        self._text = ""
        self._held = 0  # The bytes that the node has.
        self._last_step: str | None = None
        self._failure: Exception | None = None
        self._woken = asyncio.Event()
        self._resets = session.resets

    async def write(self, pieces: AsyncIterable[str]) -> Sent:
        feeder = asyncio.create_task(self._feed(pieces))
        self._session.listeners.append(self._receive)
        try:
            sent = await self._run()
        except ParleyError:
            if not self._failure:
                raise
        finally:
            self._session.listeners.remove(self._receive)
            feeder.cancel()
        if self._failure:
            raise self._failure
        return sent

    async def _feed(self, pieces: AsyncIterable[str]) -> None:
        try:
            async for piece in pieces:
                if len(well_formed(self._text + piece).encode()) > limits.MAX_TEXT_BYTES:
                    raise RefusedError("too_large",
                                       f"a message has at most {limits.MAX_TEXT_BYTES} bytes")
                self._text += piece
                self._woken.set()
        except Exception as error:
            self._failure = error
        self._last_step = "interrupt" if self._failure else "end"
        self._woken.set()

    def _receive(self, frame: ServerFrame) -> None:
        piece = frame.piece
        if frame.session or (piece and piece.over and piece.counter == self._name["counter"]):
            self._woken.set()

    def _unsent(self) -> str:
        """Holds back the first half of an emoji."""
        is_cut = "\ud800" <= self._text[-1:] <= "\udbff"
        return well_formed(self._text[:-1] if is_cut else self._text).encode()[self._held:].decode()

    async def _run(self) -> Sent:
        while True:
            if not (self._last_step or self._unsent()):
                with contextlib.suppress(TimeoutError):
                    await asyncio.wait_for(self._woken.wait(), limits.GROWING_KEEPALIVE)
            await self._session.connection()
            if self._resets != self._session.resets and names_seq(self._with_end):
                raise restored()
            self._woken.clear()
            try:
                if sent := await self._step():
                    return sent
            except (RefusedError, NetworkError) as error:
                if self._failure and error.code == "unknown_message":  # The node lost the text.
                    self._held = 0
                elif not error.retryable or error.retry_after > limits.LONGEST_WAIT:
                    raise
                self._woken.set()
                await asyncio.sleep(error.retry_after)
            await asyncio.sleep(limits.SHORTEST_WAIT)  # The next piece has all that came meanwhile.

    async def _step(self) -> Sent | None:
        fields: Fields
        if self._last_step == "end":
            fields = {"step": "end", "text": self._text, **self._with_end}
        elif (unsent := self._unsent()) or (self._held and not self._last_step):
            fields = {"step": "piece", "offset": self._held, "text": unsent, **self._with_pieces}
        elif not self._last_step:
            return None
        elif self._held:
            fields = {"step": "interrupt"}
        else:
            raise RefusedError("bad_text", "nothing was written")
        answer = await self._sealed.request("grow", {**self._name, **fields})
        if answer.grown:
            self._held = answer.grown.held
        return answer.sent


@dataclass(frozen=True)
class GrowingText:
    """A message that is being written. `sender_id` and `counter` name it in `stop_growing`."""

    sender: str
    sender_id: str
    counter: str
    text: str
    stoppable: bool


@dataclass
class _Text:
    piece: Piece
    data: bytes = b""
    heard_at: float = 0
    asked_at: float = float("-inf")
    is_missing: bool = False


class Reader(Live[GrowingText]):
    def __init__(self, session: Session, tasks: Tasks, conversation: str) -> None:
        self._conversation = conversation
        self._texts: dict[tuple[str, str], _Text] = {}
        super().__init__(session, tasks)

    def _items(self) -> list[GrowingText]:
        return [GrowingText(x.piece.sender, *key, x.data.decode(errors="replace"),
                            bool(x.piece.stoppable)) for key, x in self._texts.items() if x.data]

    def _receive(self, frame: ServerFrame) -> None:
        if (message := frame.message) and message.client_id:
            self._texts.pop((message.sender_id, message.client_id.counter), None)
        if not (piece := frame.piece) or piece.conversation != self._conversation:
            return
        key = (piece.sender_id, piece.counter)
        if piece.over or (frame.id and key not in self._texts):  # An answer may come after the end.
            self._texts.pop(key, None)
            return
        x = self._texts.setdefault(key, _Text(piece))
        x.heard_at, data = time.monotonic(), piece.text.encode()
        if piece.offset == len(x.data):
            x.data += data
        elif piece.offset == 0:
            x.data = x.data if x.data.startswith(data) else data
        elif (piece.offset + len(data) > len(x.data)
              and x.heard_at >= x.asked_at + limits.GROWING_ASK_AGAIN_AFTER):
            x.is_missing = self._is_stale = True

    async def _refresh(self) -> None:
        for (sender_id, counter), x in list(self._texts.items()):
            if x.is_missing:
                x.asked_at, x.is_missing = time.monotonic(), False
                await self._session.request("growing", {
                    "conversation": self._conversation, "sender_id": sender_id, "counter": counter})

    def _expire(self) -> None:
        oldest = time.monotonic() - limits.GROWING_FORGOTTEN_AFTER
        self._texts = {key: x for key, x in self._texts.items() if x.heard_at > oldest}
