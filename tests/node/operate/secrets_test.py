#!/usr/bin/env python3
"""Secrets change while clients write. PARLEY_LONG adds wrong orders, and nodes that come late."""
import contextlib
import pathlib
import re
import secrets
import shutil
import tempfile
import unittest
from typing import Any

from websockets.exceptions import ConnectionClosed

from app_backend import LONG, Stream, add_key
from http_node import Node
from operating import (PARLEYCTL, Chain, ctl, data_of, history, insist, key_file, logged, request,
                       run, start_again, succeed)
from ports import free_port
from s3_stores import s3_store
from webhook_receiver import wait_for

KINDS = ("cluster", "files", "backup")
OLD, NEW = ({kind: secrets.token_hex(32) for kind in KINDS} for _ in range(2))
Keys = dict[str, str]


def write_keys(path: str, *keys: str) -> str:
    """Replaces the file by one that is read-only, as Kubernetes does."""
    fresh = pathlib.Path(key_file(pathlib.Path(path).parent))
    fresh.write_text("".join(f"{x}\n" for x in keys), encoding="utf-8")
    fresh.chmod(0o400)
    return str(fresh.replace(path))


def file_of(node: Node, kind: str) -> str:
    return node.options[node.options.index(f"--{kind}-key") + 1]


def kinds_of(node: Node) -> list[str]:
    return [x for x in KINDS if f"--{x}-key" in node.options]


def give(nodes: list[Node], *keys: Keys) -> None:
    for node in nodes:
        for kind in kinds_of(node):
            write_keys(file_of(node, kind), *(x[kind] for x in keys))


def wait_for_states(nodes: list[Node], *states: str) -> None:
    def has_them(node: Node) -> bool:
        shown = node.ctl("secrets")
        return all(tuple(x["state"] for x in shown[f"{kind}_keys"]) == states
                   for kind in kinds_of(node))
    wait_for(lambda: all(map(has_them, nodes)))


def backup_states(node: Node) -> list[str]:
    return [x["state"] for x in node.ctl("secrets")["backup_keys"]]


def ask_after_login(node: Node, token: str, *requests: Any) -> Any:
    """Returns the last answer over a socket, once no change of leaders gets in the way."""
    name, _, token = token.partition("~")

    def attempt() -> Any:
        with contextlib.suppress(ConnectionClosed), Stream(node) as stream:
            said = stream.ask("login", name=name, token=token)
            if requests and "session" in said:
                said = stream.ask_all(*requests)[-1]
            return not said.get("error", {}).get("retryable") and said
        return None
    return wait_for(attempt)


def is_refused(node: Node, token: str) -> bool:
    """A socket asks the inbox at once, while HTTP believes a login for some seconds."""
    return "error" in ask_after_login(node, token)


def service(node: Node) -> str:
    return "service~" + node.secret("service.token")


def send_once(node: Node, token: str) -> tuple[int, int]:
    """Sends the same two messages at each call, and returns their numbers."""
    first = succeed(node, "POST", "/v1/conversations/@bob/messages", {"text": "by key"}, token,
                    Idempotency_Key="once").json
    second = ask_after_login(node, token, {"send": {"to": "@bob", "counter": "1", "text": "count"}})
    return first["seq"], second["sent"]["seq"]


def deployment(node: Node) -> str:
    with Stream(node) as stream:
        return str(stream.ask("hello")["welcome"]["deployment"])


class Case(unittest.TestCase):
    def setUp(self) -> None:
        self.place = self.enterContext(tempfile.TemporaryDirectory())
        self.addresses = [f"{i}=127.0.0.1:{free_port()}" for i in range(1, 6)]
        self.s3 = self.enterContext(s3_store()).options if LONG else ()
        root = "s3://chat" if LONG else self.place
        self.bucket, self.target = f"{root}/files", f"{root}/backups"

    def key(self, kind: str, *keys: Keys) -> tuple[str, str]:
        return f"--{kind}-key", write_keys(key_file(self.place), *(x[kind] for x in keys))

    def node(self, keys: Keys, *options: str) -> Node:
        return self.enterContext(Node(*self.s3, "--files", self.bucket, *self.key("files", keys),
                                      *self.key("backup", keys), "--user-rate", "0", *options))

    def member(self, number: int, of: int, keys: Keys, *options: str) -> Node:
        return self.node(keys, "--node", str(number), "--nodes", ",".join(self.addresses[:of]),
                         *self.key("cluster", keys), *options)

    def cluster(self, size: int) -> list[Node]:
        nodes = [self.member(i + 1, size, OLD) for i in range(size)]
        for node in nodes:
            node.wait_until_ready()
        return nodes

    def load(self, node: Node) -> Chain:
        chain = Chain(node, "writer", pause=0.03)
        self.addCleanup(chain.end)
        chain.wait_for_more(10)
        return chain

    def assert_whole(self, chain: Chain, node: Node) -> None:
        self.assertEqual(chain.restored_at(node), list(range(len(chain.acknowledged))))

    def restored(self, *keys: Keys, before: str = "") -> Node:
        return Node(*self.s3, "--restore", self.target, *self.key("backup", *keys),
                    *(("--restore-before", before) if before else ()))


