#!/usr/bin/env python3
"""Until the app sets `registration`, only direct callers at a node for local use can register."""
import http.client
import os
import ssl
import subprocess
import unittest

from app_backend import Stream, unique
from audit_trail import PASSWORD, Audited
from http_node import BIN, PATIENCE, Node, exchange
from ports import free_port
from webhook_receiver import self_signed

FORWARDED = ({"X_Forwarded_For": "127.0.0.1"}, {"Forwarded": "for=127.0.0.1"},
             {"X_Real_IP": "127.0.0.1"})
ORIGIN = ("--web-origin", "https://shop.example")


class Registration(Audited):
    def register(self, **fields):
        return self.ask("", "POST users", {"name": unique("mal"), "password": PASSWORD}, **fields)

    def assert_refused(self, said):
        self.assertEqual((said.status, said.json.get("code")), (403, "forbidden"))
        self.assertIn("'registration'", said.bytes.decode())

    def setting(self):
        return self.does(self.key, "GET settings")["registration"]

    def test_by_default_only_a_direct_caller_registers(self):
        self.start_node()
        self.assertEqual((self.setting(), self.register().status), ("local", 201))
        for fields in FORWARDED:
            with self.subTest(fields):
                self.assert_refused(self.register(**fields))

    def test_a_direct_request_does_not_admit_a_forwarded_one_on_its_connection(self):
        self.start_node()
        connection = http.client.HTTPConnection("127.0.0.1", self.node.port, timeout=PATIENCE)
        self.addCleanup(connection.close)
        statuses = [exchange(connection, "POST", "/v1/users",
                             {"name": unique("mal"), "password": PASSWORD}, **fields).status
                    for fields in ({}, FORWARDED[0])]
        self.assertEqual(statuses, [201, 403])

    def test_an_option_for_a_proxy_or_an_origin_admits_nobody(self):
        for options in (("--trusted-proxy", "127.0.0.1"), ORIGIN,
                        ("--advertise-web", "https://chat.example.org"),
                        ("--web-listen", f"127.0.0.1:{free_port()}")):
            with self.subTest(options):
                self.start_node(*options)
                self.assert_refused(self.register())
                with Stream(self.node) as stream:
                    said = stream.ask("register", name="mal", password=PASSWORD)
                self.assertEqual(said["error"]["code"], "forbidden")
                self.refused("unknown_user", self.key, "GET users/@mal")
                self.user()

    def test_tls_admits_nobody(self):
        place = self.folder()
        self_signed(place)
        node = self.enterContext(Node("--tls-cert", f"{place}/cert", "--tls-key", f"{place}/key"))
        connection = http.client.HTTPSConnection(
            "localhost", node.port, timeout=PATIENCE,
            context=ssl.create_default_context(cafile=f"{place}/cert"))
        self.addCleanup(connection.close)
        self.assert_refused(
            exchange(connection, "POST", "/v1/users", {"name": "mal", "password": PASSWORD}))

    def test_the_refusal_does_not_reveal_whether_a_name_exists(self):
        self.start_node(*ORIGIN)
        self.assert_refused(
            self.ask("", "POST users", {"name": "shop", "password": PASSWORD}))

    def test_open_admits_everybody_and_survives_a_restart_and_other_changes(self):
        self.start_node(*ORIGIN)
        self.does(self.key, "PUT settings", {"registration": "open"})
        self.does(self.key, "PUT settings", {"search": True})
        self.restart()
        self.assertEqual((self.setting(), self.register(**FORWARDED[0]).status), ("open", 201))
        self.does(self.key, "PUT settings", {"registration": "local"})
        self.assert_refused(self.register())

    def test_closed_also_refuses_a_direct_caller(self):
        self.start_node()
        self.does(self.key, "PUT settings", {"registration": "closed"})
        self.assert_refused(self.register())

    def test_the_swarm_names_the_option_that_it_needs(self):
        self.start_node(*ORIGIN)
        done = subprocess.run(
            [os.path.join(BIN, "parley-swarm"), "--connect", f"127.0.0.1:{self.node.port}",
             "--users", "2"], capture_output=True, text=True, check=False, timeout=PATIENCE)
        self.assertNotEqual(done.returncode, 0)
        self.assertIn("--service-token", done.stdout + done.stderr)


if __name__ == "__main__":
    unittest.main()
