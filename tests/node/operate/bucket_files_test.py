#!/usr/bin/env python3
"""Users' files in S3."""
import hashlib
import os
import random
import tempfile
import unittest

from disk_files import files_below
from http_node import PARLEYD, Cluster, Node
from operating import (ctl, data_of, download, key_file, metric, request, run, send, send_file,
                       succeed, upload)
from s3_stores import Double, s3_store
from webhook_receiver import wait_for

IN_S3 = ("--files", "s3://chat/files")


def files_on(node):
    return [name for _, _, names in os.walk(data_of(node) / "files") for name in names]


class Case(unittest.TestCase):
    def setUp(self):
        self.place = self.enterContext(tempfile.TemporaryDirectory())
        self.s3 = self.enterContext(s3_store())

    def start(self, *options):
        self.node = self.enterContext(Node(*self.s3.options, *options))
        self.ada, self.bob = self.node.account("ada"), self.node.account("bob")

    def restart(self, *options):
        self.node.kill()
        self.node.options += options
        self.node.start()

    def objects(self):
        return [x for x in self.s3.names("files/") if x != "files/OWNER"]


class InACluster(Case):
    def test_a_file_outlives_the_only_disk_that_had_it_and_comes_back_from_a_backup(self):
        options = (*self.s3.options, "--files-key", key_file(self.place))
        nodes = self.enterContext(Cluster(*options, *IN_S3)).nodes
        ada, bob, _ = (nodes[0].account(x) for x in ("ada", "bob", "eve"))
        content = b"a plain beginning" + random.randbytes(9 << 20)
        seq = send_file(nodes[0], ada, "@bob", content)
        empty = send_file(nodes[0], ada, "@bob", b"")
        self.assertEqual(len(self.objects()), 3 + 1)
        for name in self.objects():
            self.assertNotIn(hashlib.sha256(content).hexdigest(), name)
            self.assertNotIn(content[:17], self.s3.read(name))
        holder, = (x for x in nodes if files_on(x))
        holder.kill()
        one, other = (x for x in nodes if x is not holder)
        self.assertEqual(download(one, bob, "@ada", seq, Range="bytes=9000000-9000009"),
                         content[9000000:9000010])
        self.assertEqual(download(other, bob, "@ada", seq), content)
        self.assertEqual(download(other, bob, "@ada", empty), b"")
        succeed(one, "POST", f"/v1/conversations/@ada/messages/{seq}/file/keep", {}, bob)
        self.assertEqual(len(self.objects()), 2 * 3 + 1)
        self.assertEqual(metric(one, "parley_files_lost"), 0)

        one.ctl("backup", "create", "--cluster", "s3://chat/backups")
        with Node(*options, "--files", "s3://chat/others", "--restore", "s3://chat/backups") as new:
            self.assertEqual(files_on(new), [])
            self.assertEqual(download(new, bob, "@ada", seq), content)


