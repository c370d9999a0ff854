"""Reads Sendbird's exports of users, channels and messages. Files are known by their content."""

from collections.abc import Iterable, Iterator

from ._fitting import LeftOut
from ._json_walk import Entry
from ._linked_file import LinkedFile, media_type
from ._records import DELETED, Channel, Member, Message, User, custom_fields
from ._shapes import (
    FOREVER,
    ExportError,
    Fields,
    Object,
    flag,
    identifier,
    moment,
    number,
    past,
    shaped,
    text,
)
from ._spool import Spool
from ._unread import unknown_records

# `is_active` and `is_discoverable` have no shape, because false differs from a missing field.
_USER: Fields = {"user_id!": identifier, "nickname": text, "name": text, "profile_url": text,
                 "image": text}
_MEMBER: Fields = {**_USER, "state": text, "role": text, "joined_ts": moment, "is_muted": flag,
                   "muted_end_at": moment}
_CHANNEL: Fields = {
    "channel_url!": identifier, "name": text, "created_at": past, "member_count": number,
    "members": [_MEMBER], "operators": [_USER], "read_receipt": {}, "is_distinct": flag,
    "is_public": flag, "is_access_code_required": flag, "freeze": flag, "is_broadcast": flag}
_FILE: Fields = {"url": text, "name": text, "file_name": text}
_MESSAGE: Fields = {
    "message_id!": identifier, "channel_url!": identifier, "type!": text, "created_at!": past,
    "user": _USER, "message": text, "updated_at": moment, "is_removed": flag, "file": _FILE,
    "files": [_FILE], "mention_type": text, "mentioned_users": [_USER],
    "parent_message_id": identifier, "is_reply_to_channel": flag,
    "message_survival_seconds": number, "poll": {"title": text, "options": [{"text": text}]},
    "reactions": [{"key!": text, "user_ids": [identifier], "count": number}]}
_CUSTOM = ("custom_type", "data", "metadata", "sorted_metaarray", "translations", "cover_url",
           "extended_message_payload", "og_tag")
# These fields of a member are converted, or describe only the state of Sendbird's service.
_OF_MEMBERS = frozenset({
    *_MEMBER, *_CUSTOM, "user_id", "is_active", "push_enabled", "push_trigger_option", "is_online",
    "last_seen_at", "delivered_ts", "require_auth_for_profile_image"})
# The lists and objects in a record that are converted, or repeat other records.
_OF_USERS = frozenset(_CUSTOM)
_OF_CHANNELS = frozenset({*_CHANNEL, *_CUSTOM, "channel", "created_by", "delivery_receipt",
                          "last_message"})
_OF_MESSAGES = frozenset({*_MESSAGE, *_CUSTOM, "parent_message_info", "thread_info"})
_USER_LISTS = ("users", "active_users", "deactivated_users")

_ADMIN = User("sendbird-admin", "Admin", locked_until=FOREVER)
_IN_MESSAGE, _IN_CHANNEL, _IN_USERS = range(3)  # A message may have an earlier profile.


def _denies(x: Object, name: str) -> bool:
    return x.get(name) not in (None, True, "true")


def _why_withheld(x: Object) -> str:
    if "is_removed" in x:
        return DELETED
    if x.get("message_survival_seconds", 0) > 0:
        return "disappearing messages"
    if x["type"] not in ("MESG", "FILE", "ADMM"):
        return f"messages of the type {x['type']}"
    if x.get("custom_type") == "SENDBIRD:AUTO_EVENT_MESSAGE":
        return "events, such as that a member joined"
    return "" if "user" in x or x["type"] == "ADMM" else "messages without a sender"


def _settings(member: Object) -> Object:
    trigger = member.get("push_trigger_option")
    if trigger == "off" or _denies(member, "push_enabled"):
        return {"notify": "none"}
    return {"notify": "mentions"} if trigger == "mention_only" else {}


def _content(x: Object, losses: list[str]) -> Iterator[str | LinkedFile | None]:
    yield x.get("message")
    for file in filter(None, x.get("files") or [x.get("file")]):
        name = file.get("name") or file.get("file_name", "")
        if url := file.get("url"):
            yield LinkedFile(url, name, " ".join(filter(None, (name, url))),
                             type=media_type(file.get("type") or file.get("file_type")))
        else:
            losses.append("files without a link")
            yield name
    if poll := x.get("poll"):
        losses.append("polls, of which only the words stay")
        yield poll.get("title") if poll.get("title") != x.get("message") else None
        yield from (f"- {y.get('text', '')}" for y in poll.get("options", []))


