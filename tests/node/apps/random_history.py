"""Random steps of users and a backend, which can be taken at two deployments alike.

A step names users, conversations and messages by labels that a move does not change.
"""
import collections
import http.client
import random
import urllib.parse
from collections.abc import Callable
from typing import Any

from http_node import PATIENCE, Answer, Node, exchange

BACKEND = "shop"
USERS = ("id:1", "id:a,b", "id:ü/3", "dora", "emil")
SHY = "id:shy"  # Lets only contacts write, so that first messages are held back.
LEAVER = "id:leaver"  # Closes the account before the move.
FAR = 4_102_444_800_000_000  # The year 2100.
Message = dict[str, Any]


def is_moved(x: Message) -> bool:
    """Events, earlier versions, and messages that are gone or will disappear stay behind."""
    return x["type"] == "message" and "expires" not in x


def chat_of(*users: str) -> str:
    return " and ".join(sorted(users))


class Site:
    """A deployment, in which users and conversations are found by their labels."""

    def __init__(self, node: Node, key: str, users: tuple[str, ...]) -> None:
        self.node = node
        self.connection = http.client.HTTPConnection("127.0.0.1", node.port, timeout=PATIENCE)
        self.tokens = {BACKEND: key}
        self.names = {BACKEND: BACKEND}
        for user in users:
            made = self.get(BACKEND, f"users/{self.path_of(user)}/sessions", "POST", {})
            self.names[user] = made["name"]
            self.tokens[user] = f"{made['name']}~{made['token']}"

    @staticmethod
    def path_of(user: str) -> str:
        return urllib.parse.quote(user, safe=":") if ":" in user else f"@{user}"

    def ask(self, who: str, method: str, path: str, body: Any = None) -> Answer:
        return exchange(self.connection, method, f"/v1/{path}", body, self.tokens[who])

    def get(self, who: str, path: str, method: str = "GET", body: Any = None) -> Any:
        said = self.ask(who, method, path, body)
        assert said.status < 300, (path, said.bytes)
        return said.json if said.bytes else None

    def pages(self, who: str, path: str, member: str) -> list[Any]:
        """Returns the entries of all pages; none if the user is refused."""
        result: list[Any] = []
        more = ""
        while (said := self.ask(who, "GET", path + more)).status == 200:
            result += said.json[member]
            if "next" not in said.json:
                break
            more = f"&page={said.json['next']}"
        assert said.status < 500, (path, said.bytes)
        return result

    def label_of(self, name: str) -> str:
        return next((user for user, x in self.names.items() if x == name), name)

    def rooms(self) -> dict[str, str]:
        """Returns their ids by labels: a key, or else an id, which a move keeps."""
        found = {x.get("key", x["room"]): x for x in self.pages(BACKEND, "rooms?", "rooms")}
        return {label: found[label]["room"]
                for label in sorted(found, key=lambda x: found[x]["created"])}

    def chats(self) -> dict[str, str]:
        """The same for direct chats, but those with a closed account."""
        result = {}
        for chat in self.pages(BACKEND, "chats?", "rooms"):
            members = self.get(BACKEND, f"conversations/{chat['room']}/export")["members"]
            users = {self.label_of(x["user"]) for x in members} - {BACKEND}
            if not users & {LEAVER, "(deleted)"}:
                result[chat_of(*users)] = chat["room"]
        return dict(sorted(result.items()))

    def history(self, who: str, conversation: str) -> list[Message]:
        path = f"conversations/{conversation}/messages?limit=256&shared=true"
        return sorted(self.pages(who, path, "messages"), key=lambda x: x["seq"])

    def members(self, room: str, which: str = "current") -> list[Any]:
        query = "" if which == "current" else f"which={which}"
        return self.pages(BACKEND, f"rooms/{room}/members?{query}", "members")


