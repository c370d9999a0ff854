"""Polls, annotations, threads apart, signals, scheduled messages and queries."""

import asyncio
import contextlib
from collections.abc import AsyncIterator, Iterator
from datetime import UTC, datetime, timedelta

import pytest
from nodes import Node, run, until

from parley_chat import Chat, async_pages, connect, models, pages

LUNCH = models.SendMessageBody(text="Lunch?", poll=models.PollInput(options=["pizza", "ramen"]))
PICTURE = b"\x89PNG\r\n\x1a\n\xfb\xff\xfe"


@pytest.fixture(scope="module")
def node(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Node]:
    started = Node(tmp_path_factory.mktemp("additions"), "--search")
    started.backend.put_room_type("team", threads_apart=True)
    yield started
    started.kill()


@contextlib.asynccontextmanager
async def team(node: Node) -> AsyncIterator[tuple[Chat, Chat, str]]:
    """Yields two members of a room that keeps threads apart."""
    one, other = node.user(), node.user()
    room = node.backend.create_room(title="Café", members=[one[0], other[0]], type="team",
                                    tags=["open", "billing"]).room
    async with (connect(node.url, *one, store=None) as ada,
                connect(node.url, *other, store=None) as bob):
        for chat in (ada, bob):
            with contextlib.closing(chat.conversations()) as rows:
                await until(rows, len)
        yield ada, bob, room


def last(messages: list[models.Message]) -> models.ContentMessage:
    assert isinstance(messages[-1], models.ContentMessage)
    return messages[-1]


def test_a_view_counts_votes_and_keeps_the_own_choice(node: Node) -> None:
    async def scene() -> None:
        async with team(node) as (ada, bob, room):
            seq = (await ada.send(room, LUNCH)).seq
            view = await ada.view(room).loaded()
            await ada.vote(room, seq, [0])
            tally = await bob.vote(room, seq, [1])
            assert (tally.counts, tally.chosen) == ([1, 1], [1])
            await until(view, lambda x: last(x).tally == tally.model_copy(update={"chosen": [0]}))
            votes = {x.user: x.chosen async for page in async_pages(ada.votes, room, seq, limit=1)
                     for x in page.reactions}
            assert votes == {ada.user: [0], bob.user: [1]}
            ended = await ada.end_poll(room, seq)
            assert ended.ended
            await until(view, lambda x: last(x).tally == ended)

    run(scene())


def test_a_vote_changes_only_the_head_of_a_row(node: Node) -> None:
    async def scene() -> None:
        async with team(node) as (ada, bob, room):
            rows = await bob.conversations().loaded()
            seq = (await ada.send(room, LUNCH)).seq
            row, = await until(rows, lambda x: x[0].unread and x[0].last and x[0].last.seq == seq)
            head = (await bob.vote(room, seq, [1])).seq
            after, = await until(rows, lambda x: x[0].head == head)
            assert (after.read, after.unread, after.active) == (row.read, 1, row.active)
            assert after.last
            assert after.last.seq == seq

    run(scene())


def test_an_edit_replaces_the_summary_and_keeps_annotations(node: Node) -> None:
    async def scene() -> None:
        async with team(node) as (ada, _, room):
            seq = (await ada.send(room, models.SendMessageBody(text="one", summary="1"))).seq
            view = await ada.view(room).loaded()
            node.backend.annotate_message(room, seq, "preview", data={"title": "One"})
            await until(view, lambda x: last(x).annotations)
            await ada.edit(room, seq, models.SendMessageBody(text="two", summary="2"))
            edited = last(await until(view, lambda x: last(x).edited))
            assert edited.summary == "2"
            assert [x.data for x in edited.annotations or []] == [{"title": "One"}]
            await ada.remove_preview(room, seq)
            await until(view, lambda x: not last(x).annotations)

    run(scene())


def test_a_view_skips_a_run_of_records_aside_in_one_step(node: Node) -> None:
    async def scene() -> None:
        async with team(node) as (ada, _, room):
            seq = (await ada.send(room, "one")).seq
            for i in range(10):
                node.backend.annotate_message(room, seq, "label", data={"i": i})
            frames: list[models.ServerFrame] = []
            ada.on_frame(frames.append)
            assert last((await ada.view(room, last=1).loaded()).items).seq == seq
            read = {y.seq for x in frames if x.history for y in x.history.messages}
            assert read == {seq, seq + 10}

    run(scene())


