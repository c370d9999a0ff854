"""Gathers and sorts the records of all files in a temporary database. Only users stay in memory."""

import pickle
import sqlite3
from collections.abc import Iterator
from typing import Any

from ._fitting import LeftOut
from ._records import Channel, Message, User

_TABLES = """
    PRAGMA journal_mode = OFF;
    CREATE TABLE channels (id TEXT PRIMARY KEY, record BLOB);
    CREATE TABLE messages (channel TEXT, id TEXT, time INTEGER, record BLOB, UNIQUE (channel, id));
    CREATE INDEX timeline ON messages (channel, time);
"""


class Spool:
    def __init__(self, left_out: LeftOut) -> None:
        self.users: dict[str, User] = {}
        self._left_out = left_out
        self._database = sqlite3.connect("")  # SQLite unlinks this file at once.
        self._database.executescript(_TABLES)

    def close(self) -> None:
        self._database.close()

    def add_user(self, user: User) -> str:
        if (known := self.users.setdefault(user.id, user)) != user:
            self.users[user.id] = known.merged(user)
        return user.id

    def add_channel(self, channel: Channel) -> None:
        if known := next(self._records("channels WHERE id = ?", channel.id), None):
            channel = known.merged(channel)
        self._database.execute("REPLACE INTO channels VALUES (?, ?)",
                               (channel.id, pickle.dumps(channel)))

    def add_message(self, channel: str, message: Message) -> None:
        if known := self.message(channel, message.id):
            self._left_out["further copies of messages"] += 1
            message = known.merged(message)
        self._database.execute(
            "INSERT INTO messages VALUES (?, ?, ?, ?) ON CONFLICT (channel, id) "
            "DO UPDATE SET time = excluded.time, record = excluded.record",
            (channel, message.id, message.time, pickle.dumps(message)))

    def channels(self) -> Iterator[Channel]:
        return self._records("channels ORDER BY id")

    def message(self, channel: str, message: str) -> Message | None:
        return next(self._records("messages WHERE channel = ? AND id = ?", channel, message), None)

    def messages(self, channel: str) -> Iterator[Message]:
        """Yields them oldest first."""
        return self._records("messages WHERE channel = ? ORDER BY time, rowid", channel)

    def strays(self) -> list[tuple[str, int]]:
        """Returns the unknown channels that messages name, with the number of those messages."""
        return self._database.execute(
            "SELECT channel, count(*) FROM messages "
            "WHERE channel NOT IN (SELECT id FROM channels) GROUP BY channel").fetchall()

    def _records(self, source: str, *values: str) -> Iterator[Any]:
        rows = self._database.execute(f"SELECT record FROM {source}", values)
        return (pickle.loads(x) for x, in rows)
