"""The common fixture of the tests of annotations, polls, timers and queries."""
import base64
import time
from typing import Any

from app_backend import App, User, add_key, unique
from webhook_receiver import wait_for

PNG = b"\x89PNG\r\n\x1a\n" + bytes(range(256))
PICTURE = base64.b64encode(PNG).decode()
POLL = {"options": ["pizza", "ramen", "salad"]}


def in_seconds(seconds: float) -> int:
    return int((time.time() + seconds) * 1e6)


class Club(App):
    """Each test has a room of Ada's with Bob."""
    options = ("--sealed",)

    def setUp(self) -> None:
        self.ada, self.bob = self.user(), self.user()
        self.room = self.room_of(self.ada, self.bob)
        self.here = f"conversations/{self.room}"

    def shown(self, user: User, seq: int, conversation: str = "") -> Any:
        return next(x for x in self.history(user.token, conversation or self.room)
                    if x["seq"] == seq)

    def row(self, user: User) -> Any:
        return self.listed(user.token)[self.room]

    def room_type(self, **fields: Any) -> str:
        name = unique("type")
        self.does(add_key(self.node, "configure"), f"PUT room-types/{name}", fields)
        return name

    def restart(self) -> None:
        self.node.kill()
        self.node.start()

    def seal(self) -> None:
        key = base64.b64encode(bytes(32)).decode()
        for user in self.bob, self.ada:
            phone = self.stream(user.token)
            phone.ask("set_keys", identity=key, key=key, package=key)
        log = phone.ask("key_log", conversation=self.room)["key_log"]
        self.assertIn("done", phone.ask("commit", to=self.room, base=0, head=log["head"]))

    def erase(self, user: User) -> None:
        self.does(self.key, f"DELETE users/{user.id}")
        wait_for(lambda: self.operate("GET erasures")["state"] == "hidden")

    def pages(self, token: str, route: str, member: str, body: Any = None) -> list[Any]:
        """Returns the entries of all pages. The route has a query."""
        page = self.does(token, route, body)
        result = page[member]
        while "next" in page:
            page = self.does(token, f"{route}&page={page['next']}", body)
            result += page[member]
        return result
