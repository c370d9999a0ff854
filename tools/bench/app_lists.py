"""Compares a user with a long conversation list with one who has 50 conversations.

Each has ten large rooms. The other conversations are half direct chats and half small rooms.
The direct chats are unread, and the user's phone has a push token.
"""
import asyncio
import json
import secrets
import statistics
import time
from collections.abc import Callable

from app_loads import (PAGE_MESSAGES, PAGE_ROWS, Figures, Size, add_users, logged_in,
                       wait_until_idle, write_to_each)
from nodes import Node
from paired import Side
from push import Provider, for_each

LARGE_ROOMS = 10
LARGE_ROOM = 70  # Members.
PASSIVATION = 0.3  # Seconds.
ROUNDS = 9
REQUESTS = 30  # In a round.


def add_conversations(node: Node, name: str, peers: list[tuple[str, str]]) -> None:
    """Adds a small room and a direct chat for each peer."""
    add_rooms(node, [[name, x[0]] for x in peers])
    write_to_each(node, peers, [name])


def add_rooms(node: Node, members: list[list[str]]) -> None:
    key = json.loads(node.ctl("--json", "key", "add", "shop", "bench", "--scope", "rooms").stdout)
    for_each(node, members, lambda ask, x: ask(
        "POST", "rooms", {"title": "order", "members": x, "managed": True}, key["key"]))


def fill_list(node: Node, name: str, count: int, peers: list[tuple[str, str]]) -> None:
    """The first page is the same for every count."""
    newest = (PAGE_ROWS - LARGE_ROOMS) // 2
    add_conversations(node, name, peers[newest:(count - LARGE_ROOMS) // 2])
    add_conversations(node, name, peers[:newest])
    add_rooms(node, [[name, *(x[0] for x in peers[:LARGE_ROOM])]] * LARGE_ROOMS)


def long_list(side: Side, size: Size) -> Figures:
    async def start(name: str, times: int) -> None:
        for _ in range(times):
            async with logged_in(node, {name: tokens[name]}) as (app,):
                page = await app.ask("conversations", {"limit": PAGE_ROWS})
                assert page["total"] == counts[name]
                assert page["badge"] >= counts[name] // 2 - LARGE_ROOMS
                await app.ask("history", {"conversation": page["conversations"][0]["conversation"],
                                          "back": True, "limit": PAGE_MESSAGES})
                app.transport.abort()  # The closing handshake takes a second.

    def first_page(name: str, times: int) -> None:
        for_each(node, [f"{name}~{tokens[name]}"], lambda ask, token: [
            ask("GET", f"conversations?limit={PAGE_ROWS}", {}, token) for _ in range(times)])

    async def memory(name: str) -> float:
        async with logged_in(node, {name: tokens[name]}) as (app,):
            await app.ask("conversations", {"limit": PAGE_ROWS})
            found = json.loads(node.ctl("--json", "actors", "--of", name).stdout)["actors"]
            return float(sum(x["memory"] for x in found if x["kind"] == "inbox")) / 1024

    def microseconds(what: str, run: Callable[[str, int], None], times: int) -> Figures:
        found: dict[str, list[float]] = {x: [] for x in counts}
        for name in [*counts] * ROUNDS:
            node.ctl("doze", "user", name)
            time.sleep(PASSIVATION)
            before = node.cpu_microseconds()
            run(name, times)
            found[name].append((node.cpu_microseconds() - before) / times)
        return {f"µs {what}, {counts[x]}": statistics.median(found[x]) for x in counts}

    node = side.add_node()
    node.start()
    provider = Provider(node.directory)
    node.ctl("push", "add", "ios", "--apns", f"{provider.place}/tls.key", "--key-id", "K",
             "--team", "T", "--topic", "org.example.chat",
             "--url", f"https://127.0.0.1:{provider.port}")
    counts = dict(zip(add_users(node, 2), (PAGE_ROWS, size.long_list)))
    peers = list(add_users(node, size.long_list // 2, "p").items())
    for user, count in counts.items():
        fill_list(node, user, count, peers)
    wait_until_idle(side)
    tokens = add_users(node, 2)  # New devices, which lack no message.
    for_each(node, list(counts), lambda ask, x: ask(
        "PUT", "me/push", {"app": "ios", "token": secrets.token_hex(32)}, f"{x}~{tokens[x]}"))
    wait_until_idle(side)
    for user in counts:
        asyncio.run(memory(user))
    wait_until_idle(side)
    node.end()
    node.start()
    wait_until_idle(side)
    return {**microseconds("start", lambda *x: asyncio.run(start(*x)), REQUESTS),
            **microseconds("cold", lambda *x: asyncio.run(start(*x)), 1),
            **microseconds("page", first_page, REQUESTS),
            **{f"KiB inbox, {counts[x]}": asyncio.run(memory(x)) for x in counts}}
