"""A node for tests of what it says over HTTP."""
import http.client
import json
import os
import re
import secrets
import signal
import subprocess
import tempfile
import time
from typing import Any, NamedTuple

import api_document
from ports import free_port

BIN = os.environ["PARLEY_BIN"]
PARLEYD = os.path.join(BIN, "parleyd")
LOGS = os.environ.get("PARLEY_LOGS")  # The folder in which a campaign keeps the logs of nodes.
PATIENCE = 60  # Seconds.


class Answer(NamedTuple):
    """What a node said."""

    status: int
    fields: dict[str, str]
    bytes: bytes

    @property
    def json(self) -> Any:
        return json.loads(self.bytes)


class Lenient(str):
    """The path of a request whose spelling the node accepts and the document does not promise."""


class Node:
    """One that is there while it is used, and can be killed and started again in between."""

    def __init__(self, *options: str, program: str = PARLEYD) -> None:
        self.place = tempfile.TemporaryDirectory(prefix="parley-http-")
        self.program = program
        self.options = options
        self.port = free_port()  # The kernel may give its own ports away while the node is down.
        self.process: subprocess.Popen[str]
        self.start()

    def start(self) -> None:
        ports: dict[str, int] = {}
        with tempfile.NamedTemporaryFile("a+", prefix=f"node-{self.port}-", suffix=".log",
                                         dir=LOGS, delete=LOGS is None) as log:
            self.process = subprocess.Popen(
                [self.program, "--data-dir", f"{self.place.name}/data",
                 "--listen", f"127.0.0.1:{self.port}",
                 "--admin-listen", "127.0.0.1:0", "--http-listen", "127.0.0.1:0", *self.options],
                stdout=subprocess.PIPE, stderr=log, text=True)
            assert self.process.stdout is not None
            while "monitoring" not in ports:
                line = re.match(r"parleyd (?:listens for|answers) ([\w ]+) on .*127\.0\.0\.1:(\d+)",
                                self.process.stdout.readline())
                if not line:
                    log.seek(0)
                    raise AssertionError(f"parleyd did not start: {log.read()}")
                ports[line[1]] = int(line[2])
        self.admin = f"127.0.0.1:{ports['parleyctl']}"
        self.monitoring = ports["monitoring"]

    def wait_until_ready(self) -> None:
        """Waits until all shards have a leader, and the node has the newest format."""
        deadline = time.monotonic() + PATIENCE
        while (self.ask("GET", "/readyz").status != 200
               or "safe_defaults" not in self.insist("GET", "/v1/limits").json["features"]):
            assert time.monotonic() < deadline, "the node did not become ready"
            time.sleep(0.02)

    def kill(self) -> None:
        self.process.send_signal(signal.SIGKILL)
        self.process.wait()
        assert self.process.stdout is not None
        self.process.stdout.close()

    def __enter__(self) -> "Node":
        return self

    def __exit__(self, *_: object) -> None:
        self.kill()
        self.place.cleanup()

    def ctl(self, *words: str) -> Any:
        """What parleyctl says, in JSON."""
        done = subprocess.run(
            [os.path.join(BIN, "parleyctl"), "--node", self.admin, "--json",
             "--key-file", f"{self.place.name}/data/admin.key", *words],
            check=True, capture_output=True, text=True)
        return json.loads(done.stdout)

    def order(self, user: str, what: str, body: Any = None, key: str | None = None) -> Answer:
        """As operators give it."""
        return self.operate("POST", f"users/@{user}/{what}", body, key)

    def operate(self, method: str, path: str, body: Any = None, key: str | None = None) -> Answer:
        """At the operator's port, behind /v1/; by default with the admin key."""
        connection = http.client.HTTPConnection("127.0.0.1", self.monitoring, timeout=30)
        try:
            return exchange(connection, method, f"/v1/{path}", body,
                            self.secret("admin.key") if key is None else key)
        finally:
            connection.close()

    def secret(self, name: str) -> str:
        with open(f"{self.place.name}/data/{name}", encoding="utf-8") as file:
            return file.read().strip()

    def metrics(self) -> str:
        connection = http.client.HTTPConnection("127.0.0.1", self.monitoring, timeout=30)
        try:
            return exchange(connection, "GET", "/metrics").bytes.decode()
        finally:
            connection.close()

    def ask(self, method: str, path: str, body: Any = None, token: str = "",
            **fields: str) -> Answer:
        """One request over a connection of its own. A field's name has _ for -."""
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=30)
        try:
            return ask(connection, method, path, body, token, **fields)
        finally:
            connection.close()

    def insist(self, method: str, path: str, body: Any = None, token: str = "",
               **fields: str) -> Answer:
        """The same until the answer is one for good."""
        while True:
            try:
                said = self.ask(method, path, body, token, **fields)
                if said.status < 400 or not said.json.get("retryable"):
                    return said
            except (OSError, http.client.HTTPException):
                if self.process.poll() is not None:
                    raise
            time.sleep(0.02)

    def register(self, name: str) -> str:
        """The user's token, as requests have it."""
        made = self.insist("POST", "/v1/users", {"name": name, "password": "correct horse"})
        assert made.status == 201, made.bytes
        let_in = self.insist("POST", "/v1/sessions", {"name": name, "password": "correct horse"})
        return f"{name}~{let_in.json['token']}"

    def account(self, name: str) -> str:
        """The same without a password, which takes no time."""
        made = self.insist("POST", f"/v1/users/@{name}/sessions", {},
                           f"service~{self.secret('service.token')}")
        return f"{name}~{made.json['token']}"


class Cluster:
    """Nodes that have agreed on the newest format."""

    def __init__(self, *options: str, size: int = 3, programs: tuple[str, ...] = ()) -> None:
        self.place = tempfile.TemporaryDirectory(prefix="parley-http-")
        key = f"{self.place.name}/cluster.key"
        with open(key, "w", encoding="utf-8") as file:
            file.write(secrets.token_hex(32))
        all_of_them = ",".join(f"{i}=127.0.0.1:{free_port()}" for i in range(1, size + 1))
        self.nodes = [Node("--node", str(i), "--nodes", all_of_them, "--cluster-key", key,
                           "--user-rate", "0", *options, program=program)
                      for i, program in enumerate(programs or [PARLEYD] * size, 1)]
        for node in self.nodes:
            node.wait_until_ready()

    def __enter__(self) -> "Cluster":
        return self

    def __exit__(self, *_: object) -> None:
        for node in self.nodes:
            node.__exit__()
        self.place.cleanup()


def ask(connection: http.client.HTTPConnection, method: str, path: str, body: Any = None,
        token: str = "", **fields: str) -> Answer:
    """A request to the clients' port. The answer must fit the OpenAPI document.

    So must a request that succeeds, unless its path is `Lenient`.
    """
    said = exchange(connection, method, path, body, token, **fields)
    api_document.check_answer(method, path, said.status, said.fields.get("Content-Type", ""),
                              said.bytes)
    if said.status < 300 and not isinstance(path, Lenient):
        api_document.check_request(method, path, body)
    return said


def exchange(connection: http.client.HTTPConnection, method: str, path: str, body: Any = None,
             token: str = "", **fields: str) -> Answer:
    """A request over this connection, without any check."""
    headers = {name.replace("_", "-"): value for name, value in fields.items()}
    if token:
        headers["Authorization"] = f"Bearer {token}"
    if isinstance(body, (dict, list)):
        headers.setdefault("Content-Type", "application/json")
        body = json.dumps(body)
    connection.request(method, path, body, headers)
    said = connection.getresponse()
    return Answer(said.status, dict(said.getheaders()), said.read())
