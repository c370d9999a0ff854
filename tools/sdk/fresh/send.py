"""Sends a message as ada, whom it registers if need be, and prints its seq. fresh.sh runs it."""

import asyncio
import contextlib
import sys

from parley_chat import AsyncBackend, Password, RefusedError, connect


async def main(url: str) -> None:
    async with AsyncBackend(url) as backend:
        with contextlib.suppress(RefusedError):
            await backend.register(name="ada", password="correct horse")
    async with connect(url, "ada", Password("correct horse"), store=None) as chat:
        print((await chat.send("@ada", "from Python")).seq)


asyncio.run(main(sys.argv[1]))
