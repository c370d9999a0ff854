"""The fields of Stream's records. An app's custom fields stand among Stream's own."""

from ._records import custom_fields
from ._shapes import Fields, Object, counts, flag, identifier, moment, number, past, text

_BAN: Fields = {"banned": flag, "shadow_banned": flag, "ban_expires": moment}
USER: Fields = {
    "id!": identifier, "name": text, "image": text, "teams": [text], "updated_at": moment,
    "deactivated_at": moment, "deleted_at": moment, "blocked_user_ids": [identifier],
    "custom": {}, **_BAN}
MEMBER: Fields = {
    "user_id": identifier, "user": USER, "created_at": moment, "deleted_at": moment, "role": text,
    "channel_role": text, "is_moderator": flag, "status": text, "invited": flag,
    "invite_accepted_at": moment, "invite_rejected_at": moment, "hide_messages_before": moment,
    "deleted_messages": [identifier], "notifications_muted": flag, "pinned_at": moment,
    "archived_at": moment, "custom": {}, **_BAN}
CHANNEL: Fields = {
    "cid!": identifier, "name": text, "team": text, "created_at": past, "deleted_at": moment,
    "truncated_at": moment, "frozen": flag, "disabled": flag, "cooldown": number,
    "member_count": number, "members": [MEMBER], "custom": {"name": text}}
READ: Fields = {"user!": USER, "last_read": moment}
_ATTACHMENT: Fields = dict.fromkeys(
    ("type", "title", "text", "fallback", "asset_url", "image_url", "thumb_url", "title_link",
     "og_scrape_url"), text)
MESSAGE: Fields = {
    "id!": identifier, "cid": identifier, "user": USER, "created_at!": past, "type": text,
    "text": text, "updated_at": moment, "message_text_updated_at": moment, "deleted_at": moment,
    "shadowed": flag, "pending": flag, "restricted_visibility": [identifier],
    "moderation": {"action": text}, "moderation_details": {"action": text},
    "parent_id": identifier, "show_in_channel": flag, "quoted_message_id": identifier,
    "pinned": flag, "pin_expires": moment, "mentioned_users": [USER], "mentioned_channel": flag,
    "latest_reactions": [{"type!": text, "user_id": identifier, "user": USER}],
    "reaction_counts": counts, "attachments": [_ATTACHMENT], "poll_id": text,
    "poll": {"name": text, "options": [{"text": text}]}, "custom": {}}

# These repeat other fields, or describe only the state of Stream's service.
_DERIVED = frozenset({
    "auto_translation_enabled", "auto_translation_language", "config", "created_at", "created_by",
    "deleted_reply_count", "html", "id", "invisible", "last_active", "last_engaged_at",
    "last_message_at", "member", "mentioned_here", "message_count", "online", "own_capabilities",
    "own_reactions", "pinned_at", "pinned_by", "quoted_message", "reaction_groups",
    "reaction_scores", "reply_count", "silent", "thread_participants", "truncated_by", "type",
    "updated_at"})
# These describe an attachment's file or link.
_OF_FILES = frozenset({"file_size", "mime_type", "original_height", "original_width"})


def is_custom(attachment: Object) -> bool:
    """Whether it has more than a file, or than the words and the link that its text shows."""
    is_plain = attachment.get("type") in (None, "image", "file", "video", "audio")
    return not is_plain or bool(
        custom_fields(attachment, attachment.keys() - _ATTACHMENT.keys() - _OF_FILES))


def custom_of(record: Object, shape: Fields) -> Object:
    names = [x for x in record.keys() - _DERIVED - shape.keys() if f"{x}!" not in shape]
    nested = record.get("custom", {})
    return custom_fields(record, names) | custom_fields(nested, nested)
