#!/usr/bin/env python3
"""`actors` and `top` show who is busy under known names, and `inspect` takes each of their rows."""
import concurrent.futures
import contextlib
import re
import threading
import unittest
from collections.abc import Iterator
from typing import Any

from app_backend import App, ClusterApp, Requests, Stream, unique
from operating import ctl, data_of, insist, succeed
from webhook_receiver import wait_for

QUICK = ("--every", "0.1")
RENAMED = {"courier": "outbox_relay", "gate": "outgoing_router", "keeper": "file_replicator"}


class Looking(Requests):
    def printed(self, *words: str, key: str | None = None) -> str:
        said = ctl(self.node, *words, key=key)
        self.assertEqual(said.returncode, 0, said.stderr)
        return str(said.stdout)

    def rows(self, *words: str) -> Any:
        return self.node.ctl("actors", *QUICK, "--limit", "2000", *words)["actors"]

    @contextlib.contextmanager
    def writing(self, token: str, to: str) -> Iterator[None]:
        stop = threading.Event()

        def write() -> None:
            while not stop.is_set():
                succeed(self.node, "POST", f"/v1/conversations/{to}/messages", {"text": "a"}, token)
        with concurrent.futures.ThreadPoolExecutor() as pool:
            writer = pool.submit(write)
            try:
                yield
            finally:
                stop.set()
            writer.result()


class OneNode(App, Looking):
    options = ("--io-threads", "2")

    @classmethod
    def setUpClass(cls) -> None:
        super().setUpClass()
        cls.ada, cls.bob = cls.node.account("ada"), cls.node.account("bob")

    def setUp(self) -> None:
        self.stream(self.bob)  # A room with a member online stays in memory.
        self.room = self.does(self.ada, "POST rooms", {"title": "Tea", "members": ["bob"]})["room"]

    def test_both_commands_begin_with_the_kinds_and_show_the_busiest_by_name(self) -> None:
        expected = (r"(?ms)\A(ready .*?\n)?KIND +ACTORS +RATE +WORKED +WAITED +WAITING +MEMORY$"
                    r".*^ACTOR +NAME +RATE +WORKED +WAITED .*^room/\d+@1 +Tea "
                    r".*^inbox/\d+@1 +bob .*^session/\d+@1 +bob .*^journal@1 ")
        with self.writing(self.ada, self.room):
            for words in (["actors"], ["top", "--rounds", "1"]):
                wait_for(lambda x=words: re.search(expected, self.printed(*x, *QUICK)))

    def test_rooms_are_shown_although_other_actors_rank_higher(self) -> None:
        table = self.printed("actors", *QUICK, "--limit", "4", "--sort", "age").split("\n\n")[1]
        kinds = re.findall(r"(?m)^([a-z_]+)[/@]", table)
        self.assertEqual((len(kinds), kinds[:3]), (4, ["room", "inbox", "session"]))

    def test_names_are_those_that_commands_take(self) -> None:
        app_id = unique("user")
        user = self.user(app_id)
        self.stream(user.token)
        expected = {("room", f"id:{app_id},id:{app_id}"), ("inbox", f"id:{app_id}"),
                    ("session", f"id:{app_id}")}
        with self.writing(user.token, f"@{user.name}"), self.writing(self.ada, "@bob"):
            wait_for(lambda: expected | {("room", "ada,bob")}
                     <= {(x["kind"], x["name"]) for x in self.rows()})
            for kind, name in expected:
                wait_for(lambda x=kind, y=name: self.rows("--kind", x, "--of", y))

    def test_busy_actors_have_worked_and_their_mail_has_waited(self) -> None:
        def is_timed(*words: str) -> bool:
            return any(0 < x["worked"] <= 1_000_000 and x["waited"] for x in self.rows(*words))
        with self.writing(self.ada, self.room):
            wait_for(lambda: is_timed("--of", self.room) and is_timed("--kind", "journal"))
            for column in ("worked", "waited"):
                times = [x[column] or 0 for x in self.rows("--sort", column)]
                self.assertEqual(times, sorted(times, reverse=True))
        idle, = self.rows("--kind", "archiver")
        self.assertEqual((idle["worked"], idle["waited"]), (0, None))

    def test_memory_that_is_not_measured_is_a_dash_and_stays_0_in_json(self) -> None:
        self.assertRegex(self.printed("actors", *QUICK, "--kind", "archiver"),
                         r"(?m)^archiver@1 +- +0\.0 +0\.0 ms +- +0 +- ")
        self.assertEqual(self.rows("--kind", "archiver")[0]["memory"], 0)

    def test_text_has_the_names_of_the_source_and_json_the_released_ones(self) -> None:
        self.assertNotRegex(self.printed("actors", *QUICK, "--limit", "2000"), "|".join(RENAMED))
        for released, source in RENAMED.items():
            for name in (released, source):
                self.assertIn(source, self.printed("actors", *QUICK, "--kind", name))
                for said in (self.node.ctl("actors", *QUICK, "--kind", name),
                             self.operate(f"GET actors?over_ms=100&kind={name}")):
                    self.assertEqual({x["kind"] for x in said["actors"]}, {released})
                    self.assertIn(released, said["kinds"])

    def test_inspect_shows_the_row_and_the_state(self) -> None:
        row, = self.rows("--of", self.room)
        text = self.printed("inspect", row["reference"])
        for line in ("name +Tea", f"conversation +{self.room}", "members +2"):
            self.assertRegex(text, rf"(?m)^  {line}$")

    def test_a_wrong_reference_is_refused_with_the_cause(self) -> None:
        for words, status, cause in (
                (["room/999999@1"], 1, "there is no actor room/999999@1"),
                (["journal@7"], 1, "node 7 is not in the cluster"),
                (["room/x@1"], 2, "neither KIND/NUMBER@NODE nor KIND@NODE"),
                (["room/5"], 2, "neither KIND/NUMBER@NODE nor KIND@NODE"),
                (["usr", "ada"], 2, "did you mean user?"),
                (["journal@1", "user", "ada"], 2, "either an actor"),
                ([], 2, "either an actor")):
            said = ctl(self.node, "inspect", *words)
            self.assertEqual(said.returncode, status, words)
            self.assertIn(cause, said.stderr)

    def test_names_need_a_key_that_may_see_them_and_are_audited(self) -> None:
        data = data_of(self.node)
        for words in (["actors"], ["inspect", self.rows("--of", self.room)[0]["reference"]]):
            said = ctl(self.node, *words, key=data / "moderator.key")
            self.assertEqual((said.returncode, said.stdout), (1, ""))
        for _ in range(2):
            wait_for(lambda: "Tea" in self.printed("actors", *QUICK, "--of", self.room,
                                                   key=data / "viewer.key"))
        self.printed("inspect", "user", "bob", key=data / "viewer.key")
        wait_for(lambda: re.search("admin-inspect .* key=viewer", (data / "audit.log").read_text()))
        self.assertEqual(
            len(re.findall("admin-actors .* key=viewer", (data / "audit.log").read_text())), 1)


