#!/usr/bin/env python3
"""One backup of a whole cluster. With PARLEY_LONG the cluster has seven nodes and more load."""
import json
import os
import pathlib
import random
import shutil
import subprocess
import tempfile
import unittest

from http_node import PARLEYD, Cluster, Node
from operating import (PARLEYCTL, Chain, command_for, ctl, data_of, download, history, key_file,
                       logged, metric, run, send, send_file)
from ports import free_port
from s3_stores import Double, s3_store
from webhook_receiver import wait_for

LONG = "PARLEY_LONG" in os.environ


class Case(unittest.TestCase):
    def setUp(self):
        self.place = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.target = self.place / "backups"

    def offline(self, *words):
        said = run(PARLEYCTL, "--json", *map(str, words))
        self.assertEqual(said.returncode, 0, said.stderr)
        return json.loads(said.stdout)

    def assert_fails(self, said, why):
        self.assertEqual(said.returncode, 1, said.stdout)
        self.assertIn(why, said.stderr)

    def assert_one_moment(self, chains, time, node):
        """Each chain has all that was acknowledged before, and no gap."""
        for chain in chains:
            numbers = chain.restored_at(node)
            self.assertEqual(numbers, list(range(len(numbers))))
            self.assertGreaterEqual(len(numbers), sum(x < time for x in chain.acknowledged))
            self.assertLess(len(numbers), len(chain.acknowledged))


class Clusters(Case):
    def test_a_loaded_cluster_comes_back_from_s3_as_three_nodes_and_as_one(self):
        s3 = self.enterContext(s3_store())
        options = (*s3.options, "--backup-key", key_file(self.place))
        with Cluster(*options, size=7 if LONG else 4) as old:
            chains = [Chain(node, f"writer{i}.{j}") for i, node in enumerate(old.nodes)
                      for j in range(2 if LONG else 1)]
            for chain in chains:
                chain.wait_for_more(100 if LONG else 10)
            made = old.nodes[-1].ctl("backup", "create", "--cluster", "s3://chat/all")
            for chain in chains:
                chain.wait_for_more(2)
            for chain in chains:
                chain.end()
        self.assertFalse([x for x in s3.names("all/") if b"writer" in s3.read(x)])
        self.assertEqual(self.offline("backup", "verify", "s3://chat/all", *options)["time"],
                         made["time"])

        new = self.enterContext(Cluster(*options, "--restore", "s3://chat/all"))
        self.assert_one_moment(chains, made["time"], new.nodes[0])
        new.nodes[0].kill()
        new.nodes[0].start()
        self.assertGreater(send(new.nodes[0], chains[0].token, "@writer0.0.0", text="anew"), 1)

        self.offline("backup", "restore", "s3://chat/all", self.place / "data", *options)
        self.assertEqual(self.offline("store", "check", self.place / "data")["wrong"], [])

    def test_a_backup_begins_again_when_a_node_dies_during_it(self):
        nodes = self.enterContext(Cluster()).nodes
        chain = Chain(nodes[0], "writer")
        content = random.randbytes(3 << 20)
        for number in range(4):
            seq = send_file(nodes[0], nodes[0].account(f"big{number}"), "@writer", content)
        backup = self.enterContext(subprocess.Popen(
            command_for(nodes[0], "--json", "backup", "create", "--cluster", self.target, "--rate",
                        1), stdout=subprocess.PIPE))
        wait_for(lambda: nodes[0].operate("GET", "backups/job").json["read"])
        self.assert_fails(ctl(nodes[1], "backup", "create", "--cluster", self.target),
                          "node 1: it is already creating or verifying a cluster backup")
        nodes[2].kill()
        made = json.load(backup.stdout)
        chain.wait_for_more(2)
        chain.end()
        self.assertTrue(nodes[0].operate("GET", "log?containing=backup-begins-again").json["lines"])
        alone = self.enterContext(Node("--restore", str(self.target)))
        self.assert_one_moment([chain], made["time"], alone)
        self.assertEqual(download(alone, chain.token, "@big3", seq), content)

    def test_founders_with_different_data_refuse_each_other(self):
        with Node() as node:
            node.ctl("backup", "create", "--cluster", str(self.target))
        peers = ",".join(f"{i}=127.0.0.1:{free_port()}" for i in (1, 2, 3))
        options = ("--nodes", peers, "--cluster-key", key_file(self.place))
        restored = self.enterContext(Node("--node", "1", "--restore", str(self.target), *options))
        self.enterContext(Node("--node", "2", *options))
        line, *_ = wait_for(
            lambda: restored.operate("GET", "log?containing=frame-refused").json["lines"])
        self.assertIn("node 2 began with no data, and this one with the backup of", line)


