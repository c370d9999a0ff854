#!/usr/bin/env python3
"""A rescue chooses its sources, leaves them unchanged, and takes over."""
import contextlib
import http.client
import shutil
import signal
import subprocess
import time
import unittest

from app_backend import LONG
from http_node import Cluster, Node
from ports import free_port
from rescuing import NodeFrom, Rescues, fingerprint, operating
from webhook_receiver import wait_for


class LastChain(operating.Chain):
    """Writes until its node dies."""

    def run(self) -> None:
        with contextlib.suppress(OSError, http.client.HTTPException):
            super().run()


class Clusters(Rescues):
    def test_one_node_of_three_founds_a_cluster_while_an_old_node_returns(self) -> None:
        old = self.enterContext(Cluster()).nodes
        target, survivor = self.place / "backups", operating.data_of(old[2])
        operating.insist(old[0], "backup", "schedule", str(target), "--every", "6h", "--continuous")
        chain = operating.Chain(old[0], "ada")
        chain.wait_for_more(12)
        old[2].kill()
        chain.wait_for_more(6)
        chain.end()
        self.assert_refused("the old majority answers", survivor)
        wait_for(lambda: operating.insist(old[0], "backup", "list").get("shipped", 0)
                 > chain.acknowledged[-1], backs_off=True)
        old[1].kill()
        self.assertIn("node 1 at", " ".join(self.offline("rescue", survivor)["warnings"]))
        old[0].kill()

        before = fingerprint(survivor)
        into, report = self.rescue(survivor, "--target", target)
        self.assertEqual(fingerprint(survivor), before)
        self.assertIn("target", {x["source"] for x in report["shards"]})
        self.assertEqual(len(list(target.glob("fenced/*"))), 1)
        self.offline("store", "check", into)

        # The worst case: the same cluster key, and the old node finds new ones at two addresses.
        _, _, _, nodes, _, key, *_ = old[0].options
        nodes = ",".join([f"1=127.0.0.1:{free_port()}", *nodes.split(",")[1:]])
        new = [self.enterContext(NodeFrom(into, "--node", str(i), "--nodes", nodes,
                                          "--cluster-key", key)) for i in (1, 2, 3)]
        # As after an earlier release, the old node has no record of its target, and sees no fence.
        (operating.data_of(old[0]) / "fence-target").unlink(missing_ok=True)
        old[0].start()
        operating.logged(new[1], "frame-refused")
        self.assertEqual(chain.restored_at(new[2]), list(range(len(chain.acknowledged))))
        seq = operating.send(new[0], chain.token, "@ada.0", text="again")
        self.assertEqual(operating.history(new[1], chain.token, "@ada.0")[-1]["seq"], seq)
        wait_for(lambda: operating.insist(new[0], "backup", "list")["incarnation"]["role"]
                 == "successor")
        for node in new:
            node.kill()
            self.offline("store", "check", operating.data_of(node))
        stored = [self.offline("store", "stats", operating.data_of(x))["messages"] for x in new]
        self.assertGreater(sorted(stored)[1], self.offline("store", "stats", into)["messages"])
        self.assert_refused("another cluster or incarnation", survivor, operating.data_of(new[0]))

    @unittest.skipUnless(LONG, "it is a campaign")
    def test_three_disks_of_five_that_died_under_load_need_no_target(self) -> None:
        old = self.enterContext(Cluster(size=5)).nodes
        chain = LastChain(old[0], "ada")
        chain.wait_for_more(30)
        for node in old:
            node.kill()
        chain.end()
        disks = [operating.data_of(x) for x in old]
        self.assert_refused("no source has", disks[0], "--into", self.new_path())
        self.go_on_from(*disks[:3])
        operating.send(self.node, chain.token, "@ada.0", text="again")
        self.check_after_kill()
        self.go_on_from(*disks[1:])  # Each majority had one of these.
        self.assertLessEqual(set(range(len(chain.acknowledged))),
                             {int(x["file"]["name"] if "file" in x else x.get("text", -1))
                              for friend in chain.friends
                              for x in self.history(chain.token, f"@{friend}")})


