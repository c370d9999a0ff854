#!/usr/bin/env python3
"""The service `setup` of compose.yaml, as a process beside a node that has the image's options."""
import contextlib
import http.client
import json
import os
import pathlib
import subprocess
import tempfile
import unittest

import yaml

from http_node import PATIENCE
from installation import BIN, SOURCE
from own_network import enter_own_network, ip

SERVICES = yaml.safe_load((SOURCE / "packaging/compose.yaml").read_text())["services"]
CONTAINER = "10.88.0.2"  # An engine forwards a published port to such an address.
ADA = {"name": "ada", "password": "correct horse"}


class ComposeTest(unittest.TestCase):
    def setUp(self) -> None:
        self.place = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.image = {"PATH": f"{BIN}:{os.defpath}", "PARLEY_LISTEN": "0.0.0.0:7710"}
        node = self.enterContext(subprocess.Popen(
            ["parleyd"], cwd=self.place, env=self.image | SERVICES["parley"]["environment"],
            stdout=subprocess.PIPE, text=True))
        self.addCleanup(node.terminate)
        self.assertIn("listens for clients", node.stdout.readline())

    def run_setup(self) -> None:
        setup = SERVICES["setup"]
        subprocess.run([*setup["entrypoint"], *setup["command"]], cwd=self.place, env=self.image,
                       timeout=PATIENCE, check=True)

    def ask(self, method: str, path: str, body: dict, **headers: str) -> tuple[int, dict]:
        with contextlib.closing(http.client.HTTPConnection(CONTAINER, 7710)) as connection:
            connection.request(method, f"/v1/{path}", json.dumps(body),
                               {"Content-Type": "application/json", **headers})
            answer = connection.getresponse()
            return answer.status, json.load(answer)

    def put_settings(self, **fields: object) -> dict:
        token = (self.place / "parley-data/service.token").read_text().strip()
        status, settings = self.ask("PUT", "settings", fields,
                                    Authorization=f"Bearer service~{token}")
        self.assertEqual(status, 200)
        return settings

    def test_it_opens_registration_at_a_new_node(self) -> None:
        self.assertEqual(self.ask("POST", "users", ADA)[0], 403)
        self.run_setup()
        self.assertEqual(self.ask("POST", "users", ADA)[0], 201)

    def test_it_does_not_reopen_registration(self) -> None:
        self.put_settings(registration="closed")
        self.run_setup()
        self.assertEqual(self.ask("POST", "users", ADA)[0], 403)

    def test_it_resets_no_setting(self) -> None:
        before = self.put_settings(search=True)
        self.run_setup()
        self.assertEqual(self.put_settings(), before)


if __name__ == "__main__":
    enter_own_network()
    ip(f"address add {CONTAINER}/32 dev lo")
    unittest.main()
