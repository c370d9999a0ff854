"""One WebSocket to a node: matches answers to requests, and stays within the node's credit."""

import asyncio
import itertools
import json
import time
from collections import deque
from collections.abc import Callable, Mapping
from typing import NoReturn

from websockets.asyncio.client import ClientConnection
from websockets.exceptions import WebSocketException

from . import _limits as limits
from ._errors import ParleyError, RefusedError, interrupted
from ._model import to_json
from ._tasks import Signal
from .models import Closing, Error, ServerFrame

Fields = Mapping[str, object]


def refusal(x: Error | Closing) -> RefusedError:
    return RefusedError(x.code, x.text, retryable=x.retryable,
                        retry_after=(x.retry_after_ms or 0) / 1000, stopped=bool(x.stopped))


def _depth(value: object) -> int:
    if not isinstance(value, dict | list):
        return 0
    return 1 + max(map(_depth, value.values() if isinstance(value, dict) else value), default=0)


class Connection:
    def __init__(self, socket: ClientConnection, on_frame: Callable[[ServerFrame], None]) -> None:
        self._socket = socket
        self._on_frame = on_frame
        self._is_closed = False
        self._ids = itertools.count(1)
        self._answers: dict[int, asyncio.Future[ServerFrame]] = {}
        self._queue: deque[tuple[int, str, int]] = deque()  # Each has its id, text and cost.
        self._costs: dict[int, int] = {}  # The requests that have left, and hold credit.
        self._max_requests = self._max_bytes = 1
        self._writable = Signal()
        self._received_at = time.monotonic()
        self._probed = Signal()
        self._is_doubted = False

    async def request(self, name: str, fields: Fields) -> ServerFrame:
        """Requests leave in the order of the calls."""
        if self._is_closed:
            raise interrupted("the connection broke")
        number = next(self._ids)
        text = to_json({"id": number, name: {k: v for k, v in fields.items() if v is not None}})
        if (size := len(text.encode())) > limits.MAX_REQUEST_BYTES:
            raise RefusedError("too_large", f"the request has {size} bytes, and a node takes "
                                            f"{limits.MAX_REQUEST_BYTES}")
        if _depth(json.loads(text)[name]) > limits.MAX_FIELD_DEPTH:
            raise RefusedError("malformed", f"the request has over {limits.MAX_FIELD_DEPTH} levels")
        cost = limits.PAGE_CREDIT if name in limits.PAGED_REQUESTS else size + 256
        self._queue.append((number, text, cost))
        self._writable.notify()
        self._answers[number] = asyncio.get_running_loop().create_future()
        return await self._answers[number]

    def tell(self, name: str, fields: Fields) -> None:
        """Sends a frame that takes no credit and gets no answer."""
        self._queue.appendleft((0, to_json({name: fields}), 0))
        self._writable.notify()

    def doubt(self) -> None:
        """Ends the connection unless it answers a ping soon."""
        self._is_doubted = True
        self._probed.notify()

    def drop(self) -> None:
        self._socket.transport.abort()

    async def serve(self) -> NoReturn:
        """Raises the error that has ended the connection."""
        tasks = [asyncio.create_task(x) for x in (self._read(), self._write(), self._watch())]
        try:
            await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
            next(x for x in tasks if x.done()).result()
        except (OSError, WebSocketException) as cause:
            raise interrupted(f"the connection broke: {cause}") from cause
        finally:
            self._is_closed = True
            self.drop()
            for task in tasks:
                task.cancel()
            for answer in self._answers.values():
                if not answer.done():
                    answer.set_exception(interrupted("the connection broke"))
            await asyncio.gather(*tasks, return_exceptions=True)

    async def _read(self) -> NoReturn:
        while True:
            text = await self._socket.recv()
            self._received_at = time.monotonic()
            try:
                items = json.loads(text)
                frames = [ServerFrame.model_validate(x)
                          for x in (items if isinstance(items, list) else [items])]
            except ValueError as cause:
                raise interrupted(f"the node sent a malformed frame: {cause}") from cause
            for frame in frames:
                self._receive(frame)

    def _receive(self, frame: ServerFrame) -> None:
        if frame.welcome:
            self._max_requests = frame.welcome.credit_sends
            self._max_bytes = frame.welcome.credit_bytes
        if frame.ping is not None:
            self.tell("pong", {})
        self._on_frame(frame)
        self._costs.pop(frame.id or 0, None)
        self._writable.notify()
        answer = self._answers.pop(frame.id or 0, None)
        if answer and not answer.done():
            if frame.error:
                answer.set_exception(refusal(frame.error))
            else:
                answer.set_result(frame)

    async def _write(self) -> NoReturn:
        while True:
            while not (self._queue and self._has_credit(self._queue[0][2])):
                await self._writable.wait()
            number, text, cost = self._queue.popleft()
            if number:
                self._costs[number] = cost
            await self._socket.send(text)

    def _has_credit(self, cost: int) -> bool:
        return not cost or not self._costs or (
            len(self._costs) < self._max_requests
            and sum(self._costs.values()) + cost <= self._max_bytes)

    async def _watch(self) -> NoReturn:
        while True:
            left = self._received_at + limits.MAX_SILENCE - time.monotonic()
            if left > 0 and not self._is_doubted:
                await self._probed.wait(left)
                continue
            patience = limits.PING_TIMEOUT_ON_WAKE if self._is_doubted else limits.PING_TIMEOUT
            self._is_doubted, before = False, self._received_at
            try:
                await asyncio.wait_for(self.request("ping", {}), patience)
            except (TimeoutError, ParleyError):
                if self._received_at == before:
                    raise interrupted(f"the node answered no ping within {patience} s") from None
