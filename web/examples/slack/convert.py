#!/usr/bin/env python3
"""Converts a Slack export, a folder or a zip file, to the lines that `parleyctl import` reads.

    python3 convert.py export.zip > chats.jsonl

Slack's ids become the app's ids of users and the keys of rooms. Slack's export has no files, so a
message gets their names and links. One conversation at a time is in memory.
"""
import argparse
import collections
import html
import json
import re
import sys
import zipfile
from collections.abc import Iterator
from decimal import Decimal
from pathlib import Path
from typing import Any

Folder = Path | zipfile.Path
Object = dict[str, Any]

# Parley's limits (docs/reference/limits.md).
TEXT_BYTES, NAME_BYTES, TITLE_BYTES, ANNOUNCEMENT_BYTES, AVATAR_BYTES = 16384, 128, 256, 2048, 512
MENTIONS, REACTIONS, REACTION_KINDS, REACTIONS_OF_USER, REACTION_BYTES = 32, 255, 32, 8, 64
REPLIES = 10_000

# Other subtypes are events, such as channel_join.
WRITTEN = (None, "bot_message", "me_message", "file_share", "file_comment", "thread_broadcast")
INVISIBLE = re.compile("[\u061c\u200b\u200e\u200f\u202a-\u202e\u2060\u2066-\u2069\u3164\ufeff]")


def load(folder: Folder, name: str) -> list[Object]:
    """Returns the list in a file; an export lacks the files of what it does not cover."""
    file = folder / name
    return json.loads(file.read_bytes()) if file.is_file() else []


def cut(text: str, most: int) -> str:
    """Returns the whole characters in the first `most` bytes."""
    return text.encode(errors="replace")[:most].decode(errors="ignore")


def parts_of(text: str) -> Iterator[str]:
    """Slack allows longer texts than Parley."""
    while text:
        part = cut(text, TEXT_BYTES)
        yield part
        text = text[len(part):]


def name_of(user: Object) -> str:
    profile = user.get("profile") or {}
    names = (profile.get("display_name"), profile.get("real_name"), user.get("name"))
    shown = (cut(INVISIBLE.sub("", x or "").strip(), NAME_BYTES) for x in names)
    return next(filter(None, shown), user["id"])


def sender_of(message: Object) -> str:
    return message.get("user") or message.get("bot_id") or "unknown"


def reactions_of(message: Object) -> list[Object]:
    """Returns those that fit the limits. Parley has no table of Slack's names for emojis."""
    result = []
    counts: collections.Counter[str] = collections.Counter()
    for kind in message.get("reactions", [])[:REACTION_KINDS]:
        for user in kind.get("users", []):
            counts[user] += 1
            if counts[user] <= REACTIONS_OF_USER:
                result.append({"user": f"id:{user}",
                               "reaction": cut(f":{kind['name']}:", REACTION_BYTES)})
    return result[:REACTIONS]


