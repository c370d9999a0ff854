#!/usr/bin/env python3
"""A login ends with the API key or the JWT that granted it."""
import os
import pathlib
import time
import unittest
from typing import NamedTuple

from app_backend import BACKEND, ClusterApp, Requests, Stream, signed, unique
from audit_trail import DAY, JWT_SECRET, Audited, Development, ctl
from webhook_receiver import wait_for

HOUR = 3600
ISSUING = ("users", "act")


class Grant(NamedTuple):
    token: str
    link: str  # To a file.


class Grants(Requests):
    def add(self, name, *words, scopes=ISSUING, service="app"):
        scopes = [x for scope in scopes for x in ("--scope", scope)]
        return self.node.ctl("key", "add", service, name, "--yes", *scopes, *words)["key"]

    def remove(self, name):
        self.node.ctl("key", "remove", "app", name)

    def token_from(self, *request):
        made = self.does(*request)
        return f"{made['name']}~{made['token']}"

    def with_link(self, token):
        self.send_file(token, "@shop", b"bytes")
        return Grant(token, self.history(token, "@shop")[-1]["file"]["url"])

    def issue(self, key, name=""):
        """Returns a short token and a device token of one user."""
        user = f"users/@{name or unique('ada')}"
        return [self.with_link(self.token_from(key, f"POST {user}/tokens",
                                               {"device": unique("phone"), "seconds": DAY})),
                self.with_link(self.token_from(key, f"POST {user}/sessions", {}))]

    def login(self, token):
        """Returns the error, or None. Unlike HTTP, a socket uses no cache."""
        name, secret = token.split("~")
        with Stream(self.node) as stream:
            return stream.ask("quiet_login", name=name, token=secret).get("error")

    def assert_valid(self, grants):
        for x in grants:
            self.assertIsNone(self.login(x.token))
            self.assertEqual(self.node.insist("GET", x.link).bytes, b"bytes")

    def assert_ended(self, grants):
        for x in grants:
            error = wait_for(lambda x=x: (y := self.login(x.token)) and not y["retryable"] and y)
            self.assertEqual((error["code"], error.get("still_logged_in")),
                             ("wrong_credentials", True))
            wait_for(lambda x=x: self.ask(x.token, "GET me").status == 401)
            wait_for(lambda x=x: self.node.insist("GET", x.link).status == 401)