class Sendbird:
    def __init__(self, spool: Spool, left_out: LeftOut) -> None:
        self._spool = spool
        self._left_out = left_out

    def read(self, place: str, entries: Iterable[Entry]) -> None:
        has_known = has_unknown = False
        for name, value, at in entries:
            if name == "messages":
                x = shaped(value, _MESSAGE, at)
                self._spool.add_message(x["channel_url"], self._message(x))
            elif name in ("channel", "channels", "group_channels", "open_channels"):
                self._spool.add_channel(self._channel(value, name, at))
            elif name == "users" or name.endswith("_users"):
                self._user(shaped(value, _USER, at), _IN_USERS)
                self._left_out.update(unknown_records(value, _OF_USERS, "users"))
                reason = f"entries of the unknown field {name!r}, of which only the accounts stay"
                self._left_out[reason] += name not in _USER_LISTS
            else:
                self._left_out[f"entries of the unknown field {name!r}"] += 1
                has_unknown = True
                continue
            has_known = True
        if has_unknown and not has_known:
            raise ExportError(f"{place}: the object has none of Sendbird's lists 'active_users', "
                              "'group_channels', 'open_channels' and 'messages'")

    def _user(self, x: Object, rank: int) -> str:
        return self._spool.add_user(User(
            x["user_id"], x.get("nickname") or x.get("name", ""),
            x.get("profile_url") or x.get("image", ""), custom_fields(x, _CUSTOM), rank,
            locked_until=FOREVER if _denies(x, "is_active") else 0))

    def _channel(self, given: Object, list_name: str, place: str) -> Channel:
        x = shaped(given, _CHANNEL, place)
        self._left_out.update(unknown_records(x, _OF_CHANNELS, "channels"))
        channel = Channel(
            x["channel_url"], x.get("name", ""), x.get("created_at", 0), custom_fields(x, _CUSTOM),
            x.get("member_count", 0), is_distinct="is_distinct" in x,
            is_quiet="freeze" in x or "is_broadcast" in x)
        operators = {self._user(y, _IN_CHANNEL) for y in x.get("operators", [])}
        if list_name == "open_channels":
            channel.is_open = channel.always_shares_history = True
            channel.members = {y: Member(is_admin=True) for y in operators}
        elif "is_public" in given:
            channel.is_open = ("is_public" in x and "is_access_code_required" not in x
                               and not _denies(x, "is_discoverable"))
        for y in x.get("members", []):
            user = self._user(y, _IN_CHANNEL)
            read = x.get("read_receipt", {}).get(user) or 0
            is_operator = user in operators or y.get("role") == "operator"
            has_joined = y.get("state", "joined") == "joined"
            channel.add(user, Member(
                joined=y.get("joined_ts", 0), read=shaped(read, moment, f"{place}.read_receipt"),
                is_admin=is_operator if is_operator or "state" in y else None,
                muted_until=(y.get("muted_end_at") or FOREVER) if "is_muted" in y else 0,
                withheld="" if has_joined else "invitations that were not accepted",
                settings=_settings(y), losses=frozenset(
                    f"fields {z!r} of members" for z in y.keys() - _OF_MEMBERS if y[z])))
        channel.lists_all_members = ("members" in given
                                     and len(channel.members) >= channel.member_count)
        return channel

    def _message(self, x: Object) -> Message:
        losses = unknown_records(x, _OF_MESSAGES, "messages")
        withheld = _why_withheld(x)
        sender = (self._user(x["user"], _IN_MESSAGE) if "user" in x
                  else "" if withheld else self._spool.add_user(_ADMIN))
        reactions = x.get("reactions", [])
        return Message(
            id=x["message_id"], sender=sender, time=x["created_at"], updated=x.get("updated_at", 0),
            content=list(filter(None, _content(x, losses))), custom=custom_fields(x, _CUSTOM),
            is_edited=bool(x.get("updated_at")), mentions_all=x.get("mention_type") == "channel",
            mentions=[self._user(y, _IN_MESSAGE) for y in x.get("mentioned_users", [])],
            reactions=[(user, y["key"]) for y in reactions for user in y.get("user_ids", [])],
            reaction_count=sum(y.get("count", 0) for y in reactions),
            root=x.get("parent_message_id", ""), is_apart="is_reply_to_channel" not in x,
            losses=losses, withheld=withheld)
