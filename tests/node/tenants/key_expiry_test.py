#!/usr/bin/env python3
"""API keys and operators' keys expire, also on open connections, and lists show their last use."""
import contextlib
import datetime
import json
import os
import pathlib
import re
import subprocess
import time
import unittest

from websockets.exceptions import ConnectionClosed

from audit_trail import DAY, Audited, DevNode, command_for, ctl
from http_node import PATIENCE
from tenant_backend import Key
from webhook_receiver import wait_for

PAST = "2020-01-01"


def in_seconds(time_shown):
    """Returns 0 for a missing time."""
    if isinstance(time_shown, str):
        return datetime.datetime.fromisoformat(time_shown).timestamp()
    return (time_shown or 0) / 1e6


def days_ahead(time_shown):
    return round((in_seconds(time_shown) - time.time()) / DAY)


class Keys(Audited):
    def api_key(self, name, *words):
        return Key(self.node.ctl("key", "add", "office", name, "--scope", "users", "--scope", "act",
                                 "--scope", "webhooks", "--scope", "read", *words)["key"])

    def operator(self, name, *words):
        """Returns the file with the key."""
        file = pathlib.Path(self.folder(), "operator.key")
        self.node.ctl("operator", "add", name, "--role", "admin", "--save", str(file), *words)
        return file

    def shown(self, kind, name):
        """Returns an entry of `key list` or `operator list`. The route must have the same."""
        def entry(page):
            found, = (x for x in page[f"{kind}s"] if x["key" if kind == "key" else "name"] == name)
            return found
        wait_for(lambda: entry(self.node.ctl(kind, "list")).items()
                 >= entry(self.operate(f"GET {kind}s")).items())
        return entry(self.node.ctl(kind, "list"))

    def assert_expired(self, said):
        self.assertEqual((said.status, said.json["code"]), (401, "token_expired"))

    def assert_api_key_expired(self, key):
        wait_for(lambda: self.ask(key, "GET users").status != 200)
        self.assert_expired(self.ask(key, "GET users"))
        self.assert_expired(self.node.operate("GET", "webhooks", key=key))
        self.assertEqual(self.log_in(key, "quiet_login")[1]["error"]["code"], "token_expired")


class WithAMovedClock(Keys):
    """Open sockets keep the real time, so the next class tests them."""

    def setUp(self):
        self.use(DevNode(setup=""))

    def advance(self, days):
        self.operate("POST dev/clock", {"seconds": days * DAY})

    def test_an_api_key_expires(self):
        ada = self.user()
        key = self.api_key("first", "--expires", "2d")
        later = self.api_key("later", "--expires", "9d")
        self.advance(1)
        self.does(key, "GET users")
        self.does(key, "GET me", Parley_As=ada.name)
        self.assertEqual(self.node.operate("GET", "webhooks", key=key).status, 200)
        self.stream(key, "quiet_login")
        self.advance(2)
        self.assert_api_key_expired(key)
        self.assert_expired(self.ask(key, "GET me", Parley_As=ada.name))
        self.does(later, "GET users")
        self.assertEqual(days_ahead(self.shown("key", "first")["expires"]), 2)

    def test_an_operators_key_expires(self):
        file, later = self.operator("olga", "--expires", "2h"), self.operator("otto")
        key = file.read_text().strip()
        codes = [json.loads(ctl(self.node, "--json", "dashboard", key=file).stdout)["url"]
                 .partition("#")[2] for _ in range(2)]
        session = self.node.operate("POST", "dashboard/session", {"code": codes[0]}, "").json
        for token in key, session["token"]:
            self.assertEqual(self.node.operate("GET", "status", key=token).status, 200)
        listener = self.enterContext(subprocess.Popen(
            command_for(self.node, "webhook", "listen", key=file), stdout=subprocess.DEVNULL,
            stderr=subprocess.PIPE, text=True))
        self.addCleanup(listener.kill)
        wait_for(lambda: self.operate("GET webhooks")["webhooks"])

        self.operate("POST dev/clock", {"seconds": 3 * 3600})
        for token in key, session["token"]:
            self.assert_expired(self.node.operate("GET", "status", key=token))
        self.assertIn("expired", listener.communicate(timeout=PATIENCE)[1])
        refused = ctl(self.node, "status", key=file)
        self.assertEqual(refused.returncode, 1)
        self.assertIn("expired", refused.stderr)
        self.assertEqual(ctl(self.node, "status", key=later).returncode, 0)

    def test_lists_show_the_last_use(self):
        key, file = self.api_key("desk"), self.operator("olga")
        entries = ("key", "desk"), ("operator", "olga")
        for entry in entries:
            self.assertFalse(self.shown(*entry).get("last_used"))
            self.assertFalse(self.shown(*entry).get("expires"))
        for days in 0, 3:
            self.stream(key, "quiet_login")
            self.assertEqual(ctl(self.node, "status", key=file).returncode, 0)
            for entry in entries:
                wait_for(lambda x=entry, y=days:
                         days_ahead(self.shown(*x).get("last_used")) in (y - 1, y))
            self.advance(3)

    def test_the_metric_has_the_earliest_expiry_until_that_key_is_removed(self):
        def expiries():
            self.operate("POST dev/clock", {"seconds": 1})  # This starts a sweep.
            found = re.findall(r'^parley_key_expires_timestamp_seconds{of="(\w+)"} (.+)',
                               self.node.metrics(), re.M)
            return {of: days_ahead(float(x) * 1e6) for of, x in found}

        self.assertEqual(expiries(), {})
        for name, days in ("late", 20), ("early", 10):
            self.api_key(name, "--expires", f"{days}d")
            self.operator(name, "--expires", f"{days + 1}d")
        wait_for(lambda: expiries() == {"api": 10, "operator": 11})
        self.advance(15)
        self.assertEqual(expiries(), {"api": 10, "operator": 11})
        for name, wanted in ("early", {"api": 20, "operator": 21}), ("late", {}):
            self.node.ctl("key", "remove", "office", name)
            self.node.ctl("operator", "remove", name)
            wait_for(lambda x=wanted: expiries() == x)


