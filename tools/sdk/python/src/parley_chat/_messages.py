"""Pure functions on messages."""

from typing import Any

from .models import ContentMessage, Message, RevisionMessage, TombstoneMessage, UnknownMessage

# The fields that an edit replaces.
_EDITED = ("text", "file", "location", "kind", "body", "sealed", "reply_to", "mentions",
           "forwarded", "data", "interrupted")


def expiry_of(message: Message | None) -> int | None:
    return message.expires if isinstance(message, ContentMessage | RevisionMessage) else None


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
        return target.model_copy(update=content | {"edited": revision.seq})
    if revision.change in ("react", "unreact") and revision.reaction:
        counts = {**(target.reactions or {}), revision.reaction: revision.count}
        return target.model_copy(update={"reactions": {k: v for k, v in counts.items() if v}})
    return target
