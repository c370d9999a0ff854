"""Carries out the generated calls: authenticates, repeats what is safe, and raises refusals."""

import asyncio
import copy
import functools
import itertools
import time
import uuid
from collections.abc import AsyncIterable, Iterable, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any, Self
from urllib.parse import quote

import httpx
from pydantic import TypeAdapter, ValidationError

from . import _limits as limits
from ._backoff import backoff
from ._early_answers import trace
from ._errors import NetworkError, ParleyError, RefusedError, interrupted
from ._model import to_json
from ._times import microseconds
from .models import Problem


@dataclass
class Call:
    method: str
    template: str
    path: Mapping[str, object] = field(default_factory=dict)
    query: Mapping[str, object] = field(default_factory=dict)
    header: Mapping[str, str | None] = field(default_factory=dict)
    body: Mapping[str, object] | None = None
    content: str | bytes | Iterable[bytes] | AsyncIterable[bytes] | None = None

    @property
    def can_repeat_content(self) -> bool:
        return isinstance(self.content, str | bytes | None)

    def pause_after(self, error: ParleyError, attempt: int) -> float:
        """Returns the seconds until the next attempt, or raises the error if there is none."""
        is_safe = self.method == "GET" or "Idempotency-Key" in self.header
        if (is_safe and self.can_repeat_content and error.retryable
                and attempt < limits.HTTP_ATTEMPTS and error.retry_after <= limits.LONGEST_WAIT):
            return error.retry_after + backoff(attempt)
        raise error


@functools.cache
def _adapter(kind: Any) -> TypeAdapter[Any]:
    return TypeAdapter(kind)


def parse(kind: Any, data: bytes) -> Any:
    try:
        return _adapter(kind).validate_json(data or b"null")
    except ValidationError as error:
        raise NetworkError("malformed", f"the answer is not Parley's: {error}") from error


def _content_of(response: httpx.Response) -> bytes:
    if response.is_success:
        return response.content
    after = response.headers.get("Retry-After", "")
    seconds = int(after) if after.isdecimal() else 0
    try:
        problem = Problem.model_validate_json(response.content)
    except ValidationError:  # A proxy has answered.
        raise NetworkError(
            "bad_status", f"{response.url.host} answers with HTTP {response.status_code}",
            retryable=response.status_code in (408, 429) or response.is_server_error,
            retry_after=seconds) from None
    raise RefusedError(problem.code, problem.title, retryable=bool(problem.retryable),
                       retry_after=seconds, stopped=bool(problem.stopped))


def _segment(name: str, value: object) -> str:
    if value in ("", ".", ".."):  # These would lead to another route.
        raise ValueError(f"{name} must not be {value!r}")
    return quote(str(value), safe="@:")


def _text(value: object) -> str:
    """A plain colon or comma tells the node that an encoded comma is a part of an app's id."""
    if isinstance(value, datetime):
        return str(microseconds(value))
    if isinstance(value, list):
        return ",".join(quote(x, safe=":") for x in value)
    return str(value).lower() if isinstance(value, bool) else quote(str(value), safe="")


def checked_url(url: str) -> str:
    if not url.startswith(("http://", "https://")):
        raise ValueError(f"the address of a node begins with http:// or https://, not {url!r}")
    return url.rstrip("/")


class _Base:
    def __init__(self, url: str, key: str) -> None:
        self._url = checked_url(url)
        self._key = key
        self._user: str | None = None
        self._tenant: str | None = None  # It is percent-encoded.

    def acting_for(self, user: str) -> Self:
        """Returns a client that acts for a user. It shares the connections of this one."""
        other = copy.copy(self)
        other._user = user
        return other

    def in_tenant(self, tenant: str) -> Self:
        """Returns a client that works in a tenant. It shares the connections of this one."""
        if not tenant:
            raise ValueError(f"tenant must not be {tenant!r}")
        other = copy.copy(self)
        other._tenant = quote(tenant, safe="")
        return other

    def _request(self, client: httpx.Client | httpx.AsyncClient, call: Call) -> httpx.Request:
        headers = {**call.header, "Parley-As": self._user, "Parley-Tenant": self._tenant,
                   "Authorization": f"Bearer {self._key}" if self._key else None}
        if "Idempotency-Key" in headers:
            headers["Idempotency-Key"] = headers["Idempotency-Key"] or str(uuid.uuid4())
        for name, value in headers.items():
            if value and not value.isprintable():  # The error of httpx would show the key.
                raise ValueError(f"{name} must have no control characters")
        content = call.content
        if call.body is not None:
            headers["Content-Type"] = "application/json"
            content = to_json({k: v for k, v in call.body.items() if v is not None}).encode()
        path = call.template.format_map({k: _segment(k, v) for k, v in call.path.items()})
        query = "&".join(f"{k}={_text(v)}" for k, v in call.query.items() if v is not None)
        return client.build_request(
            call.method, self._url + path + (query and f"?{query}"), content=content,
            headers={k.encode(): v.encode() for k, v in headers.items() if v is not None})


class Transport(_Base):
    def __init__(self, url: str, key: str = "", *, client: httpx.Client | None = None) -> None:
        super().__init__(url, key)
        self._client = client or httpx.Client(timeout=limits.HTTP_TIMEOUT)

    def close(self) -> None:
        self._client.close()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def _call(self, call: Call) -> bytes:
        request = self._request(self._client, call)
        attempts = itertools.count(1)
        while True:
            try:
                return _content_of(self._client.send(request))
            except httpx.RequestError as cause:
                time.sleep(call.pause_after(interrupted(f"{self._url}: {cause!r}"), next(attempts)))
            except ParleyError as error:
                time.sleep(call.pause_after(error, next(attempts)))


class AsyncTransport(_Base):
    def __init__(self, url: str, key: str = "", *,
                 client: httpx.AsyncClient | None = None) -> None:
        super().__init__(url, key)
        self._client = client or httpx.AsyncClient(timeout=limits.HTTP_TIMEOUT)

    async def close(self) -> None:
        await self._client.aclose()

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.close()

    async def _call(self, call: Call) -> bytes:
        request = self._request(self._client, call)
        request.extensions["trace"] = trace
        attempts = itertools.count(1)
        while True:
            try:
                return _content_of(await self._client.send(request))
            except httpx.RequestError as cause:
                pause = call.pause_after(interrupted(f"{self._url}: {cause!r}"), next(attempts))
            except ParleyError as error:
                pause = call.pause_after(error, next(attempts))
            await asyncio.sleep(pause)
