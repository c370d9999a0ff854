"""The workloads of apps.py. Each starts the nodes of one build, and returns its figures."""
import asyncio
import contextlib
import itertools
import json
import pathlib
import random
import secrets
import signal
import string
import subprocess
import sys
import time
import urllib.request
from collections.abc import AsyncIterator, Iterator
from typing import Any, NamedTuple

import nodes
from nodes import Node
from paired import Side
from programs import built
from push import Provider, for_each
from webhooks import Judge, add_webhook
from websockets.legacy.client import WebSocketClientProtocol, connect
from websockets.typing import Subprotocol

Figures = dict[str, float]
Fields = dict[str, Any]

AT_ONCE = 10  # Apps that start.
WARM_ROUNDS = 3
PAGE_ROWS = 50
PAGE_MESSAGES = 30
DEFERRED = 1.2  # Seconds in which a node does the work that it has put off, such as cursors.
WARM_UP = 3  # Seconds of a swarm's load in which chats are created.
IDLE_SHARE = 0.05  # A node that takes less of its core has no such work left.

seeded = random.Random(1)
WORDS = ["".join(seeded.choices(string.ascii_lowercase, k=seeded.randint(2, 9)))
         for _ in range(2000)]
WEIGHTS = list(itertools.accumulate(1 / (rank + 1) for rank in range(len(WORDS))))


class Size(NamedTuple):
    online: int = 5000
    members: int = 1000
    starters: int = 240
    seconds: int = 5
    long_list: int = 20_020  # With 10,000 unread chats.


def text() -> str:
    return " ".join(seeded.choices(WORDS, cum_weights=WEIGHTS, k=50))[:128]


def wait_until_idle(measured: Node | Side) -> None:
    while True:
        before = measured.cpu_microseconds()
        time.sleep(DEFERRED)
        if measured.cpu_microseconds() - before < IDLE_SHARE * DEFERRED * 1e6:
            return


def settled_microseconds_of(side: Side) -> float:
    """Returns when the nodes of all sides are idle."""
    wait_until_idle(side)
    side.wait_for_others()
    return side.cpu_microseconds()


def service_key(node: Node) -> str:
    return "service~" + pathlib.Path(node.data, "service.token").read_text().strip()


def has_changes(node: Node) -> bool:
    with urllib.request.urlopen(f"http://{node.clients}/v1/limits") as answer:
        return "changes" in json.load(answer)["features"]


def add_users(node: Node, count: int, prefix: str = "u") -> dict[str, str]:
    """Returns the token of each."""
    key, tokens = service_key(node), {f"{prefix}{x}": "" for x in range(count)}
    for_each(node, list(tokens), lambda ask, x: tokens.update(
        {x: ask("POST", f"users/@{x}/sessions", {}, key)["token"]}))
    return tokens


class App(WebSocketClientProtocol):
    """A client that speaks JSON, offers compression as a browser does, and counts its bytes."""

    def __init__(self, *arguments: Any, **options: Any) -> None:
        super().__init__(*arguments, **options)
        self.received = 0
        self.unread: list[Fields] = []

    def data_received(self, data: bytes) -> None:
        self.received += len(data)
        super().data_received(data)

    async def take(self, member: str) -> Fields:
        """Returns the next frame of this kind. Messages are kept and acknowledged."""
        while not (found := next((x for x in self.unread if member in x), None)):
            said = json.loads(await self.recv())
            for x in said if isinstance(said, list) else [said]:
                if "error" in x:
                    sys.exit(f"the node has refused a request: {x}")
                if "message" in x:
                    await self.send(json.dumps({"ack": {"cursors": [cursor_of(x["message"])]}}))
                if "id" in x or "message" in x:
                    self.unread.append(x)
        self.unread.remove(found)
        return found[member]

    async def receive(self, count: int) -> None:
        for _ in range(count):
            await self.take("message")

    async def ask(self, member: str, fields: Fields, answer: str = "") -> Fields:
        await self.send(json.dumps({"id": 1, member: fields}))
        return await self.take(answer or member)


def cursor_of(message: Fields) -> Fields:
    return {"conversation": message["conversation"], "seq": message["seq"]}


