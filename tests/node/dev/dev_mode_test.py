#!/usr/bin/env python3
"""`parleyd --dev` keeps away from production, and leaves nothing behind."""
import base64
import hmac
import os
import re
import signal
import subprocess
import tempfile
import time
import unittest

from dev_node import Development, DevNode
from http_node import PARLEYD, PATIENCE, Node
from webhook_receiver import Receiver

SECRET = "whsec_" + base64.b64encode(bytes(range(32))).decode()


class Life(Development):
    def setUp(self):
        self.place = self.enterContext(tempfile.TemporaryDirectory())

    def fails(self, status, *words):
        done = subprocess.run([PARLEYD, *words], input="", capture_output=True, text=True,
                              env={"TMPDIR": self.place}, timeout=PATIENCE, check=False)
        self.assertEqual(done.returncode, status, done.stderr)
        return done.stderr

    def test_it_ignores_variables_and_goes_with_its_input(self):
        with DevNode(TMPDIR=self.place, PARLEY_DATA_DIR=f"{self.place}/live", PARLEY_CONFINE="yes",
                     PARLEY_CONFIG_FILE="/missing", PARLEY_API_KEY="wrong") as node:
            node.register("ada")
            self.assertEqual(os.listdir(self.place), [node.place.name.name])
        self.assertEqual((node.process.returncode, os.listdir(self.place)), (0, []))

    def test_the_next_node_removes_the_data_of_a_killed_one_but_not_of_a_running_one(self):
        with DevNode(TMPDIR=self.place) as running, DevNode(TMPDIR=self.place) as killed:
            killed.kill()
            with DevNode(TMPDIR=self.place):
                self.assertEqual([x.place.name.exists() for x in (running, killed)], [True, False])

    def test_options_of_production_are_refused(self):
        file = self.enterContext(tempfile.NamedTemporaryFile("w"))
        print(f'data-dir = "{self.place}/live"', file=file, flush=True)
        for words in (["--data-dir", self.place], ["--cluster-key", file.name], ["--system"],
                      ["--nodes", "1=127.0.0.1:1"], ["--files", self.place],
                      ["--s3-url", "http://127.0.0.1:1"], ["--restore", self.place],
                      ["--jwt-jwks", "https://example.invalid/keys"], ["--config", file.name]):
            self.assertIn("--dev", self.fails(2, "--dev", "--fixture", *words))
        self.assertIn("--dev", self.fails(2, "--setup", file.name))
        self.assertIn(f"{file.name}:1:", self.fails(1, "--dev", "--fixture", "--setup", file.name))
        self.assertEqual(os.listdir(self.place), [])

    def test_people_get_a_key_and_users_with_history(self):
        with subprocess.Popen([PARLEYD, "--dev", "--confine", "--listen", "127.0.0.1:0"], text=True,
                              env={"TMPDIR": self.place}, stdout=subprocess.PIPE) as process:
            try:
                text = ""
                while "#token" not in text:
                    text += next(process.stdout)
                self.node = Node.__new__(Node)
                self.node.port = int(re.search(r"Node +\S+:(\d+)", text)[1])
                token, room = re.search(r"#token/(\S+)/chat/(\w+)", text).groups()
                self.assertIn("Welcome to the lobby!", self.texts(token, room))
                self.send(re.search(r"API key +(\S+)", text)[1], "key:lobby", "hello")
            finally:
                process.send_signal(signal.SIGINT)
        self.assertEqual(os.listdir(self.place), [])


