#!/usr/bin/env python3
"""Continuous backup, and restores to a moment.

With PARLEY_LONG the cluster has five nodes, and up to 20 random moments are restored.
"""
import datetime
import glob
import json
import os
import pathlib
import random
import shutil
import subprocess
import tempfile
import threading
import time
import unittest

from http_node import BIN, PARLEYD, Cluster, Node
from operating import (PARLEYCTL, Chain, data_of, download, history, insist, key_file, logged,
                       metric, run, send, send_file, succeed)
from s3_stores import Double, s3_store
from webhook_receiver import wait_for

LONG = "PARLEY_LONG" in os.environ
SECOND = 1_000_000


def now():
    return time.time_ns() // 1000


def in_utc(moment):
    return f"{datetime.datetime.fromtimestamp(moment // SECOND, datetime.UTC):%Y-%m-%dT%H:%M:%SZ}"


def shipped(node):
    return node.operate("GET", "backups").json.get("shipped") or 0


def wait_until_shipped(node):
    """Returns the first reported moment after now. It needs a change that is not shipped yet."""
    asked = now()
    return wait_for(lambda: (moment := shipped(node)) > asked and moment)


def begin_shipping(node, target):
    insist(node, "backup", "schedule", str(target), "--every", "6h", "--continuous")
    return wait_for(lambda: shipped(node))


def texts(node, token, conversation):
    return [x.get("text") for x in history(node, token, conversation)]


class Churn(threading.Thread):
    """Adds members to a room and removes them, each when the last change is acknowledged."""

    def __init__(self, node):
        super().__init__(daemon=True)
        self.node, self.owner = node, node.account("host")
        self.guests = {f"guest{i}": node.account(f"guest{i}") for i in range(5)}
        self.room = succeed(node, "POST", "/v1/rooms", {"title": "Lobby"}, self.owner).json["room"]
        self.over = threading.Event()
        self.start()

    def run(self):
        while not self.over.is_set():
            path = f"/v1/rooms/{self.room}/members"
            self.node.insist("POST", path, {"members": list(self.guests)}, self.owner)
            for name in self.guests:
                self.node.insist("DELETE", f"{path}/@{name}", None, self.owner)

    def end(self):
        self.over.set()
        self.join()

    def lists_agree_at(self, node):
        """The outbox mends a list that is behind its room, but nothing mends one that is ahead."""
        members = succeed(node, "GET", f"/v1/rooms/{self.room}/members", None, self.owner).bytes
        return all((name.encode() in members) == any(
            x["conversation"] == self.room and not x.get("last_seq")
            for x in succeed(node, "GET", "/v1/conversations", None, token).json["conversations"])
            for name, token in self.guests.items())


class Case(unittest.TestCase):
    def setUp(self):
        self.place = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.target = self.place / "backups"
        self.options = ()

    def try_backup(self, verb, *words):
        return run(PARLEYCTL, "--json", "backup", verb, self.target, *words, *self.options)

    def backup(self, *words):
        said = self.try_backup(*words)
        self.assertEqual(said.returncode, 0, said.stderr)
        return json.loads(said.stdout)

    def restored(self, *words):
        """Restores a copy, checks its store, and returns the moment that it reports."""
        with tempfile.TemporaryDirectory() as data:
            moment = self.backup("restore", data, "--as", "copy", *words)["time"]
            checked = run(PARLEYCTL, "--json", "store", "check", data)
            self.assertEqual(json.loads(checked.stdout)["wrong"], [], in_utc(moment))
        return moment

    def load(self, node, *words):
        swarm = self.enterContext(subprocess.Popen(
            [os.path.join(BIN, "parley-swarm"), "--connect", f"127.0.0.1:{node.port}",
             "--service-token", data_of(node) / "service.token", "--users", "40", "--seconds",
             "3600", *words], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL))
        self.addCleanup(swarm.kill)
        return swarm

    def copy(self, *words):
        return Node("--restore", str(self.target), "--restore-as", "copy", "--user-rate", "0",
                    *self.options, *words)

    def nearest_in_refusal(self, why, *words):
        said = self.try_backup("restore", self.place / "refused", *words)
        self.assertEqual(said.returncode, 1, said.stdout)
        self.assertIn(why, said.stderr)
        return said.stderr.split("the nearest moment that can be restored is ")[1].strip()


