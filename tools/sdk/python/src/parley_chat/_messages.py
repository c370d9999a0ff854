"""Pure functions on messages."""

from collections.abc import Mapping
from typing import Any

from .models import (
    ContentMessage,
    EventMessage,
    Message,
    RevisionMessage,
    SendMessageBody,
    TombstoneMessage,
    UnknownMessage,
)

# The fields that an edit replaces.
_EDITED = ("text", "file", "location", "kind", "body", "sealed", "mentions", "mention_spans",
           "data", "interrupted", "summary", "push")


def content_fields(content: str | SendMessageBody) -> Mapping[str, object]:
    return {"text": content} if isinstance(content, str) else content.model_dump(exclude_none=True)


def with_current_names(message: ContentMessage | RevisionMessage, names: Mapping[str, str]) -> str:
    """Returns the text with the display names of mentioned users. Others stay as written."""
    text = (message.text or "").encode()
    for span in reversed(message.mention_spans or []):
        if name := names.get(span.user):
            text = text[:span.offset] + f"@{name}".encode() + text[span.offset + span.length:]
    return text.decode()


def expiry_of(message: Message | None) -> int | None:
    return message.expires if isinstance(message, ContentMessage | RevisionMessage) else None


def is_never_shown(message: Message | None) -> bool:
    return bool(message and message.aside) or (
        isinstance(message, EventMessage) and message.event_kind == "members_changed")


def seq_before(message: Message) -> int:
    """Returns the seq at which reading backwards goes on. It skips a run of records aside."""
    return message.seq - (message.aside or 1)


def tombstone(message: Message, why: str = "recalled", *,
              expired: bool | None = None) -> TombstoneMessage:
    kept: dict[str, Any] = {name: getattr(message, name, None)
                            for name in (*UnknownMessage.model_fields, "replies", "last_reply")}
    kept.update(type="tombstone", why=why, expired=expired)
    return TombstoneMessage(**kept)


def revised(target: Message, revision: RevisionMessage) -> Message:
    """Returns the message after a revision. Applying a revision again changes nothing."""
    if not isinstance(target, ContentMessage) or target.seq != revision.target:
        return target
    if revision.change == "recall":
        return tombstone(target)
    if revision.change == "edit" and revision.seq > (target.edited or 0):
        content = {name: getattr(revision, name) for name in _EDITED}
        content |= {"reply_to": revision.reply_to or target.reply_to,
                    "forwarded": revision.forwarded or target.forwarded}
        if target.file and revision.text is not None:  # A caption.
            content["attachments"] = [target.file]
        return target.model_copy(update=content | {"edited": revision.seq})
    if revision.change in ("react", "unreact") and revision.reaction:
        counts = {**(target.reactions or {}), revision.reaction: revision.count}
        return target.model_copy(update={"reactions": {k: v for k, v in counts.items() if v}})
    return target


def tallied(target: Message, event: EventMessage, user: str) -> Message:
    """Returns the poll after a vote or its end. The event's `chosen` is that of its sender."""
    if not (isinstance(target, ContentMessage) and (tally := event.tally)):
        return target
    if target.tally and target.tally.seq >= tally.seq:
        return target
    if event.sender != user:
        tally = tally.model_copy(update={"chosen": target.tally and target.tally.chosen})
    return target.model_copy(update={"tally": tally})


def with_reply(root: Message, seq: int) -> Message:
    """Returns the root of a thread after a reply, which history may have counted already."""
    if not isinstance(root, ContentMessage | TombstoneMessage) or seq <= (root.last_reply or 0):
        return root
    return root.model_copy(update={"replies": (root.replies or 0) + 1, "last_reply": seq})
