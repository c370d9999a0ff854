#!/usr/bin/env python3
"""Restores outlast a store that throttles, resume after an interruption, and can be stopped."""
import itertools
import json
import pathlib
import re
import shutil
import subprocess
import tempfile
import time
import unittest

from http_node import PARLEYD, PATIENCE, Node
from operating import PARLEYCTL, data_of, download, history, run, send, send_file
from s3_stores import Double
from webhook_receiver import wait_for

TARGET = "s3://chat/backups"
FRIENDS = [f"friend{i}" for i in range(12)]
SLOW_DOWN = (503, "SlowDown")


class Restores(unittest.TestCase):
    """The target has two backups. Each chat has a file in the first, and a text in the second."""

    @classmethod
    def setUpClass(cls):
        cls.s3 = cls.enterClassContext(Double())
        with Node(*cls.s3.options) as node:
            cls.ada = node.account("ada")
            for name in FRIENDS:
                node.account(name)
                send_file(node, cls.ada, "@" + name, name.encode())
            node.ctl("backup", "create", "--cluster", TARGET)
            second = int(time.time()) + 1
            cls.between = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(second))
            wait_for(lambda: time.time() > second)
            for name in FRIENDS:
                send(node, cls.ada, "@" + name, text="later")
            node.ctl("backup", "create", "--cluster", TARGET)

    def setUp(self):
        self.data = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()), "data")
        self.refused = []
        self.addCleanup(self.refuse, None, "")

    def refuse(self, answer, part, times=None):
        """Gives this answer to requests whose path has `part`: always, or so many times."""
        count = itertools.count()

        def refuses(_, target):
            if answer and part in target and (times is None or next(count) < times):
                self.refused.append(target)
                return answer
            return None
        self.s3.refuses = refuses

    def restore(self, *more):
        return run(PARLEYCTL, "--json", "backup", "restore", TARGET, self.data, *self.s3.options,
                   *more)

    def fail_at_shard_40(self):
        self.refuse((403, "AccessDenied"), "/shards/40/")
        self.assertIn("keeps 40 loaded shards", self.restore().stderr)
        self.assertIn("was not restored completely", run(PARLEYD, "--data-dir", self.data).stderr)
        self.refuse(None, "")

    def assert_restored(self, said, messages):
        self.assertEqual(said.returncode, 0, said.stderr)
        self.assertEqual(json.loads(said.stdout)["files"], len(FRIENDS))
        self.assertIn("is not empty", self.restore().stderr)
        with Node() as node:
            node.kill()
            shutil.rmtree(data_of(node))
            shutil.move(self.data, data_of(node))
            node.start()
            for name in FRIENDS:
                chat = history(node, self.ada, "@" + name)
                self.assertEqual(len(chat), messages)
                self.assertEqual(download(node, self.ada, "@" + name, chat[0]["seq"]),
                                 name.encode())

    def test_a_restore_outlasts_more_throttling_than_a_client_would(self):
        self.refuse(SLOW_DOWN, "/shards/40/", times=4)
        said = self.restore()
        self.assertIn("SlowDown (no); retrying", said.stderr)
        self.assert_restored(said, messages=2)

    def test_a_second_restore_reads_no_rows_of_finished_shards(self):
        self.fail_at_shard_40()
        asked = []
        self.s3.refuses = lambda _, target: asked.append(target)
        said = self.restore()
        # Of the shards 1 to 39, only the indexes and the files are read. Shard 0 has the settings.
        others = [x for x in asked if re.search(r"/shards/(0[1-9]|[1-3]\d)/", x)
                  and not x.endswith(".0")]
        self.assertEqual(len(others), 39, others)
        self.assert_restored(said, messages=2)

    def test_the_shards_and_files_of_another_backup_are_not_kept(self):
        self.fail_at_shard_40()
        erased = self.data / "files" / "contents" / "erased"
        erased.write_text("a file that the other backup lacks")
        said = self.restore("--before", self.between)
        self.assertFalse(erased.exists())
        self.assertNotIn("are kept", said.stderr)
        self.assert_restored(said, messages=1)

    def test_sigterm_ends_a_restore_that_waits_and_the_next_one_resumes(self):
        self.refuse(SLOW_DOWN, "/shards/40/")
        words = [PARLEYD, "--data-dir", self.data, "--restore", TARGET, *self.s3.options]
        with subprocess.Popen(words, stderr=subprocess.PIPE, text=True) as node:
            self.addCleanup(node.kill)
            wait_for(lambda: self.refused)
            node.terminate()
            self.assertIn("cancelled", node.communicate(timeout=PATIENCE)[1])
        self.assertIn("was not restored completely", run(PARLEYD, "--data-dir", self.data).stderr)
        self.refuse(None, "")
        said = self.restore()
        self.assertIn("has loaded 40 shards", said.stderr)
        self.assert_restored(said, messages=2)

    def test_a_fence_that_exists_counts_as_written(self):
        self.addCleanup(setattr, self.s3, "objects", dict(self.s3.objects))

        def another_founder_is_faster(method, target):
            if method != "PUT" or "/fenced/" not in target:
                return None
            self.s3.objects[target.removeprefix("/chat/")] = b"fenced"
            self.refused.append(target)
            return 429, "SlowDown"
        self.s3.refuses = another_founder_is_faster
        said = self.restore("--as", "takeover")
        self.assertEqual((said.returncode, len(self.refused)), (0, 1), said.stderr)


if __name__ == "__main__":
    unittest.main()
