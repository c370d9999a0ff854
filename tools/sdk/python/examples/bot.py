import asyncio
import os
import sys

from parley_chat import Password, connect


async def main(url: str) -> None:
    async with connect(url, "helper", Password(os.environ["PASSWORD"]), store="helper.db") as chat:
        await chat.send("@ada", "Ask me anything")
        async for message in chat.messages():
            await chat.reply(message, f"You said: {message.text}")


asyncio.run(main(sys.argv[1]))