class WithTheRealClock(Keys):
    def setUp(self):
        self.start_node()
        self.place = pathlib.Path(self.folder())
        self.secret = Key(f"parley_sk_office~{os.urandom(32).hex()}")
        (self.place / "desk.key").write_text(self.secret)

    def apply(self, expires, secret='secret = { file = "desk.key" }'):
        """Returns the changed fields, or None if the command fails."""
        file = self.place / "setup.toml"
        file.write_text(f'[keys."office/desk"]\nscopes = ["users", "act", "read", "webhooks"]\n'
                        f'{secret}\n' + (expires and f'expires = "{expires}"\n'))
        done = ctl(self.node, "--json", "--timeout", "60", "apply", file,
                   "--connect", f"127.0.0.1:{self.node.port}")
        return None if done.returncode else [x["fields"]
                                             for x in json.loads(done.stdout)["changes"]]

    def test_commands_and_routes_set_an_expiry_that_survives_a_kill(self):
        date = "2091-06-30T12:00:00Z"
        self.api_key("command", "--expires", date)
        self.operator("command", "--expires", date)
        self.operate("POST users/@office/keys",
                     {"name": "route", "scopes": ["read"], "expires": date})
        self.operate("POST operators", {"name": "route", "role": "viewer", "expires": date})
        self.restart()
        for kind in "key", "operator":
            for name in "command", "route":
                self.assertEqual(in_seconds(self.shown(kind, name)["expires"]), in_seconds(date))
            self.assertIn("2091-06-30", ctl(self.node, kind, "list").stdout)

    def test_an_expiry_in_the_past_is_refused(self):
        for words in (["key", "add", "office", "desk", "--scope", "read"],
                      ["operator", "add", "olga", "--role", "admin"]):
            for expires in PAST, "soon", "2091-02-30":
                self.assertIn(ctl(self.node, *words, "--expires", expires).returncode, (1, 2))
        for path, body in (("users/@office/keys", {"name": "desk", "scopes": ["read"]}),
                           ("operators", {"name": "olga", "role": "admin"})):
            for expires in f"{PAST}T00:00:00Z", "soon":
                said = self.node.operate("POST", path, body | {"expires": expires})
                self.assertIn(said.status, range(400, 500), said.bytes)
        self.assertIsNone(self.apply(PAST))
        self.assertEqual([x["key"] for x in self.node.ctl("key", "list")["keys"]], ["main"])
        self.assertEqual(self.node.ctl("operator", "list")["operators"], [])

    def test_a_setup_file_changes_the_expiry_and_keeps_the_secret(self):
        self.assertEqual(self.apply("2091-01-01"), [[]])
        self.assertEqual(self.apply("2091-01-01"), [])
        self.assertEqual(self.apply("2092-01-01", secret=""), [["expires"]])
        self.assertEqual(in_seconds(self.shown("key", "desk")["expires"]),
                         in_seconds("2092-01-01T00:00:00Z"))
        self.does(self.secret, "GET users")
        self.assertEqual(self.apply(""), [["expires"]])
        self.assertFalse(self.shown("key", "desk").get("expires"))
        self.does(self.secret, "GET users")

    def open_sockets(self, key, user):
        """One of them acts for the user. Returns nothing if the key has expired meanwhile."""
        streams, answers = zip(*(self.log_in(key, "quiet_login") for _ in range(2)))
        if any("error" in x for x in answers):
            return ()
        with contextlib.suppress(ConnectionClosed):
            if "error" not in streams[-1].ask("act_for", name=user.name):
                return streams
        return ()

    def test_idle_sockets_close_when_their_key_expires(self):
        ada, other = self.user(), self.stream(self.key, "quiet_login")
        for seconds in 2, 8, 32:  # A busy machine may need longer for the logins.
            key = self.api_key(f"for{seconds}", "--expires", f"{seconds}s")
            if streams := self.open_sockets(key, ada):
                break
        self.assertTrue(streams)
        for stream in streams:
            stream.end()
            self.assertGreaterEqual(time.time() + 1,
                                    in_seconds(self.shown("key", f"for{seconds}")["expires"]))
        self.assertIn("audit_records", other.ask("audit_records"))

    def test_idle_sockets_close_at_an_expiry_that_was_set_after_their_login(self):
        def soon():
            return datetime.datetime.fromtimestamp(time.time() + 2, datetime.UTC).isoformat()

        self.apply("")
        streams = self.open_sockets(self.secret, self.user())
        self.assertTrue(streams)
        wait_for(lambda: self.apply(soon()))  # On a busy machine that time may have passed.
        for stream in streams:
            stream.end()
        self.assert_api_key_expired(self.secret)
        self.restart()
        self.assert_api_key_expired(self.secret)
        self.assertEqual(self.apply("2091-01-01"), [["expires"]])
        self.does(self.secret, "GET users")


if __name__ == "__main__":
    unittest.main()
