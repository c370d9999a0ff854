"""The calls of a chat for polls, signals, scheduling and queries."""

import base64
from abc import ABC, abstractmethod
from collections.abc import Callable, Mapping, Sequence
from datetime import datetime

from . import models
from ._errors import NetworkError
from ._messages import content_fields


def _expected[T](answer: T | None) -> T:
    if answer is None:
        raise NetworkError("malformed", "the answer is of another kind")
    return answer


class Additions(ABC):
    """Each call waits for a connection, and is sent once. `async_pages` reads a whole list."""

    @abstractmethod
    async def request(self, name: str,
                      fields: Mapping[str, object] | None = None) -> models.ServerFrame: ...

    @abstractmethod
    def on_frame(self, listener: Callable[[models.ServerFrame], object]) -> Callable[[], None]: ...

    # -- polls and previews ------------------------------------------------------------------------

    async def vote(self, to: str, seq: int, options: Sequence[int]) -> models.Tally:
        """Replaces the user's vote. Options count from 0, and an empty list takes the vote back."""
        fields = {"conversation": to, "seq": seq, "options": list(options)}
        return _expected((await self.request("vote", fields)).tally)

    async def end_poll(self, to: str, seq: int) -> models.Tally:
        return _expected((await self.request("end_poll", {"conversation": to, "seq": seq})).tally)

    async def votes(self, to: str, seq: int, *, page: str | None = None,
                    limit: int | None = None) -> models.ReactionsPage:
        """Lists the voters, with the options that each has `chosen`."""
        fields = {"conversation": to, "seq": seq, "votes": True, "page": page, "limit": limit}
        return _expected((await self.request("reactions", fields)).reactions)

    async def remove_preview(self, to: str, seq: int) -> None:
        """Removes the link preview of an own message."""
        await self.request("annotate", {"conversation": to, "seq": seq, "annotation": "preview"})

    # -- signals -----------------------------------------------------------------------------------

    async def signal(self, to: str, kind: str, data: Mapping[str, object] | None = None) -> None:
        """Sends a small event to the members who are online. It is never stored."""
        await self.request("signal", {"conversation": to, "kind": kind, "data": data})

    def on_signal(self, listener: Callable[[models.Signal], object]) -> Callable[[], None]:
        """Passes the signals of all conversations on. Returns a function that ends it."""
        return self.on_frame(lambda x: x.signal and listener(x.signal))

    # -- scheduled messages ------------------------------------------------------------------------

    async def schedule(self, to: str, content: str | models.SendMessageBody,
                       at: datetime | int) -> models.Scheduled:
        """Lets the node send a message later. A number is a time in microseconds since 1970."""
        due = round(at.timestamp() * 1e6) if isinstance(at, datetime) else at
        fields = {**content_fields(content), "to": to, "at": due}
        return _expected((await self.request("schedule", fields)).scheduled)

    async def unschedule(self, to: str, scheduled: str) -> models.Scheduled:
        """Cancels a scheduled message, or dismisses one that was refused."""
        fields = {"conversation": to, "scheduled": scheduled}
        return _expected((await self.request("unschedule", fields)).scheduled)

    async def scheduled(self, to: str | None = None, *,
                        page: str | None = None) -> models.ScheduledPage:
        """Lists the user's messages that wait or were refused, in one conversation or in all."""
        fields = {"conversation": to, "page": page}
        return _expected((await self.request("list_scheduled", fields)).scheduled_page)

    def on_scheduled(self, listener: Callable[[models.Scheduled], object]) -> Callable[[], None]:
        """Passes each new state of a scheduled message on. Returns a function that ends it."""
        return self.on_frame(lambda x: x.scheduled and not x.id and listener(x.scheduled))

    # -- queries -----------------------------------------------------------------------------------

    async def files(self, to: str, *, files: models.FileFilter | None = None,
                    sender: str | None = None, page: int | None = None,
                    limit: int | None = None) -> models.Found:
        """Lists the messages that have pictures or files, newest first."""
        fields = {"conversation": to, "files": files, "sender": sender, "page": page,
                  "limit": limit}
        return _expected((await self.request("files", fields)).found)

    async def search(self, text: str | None = None, *, files: models.FileFilter | None = None,
                     sender: str | None = None, prefix: bool | None = None,
                     page: str | None = None, limit: int | None = None) -> models.FoundAll:
        """Searches all conversations. The node sees the words, and finds none in sealed ones."""
        fields = {"text": text, "files": files, "sender": sender, "prefix": prefix, "page": page,
                  "limit": limit}
        return _expected((await self.request("search_all", fields)).found_all)

    async def find_conversations(self, *, tags: list[str] | None = None, title: str | None = None,
                                 page: str | None = None,
                                 limit: int | None = None) -> models.ConversationsPage:
        """Lists the conversations that have all of the tags, and each word in their title."""
        fields = {"tags": tags, "title": title, "page": page, "limit": limit}
        return _expected((await self.request("conversations", fields)).conversations)

    async def unread_threads(self, *, page: str | None = None) -> models.UnreadThreadsPage:
        """Lists the followed threads that have unread replies, in all conversations."""
        return _expected((await self.request("unread_threads", {"page": page})).unread_threads)

    # -- conversations -----------------------------------------------------------------------------

    async def read_all(self) -> None:
        """Marks all conversations and threads as read."""
        await self.request("read_all")

    async def set_picture(self, room: str, picture: bytes | None) -> models.Change:
        """Sets a PNG, JPEG, GIF or WebP as the room's picture. None removes the picture."""
        fields = {"room": room, "picture": base64.b64encode(picture or b"").decode()}
        return _expected((await self.request("change_room", fields)).change)