class OfKeys(Grants, Audited):
    def setUp(self):
        self.start_node()

    def assert_ends(self, end, *words):
        """The same user also has tokens of another service's key, which stay."""
        ended = self.issue(self.add("first", *words), "ada")
        others = self.issue(self.key, "ada")
        self.assert_valid(ended)
        sockets, other = [self.stream(x.token) for x in ended], self.stream(others[0].token)
        end()
        self.assertEqual([x.end() for x in sockets], ["retry", "retry"])
        self.assert_ended(ended)
        self.assertIn("conversations", other.ask("conversations"))
        self.restart()
        self.assert_ended(ended)
        self.assert_valid(others)

    def test_tokens_end_when_the_key_is_removed(self):
        self.assert_ends(lambda: self.remove("first"))

    def test_tokens_end_when_the_key_gets_a_new_secret(self):
        self.assert_ends(lambda: self.add("first"))

    def test_tokens_end_when_the_service_is_closed(self):
        self.assert_ends(lambda: self.node.ctl("close-account", "app", "--yes"))

    def test_tokens_stay_while_the_service_is_locked(self):
        grants, later = self.issue(self.add("first")), self.issue(self.add("later", service="b"))
        self.node.ctl("lock", "app")
        self.node.ctl("key", "remove", "b", "later")
        self.assert_ended(later)
        self.assert_valid(grants)

    def test_a_new_key_with_the_same_name_does_not_revive_them(self):
        old = self.issue(self.add("first"), "ada")
        self.remove("first")
        new = self.issue(self.add("first"), "ada")
        self.assert_ended(old)
        self.assert_valid(new)

    def test_a_device_continues_with_a_token_of_another_key(self):
        route, body = "POST users/@ada/tokens", {"device": "phone"}
        old = self.with_link(self.token_from(self.add("first"), route, body))
        before = self.log_in(old.token)[1]["session"]
        self.remove("first")
        self.assert_ended([old])
        after = self.log_in(self.token_from(self.add("second"), route, body))[1]["session"]
        for field in "device", "device_created":
            self.assertEqual(after[field], before[field])
        self.assert_ended([old])

    def test_tokens_last_while_the_key_or_its_successor_does(self):
        for first, last in ("old", "new"), ("new", "old"):
            shared = self.issue(self.add("old"))
            shared += self.issue(self.add("new", "--successor-of", "old"))
            unrelated = self.issue(self.add("unrelated"))
            self.remove(first)
            self.remove("unrelated")  # The ends of one service's keys take effect in order.
            self.assert_ended(unrelated)
            self.assert_valid(shared)
            self.remove(last)
            self.assert_ended(shared)

    def test_the_operator_api_names_a_successor(self):
        shared, unrelated = self.issue(self.add("old")), self.issue(self.add("unrelated"))
        self.operate("POST users/@app/keys",
                     {"name": "new", "scopes": list(ISSUING), "successor_of": "old"})
        for name in "old", "unrelated":
            self.operate(f"DELETE users/@app/keys/{name}")
        self.assert_ended(unrelated)
        self.assert_valid(shared)

    def test_a_successor_needs_a_predecessor_and_the_scopes(self):
        self.add("old")
        for words, reason in ((["typo", "--scope", "users", "--scope", "act"], "no key"),
                              (["old", "--scope", "users"], "users and act")):
            done = ctl(self.node, "key", "add", "app", "new", "--successor-of", *words)
            self.assertEqual(done.returncode, 1)
            self.assertIn(reason, done.stderr)
        self.assertNotIn("new", [x["key"] for x in self.node.ctl("key", "list")["keys"]])


class InASetupFile(Grants, Audited):
    def setUp(self):
        self.start_node()
        self.place = pathlib.Path(self.folder())

    def new_secret(self, name):
        secret = f"parley_sk_app~{os.urandom(32).hex()}"
        (self.place / name).write_text(secret)
        return secret

    def apply(self, name, more="", scopes=ISSUING):
        file = self.place / "setup.toml"
        file.write_text(f'[keys."app/{name}"]\nscopes = {list(scopes)}\n'
                        f'secret = {{ file = "{name}" }}\n{more}\n')
        self.node.ctl("--timeout", "60", "apply", str(file), "--yes",
                      "--connect", f"127.0.0.1:{self.node.port}")

    def test_tokens_end_when_the_key_loses_a_scope_and_do_not_return_with_it(self):
        secret = self.new_secret("desk")
        self.apply("desk")
        for kept in ISSUING:
            grants = self.issue(secret)
            self.apply("desk", scopes=(*ISSUING, "read"))
            self.assert_valid(grants)
            self.apply("desk", scopes=[kept])
            self.assert_ended(grants)
            self.apply("desk")
            self.assert_ended(grants)
            wait_for(lambda: self.ask(secret, "POST users/@bob/tokens", {}).status == 201
                     and not self.login(self.token_from(secret, "POST users/@bob/tokens", {})))

    def test_a_successor_applies_only_when_the_key_is_created(self):
        grants, unrelated = self.issue(self.add("old")), self.issue(self.add("unrelated"))
        self.new_secret("new")
        self.apply("new", 'successor_of = "old"')
        for name in "old", "unrelated":
            self.remove(name)
        self.assert_ended(unrelated)
        self.apply("new", 'successor_of = "old"')
        self.assert_valid(grants)
        self.new_secret("new")
        self.apply("new", 'successor_of = "old"')
        self.assert_ended(grants)


