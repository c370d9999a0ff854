"""The base of the values that follow the node: views, the list, and growing texts."""

import asyncio
from abc import ABC, abstractmethod
from collections.abc import AsyncIterator
from typing import NoReturn, Self

from . import _limits as limits
from ._errors import NetworkError, RefusedError
from ._session import Session
from ._tasks import Signal, Tasks
from .models import ServerFrame


class Live[T](ABC):
    """A list that stays current until it is closed. `async for` yields it after each change."""

    def __init__(self, session: Session, tasks: Tasks) -> None:
        self._session = session
        self._tasks = tasks
        self._is_stale = True  # `_refresh` has something to ask the node.
        self._is_loaded = False
        self._is_closed = False
        self._changed = Signal()
        self._woken = Signal()
        session.listeners.append(self._on_frame)
        self._task = tasks.spawn(self._run())

    @property
    def items(self) -> list[T]:
        """The present content."""
        self._expire()
        return self._items()

    async def __aiter__(self) -> AsyncIterator[list[T]]:
        seen: list[T] | None = None
        while (seen := await self._tasks.run(self._next_after(seen))) is not None:
            yield list(seen)

    async def loaded(self) -> Self:
        """Waits until the node has given the first content."""
        await self._tasks.run(self._next_after(None))
        return self

    def close(self) -> None:
        if not self._is_closed:
            self._is_closed = True
            self._session.listeners.remove(self._on_frame)
            self._task.cancel()
            self._changed.notify()

    @abstractmethod
    def _items(self) -> list[T]: ...

    @abstractmethod
    def _receive(self, frame: ServerFrame) -> None: ...

    @abstractmethod
    async def _refresh(self) -> None:
        """Asks the node for what is missing. It is called again after an error."""

    @abstractmethod
    def _expire(self) -> None:
        """Erases what has had its time."""

    async def _next_after(self, seen: list[T] | None) -> list[T] | None:
        while not self._is_closed:
            if self._is_loaded and (items := self.items) != seen:
                return items
            await self._changed.wait(limits.EXPIRY_TICK)
        return None

    def _on_frame(self, frame: ServerFrame) -> None:
        self._receive(frame)
        self._changed.notify()
        self._woken.notify()

    async def _run(self) -> NoReturn:
        while True:
            while not (self._is_stale and self._session.online):
                await self._woken.wait(limits.EXPIRY_TICK)
                self._expire()
            self._is_stale = False
            try:
                await self._refresh()
                self._is_loaded = True
                self._changed.notify()
            except (RefusedError, NetworkError) as error:
                self._is_stale = True
                await asyncio.sleep(error.retry_after)
            if self._is_stale:
                await asyncio.sleep(limits.REFRESH_PAUSE)
