#!/usr/bin/env python3
"""Takeovers follow timelines, fence last, and say what going back in time undoes.

With PARLEY_LONG the three disasters strike clusters of three.
"""
import contextlib
import datetime
import http.client
import json
import os
import pathlib
import random
import shutil
import tempfile
import time
import unittest
from typing import Any

from app_backend import add_key
from http_node import PARLEYD, Cluster, Node
from operating import (PARLEYCTL, Chain, ctl, data_of, history, insist, key_file, logged, metric,
                       request, run, send, send_file, start_again, succeed)
from ports import free_port
from s3_stores import s3_store
from webhook_receiver import Receiver, wait_for

LONG = "PARLEY_LONG" in os.environ
SECOND = 1_000_000


def in_utc(moment: int) -> str:
    return datetime.datetime.fromtimestamp(moment / SECOND, datetime.UTC).isoformat()


def shipped(node: Node) -> int:
    return int(node.operate("GET", "backups").json.get("shipped") or 0)


class LastChain(Chain):
    """Writes until its node ends."""

    def run(self) -> None:
        with contextlib.suppress(OSError, http.client.HTTPException):
            super().run()


class Case(unittest.TestCase):
    def setUp(self) -> None:
        self.place = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.target = str(self.place / "backups")
        self.options: tuple[str, ...] = ()

    def node(self, *options: str) -> Node:
        return self.enterContext(Node("--user-rate", "0", *self.options, *options))

    def restore_as(self, role: str) -> tuple[str, ...]:
        return "--restore", self.target, "--restore-as", role

    def begin(self, node: Node, *schedule: str) -> Node:
        self.ada = node.account("ada")
        node.account("bob")
        insist(node, "backup", "schedule", self.target, "--every", "6h", "--continuous", *schedule)
        wait_for(lambda: shipped(node))
        return node

    def ship(self, node: Node, text: str) -> int:
        """Sends a message, and returns a shipped moment that has it."""
        send(node, self.ada, "@bob", text=text)
        sent = time.time_ns() // 1000
        return wait_for(lambda: (moment := shipped(node)) > sent and moment)

    def texts(self, node: Node) -> list[str]:
        return [x["text"] for x in history(node, self.ada, "@bob") if x.get("text")]

    def restored_texts(self, *options: str) -> list[str]:
        with Node(*self.options, *self.restore_as("copy"), *options) as copy:
            return self.texts(copy)

    def listed(self) -> Any:
        return json.loads(run(PARLEYCTL, "--json", "backup", "list", self.target,
                              *self.options).stdout)


class Timelines(Case):
    def test_three_disasters_in_a_row_lose_nothing_that_was_shipped(self) -> None:
        s3 = self.enterContext(s3_store())
        self.target = "s3://chat/all"
        self.options = (*s3.options, "--backup-key", key_file(self.place))

        def site(*options: str) -> list[Node]:
            if LONG:
                return self.enterContext(Cluster(*self.options, *options)).nodes
            return [self.node(*options)]

        def lose(nodes: list[Node]) -> None:
            for node in nodes:
                node.kill()
        nodes = site()
        self.begin(nodes[0], "--rate", "1")
        for _ in range(5):  # No successor finishes a backup of these files.
            send_file(nodes[0], self.ada, "@bob", random.randbytes(8 << 20))
        moment = self.ship(nodes[0], "early")
        abandoned = self.ship(nodes[0], "mistake")
        lose(nodes)
        expected, when = ["early"], ["--restore-moment", in_utc(moment)]
        for text in "second", "third", "fourth":
            nodes = site(*self.restore_as("takeover"), *when)
            self.assertEqual(self.texts(nodes[-1]), expected)
            self.ship(nodes[0], text)
            lose(nodes)
            expected, when = [*expected, text], []
            self.assertEqual(len(self.listed()["backups"]), 1)
        self.assertEqual(self.restored_texts(), expected)
        self.assertEqual(self.restored_texts("--restore-moment", in_utc(abandoned)),
                         ["early", "mistake"])
        self.assertEqual(len(self.listed()["timelines"]), 3)

    def test_an_original_is_the_newest_again_after_the_undo(self) -> None:
        original = self.begin(self.node())
        self.ship(original, "both")
        successor = self.node(*self.restore_as("takeover"))
        wait_for(lambda: original.process.poll() == 1)
        of_successor = self.ship(successor, "of the successor")
        successor.kill()
        shutil.rmtree(f"{self.target}/fenced")
        original.start()
        self.ship(original, "resumed")
        self.assertEqual(self.restored_texts(), ["both", "resumed"])
        self.assertEqual(self.restored_texts("--restore-moment", in_utc(of_successor)),
                         ["both", "of the successor"])
        self.assertIn("event=fenced", start_again(successor).stderr)