class Converter:
    def __init__(self, export: Folder) -> None:
        self.export = export
        self.names: dict[str, str] = {}  # The users who have a line, by their ids.

    def lines(self) -> Iterator[Object]:
        for user in load(self.export, "users.json"):
            yield from self.user(user)
        for kind in ("channels", "groups", "mpims", "dms"):
            for conversation in load(self.export, f"{kind}.json"):
                yield from self.conversation(conversation, kind)

    def user(self, user: Object) -> Iterator[Object]:
        """Yields nothing for a known one. Bots and guests are not in users.json."""
        if user["id"] in self.names:
            return
        self.names[user["id"]] = name_of(user)
        line = {"type": "user", "user": f"id:{user['id']}", "display_name": name_of(user)}
        avatar = (user.get("profile") or {}).get("image_192") or ""
        if 0 < len(avatar.encode()) <= AVATAR_BYTES:
            line["avatar"] = avatar
        yield line | ({"locked": True} if user.get("deleted") else {})

    def messages_in(self, folder: Folder) -> list[Object]:
        """Returns them oldest first. `ts` is both the time and the id of a message."""
        days = [x.name for x in folder.iterdir()] if folder.exists() else []
        found = {x["ts"]: x for day in sorted(days) if re.fullmatch(r"[\d-]{10}\.json", day)
                 for x in load(folder, day) if "ts" in x and x.get("subtype") in WRITTEN}
        return [found[ts] for ts in sorted(found, key=Decimal)]

    def conversation(self, about: Object, kind: str) -> Iterator[Object]:
        messages = self.messages_in(self.export / about["id" if kind == "dms" else "name"])
        members = list(dict.fromkeys(about.get("members") or []))
        authors = set()
        for x in messages:
            yield from self.user({"id": sender_of(x), "name": x.get("username"),
                                  "profile": x.get("user_profile")})
            authors |= {sender_of(x), *(y["user"].removeprefix("id:") for y in reactions_of(x))}
        for user in sorted(authors.union(members)):
            yield from self.user({"id": user})

        # A chat in which a bot has written becomes a room.
        is_direct = kind == "dms" and 1 <= len(members) <= 2 and authors <= set(members)
        head: Object = ({"type": "direct", "users": [f"id:{members[0]}", f"id:{members[-1]}"]}
                        if is_direct else self.room(about, kind, members))
        if times := [x for x in (about.get("created"), *(y["ts"] for y in messages[:1])) if x]:
            head["time"] = min(times, key=Decimal)
        yield head
        roots: dict[str, int] = {}
        for x in messages:
            yield from self.message(x, roots)
        for user in [] if is_direct else members:
            role = "admin" if user == about.get("creator") else "member"
            yield {"type": "member", "user": f"id:{user}", "role": role}

    def room(self, about: Object, kind: str, members: list[str]) -> Object:
        """In Slack a newcomer reads the whole channel."""
        is_channel = kind in ("channels", "groups")
        title = about["name"] if is_channel else ", ".join(self.names[x] for x in members)
        line = {"type": "room", "room": f"key:{about['id']}",
                "title": cut(title, TITLE_BYTES) or about["id"]}
        if is_channel:
            line |= {"access": "open" if kind == "channels" else "closed", "history": "shared"}
            for field in ("purpose", "topic"):
                if text := self.plain((about.get(field) or {}).get("value") or ""):
                    line["announcement"] = cut(text, ANNOUNCEMENT_BYTES)
        return line | ({"dissolved": True} if about.get("is_archived") else {})

    def message(self, x: Object, roots: dict[str, int]) -> Iterator[Object]:
        """`roots` counts the replies of the messages so far that are in no thread, by their ids.
        Replies beyond the limit of a thread only quote its root."""
        source = x.get("text") or "\n".join(y.get("fallback", "") for y in x.get("attachments", []))
        files = [f"{y['name']} {y.get('permalink', '')}".strip()
                 for y in x.get("files", []) if y.get("name")]
        mentions = dict.fromkeys(re.findall(r"<@(\w+)", source))
        root = x["thread_ts"] if x.get("thread_ts") in roots else None
        first = {"id": x["ts"], "mentions": [f"id:{y}" for y in mentions][:MENTIONS],
                 "reactions": reactions_of(x)}
        for part in parts_of("\n".join([self.plain(source), *files]).strip()):
            if root:
                roots[root] += 1
                first |= {"reply_to": root, "thread": root if roots[root] <= REPLIES else None}
            else:
                roots[x["ts"]] = 0
            yield {"type": "message", "sender": f"id:{sender_of(x)}", "time": x["ts"], "text": part,
                   **{name: value for name, value in first.items() if value}}
            first = {}

    def plain(self, text: str) -> str:
        """Replaces <@U1>, <#C1|general>, <!here> and <https://..|label>."""
        def spell(found: re.Match[str]) -> str:
            target, _, label = found[1].partition("|")
            if target.startswith("@"):
                return "@" + html.escape(self.names.get(target[1:], label or target[1:]), False)
            if target.startswith("#"):
                return f"#{label or target[1:]}"
            if target.startswith("!"):
                return label or f"@{target[1:]}"
            return f"{label} ({target})" if label not in target else label or target
        spelled = re.sub(r"<([^<>]+)>", spell, text)
        return spelled.replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&")


def open_export(path: Path) -> Folder:
    """Returns the folder that has users.json. A zip file may hold it as its only entry."""
    top: Folder = path
    if not path.is_dir():
        top = zipfile.Path(zipfile.ZipFile(path, metadata_encoding="utf-8"))
    folders: list[Folder] = [top, *top.iterdir()]
    for folder in folders:
        if folder.is_dir() and (folder / "users.json").is_file():
            return folder
    raise ValueError("it has no users.json")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("export", type=Path, help="the zip file, or the folder with users.json")
    path = parser.parse_args().export
    try:
        for line in Converter(open_export(path)).lines():
            print(json.dumps(line))
    except (OSError, ValueError, zipfile.BadZipFile) as wrong:
        sys.exit(f"cannot convert {path}: {wrong}")


if __name__ == "__main__":
    main()
