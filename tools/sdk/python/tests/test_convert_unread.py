"""Each converter names the files, folders and kinds of records that it leaves out."""

import json
import re
import shutil
import zipfile
from pathlib import Path

import pytest
from exports import SENDBIRD, SLACK, START, STREAM, bird, channel, group, said, sent, write
from moves import attempt, convert

SHARED = "--history=shared"
LITTER = {".DS_Store": "", "__MACOSX/._users.json": ""}


def not_read(service: str, export: object, *options: str) -> list[str]:
    done = attempt(service, export, *options)
    assert done.status == 0
    return re.findall(rf"(?m)^not read: {re.escape(str(export))}/(.+)", done.report)


@pytest.mark.parametrize("service", ["stream", "sendbird"])
def test_other_files_and_folders_are_named(tmp_path: Path, service: str) -> None:
    export = write(tmp_path / "export", (STREAM if service == "stream" else SENDBIRD) | LITTER | {
        "bans.csv": "", ".more.json": {}, "media/a.png": "", "media/old/b.png": ""})
    archive = shutil.make_archive(str(export), "zip", export)
    for path in (export, archive):
        assert not_read(service, path, SHARED) == [".more.json", "bans.csv", "media/ (2 files)"]
    (export / "linked").symlink_to(write(tmp_path / "elsewhere", {"a.json": {}}))
    assert "linked/" in not_read(service, export, SHARED)


def test_slacks_other_files_and_folders_are_named(tmp_path: Path) -> None:
    day = SLACK["D1/2024-03-01.json"]
    export = write(tmp_path / "export", SLACK | LITTER | {
        "canvases.json": [{}], "main/notes.json": day, "main/old/2024-03-01.json": day,
        "teams/north/users.json": [], "teams/north/lists.json": [],
        "teams/north/lost/2024-03-01.json": day, "teams/bare/main/2024-03-01.json": day})
    for path in (export, shutil.make_archive(str(export), "zip", export)):
        assert not_read("slack", path) == [
            "canvases.json", "main/notes.json", "main/old/ (1 file)", "teams/bare/ (1 file)",
            "teams/north/lists.json"]
        assert convert("slack", path)[1].items() >= {
            ("files that the converter does not read", 5),
            ("messages in the folder teams/north/lost, which belongs to no conversation", 1)}


def test_a_second_export_of_slack_is_named(tmp_path: Path) -> None:
    for name in ("a", "b"):
        write(tmp_path / name, SLACK)
    assert not_read("slack", tmp_path) == [f"b/ ({len(SLACK)} files)"]


def test_a_link_in_a_circle_is_named(tmp_path: Path) -> None:
    (write(tmp_path, SLACK) / "main/up").symlink_to(tmp_path)
    assert not_read("slack", tmp_path) == ["main/up"]


@pytest.mark.filterwarnings("ignore:Duplicate name")
def test_both_files_of_one_name_in_an_archive_are_converted(tmp_path: Path) -> None:
    with zipfile.ZipFile(tmp_path / "a.zip", "w") as archive:
        for text in ("first", "second"):
            archive.writestr("a.json", json.dumps(channel(f"a:{text}", [], said(1, "bob", text))))
    lines, _ = convert("stream", tmp_path / "a.zip", SHARED)
    assert re.findall(r'"text": "(\w+)"', lines) == ["first", "second"]


def test_slacks_unknown_records_are_counted(tmp_path: Path) -> None:
    assert convert("slack", write(tmp_path, {
        "users.json": [], "channels.json": [{"id": "C1", "bookmarks": [{"title": "Plan"}]}],
        "C1/2024-03-01.json": [{"ts": f"{START}.1", "type": "call"},
                               {"ts": f"{START}.2", "text": "hi", "metadata": {"a": 1}}]}))[1] == {
        "fields 'bookmarks' of conversations": 1, "entries of the unknown type 'call'": 1,
        "fields 'metadata' of messages": 1}


def test_sendbirds_unknown_records_are_counted(tmp_path: Path) -> None:
    assert convert("sendbird", write(tmp_path, {"a.json": {
        "users": [bird("ada", devices=[{}])], "banned_users": [bird("eve")], "reports": [{}],
        "channel": group("a", "ada", pinned_message_ids=[1]),
        "messages": [sent("a", 1, "ada", "hi", forms=[{}])]}}), SHARED)[1] == {
        "fields 'devices' of users": 1, "entries of the unknown field 'reports'": 1,
        "entries of the unknown field 'banned_users', of which only the accounts stay": 1,
        "fields 'pinned_message_ids' of channels": 1, "fields 'forms' of messages": 1}


def test_streams_unknown_records_are_counted(tmp_path: Path) -> None:
    export = channel("team:a", ["bob", {"banned": True}], member_count=1, name="A")
    export["drafts"] = [{"text": "later"}]
    assert convert("stream", write(tmp_path, {"a.json": export}), SHARED)[1] == {
        "members without a user": 1, "entries of the unknown field 'drafts'": 1}
