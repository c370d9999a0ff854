"""Shows an agent what a person sees: display names and current texts, without tickets of files."""

from collections.abc import Iterable, Sequence
from datetime import UTC, datetime
from typing import Any, Self, TypeAlias

from .. import models
from .._backend import AsyncBackend
from .._messages import with_current_names

Shown: TypeAlias = dict[str, Any]  # noqa: UP040  # mcp derives the output schemas from it.
type Said = models.ContentMessage | models.TombstoneMessage
_NAMES_PER_REQUEST = 50


def filled(**fields: object) -> Shown:
    return {name: value for name, value in fields.items() if value}


def iso_time(microseconds: int) -> str:
    return datetime.fromtimestamp(microseconds // 10**6, UTC).strftime("%Y-%m-%dT%H:%M:%SZ")


def person(name: str, display_name: str) -> Shown:
    return {"name": name, "display_name": display_name or name}


def said_among(records: Iterable[models.Message]) -> list[Said]:
    """History has applied edits and reactions. A message that is gone stays only as a root."""
    return [x for x in records if isinstance(x, models.ContentMessage)
            or (isinstance(x, models.TombstoneMessage) and x.replies)]


class Names(dict[str, str]):
    """Has display names by names."""

    @classmethod
    async def of(cls, api: AsyncBackend, wanted: Iterable[str],
                 known: Sequence[models.Profile] | None) -> Self:
        """Fetches the profiles that a page lacks."""
        names = cls({x.name: x.display_name for x in known or []})
        missing = sorted(set(wanted) - names.keys() - {""})
        for at in range(0, len(missing), _NAMES_PER_REQUEST):
            page = await api.list_people(names=missing[at:at + _NAMES_PER_REQUEST])
            names.update({x.name: x.display_name for x in page.people})
        return names

    def person(self, name: str) -> Shown:
        return person(name, self.get(name, ""))


def conversation(x: models.Conversation, names: Names) -> Shown:
    other = names.person(x.title) if x.kind == "direct" else None
    return filled(conversation=x.conversation, kind=x.kind, other=other,
                  title=other["display_name"] if other else x.title, active=iso_time(x.active),
                  unread=x.unread, read=x.read, mentions=x.mentions, tags=x.tags, sealed=x.sealed,
                  left=bool(x.last_seq))


async def messages(api: AsyncBackend, said: Sequence[Said],
                   known: Sequence[models.Profile] | None) -> list[Shown]:
    wanted = (name for x in said if isinstance(x, models.ContentMessage)
              for name in (x.sender, *(x.mentions or [])))
    names = await Names.of(api, wanted, known)
    return [_message(x, names) for x in said]


def _message(x: Said, names: Names) -> Shown:
    place = filled(conversation=x.conversation, seq=x.seq, time=iso_time(x.time), replies=x.replies)
    if isinstance(x, models.TombstoneMessage):
        return place | {"gone": True}
    files = [x.file] if x.file else x.attachments or []
    return place | filled(
        sender=names.person(x.sender), text=with_current_names(x, names), sealed=bool(x.sealed),
        edited=bool(x.edited), forwarded=bool(x.forwarded), interrupted=x.interrupted,
        thread=x.thread, reply_to=x.reply_to, reactions=x.reactions,
        mentions=[names.person(y) for y in x.mentions or []], mention_all=x.mention_all,
        files=[filled(name=y.name, type=y.type, size=y.size) for y in files],
        location=x.location and x.location.model_dump(), kind=x.kind, summary=x.summary,
        poll=x.poll and filled(options=x.poll.options, votes=x.tally and x.tally.counts),
        data=x.data, expires=x.expires and iso_time(x.expires))
