"""Converts Slack's export. One conversation at a time is in memory."""

import re
from collections import Counter
from collections.abc import Collection, Iterator
from decimal import Decimal
from pathlib import Path

from . import _limits as limits
from ._attachments import Attachments
from ._fitting import Fitter, LeftOut, display_name, filled
from ._shapes import ExportError, Object
from ._slack_files import ENTRY, OF_CONVERSATIONS, OF_MESSAGES, Export, Folder, open_export
from ._slack_layout import Conversation, Layout
from ._slack_text import Writer, files_of, with_spans
from ._unread import unknown_records

# The replies that Slack also shows in the channel. Older exports have the second name.
BROADCASTS = ("thread_broadcast", "reply_broadcast")
# The subtypes that nobody wrote, and those that record edits. All others are messages.
EVENT = re.compile(r"(channel|group|app_conversation)_\w+|(un)?pinned_item|message_\w+"
                   r"|bot_(add|remove|enable|disable)")


def convert(path: Path, open_workspaces: Collection[str], attachments: Attachments,
            left_out: LeftOut) -> Iterator[Object]:
    with open_export(path) as export:
        yield from Converter(export, Layout(export, open_workspaces), attachments, left_out).lines()
        export.name_unread(left_out)


def is_deleted(message: Object) -> bool:
    """Slack keeps such a note in the place of a thread's root."""
    return message.get("subtype") == "tombstone"


def recency(message: Object) -> tuple[bool, str]:
    """Orders the copies that several workspaces have of a message."""
    edit = message.get("edited")
    return is_deleted(message), str(edit.get("ts", "0")) if isinstance(edit, dict) else ""


def name_of(user: Object) -> str:
    profile = user.get("profile") or {}
    names = (profile.get("display_name"), profile.get("real_name"), user.get("name"))
    return display_name(*names, user["id"])


def sender_of(message: Object) -> str:
    """Slack gives a huddle to Slackbot, and a comment on a file to nobody."""
    return ((message.get("room") or {}).get("created_by") or message.get("user")
            or (message.get("comment") or {}).get("user") or message.get("bot_id") or "unknown")


def subject_of(message: Object) -> Object:
    """Older exports keep reactions and pins with the comment or the file that a message shows."""
    return (message.get("comment") or message.get("file") or {}) | message


def last_members(entries: list[Object], creator: str | None) -> list[str]:
    """Returns the users who took part in a channel and did not leave it."""
    stays = {creator: True} if creator else {}
    for x in entries:
        if x.get("user") and x["user"] != "USLACKBOT":
            stays[x["user"]] = x.get("subtype") not in ("channel_leave", "group_leave")
    return [user for user in stays if stays[user]]


