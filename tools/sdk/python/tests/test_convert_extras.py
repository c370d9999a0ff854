"""Files, custom attachments and members' settings reach the users, or are counted."""

import json
from collections.abc import Iterator
from pathlib import Path

import pytest
from exports import SLACK, START, at, bird, channel, group, member, said, sent, user, write
from file_host import FileHost, content, file_host
from moves import Move, attempt, convert
from nodes import Node

from parley_chat import models

SHARED = "--history=shared"
OFFER = {"type": "offer", "price": 80}
SETTINGS = {"a.json": [
    channel("team:a", [member("ada", notifications_muted=True, pinned_at=at(1), desk=7),
                       member("bob", archived_at=at(1), channel_role="seller"),
                       member("troll", pinned_at=at(1)),
                       member("eve", pinned_at=None, notifications_muted=False, desk="x" * 512)],
            said(1, "eve", "hi"), name="A"),
    channel("messaging:!members-1", [member("ada", desk=8), member("bob", pinned_at=at(1))],
            said(1, "ada", "psst"))]}


@pytest.fixture
def host() -> Iterator[FileHost]:
    with file_host() as started:
        started.answers = {"/a": content(b"first", "image/png"), "/empty": content(b""),
                           "/b%20%C3%BC.pdf": content(b"second")}
        yield started


def with_files(node: Node, service: str, folder: Path, host: FileHost, *options: str) -> Move:
    """The import looks for files beside its lines, which `Move` writes into the export."""
    return Move(node, service, folder, f"--files={folder}", f"--download-from={host.url}", *options)


def files_seen(move: Move, name: str, key: str) -> list[tuple[str, list[tuple[str, str, bytes]]]]:
    room = move.room(key)
    return [(x.text or "", [
        (y.name, y.type or "", move.user(name).download_file(room, x.seq, index=index))
        for index, y in enumerate(x.attachments or filter(None, [x.file]))])
        for x in move.messages(name, room)]


def row(move: Move, name: str, conversation: str) -> models.Conversation:
    rows = move.user(name).list_conversations(which="all").conversations
    return next(x for x in rows if x.conversation == conversation)


def test_streams_files_arrive(node: Node, host: FileHost, tmp_path: Path) -> None:
    photo = {"type": "image", "fallback": "bike", "image_url": f"{host.url}/a",
             "original_width": 40, "original_height": 30}
    paper = {"type": "file", "asset_url": f"{host.url}/b ü.pdf", "text": "the bill"}
    empty = {"asset_url": f"{host.url}/empty", "title": "é" * 200, "mime_type": "text/plain"}
    export = channel(
        "team:a", ["ada", "bob"], said(1, "ada", "Look", attachments=[photo, paper]),
        said(2, "troll", "", attachments=[photo] * 11, message_text_updated_at=at(3), pinned=True,
             mentioned_users=[user("bob")], parent_id="m1"),
        said(3, "ada", "", attachments=[empty], message_text_updated_at=at(4)))
    move = with_files(node, "stream", write(tmp_path, {"a.json": export}), host, SHARED)
    bike = ("bike", "image/png", b"first")
    assert files_seen(move, "bob", "team:a") == [
        ("Look\nthe bill", [bike, ("b ü.pdf", "application/pdf", b"second")]),
        ("", [bike] * 10), ("", [bike]), ("", [("é" * 128, "text/plain", b"")])]
    first, *_ = move.messages("bob", move.room("team:a"))[0].attachments or []
    assert (first.width, first.height, len(host.requests)) == (40, 30, 3)


def test_sendbirds_files_arrive(node: Node, host: FileHost, tmp_path: Path) -> None:
    file = {"url": f"{host.url}/a", "name": "a.gif", "type": "image/gif"}
    export = {"channel": group("a", "ada", "bob"),
              "messages": [sent("a", 1, "ada", "", type="FILE", file=file)]}
    move = with_files(node, "sendbird", write(tmp_path, {"a.json": export}), host, SHARED)
    assert files_seen(move, "bob", "a") == [("", [("a.gif", "image/gif", b"first")])]


def test_slacks_files_arrive(node: Node, host: FileHost, tmp_path: Path) -> None:
    files = [{"name": "a.png", "title": "Plan", "url_private_download": f"{host.url}/a?t=needle",
              "permalink": f"{host.url}/page"},
             {"name": "Sheet", "is_external": True, "url_private": f"{host.url}/sheet"}]
    day = [{"ts": f"{START}.1", "user": "U1", "files": files}]
    move = with_files(node, "slack", write(tmp_path, SLACK | {"main/2024-03-01.json": day}), host)
    assert files_seen(move, "U2", "C1") == [("Plan\nSheet", [("a.png", "image/png", b"first")])]
    assert move.left_out == {"contents of files, of which the export has only links": 1}


