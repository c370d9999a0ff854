"""What the tests of public channels and live events have in common."""
import contextlib
import json
import os
import subprocess
from typing import Any

from websockets.exceptions import ConnectionClosed

from app_backend import Stream, User, add_key, unique
from data_rights import DataRights
from dev_node import Development
from http_node import BIN, Node
from own_node import OwnNode, files_with
from tenant_backend import ALL_SCOPES, Key, random_word
from webhook_receiver import wait_for

__all__ = ["ALL_SCOPES", "Development", "Key", "OwnNode", "files_with", "random_word"]

WRITER = ("write", "reply", "react", "attach", "edit", "recall_own")
HIDDEN = ("unknown_conversation", "not_member", "forbidden")  # The manual names no code.


class Watch:
    """One room on one connection. `state` is the answer to `watch`."""

    def __init__(self, stream: Stream, room: str) -> None:
        self.stream, self.room = stream, room
        self.start = len(stream.frames)
        said = stream.ask("watch", conversation=room)
        assert "watching" in said, said
        self.state = said["watching"]

    def pushes(self, kind: str) -> list[Any]:
        """Returns those that have been read so far."""
        return [x[kind] for x in self.stream.frames[self.start:]
                if "id" not in x and x.get(kind, {}).get("conversation") == self.room]

    def wait(self, kind: str, wanted: Any = lambda _: True) -> Any:
        """Returns the first such push, once there is one."""
        earlier = {id(x) for x in self.stream.frames[:self.start]}
        return self.stream.frame(
            lambda x: "id" not in x and id(x) not in earlier
            and x.get(kind, {}).get("conversation") == self.room and wanted(x[kind]))[kind]

    def forget(self) -> None:
        self.start = len(self.stream.frames)

    def records(self) -> list[Any]:
        return [x for batch in self.pushes("watched") for x in batch["messages"]]

    def until(self, text: str) -> list[Any]:
        """Returns all records, once one has this text."""
        self.wait("watched", lambda batch: any(x.get("text") == text for x in batch["messages"]))
        return self.records()

    def texts_until(self, text: str) -> list[str]:
        return [x["text"] for x in self.until(text) if x["type"] == "message"]

    def ended(self) -> str:
        return self.wait("watch_ended")["error"]["code"]

    def all_received(self) -> str:
        """Returns every frame as text, including all that the node has sent before a ping."""
        self.stream.ask("ping")
        return json.dumps(self.stream.frames)

    def all_until_closed(self) -> str:
        """The same, once the node has closed the connection."""
        with contextlib.suppress(ConnectionClosed):
            self.stream.frame(lambda _: False)
        return json.dumps(self.stream.frames)

    def missing(self, seqs: list[int]) -> list[int]:
        """Returns the seqs that have neither arrived nor lie in a marked gap."""
        arrived, gaps = {x["seq"] for x in self.records()}, self.pushes("watch_gap")
        return [x for x in seqs
                if x not in arrived and not any(gap["from"] <= x <= gap["to"] for gap in gaps)]


class Channels(DataRights):
    """`key` has all scopes but `webhooks`, and no tenant."""

    def channel_type(self, *can: str, name: str = "", **more: Any) -> str:
        name = name or unique("stream")
        self.does(self.key, f"PUT room-types/{name}", {
            "roles": [{"name": "audience", "can": list(can)}], "watcher_role": "audience", **more})
        return name

    def channel(self, *members: User, can: tuple[str, ...] = (), key: str = "", **more: Any) -> str:
        """Creates an open room with shared history, whose watchers have these permissions."""
        kind = more.pop("type", "")
        if not kind:  # A deployment has only 32 types.
            kind = self.channel_type(*can, name="can-" + "-".join(x[:3] for x in can))
        settings = {"type": kind, "access": "open", "history": "shared", **more}
        return self.room_in(key or self.key, *members,
                            **{x: value for x, value in settings.items() if value is not None})

    def watch(self, token: str, room: str, login: str = "quiet_login") -> Watch:
        return Watch(self.stream(token, login), room)

    def watch_error(self, token: str, room: str) -> str:
        said = self.stream(token, "quiet_login").ask("watch", conversation=room)
        self.assertIn("error", said)
        return said["error"]["code"]

    def is_refused(self, token: str, route: str, body: Any = None) -> None:
        said = self.ask(token, route, body)
        self.assertIn(said.status, (403, 404), (route, said.bytes))

    def cannot_read(self, token: str, room: str) -> None:
        self.assertIn(self.watch_error(token, room), (*HIDDEN, "banned"))
        self.is_refused(token, f"GET conversations/{room}/messages")

    def viewer(self, *rooms: str, key: str = "", **more: Any) -> str:
        made = self.does(key or self.key, "POST viewer-tokens", {"rooms": list(rooms), **more},
                         status=201)
        return f"{made['name']}~{made['token']}"

    def moderator(self, key: str = "") -> User:
        return self.user_in(key or self.key, moderator=True)

    def appoint(self, room: str, user: User) -> None:
        self.does(self.key, f"PATCH rooms/{room}/members/@{user.name}", {"role": "admin"})

    def id_of(self, user: User) -> str:
        return self.does(user.token, "GET me")["user_id"]

    def let_rest(self, user: User, count: int) -> None:
        """Receives all messages, and waits until so many conversations rest on disk."""
        def has_rested() -> bool:
            if self.node.ctl("inspect", "user", user.name)["resting"] == count:
                return True
            with Stream(self.node) as phone:
                phone.ask("login", name=user.name, token=user.token.split("~")[1], auto_ack=True)
                for _ in range(3):
                    phone.ask("conversations")
            return False
        wait_for(has_rested, backs_off=True)

    def stored_rows(self) -> dict[str, int]:
        """Restarts the node, to check its store and to count the rows of each kind."""
        def store(command: str) -> Any:
            return json.loads(subprocess.run(
                [os.path.join(BIN, "parleyctl"), "--json", "store", command,
                 f"{self.node.place.name}/data"], check=False, stdout=subprocess.PIPE).stdout)
        self.node.kill()
        checked, counted = store("check"), store("stats")
        self.node.start()
        self.assertFalse(checked["wrong"], checked)
        return {kind: x["rows"] for kind, x in counted["kinds"].items()}


class SharedNode(Channels):
    """One node for all tests of a class."""

    @classmethod
    def setUpClass(cls) -> None:
        cls.node = cls.enterClassContext(Node("--search", "--sealed", "--user-rate", "0"))
        cls.key = Key(add_key(cls.node, *ALL_SCOPES))

    def setUp(self) -> None:
        self.ada, self.bob = self.user(display_name="Ada"), self.user(display_name="Bob")
