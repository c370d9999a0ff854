"""Users see after a conversion and a real import what they saw before, and never more."""

from pathlib import Path

import pytest
from exports import SENDBIRD, SLACK, START, STREAM, channel, said, write
from moves import Move
from nodes import Node

from parley_chat import RefusedError

FILE = "a.png https://example.org/a"
STREAM_MAIN = ["Grüß @Bob", "reply", "orphan", FILE, "last"]
SENDBIRD_MAIN = ["Hi @Bob", "reply", FILE, "notice"]


@pytest.fixture(scope="module")
def stream(node: Node, tmp_path_factory: pytest.TempPathFactory) -> Move:
    return Move(node, "stream", write(tmp_path_factory.mktemp("stream"), STREAM),
                "--history=shared", "--open=livestream", "--data=order", "--data=plan")


@pytest.fixture(scope="module")
def sendbird(node: Node, tmp_path_factory: pytest.TempPathFactory) -> Move:
    return Move(node, "sendbird", write(tmp_path_factory.mktemp("sendbird"), SENDBIRD),
                "--history=shared", "--data=data")


def test_each_user_of_stream_sees_the_same(stream: Move) -> None:
    assert stream.sees("ada") == [STREAM_MAIN, ["cold"], ["psst"], ["second chat"]]
    assert stream.sees("bob") == [STREAM_MAIN, ["blocked"], ["psst"], ["second chat"]]
    assert stream.sees("shadow") == [STREAM_MAIN]
    assert stream.sees("tidy") == [["kept"]]
    for name in ("banned", "asked", "removed", "shy"):
        assert stream.sees(name) == []
    assert len(stream.backend.list_chats().rooms) == 2
    assert stream.unread("ada", "Main") == 1


def test_streams_messages_keep_threads_marks_and_chosen_data(stream: Move) -> None:
    first, reply, orphan, _, last = stream.messages("bob", stream.room("team:main"))
    assert (first.reactions, first.data, bool(first.edited)) == ({"love": 1}, {"order": 17}, True)
    assert first.time == (START + 1) * 10**6
    assert [(x.offset, x.length) for x in first.mention_spans or []] == [(7, 4)]
    assert (reply.thread, reply.reply_to, reply.apart) == (first.seq, first.seq, True)
    assert (orphan.thread, last.reply_to) == (orphan.seq - 1, None)
    assert [x.seq for x in stream.user("bob").list_pins(first.conversation).messages] == [first.seq]
    assert stream.backend.get_profile("id:ada").data == {"plan": "gold"}


def test_streams_bans_and_frozen_channels_hold(stream: Move) -> None:
    for name, key in (("ada", "team:ice"), ("shadow", "team:main")):
        with pytest.raises(RefusedError, match="muted"):
            stream.user(name).send_message(stream.room(key), text="hello")
    for name, key in (("asked", "team:main"), ("banned", "livestream:show")):
        with pytest.raises(RefusedError):
            stream.user(name).join_room(stream.room(key))
    for name in ("troll", "paused", "gone"):
        with pytest.raises(RefusedError, match="locked"):
            stream.user(name).get_own_profile()
    stream.user("late").join_room(stream.room("livestream:show"))
    assert stream.sees("late") == [STREAM_MAIN, ["live"]]


def test_each_message_is_converted_or_counted(stream: Move, sendbird: Move) -> None:
    kinds = ("messages", "deleted messages", "disappearing", "replies", "further copies")
    for move, objects in ((stream, [STREAM["main.json"], *STREAM["more.json"]]),
                          (sendbird, SENDBIRD.values())):
        counted = sum(count for why, count in move.left_out.items() if why.startswith(kinds))
        given = sum(len(x.get("messages", [])) for x in objects)
        assert move.lines.count('"sender"') + counted == given
    assert stream.left_out["reactions whose users the export does not name"] == 2
    assert stream.left_out["fields 'email' of users, which --data keeps"] == 1


def test_a_team_becomes_a_tenant_without_the_others(node: Node, tmp_path: Path) -> None:
    north = Move(node, "stream", write(tmp_path, STREAM), "--history=shared", "--team=north")
    assert north.sees("nia") == north.sees("pat") == [["up"]]
    assert "id:ada" not in north.lines
    with pytest.raises(RefusedError, match="locked"):
        north.user("sam").get_own_profile()
    assert north.left_out["channels of the team south (see --team)"] == 1


