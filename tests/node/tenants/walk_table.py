"""Every route and request, with the things that it can name. tenant_walk_test.py asks them all.

A placeholder stands once for a thing of another tenant, and once for one that does not exist:

    $room    each kind of room              $user     a user's name, and a service's
    $chat    also a direct chat, and @bob   $at       the same in a path, with @
    $bob     one user's name                $bob_id   the hash of that name
    $id      an app's id of a user          $key      an app's key of a room
    $file    the hash of a message's file   $picture  the hash of an avatar
    $code    the code of a link             $link     the id of that link
    $word    a word of names and titles     $device   a device
    $feed    a feed                         $tenant   the tenant

Over HTTP, $room, $chat, $user and $at are also the app's keys and ids. $own and $managed are rooms
of the asker's own tenant, $friend is a user of it, and $counter is a new number each time.
"""
import time
from typing import Any

from tenant_backend import SEQ

Sample = tuple[str, Any]  # A route or the name of a request, and the body.

BYTES = "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA="
TEXT = {"text": "hello"}
FILE = {"file": {"name": "a", "sha256": "$file", "size": 144}}
MENTION = {"text": "@you", "mentions": ["$user"]}
SPAN = {"text": "@you", "mention_spans": [{"user": "$user", "offset": 0, "length": 4}]}
ROSTER = {"title": "t", "members": [{"user": "$friend"}]}
TIME = "2024-03-01T09:00:00Z"
LATER = {"at": int(time.time() + 86400) * 10**6, **TEXT}
NO_ID = "0000000000000001"
BATCH = {"fingerprint": "1", "start": 2, "head": {"time": TIME, "title": "t"}, "last": True}
MESSAGE = f"conversations/$chat/messages/{SEQ}"


def same(route: str, *bodies: Any) -> list[Sample]:
    return [(route, x) for x in bodies]


def bare(*routes: str) -> list[Sample]:
    return [(x, None) for x in routes]


def about_members(method: str, part: str, body: Any = None) -> list[Sample]:
    return [(f"{method} rooms/$room/{part}/@$bob", body),
            (f"{method} rooms/$own/{part}/$at", body)]


def with_members(request: str, **fields: Any) -> list[Sample]:
    return same(request, {"room": "$room", "members": ["$bob"], **fields},
                {"room": "$own", "members": ["$user"], **fields})


def in_chat(request: str, **fields: Any) -> Sample:
    return request, {"conversation": "$chat", **fields}


def in_room(request: str, **fields: Any) -> Sample:
    return request, {"room": "$room", **fields}


# These take the same bodies over HTTP and over the WebSocket.
LOGINS = ({"name": "$user", "password": "correct horse"},)
NEW_ROOMS = ({"title": "t", "members": ["$user"]},)
REPORTS = ({"conversation": "$chat", "seqs": [SEQ], "reason": "spam"},
           {"conversation": "$room", "reason": "spam"}, {"user": "$user", "reason": "spam"})
IMPORTS = ({**BATCH, "key": "$key"},
           {**BATCH, "start": 1, "head": {"time": TIME}, "users": ["$friend", "$user"]},
           {**BATCH, "key": "k$counter", "members": [{"user": "$user"}]},
           {**BATCH, "key": "k$counter", "bans": [{"user": "$user"}]},
           {**BATCH, "key": "k$counter", "messages": [{"sender": "$user", "time": TIME, **TEXT}]},
           {**BATCH, "key": "k$counter", "messages": [{"sender": "$friend", "time": TIME, **FILE}]})
CONTACT_CHANGES = ("request", "withdraw", "accept", "reject", "remove", "block", "unblock",
                   "remark")

