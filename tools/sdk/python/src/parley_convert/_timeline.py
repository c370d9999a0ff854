"""Writes the messages of one channel. The id of a line is its number, from 1 on."""

import bisect
import re
from array import array
from collections import Counter
from collections.abc import Iterator

from . import _limits as limits
from ._attachments import Attachments
from ._fitting import Fitter, LeftOut, filled
from ._records import DELETED, Channel, Member, Message
from ._shapes import Object
from ._spool import Spool


class Timeline:
    def __init__(self, channel: Channel, spool: Spool, fit: Fitter, left_out: LeftOut,
                 attachments: Attachments) -> None:
        """Reads the messages once, for the facts that the lines before them need."""
        self._channel = channel
        self._spool = spool
        self._fit = fit
        self._attachments = attachments
        self._left_out = left_out
        self.first_writes: dict[str, int] = {}  # The time of each sender's first message.
        self.authors: set[str] = set()  # These users have written or reacted.
        self._pinned: list[str] = []
        self._referred = {x for member in channel.members.values() for x in member.hidden}
        self._numbers: dict[str, range] = {}  # The lines of the messages in `_referred`.
        self._roots: dict[str, int] = {}
        self._replies: Counter[object] = Counter()
        self._times = array("q")  # The time of each line so far.
        for x in spool.messages(channel.id):
            if reason := self._why_withheld(x):
                left_out[reason] += 1
                continue
            self.first_writes.setdefault(x.sender, x.time)
            self.authors |= {x.sender, *(user for user, _ in self._shown_reactions(x))}
            self._referred |= {x.root, x.quoted}
            if x.is_pinned:
                self._pinned.append(x.id)

    def lines(self, is_direct: bool) -> Iterator[Object]:
        pins = self._fit.pins(self._pinned, is_direct)
        for x in self._spool.messages(self._channel.id):
            if not self._why_withheld(x):
                yield from self._message(x, {"pinned": x.id in pins,
                                             "mention_all": x.mentions_all and not is_direct})

    def view_of(self, member: Member, since: int) -> Object:
        """Returns the fields of a member who sees the lines from a time on. Follows `lines`."""
        hidden = sorted(number for x in member.hidden for number in self._numbers.get(x, ()))
        most = limits.HIDDEN_PER_MEMBER // 2  # An edited message counts twice.
        unseen = max([bisect.bisect_left(self._times, since), *hidden[:-most]])
        self._left_out["earlier histories of members who joined late or cleared them"] += unseen > 0
        result = filled({"stays": unseen and [{"after": unseen}],
                         "hidden": [x for x in hidden if x > unseen]})
        if member.read:
            result["read"] = max(unseen, bisect.bisect_right(self._times, member.read)) or False
        return result

    def _why_withheld(self, x: Message) -> str:
        truncated = self._channel.truncated
        if x.withheld or x.time <= truncated:
            return x.withheld or "messages from before the truncation of their channel"
        root = x.root and x.is_apart and self._spool.message(self._channel.id, x.root)
        if root and (root.withheld not in ("", DELETED) or root.time <= truncated):
            return "replies in threads that not all members could open"
        return ""

    def _shown_reactions(self, x: Message) -> list[tuple[str, str]]:
        def is_shadowed(user: str) -> bool:
            records = (self._spool.users.get(user), self._channel.members.get(user))
            return any(y and y.is_shadowed for y in records)
        return [(user, name) for user, name in x.reactions if not is_shadowed(user)]

    def _message(self, x: Message, marks: Object) -> Iterator[Object]:
        self._left_out.update(x.losses)
        data = self._fit.data(x.custom, "messages")
        text, files = self._content(x)
        if not text and not files and not data:
            self._left_out["messages without content, with their reactions and pins"] += 1
            return
        if x.root and x.root not in self._roots:
            yield self._line(x.time, {"deleted": True})
            self._roots[x.root] = len(self._times)
        start = len(self._times) + 1
        first = filled(marks | {"data": data, "edited": x.is_edited, "reply_to": self._quote(x),
                                "reactions": self._reactions(x)})
        for part in self._parts(x, text, files) if text or files else [{"kind": "imported"}]:
            place = self._fit.reply(self._roots[x.root], self._replies) if x.root else {}
            place["apart"] = x.is_apart and "thread" in place and "mention_all" not in first
            yield self._line(x.time, {"sender": f"id:{x.sender}"} | part | place | first)
            first = {}
        if x.id in self._referred:
            self._numbers[x.id] = range(start, len(self._times) + 1)
            self._roots.setdefault(x.id, self._roots.get(x.root, start))

    def _content(self, x: Message) -> tuple[str, list[Object]]:
        """Files are downloaded only here, so those of withheld messages never are."""
        lines, files = [], []
        for y in x.content:
            if isinstance(y, str):
                lines.append(y)
            elif file := self._attachments.of(y, f"message {x.id!r} in {self._channel.id!r}"):
                lines.append(y.caption)
                files.append(file)
            else:
                lines.append(y.line)
        return "\n".join(filter(None, lines)), files

    def _line(self, time: int, fields: Object) -> Object:
        self._times.append(time)
        return {"type": "message", "id": len(self._times), "time": time} | filled(fields)

    def _quote(self, x: Message) -> int | None:
        if x.quoted in self._numbers:
            return self._numbers[x.quoted].start
        self._left_out["quotes of messages that are missing or left out"] += bool(x.quoted)
        return None

    def _reactions(self, x: Message) -> list[Object]:
        shown = self._shown_reactions(x)
        self._left_out["reactions of shadow-banned users"] += len(x.reactions) - len(shown)
        unnamed = max(0, x.reaction_count - len(x.reactions))
        self._left_out["reactions whose users the export does not name"] += unnamed
        return self._fit.reactions(shown)

    def _parts(self, x: Message, text: str, files: list[Object]) -> Iterator[Object]:
        """The export names the mentioned users, and the text has @ with their names."""
        users = [y for y in map(self._spool.users.__getitem__, x.mentions) if not y.is_foreign]
        self._left_out["mentions of users outside of the team"] += len(x.mentions) - len(users)
        by_name = {f"@{y.name or y.id}": y.id for y in users if (y.name or y.id).isprintable()}
        names = "|".join(map(re.escape, sorted(by_name, key=len, reverse=True)))
        spans = [{"user": f"id:{by_name[y[0]]}", "offset": len(text[:y.start()].encode()),
                  "length": len(y[0].encode())}
                 for y in re.finditer(rf"(?<![\w/])({names})(?!\w)", text)] if names else []
        return self._fit.parts(text, (f"id:{y.id}" for y in users), spans, files)
