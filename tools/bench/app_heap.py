"""Measures a node's heap per connection and per awake chat, with jemalloc's sampling profiler."""
import asyncio
import math
import pathlib
import re
import time

from app_loads import Figures, Size, add_users, fill_chats, logged_in, text, wait_until_idle
from nodes import Node
from paired import Side

LG_SAMPLE = 12  # jemalloc samples once in 2^12 allocated bytes,
LG_INTERVAL = 25  # and writes a profile once in 2^25.
PASSIVATED = 12  # Seconds after which the inbox of a user who has left is gone.
LARGE = 128 << 10  # Larger blocks are the store's buffers, which do not grow with connections.


def heap_bytes(side: Side) -> float:
    def profiles() -> list[pathlib.Path]:
        return sorted(pathlib.Path(side.directory).glob("*.heap"), key=lambda x: x.stat().st_mtime)
    wait_until_idle(side)
    old = len(profiles())
    while len(profiles()) < old + 2:  # The last one may be incomplete.
        side.deliveries()  # The page of metrics allocates memory, and keeps none.
    profile = profiles()[old].read_text()
    stacks = re.findall(r"^@.*\n +t\*: ([1-9]\d*): (\d+)", profile, re.MULTILINE)
    sizes = [(int(total), int(total) / int(count)) for count, total in stacks]
    return sum(total / -math.expm1(-each / 2**LG_SAMPLE) for total, each in sizes if each < LARGE)


def restart_with_profiler(side: Side, node: Node) -> None:
    node.end()
    node.environment = {"MALLOC_CONF": f"prof:true,lg_prof_sample:{LG_SAMPLE},"
                        f"lg_prof_interval:{LG_INTERVAL},prof_prefix:{side.directory}/profile"}
    node.start()


def heap_of_online(side: Side, node: Node, tokens: dict[str, str]) -> float:
    """Returns the KiB that are freed for each user who has read a list and leaves."""
    async def online() -> float:
        async with logged_in(node, tokens) as apps:
            await asyncio.gather(*(x.ask("conversations", {"limit": 50}) for x in apps))
            return heap_bytes(side)
    before = asyncio.run(online())
    time.sleep(PASSIVATED)
    return (before - heap_bytes(side)) / len(tokens) / 1024


def heap_with_chats(side: Side, size: Size) -> Figures:
    node = side.add_node()
    node.start()
    tokens = add_users(node, size.members // 5)
    asyncio.run(fill_chats(node, tokens, list(add_users(node, 50, "p").items())))
    wait_until_idle(side)
    restart_with_profiler(side, node)
    return {"KiB a user": heap_of_online(side, node, tokens)}


def heap(side: Side, size: Size) -> Figures:
    async def measure() -> Figures:
        empty = heap_bytes(side)
        async with logged_in(node, tokens) as apps:
            connected = heap_bytes(side)
            for writer, name, reader in zip(apps[::2], list(tokens)[1::2], apps[1::2]):
                await writer.ask("send", {"to": f"@{name}", "text": text()}, "sent")
                await reader.receive(1)
            return {"KiB a connection": (connected - empty) / len(apps) / 1024,
                    "KiB a chat": (heap_bytes(side) - connected) / (len(apps) / 2) / 1024}
    node = side.add_node()
    node.start()
    tokens = add_users(node, 2 * size.members)
    restart_with_profiler(side, node)
    return asyncio.run(measure())
