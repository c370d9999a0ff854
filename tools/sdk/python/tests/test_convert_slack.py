"""Slack's threads, the workspaces of an Enterprise Grid, and Slack's kinds of files."""

import hashlib
import json
import shutil
from pathlib import Path

import pytest
from exports import SLACK, START, Object, write
from file_host import FileHost, content, file_host
from moves import Move, Outcome, attempt, convert
from nodes import Node

from parley_chat import RefusedError
from parley_convert import _limits

DAY = "2024-03-01.json"
ADA, BOB, EVE = ({"id": x, "name": x} for x in ("ada", "bob", "eve"))


def said(second: int, sender: str, text: str, **more: object) -> Object:
    return {"ts": f"{START + second}.000100", "user": sender, "text": text} | more


def listed(key: str, name: str, *members: str, **more: object) -> Object:
    return {"id": key, "name": name, "members": members} | more


def of_type(lines: str, kind: str) -> list[Object]:
    return [x for x in map(json.loads, lines.splitlines()) if x["type"] == kind]


ROOT = said(1, "U1", "root")
THREAD = [ROOT, said(2, "U2", "reply", thread_ts=ROOT["ts"]),
          said(3, "U2", "x" * 16_385, thread_ts=ROOT["ts"]),
          said(4, "U2", "broadcast", thread_ts=ROOT["ts"], subtype="thread_broadcast")]
GRID: Object = {
    "org_users.json": [ADA, BOB, EVE],
    "channels.json": [listed("C0", "all", "ada")], f"all/{DAY}": [said(1, "ada", "to all")],
    "groups.json": [listed("G0", "board", "ada")], f"board/{DAY}": [said(1, "ada", "board")],
    "dms.json": [{"id": "D0", "members": ["ada", "bob"]}], f"D0/{DAY}": [said(1, "bob", "psst")],
    "mpims.json": [listed("G1", "mpdm-1", "ada", "bob")], f"mpdm-1/{DAY}": [said(1, "bob", "we")],
    "teams/north/users.json": [ADA, EVE],
    "teams/north/channels.json": [listed("C1", "general", "ada"), listed("C3", "deals", "ada")],
    f"teams/north/general/{DAY}": [said(1, "ada", "up")],
    f"teams/north/deals/{DAY}": [said(1, "ada", "draft"), said(2, "ada", "second")],
    "teams/south/users.json": [BOB, EVE | {"deleted": True}],
    "teams/south/channels.json": [listed("C2", "general", "bob"), listed("C3", "deals", "bob")],
    f"teams/south/general/{DAY}": [said(1, "bob", "down")],
    f"teams/south/deals/{DAY}": [said(1, "ada", "first", edited={"ts": f"{START + 9}.0"}),
                                 said(3, "bob", "third")]}


def test_only_a_broadcast_reply_is_in_the_timeline(node: Node, tmp_path: Path) -> None:
    write(tmp_path, SLACK | {f"main/{DAY}": THREAD, f"D1/{DAY}": THREAD})
    move = Move(node, "slack", tmp_path)
    for conversation in (move.room("C1"), move.backend.list_chats().rooms[0].room):
        root, *replies = move.messages("U1", conversation)
        assert [(x.thread, bool(x.apart)) for x in replies] == [
            (root.seq, True), (root.seq, True), (root.seq, True), (root.seq, False)]