# In this order, so that a school's own backend and users can do each of them.
NAMING_ROUTES: list[Sample] = [
    *bare("GET route?user=$bob", "GET users/$at", "GET users/$at/avatar", "GET users/$at/blocks",
          "GET users/$at/online-times", "GET people?names=$user&with=data",
          "GET users/tenant:$tenant%2Fid:$id", "GET presence?names=$user",
          "GET directory/people?prefix=$word", "GET directory/people?prefix=$word&directory=staff",
          "GET directory/rooms?prefix=$word", "GET directory/rooms?prefix=$word&directory=staff",
          "GET conversations/$chat/messages?with=people", "GET rooms/$room/members?prefix=$word",
          "GET conversations/$chat/messages?shared=true", "GET conversations/$chat/threads",
          "GET conversations/$chat/export", f"GET conversations/$chat/cases/{SEQ}",
          f"GET {MESSAGE}/delivery/$at",
          f"GET {MESSAGE}/versions", f"GET {MESSAGE}/readers", f"GET {MESSAGE}/reactions",
          f"GET {MESSAGE}/file", f"POST {MESSAGE}/file/keep", f"PUT {MESSAGE}/reactions?reaction=y",
          f"DELETE {MESSAGE}/reactions?reaction=x", "POST conversations/$chat/typing",
          "GET rooms/$room", "GET rooms/$room/pins", "GET rooms/$room/members",
          "GET rooms/$room/log", "GET rooms/$room/links", f"PUT rooms/$room/pins/{SEQ}",
          f"DELETE rooms/$room/pins/{SEQ}", "GET tenants/$tenant", "GET users/$at/export",
          "GET users/$at/export/files/$file", "GET tenants/$tenant/usage"),
    ("PUT tenants/$tenant/quotas", {"max_users": 1000}),
    *same("POST sessions", *LOGINS),
    *same("POST reports", *REPORTS),
    *same("POST conversations/$chat/messages", TEXT),
    *same("POST conversations/$own/messages", MENTION, SPAN, FILE,
          {"attachments": [FILE["file"]]}, {**TEXT, "forwarded": "$bob"}),
    *[(f"POST contacts/$at/{x}", None) for x in CONTACT_CHANGES],
    ("PUT files/$file?size=144", b""),
    ("PATCH me", {"avatar": "file:$picture"}),
    ("POST messages", {"to": ["$at"], **TEXT}),
    (f"PUT {MESSAGE}/annotations/a", {"data": {}}),
    (f"PUT {MESSAGE}/vote", {"options": [0]}),
    (f"PUT {MESSAGE}/reminder", {"seconds": 86400}),
    ("POST conversations/$chat/signals", {"kind": "a"}),
    ("POST conversations/$chat/scheduled", LATER),
    ("POST search", {"text": "$word"}),
    *bare(f"DELETE {MESSAGE}/annotations/a", f"GET {MESSAGE}/votes", f"POST {MESSAGE}/end-poll",
          f"DELETE {MESSAGE}/reminder", "GET scheduled?conversation=$chat",
          f"DELETE conversations/$chat/scheduled/{NO_ID}", "GET conversations/$chat/files",
          "GET active-rooms?member=$user"),
    (f"PATCH {MESSAGE}", TEXT),
    (f"PUT conversations/$chat/threads/{SEQ}", {"following": True}),
    ("POST conversations/$chat/growing", b"hello"),
    ("POST conversations/$chat/growing/stop", {"sender_id": "$bob_id", "counter": "1"}),
    ("PATCH conversations/$chat", {"pinned": True}),
    ("PATCH conversations/$chat/disappearing", {"seconds": 86400}),
    ("PUT conversations/$chat/read", {"seq": SEQ}),
    ("POST conversations/$chat/search", {"text": "$word"}),
    (f"POST conversations/$chat/cases/{SEQ}/decision", {"decision": "erased"}),
    (f"DELETE conversations/$chat/cases/{SEQ}", None),
    *same("POST rooms", *NEW_ROOMS),
    *same("PUT rooms/key:k$counter", *NEW_ROOMS),
    ("PUT rooms/$room", {"title": "t", "announcement": "a"}),
    *same("PATCH rooms/$room", {"title": "t"}, {"claim": True}, {"managed": True}),
    ("PATCH rooms/$own", {"owner": "$user"}),
    ("POST rooms/$room/members", {"members": ["$friend"]}),
    ("POST rooms/$own/members", {"members": ["$user"]}),
    *about_members("DELETE", "live-messages"),
    ("POST viewer-tokens", {"rooms": ["$room"]}),
    *about_members("PATCH", "members", {"role": "admin"}),
    *about_members("PUT", "requests"), *about_members("DELETE", "requests"),
    *about_members("DELETE", "members"),
    *about_members("PUT", "bans", {"wipe": 600}), *about_members("DELETE", "bans"),
    ("POST rooms/$room/links", {}),
    *same("POST rooms/$room/enter", {"code": "$code", "look": True}, {"code": "$code"}),
    ("POST rooms/$own/enter", {"code": "$code"}),
    ("PUT rooms/$room", {**ROSTER, "exact_members": True}),
    *same("PUT rooms/$managed", {"members": ["$user"]},
          {"members": [{"user": "$user"}], "exact_members": True}),
    ("POST rooms/$room/outsiders", {"outsiders": ["$friend"]}),
    ("POST rooms/$own/outsiders", {"outsiders": ["$user"]}),
    *same("POST imports", *IMPORTS),
    ("POST feeds/$feed/pull", {}),
    ("POST feeds/$feed/settle", {"done": []}),
    ("POST users/$at/sessions", {}),
    ("POST users/$at/tokens", {}),
    ("PUT users/$at", {"display_name": "changed"}),
    *bare("POST users/$at/deactivate", "POST users/$at/reactivate"),
    ("PUT tenants/$tenant/deletion", {"after_days": 30}),
    *bare("DELETE tenants/$tenant/deletion"),
    ("POST notices/confirm", {"notices": [
        {"time": 1, "user_id": "$bob_id", "conversation": "$chat", "seq": SEQ}]}),
    *bare("DELETE rooms/$room/links/$link", "DELETE rooms/$own/links/$link",
          f"DELETE {MESSAGE}?for=me", f"DELETE {MESSAGE}", "PUT rooms/$room/members/me",
          "DELETE rooms/$room/members/me", "DELETE rooms/$room", "DELETE devices/$device",
          "DELETE conversations/$chat", "GET conversations/$chat/deletion",
          "POST conversations/$chat/erasure", "DELETE users/$at", "GET users/$at/deletion",
          "POST users/$at/erasure", "GET users/$at/erasure", "DELETE tenants/$tenant",
          "GET tenants/$tenant/deletion", "POST tenants/$tenant/erasure"),
    ("PUT tenants/$tenant", {"suspended": True}),
]

