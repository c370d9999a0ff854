"""Lets the conformance suite drive the library (tests/clients/README.md)."""

import asyncio
import contextlib
import json
import logging
import sys
from collections.abc import AsyncIterator
from typing import Any

import httpx

from parley_chat import Chat, ClosedError, Jwt, Live, ParleyError, Refused, State, Token, connect
from parley_chat.models import ContentMessage, SendMessageBody, Sent

Json = dict[str, Any]
FEATURES = ["store", "views", "grow", "growing", "background", "stall", "surrogates", "can"]


def write(**line: object) -> None:
    print(json.dumps(line), flush=True)


class Adapter:
    chat: Chat

    def __init__(self) -> None:
        self.stack = contextlib.AsyncExitStack()
        self.tasks: set[asyncio.Task[None]] = set()
        self.lives: dict[str, Live[Any]] = {}
        self.pieces: asyncio.Queue[str | None] = asyncio.Queue()
        self.running = asyncio.Event()
        self.running.set()
        self.is_open = True

    async def open(self, x: Json) -> None:
        async def fetch_token(device: str) -> Token:
            async with httpx.AsyncClient(trust_env=False) as client:
                return Token((await client.get(f"{x['tokens']}/{device}")).raise_for_status().text)

        login = fetch_token if "tokens" in x else Jwt(x["jwt"])
        self.chat = await self.stack.enter_async_context(
            connect(x["url"], x["user"], login, store=x["store"], on_state=self.show))
        self.tasks.add(asyncio.create_task(self.listen()))

    async def close(self) -> None:
        self.is_open = False
        for task in self.tasks:
            task.cancel()
        await self.stack.aclose()

    def show(self, state: State) -> None:
        if self.is_open and state.name != "closed":
            write(state={"name": state.name, "code": state.error and state.error.code})

    async def listen(self) -> None:
        with contextlib.suppress(ParleyError):  # The state has the reason.
            async for x in self.chat.records():
                await self.running.wait()
                if isinstance(x, ContentMessage):
                    write(message=x.model_dump(include={"conversation", "seq", "sender", "text"}))

    async def texts(self) -> AsyncIterator[str]:
        while (text := await self.pieces.get()) is not None:
            yield text

    async def items(self, name: str, to: str) -> list[Any]:
        key = f"{name} {self.chat.id_of(to)}"
        if key not in self.lives:
            self.lives[key] = (self.chat.conversations() if name == "list" else
                               self.chat.can(to or None) if name == "can" else
                               self.chat.view(to) if name == "view" else self.chat.growing(to))
        return (await self.lives[key].loaded()).items

    async def enqueue(self, name: str, x: Json) -> asyncio.Future[Sent]:
        """Only a message can be awaited until the store has it. A revision is just begun."""
        chat, to = self.chat, x["to"]
        if name == "send":
            more = {key: x[key] for key in ("reply_to", "thread") if key in x}
            return await chat.enqueue(
                to, SendMessageBody(text=x["text"], **more) if more else x["text"])
        outcome = asyncio.ensure_future(
            chat.edit(to, x["seq"], x["text"]) if name == "edit" else
            chat.recall(to, x["seq"]) if name == "recall" else
            chat.react(to, x["seq"], x["reaction"]))
        await asyncio.sleep(0)
        return outcome

    def refused_in(self, to: str) -> list[Refused]:
        return [x for x in self.chat.refused if x.conversation == self.chat.id_of(to)]

    async def run(self, number: int, name: str, x: Json) -> Json | None:
        match name:
            case "open":
                await self.open(x)
            case "close":
                await self.close()
            case "logout":
                await self.chat.logout()
                await self.close()
            case "send" | "edit" | "recall" | "react":
                outcome = await self.enqueue(name, x)
                write(id=number, queued=True)
                try:
                    return (await outcome).model_dump()
                except ClosedError:  # The next chat sends it.
                    return None
            case "request":
                frame = await self.chat.request(x["name"], x.get("fields"))
                answer: Json = next(iter(
                    frame.model_dump(exclude_none=True, exclude={"id"}).values()), {})
                return answer
            case "refused":
                return {"messages": [{"text": y.text, "code": y.refusal.code}
                                     for y in self.refused_in(x["to"])]}
            case "discard":
                for y in self.refused_in(x["to"]):
                    await self.chat.discard(y.key)
            case "view" | "list":
                items = await self.items(name, x.get("to", ""))
                rows = [y.model_dump(exclude_none=True) for y in items]
                return {"messages" if name == "view" else "conversations": rows}
            case "can":
                return {"can": await self.items(name, x.get("to", ""))}
            case "growing":
                return {"texts": [y.text for y in await self.items(name, x["to"])]}
            case "grow":
                return (await self.chat.grow(x["to"], self.texts())).model_dump()
            case "piece":
                self.pieces.put_nowait(x.get("text"))
            case "background":
                self.chat.set_away(x["on"])
            case "stall":
                (self.running.clear if x["on"] else self.running.set)()
        return {}

    async def answer(self, number: int, name: str, x: Json) -> None:
        try:
            if (result := await self.run(number, name, x)) is not None:
                write(id=number, ok=result)
        except ParleyError as error:
            write(id=number, error={"code": error.code, "text": error.text})


async def main() -> None:
    logging.disable(logging.WARNING)
    write(adapter={"name": "Python", "features": FEATURES})
    adapter = Adapter()
    while line := await asyncio.to_thread(sys.stdin.buffer.readline):
        command = json.loads(line)
        number = command.pop("id")
        [(name, fields)] = command.items()
        if name == "open":
            adapter = Adapter()
        if name in ("open", "close", "logout"):
            await adapter.answer(number, name, fields)
        else:
            adapter.tasks.add(asyncio.create_task(adapter.answer(number, name, fields)))
    await adapter.close()


if __name__ == "__main__":
    asyncio.run(main())