def test_custom_attachments_are_kept_as_data_or_counted(node: Node, tmp_path: Path) -> None:
    photo = {"type": "image", "image_url": "https://example.org/a", "file_size": 9}
    write(tmp_path, {"a.json": channel(
        "team:a", ["ada"], said(1, "ada", "", attachments=[OFFER]),
        said(2, "ada", "", attachments=[photo, photo | {"sku": 7}]))})
    assert convert("stream", tmp_path, SHARED)[1][
        "fields 'attachments' of messages, which --data keeps"] == 2
    move = Move(node, "stream", tmp_path, SHARED, "--data=attachments")
    assert [x.data for x in move.messages("ada", move.room("team:a"))] == [
        {"attachments": [OFFER]}, {"attachments": [photo | {"sku": 7}]}]


def test_what_members_lose_is_counted(tmp_path: Path) -> None:
    assert convert("stream", write(tmp_path / "a", SETTINGS), SHARED)[1] == {
        "settings of members who pinned a channel, which --settings keeps": 2,
        "settings of members who muted a channel, which --settings keeps": 1,
        "settings of members who archived or hid a channel, which --settings keeps": 1,
        "settings of members whose accounts are locked": 1, "roles 'seller' of members": 1,
        "fields 'desk' of members, which --data keeps": 2,
        "custom fields of members of direct chats": 1,
        "fields 'email' of users, which --data keeps": 1,
        "fields 'plan' of users, which --data keeps": 1}
    export = {"channel": group("a", bird("ada", push_enabled=False, do_not_disturb=True),
                               bird("bob", push_enabled=True, is_online=True, friend_name=""))}
    assert convert("sendbird", write(tmp_path / "b", {"a.json": export}), SHARED)[1] == {
        "settings of members who limited the notifications of a channel, which --settings keeps": 1,
        "fields 'do_not_disturb' of members": 1}


def test_streams_members_keep_settings_and_data(node: Node, tmp_path: Path,
                                                monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("PARLEY_API_KEY", node.key)
    file = tmp_path / "settings"
    move = Move(node, "stream", write(tmp_path / "a", SETTINGS), SHARED, "--data=desk",
                f"--settings={file}")
    apply = ("apply-settings", file, "--url", node.url, "--tenant", move.tenant)
    assert attempt(*apply).status == 0
    room = move.room("team:a")
    rows = [row(move, x, room) for x in ("ada", "bob")]
    assert [(bool(x.pinned), x.muted_until, bool(x.hidden)) for x in rows] == [
        (True, "forever", False), (False, 0, True)]
    assert row(move, "bob", move.backend.list_chats().rooms[0].room).pinned
    members = move.backend.list_members(room, with_=["data"]).members
    assert [x.data for x in members if x.data] == [{"desk": 7}]

    file.write_text('{"user": "id:troll", "conversation": "key:team:a", "pinned": true}\n'
                    + file.read_text() + "\n")
    again = attempt(*apply)
    assert again.status == 3
    assert f"not applied: {file}, line 1: " in again.report
    assert "settings: 3 applied, 1 refused" in again.report


def test_sendbirds_members_keep_their_notifications(node: Node, tmp_path: Path,
                                                    monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("PARLEY_API_KEY", node.key)
    export = {"channel": group("a", bird("ada", push_trigger_option="off"),
                               bird("bob", push_trigger_option="mention_only"))}
    move = Move(node, "sendbird", write(tmp_path / "a", {"a.json": export}), SHARED,
                f"--settings={tmp_path}/settings")
    convert("apply-settings", tmp_path / "settings", "--url", node.url, "--tenant", move.tenant)
    assert [row(move, x, move.room("a")).notify for x in ("ada", "bob")] == ["none", "mentions"]


def test_reactions_become_emoji_only_on_request(tmp_path: Path) -> None:
    names = ["like", "love", "haha", "wow", "sad", "fire"]
    write(tmp_path, {"a.json": channel("team:a", ["ada"], said(
        1, "ada", "hi", latest_reactions=[{"type": x, "user_id": "ada"} for x in names]))})

    def reactions(*options: str) -> list[str]:
        lines = map(json.loads, convert("stream", tmp_path, SHARED, *options)[0].splitlines())
        return [y["reaction"] for x in lines for y in x.get("reactions", [])]
    assert reactions() == names
    assert reactions("--emoji") == ["👍", "❤️", "😂", "😮", "😢", "fire"]