@contextlib.asynccontextmanager
async def logged_in(node: Node, tokens: dict[str, str]) -> AsyncIterator[list[App]]:
    async def log_in(name: str) -> App:
        async with turns:
            app = await connect(
                f"ws://{node.clients}/v1/stream", create_protocol=App,
                subprotocols=[Subprotocol("parley.json.1")], ping_interval=None,
                open_timeout=None, max_queue=None)
            assert isinstance(app, App)
            await app.ask("login", {"name": name, "token": tokens[name]}, "session")
            return app
    turns = asyncio.Semaphore(AT_ONCE)
    apps = await asyncio.gather(*map(log_in, tokens))
    yield apps
    await asyncio.gather(*(x.close() for x in apps))


# -- an app's start -----------------------------------------------------------------------------


def write_to_each(node: Node, writers: list[tuple[str, str]], names: list[str]) -> None:
    for_each(node, list(itertools.product(writers, names)), lambda ask, x: ask(
        "POST", f"conversations/@{x[1]}/messages", {"text": text()}, "~".join(x[0])))


async def fill_chats(node: Node, tokens: dict[str, str], peers: list[tuple[str, str]]) -> None:
    """Each chat gets one message that is delivered and unread. The newest gets a page more."""
    for writers in peers, PAGE_MESSAGES * peers[-1:]:
        write_to_each(node, writers, list(tokens))
    async with logged_in(node, tokens) as apps:
        await asyncio.gather(*(x.receive(len(peers) + PAGE_MESSAGES) for x in apps))
        await asyncio.gather(*(x.ask("conversations", {"limit": 1}) for x in apps))


async def start_all(node: Node, tokens: dict[str, str], missed: int = 0) -> float:
    """Returns the bytes that an app has received."""
    async def start(name: str) -> int:
        async with turns, logged_in(node, {name: tokens[name]}) as (app,):
            await app.receive(missed)
            rows = (await app.ask("conversations", {"limit": PAGE_ROWS}))["conversations"]
            page = await app.ask("history", {"conversation": rows[0]["conversation"],
                                             "back": True, "limit": PAGE_MESSAGES})
            shown = sum(x["unread"] > 0 for x in rows), len(page["messages"])
            if shown != (PAGE_ROWS, PAGE_MESSAGES):
                sys.exit(f"a start has shown {shown[0]} unread chats and {shown[1]} messages")
            return app.received
    turns = asyncio.Semaphore(AT_ONCE)
    return sum(await asyncio.gather(*map(start, tokens))) / len(tokens)


async def bytes_of_return(node: Node, name: str, token: str) -> int:
    """An app comes back when nothing has changed. An earlier build sends it the list again."""
    asked: Fields = {"limit": PAGE_ROWS}
    if has_changes(node):
        async with logged_in(node, {name: token}) as (app,):
            page = await app.ask("conversations", {"with_cursor": True})
            asked["changed_since"] = page["cursor"]
    async with logged_in(node, {name: token}) as (app,):
        await app.ask("conversations", asked)
        return app.received


def starts(side: Side, size: Size) -> Figures:
    def measure(rounds: int, missed: int = 0) -> float:
        for peer in peers[len(peers) - missed:]:
            write_to_each(node, [peer], list(tokens))
        before = settled_microseconds_of(side)
        for _ in range(rounds):
            asyncio.run(start_all(node, tokens, missed))
        return (settled_microseconds_of(side) - before) / rounds / size.starters
    node = side.add_node()
    node.start()
    tokens = add_users(node, size.starters)
    peers = list(add_users(node, PAGE_ROWS, "p").items())
    asyncio.run(fill_chats(node, tokens, peers))
    settled_microseconds_of(side)
    node.end()
    node.start()
    return {"µs after a restart": measure(1), "µs warm": measure(WARM_ROUNDS),
            "µs with 5 changed": measure(1, missed=5),
            "bytes": asyncio.run(start_all(node, tokens)),
            "bytes of a return": asyncio.run(bytes_of_return(node, *tokens.popitem()))}


# -- messages -----------------------------------------------------------------------------------


