"""The common form of Stream's and Sendbird's records. A time of 0 means none.

Exports overlap, and do not tell which one is newer. So `merged` keeps the stricter of two copies.
"""

from collections.abc import Iterable
from dataclasses import dataclass, field, replace

from ._linked_file import LinkedFile
from ._shapes import Object

DELETED = "deleted messages"


@dataclass(slots=True)
class User:
    id: str
    name: str = ""
    avatar: str = ""
    custom: Object = field(default_factory=dict)
    rank: int = 0
    """The copy with the highest rank has the current profile."""
    locked_until: int = 0
    is_deleted: bool = False
    is_shadowed: bool = False
    is_foreign: bool = False
    """The user does not belong to the team that is converted."""
    blocked: frozenset[str] = frozenset()

    def merged(self, other: User) -> User:
        return replace(
            other if other.rank > self.rank else self,
            locked_until=max(self.locked_until, other.locked_until),
            is_deleted=self.is_deleted or other.is_deleted,
            is_shadowed=self.is_shadowed or other.is_shadowed,
            is_foreign=self.is_foreign or other.is_foreign, blocked=self.blocked | other.blocked)


@dataclass(slots=True)
class Member:
    joined: int = 0
    cleared: int = 0
    """The member sees no message before this time."""
    hidden: frozenset[str] = frozenset()
    read: int = 0
    is_admin: bool | None = None
    """It is None in a copy without roles."""
    muted_until: int = 0
    banned_until: int = 0
    is_shadowed: bool = False
    withheld: str = ""
    """The reason for leaving the record out."""
    custom: Object = field(default_factory=dict)
    settings: Object = field(default_factory=dict)
    """The member's own, as fields of PATCH /v1/conversations/{conversation}."""
    losses: frozenset[str] = frozenset()
    """The reasons to count if the member is converted."""

    def merged(self, other: Member) -> Member:
        roles = [x.is_admin for x in (self, other) if x.is_admin is not None]
        return Member(
            joined=max(self.joined, other.joined), cleared=max(self.cleared, other.cleared),
            hidden=self.hidden | other.hidden, read=max(self.read, other.read),
            is_admin=min(roles, default=None), muted_until=max(self.muted_until, other.muted_until),
            banned_until=max(self.banned_until, other.banned_until),
            is_shadowed=self.is_shadowed or other.is_shadowed,
            withheld=self.withheld or other.withheld, custom=self.custom | other.custom,
            settings=self.settings | other.settings, losses=self.losses | other.losses)


@dataclass(slots=True)
class Channel:
    id: str
    title: str
    created: int
    custom: Object
    member_count: int
    members: dict[str, Member] = field(default_factory=dict)
    lists_all_members: bool = False
    is_distinct: bool = False
    """The app finds the channel by its members."""
    is_open: bool | None = None
    """It is None in a copy that does not tell."""
    always_shares_history: bool = False
    is_quiet: bool = False
    slow: int = 0
    truncated: int = 0
    withheld: str = ""

    def add(self, user: str, member: Member) -> None:
        self.members[user] = self.members.get(user, member).merged(member)

    def merged(self, other: Channel) -> Channel:
        result = replace(
            other, members={}, member_count=max(self.member_count, other.member_count),
            lists_all_members=self.lists_all_members or other.lists_all_members,
            is_distinct=self.is_distinct and other.is_distinct,
            is_open=min((x.is_open for x in (self, other) if x.is_open is not None), default=None),
            always_shares_history=self.always_shares_history or other.always_shares_history,
            is_quiet=self.is_quiet or other.is_quiet, custom=self.custom | other.custom,
            truncated=max(self.truncated, other.truncated),
            withheld=self.withheld or other.withheld)
        for user, member in (*self.members.items(), *other.members.items()):
            result.add(user, member)
            if any(x.lists_all_members and user not in x.members for x in (self, other)):
                result.add(user, Member(withheld="members whom another copy of the channel lacks"))
        return result


@dataclass(slots=True)
class Message:
    id: str
    sender: str
    time: int
    updated: int
    content: list[str | LinkedFile]
    """The lines of the text."""
    custom: Object
    is_edited: bool
    mentions: list[str]
    mentions_all: bool
    reactions: list[tuple[str, str]]
    """Each has a user and a reaction."""
    reaction_count: int
    root: str
    is_apart: bool
    losses: list[str]
    """The reasons to count if the message is converted."""
    withheld: str
    quoted: str = ""
    is_pinned: bool = False

    def merged(self, other: Message) -> Message:
        return replace(self if self.updated > other.updated else other,
                       withheld=self.withheld or other.withheld)


def custom_fields(record: Object, names: Iterable[str]) -> Object:
    return {x: record[x] for x in names if record.get(x) not in (None, "", [], {})}
