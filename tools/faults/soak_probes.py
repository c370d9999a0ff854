"""The soak test's HTTP clients. They show that chats all over the cluster work during a fault."""
import contextlib
import http.client
import json
import secrets
import ssl
import time
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from nodes import Node
from soak_cluster import PATIENCE, Cluster, eventually

USERS = 128  # Their chats are in about 55 of the 64 shards, and so are their inboxes.
AT_ONCE = 16  # Requests.
RETRY_AFTER = 0.5  # Seconds.


class Unanswered(SystemExit):
    """A request had no success in time. It ends the test unless it is caught."""


class Probes:
    """Each user has a phone with a push token, reads nothing, and writes to the next user."""

    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self.key = cluster.api_key.read_text()
        self.tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        self.tls.load_verify_locations(cluster.certificate)
        self.heads: dict[str, int] = {}  # The last acknowledged seq of each chat.
        self.notified_before = 0
        with ThreadPoolExecutor(AT_ONCE) as pool:
            self.tokens = list(pool.map(self.add_user, range(USERS)))

    def ask(self, method: str, path: str, body: dict[str, Any] | None, token: str,
            node: Node | None = None, until: float | None = None) -> Any:
        """Retries until the node has answered with a success."""
        node, until = node or self.cluster.nodes[0], until or time.monotonic() + PATIENCE
        headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/json",
                   "Idempotency-Key": secrets.token_hex(8)}
        problem = "no time was left"
        while (left := until - time.monotonic()) > 0:
            connection = http.client.HTTPSConnection(node.clients, timeout=left, context=self.tls)
            try:
                with contextlib.closing(connection):
                    connection.request(method, f"/v1/{path}",
                                       None if body is None else json.dumps(body), headers)
                    answer = connection.getresponse()
                    text = answer.read().decode()
                if answer.status < 300:
                    return json.loads(text or "{}")
                problem = f"{answer.status} {text}"
                if answer.status not in (429, 503):
                    break
            except (OSError, http.client.HTTPException) as error:
                problem = repr(error)
            time.sleep(RETRY_AFTER)
        raise Unanswered(f"node {node.number} has not served {method} {path}: {problem}")

    def add_user(self, number: int) -> str:
        made = self.ask("POST", f"users/@probe{number}/sessions", {}, self.key)
        token = f"{made['name']}~{made['token']}"
        self.ask("PUT", "me/push", {"app": "ios", "token": f"{number:064x}"}, token)
        return token

    def write_everywhere(self, nodes: list[Node], until: float) -> None:
        """Raises unless these nodes acknowledge a message in each chat by that time."""
        def write(number: int) -> None:
            sent = self.ask("POST", f"conversations/@probe{(number + 1) % USERS}/messages",
                            {"text": "Is the blue bike still for sale?"}, self.tokens[number],
                            nodes[number % len(nodes)], until)
            self.heads[sent["conversation"]] = sent["seq"]
        self.notified_before = len(self.notified())
        with ThreadPoolExecutor(AT_ONCE) as pool:
            list(pool.map(write, range(USERS)))

    def notified(self) -> list[str]:
        """Returns the path of each request to the push provider, which names a phone."""
        with open(f"{self.cluster.provider.place}/paths", encoding="ascii") as file:
            return [x for x in file if x.endswith("\n")]

    def wait_for_events(self) -> None:
        """Exits unless the last messages reach the webhook, and each phone is notified."""
        received = self.cluster.receiver.heads
        eventually(lambda: all(received[x] >= seq for x, seq in self.heads.items()),
                   "the webhook's events")
        eventually(lambda: len(set(self.notified()[self.notified_before:])) == USERS,
                   "a push notification for each phone")

    def delete_abandoned_conversations(self, retention: float) -> None:
        """Deletes those of swarms that have ended, once the retention period is over.

        Retention would empty them too, but its sweep takes an hour for idle conversations.
        """
        idle = [x for x in self.cluster.receiver.pop_idle(retention) if x not in self.heads]
        with ThreadPoolExecutor(AT_ONCE) as pool:
            list(pool.map(lambda x: self.ask("DELETE", f"conversations/{x}", None, self.key), idle))
