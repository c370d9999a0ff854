"""Keeps the identity, the cursors and the outbox of a device in SQLite."""

import asyncio
import contextlib
import os
import sqlite3
import zlib
from collections.abc import Callable

from pydantic import ValidationError

from ._errors import StoreError
from ._model import Model, to_json

Path = str | os.PathLike[str]


class Store:
    """Collects changes, and writes them in the order of the commits. A failed write is the last."""

    def __init__(self, path: Path | None) -> None:
        """Blocks while it reads the file. Without a path the store is in memory."""
        self.on_failure: Callable[[StoreError], None] = lambda _: None
        self._name = os.fspath(path or ":memory:")
        self._staged: dict[str, str | None] = {}
        self._writing: asyncio.Task[None] | None = None
        self._next: asyncio.Task[None] | None = None
        try:
            if path:
                # Closing a file that exists would drop this process's lock on it.
                with contextlib.suppress(FileExistsError):
                    os.close(os.open(path, os.O_CREAT | os.O_EXCL, 0o600))
            self._db = sqlite3.connect(self._name, timeout=0, check_same_thread=False)
            with contextlib.ExitStack() as on_error:
                on_error.callback(self._db.close)
                self._rows = self._read()
                on_error.pop_all()
        except (OSError, sqlite3.Error) as cause:
            is_busy = getattr(cause, "sqlite_errorcode", 0) == sqlite3.SQLITE_BUSY
            raise self.failure("is used by another chat" if is_busy
                               else f"cannot be read: {cause}") from cause

    def failure(self, what: str) -> StoreError:
        return StoreError("store_failed", f"the store {self._name} {what}")

    def load[M: Model](self, prefix: str, kind: type[M]) -> dict[str, M]:
        """Returns the rows whose keys begin with `prefix`, by the rest of their keys, sorted."""
        try:
            return {key.removeprefix(prefix): kind.model_validate_json(value)
                    for key, value in sorted(self._rows.items()) if key.startswith(prefix)}
        except ValidationError:  # Its text would show the token.
            raise self.failure(f"has a row in {prefix} of another release") from None

    def put(self, key: str, value: Model) -> None:
        if (text := to_json(value)) != self._rows.get(key):
            self._staged[key] = self._rows[key] = text

    def delete(self, key: str) -> None:
        self._staged[key] = None
        self._rows.pop(key, None)

    def clear(self, *prefixes: str) -> None:
        for key in [x for x in self._rows if x.startswith(prefixes)]:
            self.delete(key)

    async def commit(self) -> None:
        """Returns when all changes so far are durable."""
        if self._staged and not self._next:
            self._next = asyncio.create_task(self._flush())
        if last := self._next or self._writing:
            await asyncio.shield(last)

    async def close(self) -> None:
        with contextlib.suppress(StoreError):  # The calls that needed the write have raised it.
            await self.commit()
        self._db.close()

    def _read(self) -> dict[str, str]:
        # There is no write-ahead log, because SQLite discards a damaged one without a word.
        self._db.executescript("""
            PRAGMA locking_mode = EXCLUSIVE; PRAGMA synchronous = FULL; PRAGMA secure_delete = ON;
            BEGIN EXCLUSIVE;
            CREATE TABLE IF NOT EXISTS rows (key TEXT PRIMARY KEY, value TEXT, checksum INTEGER);
            COMMIT""")
        rows = self._db.execute("SELECT key, value, checksum FROM rows").fetchall()
        if (self._db.execute("PRAGMA integrity_check").fetchone() != ("ok",)
                or any(_checksum(key, value) != checksum for key, value, checksum in rows)):
            raise self.failure("is damaged")
        return {key: value for key, value, _ in rows}

    async def _flush(self) -> None:
        if self._writing:
            await self._writing
        self._writing, self._next = self._next, None
        changes, self._staged = self._staged, {}
        try:
            await asyncio.to_thread(self._write, changes)
        except sqlite3.Error as cause:
            error = self.failure(f"cannot be written: {cause}")
            self.on_failure(error)
            raise error from cause

    def _write(self, changes: dict[str, str | None]) -> None:
        with self._db:
            for key, value in changes.items():
                if value is None:
                    self._db.execute("DELETE FROM rows WHERE key = ?", (key,))
                else:
                    self._db.execute("REPLACE INTO rows VALUES (?, ?, ?)",
                                     (key, value, _checksum(key, value)))


def _checksum(key: str, value: str) -> int:
    return zlib.crc32(f"{key} {value}".encode())