class Guards(Development):
    def test_its_routes_need_the_admin_key_and_exist_nowhere_else(self):
        self.begin()
        usual = self.enterContext(Node())
        for route in ("POST", "dev/clock", {"seconds": 1}), ("GET", "dev/pushes", None):
            self.assertEqual([self.node.operate(*route, key).status
                              for key in (None, "", self.key, self.node.secret("viewer.key"))],
                             [200, 401, 403, 403])
            self.assertEqual(usual.operate(*route).status, 404)
        for body in {"seconds": -1}, {"seconds": 4e9}, {"seconds": 4 * 10**9}, {}, [], b"":
            self.assertEqual(self.node.operate("POST", "dev/clock", body).status, 400, body)

    def test_hosts_in_digits_and_local_pages_are_admitted(self):
        for node in map(self.enterContext, (Node(), DevNode("--listen", "0.0.0.0:0"))):
            for status, fields in [(200, {"Host": "10.0.2.2:7710"}), (200, {"Host": "[fec0::2]"}),
                                   (421, {"Host": "10.0.2.2.example.org"}),
                                   (200, {"Origin": "http://localhost:5173"}),
                                   (403, {"Origin": "http://10.0.2.2"})]:
                self.assertEqual(node.ask("GET", "/v1/limits", **fields).status, status, fields)


class Captures(Development):
    def test_only_receivers_on_loopback_are_called_and_signatures_keep_the_real_time(self):
        receiver = self.enterContext(Receiver())
        receiver.secret = SECRET
        self.begin(SECRET=SECRET, setup=f"""[webhooks]
            near = {{ url = "{receiver.url}", secret = {{ env = "SECRET" }} }}
            far = {{ url = "https://example.invalid", secret = {{ env = "SECRET" }} }}
            asked = {{ url = {{ env = "MISSING" }}, before_send = true, fail = "closed" }}""")
        self.advance(30 * 86400)
        self.send(self.ada.token, self.room, "hello")
        self.advance(0)
        self.assertEqual([x["text"] for x in receiver.of_type("message.created")], ["hello"])
        far, = (x for x in self.captured("webhooks") if "hello" in x["body"]
                and x["webhook"] == self.node.about["webhooks"]["far"]["id"])
        fields = far["headers"]
        signed = f"{fields['webhook-id']}.{fields['webhook-timestamp']}.{far['body']}".encode()
        digest = base64.b64encode(hmac.digest(bytes(range(32)), signed, "sha256")).decode()
        self.assertEqual((far["status"], fields["webhook-signature"]), (200, f"v1,{digest}"))
        self.assertLessEqual(int(fields["webhook-timestamp"]), time.time())

    def test_a_suspended_tenant_gets_no_pushes_until_it_is_let_in_again(self):
        self.begin()
        north = {"Parley_Tenant": "north"}
        eve = self.does(self.key, "POST users/id:eve/sessions", {}, **north)
        self.does(f"{eve['name']}~{eve['token']}", "PUT me/push",
                  {"app": "ios", "token": "ab" * 32})
        for suspended, text in (True, "held back"), (False, "pushed"):
            self.does(self.key, "PUT tenants/north", {"suspended": suspended})
            self.does(self.key, "POST conversations/id:eve/messages", {"text": text}, **north)
            self.advance(60)
        self.assertEqual([x["text"] for x in self.pushed()], ["pushed"])

    def test_the_oldest_are_dropped_and_counted(self):
        self.begin(setup="".join(f'webhooks.{x}.url = "https://{x}.invalid"\n' for x in "abcdefgh"))
        for _ in range(150):
            self.send(self.ada.token, self.room, "x" * 16000)
        # Webhooks have the lowest priority, so a busy machine may take any time for so many.
        page = {"last": 0, "dropped": 0}
        while not page["dropped"]:
            page = self.operate(f"GET dev/webhooks?after={page['last']}&wait=30")
        self.advance(0)
        page = self.operate("GET dev/webhooks")
        self.assertGreater(page["dropped"], 0)
        self.assertEqual([x["number"] for x in page["items"]],
                         [*range(page["dropped"] + 1, page["last"] + 1)])
        rest = self.operate(f"GET dev/webhooks?after={page['last']}&wait=0.01")
        self.assertEqual(rest["items"], [])


if __name__ == "__main__":
    unittest.main()
