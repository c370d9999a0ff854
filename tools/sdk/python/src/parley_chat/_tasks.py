"""The tasks of one chat, which end together."""

import asyncio
import contextlib
from collections.abc import Callable, Coroutine
from typing import Any

from ._errors import ClosedError, ParleyError, StoreError


class Signal:
    """Wakes all tasks that are waiting at this moment."""

    def __init__(self) -> None:
        self._event = asyncio.Event()

    def notify(self) -> None:
        self._event.set()
        self._event.clear()

    async def wait(self, seconds: float | None = None) -> None:
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(seconds):
                await self._event.wait()


class Tasks:
    def __init__(self, on_end: Callable[[ParleyError], None]) -> None:
        self.error: ParleyError | None = None
        """The reason why the chat has ended."""
        self._on_end = on_end
        self._running: set[asyncio.Task[Any]] = set()

    def spawn(self, work: Coroutine[Any, Any, object]) -> asyncio.Task[object]:
        """Runs `work` in the background. Its failure ends the chat."""
        task = self._start(work)
        task.add_done_callback(self._report)
        return task

    async def run[T](self, work: Coroutine[Any, Any, T]) -> T:
        """Awaits `work`, or raises `error` if the chat ends first."""
        caller = asyncio.current_task()
        try:
            return await self._start(work)
        except asyncio.CancelledError:
            if self.error and caller and not caller.cancelling():
                raise self.error from self.error.__cause__
            raise

    def end(self, error: ParleyError) -> None:
        if not self.error:
            self.error = error
            for task in self._running:
                task.cancel()
            self._on_end(error)

    async def join(self) -> None:
        await asyncio.gather(*self._running, return_exceptions=True)

    def _start[T](self, work: Coroutine[Any, Any, T]) -> asyncio.Task[T]:
        task = asyncio.create_task(work)
        self._running.add(task)
        task.add_done_callback(self._running.discard)
        if self.error:
            task.cancel()
        return task

    def _report(self, task: asyncio.Task[object]) -> None:
        cause = None if task.cancelled() else task.exception()
        if isinstance(cause, ClosedError | StoreError):
            self.end(cause)
        elif cause:
            error = ClosedError("failed", f"the chat has failed: {cause!r}")
            error.__cause__ = cause
            self.end(error)
