"""What the conformance suite does not reach: HTTP routes, uploads and edits in sealed rooms."""

from collections.abc import Awaitable, Iterator
from pathlib import Path

import httpx
import pytest
from nodes import Node, run

from parley_chat import RefusedError, connect, models


@pytest.fixture(scope="module")
def sealing_node(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Node]:
    started = Node(tmp_path_factory.mktemp("sealing"), "--sealed")
    yield started
    started.kill()


async def is_refused_here(call: Awaitable[object]) -> None:
    with pytest.raises(RefusedError, match=r"sealed_only: .*this library"):
        await call


def test_no_route_takes_plain_content_for_a_sealed_room(
        sealing_node: Node, monkeypatch: pytest.MonkeyPatch) -> None:
    name, token = sealing_node.user()
    room = sealing_node.backend.create_room(title="tea", members=[name], sealed=True).room
    monkeypatch.delattr(httpx.AsyncClient, "send")

    async def scene() -> None:
        async with connect(sealing_node.url, name, token, store=None) as chat:
            await is_refused_here(chat.api.send_message(room, text="needle"))
            await is_refused_here(chat.api.edit_message(room, 1, text="needle"))
            await is_refused_here(chat.api.grow_message(room, b"needle"))
            await is_refused_here(chat.api.search_messages(room, text="needle"))
            await is_refused_here(chat.upload(room, b"needle"))
            await is_refused_here(chat.edit(room, 1, "needle"))
            await is_refused_here(chat.send(room, models.SendMessageBody(summary="needle")))
            await is_refused_here(chat.vote(room, 1, [0]))
            await is_refused_here(chat.signal(room, "needle"))
            await is_refused_here(chat.schedule(room, "needle", 1))
            await is_refused_here(chat.api.vote(room, 1, options=[0]))
            await is_refused_here(chat.api.send_signal(room, kind="needle"))
            await is_refused_here(chat.api.schedule_message(room, at=1, text="needle"))
            await is_refused_here(chat.api.annotate_message(room, 1, "needle", data={}))

    run(scene())


def test_a_room_that_was_created_as_sealed_is_known_offline_until_a_logout(
        sealing_node: Node, tmp_path: Path) -> None:
    name, token = sealing_node.user()
    store = tmp_path / "store"

    async def scene() -> None:
        async with connect(sealing_node.url, name, token, store=store) as chat:
            room = (await chat.api.create_room(title="tea", sealed=True)).room
            assert not await chat.is_sealed(f"@{name}")
            assert (await chat.upload(f"@{name}", b"note")).size == 4
        async with connect("http://127.0.0.1:1", name, token, store=store) as chat:
            assert await chat.is_sealed(room)
        async with connect(sealing_node.url, name, token, store=store) as chat:
            await chat.logout()
        assert room.encode() not in store.read_bytes()

    run(scene())


def test_a_node_without_sealed_is_not_asked(node: Node) -> None:
    name, token = node.user()
    frames: list[models.ServerFrame] = []

    async def scene() -> None:
        async with connect(node.url, name, token, store=None) as chat:
            chat.on_frame(frames.append)
            await chat.api.send_message(f"@{name}", text="one")
            await chat.send(f"@{name}", "two")

    run(scene())
    assert not [x for x in frames if x.key_log or x.error]
