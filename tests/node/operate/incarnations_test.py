#!/usr/bin/env python3
"""A restored deployment is a copy, takes over, or has not said which. None harms another.

The bucket is a directory, and with PARLEY_LONG it is in S3.
"""
import hashlib
import hmac
import os
import pathlib
import shutil
import tempfile
import time
import unittest

from app_backend import Stream, add_key
from http_node import PARLEYD, Cluster, Node
from operating import (PARLEYCTL, ctl, data_of, download, history, insist, key_file, logged, metric,
                       request, run, send, send_file, start_again, succeed, upload)
from ports import free_port
from s3_stores import s3_store
from webhook_receiver import Receiver, wait_for

LONG = "PARLEY_LONG" in os.environ
SWEEPS_SOON = ("--file-grace", "4", "--file-cache", "0")


def role_of(node):
    return insist(node, "backup", "list")["incarnation"]["role"]


def texts(node, token, conversation):
    return [x.get("text") for x in history(node, token, conversation)]


class Case(unittest.TestCase):
    def setUp(self):
        self.place = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.target = str(self.place / "backups")

    def node(self, *options):
        return self.enterContext(Node(*options))

    def back_up(self, node, *words):
        return insist(node, "backup", "create", "--cluster", *(words or [self.target]))

    def assert_fails(self, said, why):
        self.assertEqual(said.returncode, 1, said.stdout)
        self.assertIn(why, said.stderr)

    def refusal_at_start(self, *options):
        with tempfile.TemporaryDirectory() as data:
            return run(PARLEYD, "--data-dir", data, *options)


class OneBucket(Case):
    def setUp(self):
        super().setUp()
        self.s3 = self.enterContext(s3_store()) if LONG else None
        self.bucket, self.reach = ("s3://chat", self.s3.options) if LONG else (self.place, ())
        self.keys = (*self.reach, "--files-key", key_file(self.place), *SWEEPS_SOON)
        self.sent = {}  # By deployment: the contents of its files by their seq.

    def options(self, prefix):
        return (*self.keys, "--files", f"{self.bucket}/{prefix}-files")

    def backups_of(self, name):
        return f"{self.bucket}/{name}-backups"

    def objects(self, prefix):
        names = self.s3.names(f"{prefix}-files/") if LONG else (
            str(x.relative_to(self.place)) for x in self.place.glob(f"{prefix}-files/*/*"))
        return {x for x in names if x.endswith(".0.1")}

    def work(self, name, node, prefix=None):
        """Sends a file, waits until a sweep has removed another one, and makes a backup."""
        prefix = prefix or name
        content = f"{name} {len(self.sent[name])}".encode()
        self.sent[name][send_file(node, self.ada, "@bob", content)] = content
        before = self.objects(prefix)
        upload(node, self.ada, b"no message names " + content)
        unnamed = self.objects(prefix) - before
        self.assertTrue(unnamed)
        wait_for(lambda: not unnamed & self.objects(prefix))
        self.back_up(node, self.backups_of(prefix), "--keep", "1")

    def start_original(self):
        original = self.node(*self.options("live"))
        self.ada, self.bob = original.account("ada"), original.account("bob")
        self.sent["live"] = {}
        self.work("live", original)
        return original

    def assert_whole(self, name, node):
        found = {x["seq"]: download(node, self.bob, "@ada", x["seq"])
                 for x in history(node, self.bob, "@ada")}
        self.assertEqual(found, self.sent[name])

    def test_an_original_two_copies_and_a_successor_each_keep_their_messages_and_files(self):
        restore = ("--restore", self.backups_of("live"))
        original = self.start_original()

        self.assert_fails(self.refusal_at_start(*self.options("live"), *restore, "--restore-as",
                                                "copy"), "an empty prefix of its own")
        self.assert_fails(self.refusal_at_start(*self.keys, "--files", self.backups_of("live"),
                                                *restore, "--restore-as", "copy"), "is not empty")
        staging = self.enterContext(Cluster(*self.options("staging"), *restore, "--restore-as",
                                            "copy")).nodes[0]
        trial = self.node(*self.options("trial"), *restore, "--restore-as", "copy")
        running = {"live": original, "staging": staging, "trial": trial}
        self.sent |= {x: dict(self.sent["live"]) for x in ("staging", "trial")}
        for name, node in running.items():
            self.work(name, node)
        self.assert_fails(ctl(staging, "backup", "create", "--cluster", self.backups_of("live")),
                          "give this copy a target of its own")
        self.assert_fails(ctl(original, "backup", "create", "--cluster", self.backups_of("trial")),
                          "which is a copy")
        self.assert_fails(ctl(trial, "backup", "create", "--cluster", self.options("live")[-1]),
                          "has users' files")
        for choice in (), ("--restore-as", "takeover"):
            self.assert_fails(self.refusal_at_start(*self.options("live"), "--restore",
                                                    self.backups_of("trial"), *choice),
                              "a copy made this backup")
        for node in staging, trial:
            erased = ctl(node, "erase", "file", hashlib.sha256(b"live 1").hexdigest(), "--yes")
            self.assertEqual(erased.returncode, 0, erased.stderr)
        for name, node in running.items():
            self.assert_whole(name, node)

        successor = self.enterContext(Cluster(*self.options("live"), *restore, "--restore-as",
                                              "takeover")).nodes[0]
        wait_for(lambda: original.process.poll() == 1)
        wait_for(lambda: role_of(successor) == "successor")
        self.work("live", successor)
        self.assert_fails(start_again(original), "has taken over from the original")
        for name, node in (running | {"live": successor}).items():
            self.assert_whole(name, node)
            with Node(*self.reach, "--restore", self.backups_of(name), "--restore-as",
                      "copy") as restored:
                self.assert_whole(name, restored)

    def test_a_takeover_does_not_complain_of_the_owner_that_it_replaces(self):
        original = self.start_original()
        original.kill()
        successor = self.node(*self.options("live"), "--restore", self.backups_of("live"),
                              "--restore-as", "takeover")
        self.work("live", successor)
        self.assertFalse(successor.operate("GET", "log?containing=OWNER").json.get("lines"))

    def test_a_restore_that_says_neither_owns_the_bucket_but_spares_later_files(self):
        original = self.start_original()
        self.sent["restored"] = dict(self.sent["live"])
        self.sent["live"][send_file(original, self.ada, "@bob", b"later")] = b"later"
        original.kill()
        if LONG:
            self.s3.call("DELETE", "/chat/live-files/OWNER")
        else:
            (self.place / "live-files/OWNER").unlink()
        restored = self.node(*self.options("live"), "--restore", self.backups_of("live"))
        self.work("restored", restored, "live")
        said = ctl(restored, "erase", "file", hashlib.sha256(b"later").hexdigest(), "--yes")
        self.assertIn("keeps the objects of another incarnation", said.stdout, said.stderr)
        original.start()
        self.assert_whole("live", original)
        self.assert_whole("restored", restored)


