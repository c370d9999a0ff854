#!/usr/bin/env python3
"""How many push notifications one node sends, and what an outage of the provider costs.

    tools/bench/push.py rate                    notifications a second, and CPU time for each
    tools/bench/push.py outage --seconds 600    memory while the provider is down

nginx plays APNs with TLS and HTTP/2, answers after 50 ms, and counts. Each user has one phone and
is in ten rooms of ten members, and each room gets one message. So no notification replaces
another, and neither the rate of a room nor that of a device is reached. The node starts again
before the messages, so all rooms and inboxes are read from disk. Its CPU time includes that, and
the messages.
"""
import argparse
import contextlib
import http.client
import json
import os
import random
import secrets
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import Any, TypeVar

from nodes import Node, free_port, wait_for

T = TypeVar("T")
Ask = Callable[[str, str, dict[str, Any], str], Any]  # Method, path, body and token.

MEMBERS = 10
ROOMS_PER_USER = 10
CONNECTIONS = 32
RECOVERY = 400  # Seconds. A device waits up to five minutes after failures.

NGINX = """
load_module /usr/lib/nginx/modules/ngx_http_echo_module.so;
daemon off; master_process off; pid {place}/pid; events {{ worker_connections 4096; }}
http {{
  log_format path $uri; access_log {place}/paths path buffer=64k flush=20ms;
  keepalive_requests 100000000; http2_max_concurrent_streams 1000;
  server {{
    listen 127.0.0.1:{port} ssl http2;
    ssl_certificate {place}/tls.pem; ssl_certificate_key {place}/tls.key;
    location / {{ echo_sleep 0.05; echo -n ''; }}
  }}
}}"""


class Provider:
    """It takes every notification while it is `up`."""

    def __init__(self, place: str) -> None:
        self.place = place
        self.port = free_port()
        subprocess.run(
            ["openssl", "req", "-x509", "-nodes", "-newkey", "ec", "-pkeyopt",
             "ec_paramgen_curve:P-256", "-keyout", "tls.key", "-out", "tls.pem",
             "-subj", "/CN=apns", "-addext", "subjectAltName=IP:127.0.0.1"],
            cwd=place, check=True, capture_output=True)
        with open(f"{place}/conf", "w", encoding="utf-8") as file:
            file.write(NGINX.format(place=place, port=self.port))

    @contextlib.contextmanager
    def up(self) -> Iterator[None]:
        with subprocess.Popen(["nginx", "-e", "stderr", "-c", f"{self.place}/conf"]) as server:
            try:
                wait_for(lambda: os.path.exists(f"{self.place}/pid"), "nginx")
                yield
            finally:
                server.terminate()

    def count(self) -> int:
        return os.path.getsize(f"{self.place}/paths") // len(f"/3/device/{'0' * 64}\n")

    def tokens(self) -> set[str]:
        """The devices that were notified."""
        with open(f"{self.place}/paths", encoding="ascii") as file:
            return {x.strip().removeprefix("/3/device/") for x in file}

    def wait_for_count(self, count: int) -> None:
        until = time.time() + RECOVERY
        while self.count() < count:
            if time.time() > until:
                sys.exit(f"only {self.count()} of {count} notifications have come")
            time.sleep(0.01)


def for_each(node: Node, items: Sequence[T], do: Callable[[Ask, T], object]) -> None:
    """Shares the items among some connections."""
    def work(first: int) -> None:
        def ask(method: str, path: str, body: dict[str, Any], token: str) -> Any:
            connection.request(method, f"/v1/{path}", json.dumps(body), {
                "Authorization": f"Bearer {token}", "Content-Type": "application/json"})
            said = connection.getresponse()
            if said.status >= 300:
                sys.exit(f"{method} {path}: {said.read().decode()}")
            return json.loads(said.read())
        with contextlib.closing(http.client.HTTPConnection(node.clients)) as connection:
            for item in items[first::CONNECTIONS]:
                do(ask, item)
    with ThreadPoolExecutor(CONNECTIONS) as pool:
        list(pool.map(work, range(CONNECTIONS)))


