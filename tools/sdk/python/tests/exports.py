"""Made-up exports in the vendors' shapes. No user may see the word "needle" after an import."""

import json
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

Object = dict[str, Any]
START = 1_709_283_600


def write(folder: Path, files: Object) -> Path:
    for name, content in files.items():
        (folder / name).parent.mkdir(exist_ok=True, parents=True)
        (folder / name).write_text(json.dumps(content))
    return folder


# -- Stream ----------------------------------------------------------------------------------------

def at(second: int) -> str:
    return datetime.fromtimestamp(START + second, UTC).strftime("%Y-%m-%dT%H:%M:%S.000000123Z")


_STREAM_USERS: dict[str, Object] = {
    "ada": {"plan": "gold", "email": "needle"}, "nia": {"teams": ["north"]},
    "sam": {"teams": ["south"]}, "pat": {"teams": ["north", "south"]},
    "gone": {"name": "needle", "deleted_at": at(90)}, "troll": {"banned": True},
    "paused": {"banned": True, "ban_expires": "2999-01-01T00:00:00Z"},
    "shy": {"blocked_user_ids": ["bob"]}}


def user(name: str) -> Object:
    return {"id": name, "name": name.title(), "banned": False} | _STREAM_USERS.get(name, {})


def member(name: str, **more: object) -> Object:
    return {"user_id": name, "user": user(name), "created_at": at(0), "banned": False} | more


def said(second: int, sender: str, text: str, **more: object) -> Object:
    return {"id": f"m{second}", "type": "regular", "text": text, "user": user(sender),
            "created_at": at(second), "shadowed": False, "pin_expires": None} | more


def channel(cid: str, members: list[str | Object], *messages: Object, **more: object) -> Object:
    return {"channel": {"cid": cid, "created_at": at(0), "member_count": len(members)} | more,
            "messages": list(messages),
            "members": [member(x) if isinstance(x, str) else x for x in members]}


STREAM: Object = {"main.json": channel(
    "team:main",
    [member("ada", channel_role="channel_moderator"), "bob", member("late", created_at=at(20)),
     member("banned", banned=True), member("shadow", shadow_banned=True),
     member("asked", invited=True), member("removed", deleted_at=at(1)), "troll", "paused"],
    said(30, "gone", "last", quoted_message_id="m3", quoted_message=said(3, "bob", "needle")),
    said(1, "ada", "Grüß @Bob", mentioned_users=[user("bob")], pinned=True, order=17,
         message_text_updated_at=at(2), reaction_counts={"love": 3, "needle": 1},
         moderation={"action": "flag", "original_text": "needle"},
         latest_reactions=[{"type": "love", "user_id": "bob"},
                           {"type": "needle", "user": user("shadow")}]),
    said(2, "bob", "reply", parent_id="m1", type="reply", quoted_message_id="m1"),
    said(3, "bob", "needle", deleted_at=at(5)), said(4, "ada", "orphan", parent_id="m3"),
    said(5, "shadow", "needle", shadowed=True), said(6, "ada", "needle", type="error"),
    said(7, "ada", "needle", restricted_visibility=["bob"]),
    said(8, "bob", "needle", parent_id="m7"), said(9, "bob", "needle", pending=True),
    said(10, "bob", "", attachments=[{"title": "a.png", "image_url": "https://example.org/a"}]),
    name="Main") | {"read": [{"user": user("ada"), "last_read": at(10)}]},
    "more.json": [
    channel("messaging:!members-1", ["ada", "bob"], said(1, "bob", "psst")),
    channel("support:!members-1", ["ada", "bob"], said(1, "bob", "second chat")),
    channel("messaging:!members-2", ["shy", "bob"], said(1, "bob", "blocked")),
    channel("team:ice", [member("ada", is_moderator=True)], said(1, "ada", "needle"),
            said(3, "ada", "cold"), name="Ice", frozen=True, truncated_at=at(2)),
    channel("team:tidy", [member("tidy", hide_messages_before=at(2), deleted_messages=["m4"])],
            said(1, "ada", "cleared"), said(3, "ada", "kept"), said(4, "ada", "hidden")),
    channel("team:off", ["ada"], said(1, "ada", "needle"), disabled=True),
    channel("team:old", ["ada"], said(1, "ada", "needle"), deleted_at=at(9)),
    channel("livestream:show", [member("banned", banned=True)], said(1, "ada", "live")),
    channel("team:n", ["nia", "pat", "sam"], said(1, "sam", "up"), name="North", team="north"),
    channel("team:s", ["sam", "pat"], said(1, "sam", "down"), name="South", team="south")]}