def test_with_joined_nobody_sees_earlier_messages(node: Node, tmp_path: Path) -> None:
    move = Move(node, "stream", write(tmp_path / "a", STREAM), "--history=joined")
    assert (move.sees("late"), move.sees("shadow")) == ([["last"]], [STREAM_MAIN])
    move = Move(node, "sendbird", write(tmp_path / "b", SENDBIRD), "--history=joined")
    assert (move.sees("bob"), move.sees("muted")) == ([["psst"], SENDBIRD_MAIN[1:]], [])


def test_each_user_of_sendbird_sees_the_same(sendbird: Move) -> None:
    assert sendbird.sees("ada") == sendbird.sees("bob") == [SENDBIRD_MAIN, ["psst"]]
    assert sendbird.sees("asked") == sendbird.sees("left") == []
    first, reply, *_ = sendbird.messages("bob", sendbird.room("main"))
    assert (first.reactions, bool(first.edited), reply.thread) == ({"smile": 1}, True, first.seq)
    assert reply.data == {"data": '{"order": 17}'}
    assert sendbird.unread("ada", "Main") == 1


def test_sendbirds_entrances_mutes_and_frozen_channels_hold(sendbird: Move) -> None:
    for key in ("public", "stage"):
        sendbird.user("eve").join_room(sendbird.room(key))
    for key in ("main", "coded", "unlisted"):
        with pytest.raises(RefusedError):
            sendbird.user("eve").join_room(sendbird.room(key))
    assert sendbird.sees("eve") == [["live"]]
    for name, key in (("bob", "ice"), ("muted", "main")):
        with pytest.raises(RefusedError, match="muted"):
            sendbird.user(name).send_message(sendbird.room(key), text="hello")
    for key in ("ice", "main"):
        assert "ban" in (sendbird.user("ada").get_room(sendbird.room(key)).can or [])
    with pytest.raises(RefusedError, match="locked"):
        sendbird.user("off").get_own_profile()


def test_messages_beyond_the_limits_keep_their_words(node: Node, tmp_path: Path) -> None:
    reactions = [{"type": f"r{x}", "user_id": f"u{x // 10}"} for x in range(50)]
    export = channel("team:big", ["ada"], said(1, "ada", "ü" * 9000, big="x" * 3000),
                     said(2, "ada", "cut \ud83d", latest_reactions=reactions),
                     said(3, "ada", "", big=1),
                     *(said(4 + x, "ada", "pin", pinned=True) for x in range(51)), name="é" * 200)
    move = Move(node, "stream", write(tmp_path, {"a.json": export}), "--history=shared",
                "--data=big")
    first, rest, cut, custom, *_ = move.messages("ada", move.room("team:big"))
    assert (f"{first.text}{rest.text}", cut.text, custom.data) == ("ü" * 9000, "cut ?", {"big": 1})
    assert move.left_out["reactions beyond the limits of a message"] == 18
    assert move.left_out["pins before the last 50 of a room"] == 1


def test_slack_keeps_300_reactions_and_a_private_channel(node: Node, tmp_path: Path) -> None:
    reactions = [{"name": "wave", "users": [f"U{x}" for x in range(300)]}]
    day = [{"ts": f"{START}.1", "user": "U1", "text": "Hi", "reactions": reactions}]
    move = Move(node, "slack", write(tmp_path, SLACK | {"main/2024-03-01.json": day}))
    assert move.messages("U2", move.room("C1"))[0].reactions == {":wave:": 300}
    with pytest.raises(RefusedError):
        move.user("U7").join_room(move.room("C1"))


def test_a_guest_of_slack_cannot_join_a_public_channel(node: Node, tmp_path: Path) -> None:
    move = Move(node, "slack", write(tmp_path, SLACK | {
        "users.json": [{"id": "U1", "is_restricted": True}, {"id": "U2", "is_restricted": True},
                       {"id": "U3"}],
        "channels.json": [{"id": "C1", "name": "main", "members": ["U1"]}]}))
    move.user("U3").join_room(move.room("C1"))
    with pytest.raises(RefusedError):
        move.user("U2").join_room(move.room("C1"))
    assert move.sees("U1") == [*move.sees("U3"), ["psst"]]
