"""What the tests of an app's backend have in common."""
import asyncio
import base64
import contextlib
import hmac
import http.client
import itertools
import json
import os
import subprocess
import time
import unittest
import urllib.parse
from collections.abc import Callable
from typing import Any, NamedTuple, TypeVar

from websockets.exceptions import ConnectionClosed
from websockets.legacy.client import connect

import api_document
from http_node import PATIENCE, Answer, Cluster, Node
from webhook_receiver import Receiver, wait_for

T = TypeVar("T")
DERIVED_NAME = r"^u-[a-z2-7]{26}$"
SCOPES = ("send", "rooms", "users", "act", "read", "webhooks")
BACKEND = ("send", "rooms", "users", "act", "read")
LONG = "PARLEY_LONG" in os.environ  # The full sizes of campaigns instead of samples.
numbers = itertools.count(1)


def unique(word: str) -> str:
    return f"{word}{next(numbers)}"


def in_path(text: str) -> str:
    """Percent-encodes id:ID or key:KEY."""
    mark, _, rest = text.partition(":")
    return f"{mark}:{urllib.parse.quote(rest, safe='')}"


def add_key(node: Node, *scopes: str, service: str = "shop", name: str = "") -> str:
    words = [x for scope in scopes for x in ("--scope", scope)]
    return node.ctl("key", "add", service, name or unique("key"), *words)["key"]


def signed(secret: bytes, **claims: Any) -> str:
    """Returns a JSON Web Token that holds for an hour."""
    def encoded(data: bytes) -> str:
        return base64.urlsafe_b64encode(data).decode().rstrip("=")
    parts = ({"alg": "HS256", "typ": "JWT"}, {"exp": int(time.time()) + 3600, **claims})
    text = ".".join(encoded(json.dumps(x).encode()) for x in parts)
    return f"{text}.{encoded(hmac.digest(secret, text.encode(), 'sha256'))}"


class User(NamedTuple):
    """An account that an app's id has created."""

    id: str  # With its mark, and the same in a path.
    name: str
    token: str


class Stream:
    """A WebSocket that speaks JSON. It checks each frame against the OpenAPI document."""

    def __init__(self, node: Node) -> None:
        async def opening() -> Any:
            return await connect(f"ws://127.0.0.1:{node.port}/v1/stream",
                                 subprotocols=["parley.json.1"], close_timeout=0.02)
        self.loop = asyncio.new_event_loop()
        self.socket = self.loop.run_until_complete(opening())
        self.frames: list[Any] = []  # All that have come.
        self.ids = itertools.count(1)

    def __enter__(self) -> "Stream":
        return self

    def __exit__(self, *_: object) -> None:
        with contextlib.suppress(ConnectionClosed):  # The node may have been killed.
            self.loop.run_until_complete(self.socket.close())
        self.loop.close()

    def frame(self, wanted: Callable[[Any], object]) -> Any:
        """Returns the first such frame, once there is one."""
        while not (found := next(filter(wanted, self.frames), None)):
            text = self.loop.run_until_complete(asyncio.wait_for(self.socket.recv(), PATIENCE))
            came = json.loads(text)
            for frame in came if isinstance(came, list) else [came]:
                api_document.check_frame("ServerFrame", frame)
                self.frames.append(frame)
        return found

    def ask_all(self, *requests: Any) -> list[Any]:
        """Sends the requests in one message, and returns their answers without the ids."""
        frames = [{"id": next(self.ids), **x} for x in requests]
        self.loop.run_until_complete(self.socket.send(json.dumps(frames)))
        answers = [self.frame(lambda y, x=x: y.get("id") == x["id"]) for x in frames]
        return [{name: x[name] for name in x.keys() - {"id"}} for x in answers]

    def ask(self, member: str, /, **fields: Any) -> Any:
        return self.ask_all({member: fields})[0]

    def tell(self, member: str, /, **fields: Any) -> None:
        """Sends a request that has no answer."""
        self.loop.run_until_complete(self.socket.send(json.dumps({member: fields})))

    def end(self) -> str:
        """Returns the node's reason, once it has closed the connection."""
        self.loop.run_until_complete(asyncio.wait_for(self.socket.wait_closed(), PATIENCE))
        return self.socket.close_reason

    def pushed(self, text: str) -> list[Any]:
        """Returns all pushed messages, once one has this text."""
        self.frame(lambda x: x.get("message", {}).get("text") == text)
        return [x["message"] for x in self.frames if "message" in x]


