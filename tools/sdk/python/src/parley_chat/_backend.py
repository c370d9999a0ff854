"""The clients for HTTP, and the paging of their lists."""

from collections.abc import AsyncIterator, Awaitable, Callable, Iterator
from typing import ParamSpec, Protocol, TypeVar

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


_P = ParamSpec("_P")
_T = TypeVar("_T", bound=_Page)


def pages(route: Callable[_P, _T], /, *args: _P.args, **kwargs: _P.kwargs) -> Iterator[_T]:
    """Yields all pages of a list, as in `pages(backend.list_members, room)`."""
    while True:
        yield (page := route(*args, **kwargs))
        if page.next is None:
            return
        kwargs["page"] = page.next


async def async_pages(route: Callable[_P, Awaitable[_T]], /, *args: _P.args,
                      **kwargs: _P.kwargs) -> AsyncIterator[_T]:
    """The same as `pages`, for an `AsyncBackend`."""
    while True:
        yield (page := await route(*args, **kwargs))
        if page.next is None:
            return
        kwargs["page"] = page.next