def test_a_reply_beyond_a_full_thread_is_in_the_timeline(tmp_path: Path,
                                                         monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(_limits, "REPLIES_PER_THREAD", 1)
    lines, _ = convert("slack", write(tmp_path, SLACK | {f"main/{DAY}": THREAD}))
    assert [x["text"] for x in of_type(lines, "message") if x.get("apart")] == ["reply"]


def test_each_user_of_a_grid_sees_the_same(node: Node, tmp_path: Path) -> None:
    move = Move(node, "slack", write(tmp_path, GRID))
    deals = ["first", "second", "third"]
    assert move.sees("ada") == [["board"], deals, ["psst"], ["to all"], ["up"], ["we"]]
    assert move.sees("bob") == [["down"], deals, ["psst"], ["we"]]
    for key in ("C0", "C3"):
        move.user("eve").join_room(move.room(key))
    with pytest.raises(RefusedError):
        move.user("bob").join_room(move.room("C1"))


def test_a_grid_has_each_channel_once_also_in_a_zip_file(tmp_path: Path) -> None:
    lines, left_out = convert("slack", write(tmp_path / "grid", GRID))
    assert [(x["title"], x.get("access")) for x in of_type(lines, "room")] == [
        ("all", "open"), ("board", "closed"), ("ada, bob", None), ("general (north)", "closed"),
        ("deals", "open"), ("general (south)", "closed")]
    closed = "public access to channels of the workspace {}, which --open gives to all users"
    assert left_out == {"further copies of messages": 1, closed.format("north"): 1,
                        closed.format("south"): 1}
    for top, inside in ((tmp_path / "grid", "."), (tmp_path, "grid")):
        archive = shutil.make_archive(str(tmp_path / "packed"), "zip", top, inside)
        assert convert("slack", archive) == (lines, left_out)


def test_the_option_opens_one_workspace(tmp_path: Path) -> None:
    lines, _ = convert("slack", write(tmp_path, GRID), "--open=north")
    access = {x["room"]: x.get("access") for x in of_type(lines, "room")}
    assert (access["key:C1"], access["key:C2"]) == ("open", "closed")
    assert "no workspace 'west'" in str(attempt("slack", tmp_path, "--open=west").status)


def test_a_shared_channel_is_private_if_one_copy_is(tmp_path: Path) -> None:
    lines, _ = convert("slack", write(tmp_path, GRID | {
        "teams/south/groups.json": [listed("C0", "all", "bob")]}), "--open=south")
    assert [x["access"] for x in of_type(lines, "room") if x["room"] == "key:C0"] == ["closed"]


def test_a_user_who_is_active_in_one_workspace_is_not_locked(tmp_path: Path) -> None:
    gone = {"deleted": True}
    lines, _ = convert("slack", write(tmp_path, GRID | {
        "org_users.json": [ADA | gone], "teams/north/users.json": [ADA, BOB | gone, EVE]}))
    assert [(x["user"], "locked" in x) for x in of_type(lines, "user")] == [
        ("id:ada", True), ("id:bob", False), ("id:eve", False)]


def test_a_channel_with_too_many_guests_to_ban_is_closed(tmp_path: Path,
                                                         monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(_limits, "OUTSIDERS_PER_ROOM", 1)
    lines, _ = convert("slack", write(tmp_path, {
        "users.json": [x | {"is_restricted": True} for x in (BOB, EVE)],
        "channels.json": [listed("C1", "one", "bob"), listed("C2", "two")]}))
    assert [x["access"] for x in of_type(lines, "room")] == ["open", "closed"]


def test_a_channel_may_be_called_teams(tmp_path: Path) -> None:
    lines, left_out = convert("slack", write(tmp_path, {
        "users.json": [ADA], "channels.json": [listed("C1", "teams", "ada")],
        f"teams/{DAY}": [said(1, "ada", "hi")]}))
    assert ([x["text"] for x in of_type(lines, "message")], left_out) == (["hi"], {})


def download(folder: Path, host: FileHost, path: str, **file: object) -> Outcome:
    day = [said(1, "U1", "", files=[{"name": "Plan", "url_private": host.url + path} | file])]
    return attempt("slack", write(folder / "export", SLACK | {f"main/{DAY}": day}),
                   "--files", folder / "files", "--download-from", host.url)


def test_a_canvas_becomes_a_web_page_but_a_login_page_does_not(tmp_path: Path) -> None:
    canvas = b'<div class="quip-canvas-content">Ship</div>'
    with file_host() as host:
        host.answers = {"/canvas": content(canvas, "text/html"),
                        "/login": content(b"<!DOCTYPE html><form>", "text/html")}
        done, refused = (download(tmp_path, host, x, mimetype="application/vnd.slack-docs")
                         for x in host.answers)
    file, = of_type(done.lines, "message")[0]["attachments"]
    assert (done.status, file["name"], file["type"]) == (0, "Plan.html", "text/html")
    assert (tmp_path / "files" / file["path"]).read_bytes() == canvas
    assert (refused.status, "login page" in refused.report) == (3, True)


def test_a_new_token_downloads_nothing_again(tmp_path: Path) -> None:
    with file_host() as host:
        host.answers["/a"] = content(b"a")
        for query in ("t=xoxe-1", "t=xoxe-2", "t=1", "t=2"):
            assert download(tmp_path, host, f"/a?{query}").status == 0
    assert host.requests == ["/a?t=xoxe-1", "/a?t=1", "/a?t=2"]


def test_the_downloads_of_an_earlier_release_are_used(tmp_path: Path) -> None:
    with file_host() as host:
        name = hashlib.sha256(f"{host.url}/a?t=xoxe-1".encode()).hexdigest()
        write(tmp_path / "files" / name[:2], {name: "a", f"{name}.type": ""})
        assert (download(tmp_path, host, "/a?t=xoxe-1").status, host.requests) == (0, [])
