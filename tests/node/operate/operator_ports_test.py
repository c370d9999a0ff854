#!/usr/bin/env python3
"""TLS at both ports for operators, and the dashboard's codes and sessions."""
import http.client
import json
import signal
import ssl
import tempfile
import unittest

from http_node import PARLEYD, Node, exchange
from operating import ctl, data_of, run
from webhook_receiver import wait_for


def make_certificate(place):
    made = run("openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=operators",
               "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", f"{place}/key.pem", "-out",
               f"{place}/cert.pem")
    assert made.returncode == 0, made.stderr
    return f"{place}/cert.pem", f"{place}/key.pem"


class WithTls(unittest.TestCase):
    def setUp(self):
        self.place = self.enterContext(tempfile.TemporaryDirectory())
        self.certificate, key = make_certificate(self.place)
        self.node = self.enterContext(Node("--admin-cert", self.certificate,
                                           "--admin-cert-key", key))

    def status(self):
        return ctl(self.node, "--admin-ca", self.certificate, "status")

    def test_parleyctl_and_https_need_the_certificate(self):
        self.assertEqual(self.status().returncode, 0)
        self.assertIn("--admin-tls", ctl(self.node, "status").stderr)
        self.assertIn("certificate", ctl(self.node, "--admin-tls", "status").stderr)
        connection = http.client.HTTPSConnection(
            "127.0.0.1", self.node.monitoring,
            context=ssl.create_default_context(cafile=self.certificate))
        said = exchange(connection, "GET", "/v1/figures", token=self.node.secret("admin.key"))
        self.assertIn("operators", said.json["parley_certificate_expires_timestamp_seconds"])
        self.assertRaises((OSError, http.client.HTTPException), self.node.metrics)
        health = ctl(self.node, "--admin-ca", self.certificate, "health", "--http",
                     f"127.0.0.1:{self.node.monitoring}")
        self.assertEqual(health.stdout, "healthy\n", health.stderr)
        link = ctl(self.node, "--admin-ca", self.certificate, "dashboard").stdout
        self.assertTrue(link.startswith("https://127.0.0.1:"), link)

    def test_sighup_reads_a_new_certificate(self):
        make_certificate(self.place)
        self.assertNotEqual(self.status().returncode, 0)
        self.node.process.send_signal(signal.SIGHUP)
        wait_for(lambda: self.status().returncode == 0)

    def test_an_address_beyond_loopback_needs_a_certificate(self):
        said = run(PARLEYD, "--data-dir", f"{self.place}/data", "--admin-listen", "0.0.0.0:0")
        self.assertEqual(said.returncode, 2)
        self.assertIn("--admin-cert", said.stderr)


class Sessions(unittest.TestCase):
    def setUp(self):
        self.node = self.enterContext(Node())

    def code(self, key=None):
        link = json.loads(ctl(self.node, "--json", "dashboard", key=key).stdout)["url"]
        self.assertTrue(link.startswith(f"http://127.0.0.1:{self.node.monitoring}/dashboard#"))
        return link.partition("#")[2]

    def trade(self, code):
        return self.node.operate("POST", "dashboard/session", {"code": code}, key="")

    def test_a_code_works_once_and_is_no_key(self):
        code = self.code()
        self.assertEqual(self.node.operate("GET", "status", key=code).status, 401)
        token = self.trade(code).json["token"]
        self.assertEqual(self.trade(code).status, 401)
        self.assertEqual(self.node.operate("POST", "compact", key=token).status, 200)
        self.assertEqual(self.node.operate("DELETE", "dashboard/session", key=token).status, 204)
        self.assertEqual(self.node.operate("GET", "status", key=token).status, 401)

    def test_a_session_has_the_rights_of_its_key_and_ends_with_it(self):
        token = self.trade(self.code(data_of(self.node) / "viewer.key")).json["token"]
        self.assertEqual(self.node.operate("GET", "dashboard/session", key=token).json["key"],
                         "viewer")
        self.assertEqual(self.node.operate("GET", "status", key=token).status, 200)
        for method, path in ("POST", "compact"), ("POST", "compact?at=1"), ("GET", "audit"):
            self.assertEqual(self.node.operate(method, path, key=token).status, 403, path)
        self.node.ctl("renew", "key")
        self.assertEqual(self.node.operate("GET", "status", key=token).status, 401)

    def test_a_viewer_lists_jobs_and_only_an_admin_repeats_erasures(self):
        def status(role, method, path):
            key = (data_of(self.node) / f"{role}.key").read_text().strip()
            return self.node.operate(method, path, key=key).status

        roles = "admin", "viewer", "moderator"
        self.assertEqual([status(x, "GET", "jobs") for x in roles], [200, 200, 403])
        # No restore waits for a review, so the admin gets 404.
        self.assertEqual([status(x, "POST", "backups/review/repeat-erasures") for x in roles],
                         [404, 403, 403])

    def test_a_page_under_another_name_gets_no_session(self):
        connection = http.client.HTTPConnection("127.0.0.1", self.node.monitoring)
        said = exchange(connection, "POST", "/v1/dashboard/session", {"code": self.code()},
                        Host="127.example.org")
        self.assertEqual(said.status, 421)

    def test_bad_input_is_refused_with_its_cause(self):
        for method, path, body, why in (
                ("POST", "dashboard/session", "{", "JSON"),
                ("GET", "actors?sort=size", None, "rate, waiting"),
                ("GET", "status?at=some", None, "at"),
                ("GET", "shards/64", None, "range"),
                ("GET", "conversations/ada", None, "NAME,NAME"),
                ("POST", "operators", {"name": "ada", "role": "root"}, "viewer, moderator"),
                ("POST", "backups", {"target": "relative"}, "absolute path"),
                ("PUT", "backups/schedule", {"target": "/x"}, "every_seconds")):
            said = self.node.operate(method, path, body)
            self.assertEqual(said.status, 400, path)
            self.assertIn(why, said.bytes.decode())


if __name__ == "__main__":
    unittest.main()
