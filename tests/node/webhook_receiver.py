"""A receiver of webhooks on loopback, which verifies by itself and answers as it is told to."""
import base64
import hmac
import http.server
import json
import ssl
import subprocess
import threading
import time
from collections.abc import Callable
from typing import Any, TypeVar

import api_document
from http_node import PATIENCE

T = TypeVar("T")
Reply = int | tuple[int, Any]  # A status, perhaps with a body in JSON.


def wait_for(fact: Callable[[], T], backs_off: bool = False, patience: float = PATIENCE) -> T:
    """Returns the first true result. A look that disturbs the node's work needs `backs_off`."""
    begun = time.time()
    while not (seen := fact()):
        waited = time.time() - begun
        assert waited < patience, "waited too long"
        time.sleep(waited / 2 if backs_off else 0.02)
    return seen


def self_signed(place: str) -> ssl.SSLContext:
    """Returns a server's context for localhost. Its certificate is the file `cert` in `place`."""
    subprocess.run(
        ["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=localhost",
         "-addext", "subjectAltName=DNS:localhost", "-keyout", f"{place}/key", "-out",
         f"{place}/cert"], check=True, capture_output=True)
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(f"{place}/cert", f"{place}/key")
    return tls


class Receiver:
    """One that is there while it is used. It fails at its end if a request broke the document."""

    def __init__(self, tls: ssl.SSLContext | None = None, address: str = "127.0.0.1") -> None:
        self.secret = ""
        self.answer: Callable[[Any], Reply] = lambda _: 204
        self.bodies: list[Any] = []
        self.events: list[Any] = []  # Of the requests that it has taken.
        self.signatures: list[list[bool]] = []  # For each request: which ones verify.
        self.mistakes: list[Exception] = []
        self.server = http.server.ThreadingHTTPServer((address, 0), self.handler())
        if tls:
            self.server.socket = tls.wrap_socket(self.server.socket, server_side=True)
        self.url = f"http{'s' if tls else ''}://localhost:{self.server.server_port}/parley"
        threading.Thread(target=self.server.serve_forever, args=(0.01,), daemon=True).start()

    def handler(self) -> type[http.server.BaseHTTPRequestHandler]:
        receiver = self

        class Handler(http.server.BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"
            disable_nagle_algorithm = True

            def do_POST(self) -> None:
                body = self.rfile.read(int(self.headers["Content-Length"]))
                status, text = receiver.take(self.headers, body)
                try:
                    self.send_response(status)
                    self.send_header("Content-Length", str(len(text)))
                    self.send_header("Location", "/elsewhere")
                    self.end_headers()
                    self.wfile.write(text)
                except OSError:  # The node has given up.
                    self.close_connection = True

            def log_message(self, *_: Any) -> None:
                pass

        return Handler

    def take(self, fields: Any, body: bytes) -> tuple[int, bytes]:
        self.check(body)
        signed = f"{fields['webhook-id']}.{fields['webhook-timestamp']}.".encode() + body
        key = base64.b64decode(self.secret.removeprefix("whsec_"))
        right = "v1," + base64.b64encode(hmac.digest(key, signed, "sha256")).decode()
        self.signatures.append([x == right for x in fields["webhook-signature"].split()])
        if not any(self.signatures[-1]):
            return 401, b""
        asked = json.loads(body)
        self.bodies.append(asked)
        reply = self.answer(asked["data"])
        status, said = reply if isinstance(reply, tuple) else (reply, None)
        if status // 100 == 2 and asked["type"] == "batch":
            self.events += asked["data"]
        return status, b"" if said is None else json.dumps(said).encode()

    def check(self, body: bytes) -> None:
        try:
            asked = json.loads(body)
            is_question = asked["type"] == "before.send"
            api_document.check("HookQuestion" if is_question else "WebhookBatch", asked)
        except Exception as mistake:  # In the server's thread it would fail no test.
            self.mistakes.append(mistake)

    def __enter__(self) -> "Receiver":
        return self

    def __exit__(self, *_: object) -> None:
        self.server.shutdown()
        self.server.server_close()
        if self.mistakes:
            raise self.mistakes[0]

    def of_type(self, kind: str) -> list[Any]:
        """The data of these events."""
        return [x["data"] for x in list(self.events) if x["type"] == kind]

    def next_of_type(self, kind: str) -> Any:
        """The data of the first one, once there is one."""
        return wait_for(lambda: self.of_type(kind))[0]

    def texts_up_to(self, last: str) -> list[str]:
        """Of all new messages, once that one has come."""
        def texts() -> list[str]:
            return [x.get("text") for x in self.of_type("message.created")]
        wait_for(lambda: last in texts())
        return texts()