NAMING_REQUESTS: list[Sample] = [
    *same("login", *LOGINS), *same("quiet_login", *LOGINS),
    ("hello", {"version": 1, "user": "$user"}),
    ("prove", {"name": "$user", "token_name": "1", "challenge": "00" * 32}),
    *same("resolve", {"text": "id:$id"}, {"text": "key:$key"}, {"text": "tenant:$tenant/id:$id"}),
    *[(x, {"name": "$user"}) for x in ("profile", "online_times", "blocks", "act_for")],
    ("get_avatar", {"name": "$user", "sha256": "$picture"}),
    ("get_avatar", {"name": "$friend", "sha256": "$picture"}),
    ("people", {"names": ["$user"], "with": ["data"]}),
    *same("ask_presence", {"names": ["$user"]}, {"names": ["$user"], "wish": "watch"}),
    *same("keys", {"names": ["$user"], "packages": True},
          {"names": ["$bob"], "conversation": "$chat"},
          {"names": ["$user"], "conversation": "$own"}),
    *[(x, {"prefix": "$word", **more}) for x in ("find_people", "find_rooms")
      for more in ({}, {"directory": "staff"})],
    *[in_chat(x) for x in ("history", "typing", "export_page", "key_log", "threads", "watch",
                           "unwatch")],
    ("issue_viewer_token", {"rooms": ["$room"]}), *with_members("clear_live"),
    *[in_chat(x, seq=SEQ) for x in ("read", "versions", "get_file", "keep_file", "readers",
                                    "reactions", "get_case")],
    *[in_room(x) for x in ("members", "get_room", "room_log", "links")],
    *[in_chat(x, sender_id="$bob_id", counter="1") for x in ("growing", "stop_growing")],
    ("get_tenant", {"tenant": "$tenant"}),
    ("ack", {"cursors": [{"conversation": "$chat", "seq": SEQ}]}),
    *same("report", *REPORTS),
    *same("send", {"to": "$chat", **TEXT}, *({"to": "$own", **x} for x in (MENTION, SPAN, FILE))),
    ("grow", {"to": "$chat", "counter": "$counter", "step": "end", **TEXT}),
    *[("change_contact", {"name": "$user", "change": x}) for x in CONTACT_CHANGES],
    ("put_file", {"sha256": "$file", "size": 144}),
    ("set_profile", {"avatar": "file:$picture"}),
    in_chat("search", text="$word"),
    in_chat("annotate", seq=SEQ, annotation="a", data={}), in_chat("vote", seq=SEQ, options=[0]),
    in_chat("end_poll", seq=SEQ), in_chat("remind", seq=SEQ, seconds=86400),
    in_chat("signal", kind="a"), in_chat("files"), ("schedule", {"to": "$chat", **LATER}),
    in_chat("list_scheduled"), in_chat("unschedule", scheduled=NO_ID),
    ("search_all", {"text": "$word"}), ("query_rooms", {"member": "$user"}),
    in_chat("delivery", seq=SEQ, name="$user"), in_chat("delivery", seq=SEQ, name="$friend"),
    in_chat("change_conversation", pinned=True),
    in_chat("change_thread", root=SEQ, following=True),
    in_chat("revise", target=SEQ, change="react", reaction="y"),
    in_chat("revise", target=SEQ, change="edit", **TEXT),
    in_room("pin", seq=SEQ, pinned=True),
    ("set_disappearing", {"to": "$chat", "seconds": 86400}),
    ("commit", {"to": "$chat", "base": 0, "head": 0}),
    in_chat("decide_case", seq=SEQ, decision="erased"), in_chat("delete_case", seq=SEQ),
    *same("create_room", *NEW_ROOMS, {"title": "t", "key": "$key"}),
    in_room("change_room", title="t"),
    ("change_room", {"room": "$own", "owner": "$user"}),
    *with_members("invite"), *with_members("change_members", role="admin"), *with_members("kick"),
    *with_members("change_members", change="ban"), *with_members("expel", wipe=600),
    in_room("enter", code="$code", look=True), in_room("enter", code="$code"),
    in_room("links", change="revoke", link="$link"),
    in_room("set_roster", **ROSTER),
    ("set_roster", {"room": "$managed", "title": "t", "members": [{"user": "$user"}]}),
    in_room("add_outsiders", outsiders=["$friend"]),
    ("add_outsiders", {"room": "$own", "outsiders": ["$user"]}),
    *same("import_batch", *IMPORTS),
    ("pull", {"feed": "$feed"}),
    ("settle", {"feed": "$feed", "cursor": "00"}),
    *[(x, who) for x in ("import_account", "issue_token") for who in ({"name": "$user"},
                                                                      {"id": "$id"})],
    ("put_user", {"name": "$user", "display_name": "changed", "changes": {"display_name": True}}),
    ("confirm_notices", {"notices": [
        {"time": 1, "user_id": "$bob_id", "conversation": "$chat", "seq": SEQ}]}),
    ("deactivate_user", {"name": "$user"}), ("reactivate_user", {"name": "$user"}),
    ("schedule_tenant_deletion", {"tenant": "$tenant", "after_days": 30}),
    ("cancel_tenant_deletion", {"tenant": "$tenant"}),
    in_chat("hide", seqs=[SEQ]),
    in_chat("revise", target=SEQ, change="recall"),
    in_room("join"), in_room("leave"), in_room("change_room", dissolve=True),
    ("revoke", {"devices": ["$device"]}),
    in_chat("delete_conversation"), in_chat("get_conversation_deletion"),
    in_chat("erase_conversation"),
    *[(x, {"name": "$user"})
      for x in ("export_user", "close_account", "get_user_deletion", "erase_user", "get_erasure")],
    ("usage", {"tenant": "$tenant"}), ("put_quotas", {"tenant": "$tenant", "max_users": 1000}),
    *[(x, {"tenant": "$tenant"}) for x in ("delete_tenant", "get_tenant_deletion", "erase_tenant")],
    ("put_tenant", {"tenant": "$tenant", "suspended": True}),
]

