"""Writes what Slack shows of a message as one text: its words, blocks, attachments and files."""

import re
from collections.abc import Iterable, Iterator
from typing import Any

from ._attachments import ONLY_LINKS, Attachments
from ._fitting import LeftOut
from ._linked_file import LinkedFile, media_type, pixels
from ._shapes import Object

# The fields in which Block Kit keeps words or further blocks, in the order in which it shows them.
CONTENT = ("title", "label", "text", "description", "fields", "elements", "rows", "element",
           "accessory", "placeholder", "options", "hint")
LINKS = ("url", "title_url", "image_url")
# A mention stands between two noncharacters of Unicode until its place in the whole text is known.
MENTION = re.compile("\ufdd0([^\ufdd0\ufdd1|]*)\\|([^\ufdd0\ufdd1]*)\ufdd1")


def unescape(text: str) -> str:
    return text.replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&")


def link(label: str | None, target: str | None) -> str:
    """Leaves out only a label or a scheme that says nothing new."""
    if not label or not target:
        return label or target or ""
    scheme, _, rest = target.partition(":")
    if scheme in ("mailto", "tel") and label == rest:
        return label
    return target if label in (target, rest.removeprefix("//")) else f"{label} ({target})"


def lines(parts: Iterable[str | None]) -> str:
    return "\n".join(filter(None, parts))


def quoted(text: str) -> str:
    return lines(f"> {x}".rstrip() for x in text.splitlines())


def fenced(code: str) -> str:
    """Slack's fences may stand within a line, but Markdown's need lines of their own."""
    return "```\n" + code.strip("\n") + "\n```"


def with_spans(marked: str) -> tuple[str, list[Object]]:
    """Returns a text of the Writer as people read it, and the places of its mentions in bytes."""
    first, *rest = MENTION.split(marked)
    text, spans = first.encode(errors="replace"), []
    for user, name, behind in zip(rest[::3], rest[1::3], rest[2::3], strict=True):
        shown = f"@{name}".encode(errors="replace")
        spans.append({"user": f"id:{user}", "offset": len(text), "length": len(shown)})
        text += shown + behind.encode(errors="replace")
    return text.decode(), spans


def files_of(message: Object) -> list[Object]:
    """Older exports have one `file`."""
    return list(filter(None, message.get("files") or [message.get("file")]))


def linked(file: Object, line: str, caption: str) -> LinkedFile | None:
    """Returns None for a file that Slack does not host, such as one in Google Drive."""
    url = file.get("url_private_download") or file.get("url_private")
    if not isinstance(url, str) or file.get("is_external"):
        return None
    name = file.get("name") or file.get("title") or ""
    url, kind = url.encode(errors="replace").decode(), media_type(file.get("mimetype"))
    if kind == "application/vnd.slack-docs":
        return LinkedFile(url, f"{name or 'canvas'}.html", line, caption, "text/html",
                          is_canvas=True)
    return LinkedFile(url, name, line, caption, kind, pixels(file.get("original_w")),
                      pixels(file.get("original_h")))