class Writer:
    """An HTTP request whose chunks make a message grow."""

    def __init__(self, node: Node, token: str, to: str, query: str = "") -> None:
        self.path = f"/v1/conversations/{to}/growing{query}"
        self.connection = http.client.HTTPConnection("127.0.0.1", node.port, timeout=PATIENCE)
        self.connection.putrequest("POST", self.path)
        self.connection.putheader("Authorization", f"Bearer {token}")
        self.connection.putheader("Transfer-Encoding", "chunked")
        self.connection.endheaders()

    def __enter__(self) -> "Writer":
        return self

    def __exit__(self, *_: object) -> None:
        self.connection.close()

    def write(self, text: str) -> None:
        """An empty text ends the body."""
        self.connection.send(b"%x\r\n%s\r\n" % (len(text.encode()), text.encode()))

    def answer(self) -> Answer:
        said = self.connection.getresponse()
        result = Answer(said.status, dict(said.getheaders()), said.read())
        api_document.check_answer("POST", self.path, said.status, result.fields["Content-Type"],
                                  result.bytes)
        return result


class Requests(unittest.TestCase):
    """Requests to `node`. Paths are behind /v1/."""

    node: Node
    key: str  # An API key of the service `shop`.

    def ask(self, token: str, route: str, body: Any = None, **fields: str) -> Answer:
        method, path = route.split()
        return self.node.insist(method, f"/v1/{path}", body, token, **fields)

    def does(self, token: str, route: str, body: Any = None, status: int = 0, **fields: str) -> Any:
        said = self.ask(token, route, body, **fields)
        self.assertIn(said.status, [status] if status else range(200, 300), (route, said.bytes))
        return said.json if said.fields.get("Content-Type") == "application/json" else said.bytes

    def refused(self, code: str, token: str, route: str, body: Any = None, **fields: str) -> str:
        """Returns the text of the refusal."""
        said = self.ask(token, route, body, **fields)
        self.assertGreaterEqual(said.status, 400, (route, said.bytes))
        self.assertEqual(said.json["code"], code, (route, said.bytes))
        return said.json["title"]

    def user(self, app_id: str = "", **fields: Any) -> User:
        marked = in_path(f"id:{app_id or unique('user')}")
        if fields:
            self.does(self.key, f"PUT users/{marked}", fields)
        made = self.does(self.key, f"POST users/{marked}/sessions", {})
        return User(marked, made["name"], f"{made['name']}~{made['token']}")

    def managed_room(self, *members: User, **settings: Any) -> str:
        body = {"title": "order", "members": [x.name for x in members], **settings}
        return self.does(self.key, f"PUT rooms/key:{unique('room')}", body)["room"]

    def large_room(self, *members: User, **settings: Any) -> str:
        """A managed room with 300 further members."""
        crowd = [f"id:crowd{x}" for x in range(300)]
        for x in crowd:
            self.does(self.key, f"PUT users/{x}", {})
        room = self.managed_room(*members, **settings)
        for half in (crowd[:150], crowd[150:]):
            self.does(self.key, f"POST rooms/{room}/members", {"members": half})
        return room

    def owned_room(self, *members: User) -> str:
        """The service `shop` owns it."""
        body = {"title": "desk", "members": [x.id for x in members]}
        return self.does(self.key, "POST rooms", body)["room"]

    def room_of(self, owner: User, *members: User, **settings: Any) -> str:
        body = {"title": "club", "members": [x.name for x in members], **settings}
        return self.does(owner.token, "POST rooms", body)["room"]

    def send(self, token: str, to: str, text: str, **more: Any) -> int:
        return self.does(token, f"POST conversations/{to}/messages", {"text": text, **more})["seq"]

    def send_file(self, token: str, to: str, content: bytes) -> int:
        file = {"name": "a.bin", **self.does(token, "POST files", content)}
        return self.does(token, f"POST conversations/{to}/messages", {"file": file})["seq"]

    def history(self, token: str, conversation: str, query: str = "") -> list[Any]:
        """Returns the messages of all pages, oldest first. A page ends where a stay does."""
        route = f"GET conversations/{conversation}/messages?{query or 'limit=50'}"
        page = self.does(token, route)
        result = page["messages"]
        while "next" in page:
            page = self.does(token, f"{route}&page={page['next']}")
            result = page["messages"] + result
        return result

    def texts(self, token: str, conversation: str, query: str = "") -> list[str]:
        return [x.get("text") for x in self.history(token, conversation, query)
                if x["type"] == "message"]

    def events(self, token: str, room: str) -> list[str]:
        return [x["event_kind"] for x in self.history(token, room) if x["type"] == "event"]

    def roles(self, room: str) -> dict[str, str]:
        return {x["name"]: x["role"]
                for x in self.does(self.key, f"GET rooms/{room}/members")["members"]}

    def listed(self, token: str) -> dict[str, Any]:
        return {x["conversation"]: x
                for x in self.does(token, "GET conversations?limit=256")["conversations"]}

    def length_of_list(self, name: str) -> int:
        return self.node.ctl("inspect", "user", name)["conversations"]

    def all_of(self, token: str, path: str, member: str) -> list[Any]:
        """Returns the entries of all pages."""
        page = self.does(token, f"GET {path}")
        result = page[member]
        while "next" in page:
            page = self.does(token, f"GET {path}?page={page['next']}")
            result += page[member]
        return result

    def hook(self, *words: str) -> Receiver:
        receiver = self.enterContext(Receiver())
        made = self.node.ctl("webhook", "add", receiver.url, *words)
        receiver.secret = made["secret"]
        self.addCleanup(self.node.ctl, "webhook", "remove", str(made["id"]))
        return receiver

    def operate(self, route: str, body: Any = None) -> Any:
        """At the operator's port, until the answer is one for good."""
        method, path = route.split()
        said, = wait_for(lambda: (x := self.node.operate(method, path, body)).status != 503 and [x])
        self.assertLess(said.status, 300, (route, said.bytes))
        return said.json if said.bytes else None

    def feed(self, fields: Any) -> str:
        """Adds a feed, and returns its path."""
        number = self.operate("POST webhooks", {"pull": True, **fields})["id"]
        self.addCleanup(self.operate, f"DELETE webhooks/{number}")
        return f"feeds/{number}"

    def pull(self, feed: str, **fields: Any) -> list[Any]:
        """Returns the next batches, once there are some. Their cursors are not settled."""
        return wait_for(lambda: self.does(self.key, f"POST {feed}/pull",
                                          {"wait": 1, **fields})["batches"])

    def settle(self, feed: str, **fields: Any) -> list[str]:
        return self.does(self.key, f"POST {feed}/settle", fields)["conflicts"]

    def stream(self, token: str, login: str = "login") -> Stream:
        stream = self.enterContext(Stream(self.node))
        name, secret = token.removeprefix("parley_sk_").split("~")
        more = {"auto_ack": True} if login == "login" else {}
        self.assertIn("session", stream.ask(login, name=name, token=secret, **more))
        return stream