class Clusters(Case):
    def with_clock(self, seconds):
        """Returns a parleyd whose wall clock is wrong. jemalloc asks for the time too early."""
        library, = glob.glob("/usr/lib/*/faketime/libfaketimeMT.so.1")
        program = self.place / f"parleyd{seconds}"
        program.write_text(f"#!/bin/sh\nLD_PRELOAD={library}:libtcmalloc_minimal.so.4 "
                           f"FAKETIME={seconds:+} FAKETIME_DONT_FAKE_MONOTONIC=1 "
                           f'FAKETIME_FORCE_MONOTONIC_FIX=0 exec {PARLEYD} "$@"\n')
        program.chmod(0o700)
        return str(program)

    def assert_has_all_before(self, moment, chains, node):
        for chain in chains:
            numbers = chain.restored_at(node)
            self.assertEqual(numbers, list(range(len(numbers))), in_utc(moment))
            self.assertGreaterEqual(len(numbers), sum(x < moment for x in chain.acknowledged))

    def test_a_cluster_that_is_stopped_ships_its_last_changes(self):
        for way in "together", "one by one":
            self.target = self.place / way
            with self.subTest(way), Cluster() as cluster:
                node = cluster.nodes[0]
                ada = node.account("ada")
                node.account("bob")
                begin_shipping(node, self.target)
                send(node, ada, "@bob", text="first")
                wait_until_shipped(node)
                send(node, ada, "@bob", text="last")
                for x in cluster.nodes:
                    x.process.terminate()
                    if way == "one by one":
                        x.process.wait()
                for x in cluster.nodes:
                    x.process.wait()
                with self.copy() as copy:
                    self.assertEqual(texts(copy, ada, "@bob"), ["first", "last"])

    def test_a_burnt_site_comes_back_at_any_moment_though_clocks_differ_and_leaders_die(self):
        self.target = "s3://chat/all"
        s3 = self.enterContext(s3_store())
        self.options = (*s3.options, "--backup-key", key_file(self.place))
        clocks = (50, 0, 0, -40, 0) if LONG else (50, 0, 0)  # Beyond a minute they would not lead.
        programs = tuple(self.with_clock(x) if x else PARLEYD for x in clocks)
        with Cluster(*self.options, size=len(clocks), programs=programs) as old:
            lead = old.nodes[old.nodes[0].ctl("cluster", "status")["groups"][0]["leader"] - 1]
            others = [x for x in old.nodes if x is not lead]
            chains = [Chain(node, f"writer{i}") for i, node in enumerate(others)]
            churn = Churn(others[0])
            # The cursors of its devices follow rooms in other shards.
            swarm = self.load(others[0], "--scenario", "rooms", "--rate", "50")
            first = begin_shipping(others[0], self.target)
            for _ in range(5 if LONG else 0):
                wait_until_shipped(others[0])
            lead.kill()
            wait_until_shipped(others[0])
            lead.start()
            for _ in range(3 if LONG else 0):
                wait_until_shipped(others[0])
            for x in (*chains, churn):
                x.end()
            self.assertIsNone(swarm.poll())
            reported = shipped(others[0])
            # On a slow machine the restarted node catches up by copies, and so lacks changes. If it
            # then leads again, the manual allows a gap and an extra backup.
            was_copied = lead.operate("GET", "log?containing=copy-begun").json.get("lines")
        swarm.kill()
        self.assertFalse([x for x in s3.names("all/changes/") if b"writer" in s3.read(x)])
        listed = self.backup("list")
        seconds = range(first // SECOND + 1, reported // SECOND + 1)
        if was_copied:
            seconds = [x for x in seconds
                       if any(y["from"] <= x * SECOND <= y["until"] for y in listed["spans"])]
        else:
            self.assertEqual((len(listed["backups"]), len(listed["spans"])), (1, 1), listed)

        draw = random.Random(int(os.environ.get("PARLEY_FIRST_SEED", "1")))
        for second in draw.sample(seconds, min(20, len(seconds)) if LONG else 1):
            moment = self.restored("--moment", in_utc(second * SECOND))
            self.assertLessEqual(moment, second * SECOND)
            with self.copy("--restore-moment", in_utc(second * SECOND)) as node:
                self.assert_has_all_before(moment, chains, node)
                wait_for(lambda x=node: churn.lists_agree_at(x))

        self.assertGreaterEqual(self.restored(), reported)
        new = self.enterContext(Cluster(*self.options, "--restore", self.target, "--restore-as",
                                        "takeover", size=4 if LONG else 3))
        self.assert_has_all_before(reported, chains, new.nodes[0])
        wait_for(lambda: len(self.backup("list")["spans"]) == len(listed["spans"]) + 1)


class OneNode(Case):
    def begin(self):
        self.node = self.enterContext(Node(*self.options, "--user-rate", "0"))
        self.ada = self.node.account("ada")
        self.node.account("bob")
        return begin_shipping(self.node, self.target)

    def say(self, text):
        send(self.node, self.ada, "@bob", text=text)

    def test_a_moment_has_what_was_erased_later_and_damage_names_the_nearest_that_works(self):
        first = self.begin()
        seq = send_file(self.node, self.ada, "@bob", b"a contract")
        before = wait_until_shipped(self.node)
        succeed(self.node, "DELETE", f"/v1/conversations/@bob/messages/{seq}", None, self.ada)
        self.say("later")
        self.node.process.terminate()  # It ships its last changes first.
        self.node.process.wait()
        with self.copy("--restore-moment", in_utc(before)) as copy:
            self.assertEqual(download(copy, self.ada, "@bob", seq), b"a contract")
            self.assertNotIn("later", texts(copy, self.ada, "@bob"))
        with self.copy() as copy:
            self.assertIn("later", texts(copy, self.ada, "@bob"))
            copy.kill()
            copy.start()
            self.assertIn(str(data_of(copy)), logged(copy, "restore-skipped"))

        span, = self.backup("list")["spans"]
        self.assertLessEqual(span["from"], first)
        for end, step in ((span["from"], -SECOND), (span["until"], SECOND)):
            self.assertEqual(
                self.nearest_in_refusal("has no state of", "--moment", in_utc(end + step)),
                in_utc(end))
        sound = shutil.copytree(self.target, self.place / "sound")
        for pattern, index, harm, why in (
                ("changes/*.p*", -1, lambda x: x.write_bytes(x.read_bytes()[:-1]), "is damaged"),
                ("changes/*.f*", -1, pathlib.Path.unlink, "is missing"),
                ("shipments/*", -1, lambda x: x.write_bytes(b""), "is damaged"),
                ("shipments/*", -2, pathlib.Path.unlink, "is missing")):
            with self.subTest(pattern=pattern, why=why):
                shutil.copytree(sound, self.target, dirs_exist_ok=True)
                harm(sorted(self.target.glob(pattern))[index])
                self.restored("--moment", self.nearest_in_refusal(why))
                self.assertIn(why, self.try_backup("verify").stderr)

    def test_a_dead_target_holds_up_no_message_and_gets_all_when_it_is_back(self):
        s3 = self.enterContext(Double())
        self.target, self.options = "s3://chat/one", s3.options
        self.begin()
        s3.refuses = lambda *_: (403, "AccessDenied")
        self.say("refused")
        self.assertIn("AccessDenied",
                      wait_for(lambda: self.node.ctl("backup", "list").get("not_shipped")))
        s3.freeze()
        self.say("frozen")
        wait_for(lambda: metric(self.node, "parley_backup_lag_seconds") > 4)
        s3.refuses = lambda *_: None
        s3.thaw()
        wait_until_shipped(self.node)
        self.assertEqual(len(self.backup("list")["backups"]), 1)
        with self.copy() as copy:
            self.assertEqual(texts(copy, self.ada, "@bob"), ["refused", "frozen"])

    @unittest.skipUnless(LONG, "it takes several shipments")
    def test_an_idle_node_writes_nothing_and_does_not_lag(self):
        self.begin()

        def is_quiet_for_two_rounds():
            objects, began = sorted(self.target.glob("*/*")), time.monotonic()
            wait_for(lambda: time.monotonic() - metric(self.node, "parley_backup_lag_seconds")
                     > began + 6)
            return sorted(self.target.glob("*/*")) == objects
        self.assertTrue(any(is_quiet_for_two_rounds() for _ in range(4)))

    @unittest.skipUnless(LONG, "the node asks the target once a minute")
    def test_an_emptied_target_gets_a_new_backup(self):
        self.options = ("--backup-key", key_file(self.place))
        self.begin()
        self.say("before")
        wait_until_shipped(self.node)
        for x in list(self.target.iterdir()):
            x.rename(self.place / f"gone-{x.name}")
        emptied = time.monotonic()
        wait_for(lambda: time.monotonic() - metric(self.node, "parley_backup_lag_seconds")
                 > emptied + 30)  # One wait would be too short for the whole minute.
        wait_for(lambda: self.try_backup("verify").returncode == 0)
        self.say("after")
        wait_until_shipped(self.node)
        with self.copy() as copy:
            self.assertEqual(texts(copy, self.ada, "@bob"), ["before", "after"])

    @unittest.skipUnless(LONG, "it fills the backlog")
    def test_shipping_resumes_from_a_new_backup_after_a_long_outage_and_after_a_kill(self):
        (mount := self.place / "mount").mkdir()
        self.target = mount / "backups"
        self.begin()
        unmounted = mount.rename(self.place / "unmounted")
        swarm = self.load(self.node, "--size", "16000")
        for mib in range(50, 500, 50):
            wait_for(lambda x=mib: self.node.ctl("status")["store"]["file_bytes"] > x << 20)
        swarm.kill()
        self.say("in the outage")
        unmounted.rename(mount)
        wait_until_shipped(self.node)
        self.say("before the kill")
        self.node.kill()
        self.node.start()
        logged(self.node, "cluster-backup-made")
        self.say("after the kill")
        wait_until_shipped(self.node)
        self.assertEqual(len(self.backup("list")["backups"]), 3)
        with self.copy() as copy:
            self.assertEqual(texts(copy, self.ada, "@bob"),
                             ["in the outage", "before the kill", "after the kill"])


if __name__ == "__main__":
    unittest.main()