class OneNode(Case):
    def setUp(self):
        super().setUp()
        self.node = self.enterContext(Node())
        self.ada, self.bob = self.node.account("ada"), self.node.account("bob")

    def create(self, *words):
        return self.node.ctl("backup", "create", "--cluster", str(self.target), *words)

    def test_a_second_backup_uploads_what_is_new_and_before_chooses_the_first(self):
        content = random.randbytes(5 << 20)
        seq = send_file(self.node, self.ada, "@bob", content)
        first = self.create()
        send(self.node, self.ada, "@bob", text="later")
        second = self.create()
        self.assertGreater(first["uploaded"], len(content))
        self.assertGreater(second["bytes"], len(content))
        self.assertLess(second["uploaded"], len(content) // 50)
        listed = self.offline("backup", "list", self.target)["backups"]
        self.assertEqual([x["time"] for x in listed], [second["time"], first["time"]])
        name = sorted(os.listdir(self.target / "backups"))[1]
        before = f"{name[:4]}-{name[4:6]}-{name[6:11]}:{name[11:13]}:{name[13:]}"
        with Node("--restore", str(self.target), "--restore-before", before) as earlier:
            self.assertEqual(len(history(earlier, self.bob, "@ada")), 1)
            self.assertEqual(download(earlier, self.bob, "@ada", seq), content)
            self.assertEqual(earlier.secret("service.token"), self.node.secret("service.token"))

    def test_the_schedule_makes_verifies_and_drops_backups_and_a_restore_ends_it(self):
        hook = self.node.ctl("webhook", "add", "http://127.0.0.1:1/")["id"]
        self.node.ctl("operator", "add", "ada", "--role", "admin")
        self.node.ctl("backup", "schedule", str(self.target), "--every", "1h")
        wait_for(lambda: metric(self.node, "parley_backup_verified_timestamp_seconds"))
        first, = self.node.ctl("backup", "list")["backups"]
        self.assertNotEqual(first["verified"], 0)
        self.node.kill()
        self.node.start()
        self.node.ctl("backup", "schedule", str(self.target), "--every", "1s", "--keep", "1")
        wait_for(lambda: self.node.ctl("backup", "list")["backups"][0]["time"] != first["time"])
        self.assertFalse(self.node.ctl("backup", "schedule", "--off")["scheduled"])
        wait_for(lambda: self.node.operate("GET", "backups/job").json["state"] == "done")
        self.assertEqual(len(self.offline("backup", "list", self.target)["backups"]), 1)
        with Node("--restore", str(self.target)) as trial:
            self.assertFalse(trial.ctl("backup", "list")["scheduled"])
            self.assertEqual(trial.ctl("webhook", "show", str(hook))["state"], "off")
            self.assertEqual(len(trial.ctl("operator", "list")["operators"]), 1)

    def test_damage_is_found_and_leaves_nothing_to_start_a_node_in(self):
        send_file(self.node, self.ada, "@bob", b"a file")
        self.create()
        part, = self.target.glob("shards/*/*.0")
        part.write_bytes(part.read_bytes()[:-1] + b"!")
        for words in ("verify",), ("verify", self.target):
            self.assert_fails(ctl(self.node, "backup", *words), f"{part} is damaged")
        self.assertEqual(metric(self.node, "parley_backup_verify_failed"), 1)
        data = self.place / "data"
        self.assert_fails(ctl(self.node, "backup", "restore", self.target, data), "is damaged")
        self.assertEqual(os.listdir(data), [])
        self.assert_fails(run(PARLEYD, "--data-dir", data, "--restore", self.target), "is damaged")
        self.assert_fails(run(PARLEYD, "--data-dir", data), "was not restored completely")

    def test_the_backup_after_a_verification_replaces_a_damaged_file(self):
        send_file(self.node, self.ada, "@bob", b"a file")
        send_file(self.node, self.bob, "@ada", b"another file")
        self.create()
        for part in self.target.glob("shards/*/*.0"):
            part.write_bytes(b"")
        self.assert_fails(ctl(self.node, "backup", "verify"), "the next backup replaces")
        self.create()
        self.node.ctl("backup", "verify")
        self.assertEqual(metric(self.node, "parley_backup_verify_failed"), 0)

    def test_a_damaged_manifest_is_named_and_the_backup_before_it_is_restored(self):
        send(self.node, self.ada, "@bob", text="early")
        self.create()
        self.create()
        damaged = max((self.target / "backups").iterdir())
        damaged.write_bytes(b"")
        listed = self.offline("backup", "list", self.target)
        self.assertEqual((len(listed["backups"]), listed["unreadable"][0]["text"]),
                         (1, f"{damaged} is damaged"))
        self.assert_fails(ctl(self.node, "backup", "verify"), f"{damaged} is damaged")
        with Node("--restore", str(self.target)) as restored:
            self.assertIn(damaged.name, logged(restored, "backup-skipped"))
            self.assertEqual(len(history(restored, self.bob, "@ada")), 1)

    def test_a_failed_backup_or_pruning_shows_in_a_metric_until_one_succeeds(self):
        self.node.ctl("backup", "schedule", str(self.place / "not/mounted"), "--every", "6h")
        wait_for(lambda: metric(self.node, "parley_backup_failed") == 1)
        self.assertEqual(metric(self.node, "parley_backup_every_seconds"), 6 * 3600)
        self.node.ctl("backup", "schedule", "--off")
        self.create()
        self.assertEqual(metric(self.node, "parley_backup_failed"), 0)
        (self.target / "dropped").touch()  # No manifest can be moved there.
        self.create("--keep", "1")
        self.assertEqual(metric(self.node, "parley_backup_failed"), 1)
        self.assertIn("not pruned", self.node.ctl("backup", "list")["backup_failed"]["text"])

    def test_a_backup_of_the_cluster_or_of_the_node_can_be_cancelled(self):
        self.assertFalse(self.node.ctl("backup", "cancel")["cancelled"])
        for _ in range(8):
            send_file(self.node, self.ada, "@bob", random.randbytes(8 << 20))
        for kind in ("--cluster", self.target), (self.place / "of-node",):
            backup = self.enterContext(subprocess.Popen(
                command_for(self.node, "backup", "create", *kind, "--rate", 1),
                stderr=subprocess.PIPE, text=True))
            wait_for(lambda: self.node.ctl("backup", "cancel")["cancelled"])
            self.assertIn("the backup was cancelled", backup.stderr.read())
            self.assertEqual(backup.wait(), 1)
        self.assertEqual(self.node.ctl("backup", "list")["backups"], [])
        # A backup that is cancelled at once has not made its directory yet.
        self.assertLessEqual({x.name for x in self.place.glob("of-node/*")}, {"LOCK"})
        self.assertEqual(metric(self.node, "parley_backup_failed"), 0)
        self.create()

    def test_a_lost_file_is_named_and_can_be_left_out(self):
        send_file(self.node, self.ada, "@bob", b"lost")
        shutil.rmtree(data_of(self.node) / "files/contents")
        self.assert_fails(ctl(self.node, "backup", "create", "--cluster", self.target),
                          "give --allow-missing-files")
        self.assertIn("is missing", self.node.ctl("backup", "list")["backup_failed"]["text"])
        self.assertEqual(self.create("--allow-missing-files")["missing_files"], 1)
        self.assert_fails(ctl(self.node, "backup", "verify", self.target), "lacks 1 files")

    def test_a_target_takes_one_cluster_and_one_key(self):
        self.create()
        words = ("backup", "create", "--cluster", self.target)
        with Node() as other:
            self.assert_fails(ctl(other, *words), "has backups of another cluster")
        with Node("--data-key", key_file(self.place)) as encrypted:
            self.assert_fails(ctl(encrypted, *words), "writes no plain backup")
        with Node("--backup-key", key_file(self.place)) as keyed:
            self.assert_fails(ctl(keyed, *words), "is not encrypted")
            keyed.ctl("backup", "create", "--cluster", str(self.place / "keyed"))
        verify = ("backup", "verify", self.place / "keyed")
        self.assert_fails(ctl(self.node, *verify), "is encrypted; give its key (--backup-key)")
        self.assert_fails(ctl(self.node, *verify, "--backup-key", key_file(self.place)),
                          "has another key")

    def test_an_option_comes_before_its_variable(self):
        right, wrong = key_file(self.place), key_file(self.place)
        keys = ("--backup-key", right, "--data-key", right)
        restored = self.place / "restored"
        with Node(*keys) as keyed:
            keyed.ctl("backup", "create", "--cluster", str(self.target))
        for words in (("backup", "list", self.target, "--backup-key", right),
                      ("backup", "verify", self.target, *keys),
                      ("backup", "restore", self.target, restored, *keys),
                      ("store", "stats", restored, "--data-key", right),
                      ("store", "check", restored, "--data-key", right)):
            with self.subTest(words[:2]):
                said = run("env", f"PARLEY_BACKUP_KEY_FILE={wrong}",
                           f"PARLEY_DATA_KEY_FILE={wrong}", PARLEYCTL, *words)
                self.assertEqual(said.returncode, 0, said.stderr)

    def test_only_the_command_that_runs_reads_its_variables(self):
        missing = self.place / "missing.key"
        parleyctl = ("env", f"PARLEY_S3_KEY_FILE={missing}", PARLEYCTL)
        self.node.kill()
        for words in (("store", "stats", data_of(self.node)), ("--help",)):
            said = run(*parleyctl, *words)
            self.assertEqual(said.returncode, 0, said.stderr)
        self.assertIn(str(missing), run(*parleyctl, "backup", "list", "s3://chat/x").stderr)


class BadStores(Case):
    def test_a_bucket_in_the_url_is_a_fault_of_that_option(self):
        s3 = self.enterContext(s3_store())
        self.assert_fails(run(PARLEYCTL, "backup", "list", "s3://chat/x", "--s3-key-file",
                              s3.key_file, "--s3-url", f"http://127.0.0.1:{s3.port}/chat"),
                          "does not answer as S3 does (--s3-url)")

    def test_each_fault_of_s3_is_named_and_messages_go_on(self):
        s3 = self.enterContext(s3_store())
        node = self.enterContext(Node(*s3.options))
        chain = Chain(node, "writer")
        self.addCleanup(chain.end)

        def fails(target, why):
            self.assert_fails(ctl(node, "backup", "create", "--cluster", target), why)
            chain.wait_for_more(2)
        fails("s3://absent/x", "has no bucket absent")
        right = s3.key_file.read_text()
        s3.key_file.write_text(right.strip() + "x")
        fails("s3://chat/x", "403 SignatureDoesNotMatch")
        s3.key_file.write_text("no secret here")
        fails("s3://chat/x", "must hold ACCESS-KEY-ID:SECRET")
        s3.key_file.write_text(right.replace(":", "\r\n"))
        if LONG:
            s3.freeze()
            fails("s3://chat/x", "gives no answer: Operation too slow")
            s3.thaw()
        s3.kill()
        fails("s3://chat/x", "gives no answer")
        s3.start()
        node.ctl("backup", "create", "--cluster", "s3://chat/x")

    def test_a_refusal_gets_only_advice_that_fits(self):
        s3 = self.enterContext(Double())
        node = self.enterContext(Node(*s3.options))
        for refusal, end in (((400, "InvalidRequest"), "400 InvalidRequest (no)"),
                             ((301, "PermanentRedirect"), "check --s3-url and --s3-region"),
                             ((403, "AccessDenied"), "check the right s3:PutObject of the key")):
            s3.refuses = lambda method, _, x=refusal: method == "PUT" and x
            said = ctl(node, "backup", "create", "--cluster", "s3://chat/x")
            self.assert_fails(said, end)
            self.assertEqual("--s3-url" in said.stderr, "--s3-url" in end)

    def test_a_busy_store_is_asked_again(self):
        s3 = self.enterContext(Double())
        s3.busy = 40
        self.enterContext(Node(*s3.options)).ctl("backup", "create", "--cluster", "s3://chat")
        self.assertEqual(len(self.offline("backup", "list", "s3://chat", *s3.options)["backups"]),
                         1)


if __name__ == "__main__":
    unittest.main()
