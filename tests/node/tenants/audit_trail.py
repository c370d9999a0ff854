"""What the tests of the audit trail, of deactivation and of expiring keys have in common."""
import os
import pathlib
import tempfile
import urllib.parse
from typing import Any

from app_backend import add_key
from dev_node import Development, DevNode
from http_node import Node
from operating import command_for, ctl, data_of, insist, key_file, run
from tenant_backend import ALL_SCOPES, Key, Tenants

__all__ = ["Development", "DevNode", "command_for", "ctl", "data_of", "insist", "key_file", "run"]

DAY = 86400
PASSWORD = "correct horse"
JWT_SECRET = os.urandom(16).hex().encode()
BACKEND = ("backend", "shop/main")  # The actor of `Audited.key`.
OPERATOR = ("operator", "full")
NODE = ("node", "parleyd")


def summary(record: Any) -> tuple[str, tuple[str, str], str, str]:
    """Returns the action, the actor, the target and the tenant."""
    return (record["action"], (record["actor_kind"], record["actor"]), record["target"],
            record.get("tenant") or "")


class Audited(Tenants):
    """`key` has all scopes but `webhooks`, and no tenant."""

    def start_node(self, *options: str) -> None:
        self.use(Node("--user-rate", "0", *options))

    def use(self, node: Node) -> None:
        self.node = self.enterContext(node)
        self.key = Key(add_key(self.node, *ALL_SCOPES, name="main"))

    def restart(self, *more: str) -> None:
        self.node.kill()
        self.node.options += more
        self.node.start()

    def folder(self) -> str:
        return self.enterContext(tempfile.TemporaryDirectory())

    def jwt_options(self) -> tuple[str, ...]:
        path = pathlib.Path(self.folder(), "jwt.key")
        path.touch(0o600)
        path.write_bytes(JWT_SECRET)
        return "--jwt-key", str(path), "--jwt-algorithm", "HS256"

    def by_id(self, key: str, user: str) -> str:
        """Returns the target that the records of a user have once the user is deleted."""
        return f"user {self.does(key, f'GET users/{user}')['user_id']}"

    def page(self, key: str, **query: Any) -> Any:
        return self.does(key, f"GET audit-records?{urllib.parse.urlencode(query)}")

    def records(self, key: str = "", **query: Any) -> list[Any]:
        """Returns the records of all pages."""
        page = self.page(key or self.key, **query)
        result = page["records"]
        while "next" in page:
            page = self.page(key or self.key, **query | {"page": page["next"]})
            result += page["records"]
        return result

    def actions(self, key: str = "", **query: Any) -> list[str]:
        return [x["action"] for x in self.records(key, **query)]