# -- Sendbird --------------------------------------------------------------------------------------

def bird(name: str, **more: object) -> Object:
    return {"user_id": name, "nickname": name.title(), "profile_url": "", "metadata": {}} | more


def sent(url: str, second: int, sender: str, text: str, **more: object) -> Object:
    return {"type": "MESG", "message_id": second, "channel_url": url, "message": text, "file": {},
            "created_at": (START + second) * 1000, "updated_at": 0, "is_removed": False,
            "user": bird(sender), "message_survival_seconds": -1} | more


def group(url: str, *members: str | Object, **more: object) -> Object:
    return {"channel_url": url, "name": url.title(), "created_at": START, "is_public": False,
            "members": [bird(x) if isinstance(x, str) else x for x in members],
            "member_count": len(members)} | more


SENDBIRD: Object = {
    "users/active.json": {"active_users": [bird("ada", access_token="needle"), bird("eve"),
                                           bird("off", is_active=False)]},
    "channels/group.json": {"group_channels": [
        group("main", "ada", "bob", "asked", "muted", "left",
              read_receipt={"ada": (START + 6) * 1000}),
        group("pair", "ada", "bob", is_distinct=True), group("public", is_public=True),
        group("coded", is_public=True, is_access_code_required=True),
        group("unlisted", is_public=True, is_discoverable=False),
        group("ice", "ada", "bob", freeze=True, operators=[bird("ada")])]},
    "channels/open.json": {"open_channels": [{"channel_url": "stage", "name": "Stage"}]},
    "messages/1.json": {
        "messages": [
            sent("main", 1, "ada", "Hi @Bob", updated_at=(START + 9) * 1000,
                 mentioned_users=[bird("bob")], reactions=[{"key": "smile", "user_ids": ["bob"]}]),
            sent("main", 2, "ada", "needle", is_removed=True),
            sent("main", 3, "ada", "needle", message_survival_seconds=60),
            sent("main", 4, "bob", "reply", parent_message_id=1, data='{"order": 17}'),
            sent("main", 5, "bob", "", type="FILE",
                 file={"name": "a.png", "url": "https://example.org/a"}),
            sent("main", 7, "", "notice", type="ADMM", user=None)],
        "channel": group("main", bird("ada", state="joined", role="operator"), "bob",
                         bird("asked", state="invited"),
                         bird("muted", is_muted=True, muted_end_at=-1))},
    "messages/2.json": {"messages": [
        sent("main", 1, "ada", "needle"), sent("main", 2, "ada", "needle"),
        sent("pair", 8, "bob", "psst"), sent("stage", 9, "bob", "live"),
        sent("stray", 10, "bob", "needle")]}}


# -- Slack -----------------------------------------------------------------------------------------

SLACK: Object = {
    "users.json": [{"id": "U1", "name": "ada", "profile": {"display_name": "Ada"}}, {"id": "U2"}],
    "channels.json": [{"id": "C1", "name": "main", "created": START, "creator": "U1",
                       "members": ["U1", "U2"], "topic": {"value": "Tea"}, "is_private": True,
                       "pins": [{"id": f"{START}.1"}]}],
    "dms.json": [{"id": "D1", "created": START, "members": ["U1", "U2"]}],
    "D1/2024-03-01.json": [{"ts": f"{START}.1", "user": "U1", "text": "psst"}],
    "main/2024-03-01.json": [
        {"ts": f"{START}.1", "user": "U1", "text": "Hi <@U2>",
         "reactions": [{"name": "wave", "users": ["U2"], "count": 2}]},
        {"ts": f"{START}.2", "thread_ts": f"{START}.1", "bot_id": "B1", "username": "CI",
         "blocks": [{"type": "section", "text": {"type": "mrkdwn", "text": "built"}}],
         "attachments": [{"title": "Log", "fields": [{"title": "Tests", "value": 7}]}],
         "files": [{"id": "F1", "name": "a.png", "permalink": "https://example.org/a"}]}]}
