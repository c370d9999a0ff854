#!/usr/bin/env python3
"""One node with a bad disk or wrong settings is named, and the others do its work."""
import os
import pathlib
import shutil
import tempfile
import time
import unittest
import unittest.mock

from http_node import BIN, Cluster, Node
from operating import (Chain, ctl, data_of, download, key_file, logged, metric, request, run, send,
                       send_file)
from ports import free_port
from webhook_receiver import wait_for


def restart(node, *options):
    node.kill()
    node.options = options
    node.start()


class Case(unittest.TestCase):
    def setUp(self):
        self.place = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def wait_until_it_leads_nothing(self, node, others):
        wait_for(lambda: metric(node, "parley_unfit_to_lead") == 1
                 and sum(metric(x, "parley_groups_led") for x in others) == 65)
        self.assertEqual([metric(x, "parley_unfit_to_lead") for x in others], [0, 0])


class Disks(Case):
    def test_a_node_with_a_full_or_very_slow_disk_leaves_leading_to_the_others(self):
        *others, sick = self.enterContext(Cluster()).nodes
        well = sick.options
        chain = Chain(others[0], "writer", friends=20)
        self.addCleanup(chain.end)

        slow = self.place / "slow"
        with unittest.mock.patch.dict(os.environ, LD_PRELOAD=f"{BIN}/../lib/bad_disk.so",
                                      BAD_DISK_SYNC_MS="1500", BAD_DISK_SLOW_WHILE=str(slow)):
            restart(sick, *well)
        wait_for(lambda: metric(sick, "parley_groups_led"))
        slow.touch()
        self.wait_until_it_leads_nothing(sick, others)
        self.assertIn("the disk is very slow", ctl(others[0], "--at", "all", "status").stdout)
        chain.wait_for_more(20)

        restart(sick, *well, "--disk-reserve", "1000000000")
        self.wait_until_it_leads_nothing(sick, others)
        self.assertIn("the disk is nearly full", logged(sick, "unfit-to-lead"))
        for friend in chain.friends:
            send(others[0], chain.token, "@" + friend, text="-1")


class Settings(Case):
    def test_a_node_with_another_prefix_is_named_and_loses_no_file(self):
        files = ("--files", str(self.place / "files"), "--file-cache", "0")
        nodes = self.enterContext(Cluster(*files)).nodes
        *others, odd = nodes
        shared = odd.options[:-len(files)]
        restart(odd, *shared, "--files", str(self.place / "typo"), "--search")
        self.wait_until_it_leads_nothing(odd, others)
        warnings = odd.ctl("status")["warnings"]
        self.assertIn("this node differs from other nodes in --files, so it takes no uploads",
                      warnings)
        self.assertIn("this node differs from other nodes in --search", warnings)
        self.assertEqual([metric(x, "parley_settings_differ") for x in nodes], [0, 0, 1])
        sent = []
        for number in range(12):
            token = odd.account(f"user{number}")
            chat = f"@user{number}"
            sent.append((token, chat, send_file(odd, token, chat, token.encode())))
        self.assertFalse((self.place / "typo").exists())

        restart(odd, *shared, *files)
        wait_for(lambda: metric(odd, "parley_groups_led") and not odd.ctl("status")["warnings"])
        for token, chat, seq in sent:
            self.assertEqual(download(odd, token, chat, seq), token.encode())

    def test_a_single_node_takes_no_upload_for_a_place_that_is_not_its_own(self):
        right = ("--files", str(self.place / "files"), "--files-key", key_file(self.place))
        node = self.enterContext(Node(*right))
        ada = node.account("ada")
        with Node("--files", str(self.place / "others"), *right[2:]):
            pass
        for options, why in (((*right[:3], key_file(self.place)), "--files-key"),
                             (right[:2], "--files-key"),
                             (("--files", str(self.place / "typo"), *right[2:]), "(--files)"),
                             (("--files", str(self.place / "others"), *right[2:]),
                              "another cluster")):
            restart(node, *options)
            self.assertIn(why, logged(node, "bucket-refused"))
            said = request(node, "POST", "/v1/files", b"lost?", ada)
            self.assertEqual(said.json["code"], "retry")
            self.assertEqual(metric(node, "parley_uploads_refused"), 1)
            send(node, ada, "@ada", text="goes on")
        shutil.copytree(self.place / "files", self.place / "moved")
        restart(node, "--files", str(self.place / "moved"), *right[2:])
        self.assertEqual(download(node, ada, "@ada", send_file(node, ada, "@ada", b"x")), b"x")


class Watching(Case):
    def test_a_file_that_the_bucket_has_lost_is_counted_and_a_cached_one_is_put_back(self):
        node = self.enterContext(Node("--files", str(self.place / "files")))
        ada = node.account("ada")
        lost = send_file(node, ada, "@ada", b"lost")
        node.kill()
        shutil.rmtree(data_of(node) / "files")
        node.start()
        send_file(node, ada, "@ada", b"cached")
        for part in list(self.place.glob("files/*/*")):
            part.unlink()
        said = request(node, "GET", f"/v1/conversations/@ada/messages/{lost}/file", None, ada)
        self.assertEqual(said.status, 404)
        wait_for(lambda: metric(node, "parley_files_lost") == 1)
        logged(node, "file-lost")
        part, = wait_for(lambda: list(self.place.glob("files/*/*.0.1")))
        self.assertTrue(part.read_bytes().endswith(b"cached"))

    def test_the_end_of_an_authority_counts_as_the_end_of_its_certificate(self):
        def openssl(words):
            self.assertEqual(run("openssl", *words.format(self.place).split()).returncode, 0)
        openssl("req -x509 -newkey ed25519 -nodes -days 5 -subj /CN=ca -keyout {0}/ca.key"
                " -out {0}/ca.pem")
        openssl("req -x509 -newkey ed25519 -nodes -days 825 -subj /CN=node -CA {0}/ca.pem"
                " -CAkey {0}/ca.key -keyout {0}/node.key -out {0}/node.pem")
        node = self.enterContext(Node(
            "--node", "1", "--nodes", f"1=127.0.0.1:{free_port()}",
            "--cluster-key", key_file(self.place),
            "--node-ca", f"{self.place}/ca.pem", "--node-cert", f"{self.place}/node.pem",
            "--node-cert-key", f"{self.place}/node.key"))
        ends = metric(node, 'parley_certificate_expires_timestamp_seconds{of="nodes"}')
        self.assertEqual(round((ends - time.time()) / 86400), 5)


if __name__ == "__main__":
    unittest.main()
