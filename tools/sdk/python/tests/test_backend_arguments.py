"""A backend takes a time as a datetime, and the pieces of a message as str."""

from collections.abc import AsyncIterator
from datetime import UTC, datetime, timedelta, timezone

import pytest
from nodes import Node, run

from parley_chat import AsyncBackend, Backend, models

EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
PIECES: list[str | bytes] = ["", "Grü", "", b"\xc3", b"\x9f ", "\ud83d", "\ude00", " \ud83d"]
TEXT = "Grüß 😀 \ufffd"


def time_of(microseconds: object) -> datetime:
    assert isinstance(microseconds, int)
    return EPOCH + timedelta(microseconds=microseconds)


def test_times_are_datetimes_in_bodies_queries_and_models(node: Node) -> None:
    to = f"@{node.user()[0]}"
    later = datetime.now(timezone(timedelta(hours=5, minutes=30))) + timedelta(days=1)
    assert time_of(node.backend.schedule_message(to, at=later, text="later").at) == later
    node.backend.send_message(to, text="first")
    poll = node.backend.send_message(
        to, text="Tea?", poll=models.PollInput(options=["yes", "no"], ends=later))
    (found,) = node.backend.list_messages(to, since=time_of(poll.time), until=later).messages
    assert isinstance(found, models.ContentMessage)
    assert time_of(found.poll and found.poll.ends) == later

    async def scene() -> None:
        async with AsyncBackend(node.url, node.key) as backend:
            assert time_of((await backend.schedule_message(to, at=later, text="x")).at) == later
            assert not (await backend.list_messages(to, since=later)).messages
    run(scene())


def test_a_naive_datetime_is_refused_before_any_request(node: Node) -> None:
    naive, words = datetime(2030, 1, 1), "must have a time zone, but 2030-01-01T00:00:00 has none"
    with Backend(node.url) as backend:
        with pytest.raises(ValueError, match=words):
            backend.schedule_message("@ada", at=naive, text="x")
        with pytest.raises(ValueError, match=words):
            backend.list_messages("@ada", since=naive)
    with pytest.raises(ValueError, match=words):
        models.PollInput(options=["yes", "no"], ends=naive)


def test_models_keep_other_times_as_they_are() -> None:
    for time in (0, 1_900_000_000_000_000, "2030-01-01", "forever"):
        assert models.BanBody.model_validate({"users": [], "until": time}).until == time
    with pytest.raises(ValueError, match="until"):
        models.BanBody.model_validate({"users": [], "until": 1.5})


def test_pieces_are_str_or_bytes(node: Node) -> None:
    to = f"@{node.user()[0]}"
    node.backend.grow_message(to, iter(PIECES))

    async def pieces() -> AsyncIterator[str | bytes]:
        for x in PIECES:
            yield x

    async def scene() -> None:
        async with AsyncBackend(node.url, node.key) as backend:
            await backend.grow_message(to, pieces())
    run(scene())
    assert node.texts(to) == [TEXT, TEXT]