class WithAMovedClock(Grants, Development, Audited):
    def setUp(self):
        self.begin(*self.jwt_options())
        self.add("main", service="shop")

    def by_jwt(self, seconds):
        jwt = signed(JWT_SECRET, sub="cyd", exp=int(time.time()) + seconds)
        return self.with_link(self.token_from("", "POST sessions", {"jwt": jwt}))

    def test_tokens_end_when_the_key_expires(self):
        grants = self.issue(self.add("first", "--expires", "2h"))
        sockets = [self.stream(x.token) for x in grants]
        self.advance(HOUR)
        self.assert_valid(grants)
        self.advance(2 * HOUR)
        self.assert_ended(grants)
        self.assertEqual([x.end() for x in sockets], ["retry", "retry"])

    def test_a_successor_carries_tokens_beyond_the_expiry(self):
        grants = self.issue(self.add("old", "--expires", "2h"))
        self.add("new", "--successor-of", "old")
        unrelated = self.issue(self.add("unrelated", "--expires", "2h"))
        self.advance(3 * HOUR)
        self.assert_ended(unrelated)
        self.assert_valid(grants)

    def test_a_login_by_jwt_ends_at_exp_or_after_an_hour(self):
        brief, long = self.by_jwt(60), self.by_jwt(3 * HOUR)
        socket = self.stream(brief.token)
        self.advance(HOUR - 600)
        self.assert_valid([brief, long])
        self.advance(1200)
        self.assert_ended([brief])
        self.assertEqual(socket.end(), "retry")
        self.assert_valid([long])
        self.advance(2 * HOUR)
        self.assert_ended([long])
        self.assert_valid([self.by_jwt(5 * HOUR)])

    def add_phone_of(self, token, **more):
        self.stream(token).socket.transport.abort()
        self.does(token, "PUT me/push", {"app": "ios", "token": os.urandom(8).hex(), **more})

    def notified(self, name):
        """Returns the titles and texts of the notifications for a new message."""
        sent = self.does(self.ada.token, f"POST conversations/@{name}/messages", {"text": "secret"})
        self.advance(120)
        return wait_for(lambda: {(x["title"], x["text"]) for x in self.pushed()
                                 if all(x[y] == sent[y] for y in ("conversation", "seq"))})

    def test_a_device_of_a_removed_key_gets_notifications_without_sender_and_text(self):
        key = self.add("first")
        short, device = self.issue(key, "cyd")[0], self.issue(key, "dan")[1]
        self.add_phone_of(short.token)
        self.add_phone_of(device.token, words={"message": "Neue Nachricht"})
        for name in "cyd", "dan":
            self.assertEqual(self.notified(name), {(self.ada.name, "secret")})
        self.remove("first")
        self.assert_ended([short, device])
        self.assertEqual(self.notified("cyd"), {("", "New message")})
        self.assertEqual(self.notified("dan"), {("", "Neue Nachricht")})

    def test_notifications_lose_sender_and_text_a_week_after_the_login_ended(self):
        route, body = "POST users/@dan/tokens", {"device": "phone"}
        self.add_phone_of(self.by_jwt(HOUR).token)
        self.add_phone_of(self.token_from(self.key, route, body))
        for days, shown in (6, (self.ada.name, "secret")), (4, ("", "New message")):
            self.advance(days * DAY)
            for name in "cyd", "dan":
                self.assertEqual(self.notified(name), {shown}, name)
        self.stream(self.token_from(self.key, route, body)).socket.transport.abort()
        self.assertEqual(self.notified("dan"), {(self.ada.name, "secret")})


class InACluster(Grants, ClusterApp):
    def test_tokens_end_at_every_node_also_at_one_that_was_down(self):
        key = self.add_key("app", *BACKEND, name="first")
        ended, others = self.issue(key, "ada"), self.issue(self.key, "ada")
        self.node = self.nodes[1]
        socket = self.stream(ended[1].token)
        self.nodes[2].kill()
        self.at_leader(lambda x: x.ctl("key", "remove", "app", "first"))
        self.assertEqual(socket.end(), "retry")
        self.nodes[2].start()
        for node in self.nodes:
            self.node = node
            node.wait_until_ready()
            self.assert_ended(ended)
            self.assert_valid(others)


if __name__ == "__main__":
    unittest.main()