class Converter:
    def __init__(self, export: Export, layout: Layout, attachments: Attachments,
                 left_out: LeftOut) -> None:
        self.export = export
        self.layout = layout
        self.names: dict[str, str] = {}  # The users who have a line, by their ids.
        self.bots: dict[str, str] = {}  # The names of integrations, by the ids of their bots.
        self.left_out = left_out
        self.fit = Fitter(left_out)
        channels = {key: x.about["name"] for key, x in layout.conversations.items()
                    if x.about.get("name")}
        self.writer = Writer(self.names, channels, attachments, self.left_out)

    def lines(self) -> Iterator[Object]:
        for user in self.layout.users.values():
            yield from self.user(user)
        for conversation in self.layout.conversations.values():
            yield from self.conversation(conversation)
        for name, folder in self.layout.strays().items():
            reason = f"messages in the folder {name}, which belongs to no conversation"
            self.left_out[reason] += len(self.entries_in([folder]))

    def user(self, user: Object) -> Iterator[Object]:
        """Yields nothing for a known one. Bots and some authors are not in users.json."""
        if user["id"] in self.names:
            return
        self.names[user["id"]] = name_of(user)
        avatar = (user.get("profile") or {}).get("image_192") or ""
        yield self.fit.user(user["id"], name_of(user), avatar, bool(user.get("deleted")))

    def sender(self, x: Object) -> Iterator[Object]:
        user = sender_of(x)
        name = (x.get("username") or (x.get("bot_profile") or {}).get("name")
                or self.bots.get(user) or ("Bot" if user == x.get("bot_id") else None))
        yield from self.user({"id": user, "name": name, "profile": x.get("user_profile")})
        if user == x.get("bot_id") and x.get("username") not in (None, "", self.names[user]):
            self.left_out["further names under which a bot wrote"] += 1

    def entries_in(self, folders: list[Folder]) -> list[Object]:
        """Returns them oldest first. `ts` is both the time and the id of a message."""
        found: dict[str, Object] = {}
        for folder in folders:
            for key, x in self.entries_by_time(folder).items():
                self.left_out["further copies of messages"] += key in found and key == x["ts"]
                found[key] = max(found.get(key, x), x, key=recency)
        return sorted(found.values(), key=lambda x: Decimal(x["ts"]))

    def entries_by_time(self, folder: Folder) -> dict[str, Object]:
        found: dict[str, Object] = {}
        for x in (x for y in self.export.days(folder) for x in self.export.load(folder, y, ENTRY)):
            if not x.get("ts"):
                self.left_out["entries without a time"] += 1
            elif EVENT.fullmatch(x.get("subtype") or ""):
                self.left_out[f"events of the type {x['subtype']}"] += 1
                found[f"{x['ts']} event"] = x
            else:
                self.left_out["earlier copies of messages"] += x["ts"] in found
                found[x["ts"]] = x
        return found

    def entries_of(self, x: Conversation) -> list[Object]:
        name = self.layout.title(x) or x.about["id"]
        reason = f"folder that the export lacks, so that {name} has no messages"
        self.left_out[reason] += not x.folders
        return self.entries_in(x.folders)

    def kind_of(self, x: Conversation) -> str:
        """All users can join an open room, so some public channels become private."""
        if x.kind != "channels":
            return x.kind
        if self.layout.has_outsiders(x):
            reason = (f"public access to channels of the workspace {', '.join(x.workspaces)}, "
                      "which --open gives to all users")
        elif len(self.layout.guests - {*x.about.get("members", [])}) > limits.OUTSIDERS_PER_ROOM:
            reason = "public access to channels with more guests to ban than a room allows"
        else:
            return x.kind
        self.left_out[reason] += 1
        return "groups"

    def messages_among(self, entries: list[Object]) -> list[Object]:
        messages = []
        for x in entries:
            subtype = x.get("subtype") or ""
            added = re.search(r"/services/(\w+)\|([^>]+)>", x.get("text") or "")
            if subtype == "bot_add" and added:
                self.bots[added[1]] = added[2]
            elif not EVENT.fullmatch(subtype):
                messages.append(x)
        return messages

    def conversation(self, listed: Conversation) -> Iterator[Object]:
        about, kind = listed.about | {"name": self.layout.title(listed)}, self.kind_of(listed)
        self.left_out.update(unknown_records(about, OF_CONVERSATIONS, "conversations"))
        entries = self.entries_of(listed)
        messages = self.messages_among(entries)
        members = list(dict.fromkeys(about.get("members") or []))
        if about.get("is_archived") and kind != "channels" and not members:
            members = last_members(entries, about.get("creator"))
        written = [x for x in messages if not is_deleted(x)]
        reactions = {x["ts"]: self.reactions(x) for x in written}
        authors = set()
        for x in written:
            yield from self.sender(x)
            authors |= {sender_of(x), *(y["user"].removeprefix("id:") for y in reactions[x["ts"]])}
        for user in sorted(authors.union(members)):
            yield from self.user({"id": user})

        # A chat in which a bot has written becomes a room.
        is_direct = kind == "dms" and 1 <= len(members) <= 2 and authors <= set(members)
        head: Object = ({"type": "direct", "users": [f"id:{members[0]}", f"id:{members[-1]}"]}
                        if is_direct else self.room(about, kind, members))
        if times := [x for x in (about.get("created"), *(y["ts"] for y in messages[:1])) if x]:
            head["time"] = min(times, key=Decimal)
        yield head
        pins = self.pins(about, written, is_direct)
        roots: dict[str, str] = {}
        replies: Counter[object] = Counter()
        for x in messages:
            if is_deleted(x):
                yield self.deleted_root(x["ts"], x["ts"], roots)
                continue
            yield from self.message(x, {"reactions": reactions[x["ts"]], "pinned": x["ts"] in pins},
                                    roots, replies)
        for user in [] if is_direct else members:
            is_admin = user == about.get("creator") and not head.get("quiet")  # Admins write there.
            role = "admin" if is_admin else "member"
            yield {"type": "member", "user": f"id:{user}", "role": role}
        if head.get("access") == "open":  # In Slack a guest cannot join a public channel.
            for user in sorted(self.layout.guests.difference(members)):
                yield {"type": "ban", "user": f"id:{user}", "reason": "a guest in Slack"}

    def room(self, about: Object, kind: str, members: list[str]) -> Object:
        """In Slack a newcomer reads the whole channel."""
        is_channel = kind in ("channels", "groups")
        title = about.get("name", "") if is_channel else ", ".join(self.names[x] for x in members)
        line: Object = {"type": "room", "room": f"key:{about['id']}",
                        "title": self.fit.text(title, limits.TITLE_BYTES, "titles") or about["id"]}
        if is_channel:
            line |= {"access": "open" if kind == "channels" else "closed", "history": "shared"}
            texts = (with_spans(self.writer.plain((about.get(x) or {}).get("value")))[0]
                     for x in ("topic", "purpose"))
            if text := "\n".join(filter(None, dict.fromkeys(texts))):
                line["announcement"] = self.fit.text(text, limits.ANNOUNCEMENT_BYTES,
                                                     "topics and purposes")
        if not about.get("is_archived"):
            return line
        if kind != "channels":
            return line | {"dissolved": True}
        # All users may read such a channel, but nobody could join a dissolved room.
        return line | {"tags": ["archived"], "quiet": True}

    def reactions(self, message: Object) -> list[Object]:
        """Parley has no table of Slack's names for emojis."""
        given = []
        for kind in subject_of(message).get("reactions", []):
            users = kind.get("users", [])
            unnamed = max(0, kind.get("count", 0) - len(users))
            self.left_out["reactions whose users the export does not name"] += unnamed
            given += [(user, f":{kind['name']}:") for user in users]
        return self.fit.reactions(given)

    def pins(self, about: Object, messages: list[Object], is_direct: bool) -> set[str]:
        """Returns the `ts` of the pinned messages. A channel's pin names a message or a file."""
        listed = {x.get("id") for x in about.get("pins") or []}
        pinned = []
        for x in messages:
            parts = [x["comment"]] if x.get("comment") else files_of(x)
            ids = {x["ts"], *(y["id"] for y in parts if y.get("id"))}
            if ids & listed or about["id"] in (subject_of(x).get("pinned_to") or []):
                pinned.append(x["ts"])
            listed -= ids
        self.left_out["pins of messages that are not in the export"] += len(listed)
        return self.fit.pins(pinned, is_direct)

    @staticmethod
    def deleted_root(thread: str, time: str, roots: dict[str, str]) -> Object:
        roots[thread] = f"{thread} deleted"
        return {"type": "message", "id": roots[thread], "time": time, "deleted": True}

    def message(self, x: Object, first: Object, roots: dict[str, str],
                replies: Counter[object]) -> Iterator[Object]:
        """`first` has fields for the first part of the text. `roots` has the id of the root for
        each `thread_ts` so far. A missing root becomes a deleted message."""
        files: list[Object] = []
        try:
            text, spans = with_spans(self.writer.message(x, files))
        except (AttributeError, TypeError, OverflowError) as wrong:  # Blocks have no fixed shape.
            raise ExportError(
                f"{x['place']} has a wrong block, attachment or file: {wrong}") from None
        self.left_out.update(unknown_records(x, OF_MESSAGES, "messages"))
        if not text and not files and x.get("type") not in (None, "message"):
            self.left_out[f"entries of the unknown type {x['type']!r}"] += 1
            return
        if not text and not files:
            self.left_out["messages without content, with their reactions and pins"] += 1
            return
        first = {"id": x["ts"], "edited": bool(x.get("edited")), **first}
        thread = x.get("thread_ts") or x["ts"]
        is_reply = thread != x["ts"]
        if not is_reply:
            roots[thread] = x["ts"]
        elif thread not in roots:
            self.left_out["roots of threads that are not in the export"] += 1
            yield self.deleted_root(thread, x["ts"], roots)
        for part in self.fit.parts(text, (y["user"] for y in spans), spans, files):
            if is_reply:
                first |= {"reply_to": roots[thread]} | self.fit.reply(roots[thread], replies)
                first["apart"] = "thread" in first and x.get("subtype") not in BROADCASTS
            yield {"type": "message", "sender": f"id:{sender_of(x)}", "time": x["ts"],
                   **filled(part | first)}
            first = {}