class Sources(Rescues):
    def test_a_target_that_was_not_named_is_pointed_out_and_left_alone(self) -> None:
        self.found_alone()
        target = self.place / "backups"
        operating.insist(self.node, "backup", "schedule", str(target), "--every", "6h")
        wait_for(lambda: self.node.operate("GET", "backups").json["backups"])
        into, report = self.rescue(self.disk_after_kill())
        self.assertIn(str(target), report["warnings"][0])
        operating.logged(self.enterContext(NodeFrom(into)), "took-over")
        self.assertEqual(list(target.glob("fenced/*")), [])

    def test_a_longer_log_wins_over_the_target_unless_it_was_overruled(self) -> None:
        self.found_alone()
        ada, target = self.node.account("ada"), self.place / "backups"
        self.send_file(ada, "@ada", b"plan")
        fork = self.disk_after_kill()
        self.node.start()
        self.send(ada, "@ada", "shipped")
        operating.insist(self.node, "backup", "create", "--cluster", str(target))
        self.send(ada, "@ada", "later")
        ahead = self.disk_after_kill()
        shutil.rmtree(ahead / "files")
        self.node = self.enterContext(NodeFrom(fork, *self.cluster))
        for _ in range(9):
            self.send(ada, "@ada", "overruled")
        overruled = self.disk_after_kill()

        self.assertEqual(self.go_on_from(ahead, "--target", target), {})
        self.assertEqual(self.texts(ada, "@ada")[1:], ["shipped", "later"])
        self.assertEqual(operating.download(self.node, ada, "@ada", 1), b"plan")
        self.assertIn("unused_replicas", self.go_on_from(overruled, "--target", target))
        self.assertEqual(self.texts(ada, "@ada")[1:], ["shipped"])

    def test_the_changes_of_a_rescued_node_continue_the_rescued_state_at_once(self) -> None:
        self.found_alone()
        ada, target = self.node.account("ada"), self.place / "backups"

        def shipped() -> int:
            return int(self.node.operate("GET", "backups").json.get("shipped") or 0)
        operating.insist(self.node, "backup", "schedule", str(target), "--every", "6h",
                         "--continuous")
        wait_for(shipped)
        self.node.process.send_signal(signal.SIGSTOP)
        hidden = target.rename(self.place / "hidden")
        target.touch()  # Nothing is shipped meanwhile.
        self.node.process.send_signal(signal.SIGCONT)
        self.send(ada, "@ada", "only on the disk")
        disk = self.disk_after_kill()
        target.unlink()
        hidden.rename(target)
        self.go_on_from(disk, "--target", target)
        self.send(ada, "@ada", "afterwards")
        sent = time.time_ns() // 1000
        wait_for(lambda: shipped() > sent)
        self.node.kill()
        for own_backup in sorted(target.glob("backups/*"))[2:]:
            own_backup.unlink()
        self.node = self.enterContext(Node("--restore", str(target), "--restore-as", "copy"))
        self.assertEqual(self.texts(ada, "@ada"), ["only on the disk", "afterwards"])

    def test_an_encrypted_node_with_a_bucket_is_rescued_and_fenced(self) -> None:
        data_key = ("--data-key", operating.key_file(self.place))
        bucket = ("--files", str(self.place / "files"),
                  "--files-key", operating.key_file(self.place))
        self.found_alone(*data_key, *bucket)
        ada, old = self.node.account("ada"), self.node
        self.send_file(ada, "@ada", b"plan")
        disk = self.disk_after_kill()
        shutil.rmtree(disk / "files")
        self.assert_refused("is encrypted", disk)
        self.assert_refused("give --files", disk, *data_key, "--into", self.new_path())
        into, _ = self.rescue(disk, *data_key, *bucket)
        self.assertIn("event=fenced", operating.start_again(old).stderr)
        self.offline("store", "check", into, *data_key, "--without-files")
        with NodeFrom(into, *data_key, *bucket) as new:
            self.assertEqual(operating.download(new, ada, "@ada", 1), b"plan")

    def test_nothing_is_given_up_without_consent(self) -> None:
        self.found_alone()
        ada, into = self.node.account("ada"), self.new_path()
        self.send_file(ada, "@ada", b"plan")
        self.send(ada, "@ada", "stays")
        self.assert_refused("is used by a node", operating.data_of(self.node))
        disk = self.disk_after_kill()
        file, = disk.glob("files/contents/*/*")
        file.write_bytes(file.read_bytes().replace(b"plan", b"plum"))
        before = fingerprint(disk)
        self.assert_refused("64 of 64 shards from", disk, "--into", into)
        self.assert_refused("is not empty", disk, "--into", self.place, "--yes")
        self.assert_refused("must not change", disk, "--into", disk / "new", "--yes")
        partial = self.without(disk, [7, 8])
        self.assert_refused("no source has 2 of", partial, "--into", into, "--yes")
        said = subprocess.run([operating.PARLEYCTL, "rescue", disk, "--into", into], input="y\nn\n",
                              capture_output=True, text=True, check=False)
        self.assertIn("lost files", said.stderr)
        self.assertEqual((said.returncode, list(into.iterdir())), (1, []))

        self.assertEqual(self.go_on_from(disk)["lost_files"], [file.name])
        self.assertEqual(fingerprint(disk), before)
        wait_for(lambda: self.texts(ada, "@ada") == ["stays"])
        seq = self.send_file(ada, "@ada", b"plan")
        self.assertEqual(operating.download(self.node, ada, "@ada", seq), b"plan")
        self.check_after_kill()
        self.assert_refused("not belong to a node of a cluster", operating.data_of(self.node))
        self.found_alone()
        self.assert_refused("another cluster", disk, self.disk_after_kill())


if __name__ == "__main__":
    unittest.main()
