"""Opens Slack's export, and checks the lists in its files."""

import contextlib
import json
import re
import zipfile
from collections.abc import Iterator
from pathlib import Path

from ._files import reading
from ._shapes import ExportError, Fields, Object, identifier, number, past, shaped, text

Folder = Path | zipfile.Path


def _seconds(value: object) -> object:
    """Keeps the spelling, because a message's time is also its id. Returns None for no time."""
    return value if re.fullmatch(r"[0-9]{9,}(\.[0-9]+)?", str(value)) and past(value) else None


_PROFILE: Fields = {"display_name": text, "real_name": text, "image_192": text}
USER: Fields = {"id!": identifier, "name": text, "profile": _PROFILE}
CONVERSATION: Fields = {
    "id!": identifier, "name": text, "created": _seconds, "creator": identifier,
    "members": [identifier], "topic": {"value": text}, "purpose": {"value": text},
    "pins": [{"id": text}]}
_SUBJECT: Fields = {"id": text, "user": identifier, "pinned_to": [text],
                    "reactions": [{"name!": text, "users": [identifier], "count": number}]}
ENTRY: Fields = {
    **_SUBJECT, "ts": _seconds, "thread_ts": _seconds, "subtype": text, "text": text,
    "bot_id": identifier, "username": text, "bot_profile": {"name": text}, "user_profile": _PROFILE,
    "room": {"created_by": identifier}, "comment": _SUBJECT, "file": _SUBJECT, "files": [_SUBJECT]}


@contextlib.contextmanager
def open_export(path: Path) -> Iterator[Folder]:
    """Yields the folder that has users.json. A zip file may hold it as its only entry."""
    with reading(path), contextlib.ExitStack() as stack:
        top: Folder = path
        if not path.is_dir():
            archive = stack.enter_context(zipfile.ZipFile(path, metadata_encoding="utf-8"))
            top = zipfile.Path(archive)
        folders: list[Folder] = [top, *top.iterdir()]
        found = [x for x in folders if x.is_dir() and (x / "users.json").is_file()]
        if not found:
            raise ExportError(f"{path} has no users.json")
        yield found[0]


def load(folder: Folder, name: str, shape: Fields) -> list[Object]:
    """Returns the objects of a file, each with its `place`. An export lacks some of the files."""
    file = folder / name
    try:
        with reading(file):
            found = json.loads(file.read_bytes()) if file.is_file() else []
    except ValueError as wrong:
        raise ExportError(f"{file} is no JSON: {wrong}") from None
    if not isinstance(found, list):
        raise ExportError(f"{file} is no list of objects")
    places = (f"{file}: [{at}]" for at in range(len(found)))
    return [shaped(x, shape, at) | {"place": at} for x, at in zip(found, places, strict=True)]
