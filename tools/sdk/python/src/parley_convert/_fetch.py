"""Downloads one file, with retries: only from allowed hosts, within limits of size and time."""

import contextlib
import itertools
import random
import socket
import ssl
import string
import sys
import threading
import time
from collections import Counter
from collections.abc import Callable, Iterator
from http.client import HTTPConnection, HTTPException, HTTPResponse, HTTPSConnection, IncompleteRead
from urllib.parse import quote, urljoin, urlsplit

from ._hosts import Hosts, Origin, origin_of
from ._retries import Throttling, pause_after_failure, retry_after

_REDIRECTS = 5
_CHUNK_BYTES = 1 << 16
_IDLE_SECONDS = 30
# Without this limit, an unreachable host would cost one timeout for each of its files.
_FAILED_CONNECTIONS = 10
_REPORTED_PAUSE_SECONDS = 5


class DownloadError(Exception):
    """The text is the reason. It has no query of a link, which may be a secret."""


class _TransientError(DownloadError):
    """A retry may succeed."""


class _ThrottledError(DownloadError):
    def __init__(self, origin: Origin, response: HTTPResponse) -> None:
        super().__init__(f"HTTP {response.status}")
        self.origin = origin
        self.retry_after = retry_after(response.getheader("Retry-After", ""), time.time())


@contextlib.contextmanager
def _network(deadline: float) -> Iterator[None]:
    """A connection that `_closed_at` has ended may look like the end of the file."""
    try:
        yield
    except (OSError, HTTPException, ValueError) as wrong:
        if time.monotonic() < deadline:
            reason = wrong if isinstance(wrong, OSError) else "the response is malformed"
            may_pass = (isinstance(wrong, OSError | IncompleteRead)
                        and not isinstance(wrong, ssl.SSLCertVerificationError))
            error = _TransientError if may_pass else DownloadError
            raise error(f"the request failed: {reason}") from None
    if time.monotonic() >= deadline:
        raise DownloadError("it takes longer than --download-timeout")


@contextlib.contextmanager
def _closed_at(deadline: float, connected: socket.socket) -> Iterator[None]:
    """A socket's timeout applies to each read, so it does not stop a server that trickles bytes."""
    with socket.fromfd(connected.fileno(), connected.family, connected.type) as duplicate:
        def close() -> None:
            with contextlib.suppress(OSError):
                duplicate.shutdown(socket.SHUT_RDWR)
        timer = threading.Timer(deadline - time.monotonic(), close)
        timer.start()
        try:
            yield
        finally:
            timer.cancel()
            timer.join()


