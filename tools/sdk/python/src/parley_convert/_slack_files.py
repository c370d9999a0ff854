"""Opens Slack's export, checks the lists in its files, and knows which files were not read."""

import contextlib
import functools
import json
import re
import unicodedata
import zipfile
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from pathlib import Path

from ._files import reading
from ._fitting import LeftOut
from ._shapes import ExportError, Fields, Object, identifier, number, past, shaped, text
from ._unread import is_litter, unread_parts

Folder = tuple[str, ...]  # The path within the export.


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
# The lists and objects in a record that are converted, repeat other records, or are layout.
OF_CONVERSATIONS = frozenset({*CONVERSATION, "previous_names", "shared_team_ids"})
OF_MESSAGES = frozenset({*ENTRY, "attachments", "blocks", "edited", "icons", "pinned_info",
                         "replies", "reply_users", "root", "x_files"})


def composed(name: str) -> str:
    """macOS and some zip programs decompose the accents in the names of folders."""
    return unicodedata.normalize("NFC", name)


@dataclass(slots=True)
class _File:
    path: str
    content: Callable[[], bytes]
    is_read: bool = False


class Export:
    def __init__(self, path: Path, entries: Iterable[_File]) -> None:
        """The path of an entry that is a folder ends with a slash."""
        self.path = path
        self._files: list[_File] = []
        self.folders: dict[Folder, dict[str, _File]] = {}
        """The files of each folder, by their names."""
        for x in entries:
            *folder, name = composed(x.path).split("/")
            files = self.folders.setdefault(tuple(folder), {})
            if name and not is_litter(name):
                files[name] = x
                self._files.append(x)

    def load(self, folder: Folder, name: str, shape: Fields) -> list[Object]:
        """Returns the objects of a file, each with its `place`. An export lacks some files."""
        if not (file := self.folders.get(folder, {}).get(name)):
            return []
        file.is_read = True
        shown = f"{self.path}/{file.path}"
        try:
            with reading(shown):
                found = json.loads(file.content())
        except ValueError as wrong:
            raise ExportError(f"{shown} is no JSON: {wrong}") from None
        if not isinstance(found, list):
            raise ExportError(f"{shown} is no list of objects")
        places = (f"{shown}: [{at}]" for at in range(len(found)))
        return [shaped(x, shape, at) | {"place": at} for x, at in zip(found, places, strict=True)]

    def days(self, folder: Folder) -> list[str]:
        """Returns the names of the files with messages, oldest first."""
        return sorted(x for x in self.folders[folder] if re.fullmatch(r"[\d-]{10}\.json", x))

    def name_unread(self, left_out: LeftOut) -> None:
        unread = [x.path for x in self._files if not x.is_read]
        left_out["files that the converter does not read"] += len(unread)
        left_out.unread += unread_parts(str(self.path), unread,
                                        (x.path for x in self._files if x.is_read))


def _files_in(folder: Path, prefix: str, above: set[Path]) -> Iterator[_File]:
    """Follows links, but not in circles."""
    above = above | {folder.resolve()}
    yield _File(prefix, bytes)
    for x in sorted(folder.iterdir()):
        if x.is_dir() and x.resolve() not in above:
            yield from _files_in(x, f"{prefix}{x.name}/", above)
        else:
            yield _File(prefix + x.name, x.read_bytes)


def _open_zip(path: Path) -> zipfile.ZipFile:
    """Slack writes names in UTF-8 without saying so. Other programs use the format's CP437."""
    try:
        return zipfile.ZipFile(path, metadata_encoding="utf-8")
    except UnicodeDecodeError:
        return zipfile.ZipFile(path)


@contextlib.contextmanager
def open_export(path: Path) -> Iterator[Export]:
    with reading(path):
        if path.is_dir():
            yield Export(path, _files_in(path, "", set()))
            return
        with _open_zip(path) as archive:
            yield Export(path, (_File(x.filename, functools.partial(archive.read, x))
                                for x in archive.infolist()))