class Fences(Case):
    def test_a_fenced_node_does_not_start_while_its_target_is_missing(self) -> None:
        as_cluster = ("--node", "1", "--nodes", f"1=127.0.0.1:{free_port()}",
                      "--cluster-key", key_file(self.place))
        for options in (), as_cluster:
            original = self.begin(self.node(*options))
            successor = self.node(*self.restore_as("takeover"))
            wait_for(lambda x=original: x.process.poll() == 1)
            successor.kill()
            shutil.rmtree(self.target)
            self.assertIn("cannot check whether the takeover was undone",
                          start_again(original).stderr)
            self.assertFalse(os.path.exists(self.target))

    def test_a_node_that_cannot_record_its_target_still_remembers_the_fence(self) -> None:
        original = self.begin(self.node())
        os.mkdir(os.path.join(data_of(original), "fenced.new"))  # Fails the write like a full disk.
        successor = self.node(*self.restore_as("takeover"))
        wait_for(lambda: original.process.poll() == 1)
        successor.kill()
        shutil.rmtree(self.target)
        self.assertIn("cannot check whether the takeover was undone", start_again(original).stderr)

    def test_a_node_warns_if_it_starts_without_its_target(self) -> None:
        node = self.begin(self.node())
        node.kill()
        node.start()
        self.ship(node, "with the target")
        self.assertFalse(node.operate("GET", "log?containing=fence-unchecked").json.get("lines"))
        node.kill()
        shutil.rmtree(self.target)
        node.start()
        self.assertIn(self.target, logged(node, "fence-unchecked"))

    def founder(self, number: int, nodes: str, key: str) -> Node:
        return self.node("--node", str(number), "--nodes", nodes, "--cluster-key", key,
                         *self.restore_as("takeover"))

    def test_a_majority_fences_and_takes_what_was_shipped_while_it_waited(self) -> None:
        original = self.begin(self.node())
        chain = LastChain(original, "writer", pause=0.05)
        nodes = ",".join(f"{i}=127.0.0.1:{free_port()}" for i in (1, 2, 3))
        key = key_file(self.place)
        first = self.founder(1, nodes, key)
        self.ship(original, "one founder is no majority")
        reported = self.ship(original, "so the original goes on")
        self.assertFalse(os.path.exists(f"{self.target}/fenced"))
        self.founder(2, nodes, key)
        wait_for(lambda: original.process.poll() == 1)
        chain.end()
        self.assertEqual(self.texts(first),
                         ["one founder is no majority", "so the original goes on"])
        numbers = chain.restored_at(self.founder(3, nodes, key))
        self.assertEqual(numbers, list(range(len(numbers))))
        self.assertGreaterEqual(len(numbers), sum(x < reported for x in chain.acknowledged))

    def test_a_node_does_not_fence_the_majority_of_its_own_nodes(self) -> None:
        *healthy, lost = self.enterContext(Cluster()).nodes
        self.begin(healthy[0])
        wait_for(lambda: all(shipped(x) for x in (*healthy, lost)))
        lost.kill()
        shutil.rmtree(data_of(lost))
        said = start_again(lost, *self.restore_as("takeover"))
        self.assertIn("event=not-in-cluster", said.stderr)
        self.assertFalse(os.path.exists(f"{self.target}/fenced"))

    def test_a_named_moment_warns_of_the_loss_and_needs_an_empty_directory(self) -> None:
        original = self.begin(self.node())
        moment = ("--restore-moment", in_utc(self.ship(original, "kept")))
        original.kill()
        self.assertIn("give an empty directory",
                      start_again(original, *self.restore_as("takeover"), *moment).stderr)
        successor = self.node(*self.restore_as("takeover"), *moment)
        self.assertIn("will be lost", logged(successor, "takeover-loses-later-writes"))
        successor.kill()
        successor.start()
        self.assertEqual(self.texts(successor), ["kept"])

    def test_a_takeover_that_cannot_listen_fences_nobody(self) -> None:
        original = self.begin(self.node())
        said = run(PARLEYD, "--data-dir", self.place / "data", *self.restore_as("takeover"),
                   "--listen", "127.0.0.1:0", "--admin-listen", original.admin)
        self.assertIn("--admin-listen", said.stderr)
        self.ship(original, "goes on")