class OnOneNode(Case):
    def test_files_wait_while_the_store_is_dead_or_slow_and_messages_do_not(self):
        self.start(*IN_S3)
        earlier = send_file(self.node, self.ada, "@bob", b"earlier")
        self.node.kill()
        run("rm", "-r", data_of(self.node) / "files")
        self.node.start()
        self.s3.kill()
        for said in (request(self.node, "POST", "/v1/files", b"later", self.ada),
                     request(self.node, "GET", f"/v1/conversations/@ada/messages/{earlier}/file",
                             None, self.bob)):
            self.assertEqual((said.status, said.json["code"]), (503, "retry"))
        self.assertIn("gives no answer",
                      self.node.operate("GET", "log?containing=bucket-failed").json["lines"][0])
        self.assertGreater(metric(self.node, "parley_files_bucket_failures_total"), 1)
        self.s3.start()
        self.s3.freeze()
        said = request(self.node, "GET", f"/v1/conversations/@ada/messages/{earlier}/file", None,
                       self.bob)
        self.assertEqual(said.status, 503)
        send(self.node, self.ada, "@bob", text="goes on")
        self.s3.thaw()
        later = send_file(self.node, self.ada, "@bob", b"later")
        self.assertEqual([download(self.node, self.bob, "@ada", x) for x in (earlier, later)],
                         [b"earlier", b"later"])

    def test_existing_files_move_and_then_leave_the_disk(self):
        self.start()
        contents = [random.randbytes(100_000) for _ in range(5)]
        seqs = [send_file(self.node, self.ada, "@bob", x) for x in contents]
        self.restart(*IN_S3, "--file-cache", "0")
        wait_for(lambda: not list((data_of(self.node) / "files/contents").glob("*/*")))
        self.assertEqual(len(self.objects()), 5)
        self.assertEqual([download(self.node, self.bob, "@ada", x) for x in seqs], contents)
        self.assertIn("give --cluster", ctl(self.node, "backup", "create", self.place).stderr)

    def test_a_changed_object_is_never_served(self):
        self.start(*IN_S3)
        seq = send_file(self.node, self.ada, "@bob", b"the truth")
        name, = self.objects()
        self.s3.write(name, self.s3.read(name).replace(b"truth", b"fraud"))
        self.node.kill()
        run("rm", "-r", data_of(self.node) / "files")
        self.node.start()
        said = request(self.node, "GET", f"/v1/conversations/@ada/messages/{seq}/file", None,
                       self.bob)
        self.assertEqual(said.json["code"], "file_damaged")

    def test_only_a_file_that_no_message_names_is_swept_and_not_by_a_restored_trial(self):
        self.start(*IN_S3)
        self.node.ctl("backup", "create", "--cluster", "s3://chat/backups")
        seq = send_file(self.node, self.ada, "@bob", b"named")
        named = self.objects()
        upload(self.node, self.ada, b"unnamed")
        self.restart("--file-grace", "2")
        wait_for(lambda: self.objects() == named)
        with Node(*self.node.options, "--restore", "s3://chat/backups") as trial:
            wait_for(lambda: trial.operate("GET", "log?containing=OWNER").json["lines"])
        self.assertEqual(self.objects(), named)
        self.assertEqual(download(self.node, self.bob, "@ada", seq), b"named")

    def test_erasing_removes_the_objects_and_warns_of_versions(self):
        self.s3 = self.enterContext(Double())
        self.s3.keeps_versions = True
        self.start(*IN_S3)
        send_file(self.node, self.ada, "@bob", b"forbidden")
        said = ctl(self.node, "erase", "file", hashlib.sha256(b"forbidden").hexdigest(), "--yes")
        self.assertIn("the bucket keeps old versions", said.stdout, said.stderr)
        self.assertEqual((self.objects(), files_on(self.node)), ([], []))

    def test_a_banned_file_that_is_uploaded_without_its_hash_leaves_no_bytes(self):
        self.start(*IN_S3)
        self.node.ctl("erase", "file", hashlib.sha256(b"forbidden").hexdigest(), "--yes")
        said = self.node.ask("POST", "/v1/files", b"forbidden", self.ada)
        self.assertEqual(said.json["code"], "bad_file")
        on_disk = [path for path, content in files_below(data_of(self.node) / "files").items()
                   if b"forbidden" in content]
        self.assertEqual((self.objects(), on_disk), ([], []))

    def test_erasing_warns_if_the_store_does_not_tell_of_versions(self):
        self.s3 = self.enterContext(Double())
        self.start(*IN_S3)

        def erase(content):
            send_file(self.node, self.ada, "@bob", content)
            return ctl(self.node, "erase", "file", hashlib.sha256(content).hexdigest(),
                       "--yes").stdout
        self.assertNotIn("versions", erase(b"first"))
        self.s3.refuses = lambda _, target: "versioning" in target and (403, "AccessDenied")
        self.assertRegex(erase(b"second"), "may keep old versions.*s3:GetBucketVersioning")
        self.s3.refuses = lambda _, target: "versioning" in target and (200, "NotVersioning")
        self.assertIn("may keep old versions", erase(b"third"))

    def test_options_that_do_not_fit_are_refused(self):
        for options, why in ((IN_S3, "S3 needs --s3-url and --s3-key-file"),
                             (("--files", "s3://"), "s3://BUCKET/PREFIX"),
                             ((*IN_S3, "--data-key", key_file(self.place)), "needs --files-key")):
            said = run(PARLEYD, "--data-dir", f"{self.place}/data", *options)
            self.assertNotEqual(said.returncode, 0)
            self.assertIn(why, said.stderr)


if __name__ == "__main__":
    unittest.main()
