"""Writes the users, conversations and blocks of a spool, and decides who sees what."""

from collections.abc import Collection, Iterable, Iterator

from . import _limits as limits
from ._attachments import Attachments
from ._fitting import Fitter, LeftOut, cut, display_name, filled
from ._records import Channel, Member, User
from ._settings import SettingsWriter
from ._shapes import FOREVER, Object, now
from ._spool import Spool
from ._timeline import Timeline


class Lines:
    def __init__(self, spool: Spool, left_out: LeftOut, shares_history: bool,
                 data_fields: Collection[str], attachments: Attachments,
                 settings: SettingsWriter) -> None:
        self._spool = spool
        self._left_out = left_out
        self._shares_history = shares_history
        self._fit = Fitter(left_out, data_fields)
        self._attachments = attachments
        self._settings = settings
        self._now = now()
        self._names: dict[str, str] = {}  # The users who have a line, by their ids.
        self._pairs: set[frozenset[str]] = set()  # Two users have only one direct chat.

    def __iter__(self) -> Iterator[Object]:
        users = self._spool.users
        yield from self._users(x.id for x in users.values() if not x.is_foreign)
        for channel in self._spool.channels():
            if channel.withheld:
                self._left_out[channel.withheld] += 1
                count = sum(1 for _ in self._spool.messages(channel.id))
                self._left_out[f"messages in {channel.withheld}"] += count
            else:
                yield from self._conversation(channel)
        yield from self._blocks()
        self._left_out["users outside of the team"] += len(users.keys() - self._names.keys())
        for name, count in self._spool.strays():
            self._left_out[f"messages of the channel {name}, which no file describes"] += count

    def _user(self, user: str) -> User:
        return self._spool.users.get(user) or User(user)

    def _users(self, ids: Iterable[str]) -> Iterator[Object]:
        for x in (self._user(y) for y in sorted(ids) if y not in self._names):
            if x.is_deleted:
                self._left_out["profiles of deleted users"] += 1
                x = User(x.id, "Deleted user", locked_until=FOREVER)
            self._names[x.id] = display_name(x.name, x.id)
            is_locked = x.is_foreign or x.locked_until == FOREVER
            yield self._fit.user(x.id, self._names[x.id], x.avatar, is_locked) | filled({
                "locked_until": not is_locked and self._end(x.locked_until),
                "data": not x.is_foreign and self._fit.data(x.custom, "users")})

    def _blocks(self) -> Iterator[Object]:
        for x in map(self._user, self._names):
            for other in sorted(x.blocked - {x.id}):
                if other in self._names:
                    yield {"type": "block", "user": f"id:{x.id}", "other": f"id:{other}"}
                else:
                    self._left_out["blocks of users who are not converted"] += 1

    def _end(self, time: int) -> int | str | None:
        return "forever" if time == FOREVER else time if time > self._now else None

    def _conversation(self, channel: Channel) -> Iterator[Object]:
        timeline = Timeline(channel, self._spool, self._fit, self._left_out, self._attachments)
        members = self._members(channel)
        yield from self._users(timeline.authors | members.keys())
        start = min(filter(None, (channel.created, *timeline.first_writes.values())),
                    default=self._now)
        if self._is_direct(channel, members, timeline):
            yield from self._direct(channel, members, timeline, start)
        else:
            yield from self._room(channel, members, timeline, start)

    def _members(self, channel: Channel) -> dict[str, Member]:
        unlisted = max(0, channel.member_count - len(channel.members))
        self._left_out["members whom the export counts but does not name"] += unlisted
        result: dict[str, Member] = {}
        for user, x in sorted(channel.members.items()):
            if x.withheld:
                self._left_out[x.withheld] += 1
            elif self._user(user).is_foreign:
                self._left_out["members outside of their channel's team"] += 1
            elif self._end(x.banned_until):
                self._left_out["memberships of banned users"] += 1
            elif len(result) == limits.MEMBERS_PER_ROOM:
                self._left_out[f"members beyond {limits.MEMBERS_PER_ROOM} in a room"] += 1
            else:
                self._left_out.update(sorted(x.losses))
                result[user] = x
        return result

    def _is_direct(self, channel: Channel, members: dict[str, Member], timeline: Timeline) -> bool:
        """A direct chat has no third author, and no rules that keep a member from writing."""
        return (channel.is_distinct and not channel.is_quiet and not channel.is_open
                and len(members) == len(channel.members) == 2 >= channel.member_count
                and timeline.authors <= members.keys() and frozenset(members) not in self._pairs
                and not any(self._end(x.muted_until) for x in members.values()))

    def _direct(self, channel: Channel, members: dict[str, Member], timeline: Timeline,
                start: int) -> Iterator[Object]:
        self._pairs.add(frozenset(members))
        self._left_out["titles and data of direct chats"] += bool(channel.title or channel.custom)
        yield {"type": "direct", "users": [f"id:{x}" for x in members], "time": start}
        yield from timeline.lines(is_direct=True)
        for user, x in members.items():
            since = max(self._cleared(channel, user), 0 if self._shares_history else x.joined)
            yield {"type": "member", "user": f"id:{user}"} | timeline.view_of(x, since)
            self._left_out["custom fields of members of direct chats"] += len(x.custom)
            self._keep_settings(user, f"id:{min(members.keys() - {user})}", x)

    def _room(self, channel: Channel, members: dict[str, Member], timeline: Timeline,
              start: int) -> Iterator[Object]:
        shares = self._shares_history or channel.always_shares_history
        # A shared history would show members what they have cleared.
        has_cleared = any(self._cleared(channel, user) or x.hidden for user, x in members.items())
        self._left_out["shared histories of rooms in which a member cleared messages"] += (
            shares and has_cleared)
        banned = [(user, until) for user, x in sorted(channel.members.items())
                  if (until := self._end(x.banned_until)) and not self._user(user).is_foreign]
        bans = dict(banned[:limits.OUTSIDERS_PER_ROOM])
        self._left_out["bans beyond the limit of a room, which is closed instead"] += (
            len(banned) - len(bans))
        is_open = channel.is_open and len(bans) == len(banned)
        if not is_open and not members:
            self._left_out["audiences of channels without members, whose rooms are closed"] += 1
        yield from self._users(bans)
        yield filled({"type": "room", "room": f"key:{channel.id}", "time": start,
                      "title": self._title(channel, members), "quiet": channel.is_quiet,
                      "access": "open" if is_open else "closed",
                      "history": "shared" if shares and not has_cleared else "joined",
                      "slow": min(max(channel.slow, 0), limits.ROOM_WAIT_SECONDS_MAX),
                      "data": self._fit.data(channel.custom, "channels")})
        yield from timeline.lines(is_direct=False)
        for user, x in members.items():
            joined = 0 if shares else x.joined or timeline.first_writes.get(user, FOREVER)
            muted = self._end(x.muted_until)
            line = filled({"type": "member", "user": f"id:{user}", "muted_until": muted,
                           "role": "admin" if x.is_admin and not muted else "member",
                           "data": self._fit.data(x.custom, "members", limits.MEMBER_DATA_BYTES)})
            yield line | timeline.view_of(x, max(joined, self._cleared(channel, user)))
            self._keep_settings(user, f"key:{channel.id}", x)
        for user, until in bans.items():
            yield {"type": "ban", "user": f"id:{user}", "until": until}

    def _keep_settings(self, user: str, conversation: str, x: Member) -> None:
        """No backend can act for a locked account."""
        if self._user(user).is_deleted or self._end(self._user(user).locked_until):
            self._left_out["settings of members whose accounts are locked"] += len(x.settings)
        else:
            self._settings.add(user, conversation, x.settings)

    def _cleared(self, channel: Channel, user: str) -> int:
        """A block hides a chat of two, and the export does not tell since when."""
        if len(channel.members) == 2 and self._user(user).blocked & channel.members.keys():
            return FOREVER
        return channel.members[user].cleared

    def _title(self, channel: Channel, members: Iterable[str]) -> str:
        names = "" if channel.is_open else ", ".join(self._names[x] for x in members)
        return (self._fit.text(channel.title.strip(), limits.TITLE_BYTES, "titles")
                or cut(names, limits.TITLE_BYTES) or channel.id)
