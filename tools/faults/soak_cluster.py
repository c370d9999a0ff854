"""The soak test's three nodes, with TLS, search, retention, a webhook and push notifications."""
import contextlib
import json
import os
import pathlib
import shutil
import subprocess
import sys
import time
from collections.abc import Callable
from typing import Any, TypeVar

from nodes import Node, found
from push import Provider
from reserved_ports import free_port
from webhooks import Judge, add_webhook

PATIENCE = 120  # Seconds. The test may share its cores with compilers.
CACHE_MIB = 8  # Small, so that the block cache is full long before memory is judged.
FILE_GRACE = 120  # Seconds.
MAX_QUEUE_DELAY_MS = 250  # A quarter of the default, so that a small burst is an overload.

T = TypeVar("T")


def eventually(fact: Callable[[], T | None], what: str) -> T:
    """Polls less often than nodes.wait_for, and waits longer."""
    until = time.monotonic() + PATIENCE
    while not (seen := fact()):
        if time.monotonic() > until:
            sys.exit(f"waited {PATIENCE} s for {what}")
        time.sleep(1)
    return seen


class Receiver(Judge):
    """The webhook's receiver. Not every seq of a room is a message, so it checks no order."""

    def __init__(self) -> None:
        super().__init__()
        self.events = 0
        self.losses: list[Any] = []  # A node reports the events that it deleted before delivery.
        self.last_event_at: dict[str, float] = {}

    def take(self, events: list[Any]) -> None:
        with self.lock:
            self.events += len(events)
            for event in events:
                if event["type"] == "events.lost":
                    self.losses.append(event["data"])
                    continue
                conversation = event["data"]["conversation"]
                self.heads[conversation] = max(self.heads[conversation], event["data"]["seq"])
                self.last_event_at[conversation] = time.monotonic()

    def check(self) -> None:
        if self.losses:
            sys.exit(f"the webhook got {len(self.losses)} events.lost, first {self.losses[0]}")

    def pop_idle(self, seconds: float) -> list[str]:
        """Returns each conversation once that has had no event for so long."""
        with self.lock:
            idle = [x for x, at in self.last_event_at.items() if at < time.monotonic() - seconds]
            for x in idle:
                del self.last_event_at[x]
        return idle


class Cluster:
    """It runs in a network namespace of its own, which this process enters for good."""

    def __init__(self, directory: str, cleanup: contextlib.ExitStack) -> None:
        os.unshare(os.CLONE_NEWNET)
        subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
        self.directory = directory
        self.provider, self.receiver = Provider(directory), Receiver()
        self.certificate = f"{directory}/tls.pem"  # The provider's, which the nodes use too.
        cleanup.enter_context(self.provider.up())
        self.receiver.serve()
        self.nodes = [Node(directory, x) for x in (1, 2, 3)]
        # A restart would hide a leak, so the faults that need one all hit the same node.
        self.restarted = self.nodes[-1]
        for node in self.nodes:
            cleanup.callback(node.kill)
            # All nodes have one address, so the packet filter tells them apart by their group.
            node.pinned = ["setpriv", "--regid", str(node.number), "--clear-groups"]
            node.fixed_options = ["--http-listen", f"127.0.0.1:{free_port()}"]

    def start(self, retention: int) -> None:
        key = f"{self.directory}/tls.key"
        found(self.nodes, "--tls-cert", self.certificate, "--tls-key", key,
              "--node-ca", self.certificate, "--node-cert", self.certificate,
              "--node-cert-key", key, "--push-ca", self.certificate, "--search",
              "--keep-for", f"{retention}s", "--file-grace", str(FILE_GRACE),
              "--cache", str(CACHE_MIB), "--max-queue-delay", str(MAX_QUEUE_DELAY_MS))
        self.wait_until_whole()
        eventually(self.nodes[0].sees_three_voters_everywhere, "three voters in all groups")
        add_webhook(self.nodes[0], self.receiver.port)
        self.ctl("push", "add", "ios", "--apns", key, "--key-id", "K", "--team", "T", "--topic",
                 "org.example.chat", "--url", f"https://127.0.0.1:{self.provider.port}")
        made = self.ctl("key", "add", "shop", "soak", "--scope", "act", "configure", "rooms",
                        "users")
        self.api_key.write_text(made["key"])

    @property
    def api_key(self) -> pathlib.Path:
        return pathlib.Path(self.directory, "api.key")

    def ctl(self, *words: str) -> Any:
        return json.loads(eventually(lambda: self.nodes[0].ctl("--json", *words).stdout,
                                     f"parleyctl {words[0]}"))

    def check_running(self) -> None:
        for node in self.nodes:
            if (status := node.process.poll()) is not None:
                sys.exit(f"node {node.number} has exited by itself, with status {status}")

    def wait_until_whole(self) -> None:
        """Afterwards the next fault hits only a minority, and a node that leads groups."""
        def sees_all_lead(node: Node) -> bool:
            self.check_running()
            status = node.status()
            return status is not None and status["nobody"] == 0 and {
                x["leader"] for x in status["groups"]} == {x.number for x in self.nodes}
        eventually(lambda: all(map(sees_all_lead, self.nodes)), "all nodes to lead groups")

    def remove_data(self) -> None:
        for node in self.nodes:
            shutil.rmtree(node.data)