class InACluster(Case):
    def test_a_node_that_starts_with_a_new_key_waits_for_the_others(self) -> None:
        nodes = self.cluster(3)
        for node in nodes:
            node.kill()
        give([node], NEW, OLD)
        for _ in range(40 if LONG else 2):  # Its threads begin in any order.
            node.start()
            self.assertIn("too few nodes answer", logged(node, "keys-"))
            node.kill()

    def test_all_secrets_change_under_load_and_the_old_ones_open_nothing_new(self) -> None:
        one, two, away = nodes = self.cluster(3)
        ada, _ = one.account("ada"), one.account("bob")
        identity, old_token = deployment(one), service(one)
        sent = send_once(one, ada), send_once(one, old_token)
        short = "bob~" + succeed(one, "POST", "/v1/users/@bob/tokens", {},
                                 add_key(one, "users", "act")).json["token"]
        chain = self.load(one)
        insist(one, "backup", "create", "--cluster", self.target)
        away.kill()

        give(nodes, NEW, OLD)
        wait_for_states([one, two], "writes", "opens")
        wait_for(lambda: service(one) == service(two) != old_token)
        self.assertFalse(is_refused(two, old_token) or is_refused(two, short))
        with self.restored(NEW, OLD) as older:
            backed_up = chain.restored_at(older)
            self.assertGreaterEqual(len(backed_up), 10)
        chain.wait_for_more(5)
        insist(one, "backup", "create", "--cluster", self.target, "--keep", "2")
        give(nodes, NEW)
        wait_for_states([one, two], "writes")
        wait_for(lambda: is_refused(two, old_token))
        self.assertTrue(is_refused(two, short))

        give([away], OLD)
        away.start()
        self.assertIn("is the cluster key the same", logged(one, "frame-refused"))
        away.kill()
        give([away], NEW)
        shutil.rmtree(data_of(away) / "files")
        away.start()
        wait_for(lambda: service(away) == service(one))
        chain.wait_for_more(5)
        chain.end()
        self.assertEqual(deployment(away), identity)
        self.assertEqual((send_once(away, ada), send_once(away, service(away))), sent)
        self.assert_whole(chain, away)
        with self.assertRaisesRegex(AssertionError, "has another key") as refusal:
            self.restored(OLD)
        before = re.findall(r"a time before ([^;]+);", str(refusal.exception))[0]
        with self.restored(OLD, before=before) as older, self.restored(NEW) as newer:
            self.assertEqual(chain.restored_at(older), backed_up)
            self.assertGreater(len(chain.restored_at(newer)), len(backed_up))
            self.assertEqual(send_once(newer, service(newer)), sent[1])

    @unittest.skipUnless(LONG, "it belongs to the campaign `operating`")
    def test_files_may_change_in_any_order_and_a_later_node_needs_only_the_new_keys(self) -> None:
        nodes = self.cluster(4)
        first, last = nodes[0], nodes[-1]
        ada, bob = last.account("ada"), last.account("bob")
        identity, old_token, sent = deployment(last), service(last), send_once(last, ada)
        insist(last, "backup", "schedule", self.target, "--every", "6h", "--continuous")
        wait_for(lambda: insist(last, "backup", "list").get("shipped"))
        chain = self.load(last)
        first.kill()
        give([first], NEW)
        self.assertIn("needs the old key too", start_again(first).stderr)
        give([first], NEW, OLD)
        first.start()
        logged(first, "lacks")
        give([first], NEW)
        wait_for_states([first], "writes", "waits")
        chain.wait_for_more(10)

        reader = self.enterContext(Stream(last))
        wait_for(lambda: "session" in reader.ask("login", name="writer", token=chain.token[7:]))
        ticket = history(last, chain.token, "@writer.0")[0]["file"]["url"]
        give(nodes[1:], NEW, OLD)
        wait_for(lambda: all(backup_states(x) == ["writes", "needed"] for x in nodes))
        insist(last, "backup", "create", "--cluster")
        wait_for_states(nodes[1:], "writes", "opens")
        give(nodes, NEW)
        wait_for_states(nodes, "writes")
        chain.wait_for_more(10)
        chain.end()
        self.assertEqual(last.insist("GET", ticket).status, 401)
        with self.assertRaisesRegex(ConnectionClosed, "retry"):
            reader.frame(lambda _: False)
        wait_for(lambda: insist(last, "backup", "list")["shipped"] > chain.acknowledged[-2])
        with self.restored(NEW) as shipped:
            self.assertGreaterEqual(len(chain.restored_at(shipped)), len(chain.acknowledged) - 1)

        for node in nodes:
            node.kill()
            shutil.rmtree(data_of(node) / "files")
        for node in nodes:
            node.start()
        nodes.append(self.member(5, 5, NEW, "--join"))
        insist(first, "cluster", "join", self.addresses[4])
        wait_for(lambda: len(set(map(service, nodes))) == 1)
        self.assertTrue(is_refused(first, old_token))
        for node in first, nodes[4]:
            self.assertEqual((deployment(node), send_once(node, ada)), (identity, sent))
        self.assertEqual(len(history(first, bob, "@ada")), 2)
        self.assert_whole(chain, nodes[4])