class Phones:
    """A node whose users have a phone each."""

    def __init__(self, node: Node, provider: Provider, users: int) -> None:
        self.node = node
        node.start("--http-listen", "127.0.0.1:0", "--push-ca", f"{provider.place}/tls.pem")
        self.ctl("push", "add", "ios", "--apns", f"{provider.place}/tls.key", "--key-id", "K",
                 "--team", "T", "--topic", "org.example.chat", "--text",
                 "--url", f"https://127.0.0.1:{provider.port}")
        self.ctl("push", "delay", "0")
        self.key: str = self.ctl("key", "add", "shop", "bench", "--scope", "send",
                                 "--scope", "rooms", "--scope", "users", "--scope", "act")["key"]
        self.users = [f"id:{x}" for x in range(users)]
        self.tokens = {x: secrets.token_hex(32) for x in self.users}
        for_each(node, self.users, self.add_user)

    def ctl(self, *words: str) -> Any:
        done = self.node.ctl("--json", *words)
        return json.loads(done.stdout) if done.stdout else sys.exit(f"parleyctl {words[0]} failed")

    def add_user(self, ask: Ask, user: str) -> None:
        made = ask("POST", f"users/{user}/sessions", {}, self.key)
        ask("PUT", "me/push", {"app": "ios", "token": self.tokens[user]},
            f"{made['name']}~{made['token']}")


class Chats(Phones):
    """The users are in small rooms."""

    def __init__(self, node: Node, provider: Provider, users: int) -> None:
        super().__init__(node, provider, users - users % MEMBERS)
        ids = self.users
        seats = [x for _ in range(ROOMS_PER_USER) for x in random.sample(ids, len(ids))]
        self.notifications = len(seats)  # Of one round.
        self.rooms = range(0, len(seats), MEMBERS)
        for_each(node, self.rooms, lambda ask, x: ask(
            "PUT", f"rooms/key:{x}", {"title": "order", "members": seats[x:x + MEMBERS]}, self.key))
        node.end()
        node.start()

    def write_round(self) -> None:
        for_each(self.node, self.rooms, lambda ask, x: ask(
            "POST", f"conversations/key:{x}/messages", {"text": "Is the blue bike still for sale?"},
            self.key))


def rate(chats: Chats, provider: Provider, _: float) -> dict[str, Any]:
    with provider.up():
        began, cpu = time.time(), chats.node.cpu()
        chats.write_round()
        provider.wait_for_count(chats.notifications)
        seconds, cpu = time.time() - began, chats.node.cpu() - cpu
    return {"notifications": chats.notifications, "per_s": round(chats.notifications / seconds),
            "cpu_us_each": round(1e6 * cpu / chats.notifications),
            "peak_mib": round(chats.node.memory_mib("VmHWM"))}


def outage(chats: Chats, provider: Provider, seconds: float) -> dict[str, Any]:
    """Reads the memory after each tenth of the time. The first five have a round of messages."""
    began, before, memory = time.time(), round(chats.node.memory_mib("RssAnon")), []
    for tenth in range(1, 11):
        if tenth <= 5:
            chats.write_round()
        time.sleep(max(0.0, began + tenth * seconds / 10 - time.time()))
        memory.append(round(chats.node.memory_mib("RssAnon")))
    with provider.up():
        ended = time.time()
        provider.wait_for_count(chats.notifications)
    return {"waiting": chats.notifications, "seconds": round(ended - began), "before_mib": before,
            "memory_mib": memory, "recovery_s": round(time.time() - ended)}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    runs = {"rate": rate, "outage": outage}
    parser.add_argument("what", choices=runs)
    parser.add_argument("--users", type=int, default=5000, help="(default: 5000)")
    parser.add_argument("--seconds", type=float, default=300, help="of an outage (default: 300)")
    given = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="parley-push-") as place:
        node, provider = Node(place, 1), Provider(place)
        try:
            chats = Chats(node, provider, given.users)
            print(json.dumps(runs[given.what](chats, provider, given.seconds)))
        finally:
            node.kill()


if __name__ == "__main__":
    main()