class App(Requests):
    """One node for all tests of a class. `key` has all scopes but `webhooks`."""

    options: tuple[str, ...] = ()

    @classmethod
    def setUpClass(cls) -> None:
        cls.node = cls.enterClassContext(Node("--search", "--user-rate", "0", *cls.options))
        cls.key = add_key(cls.node, *BACKEND)
        cls.service = f"service~{cls.node.secret('service.token')}"


class ClusterApp(Requests):
    """The same with a cluster. A test that kills a node starts it again."""

    options: tuple[str, ...] = ()
    size = 3

    @classmethod
    def setUpClass(cls) -> None:
        cls.nodes = cls.enterClassContext(Cluster(*cls.options, size=cls.size)).nodes
        cls.node = cls.nodes[0]
        cls.key = cls.add_key("shop", *BACKEND)

    @classmethod
    def at_leader(cls, command: Callable[[Node], T]) -> T:
        """Runs a command of parleyctl at the first node that is up, once the shard has a leader."""
        def attempt() -> list[T]:
            for node in cls.nodes:
                with contextlib.suppress(subprocess.CalledProcessError):
                    return [command(node)]
            return []
        return wait_for(attempt)[0]

    @classmethod
    def add_key(cls, service: str, *scopes: str, name: str = "") -> str:
        return cls.at_leader(lambda x: add_key(x, *scopes, service=service, name=name))

    def kill(self, node: Node) -> None:
        node.kill()
        self.addCleanup(node.start)

    def leader_of(self, room: str) -> Node:
        def leader(node: Node) -> list[Node]:
            node.ctl("inspect", "room", room)  # The leader serves.
            number = node.ctl("cluster", "status")["groups"][int(room[:2], 16) >> 2]["leader"]
            return self.nodes[number - 1:number]
        return wait_for(lambda: self.at_leader(leader))[0]