class OnOneNode(Case):
    def verify(self, keys: list[Keys], *words: str) -> Any:
        return run(PARLEYCTL, "backup", "verify", self.target, *self.s3, *self.key("backup", *keys),
                   *words)

    def test_the_old_key_of_a_schedule_stays_until_a_backup_has_the_new_one(self) -> None:
        node = self.node(OLD)
        self.load(node)
        node.ctl("backup", "schedule", self.target, "--every", "6h", "--continuous")
        wait_for(lambda: node.ctl("backup", "list").get("shipped"))
        give([node], NEW, OLD)
        wait_for(lambda: backup_states(node) == ["writes", "needed"])
        give([node], NEW)
        for _ in range(3):
            last = node.ctl("backup", "list")["shipped"]
            wait_for(lambda x=last: node.ctl("backup", "list")["shipped"] > x)
        self.assertEqual(backup_states(node), ["writes", "needed"])

        refusal = self.verify([OLD]).stderr
        self.assertIn("both keys", refusal)
        self.assertEqual(list(pathlib.Path(self.target).glob("damaged/chain-*")), [])
        for said in self.verify([OLD], "--moment", refusal.split()[-1]), self.verify([NEW, OLD]):
            self.assertEqual(said.returncode, 0, said.stderr)
        insist(node, "backup", "create", "--cluster")
        wait_for_states([node], "writes")

    def test_pruning_goes_on_without_the_key_of_a_dropped_backup(self) -> None:
        node = self.node(OLD)
        for keys in [OLD], [NEW, OLD], [NEW]:
            give([node], *keys)
            wait_for_states([node], *("writes", "opens")[:len(keys)])
            node.ctl("backup", "create", "--cluster", self.target, "--keep", "1")
        self.assertNotIn("not pruned", ctl(node, "backup", "list").stdout)

    def test_the_keys_of_files_and_backups_change_under_load(self) -> None:
        node = self.node(OLD)
        chain = self.load(node)
        node.ctl("backup", "create", "--cluster", self.target)
        give([node], NEW, OLD)
        wait_for_states([node], "writes", "opens")
        said = self.verify([NEW, OLD])
        self.assertEqual(said.returncode, 0, said.stderr)
        chain.wait_for_more(5)
        chain.end()
        node.kill()
        give([node], NEW)
        shutil.rmtree(data_of(node) / "files")
        node.start()
        self.assert_whole(chain, node)

    @unittest.skipUnless(LONG, "it belongs to the campaign `operating`")
    def test_a_wrong_key_file_is_named_and_loses_nothing(self) -> None:
        node = self.node(OLD)
        chain = self.load(node)
        for keys, word in ((["typo"], "digits"), ([NEW["files"]], "below"),
                           ([secrets.token_hex(32) for _ in range(17)], "more")):
            write_keys(file_of(node, "files"), *keys)
            self.assertIn("keys-not-applied", logged(node, word))
            self.assertIn("--files-key is not applied", ctl(node, "status").stdout)
        chain.end()
        node.kill()
        shutil.rmtree(data_of(node) / "files")
        give([node], NEW)
        node.start()
        self.assertIn("--files-key", logged(node, "bucket-refused"))
        give([node], NEW, OLD)
        wait_for_states([node], "writes", "opens")
        self.assert_whole(chain, node)

    def test_an_earlier_service_token_works_until_it_is_ended(self) -> None:
        node = self.enterContext(Node())
        node.account("bob")
        old = service(node)
        sent = send_once(node, old)
        self.assertIn("not been renewed", ctl(node, "renew", "service-token", "--finish").stderr)
        tokens = ["service~" + node.ctl("renew", "service-token")["token"] for _ in range(8)]
        self.assertIn("too many", ctl(node, "renew", "service-token").stderr)
        wait_for(lambda: service(node) == tokens[-1])
        self.assertEqual([send_once(node, x) for x in (old, tokens[-1])], [sent] * 2)
        with Stream(node) as stream:
            stream.ask("login", name="service", token=old.partition("~")[2])
            self.assertEqual(node.ctl("renew", "service-token", "--finish")["tokens_ended"], 8)
            self.assertIn("revoked", stream.end())
        self.assertTrue(is_refused(node, old))
        self.assertEqual(request(node, "GET", "/v1/me", None, tokens[0]).status, 401)
        self.assertEqual(send_once(node, service(node)), sent)

        node.ctl("backup", "create", "--cluster", f"{self.place}/plain")
        with Node("--restore", f"{self.place}/plain", "--restore-as", "copy") as copy:
            self.assertTrue(is_refused(copy, service(node)))
            self.assertFalse(is_refused(copy, service(copy)))


if __name__ == "__main__":
    unittest.main()
