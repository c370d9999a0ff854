"""Finds the JSON files among files, folders and archives."""

import contextlib
import gzip
import io
import json
import os
import zipfile
import zlib
from collections.abc import Iterable, Iterator
from pathlib import Path, PurePath
from typing import IO, cast

from ._fitting import LeftOut
from ._json_walk import Entry, JsonWalk
from ._shapes import ExportError
from ._unread import is_litter, unread_parts

# zipfile raises a RuntimeError for encrypted files and unknown methods of compression.
READ_ERRORS = (OSError, EOFError, UnicodeError, RuntimeError, zipfile.BadZipFile, zlib.error)
_SUFFIXES = (".json", ".jsonl", ".ndjson", ".gz", ".zip")
_Objects = Iterator[tuple[str, Iterator[Entry]]]


@contextlib.contextmanager
def reading(name: object) -> Iterator[None]:
    try:
        yield
    except READ_ERRORS as wrong:
        raise ExportError(f"{name} cannot be read: {wrong}") from None


def objects_in(paths: Iterable[Path], left_out: LeftOut) -> _Objects:
    """Yields what `JsonWalk.objects` yields, for all files."""
    for path in paths:
        files = [path]
        if path.is_dir():
            names = _names_in(path, left_out)
            files = [path / x for x in _exports_among(names, str(path), left_out)]
        for file in files:
            with reading(file), file.open("rb") as content:
                yield from _objects(content, str(file), left_out)


def _names_in(top: Path, left_out: LeftOut) -> Iterator[str]:
    def skip(folder: object, reason: str) -> None:
        left_out[reason] += 1
        left_out.unread.append(f"{folder}/")

    for at, folders, files in os.walk(
            top, onerror=lambda wrong: skip(wrong.filename, "folders that cannot be listed")):
        for link in filter(Path.is_symlink, (Path(at, x) for x in folders)):
            skip(link, "links to folders")
        yield from (Path(at, x).relative_to(top).as_posix() for x in files)


def _exports_among(names: Iterable[str], folder: str, left_out: LeftOut) -> list[str]:
    found = sorted(x for x in names if not is_litter(x))
    shown = [x for x in found if not PurePath(x).name.startswith(".")]
    exports = [x for x in shown if x.lower().endswith(_SUFFIXES)]
    if not exports:
        raise ExportError(f"{folder} has no JSON file; ask for the export as JSON, not as CSV")
    left_out[f"files in {folder} that are not JSON"] += len(shown) - len(exports)
    left_out[f"hidden files in {folder}"] += len(found) - len(shown)
    left_out.unread += unread_parts(folder, set(found).difference(exports), exports)
    return exports


def _objects(content: IO[bytes], name: str, left_out: LeftOut) -> _Objects:
    start = cast(io.BufferedReader, content).peek(4)[:4]
    if start.startswith(b"PK"):
        with zipfile.ZipFile(content) as archive:
            packed: dict[str, list[zipfile.ZipInfo]] = {}  # An archive may repeat a name.
            for x in archive.infolist():
                if not x.is_dir():
                    packed.setdefault(x.filename, []).append(x)
            for entry in (y for x in _exports_among(packed, name, left_out) for y in packed[x]):
                inner = entry.filename
                with reading(f"{name}/{inner}"), archive.open(entry) as file:
                    yield from _objects(file, f"{name}/{inner}", left_out)
    elif start.startswith(b"\x1f\x8b"):
        with gzip.open(content) as unpacked:
            yield from _objects(cast(IO[bytes], unpacked), name, left_out)
    else:
        with io.TextIOWrapper(content, json.detect_encoding(start)) as text:
            for place, entries in JsonWalk(text, name).objects():
                yield place, _named(entries, name)


def _named(entries: Iterator[Entry], name: str) -> Iterator[Entry]:
    with reading(name):
        yield from entries