def of_swarm(side: Side, size: Size, *options: str | int, node_count: int = 1) -> Figures:
    def reading() -> tuple[float, float, dict[str, float]]:
        side.wait_for_others()
        return side.deliveries(), side.cpu_microseconds(), side.thread_microseconds()
    cluster = [side.add_node() for _ in range(node_count)]
    if node_count == 1:
        cluster[0].start()
    else:
        nodes.found(cluster)
        nodes.wait_for(cluster[0].is_led_as_wanted, "the leaders")
    report = pathlib.Path(side.directory, "report.json")
    command = [built("parley-swarm"), "--connect", ",".join(f"ws://{x.clients}" for x in cluster),
               "--service-token", f"{cluster[0].data}/service.token", "--window", 1,
               "--json", report, "--seconds", size.seconds + 300, *options]  # A signal ends it.
    if has_changes(cluster[0]):  # The libraries of earlier builds acknowledge at once.
        command.append("--gather-acks")
    with subprocess.Popen(list(map(str, command)), stdout=subprocess.DEVNULL,
                          stderr=subprocess.PIPE, text=True) as swarm:
        try:
            next((x for x in swarm.stderr or () if " s load " in x), None)
            time.sleep(WARM_UP)
            before = reading()
            time.sleep(size.seconds)
            after = reading()
            side.wait_for_others()
        finally:
            swarm.send_signal(signal.SIGUSR1)
            swarm.communicate()
    if swarm.returncode != 0 or after[0] == before[0]:
        sys.exit(f"the swarm has failed with {' '.join(map(str, options))}")
    cpu = after[1] - before[1]
    busiest = max(x - before[2].get(thread, 0) for thread, x in after[2].items())
    return {"µs": cpu / (after[0] - before[0]), "% in one thread": 100 * busiest / cpu,
            "µs median latency": json.loads(report.read_text())["latency_us"]["p50"]}


def of_round(side: Side, node: Node, tokens: dict[str, str], mode: list[str], count: int,
             pause_ms: int = 0) -> float:
    """Returns the microseconds for `count` messages in each chat, with all deferred work."""
    path = pathlib.Path(node.directory, "tokens")
    path.write_text("".join(f"{name} {token}\n" for name, token in tokens.items()))
    readings = []
    with subprocess.Popen([built("bench-apps"), node.clients, str(path), *mode], text=True,
                          stdin=subprocess.PIPE, stdout=subprocess.PIPE) as clients:
        for command in "1 0", f"{count} {pause_ms}":  # The first round creates the chats.
            print(command, file=clients.stdin, flush=True)
            if next(iter(clients.stdout or ()), "") != "done\n":
                sys.exit("bench-apps has failed")
            readings.append(settled_microseconds_of(side))
    return readings[1] - readings[0]


def backend_sends(side: Side, size: Size) -> Figures:
    node = side.add_node()
    node.start()
    tokens, count = add_users(node, size.online // 10), 10 * size.seconds
    total = of_round(side, node, tokens, ["backend", service_key(node)], count)
    return {"µs": total / count / len(tokens)}


@contextlib.contextmanager
def turn_all_on(node: Node, users: int) -> Iterator[tuple[dict[str, str], Judge]]:
    """Starts the node with TLS, a webhook, search, and a push token for each user."""
    provider, receiver = Provider(node.directory), Judge()
    receiver.serve()
    node.start()
    add_webhook(node, receiver.port)
    node.ctl("push", "add", "ios", "--apns", f"{provider.place}/tls.key", "--key-id", "K",
             "--team", "T", "--topic", "org.example.chat",
             "--url", f"https://127.0.0.1:{provider.port}")
    tokens = add_users(node, users)
    for_each(node, list(tokens), lambda ask, x: ask(
        "PUT", "me/push", {"app": "ios", "token": secrets.token_hex(32)}, f"{x}~{tokens[x]}"))
    node.end()
    node.start("--tls-self-signed", "--search")
    yield tokens, receiver


def with_everything(side: Side, users: int, count: int, pause_ms: int = 0) -> Figures:
    """Each device reads a message before its notification is due."""
    node = side.add_node()
    with turn_all_on(node, users) as (tokens, receiver):
        total = of_round(side, node, tokens, ["pairs", f"{node.data}/tls.cert"], count, pause_ms)
        if receiver.verdict((1 + count) * users // 2)["lost"]:
            sys.exit("the webhook has missed events")
    return {"µs": total / count / (users // 2)}