class GoingBack(Case):
    def log_in(self, node: Node, password: str) -> int:
        return request(node, "POST", "/v1/sessions", {"name": "eve", "password": password}).status

    def test_later_revocations_are_listed_until_one_command_repeats_them(self) -> None:
        original = self.begin(self.node())
        kept, leaked = (add_key(original, "users", name=x) for x in ("kept", "leaked"))
        dismissed = original.ctl("operator", "add", "dismissed", "--role", "admin")["key"]
        original.register("eve")
        stolen, gone = original.account("mallory"), original.account("gone")
        seq = send(original, self.ada, "@bob", text="abuse")
        chat = history(original, self.ada, "@bob")[0]["conversation"]
        moment = self.ship(original, "early")
        original.ctl("key", "remove", "shop", "leaked")
        original.ctl("operator", "remove", "dismissed")
        original.order("eve", "reset-password", {"password": "a newer one"})
        succeed(original, "DELETE", "/v1/sessions/current", None, stolen)
        original.ctl("close-account", "gone", "--yes")
        original.ctl("erase", "message", chat, str(seq), "--yes")
        self.ship(original, "later")
        original.kill()

        successor = self.node(*self.restore_as("takeover"), "--restore-moment", in_utc(moment))
        self.ship(successor, "the second disaster comes before the review")
        successor.kill()
        node = self.node(*self.restore_as("takeover"))

        def access() -> list[bool]:
            return [request(node, "GET", "/v1/users", None, leaked).status == 200,
                    node.operate("GET", "status", key=dismissed).status == 200,
                    request(node, "GET", "/v1/me", None, stolen).status == 200]
        review = node.ctl("backup", "review")
        self.assertEqual({(x["what"], x["user"]) for x in review["undone"]},
                         {("api-key", "shop"), ("operator", ""), ("password", "eve"),
                          ("device", "eve"), ("device", "mallory"), ("closed-account", "gone"),
                          ("erased-messages", "")})
        self.assertIn("does not show what was revoked", review["unknown"][-1])
        self.assertIn("api-key shop/leaked", ctl(node, "status").stdout)
        self.assertEqual((metric(node, "parley_restore_unreviewed"), access()), (1, [True] * 3))
        self.assertLess(self.log_in(node, "correct horse"), 300)

        self.assertFalse(node.ctl("backup", "review", "--revoke")["pending"])
        self.assertEqual(metric(node, "parley_restore_unreviewed"), 1)  # Two erasures are undone.
        node.ctl("backup", "review", "--accept")
        self.assertEqual(metric(node, "parley_restore_unreviewed"), 0)
        self.assertGreaterEqual(self.log_in(node, "correct horse"), 400)
        wait_for(lambda: not any(access()))  # Nodes cache credentials for some seconds.
        self.assertLess(self.log_in(node, "a newer one"), 300)
        for token, path in (kept, "/v1/users"), (gone, "/v1/me"):
            self.assertEqual(request(node, "GET", path, None, token).status, 200)

    def assert_revokes(self, node: Node, kept: str, leaked: str) -> None:
        """The review survives a restart, and so does its end."""
        node.kill()
        node.start()
        wait_for(lambda: metric(node, "parley_restore_unreviewed"))
        undone = node.ctl("backup", "review", "--revoke")["undone"]
        self.assertEqual([(x["what"], x["name"]) for x in undone], [("api-key", "leaked")])
        node.kill()
        node.start()
        self.assertEqual([request(node, "GET", "/v1/users", None, x).status
                          for x in (kept, leaked)], [200, 401])
        self.ship(node, "reviewed")
        self.assertFalse(node.ctl("backup", "review")["pending"])

    def test_the_takeover_of_an_undecided_restore_is_reviewed(self) -> None:
        original = self.begin(self.node())
        kept, leaked = (add_key(original, "users", name=x) for x in ("kept", "leaked"))
        self.ship(original, "early")
        node = self.node("--restore", self.target)
        self.assertEqual(self.texts(node), ["early"])
        original.ctl("key", "remove", "shop", "leaked")
        self.ship(original, "later")
        node.ctl("backup", "take-over", "--yes")
        self.assertTrue(node.ctl("backup", "review")["pending"])
        self.assertIn("timeline of", logged(node, "restore-abandons"))
        self.assert_revokes(node, kept, leaked)

    def test_an_undone_takeover_is_reviewed(self) -> None:
        original = self.begin(self.node())
        kept, leaked = (add_key(original, "users", name=x) for x in ("kept", "leaked"))
        self.ship(original, "early")
        original.kill()
        successor = self.node(*self.restore_as("takeover"))
        self.assertEqual(self.texts(successor), ["early"])
        successor.ctl("key", "remove", "shop", "leaked")
        self.ship(successor, "later")
        self.assertFalse(successor.ctl("backup", "review")["pending"])
        successor.kill()
        shutil.rmtree(f"{self.target}/fenced")
        original.start()
        wait_for(lambda: metric(original, "parley_restore_unreviewed"))
        wait_for(lambda: list(pathlib.Path(self.target).glob("reviews/0*")))
        self.assert_revokes(original, kept, leaked)

    def test_lost_scopes_webhooks_and_the_states_of_tenants_are_revoked(self) -> None:
        original = self.begin(self.node())
        key = add_key(original, "configure", "users", "rooms")
        setup = self.place / "setup.toml"

        def set_scopes(*scopes: str) -> None:
            setup.write_text(f'[keys."shop/bot"]\nscopes = {list(scopes)}\n')
            original.ctl("apply", str(setup))

        def put(tenant: str, **fields: object) -> None:
            succeed(original, "PUT", f"/v1/tenants/{tenant}", fields, key)
        set_scopes("send", "configure")
        kept, removed, off = (original.operate("POST", "webhooks", {"pull": True}).json["id"]
                              for _ in range(3))
        succeed(original, "PUT", "/v1/users/id:7", {}, key)
        room = succeed(original, "PUT", "/v1/rooms/key:a", {"title": "a"}, key).json["room"]
        put("unchanged", suspended=True)
        put("north")
        put("west")
        put("west/deletion", after_days=1)
        moment = self.ship(original, "early")
        set_scopes("send")
        original.ctl("webhook", "remove", str(removed), "--yes")
        original.ctl("webhook", "off", str(off))
        succeed(original, "DELETE", f"/v1/conversations/{room}", None, key)
        succeed(original, "PUT", "/v1/users/id:7", {"locked": True}, key)
        put("north", suspended=True)
        succeed(original, "DELETE", "/v1/tenants/west/deletion", None, key)
        self.ship(original, "later")
        original.kill()

        node = self.node(*self.restore_as("takeover"), "--restore-moment", in_utc(moment))
        self.assertEqual({(x["what"], x["name"] or x["user"])
                          for x in node.ctl("backup", "review", "--revoke")["undone"]},
                         {("narrowed-key", "bot"), ("webhook", str(removed)), ("webhook", str(off)),
                          ("lock", "id:7"), ("erased-messages", f"{room} all"),
                          ("suspended-tenant", "north"), ("cancelled-deletion", "west")})
        wait_for(lambda: {x["id"]: x["state"] for x in node.ctl("webhook", "list")["webhooks"]}
                 == {kept: "on", off: "off"})
        self.assertEqual(succeed(node, "GET", "/v1/tenants/north", None, key).json["state"],
                         "suspended")
        bot, = (x for x in node.ctl("inspect", "user", "shop")["keys"] if "bot" in x.values())
        self.assertEqual(bot["scopes"], "send")

    def test_timers_fire_again_with_their_ids_and_the_restore_is_told_on_request(self) -> None:
        original = self.begin(self.node())
        everything, of_restores = (self.enterContext(Receiver()) for _ in range(2))
        everything.secret = original.ctl("webhook", "add", everything.url)["secret"]
        of_restores.secret = original.ctl("webhook", "add", of_restores.url, "--events",
                                          "deployment.restored")["secret"]
        seq = send(original, self.ada, "@bob", text="unread")
        chat = history(original, self.ada, "@bob")[0]["conversation"]
        succeed(original, "PUT", f"/v1/conversations/{chat}/messages/{seq}/reminder",
                {"seconds": 8}, add_key(original, "send"))
        due = time.time_ns() // 1000 + 8 * SECOND
        succeed(original, "POST", f"/v1/conversations/{chat}/scheduled",
                {"at": in_utc(due), "text": "due"}, self.ada)
        moment = min(self.ship(original, "early"), due - 2 * SECOND)
        send(original, self.ada, "@bob", text="takes a seq")

        def ids_of_timers() -> list[str]:
            return sorted(x["id"] for x in list(everything.events)
                          if x["type"] == "timer.unread" or x["data"].get("text") == "due")
        first = wait_for(lambda: len(ids := ids_of_timers()) >= 2 and set(ids))
        self.ship(original, "later")
        original.kill()
        everything.events.clear()
        successor = self.node(*self.restore_as("takeover"), "--restore-moment", in_utc(moment))
        self.assertEqual(wait_for(lambda: len(ids := set(ids_of_timers())) >= 2 and ids), first)
        self.assertEqual(of_restores.next_of_type("deployment.restored")["moment"],
                         moment // SECOND * SECOND)
        self.assertEqual(everything.of_type("deployment.restored"), [])
        self.assertFalse(successor.ctl("backup", "review", "--accept")["revoked"])
        self.assertEqual(metric(successor, "parley_restore_unreviewed"), 0)


class Differences(Case):
    def warnings(self, node: Node, words: str) -> list[str]:
        return [x for x in node.ctl("status")["warnings"] if words in x]

    def restart(self, node: Node, *options: str) -> None:
        node.kill()
        node.options = options
        node.start()

    def test_a_restore_names_the_options_of_its_moment_and_applies_none(self) -> None:
        self.options = ("--backup-key", key_file(self.place))
        policy = ("--confine", "--keep-for", "90d", "--second-login", "web=reject")
        original = self.begin(self.node(*policy))
        original.kill()
        successor = self.node(*self.restore_as("takeover"), "--search", "--keep-for", "12h")
        made = "the restored backup was made "
        expected = [
            made + "with --second-login web=reject, but this node runs without --second-login",
            made + "with --confine, but this node runs without --confine",
            made + "without --search, but this node runs with --search",
            made + "with --keep-for 90d, but this node runs with --keep-for 12h"]
        self.assertCountEqual(self.warnings(successor, made), expected)
        self.assertIn(expected[1], logged(successor, "confine"))
        successor.register("stranger")
        self.ship(successor, "only a shipment may have the successor's options")
        with self.node(*self.restore_as("copy"), "--search", "--keep-for", "12h") as copy:
            self.assertEqual(self.warnings(copy, made), [])
        self.restart(successor, *self.options, *policy[1:])
        self.assertEqual(self.warnings(successor, made), expected[1:2])
        self.restart(successor, *self.options, *policy)
        self.assertEqual(self.warnings(successor, made), [])

    def test_the_backup_of_one_node_has_its_options_and_no_key(self) -> None:
        key = key_file(self.place)
        node = self.node("--confine", "--backup-key", key)
        node.ctl("backup", "create", self.target)
        record = pathlib.Path(self.target, "1", "BACKUP").read_text()
        self.assertNotIn(pathlib.Path(key).read_text()[:16], record)
        node.kill()
        shutil.rmtree(data_of(node))
        self.assertEqual(run(PARLEYCTL, "backup", "restore", self.target, data_of(node),
                             "--as", "copy").returncode, 0)
        node.options = ()
        node.start()
        self.assertCountEqual([x.split(",")[0] for x in self.warnings(node, "was made")],
                              [f"the restored backup was made with {x}"
                               for x in ("--backup-key", "--confine")])

    def test_a_repeated_moment_names_the_timeline_and_the_period_that_it_abandons(self) -> None:
        original = self.begin(self.node())
        same = (*self.restore_as("takeover"), "--restore-moment",
                in_utc(self.ship(original, "kept")))
        original.kill()
        first = self.node(*same)
        self.ship(first, "of the successor")
        first.kill()
        timeline, = self.listed()["timelines"]
        span, = (x for x in self.listed()["spans"] if x["incarnation"] == timeline["incarnation"])
        began, until = (in_utc(x // SECOND * SECOND).replace("+00:00", "Z")
                        for x in (timeline["began"], span["until"]))
        expected = ("the restore abandons the changes in the timeline of incarnation "
                    f"{timeline['incarnation']} from {began} to {until}")
        second = self.node(*same)
        self.assertIn(expected, logged(second, "restore-abandons"))
        self.assertIn(expected, wait_for(lambda: self.warnings(second, "abandons")))
        second.ctl("backup", "review", "--accept")
        self.assertEqual(self.warnings(second, "abandons"), [])


class Commands(Case):
    def test_backups_by_hand_displace_no_scheduled_one(self) -> None:
        node = self.begin(self.node(), "--keep", "1")
        scheduled = self.listed()["backups"][0]["time"]

        def by_hand(*words: str) -> str:
            return wait_for(lambda: (said := ctl(node, "backup", "create", "--cluster", *words))
                            .returncode == 0 and said).stderr
        for _ in range(2):
            by_hand()
        self.assertEqual(self.listed()["backups"][-1]["time"], scheduled)
        self.assertIn("scheduled ones too", by_hand(self.target, "--keep", "1"))
        self.assertEqual(len(self.listed()["backups"]), 1)

    def test_a_hole_shows_in_the_status_and_gets_a_new_backup(self) -> None:
        node = self.begin(self.node())
        wait_for(lambda: metric(node, "parley_backup_verified_timestamp_seconds"))
        self.ship(node, "in the hole")
        max(pathlib.Path(self.target).glob("changes/*.p*")).unlink()
        self.assertIn("is missing", ctl(node, "backup", "verify").stderr)
        self.assertIn("verification of the backups failed", ctl(node, "status").stdout)
        self.ship(node, "behind it")
        self.assertEqual(self.restored_texts(), ["in the hole", "behind it"])

    def test_a_restore_counts_the_files_that_were_shipped(self) -> None:
        node = self.begin(self.node())
        wait_for(lambda: self.listed()["backups"])
        send_file(node, self.ada, "@bob", b"after the backup")
        self.ship(node, "behind the file")
        said = run(PARLEYCTL, "--json", "backup", "restore", self.target, self.place / "data",
                   "--as", "copy")
        self.assertEqual(json.loads(said.stdout)["files"], 1)

    def test_compact_can_wait_for_its_end(self) -> None:
        node = self.node()
        self.assertFalse(node.ctl("compact", "--wait")["merging"])
        self.assertEqual(metric(node, "parley_store_compactions"), 0)
        logged(node, "files-merged")


if __name__ == "__main__":
    unittest.main()
