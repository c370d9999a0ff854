"""Reads Stream's exports of channels. Each object has a `channel`, its `messages` and `members`."""

from collections.abc import Collection, Iterable, Iterator

from ._fitting import LeftOut, filled
from ._json_walk import Entry
from ._linked_file import LinkedFile, media_type, pixels
from ._records import DELETED, Channel, Member, Message, User
from ._shapes import FOREVER, ExportError, Object, now, shaped
from ._spool import Spool
from ._stream_fields import CHANNEL, MEMBER, MESSAGE, READ, USER, custom_of, is_custom

_EMOJI = {"like": "👍", "love": "❤️", "haha": "😂", "wow": "😮", "sad": "😢"}


def _ban_end(x: Object, kind: str) -> int:
    return (x.get("ban_expires") or FOREVER) if x.get(kind) else 0


def _why_withheld(x: Object) -> str:
    kind = x.get("type", "regular")
    verdicts = " ".join(x.get(y, {}).get("action", "").lower()
                        for y in ("moderation", "moderation_details"))
    if x.get("shadowed"):
        return "messages of shadow-banned users"
    if x.get("restricted_visibility"):
        return "messages that only some members saw"
    if x.get("pending") or any(y in verdicts for y in ("remove", "block", "bounce", "shadow")):
        return "messages that moderation held back"
    if kind == "deleted" or x.get("deleted_at"):
        return DELETED
    if kind not in ("regular", "reply", "system"):
        return f"messages of the type {kind}"
    return "" if "user" in x else "messages without a sender"


def _why_no_member(x: Object) -> str:
    if x.get("deleted_at"):
        return "members who were removed"
    accepted = x.get("invite_accepted_at", 0)
    if ((x.get("invited") and not accepted) or x.get("invite_rejected_at", 0) > accepted
            or x.get("status") in ("pending", "invited", "rejected")):
        return "invitations that were not accepted"
    return ""


def _attachment(x: Object) -> str | LinkedFile:
    links = map(x.get, ("og_scrape_url", "asset_url", "image_url", "thumb_url", "title_link"))
    address = next(filter(None, links), None)
    title = x.get("title") or x.get("fallback", "")
    line = " ".join(filter(None, (title, x.get("text"), address)))
    if not address or address not in map(x.get, ("asset_url", "image_url", "thumb_url")):
        return line
    return LinkedFile(address, title, line, x.get("text", ""), media_type(x.get("mime_type")),
                      pixels(x.get("original_width")), pixels(x.get("original_height")))


def _sent_attachments(x: Object) -> list[Object]:
    """Omits the previews that Stream made of links in the text."""
    return [y for y in x.get("attachments", []) if not ("og_scrape_url" in y and "text" in x)]


def _content(x: Object, losses: list[str]) -> Iterator[str | LinkedFile | None]:
    yield x.get("text")
    sent = _sent_attachments(x)
    losses += ["previews that Stream made of links"] * (len(x.get("attachments", [])) - len(sent))
    yield from map(_attachment, sent)
    if "poll" in x or "poll_id" in x:
        losses.append("polls, of which only the words stay")
        yield x.get("poll", {}).get("name")
        yield from (f"- {y.get('text', '')}" for y in x.get("poll", {}).get("options", []))