class Writer:
    def __init__(self, users: dict[str, str], channels: dict[str, str], attachments: Attachments,
                 left_out: LeftOut) -> None:
        """`users` and `channels` have names by ids."""
        self.users = users
        self.channels = channels
        self.attachments = attachments
        self.left_out = left_out

    def message(self, x: Object, downloaded: list[Object]) -> str:
        """Returns a text for with_spans(), and adds the message's files to `downloaded`."""
        text = self.plain(x.get("text") or (x.get("comment") or {}).get("comment"))
        # `text` repeats a block of rich text. Beside other blocks it is a notification's text.
        blocks = lines(self.block(y) for y in x.get("blocks") or []
                       if not (text and y.get("type") == "rich_text"))
        text = blocks if text in blocks else lines([text, blocks])
        if x.get("subtype") == "huddle_thread":
            text = text or self.huddle(x.get("room") or {})
        text = lines([text, *(self.attachment(y, text) for y in x.get("attachments") or [])])
        return lines([text, *self.files(x, text, downloaded)]).strip()

    def plain(self, text: str | None) -> str:
        """Replaces <@U1>, <#C1|general>, <!here> and <https://..|label>, and Slack's escapes."""
        parts = re.split(r"<([^<>]+)>", text or "")
        spelled = "".join(self.spell(unescape(x)) if at % 2 else unescape(x)
                          for at, x in enumerate(parts))
        parts = re.split(r"(?s)\n?```(.+?)```\n?", spelled)
        return lines(fenced(x) if at % 2 else x for at, x in enumerate(parts))

    def spell(self, reference: str) -> str:
        target, _, label = reference.partition("|")
        if target.startswith("@"):
            return f"\ufdd0{target[1:]}|{self.users.get(target[1:], label or target[1:])}\ufdd1"
        if target.startswith("#"):
            return "#" + (label or self.channels.get(target[1:], target[1:]))
        if target.startswith("!"):
            return label or "@" + target[1:].removeprefix("subteam^")
        return link(label, target)

    def block(self, x: Any) -> str:
        """Takes a block, an element, a text object, or a list of them."""
        if isinstance(x, list):
            return lines(map(self.block, x))
        if not isinstance(x, dict):
            return x if isinstance(x, str) else ""
        match x.get("type"):
            case "mrkdwn":
                return self.plain(x.get("text"))
            case "plain_text":
                return unescape(x.get("text") or "")
            case "divider":
                return "---"
            case "rich_text_section":
                return self.rich_text(x).rstrip("\n")
            case "rich_text_quote":
                return quoted(self.rich_text(x))
            case "rich_text_preformatted":
                return fenced(self.rich_text(x))
            case "rich_text_list":
                indent = "    " * (x.get("indent") or 0)
                items = enumerate(x.get("elements") or [], 1 + (x.get("offset") or 0))
                return lines(indent + (f"{number}. " if x.get("style") == "ordered" else "- ")
                             + self.block(y) for number, y in items)
            case "table":
                return lines(" | ".join(map(self.block, row)) for row in x.get("rows") or [])
        words = lines(self.block(x.get(field)) for field in CONTENT) or x.get("alt_text")
        text = link(words, next(filter(None, map(x.get, LINKS)), None))
        if not text:
            self.left_out[f"blocks of the type {x.get('type')}, which have no words"] += 1
        return text

    def rich_text(self, section: Object) -> str:
        return "".join(map(self.inline, section.get("elements") or []))

    def inline(self, x: Object) -> str:
        match x.get("type"):
            case "user":
                return self.spell(f"@{x.get('user_id')}")
            case "channel":
                return self.spell(f"#{x.get('channel_id')}")
            case "usergroup" | "broadcast":
                return f"@{x.get('usergroup_id') or x.get('range')}"
            case "emoji":
                return f":{x.get('name')}:"
            case "date" | "color":
                return str(x.get("fallback") or x.get("timestamp") or x.get("value"))
        return self.block(x)

    def attachment(self, x: Object, text: str) -> str:
        """`text` is that of the message. What its sender did not write becomes a quote."""
        source = x.get("original_url") or x.get("from_url")
        if source and unescape(source) in text and not x.get("is_msg_unfurl"):
            self.left_out["previews that Slack made of links"] += 1
            return ""
        fields = (": ".join(filter(None, (self.plain(y.get("title")),
                                          self.plain(str(y.get("value") or "")))))
                  for y in x.get("fields") or [])
        body = lines([link(self.plain(x.get("title")), x.get("title_link")),
                      self.plain(x.get("text")), *fields, self.block(x.get("blocks"))])
        pretext, fallback = self.plain(x.get("pretext")), self.plain(x.get("fallback"))
        whole = lines([pretext, x.get("author_name") or x.get("author_subname"),
                       body or (fallback if fallback not in pretext + text else ""),
                       x.get("image_url"), *self.files(x, body), self.block(x.get("actions")),
                       self.plain(x.get("footer"))])
        return quoted(whole) + "\n" if whole and (source or x.get("is_share")) else whole

    def files(self, x: Object, text: str, downloaded: list[Object] | None = None) -> Iterator[str]:
        """Yields a line for each file that `text` does not link to. Without `downloaded`, as for a
        quoted message, all files stay links."""
        for file in files_of(x):
            name, address = file.get("name") or file.get("title"), file.get("permalink") or ""
            if not name and not address:
                self.left_out["files that Slack has deleted or hidden"] += 1
                yield "(a file that Slack has deleted or hidden)"
                continue
            title = file.get("title") if file.get("title") != name else None
            is_linked = address and address in text
            line = "" if is_linked else " ".join(filter(None, (title, name, address)))
            if x.get("subtype") == "file_comment":
                yield line
            elif downloaded is None or not (hosted := linked(file, line, title or "")):
                self.left_out[ONLY_LINKS] += 1
                yield line
            elif attachment := self.attachments.of(hosted, x["place"]):
                downloaded.append(attachment)
                yield hosted.caption
            else:
                yield hosted.line

    def huddle(self, room: Object) -> str:
        names = ", ".join(self.users.get(x, x) for x in room.get("participant_history") or [])
        return ": ".join(filter(None, (room.get("name") or "Huddle", names)))
