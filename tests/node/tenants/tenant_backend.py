"""What the tests of tenants, permissions and moderation have in common."""
import base64
import os
import urllib.parse
from typing import Any, NamedTuple

from app_backend import BACKEND, Requests, Stream, User, add_key, unique
from http_node import Answer, Node
from webhook_receiver import wait_for

BOUND_SCOPES = (*BACKEND, "import", "moderate", "audit")
ALL_SCOPES = (*BOUND_SCOPES, "configure")
PICTURE = b"\x89PNG\r\n\x1a\n"
SEQ = 4  # In each conversation of a `School`, this is a message of Bob with a file.
RESTLESS = ("last_seen", "url", "avatar_url", "unread_from")  # These fields change by themselves.


def random_word() -> str:
    """Returns 16 letters and digits that no other text has, and that compression leaves alone."""
    return base64.b32encode(os.urandom(10)).decode().lower()


class Key(str):
    """An unbound API key whose requests name a tenant, unless that is empty."""

    tenant = ""

    def at(self, tenant: str) -> "Key":
        result = Key(self)
        result.tenant = tenant
        return result


def tenant_field(token: str) -> dict[str, str]:
    tenant = getattr(token, "tenant", "")
    return {"Parley_Tenant": urllib.parse.quote(tenant, safe="")} if tenant else {}


class School(NamedTuple):
    """A tenant with one thing of each kind, or the same outside of all tenants."""

    key: Key
    word: str  # It is in all texts, titles and display names.
    ada: User  # She owns `closed` and `live`.
    bob: User
    closed: str
    open: str  # It is managed, shares its history, and has the key `room_key`.
    live: str
    direct: str
    room_key: str
    file: Any
    avatar: str  # The hash of Bob's picture.
    link: Any  # Into `closed`.


