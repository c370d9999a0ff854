"""Fits users and messages of any service into Parley's limits, and counts what does not fit."""

import json
import re
from collections import Counter
from collections.abc import Collection, Iterable, Iterator

from . import _limits as limits
from ._shapes import Object

_INVISIBLE = re.compile("[\u061c\u200b\u200e\u200f\u202a-\u202e\u2060\u2066-\u2069\u3164\ufeff]")


class LeftOut(Counter[str]):
    """Counts by reason."""

    def __init__(self) -> None:
        super().__init__()
        self.unread: list[str] = []
        """The files and folders that were counted as a whole."""

    def summary(self) -> str:
        counts = [f"{count:8} {reason}" for reason, count in self.most_common() if count]
        names = (f"not read: {x}" for x in self.unread)
        return "\n".join(["left out:", *counts, *names]) if counts else "left out: nothing"


def cut(text: str, most: int) -> str:
    """Returns the whole characters in the first `most` bytes."""
    return text[:most].encode(errors="replace")[:most].decode(errors="ignore")


def display_name(*names: str | None) -> str:
    """Returns the first name that shows something."""
    shown = (cut(_INVISIBLE.sub("", x or "").strip(), limits.DISPLAY_NAME_BYTES) for x in names)
    return next((x for x in shown if any(y.isprintable() and y != " " for y in x)), "")


def filled(fields: Object) -> Object:
    return {name: value for name, value in fields.items() if value}


def _depth(value: object) -> int:
    if not isinstance(value, dict | list):
        return 0
    return 1 + max(map(_depth, value.values() if isinstance(value, dict) else value), default=0)


def _is_app_data(data: Object, most: int) -> bool:
    try:
        text = json.dumps(data, ensure_ascii=False, allow_nan=False, separators=(",", ":"))
        return len(text.encode()) <= most and _depth(data) <= limits.DATA_NESTING
    except ValueError:
        return False


class Fitter:
    def __init__(self, left_out: LeftOut, data_fields: Collection[str] = ()) -> None:
        self._left_out = left_out
        self._data_fields = data_fields

    def text(self, text: str, most: int, what: str) -> str:
        self._left_out[f"ends of {what} beyond {most} bytes"] += cut(text, most) != text
        return cut(text, most)

    def user(self, user: str, name: str, avatar: str, is_locked: bool) -> Object:
        if len(avatar.encode()) > limits.AVATAR_BYTES:
            self._left_out["avatars whose addresses are too long"] += 1
            avatar = ""
        elif avatar.startswith("file:"):  # To Parley, that is an upload.
            self._left_out["avatars that are files on a device"] += 1
            avatar = ""
        return filled({"type": "user", "user": f"id:{user}", "display_name": name,
                       "avatar": avatar, "locked": is_locked})

    def data(self, custom: Object, owners: str, most: int = limits.DATA_BYTES) -> Object:
        result: Object = {}
        for name, value in sorted(custom.items()):
            if name not in self._data_fields:
                self._left_out[f"fields {name!r} of {owners}, which --data keeps"] += 1
            elif _is_app_data(result | {name: value}, most):
                result[name] = value
            else:
                self._left_out[f"fields {name!r} of {owners} beyond the limits of data"] += 1
        return result

    def reactions(self, given: Iterable[tuple[str, str]]) -> list[Object]:
        """Takes pairs of a user and a reaction."""
        result: list[Object] = []
        kinds: set[str] = set()
        of_user: Counter[str] = Counter()
        for user, name in dict.fromkeys(given):
            if (of_user[user] == limits.REACTIONS_PER_MEMBER
                    or len(kinds | {name}) > limits.REACTIONS_PER_MESSAGE):
                self._left_out["reactions beyond the limits of a message"] += 1
                continue
            kinds.add(name)
            of_user[user] += 1
            reaction = self.text(name, limits.REACTION_BYTES, "names of reactions")
            result.append({"user": f"id:{user}", "reaction": reaction})
        return result

    def pins(self, pinned: list[str], is_direct: bool) -> set[str]:
        most = limits.PINS_PER_ROOM
        kept = set() if is_direct else set(pinned[-most:])
        reason = "pins in direct chats" if is_direct else f"pins before the last {most} of a room"
        self._left_out[reason] += len(pinned) - len(kept)
        return kept

    def parts(self, text: str, mentioned: Iterable[str], spans: list[Object],
              files: list[Object]) -> Iterator[Object]:
        """Splits a long text, and a long list of files. Each part has the spans within it, and the
        first has the mentions."""
        mentions, most = list(dict.fromkeys(mentioned)), limits.MENTIONS_PER_MESSAGE
        self._left_out[f"mentions beyond {most} in a message"] += len(mentions[most:])
        del mentions[most:]
        spans = [x for x in spans
                 if x["user"] in mentions and 1 < x["length"] <= 1 + limits.DISPLAY_NAME_BYTES]
        while text or files:
            part = cut(text, limits.TEXT_BYTES)
            size = len(part.encode())
            within = [x for x in spans if 0 <= x["offset"] <= size - x["length"]]
            yield {"text": part, "mention_spans": within[:limits.MENTION_SPANS_PER_MESSAGE],
                   "mentions": mentions, "attachments": files[:limits.ATTACHMENTS_PER_MESSAGE]}
            text, mentions, files = text[len(part):], [], files[limits.ATTACHMENTS_PER_MESSAGE:]
            spans = [x | {"offset": x["offset"] - size} for x in spans]

    def reply(self, root: object, replies: Counter[object]) -> Object:
        """Counts a reply among `replies`. Beyond the limit of a thread it only quotes the root."""
        replies[root] += 1
        if replies[root] <= limits.REPLIES_PER_THREAD:
            return {"thread": root}
        self._left_out[f"places in threads beyond {limits.REPLIES_PER_THREAD} replies"] += 1
        return {"reply_to": root}
