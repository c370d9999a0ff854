"""Requests one file over HTTP: only from allowed hosts, and within limits of size and time."""

import contextlib
import socket
import ssl
import string
import threading
import time
from collections import Counter
from collections.abc import Iterator
from http.client import HTTPConnection, HTTPException, HTTPResponse, HTTPSConnection
from urllib.parse import quote, urljoin, urlsplit

from ._hosts import Hosts, Origin, origin_of

_REDIRECTS = 5
_CHUNK_BYTES = 1 << 16
_IDLE_SECONDS = 30
# Without this limit, an unreachable host would cost one timeout for each of its files.
_FAILED_CONNECTIONS = 10


class DownloadError(Exception):
    """The text is the reason. It has no query of a link, which may be a secret."""


@contextlib.contextmanager
def _network(deadline: float) -> Iterator[None]:
    """A connection that `_closed_at` has ended may look like the end of the file."""
    try:
        yield
    except (OSError, HTTPException, ValueError) as wrong:
        if time.monotonic() < deadline:
            reason = wrong if isinstance(wrong, OSError) else "the response is malformed"
            raise DownloadError(f"the request failed: {reason}") from None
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

    def check_size(self, size: int) -> None:
        if size > self._file_bytes:
            raise DownloadError("it is larger than --max-file-size")

    @contextlib.contextmanager
    def get(self, url: str) -> Iterator[tuple[str, Iterator[bytes]]]:
        """Yields the file's Content-Type and its chunks."""
        deadline = time.monotonic() + self._seconds
        self._check_total(1)
        for redirects in range(_REDIRECTS + 1):
            origin = self._allowed(url, "it redirects to" if redirects else "it links to")
            with self._response(origin, url, deadline) as response:
                location = response.getheader("Location")
                if response.status not in (301, 302, 303, 307, 308) or not location:
                    self._check(response)
                    yield response.getheader("Content-Type", ""), self._chunks(response, deadline)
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
            self._failures[origin] = 0
            yield response

    def _check(self, response: HTTPResponse) -> None:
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
            raise DownloadError("the connection closed before the end of the file")
