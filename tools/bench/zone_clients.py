"""The HTTP clients of zones.py."""
import hashlib
import http.client
import itertools
import json
import pathlib
import secrets
import threading
import time
from typing import Any

from nodes import PATIENCE, Node


class Stopped(Exception):
    pass


class Client:
    """Keeps one connection, and repeats a request until its answer is final."""

    def __init__(self, node: Node, token: str) -> None:
        self.connection = http.client.HTTPConnection(node.clients, timeout=20)
        self.token = token
        self.stopped = False

    def ask(self, method: str, path: str, body: dict[str, Any] | bytes | None = None) -> bytes:
        fields = {"Authorization": f"Bearer {self.token}", "Idempotency-Key": secrets.token_hex(8)}
        if isinstance(body, dict):
            fields["Content-Type"] = "application/json"
            body = json.dumps(body).encode()
        until = time.monotonic() + PATIENCE
        while time.monotonic() < until:
            if self.stopped:
                raise Stopped
            try:
                self.connection.request(method, f"/v1/{path}", body, fields)
                answer = self.connection.getresponse()
                said = answer.read()
                if answer.status < 400:
                    return said
                if not json.loads(said).get("retryable"):
                    raise RuntimeError(f"{method} {path}: {said.decode()}")
            except (OSError, http.client.HTTPException):
                self.connection.close()
            time.sleep(0.05)
        raise RuntimeError(f"{method} {path} did not succeed within {PATIENCE} s")

    def send(self, to: str, **message: Any) -> int:
        return json.loads(self.ask("POST", f"conversations/@{to}/messages", message))["seq"]

    def upload(self, content: bytes) -> dict[str, Any]:
        """Returns the field `file` of a message."""
        sha256 = hashlib.sha256(content).hexdigest()
        if not json.loads(self.ask("PUT", f"files/{sha256}?size={len(content)}",
                                   content))["stored"]:
            raise RuntimeError("a whole upload was not stored")
        return {"sha256": sha256, "size": len(content), "name": "a.pdf", "type": "application/pdf"}

    def download(self, to: str, seq: int) -> bytes:
        return self.ask("GET", f"conversations/@{to}/messages/{seq}/file")


def new_user(node: Node) -> tuple[str, str]:
    """Returns the name and a token."""
    name = "u" + secrets.token_hex(6)
    token = pathlib.Path(node.data, "service.token").read_text().strip()
    session = Client(node, f"service~{token}").ask("POST", f"users/@{name}/sessions", {})
    return name, f"{name}~{json.loads(session)['token']}"


class FileWriter(threading.Thread):
    """Uploads files and sends them, and notes each acknowledgement."""

    def __init__(self, node: Node) -> None:
        super().__init__(daemon=True)
        self.client = Client(node, new_user(node)[1])
        self.friend = new_user(node)[0]
        self.files: list[tuple[bytes, dict[str, Any]]] = []
        self.seqs: list[int] = []
        self.failure: Exception | None = None

    def run(self) -> None:
        try:
            for size in itertools.islice(itertools.cycle((3000, 20_000, 150_000)), 600):
                content = secrets.token_bytes(size)
                self.files.append((content, self.client.upload(content)))
                self.seqs.append(self.client.send(self.friend, file=self.files[-1][1]))
                time.sleep(0.1)
        except Stopped:
            pass
        except Exception as failure:
            self.failure = failure

    def verify(self, node: Node) -> int:
        """Downloads all acknowledged files, also one without a message. Returns their number."""
        if self.failure:
            raise self.failure
        reader = Client(node, self.client.token)
        seqs, files = list(self.seqs), list(self.files)
        for (content, file), seq in itertools.zip_longest(files, seqs):
            if reader.download(self.friend, seq or reader.send(self.friend, file=file)) != content:
                raise RuntimeError(f"message {seq} to {self.friend} has another file")
        return len(files)