# These begin or show work that continues after the answer. Each has the route or request of its
# receipt, which takes the same body.
RECEIPTS = {
    **{x.format(subject): f"GET {subject}/deletion"
       for subject in ("conversations/$chat", "users/$at", "tenants/$tenant")
       for x in ("DELETE {}", "POST {}/erasure", "GET {}/deletion")},
    "GET users/$at/erasure": "GET users/$at/erasure",
    **{x: requests[-1] for requests in (
        ("delete_conversation", "erase_conversation", "get_conversation_deletion"),
        ("close_account", "erase_user", "get_user_deletion"), ("get_erasure",),
        ("delete_tenant", "erase_tenant", "get_tenant_deletion")) for x in requests}}

# Whether these answer "done" or "it continues" depends on the time that the deletion takes.
ANSWER_WHEN_DONE = {"DELETE conversations/$chat", "delete_conversation"}

# These name nothing that can belong to another tenant. Paths without /v1 begin with a slash.
NAMELESS_ROUTES: list[Sample] = [
    *bare(*(f"GET {x}" for x in (
        "/", "/parley-worker.js", "/parley.webmanifest", "/parley-icon.png", "/parley-1.js",
        "/parley-sealed.js", "/client.capnp", "/healthz", "/readyz", "/docs/api", "limits",
        "openapi.json", "me",
        "devices", "me/online-times", "me/push", "me/privacy", "invitations", "me/reports",
        "contacts", "conversations?with=people", "conversations/$own/messages?with=people,data",
        "users", "rooms", "chats", "notices", "tenants", "rights", "words/refuse", "threads",
        "directory/open-rooms", "directory/open-rooms?directory=staff",
        "audit-records", "cases?decided=true&with=people", "settings", "settings/words/refuse"))),
    ("POST users", {"name": "new$counter", "password": "correct horse"}),
    ("PUT me/push", {"app": "ios", "token": "0a1b"}),
    ("DELETE me/push", None),
    ("POST read", None),
    ("PUT me/quiet-hours", {}),
    ("PATCH me/privacy", {"mention": "everybody"}),
    ("POST files", b"some bytes"),
    ("PUT files", b"some bytes"),
    ("POST broadcasts", TEXT),
    ("PUT words/refuse", b"nonsense"),
    ("PUT settings", {}),
    ("PUT settings/words/refuse", b""),
    ("PUT room-types/walk", {}),
    ("DELETE room-types/walk", None),
    ("PUT rights-profiles/walk", {}),
    ("DELETE rights-profiles/walk", None),
    ("PUT me/password", {"old": "correct horse", "new": "battery staple"}),
    *bare("DELETE devices?others=true", "DELETE sessions/current", "DELETE me"),
]