class ThreeNodes(ClusterApp, Looking):
    options = ("--io-threads", "2")

    def test_each_reference_is_unique_and_inspect_takes_it_at_another_node(self) -> None:
        ada, bob = self.node.account("ada"), self.node.account("bob")
        self.stream(bob)
        for node in self.nodes * 4:
            self.enterContext(Stream(node))
        self.enterContext(self.writing(ada, "@bob"))

        def rows_with_the_chat() -> Any:
            rows = self.rows("--at", "all")
            return any(x["name"] == "ada,bob" for x in rows) and rows
        rows = wait_for(rows_with_the_chat)
        self.assertEqual(len({x["reference"] for x in rows}), len(rows))
        self.assertLess(len({x["actor"] for x in rows}), len(rows))

        # The replica of the shard map is listed as that of a 65th shard, and reports no state.
        rows = [x for x in rows if (x["kind"], x["of"]) != ("replica", "shard 64")]
        # Other rooms, inboxes and sessions may end at any time.
        lasting = {x["kind"]: x for x in rows if x["name"] in ("bob", "ada,bob")
                   or x["kind"] not in ("room", "inbox", "state_writer", "session")}
        with concurrent.futures.ThreadPoolExecutor(8) as pool:
            said = dict(zip(lasting, pool.map(
                lambda x: insist(self.nodes[x["node"] % 3], "inspect", x["reference"]),
                lasting.values())))
        for kind, row in lasting.items():
            self.assertEqual([said[kind]["actor"][x] for x in ("reference", "actor")],
                             [row["reference"], row["actor"]])
        self.assertEqual({x for x in said if "state" in said[x]},
                         {"room", "inbox", "session", "shard", "replica", "peer", "journal"})
        self.assertEqual(said["session"]["state"]["user"], "bob")


if __name__ == "__main__":
    unittest.main()