class Tenants(Requests):
    """Requests to `node`, in the tenant that their key names."""

    key: Key

    def ask(self, token: str, route: str, body: Any = None, **fields: str) -> Answer:
        return super().ask(token, route, body, **tenant_field(token), **fields)

    def log_in(self, token: str, login: str = "login") -> tuple[Stream, Any]:
        stream = self.enterContext(Stream(self.node))
        name, secret = token.removeprefix("parley_sk_").split("~")
        more = {"tenant": tenant} if (tenant := getattr(token, "tenant", "")) else {}
        return stream, stream.ask(login, name=name, token=secret, **more)

    def stream(self, token: str, login: str = "login") -> Stream:
        stream, said = self.log_in(token, login)
        self.assertIn("session", said)
        return stream

    def tenant(self) -> Key:
        return self.key.at(f"school-{random_word()}")

    def bound_key(self, tenant: str, service: str = "") -> str:
        scopes = [x for scope in BOUND_SCOPES for x in ("--scope", scope)]
        return self.node.ctl("key", "add", service or unique("office"), unique("key"),
                             "--tenant", tenant, *scopes)["key"]

    def user_in(self, key: str, app_id: str = "", **fields: Any) -> User:
        marked = f"id:{app_id or random_word()}"
        self.does(key, f"PUT users/{marked}", fields)
        return self.device_of(key, marked)

    def device_of(self, key: str, user: str) -> User:
        made = self.does(key, f"POST users/{user}/sessions", {})
        return User(user, made["name"], f"{made['name']}~{made['token']}")

    def room_in(self, key: str, *members: User, name: str = "", **settings: Any) -> str:
        body = {"title": "class", "members": [x.name for x in members], **settings}
        return self.does(key, f"PUT rooms/key:{name or unique('room')}", body)["room"]

    def room_type(self, hide_member_events: bool = False, **roles: list[str]) -> str:
        name = unique("type")
        self.set_type(name, hide_member_events, **roles)
        return name

    def set_type(self, name: str, hide_member_events: bool = False, **roles: list[str]) -> None:
        self.does(self.key, f"PUT room-types/{name}",
                  {"roles": [{"name": x, "can": can} for x, can in roles.items()],
                   "hide_member_events": hide_member_events})

    def set_words(self, key: str, action: str, *lines: str, room_type: str = "") -> None:
        query = f"?type={room_type}" if room_type else ""
        self.does(key, f"PUT words/{action}{query}", "\n".join(lines).encode(),
                  Content_Type="text/plain; charset=utf-8")

    def lacks(self, permission: str, token: str, route: str, body: Any = None) -> None:
        self.assertIn(f"'{permission}'", self.refused("forbidden", token, route, body))

    def members(self, key: str, room: str) -> dict[str, Any]:
        return {x["name"]: x for x in self.all_of(key, f"rooms/{room}/members", "members")}

    def wait_until_deleted(self, *tenants: str) -> None:
        for tenant in tenants:
            wait_for(lambda x=tenant: self.ask(self.key, f"GET tenants/{x}").status == 404)

    def school(self, key: Key, bob_is: str = "") -> School:
        """Needs a node with --sealed. `bob_is` is a name or an id, as in a path."""
        word, room_key = random_word(), f"hall-{random_word()}"
        ada, cyd, dan, eve = (self.user_in(key, display_name=f"{word} {x}") for x in "acde")
        bob = self.device_of(key, bob_is or f"id:{unique('bob')}")
        avatar = self.does(bob.token, "POST files", PICTURE + word.encode())["sha256"]
        self.does(key, f"PUT users/{bob.id}", {"data": {"a": word}, "directory": "staff"})
        self.does(bob.token, "PATCH me", {"display_name": f"{word} b", "avatar": f"file:{avatar}",
                                          "visibility": "everyone"})
        public = base64.b64encode(os.urandom(32)).decode()
        with Stream(self.node) as phone:
            phone.ask("quiet_login", name=bob.name, token=bob.token.split("~")[1])
            said = phone.ask("set_keys", identity=public, key=public, package=public)
        self.assertIn("done", said)

        closed = self.room_of(ada, bob, title=word, access="by_request")
        live = self.room_of(ada, bob, title=word, access="open", live=True)
        hall = self.room_in(key, ada, bob, name=room_key, title=word, access="open",
                            history="shared", tags=[word], data={"a": word})
        self.room_in(key, bob, title=word, access="open", directory="staff")
        file = {"name": word, **self.does(bob.token, "POST files", word.encode() * 9)}
        for to in (closed, hall, f"@{ada.name}"):
            sent = {"seq": 0}
            while sent["seq"] < SEQ:
                sent = self.does(bob.token, f"POST conversations/{to}/messages", {"file": file})
            chat = sent["conversation"]
            self.does(ada.token, f"PUT conversations/{chat}/messages/{SEQ}/reactions?reaction=x")
            seq = self.send(ada.token, chat, word, thread=SEQ, mentions=[bob.name])
            self.does(ada.token, f"PATCH conversations/{chat}/messages/{seq}", {"text": word * 2})
            self.does(ada.token, "POST reports",
                      {"conversation": chat, "seqs": [SEQ], "reason": "spam", "text": word})
        self.does(ada.token, "POST reports", {"user": bob.name, "reason": "spam", "text": word})
        self.does(ada.token, f"PUT rooms/{closed}/pins/{SEQ}")
        self.does(ada.token, f"PUT rooms/{closed}/bans/@{dan.name}", {"reason": word})
        self.does(cyd.token, f"PUT rooms/{closed}/members/me")
        self.does(eve.token, "PATCH me/privacy", {"add": "nobody"})
        self.does(ada.token, f"POST rooms/{closed}/members", {"members": [eve.name]})
        self.does(cyd.token, f"POST contacts/@{bob.name}/request", {"text": word})
        self.does(bob.token, f"POST contacts/@{dan.name}/block")
        if key.tenant:
            self.set_words(key, "refuse", f"{word}x")
        link, = self.does(ada.token, f"POST rooms/{closed}/links")["links"]
        return School(key, word, ada, bob, closed, hall, live, chat, room_key, file, avatar, link)

    def state_of(self, x: School) -> dict[str, Any]:
        """Returns all that the school's backend and users can read, by its route."""
        of_backend = ["users", "rooms", "chats", "cases?decided=true", "words/refuse"]
        of_backend = of_backend if x.key.tenant else []  # Other tests have no tenant either.
        of_backend += [f"rooms/{room}{part}" for room in (x.closed, x.open, x.live)
                       for part in ("", "/links", "/log", "/members?which=asking",
                                    "/members?which=banned", "/members?which=invited")]
        of_backend += [f"conversations/{chat}/{part}" for chat in (x.closed, x.open, x.direct)
                       for part in ("messages", "export", f"cases/{SEQ}",
                                    f"messages/{SEQ}/file")]
        of_backend += [f"users/@{x.bob.name}{part}" for part in ("", "/avatar", "/blocks")]
        of_users = ["conversations", "invitations", "contacts?which=asking", "contacts?which=asked",
                    "me/privacy", "me/reports"]
        return {f"{who} {path}": without(self.does(token, f"GET {path}"),
                                         *RESTLESS)
                for who, token, paths in (("backend", x.key, of_backend),
                                          ("ada", x.ada.token, of_users),
                                          ("bob", x.bob.token, of_users))
                for path in paths}

    def assert_state(self, x: School, before: dict[str, Any]) -> None:
        for what, now in self.state_of(x).items():
            self.assertEqual(now, before[what], what)


def without(value: Any, *names: str) -> Any:
    """Leaves these fields out, at any depth."""
    if isinstance(value, dict):
        return {name: without(x, *names) for name, x in value.items() if name not in names}
    return [without(x, *names) for x in value] if isinstance(value, list) else value


class OneNode(Tenants):
    """One node for all tests of a class. `key` has all scopes but `webhooks`, and no tenant."""

    options: tuple[str, ...] = ()

    @classmethod
    def setUpClass(cls) -> None:
        cls.node = cls.enterClassContext(
            Node("--search", "--sealed", "--user-rate", "0", *cls.options))
        cls.key = Key(add_key(cls.node, *ALL_SCOPES))