NAMELESS_REQUESTS: list[Sample] = [
    *[(x, {}) for x in ("ping", "pong", "conversations", "contacts", "devices", "notices",
                        "accounts", "rooms", "chats", "privacy", "invitations", "reports", "push",
                        "set_quiet_hours", "tenants", "rights", "cases", "unread_threads",
                        "read_all", "audit_records", "browse_rooms", "settings", "put_settings")],
    ("browse_rooms", {"directory": "staff"}),
    ("register", {"name": "new$counter", "password": "correct horse"}),
    ("set_presence", {"state": "active"}),
    ("set_privacy", {"mention": "everybody"}),
    ("set_keys", {"identity": BYTES, "key": BYTES, "package": BYTES}),
    ("set_push", {}),
    ("vault", {"slot": "marks"}),
    ("broadcast", TEXT),
    ("words", {"action": "refuse"}),
    ("put_words", {"action": "refuse", "lines": "nonsense"}),
    ("app_words", {"action": "refuse"}),
    ("put_app_words", {"action": "refuse", "lines": ""}),
    ("put_room_type", {"type": "walk"}),
    ("delete_room_type", {"type": "walk"}),
    ("put_profile", {"profile": "walk"}),
    ("delete_profile", {"profile": "walk"}),
    ("change_password", {"old": "correct horse", "new": "battery staple"}),
    ("logout", {}),
]

# These concern all tenants, so an unbound key may see a difference. No other asker may.
OF_ALL_TENANTS = {"putTenant", "getTenant", "deleteTenant", "pullFeed", "settleFeed", "listNotices",
                  "confirmNotices", "put_tenant", "get_tenant", "delete_tenant", "pull", "settle",
                  "notices", "confirm_notices", "getUsage", "putQuotas", "usage", "put_quotas",
                  "eraseTenant", "getTenantDeletion", "erase_tenant", "get_tenant_deletion",
                  "scheduleTenantDeletion", "cancelTenantDeletion", "schedule_tenant_deletion",
                  "cancel_tenant_deletion", "listAuditRecords", "audit_records"}

# These answer a school's own backend and users alike, whether the thing exists or not.
ALWAYS_ALIKE = {"findNodes", "logIn", "changeOwnProfile", "settleFeed", "confirmNotices",
                "revokeDevice", "hello", "login", "quiet_login", "prove", "ack",
                "set_profile", "settle", "confirm_notices", "revoke", "unwatch",
                "issueViewerToken", "issue_viewer_token"}
