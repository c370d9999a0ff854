"""The clients for HTTP, and the paging of their lists."""

from collections.abc import AsyncIterator, Awaitable, Callable, Iterator
from typing import Protocol

from ._routes import AsyncRoutes, Routes


class Backend(Routes):
    """Calls a node with an API key, or with `NAME~TOKEN`. Threads may share one.

    It repeats reads, and requests that take an idempotency key. It draws that key if none is given.
    """


class AsyncBackend(AsyncRoutes):
    """The same as `Backend`, for asyncio."""


class _Page(Protocol):
    @property
    def next(self) -> object: ...


def pages[**P, T: _Page](route: Callable[P, T], /, *args: P.args,
                         **kwargs: P.kwargs) -> Iterator[T]:
    """Yields all pages of a list, as in `pages(backend.list_members, room)`."""
    while True:
        yield (page := route(*args, **kwargs))
        if page.next is None:
            return
        kwargs["page"] = page.next


async def async_pages[**P, T: _Page](route: Callable[P, Awaitable[T]], /, *args: P.args,
                                     **kwargs: P.kwargs) -> AsyncIterator[T]:
    """The same as `pages`, for an `AsyncBackend`."""
    while True:
        yield (page := await route(*args, **kwargs))
        if page.next is None:
            return
        kwargs["page"] = page.next