class Fetcher:
    def __init__(self, hosts: Hosts, file_bytes: int, total_bytes: int, seconds: int) -> None:
        self._hosts = hosts
        self._file_bytes = file_bytes
        self._bytes_left = total_bytes
        self._seconds = seconds
        self._tls = ssl.create_default_context()
        self._failures: Counter[Origin] = Counter()  # Failed connections in a row.
        self._throttling: dict[Origin, Throttling] = {}

    def check_size(self, size: int) -> None:
        if size > self._file_bytes:
            raise DownloadError("it is larger than --max-file-size")

    def fetch(self, url: str, store: Callable[[str, Iterator[bytes]], None]) -> None:
        """Passes the file's Content-Type and its chunks to `store`, anew in each attempt."""
        failures = itertools.count(1)
        while True:
            try:
                self._attempt(url, store)
            except _ThrottledError as error:
                if (pause := self._pause_after_throttling(error)) is None:
                    raise
            except _TransientError:
                if (pause := pause_after_failure(next(failures), random.random())) is None:
                    raise
            else:
                return
            time.sleep(pause)

    def _pause_after_throttling(self, error: _ThrottledError) -> float | None:
        now = time.monotonic()
        throttling = self._throttling.setdefault(error.origin, Throttling(since=now))
        pause = throttling.pause(now, error.retry_after, random.random())
        if pause is None:
            self._failures[error.origin] += 1
        elif pause >= _REPORTED_PAUSE_SECONDS:
            print(f"waiting {pause:.0f} s: {error.origin} answers {error}", file=sys.stderr)
        return pause

    def _attempt(self, url: str, store: Callable[[str, Iterator[bytes]], None]) -> None:
        deadline = time.monotonic() + self._seconds
        self._check_total(1)
        origins = []
        for redirects in range(_REDIRECTS + 1):
            origin = self._allowed(url, "it redirects to" if redirects else "it links to")
            origins.append(origin)
            with self._response(origin, url, deadline) as response:
                location = response.getheader("Location")
                if response.status not in (301, 302, 303, 307, 308) or not location:
                    for x in origins:  # Not at a redirect, which may lead to throttling for ever.
                        self._throttling.pop(x, None)
                    self._check(response)
                    store(response.getheader("Content-Type", ""), self._chunks(response, deadline))
                    return
            with _network(deadline):  # http.client decodes headers as Latin-1.
                url = urljoin(url, quote(location, string.punctuation, "latin-1"))
        raise DownloadError(f"it redirects more than {_REDIRECTS} times")

    def _allowed(self, url: str, leads_to: str) -> Origin:
        if not (origin := origin_of(url)):
            raise DownloadError(f"{leads_to} no valid HTTP address")
        if origin not in self._hosts:
            raise DownloadError(f"{leads_to} {origin}, which --download-from does not name")
        if self._failures[origin] >= _FAILED_CONNECTIONS:
            raise DownloadError(f"the last {_FAILED_CONNECTIONS} requests to {origin} failed")
        if origin in self._throttling and time.monotonic() < self._throttling[origin].closed_until:
            raise DownloadError(f"{origin} has asked for a long pause; run this again later")
        return origin

    @contextlib.contextmanager
    def _response(self, origin: Origin, url: str, deadline: float) -> Iterator[HTTPResponse]:
        parts = urlsplit(url)
        target = (parts.path or "/") + (parts.query and f"?{parts.query}")
        timeout = min(_IDLE_SECONDS, max(deadline - time.monotonic(), 0.001))
        connection = (HTTPSConnection(origin.host, origin.port, timeout=timeout, context=self._tls)
                      if origin.scheme == "https"
                      else HTTPConnection(origin.host, origin.port, timeout=timeout))
        self._failures[origin] += 1
        with contextlib.closing(connection), contextlib.ExitStack() as stack:
            with _network(deadline):
                connection.connect()
                stack.enter_context(_closed_at(deadline, connection.sock))
                connection.request("GET", quote(target, string.punctuation),
                                   headers={"User-Agent": "parley-convert"} | self._hosts[origin])
                response = stack.enter_context(connection.getresponse())
            if response.status in (429, 503):
                self._failures[origin] -= 1  # It counts only when the retries end.
                raise _ThrottledError(origin, response)
            self._failures[origin] = 0
            yield response

    def _check(self, response: HTTPResponse) -> None:
        if response.status in (408, 500, 502, 504):
            raise _TransientError(f"HTTP {response.status}")
        if response.status != 200:
            hint = "; the link may have expired, or need --download-headers"
            raise DownloadError(f"HTTP {response.status}" + hint * (response.status in (401, 403)))
        if response.getheader("Content-Encoding", "identity").lower() != "identity":
            raise DownloadError("the response has a Content-Encoding")
        self.check_size(response.length or 0)
        self._check_total(response.length or 0)

    def _check_total(self, size: int) -> None:
        if size > self._bytes_left:
            raise DownloadError("this run would download more than --max-total-size")

    def _chunks(self, response: HTTPResponse, deadline: float) -> Iterator[bytes]:
        size = 0
        while True:
            with _network(deadline):
                chunk = response.read1(_CHUNK_BYTES)
            if not chunk:
                break
            size += len(chunk)
            self._bytes_left -= len(chunk)
            self._check_total(0)
            self.check_size(size)
            yield chunk
        if response.length:
            raise _TransientError("the connection closed before the end of the file")
