"""Helpers for tests of what operators do."""
import hashlib
import http.client
import os
import pathlib
import pty
import secrets
import subprocess
import threading
import time

from http_node import BIN, PATIENCE, exchange
from webhook_receiver import wait_for

PARLEYCTL = os.path.join(BIN, "parleyctl")


def data_of(node):
    return pathlib.Path(node.place.name, "data")


def command_for(node, *words, key=None):
    return [PARLEYCTL, "--node", node.admin, "--key-file", key or data_of(node) / "admin.key",
            *map(str, words)]


def run(*words):
    """Runs a program, which may fail."""
    return subprocess.run(words, stdin=subprocess.DEVNULL, capture_output=True, text=True,
                          check=False, timeout=10 * PATIENCE)


def ctl(node, *words, key=None):
    return run(*command_for(node, *words, key=key))


def ctl_at_terminal(node, typed, *words):
    ours, theirs = pty.openpty()
    try:
        os.write(ours, typed.encode())
        return subprocess.run(command_for(node, *words), stdin=theirs, capture_output=True,
                              text=True, check=False, timeout=PATIENCE)
    finally:
        os.close(ours)
        os.close(theirs)


def insist(node, *words):
    """Repeats a command while leaders change, and returns its JSON."""
    def attempt():
        try:
            return [node.ctl(*words)]
        except subprocess.CalledProcessError:
            return None
    return wait_for(attempt)[0]


def key_file(place):
    path = pathlib.Path(place, secrets.token_hex(4) + ".key")
    path.touch(0o600)
    path.write_text(secrets.token_hex(32))
    return str(path)


def request(node, method, path, body=None, token="", **fields):
    """Sends one request without the check against the OpenAPI document, which is slow."""
    connection = http.client.HTTPConnection("127.0.0.1", node.port, timeout=PATIENCE)
    try:
        return exchange(connection, method, path, body, token, **fields)
    finally:
        connection.close()


def succeed(node, *arguments, **fields):
    def attempt():
        said = request(node, *arguments, **fields)
        assert said.status < 400 or said.json["retryable"], said.bytes
        return said.status < 400 and said
    return wait_for(attempt)


def upload(node, token, content):
    """Returns the field `file` of a message."""
    sha256 = hashlib.sha256(content).hexdigest()
    assert succeed(node, "PUT", f"/v1/files/{sha256}?size={len(content)}", content,
                   token).json["stored"]
    return {"sha256": sha256, "size": len(content), "name": "a.bin", "type": "application/pdf"}


def send(node, token, to, **body):
    return succeed(node, "POST", f"/v1/conversations/{to}/messages", body, token,
                   Idempotency_Key=secrets.token_hex(8)).json["seq"]


def send_file(node, token, to, content):
    return send(node, token, to, file=upload(node, token, content))


def download(node, token, conversation, seq, **fields):
    return succeed(node, "GET", f"/v1/conversations/{conversation}/messages/{seq}/file", None,
                   token, **fields).bytes


def history(node, token, conversation):
    messages = []
    while page := succeed(node, "GET", f"/v1/conversations/{conversation}/messages?after="
                          f"{messages[-1]['seq'] if messages else 0}", None,
                          token).json["messages"]:
        messages += page
    return messages


def metric(node, name):
    lines = [x for x in node.metrics().splitlines() if x.startswith(name + " ")]
    return float(lines[0].split()[1]) if lines else None


def logged(node, words):
    """Returns the first line of the node's log with these words, once there is one."""
    return wait_for(lambda: node.operate("GET", f"log?containing={words}").json.get("lines"))[0]


def start_again(node, *more):
    """Runs a stopped node that is expected to end by itself, and returns how it did."""
    return run(node.program, "--data-dir", data_of(node), "--listen", "127.0.0.1:0",
               "--admin-listen", "127.0.0.1:0", "--http-listen", "127.0.0.1:0", *node.options,
               *more)


class Chain(threading.Thread):
    """Writes 0, 1, 2 ... to one friend after the other, each when the last is acknowledged.

    The chats lie in different shards, so a backup of one moment has a beginning of the chain and
    nothing after it. Every fifth message has a file.
    """

    def __init__(self, node, name, friends=6, pause=0):
        super().__init__(daemon=True)
        self.node, self.user, self.pause = node, name, pause
        self.token = node.account(name)
        self.friends = [f"{name}.{i}" for i in range(friends)]
        for friend in self.friends:
            node.account(friend)
        self.acknowledged = []  # The time of each, in microseconds.
        self.over = threading.Event()
        self.failure = None
        self.start()

    def content_of(self, number):
        return hashlib.shake_128(f"{self.user} {number}".encode()).digest(3000)

    def run(self):
        try:
            self.write()
        except AssertionError as failure:
            self.failure = failure

    def write(self):
        while not self.over.wait(self.pause):
            number = len(self.acknowledged)
            to = "@" + self.friends[number % len(self.friends)]
            if number % 5:
                send(self.node, self.token, to, text=str(number))
            else:
                file = upload(self.node, self.token, self.content_of(number))
                send(self.node, self.token, to, file=file | {"name": str(number)})
            self.acknowledged.append(time.time_ns() // 1000)

    def wait_for_more(self, count):
        wanted = len(self.acknowledged) + count
        wait_for(lambda: len(self.acknowledged) >= wanted)

    def end(self):
        self.over.set()
        self.join()
        if self.failure:
            raise self.failure

    def restored_at(self, node):
        """Returns the numbers that a node has, sorted, and checks their order and their files."""
        numbers = []
        for friend in self.friends:
            chat = []
            for x in history(node, self.token, "@" + friend):
                chat.append(int(x["file"]["name"] if "file" in x else x["text"]))
                if "file" in x:
                    assert download(node, self.token, "@" + friend,
                                    x["seq"]) == self.content_of(chat[-1])
            assert chat == sorted(chat), chat
            numbers += chat
        return sorted(numbers)
