#!/usr/bin/env python3
"""`parleyctl apply` makes a node equal to a file. The file here is that of the manual."""
import base64
import json
import os
import pathlib
import random
import re
import subprocess
import tempfile
import unittest

from app_backend import Requests, add_key
from http_node import BIN, Cluster, Node
from webhook_receiver import Receiver, wait_for

PAGE = pathlib.Path(__file__).resolve().parents[3] / "docs/build/setup.md"
SETUP = re.search(r"```toml\n(.*?)```", PAGE.read_text(), re.S)[1]


def new_secrets():
    return {"SHOP_KEY": f"parley_sk_shop~{os.urandom(32).hex()}",
            "ORDERS_SECRET": f"whsec_{base64.b64encode(os.urandom(32)).decode()}"}


class Apply(Requests):
    maxDiff = None

    def setUp(self):
        self.receiver = self.enterContext(Receiver())
        self.node = self.enterContext(Node())
        self.place = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.place / "insults.txt").write_text("dolt\r\n")
        self.renew_secrets()

    def renew_secrets(self):
        self.variables = {**new_secrets(), "ORDERS_URL": self.receiver.url}
        self.key, self.receiver.secret = self.variables["SHOP_KEY"], self.variables["ORDERS_SECRET"]
        subprocess.run(["openssl", "genpkey", "-algorithm", "EC", "-pkeyopt",
                        "ec_paramgen_curve:P-256", "-out", self.place / "AuthKey.p8"], check=True)

    def run_apply(self, text, *words, key="admin.key"):
        (self.place / "setup.toml").write_text(text)
        done = subprocess.run(
            [f"{BIN}/parleyctl", "--json", "--timeout", "60", "--node", self.node.admin,
             "--key-file", f"{self.node.place.name}/data/{key}", "apply", self.place / "setup.toml",
             "--connect", f"127.0.0.1:{self.node.port}", *words],
            env=self.variables, input="", capture_output=True, text=True, check=False)
        for secret in self.key, self.receiver.secret:
            self.assertNotIn(secret[-20:], done.stdout + done.stderr)
        return done

    def apply(self, text=SETUP, *words):
        done = self.run_apply(text, *words)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.report = json.loads(done.stdout)
        return [" ".join([x["action"], x["kind"], x["name"], *x["fields"]])
                for x in self.report["changes"]]

    def assert_it_works(self, text):
        north = {"Parley_Tenant": "north"}
        self.does(self.key, "PUT users/id:ada", {}, **north)
        room = self.does(self.key, "PUT rooms/key:help",
                         {"title": "Help", "type": "support", "members": ["id:ada"]}, **north)
        made = self.does(self.key, "POST users/id:ada/tokens", {}, **north)
        ada = f"{made['name']}~{made['token']}"
        self.refused("refused", ada, f"POST conversations/{room['room']}/messages",
                     {"text": "casino"})
        self.send(ada, room["room"], f"{text} dolt")
        wait_for(lambda: f"{text} ****" in str(self.receiver.of_type("message.created")))

    def test_a_check_shows_what_the_first_run_does_and_a_second_changes_nothing(self):
        planned = self.apply(SETUP, "--check")
        self.assertEqual(len(planned), 9)
        self.assertEqual(self.apply(), planned)
        self.assert_it_works("hello")
        self.assertEqual(self.apply(SETUP, "--prune", "--prune-tenants"), [])

    def test_any_node_of_a_cluster_takes_it(self):
        nodes = self.enterContext(Cluster()).nodes
        for self.node, count in zip(nodes, (9, 0, 0)):
            self.assertEqual(len(self.apply()), count)

    def test_new_secrets_replace_the_old_ones(self):
        self.apply()
        old = self.key
        self.renew_secrets()
        self.assertEqual(self.apply(), ["change webhook orders secret", "change push app ios key",
                                        "change key shop/backend secret"])
        self.refused("wrong_credentials", old, "GET users")
        self.assert_it_works("again")

    def test_what_was_made_by_hand_keeps_its_secret_its_id_and_its_pause(self):
        key = add_key(self.node, "send", name="backend")
        hook = self.node.ctl("webhook", "add", self.receiver.url, "--tag", "old")["id"]
        self.node.ctl("webhook", "off", str(hook))
        changes = self.apply(re.sub("secret = .*", "", SETUP))
        self.assertIn("change webhook orders name events tags", changes)
        self.assertEqual((self.report["webhooks"], self.report["keys"]),
                         ({"orders": {"id": hook}}, {}))
        self.assertEqual(self.node.ctl("webhook", "show", str(hook))["state"], "off")
        self.does(key, "GET users")

    def test_a_secret_that_the_node_makes_is_shown_once(self):
        self.apply('keys."a/b".scopes = ["users"]')
        self.does(self.report["keys"]["a/b"], "GET users")
        self.apply('keys."a/b".scopes = ["users"]')
        self.assertEqual(self.report["keys"], {})

    def test_nothing_is_deleted_without_a_flag_and_tenants_need_their_own(self):
        self.apply()
        self.assertEqual(self.apply(""), [])
        self.assertEqual(self.apply("", "--prune"), [
            "delete room type support", "delete rights profile guest", "delete webhook orders",
            "delete feed assistant", "delete push app ios", "delete key shop/backend"])
        self.refused("wrong_credentials", self.key, "GET users")
        self.assertEqual(self.apply("[tenants.south]", "--prune"), ["add tenant south"])
        self.assertEqual(self.apply("[tenants.south]", "--prune-tenants"), ["delete tenant north"])
        self.assertEqual(self.apply("", "--prune", "--prune-tenants"), ["delete tenant south"])

    def test_a_tenant_that_only_a_key_names_is_added_and_not_deleted(self):
        text = 'keys."a/b" = { scopes = ["read"], tenant = "north" }'
        self.assertEqual(self.apply(text), ["add tenant north", "add key a/b"])
        self.assertEqual(self.apply(text, "--prune-tenants"), [])

    def test_a_wrong_line_is_named_before_anything_changes(self):
        self.node.register("ada")
        hook, key = '[webhooks.x]\nurl = "https://x.invalid"\n', '[keys."a/b"]\nscopes = ["send"]\n'
        for words, last in [
                ("Error while parsing", "[oops"), ("no 'webhook'", "[webhook.x]"),
                ("no event", hook + 'events = ["nothing"]'), ("no 'event'", hook + "event = []"),
                ("a list", hook + 'events = "message.*"'), ("env =", hook + 'secret = "whsec_"'),
                ("not set", hook + 'secret.env = "UNSET"'),
                ("open or", '[webhooks]\nx = { url = "https://x.invalid", before_send = true }'),
                ("http://", '[webhooks.x]\nurl = "x.invalid"'),
                ("this URL", '[webhooks]\nx.url.env = "ORDERS_URL"'),
                ("no API key", key + 'secret.env = "SHOP_KEY"'), ("SERVICE/KEY", "[keys.a]"),
                ("a person", '[keys]\n"ada/b".scopes = ["send"]'),
                ("first key", '[keys."shop/b"]\nscopes = ["send"]\ntenant = "north"'),
                ("'fly'", '[room_types.x]\nroles = [{ name = "a", can = ["fly"] }]'),
                ("punctuation", '[tenants.x]\nwords.mask = ["a!"]'),
                ("contact", '[push_apps]\nx.web = "nobody"'),
                ("no private key", '[push_apps.x]\napns.file = "insults.txt"')]:
            done = self.run_apply(SETUP + last)
            self.assertRegex(done.stderr, f"toml:{len((SETUP + last).splitlines())}: .*{words}")
        self.assertIn("admin.key", self.run_apply(SETUP, key="viewer.key").stderr)
        self.assertEqual(len(self.apply()), 9)

    def test_a_damaged_file_is_taken_or_named(self):
        chance = random.Random(1)
        words = re.findall(r'"[^"]*"|\w+|\W', SETUP)
        for _ in range(60):
            damaged = [*words]
            damaged[chance.randrange(len(words))] = chance.choice([*words, *["", "-1", "{}"] * 30])
            done = self.run_apply("".join(damaged), "--check")
            self.assertRegex(f"{done.returncode} {done.stderr}", r"^0 $|^1 .*toml:[1-9]")


if __name__ == "__main__":
    unittest.main()