class Choices(Case):
    def setUp(self):
        super().setUp()
        self.original = self.node()
        self.ada, self.bob = self.original.account("ada"), self.original.account("bob")

    def add_hooks(self):
        self.events, self.hook = (self.enterContext(Receiver()) for _ in range(2))
        self.hook.answer = lambda _: (200, {"allow": True})
        self.events.secret = self.original.ctl("webhook", "add", self.events.url)["secret"]
        self.hook.secret = self.original.ctl("webhook", "add", self.hook.url, "--before-send",
                                             "--fail", "closed", "--within", "5000")["secret"]

    def test_a_copy_has_no_hook_no_schedule_and_no_token_of_its_original(self):
        self.add_hooks()
        self.original.ctl("webhook", "add", "--pull")
        self.original.ctl("backup", "schedule", self.target, "--every", "1h")
        wait_for(lambda: self.original.ctl("backup", "list")["backups"])
        one_node = self.place / "of-one-node"
        self.original.ctl("backup", "create", str(one_node))
        from_cluster_backup = self.node("--restore", self.target, "--restore-as", "copy")
        from_node_backup = self.node()
        from_node_backup.kill()
        shutil.rmtree(data_of(from_node_backup))
        said = run(PARLEYCTL, "backup", "restore", one_node, data_of(from_node_backup),
                   "--as", "copy")
        self.assertEqual((said.returncode, said.stderr), (0, ""))
        from_node_backup.start()
        for copy in from_cluster_backup, from_node_backup:
            send(copy, self.ada, "@bob", text="on the copy")
            self.assertEqual([x["pull"] for x in copy.ctl("webhook", "list")["webhooks"]], [True])
            self.assertFalse(copy.ctl("backup", "list")["scheduled"])
            self.assertEqual((role_of(copy), metric(copy, "parley_restore_undecided")), ("copy", 0))
            self.assertNotEqual(copy.secret("admin.key"), self.original.secret("admin.key"))
            for node, other in (copy, self.original), (self.original, copy):
                statuses = [request(x, "GET", "/v1/me", None,
                                    "service~" + node.secret("service.token")).status
                            for x in (node, other)]
                self.assertEqual(statuses, [200, 401])
            self.assert_fails(ctl(copy, "backup", "take-over", "--yes"), "a copy cannot take over")
            self.assert_fails(ctl(copy, "backup", "create", one_node), "a target of its own")
        self.assertEqual(self.hook.bodies, [])

    def test_a_restore_says_how_to_choose_until_one_step_takes_over_and_resumes_all(self):
        self.add_hooks()
        send(self.original, self.ada, "@bob", text="before")
        self.events.texts_up_to("before")
        self.original.ctl("backup", "schedule", self.target, "--every", "1h")
        wait_for(lambda: self.original.ctl("backup", "list")["backups"])
        self.assert_fails(ctl(self.original, "backup", "take-over", "--yes"),
                          "this is the original")

        restored = self.node("--restore", self.target)
        self.assertIn("backup take-over", logged(restored, "restore-undecided"))
        self.assertIn("--restore-as copy", ctl(restored, "status").stdout)
        self.assertEqual(metric(restored, "parley_restore_undecided"), 1)
        send(restored, self.ada, "@bob", text="after")
        self.assert_fails(ctl(restored, "backup", "take-over"), "nothing was done")
        self.assertEqual(restored.ctl("backup", "take-over", "--yes")["role"], "successor")
        self.assertEqual(metric(restored, "parley_restore_undecided"), 0)
        self.assertTrue(restored.ctl("backup", "list")["scheduled"])
        wait_for(lambda: self.original.process.poll() == 1)

        restored.ctl("webhook", "replay", "1", "--since", "1h")
        self.events.texts_up_to("after")
        wait_for(lambda: self.events.texts_up_to("after").count("before") >= 2)
        ids = {x["id"] for x in self.events.events if x["data"].get("text") == "before"}
        self.assertEqual(len(ids), 1)

    def test_a_founder_that_comes_after_the_first_backup_of_its_cluster_joins_it(self):
        send(self.original, self.ada, "@bob", text="before")
        self.original.ctl("backup", "schedule", self.target, "--every", "1h", "--keep", "1")
        wait_for(lambda: self.original.ctl("backup", "list")["backups"])
        self.original.kill()
        founders = ",".join(f"{i}=127.0.0.1:{free_port()}" for i in (1, 2, 3))
        options = ("--nodes", founders, "--cluster-key", key_file(self.place),
                   "--restore", self.target, "--restore-as", "takeover")
        early = [self.node("--node", number, *options) for number in "12"]
        wait_for(lambda: len(list(self.place.glob("backups/backups/*Z"))) == 2)
        late = self.node("--node", "3", *options)
        send(late, self.ada, "@bob", text="after")
        self.assertEqual(texts(early[0], self.bob, "@ada"), ["before", "after"])
        self.assertEqual(len(list(self.place.glob("backups/fenced/*"))), 1)

    def test_short_tokens_and_tickets_hold_only_in_their_own_incarnation(self):
        key = add_key(self.original, "users", "act")
        seq = send_file(self.original, self.ada, "@bob", b"a secret")

        def credentials(node):
            made = succeed(node, "POST", "/v1/users/@bob/tokens", {}, key).json
            short = f"bob~{made['token']}"
            return short, [history(node, x, "@ada")[0]["file"]["url"] for x in (short, self.bob)]
        credentials(self.original)
        self.back_up(self.original)
        restored = self.node("--restore", self.target)
        for issuer, other in (self.original, restored), (restored, self.original):
            short, urls = credentials(issuer)
            for node, status in (issuer, 200), (other, 401):
                self.assertEqual([request(node, "GET", "/v1/me", None, short).status]
                                 + [request(node, "GET", x).status for x in urls], [status] * 3)

        # A backup has the hash of each token, from which releases derived the key of tickets.
        with Stream(self.original) as stream:
            device = stream.ask("login", name="bob", token=self.bob[4:])["session"]["device"]
        stored = hashlib.blake2b(bytes.fromhex(self.bob[4:]), digest_size=32).digest()
        derived = hashlib.blake2b(b"tickets", key=stored, digest_size=32).digest()
        chat = history(self.original, self.bob, "@ada")[0]["conversation"]
        until = int(time.time()) + 600
        proof = hmac.digest(derived, f"{chat}/{seq}/{until}".encode(), "sha256")[:16].hex()
        forged = f"/v1/conversations/{chat}/messages/{seq}/file?ticket=bob~{device}~{until}~{proof}"
        self.assertEqual(request(self.original, "GET", forged).status, 401)

    def test_welcome_names_the_incarnation_and_an_earlier_one_resumes_nothing(self):
        def welcome(node):
            with Stream(node) as stream:
                return stream.ask("hello")["welcome"]
        send(self.original, self.ada, "@bob", text="kept")
        self.back_up(self.original)
        before = welcome(self.original)
        restored = self.node("--restore", self.target)
        after = welcome(restored)
        self.assertEqual(before["deployment"], after["deployment"])
        self.assertEqual(len({x["incarnation"] for x in
                              (before, after, welcome(self.node("--restore", self.target)))}), 3)
        send(restored, self.ada, "@bob", text="has a used number")
        chat = history(restored, self.bob, "@ada")[0]["conversation"]
        with Stream(restored) as stream:
            stream.ask("login", name="bob", token=self.bob[4:], incarnation=before["incarnation"],
                       resume=[{"conversation": chat, "seq": 2}])
            stream.pushed("has a used number")
        restored.kill()
        restored.start()
        self.assertEqual(welcome(restored)["incarnation"], after["incarnation"])

    def test_a_repeated_send_gets_its_first_answer_after_restores_and_after_growing(self):
        key = add_key(self.original, "users", "act")

        def pay(node):
            return succeed(node, "POST", "/v1/conversations/@bob/messages", {"text": "paid"},
                           self.ada, Idempotency_Key="order-17").json["seq"]
        first = pay(self.original)
        issued = succeed(self.original, "POST", "/v1/users/@bob/tokens", {}, key).json
        self.back_up(self.original)
        with Cluster("--restore", self.target) as restored:
            self.assertEqual([pay(x) for x in restored.nodes], [first] * 3)
            self.back_up(restored.nodes[0], str(self.place / "second"))
        self.assertEqual(pay(self.node("--restore", str(self.place / "second"))), first)

        one, two = (f"{i}=127.0.0.1:{free_port()}" for i in (1, 2))
        cluster_key = ("--cluster-key", key_file(self.place))
        self.original.kill()
        self.original.options += ("--node", "1", "--nodes", one, *cluster_key)
        self.original.start()
        joined = self.node("--node", "2", "--nodes", f"{one},{two}", "--join", *cluster_key)
        self.assertEqual(request(joined, "GET", "/v1/me", None, self.ada).json["code"], "retry")
        self.assertEqual(request(joined, "GET", "/healthz").status, 200)
        insist(self.original, "cluster", "join", two)
        self.assertEqual([pay(self.original), pay(joined)], [first] * 2)
        self.assertEqual(texts(joined, "bob~" + issued["token"], "@ada"), ["paid"])