class Stream:
    def __init__(self, spool: Spool, left_out: LeftOut, team: str,
                 open_types: Collection[str], wants_emoji: bool) -> None:
        self._spool = spool
        self._left_out = left_out
        self._team = team
        self._open_types = open_types
        self._emoji = _EMOJI if wants_emoji else {}
        self._now = now()

    def read(self, place: str, entries: Iterable[Entry]) -> None:
        about: Object = {}
        members: list[Object] = []
        reads: dict[str, int] = {}
        for name, value, at in entries:
            if name == "channel":
                if about:
                    raise ExportError(f"{at} is a second channel in one object")
                about = shaped(value, CHANNEL, at)
            elif name == "messages":
                x = shaped(value, MESSAGE, at)
                if not (channel := x.get("cid") or about.get("cid")):
                    raise ExportError(f"{at} lacks 'cid', and no 'channel' stands before it")
                self._spool.add_message(channel, self._message(x))
            elif name == "members":
                members.append(shaped(value, MEMBER, at))
            elif name == "read":
                x = shaped(value, READ, at)
                reads[x["user"]["id"]] = x.get("last_read", 0)
            elif name == "users":
                self._user(shaped(value, USER, at))
            else:
                self._left_out[f"entries of the unknown field {name!r}"] += 1
        if not about:
            raise ExportError(f"{place}: the object lacks 'channel'; the converter reads Stream's "
                              "exports of channels in the version v1")
        self._spool.add_channel(self._channel(about, about.get("members", []) + members, reads))

    def _user(self, x: Object) -> str:
        shadowed_until = _ban_end(x, "shadow_banned")
        return self._spool.add_user(User(
            x["id"], x.get("name", ""), x.get("image", ""), custom_of(x, USER),
            rank=x.get("updated_at", 0), is_deleted=bool(x.get("deleted_at")),
            locked_until=(FOREVER if x.get("deactivated_at")
                          else max(_ban_end(x, "banned"), shadowed_until)),
            is_shadowed=shadowed_until > self._now,
            is_foreign=self._team not in x.get("teams", [""]),
            blocked=frozenset(x.get("blocked_user_ids", []))))

    def _user_of(self, x: Object) -> str:
        return self._user(x["user"]) if "user" in x else str(x.get("user_id", ""))

    def _channel(self, x: Object, members: list[Object], reads: dict[str, int]) -> Channel:
        kind, _, name = x["cid"].partition(":")
        is_distinct = name.startswith("!members-")
        custom = custom_of(x, CHANNEL)
        channel = Channel(
            x["cid"], x.get("name") or custom.pop("name", ""), x.get("created_at", 0), custom,
            x.get("member_count", 0), is_distinct=is_distinct, is_quiet="frozen" in x,
            is_open=kind in self._open_types and not is_distinct, slow=x.get("cooldown", 0),
            truncated=x.get("truncated_at", 0), withheld=self._why_no_channel(x))
        for y in members:
            if user := self._user_of(y):
                channel.add(user, self._member(y, reads.get(user, 0), channel.is_quiet))
            else:
                self._left_out["members without a user"] += 1
        channel.lists_all_members = len(channel.members) >= channel.member_count
        return channel

    def _why_no_channel(self, x: Object) -> str:
        if (team := x.get("team", "")) != self._team:
            return f"channels of the team {team} (see --team)" if team else "channels of no team"
        if x.get("deleted_at"):
            return "deleted channels"
        return "disabled channels" if "disabled" in x else ""

    def _member(self, x: Object, read: int, is_frozen: bool) -> Member:
        """A frozen channel gets no admins, because they could write in a quiet room."""
        moderates = (x.get("channel_role") == "channel_moderator" or "is_moderator" in x
                     or x.get("role") in ("moderator", "admin"))
        shadowed_until = _ban_end(x, "shadow_banned")
        role = x.get("channel_role", "channel_member")
        is_own_role = role not in ("channel_member", "channel_moderator")
        settings = {"pinned": bool(x.get("pinned_at")), "hidden": bool(x.get("archived_at")),
                    "muted_until": "notifications_muted" in x and "forever"}
        return Member(
            joined=x.get("created_at", 0), cleared=x.get("hide_messages_before", 0), read=read,
            hidden=frozenset(x.get("deleted_messages", [])), is_admin=moderates and not is_frozen,
            muted_until=shadowed_until, is_shadowed=shadowed_until > self._now,
            banned_until=_ban_end(x, "banned"), withheld=_why_no_member(x),
            custom=custom_of(x, MEMBER), settings=filled(settings),
            losses=frozenset([f"roles {role!r} of members"] * is_own_role))

    def _message(self, x: Object) -> Message:
        losses: list[str] = []
        custom = filled({"attachments": [y for y in _sent_attachments(x) if is_custom(y)]})
        return Message(
            id=x["id"], sender=self._user_of(x), time=x["created_at"],
            updated=x.get("updated_at", 0), content=list(filter(None, _content(x, losses))),
            custom=custom_of(x, MESSAGE) | custom, is_edited=bool(x.get("message_text_updated_at")),
            mentions=[self._user(y) for y in x.get("mentioned_users", [])],
            mentions_all="mentioned_channel" in x, reaction_count=x.get("reaction_counts", 0),
            reactions=[(user, self._emoji.get(y["type"], y["type"]))
                       for y in x.get("latest_reactions", []) if (user := self._user_of(y))],
            root=x.get("parent_id", ""), is_apart="show_in_channel" not in x,
            quoted=x.get("quoted_message_id", ""), losses=losses, withheld=_why_withheld(x),
            is_pinned="pinned" in x and (x.get("pin_expires") or FOREVER) > self._now)
