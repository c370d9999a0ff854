"""A web server on loopback that stands in for a chat service's file storage."""

import contextlib
import ssl
import threading
from collections.abc import Callable, Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

Answer = Callable[[BaseHTTPRequestHandler], object]


def raw(response: bytes) -> Answer:
    return lambda request: request.wfile.write(response)


def content(body: bytes, media_type: str = "application/octet-stream") -> Answer:
    return raw(f"HTTP/1.1 200 OK\r\nContent-Type: {media_type}\r\n"
               f"Content-Length: {len(body)}\r\n\r\n".encode() + body)


def redirect(location: str) -> Answer:
    return raw(f"HTTP/1.1 302 Found\r\nLocation: {location}\r\n\r\n".encode())


def in_turn(*answers: Answer) -> Answer:
    """The last one repeats."""
    left = list(answers)
    return lambda request: (left.pop(0) if left[1:] else left[0])(request)


def endless(start: bytes, piece: bytes, pause: float = 0) -> Answer:
    """Sends until the client disconnects."""
    def answer(request: BaseHTTPRequestHandler) -> None:
        request.wfile.write(start)
        while not threading.Event().wait(pause):
            request.wfile.write(piece)
    return answer


class FileHost:
    def __init__(self) -> None:
        self.url = ""
        self.answers: dict[str, Answer] = {}  # By path; all others get 404.
        self.requests: list[str] = []
        self.tokens: list[str | None] = []


@contextlib.contextmanager
def file_host(tls: ssl.SSLContext | None = None) -> Iterator[FileHost]:
    host = FileHost()

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            host.requests.append(self.path)
            host.tokens.append(self.headers["Api-Token"])
            missing = raw(b"HTTP/1.1 404 Not Found\r\n\r\n")
            with contextlib.suppress(OSError):
                host.answers.get(self.path.partition("?")[0], missing)(self)

    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        if tls:
            server.socket = tls.wrap_socket(server.socket, server_side=True)
        host.url = f"{'https' if tls else 'http'}://127.0.0.1:{server.server_port}"
        threading.Thread(target=server.serve_forever, args=(0.01,)).start()
        try:
            yield host
        finally:
            server.shutdown()