class Links(Case):
    def test_a_node_from_before_the_restore_cannot_harm_a_cluster_with_the_same_key(self):
        old = self.enterContext(Cluster())
        ada = old.nodes[0].account("ada")
        send(old.nodes[0], ada, "@ada", text="old")
        self.back_up(old.nodes[0])
        survivors = []
        for _ in range(2):  # The second restore meets a survivor with the same backup, too.
            for node in old.nodes:
                node.kill()
            survivors.append(self.place / f"survivor{len(survivors)}")
            shutil.copytree(data_of(old.nodes[2]), survivors[-1])
            for node in old.nodes:
                shutil.rmtree(data_of(node))
                node.options = (*node.options[:8], "--restore", self.target)
                node.start()
            for node in old.nodes:
                send(node, ada, "@ada", text="new")
        old.nodes[2].kill()
        for survivor in survivors:
            shutil.rmtree(data_of(old.nodes[2]))
            shutil.copytree(survivor, data_of(old.nodes[2]))
            old.nodes[2].start()
            self.assertIn("restore", logged(old.nodes[2], "refused-by"))
            send(old.nodes[0], ada, "@ada", text="goes on")
            old.nodes[2].kill()
        self.assertEqual([x.process.poll() for x in old.nodes[:2]], [None, None])
        self.assertEqual(texts(old.nodes[1], ada, "@ada"), ["old"] + ["new"] * 3 + ["goes on"] * 2)
        for node in old.nodes[:2]:
            node.kill()
        self.assert_fails(self.refusal_at_start(*old.nodes[0].options, "--restore-as", "copy"),
                          "a copy needs a cluster key of its own")


if __name__ == "__main__":
    unittest.main()
