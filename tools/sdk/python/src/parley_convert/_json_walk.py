"""Reads JSON of any size, one item of a list at a time. The module `json` decodes the items."""

import json
import re
from collections.abc import Iterator
from typing import Any, NamedTuple, TextIO

from ._shapes import ExportError

_CHUNK = 1 << 20
_LARGEST_ITEM = 128 << 20  # Characters. A channel may hold all of its members.
_TOKEN = re.compile(r"[^ \t\r\n\ufeff]")
_DECODER = json.JSONDecoder()


class Entry(NamedTuple):
    """A field of an object, or an item of a field that is a list."""

    name: str
    value: Any
    place: str


class JsonWalk:
    def __init__(self, file: TextIO, name: str) -> None:
        self._file = file
        self._name = name
        self._text = ""
        self._at = 0
        self._line = 1

    def objects(self) -> Iterator[tuple[str, Iterator[Entry]]]:
        """Yields the place and entries of each object. They stand in a list, or one after another.

        The caller reads all entries of an object before it asks for the next one.
        """
        if not self._peek():
            raise ExportError(f"{self._name} is empty")
        while first := self._peek():
            for _ in self._items("[", "]") if first == "[" else [0]:
                yield self._place(), self._entries()

    def _entries(self) -> Iterator[Entry]:
        for _ in self._items("{", "}"):
            if self._peek() != '"':
                raise self._unexpected("the name of a field")
            name = self._entry("", "the name of a field").value
            self._take(":")
            if self._peek() == "[":
                for index in self._items("[", "]"):
                    yield self._entry(name, f"{name}[{index}]")
            elif (entry := self._entry(name, name)).value is not None:
                yield entry

    def _items(self, opening: str, closing: str) -> Iterator[int]:
        self._take(opening)
        index = 0
        while self._peek() != closing:
            if index:
                self._take(",")
            yield index
            index += 1
        self._take(closing)

    def _entry(self, name: str, path: str) -> Entry:
        place = f"{self._place()}: {path}"
        while True:
            try:
                value, end = _DECODER.raw_decode(self._text, self._at)
            except (ValueError, RecursionError) as wrong:
                if not self._read_more():
                    why = getattr(wrong, "msg", str(wrong)).removesuffix(" starting at")
                    raise ExportError(f"{place} is no JSON: {why}") from None
                continue
            if end + len("e+") < len(self._text) or not self._read_more():  # A number may go on.
                self._advance(end)
                return Entry(name, value, place)

    def _take(self, token: str) -> None:
        if self._peek() != token:
            raise self._unexpected(repr(token))
        self._at += 1

    def _peek(self) -> str:
        """Skips blanks, and returns the next character, or nothing at the end of the file."""
        while not (found := _TOKEN.search(self._text, self._at)):
            self._advance(len(self._text))
            if not self._read_more():
                return ""
        self._advance(found.start())
        return found[0]

    def _advance(self, to: int) -> None:
        self._line += self._text.count("\n", self._at, to)
        self._at = to

    def _read_more(self) -> bool:
        held = len(self._text) - self._at
        if more := held < _LARGEST_ITEM and self._file.read(max(_CHUNK, held)):
            self._text, self._at = self._text[self._at:] + more, 0
        return bool(more)

    def _place(self) -> str:
        self._peek()
        return f"{self._name}, line {self._line}"

    def _unexpected(self, expected: str) -> ExportError:
        found = repr(self._text[self._at:self._at + 20]) if self._peek() else "the end of the file"
        return ExportError(f"{self._place()}: an export in JSON has {expected} here, not {found}")