class Steps:
    """The same seed gives the same steps at two sites that have the same state."""

    def __init__(self, site: Site, seed: object, users: tuple[str, ...]) -> None:
        self.site = site
        self.dice = random.Random(str(seed))
        self.users = users
        self.avoided: set[tuple[str, str]] = set()  # Users and direct chats that get no steps.
        self.rooms = list(site.rooms().values())
        self.log: list[str] = []  # Each request, and what came of it.
        self.reads: list[tuple[str, str, int]] = []  # Who has read a conversation up to a seq.
        self.done: collections.Counter[str] = collections.Counter()

    def chance(self, percent: int) -> bool:
        return self.dice.randrange(100) < percent

    def user(self) -> str:
        return self.dice.choice(self.users)

    def name(self) -> str:
        return self.site.names[self.user()]

    def do(self, what: str, who: str, route: str, body: Any = None) -> Any:
        """Returns the answer, or None for a refusal."""
        method, path = route.split()
        said = self.site.ask(who, method, path, body)
        assert said.status < 500, (route, said.bytes)
        self.log.append(f"{who}, {what}: {'done' if said.status < 300 else said.json['code']}")
        self.done[what] += said.status < 300
        if what == "read" and said.status < 300:
            self.reads.append((who, path.split("/")[1], body["seq"]))
        return (said.json if said.bytes else {}) if said.status < 300 else None

    def in_room(self, backend_percent: int = 40) -> tuple[str, str]:
        """Returns who acts, mostly a member, and the room."""
        room = self.dice.choice(self.rooms)
        members = sorted({self.site.label_of(x["name"]) for x in self.site.members(room)}
                         & set(self.users))
        if self.chance(backend_percent):
            return BACKEND, room
        return self.dice.choice(members) if members and self.chance(85) else self.user(), room

    def in_conversation(self) -> tuple[str, str]:
        if self.chance(75):
            return self.in_room(5)
        who, other = self.dice.sample(self.users, 2)
        if (who, chat_of(who, other)) in self.avoided:
            return self.in_room(5)
        return BACKEND if self.chance(10) else who, f"@{self.site.names[other]}"

    def at_message(self) -> tuple[str, str, Message | None]:
        """Also returns a message that who acts sees in its current version, if there is one."""
        who, to = self.in_conversation()
        seen = [x for x in self.site.history(who, to) if is_moved(x)]
        now = self.site.history(BACKEND, seen[0]["conversation"]) if seen else []
        versions = {(x["seq"], x.get("edited")) for x in now}
        seen = [x for x in seen if (x["seq"], x.get("edited")) in versions]
        return who, to, self.dice.choice(seen[-6:]) if seen else None

    # -- messages

    def file(self, who: str) -> dict[str, Any]:
        content = self.dice.randbytes(20)
        return {"name": "a.png", "type": "image/png",
                **self.site.get(who, "files", "POST", content)}

    def text(self) -> dict[str, Any]:
        text, name = f"wörd {self.dice.randrange(10**6)}", self.name()
        span = {"user": name, "offset": len(text.encode()) + 1, "length": 8}
        return self.dice.choice([
            {"text": text}, {"text": text}, {"text": text, "data": {"a": [1]}},
            {"text": f"{text} @Someone, ü", "mention_spans": [span]},
            {"text": f"@{name} {text} @{name}!" if name.startswith("u-") else text,
             "mentions": [name]}])

    def content(self, who: str) -> dict[str, Any]:
        if who == BACKEND:  # Files of a service need its own key for the import.
            return self.text()
        return self.dice.choice([
            self.text, self.text, self.text, self.text,
            lambda: {"file": self.file(who) | {"width": 4, "height": 3, "preview": "00ff"}},
            lambda: self.text() | {"attachments": [self.file(who), self.file(who)]},
            lambda: self.text() | {"forwarded": self.site.names[who], "alert": "none"},
            lambda: {"kind": "poll", "body": self.dice.randbytes(4).hex()},
            lambda: {"location": {"latitude": 1.5, "longitude": 2.5, "label": "Here"}}])()

    def send(self) -> None:
        who, to, other = self.at_message()
        body = self.content(who)
        if other and self.chance(40):
            body["thread"] = other.get("thread", other["seq"])
        elif other and self.chance(30):
            body["reply_to"] = other["seq"]
        self.do("reply" if "thread" in body else "send", who, f"POST conversations/{to}/messages",
                body)

    def change_message(self) -> None:
        who, to, x = self.at_message()
        if not x:
            return
        path, author = f"conversations/{x['conversation']}", self.site.label_of(x["sender"])
        if author not in self.site.tokens:  # A rescue has undone the deletion of this account.
            author = who
        message, reaction = f"{path}/messages/{x['seq']}", self.dice.choice("ab")
        self.do(*self.dice.choice([
            ("edit", author, f"PATCH {message}", self.text()),
            ("edit", author, f"PATCH {message}", self.text()),
            ("react", who, f"PUT {message}/reactions?reaction={reaction}"),
            ("react", who, f"PUT {message}/reactions?reaction={reaction}"),
            ("unreact", who, f"DELETE {message}/reactions?reaction={reaction}"),
            ("hide", who, f"DELETE {message}?for=me"),
            ("read", who, f"PUT {path}/read", {"seq": x["seq"]}),
            ("pin", BACKEND, f"PUT rooms/{to}/pins/{x['seq']}")]))

    # -- rooms and people

    def make_room(self) -> None:
        body = {"title": "club", "members": [self.name() for _ in range(4)],
                "access": self.dice.choice(["closed", "open", "open", "by_request"]),
                "live": self.chance(8)}
        app = body | {"tags": ["sale"], "data": {"price": 80}, "directory": "acme",
                      "sealable": self.chance(50),
                      "history": self.dice.choice(["joined", "shared"])}
        made = self.do(*self.dice.choice([
            ("room", self.user(), "POST rooms", body), ("room", self.user(), "POST rooms", body),
            ("managed room", BACKEND, "POST rooms", app | {"managed": True}),
            ("keyed room", BACKEND, f"PUT rooms/key:order-{len(self.rooms)}", app)]))
        self.rooms += [made["room"]] if made else []

    def change_room(self) -> None:
        who, room = self.in_room(60)
        name, values = self.dice.choice(list({
            "title": ["tea", "coffee"], "announcement": ["Be kind", ""],
            "access": ["closed", "open", "by_request"], "quiet": [True, False, False],
            "keep": [{"seconds": 10**7}], "inviters": ["member", "admin", "owner"],
            "slow": [3600, 0], "history": ["joined", "shared", "all"],
            "managed": [True], "data": [{"b": 2}], "tags": [["a", "b"], []],
            "sealable": [True, False], "members_mention_all": [True, False]}.items()))
        self.do(name, who, f"PATCH rooms/{room}", {name: self.dice.choice(values)})

    def change_members(self) -> None:
        who, room = self.in_room()
        path, name, user = f"rooms/{room}", self.name(), self.user()
        self.do(*self.dice.choice([
            ("add", who, f"POST {path}/members", {"members": [name]}),
            ("add", who, f"POST {path}/members", {"members": [name]}),
            ("join", user, f"PUT {path}/members/me"), ("join", user, f"PUT {path}/members/me"),
            ("leave", who, f"DELETE {path}/members/me"),
            ("claim", user, f"PATCH {path}", {"claim": True}),
            ("remove", who, f"DELETE {path}/members/@{name}"),
            ("role", who, f"PATCH {path}/members/@{name}", {"role": "admin"}),
            ("mute", who, f"PATCH {path}/members/@{name}",
             {"muted_until": self.dice.choice([FAR, "forever"])}),
            ("member data", BACKEND, f"PATCH {path}/members/@{name}", {"data": {"seat": 1}}),
            ("ban", who, f"PUT {path}/bans/@{name}", {"reason": "spam", "until": FAR}),
            ("unban", who, f"DELETE {path}/bans/@{name}")]))

    def change_user(self) -> None:
        who, other = self.dice.sample(self.users, 2)
        contact = f"POST contacts/@{self.site.names[other]}"
        fields = self.dice.choice([{"display_name": f"Nämé {self.dice.randrange(9)}"},
                                   {"avatar": "https://example.org/a.png"}, {"data": {"a": 1}},
                                   {"directory": "acme"}])
        self.do(*self.dice.choice([
            ("block", who, f"{contact}/block", {}), ("unblock", who, f"{contact}/unblock", {}),
            ("profile", BACKEND, f"PUT users/{self.site.path_of(who)}", fields)]))

    # -- only before a move

    def lose_something(self) -> None:
        """These steps depend on the clock, or make what a move leaves behind."""
        who, to, x = self.at_message()
        room = self.dice.choice(self.rooms)
        owners = [y["name"] for y in self.site.members(room) if y.get("role") == "owner"]
        options: list[tuple[Any, ...]] = [
            ("hold back", who, f"POST conversations/@{self.site.names[SHY]}/messages", self.text()),
            ("mention all", BACKEND, f"POST conversations/{room}/messages",
             {"text": "all", "mention_all": True}),
            ("disappearing", who, f"PATCH conversations/{to}/disappearing",
             {"seconds": self.dice.choice([0, 86400])}),
            ("newcomers", BACKEND, f"PATCH rooms/{room}",
             {"newcomers": self.dice.choice([0, 3600])}),
            ("confine", BACKEND, f"PUT users/{self.site.path_of(self.user())}",
             {"confined": self.chance(20)}),
            ("list", who, f"PATCH conversations/{to}", {"pinned": True}),
            *[("orphan", self.site.label_of(y), f"DELETE rooms/{room}/members/me") for y in owners]]
        if x:
            root = f"conversations/{x['conversation']}/messages/{x.get('thread', x['seq'])}"
            options += [("recall", self.site.label_of(x["sender"]) if "@" in to else BACKEND,
                         f"DELETE {root}")] * 3
        if self.chance(2):
            options = [("dissolve", BACKEND, f"DELETE rooms/{room}")]
        self.do(*self.dice.choice(options))

    def take(self, count: int, *more: Callable[[], None]) -> None:
        kinds = [*[self.send] * 4, *[self.change_message] * 3, *[self.change_members] * 3,
                 self.change_room, self.change_room, self.change_user, *more]
        for _ in range(count):
            self.dice.choice(kinds)()