def test_a_reply_apart_counts_only_in_its_thread(node: Node) -> None:
    async def scene() -> None:
        async with team(node) as (ada, bob, room):
            root = (await ada.send(room, "root")).seq
            view, rows = await bob.view(room).loaded(), bob.conversations()
            await until(rows, lambda x: x[0].head == root)
            counts: set[int] = set()
            bob.on_frame(lambda _: counts.add(rows.items[0].unread))
            reply = models.SendMessageBody(text="reply", thread=root)
            await bob.send(room, reply)
            seq = (await ada.send(room, reply)).seq
            await until(rows, lambda x: x[0].head == seq)
            assert counts == {1}
            assert last(await until(view, lambda x: last(x).replies == 2)).seq == root
            assert [x.unread for x in (await bob.unread_threads()).threads] == [1]
            await ada.recall(room, seq)
            await until(view, lambda x: last(x).replies == 1)
            seq = (await ada.send(room, reply.model_copy(update={"also_in_room": True}))).seq
            await until(view, lambda x: last(x).seq == seq)
            await until(rows, lambda x: x[0].unread == 2)
            await bob.read_all()
            await until(rows, lambda x: x[0].unread == 0)
            assert not (await bob.unread_threads()).threads

    run(scene())


def test_a_signal_reaches_the_other_member(node: Node) -> None:
    async def scene() -> None:
        async with team(node) as (ada, bob, room):
            signals: asyncio.Queue[models.Signal] = asyncio.Queue()
            bob.on_signal(signals.put_nowait)
            await ada.send(room, "hello")
            await until(bob.conversations(), lambda x: x[0].unread)  # The room pushes to Bob.
            await ada.signal(room, "thinking", {"step": 1})
            got = await signals.get()
            assert (got.sender, got.kind, got.data) == (ada.user, "thinking", {"step": 1})

    run(scene())


def test_a_scheduled_message_is_cancelled_or_reaches_the_senders_view(node: Node) -> None:
    async def scene() -> None:
        async with team(node) as (ada, _, room):
            await ada.send(room, "hello")
            view = await ada.view(room).loaded()
            changes: asyncio.Queue[models.Scheduled] = asyncio.Queue()
            ada.on_scheduled(changes.put_nowait)
            later = await ada.schedule(room, "later", datetime.now(UTC) + timedelta(days=1))
            assert (await ada.scheduled()).scheduled == [later]
            assert (await ada.unschedule(room, later.scheduled)).state == "cancelled"
            assert not (await ada.scheduled(room)).scheduled
            due = await ada.schedule(room, "now", 1)
            while (change := await changes.get()).state != "sent":
                pass
            assert change.scheduled == due.scheduled
            await until(view, lambda x: last(x).text == "now")

    run(scene())


def test_queries_find_words_files_and_conversations(node: Node) -> None:
    async def scene() -> None:
        async with team(node) as (ada, bob, room):
            rows = ada.conversations()
            upload = await ada.upload(room, PICTURE)
            file = models.FileInput(**upload.model_dump(), name="a", type="image/png")
            seq = (await ada.send(room, models.SendMessageBody(file=file))).seq
            assert [x.seq for x in (await ada.files(room, files="pictures")).messages] == [seq]
            assert not (await ada.files(room, sender=bob.user)).messages
            sent = [(await bob.send(to, "invoice")).conversation for to in (room, f"@{ada.user}")]
            await until(rows, lambda x: [y.unread for y in x] == [1, 1])
            assert [x.conversation async for page in async_pages(ada.search, "invoice", limit=1)
                    for x in page.messages] == sent[::-1]
            found = await ada.find_conversations(tags=["open", "billing"], title="cafe")
            assert [x.conversation for x in found.conversations] == [room]

    run(scene())


def test_a_picture_keeps_its_bytes(node: Node) -> None:
    async def scene() -> None:
        async with connect(node.url, *node.user(), store=None) as ada:
            room = (await ada.api.create_room(title="tea")).room
            rows = ada.conversations()
            await ada.set_picture(room, PICTURE)
            row, = await until(rows, lambda x: x and x[0].picture)
            assert await ada.api.download_file(room, row.picture or 0, picture=True) == PICTURE
            await ada.set_picture(room, None)
            await until(rows, lambda x: not x[0].picture)

    run(scene())


def test_a_backend_pages_through_rooms_and_schedules_once(node: Node) -> None:
    name, _ = node.user()
    rooms = [node.backend.create_room(title="t", members=[name], tags=[name, "x"]).room
             for _ in range(3)]
    found = pages(node.backend.query_rooms, tags=[name, "x"], limit=2)
    assert sorted(x.room for page in found for x in page.rooms) == sorted(rooms)
    at = f"{datetime.now(UTC) + timedelta(days=2):%Y-%m-%d}"
    for _ in range(2):
        node.backend.schedule_message(rooms[0], at=at, text="later", idempotency_key="once")
    assert len(node.backend.list_scheduled(conversation=rooms[0]).scheduled) == 1
