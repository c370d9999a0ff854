"""Measures a node's heap per connection and per awake chat, with jemalloc's sampling profiler."""
import asyncio
import math
import pathlib
import re

from app_loads import Figures, Size, add_users, logged_in, text, wait_until_idle
from paired import Side

LG_SAMPLE = 12  # jemalloc samples once in 2^12 allocated bytes,
LG_INTERVAL = 25  # and writes a profile once in 2^25.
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
    node.end()
    node.environment = {"MALLOC_CONF": f"prof:true,lg_prof_sample:{LG_SAMPLE},"
                        f"lg_prof_interval:{LG_INTERVAL},prof_prefix:{side.directory}/profile"}
    node.start()
    return asyncio.run(measure())
