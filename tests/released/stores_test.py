#!/usr/bin/env python3
"""What a release stored opens whole: users see today what that release showed them."""
import json
import subprocess
import unittest
from typing import Any

from comparison import Comparison
from deployment import Deployment
from http_node import BIN
from own_network import enter_own_network
from readings import Client, Reading, read_all


class Case(unittest.TestCase):
    disk_format: int

    def assert_unchanged(self, now: Reading, then: Reading) -> None:
        found = list(Comparison(self.disk_format).differences(now, then))
        if found:
            self.fail("\n".join([f"{len(found)} differences", *(x[:600] for x in found[:20])]))


def start_cluster(deployment: Deployment, members: dict[str, int], peers: range,
                  *options: str) -> None:
    """`members` maps data directories to client ports. `peers` are the ports between nodes."""
    nodes = ",".join(f"{number}=127.0.0.1:{port}" for number, port in enumerate(peers, 1))
    for number, (data, port) in enumerate(members.items(), 1):
        deployment.start(data, port, "--node", str(number), "--nodes", nodes,
                         "--cluster-key", f"{deployment.folder}/key", *options)
    deployment.wait_until_ready()


class Format9(Case):
    """This release had no HTTP API, so the console client reads its stores."""

    disk_format = 9

    def test_node(self) -> None:
        deployment = self.enterContext(Deployment("format-9-node"))
        deployment.start("data", 26010, "--search")
        deployment.wait_until_ready()
        now = {user: objects(deployment, user, "list --json", "export")
               for user in ("ada", "bob", "cyd", "dora", "li.lei")}
        now["search"] = objects(deployment, "ada", "search --room reading --json 大家好",
                                "search --to bob --json typo")
        now["members"] = objects(deployment, "ada", "members --room reading --json")
        self.assert_unchanged(now, without_private_parts(deployment.seen))

        self.assertIn("from school", deployment.console("state", "ada", "contacts"))
        deployment.console("state", "bob", "save", "--to", "ada", "8", "saved.txt")
        self.assertEqual((deployment.folder / "saved.txt").read_text(), "bytes of a file\n" * 2000)

    def test_cluster_that_never_agreed_on_a_format(self) -> None:
        deployment = self.enterContext(Deployment("young-cluster"))
        start_cluster(deployment, {"1": 26051, "2": 26052}, range(26061, 26064))
        now = {user: objects(deployment, user, "export") for user in ("ada", "bob", "cyd")}
        self.assert_unchanged(now, deployment.seen)


def objects(deployment: Deployment, user: str, *commands: str) -> list[Any]:
    """Leaves out the types that later releases added to exports, such as devices."""
    types = {x.get("type") for items in deployment.seen.values() for x in items}
    lines = "".join(deployment.console("state", user, *x.split()) for x in commands).splitlines()
    return [x for x in map(json.loads, lines) if x.get("type") in types]


def without_private_parts(then: Reading) -> Reading:
    """Later releases show moderation events only to admins, and receipts only with presence."""
    def public(part: str, item: dict[str, Any]) -> dict[str, Any]:
        if item.get("event") in ("muted", "banned"):
            return {name: item[name] for name in ("conversation", "seq")}
        receipts = ("delivered", "read") if part == "members" else ()
        return {name: value for name, value in item.items() if name not in receipts}
    return {part: [public(part, item) for item in items] for part, items in then.items()}


class Format10(Case):
    disk_format = 10
    options: tuple[str, ...] = ("--search", "--token-days", "0")

    def open(self, kind: str) -> Deployment:
        return self.enterContext(Deployment(f"format-{self.disk_format}-{kind}"))

    def start_node(self, deployment: Deployment, data: str | None, *options: str) -> None:
        deployment.start(data, 26021, "--data-key", f"{deployment.folder}/key", *self.options,
                         *options)
        deployment.wait_until_ready()

    def assert_whole(self, deployment: Deployment) -> None:
        """It also accepts a message from a stored API key, and its recipient reads that."""
        self.assert_unchanged(read_all(deployment, self.disk_format), deployment.seen)
        node = deployment.nodes[0]
        settings = Client(deployment, f"service~{node.secret('service.token')}").get("/v1/settings")
        self.assertEqual(settings["registration"], "closed" if self.disk_format >= 14 else "local")
        shop = Client(deployment, deployment.kept["key"])
        shop.call("POST", "/v1/conversations/@bob/messages", {"text": "shipped"})
        bob = Client(deployment, deployment.kept["who"]["bob"])
        self.assertEqual([x["text"] for x in bob.history("@shop")], ["shipped"])

    def test_encrypted_node(self) -> None:
        deployment = self.open("node")
        self.start_node(deployment, "node1")
        self.assert_whole(deployment)

    def test_cluster(self) -> None:
        deployment = self.open("cluster")
        start_cluster(deployment, {"node1": 26021, "node2": 26022, "node3": 26023},
                      range(26031, 26034), *self.options)
        self.assert_whole(deployment)


class Format11(Format10):
    disk_format = 11
    options = (*Format10.options, "--sealed")

    def test_cluster_backup(self) -> None:
        deployment = self.open("cluster")
        self.start_node(deployment, None, "--restore", f"{deployment.folder}/backup")
        self.assert_whole(deployment)


class Format12(Format11):
    disk_format = 12


class Format13(Format12):
    disk_format = 13


class Format14(Format13):
    disk_format = 14

    def test_single_node_backup(self) -> None:
        deployment = self.open("node")
        deployment.unpack("format-14-node-backup")
        subprocess.run([f"{BIN}/parleyctl", "backup", "restore", "backup", "restored",
                        "--data-key", "key"], cwd=deployment.folder, check=True)
        self.start_node(deployment, "restored")
        self.assert_whole(deployment)


if __name__ == "__main__":
    enter_own_network()  # The stores have the ports of their nodes and of a webhook.
    unittest.main()
