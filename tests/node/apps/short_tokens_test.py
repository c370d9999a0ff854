#!/usr/bin/env python3
"""A backend issues tokens that expire, and that the node does not store."""
import hmac
import http.client
import os
import pathlib
import subprocess
import tempfile
import time
import unittest
from typing import Any

from app_backend import DERIVED_NAME, SCOPES, App, Stream, add_key, unique
from http_node import BIN, PATIENCE, exchange
from webhook_receiver import wait_for


class ShortTokens(App):
    def issue(self, user: str, **fields: Any) -> str:
        made = self.does(self.key, f"POST users/{user}/tokens", fields, 201)
        return f"{made['name']}~{made['token']}"

    def log_in(self, token: str) -> Any:
        """Returns the session or the code of the refusal. Unlike HTTP, this uses no cache."""
        name, secret = token.split("~")
        with Stream(self.node) as stream:
            said = stream.ask("login", name=name, token=secret)
        return said.get("session") or said["error"]["code"]

    def devices(self, token: str) -> list[str]:
        return sorted(x["device"] for x in self.does(token, "GET devices")["devices"])

    def test_the_first_token_creates_the_account(self) -> None:
        token = self.issue("id:first")
        name = self.does(token, "GET me")["name"]
        self.assertRegex(name, DERIVED_NAME)
        self.assertEqual(self.does(self.key, "PUT users/id:first", {}, 200)["name"], name)
        self.assertEqual(self.does(self.issue("@plain"), "GET me")["name"], "plain")
        self.assertEqual(self.devices(token), [])

    def test_a_token_holds_for_an_hour_by_default_and_a_day_at_most(self) -> None:
        route = f"POST users/{self.user().id}/tokens"
        for body, seconds in (({}, 3600), ({"seconds": 60}, 60), ({"seconds": 86400}, 86400)):
            before = time.time()
            issued = self.does(self.key, route, body)["expires"] / 1e6 - seconds
            self.assertTrue(before - 1 <= issued <= time.time() + 1, body)
        self.assertIn("86400", self.refused("malformed", self.key, route, {"seconds": 86401}))
        for body in ({"seconds": -1}, {"seconds": "long"}, {"id": "7"}, {"colour": "red"}):
            self.refused("malformed", self.key, route, body)
        self.refused("too_large", self.key, route, {"device": "x" * 1000})

    def test_issuing_needs_the_scopes_users_and_act_and_is_logged(self) -> None:
        ada = self.user()
        route = f"POST users/{ada.id}/tokens"
        for scope in SCOPES:
            self.refused("forbidden", add_key(self.node, scope), route, {})
        self.refused("forbidden", ada.token, f"POST users/@{ada.name}/tokens", {})
        self.does(add_key(self.node, "users", "act", name="issuer"), route, {})
        log = pathlib.Path(self.node.place.name, "data/reads.log")
        wait_for(lambda: f"event=act-for user={ada.name} by=shop key=issuer"
                 in log.read_text(encoding="utf-8"))

    def test_services_and_locked_or_closed_accounts_get_no_token(self) -> None:
        locked, closed = self.user(), self.user()
        self.does(self.key, f"PUT users/{locked.id}", {"locked": True})
        self.does(self.key, f"DELETE users/{closed.id}")
        for code, user in (("forbidden", "@shop"), ("forbidden", "@service"), ("locked", locked.id),
                           ("name_taken", closed.id), ("bad_name", "id:")):
            self.refused(code, self.key, f"POST users/{user}/tokens", {})

    def test_a_changed_token_and_that_of_another_user_are_refused(self) -> None:
        name, secret = self.issue(self.user().id).split("~")
        other = self.issue(self.user().id).split("~")[0]
        self.refused("wrong_credentials", f"{other}~{secret}", "GET me")
        for at in (0, 20, 63):  # In the device, the expiry and the signature.
            changed = f"{secret[:at]}{int(secret[at], 16) ^ 1:x}{secret[at + 1:]}"
            self.refused("wrong_credentials", f"{name}~{changed}", "GET me")

    def test_a_thousand_tokens_leave_the_devices_unchanged_and_a_lock_ends_them(self) -> None:
        def statuses() -> set[int]:
            return {exchange(connection, "GET", "/v1/me/privacy", None, x).status for x in tokens}
        ada = self.user()
        before = self.devices(ada.token)
        connection = http.client.HTTPConnection("127.0.0.1", self.node.port, timeout=PATIENCE)
        self.addCleanup(connection.close)
        tokens = {f"{ada.name}~" + exchange(connection, "POST", f"/v1/users/{ada.id}/tokens",
                                            {"device": f"phone {i}"} if i % 2 else {},
                                            self.key).json["token"] for i in range(1000)}
        self.assertEqual((len(tokens), statuses()), (1000, {200}))
        self.assertEqual(self.devices(ada.token), before)
        for locked in (True, False):
            self.does(self.key, f"PUT users/{ada.id}", {"locked": locked})
        wait_for(lambda: statuses() == {401})
        self.does(self.issue(ada.id), "GET me")
        self.does(ada.token, "GET me")

    def test_whatever_ends_a_token_of_a_device_ends_all_short_tokens(self) -> None:
        ends = {
            "lock": lambda: [self.node.order(name, x) for x in ("lock", "unlock")],
            "revoke": lambda: self.does(token, f"DELETE devices/{other['device']}"),
            "logout": lambda: self.does(token, "DELETE sessions/current")}
        for how, end in ends.items():
            with self.subTest(how):
                name = unique("ada")
                token, short = self.node.account(name), self.issue(f"@{name}", device="phone")
                other = self.does(self.key, f"POST users/@{name}/sessions", {})
                end()
                self.assertEqual(self.log_in(short), "wrong_credentials")
                self.assertIn("device", self.log_in(self.issue(f"@{name}")))

    def test_only_a_logout_elsewhere_leaves_a_device_logged_in(self) -> None:
        def log_out_laptop() -> None:
            self.does(self.issue(ada.id, device="laptop"), "DELETE sessions/current")
        ends = {
            "laptop": (True, log_out_laptop),
            "laptop twice": (True, lambda: [log_out_laptop(), log_out_laptop()]),
            "own logout": (False, lambda: self.does(phone, "DELETE sessions/current")),
            "revoked": (False, lambda: self.does(ada.token, f"DELETE devices/{device}")),
            "laptop, then revoked": (False, lambda: [
                log_out_laptop(), self.does(ada.token, f"DELETE devices/{device}")]),
            "backend": (False, lambda: self.does(self.key, "DELETE sessions/current",
                                                 Parley_As=ada.name)),
            "lock": (False, lambda: [self.does(self.key, f"PUT users/{ada.id}", {"locked": x})
                                     for x in (True, False)])}
        for how, (is_kept, end) in ends.items():
            with self.subTest(how):
                ada = self.user()
                self.log_in(self.issue(ada.id, device="phone"))
                log_out_laptop()  # An earlier logout must not hide the next one.
                phone = self.issue(ada.id, device="phone")
                before = self.log_in(phone)
                device = before["device"]
                end()
                with Stream(self.node) as stream:
                    error = stream.ask("login", name=ada.name, token=phone.split("~")[1])["error"]
                self.assertEqual((error["code"], error.get("still_logged_in", False)),
                                 ("wrong_credentials", is_kept))
                after = self.log_in(self.issue(ada.id, device="phone"))
                self.assertEqual(after["account_created"], before["account_created"])
                self.assertEqual(after["device_created"] > before["device_created"],
                                 "own" in how or "revoked" in how)

    def test_a_lock_closes_the_connection_of_a_short_token(self) -> None:
        ada = self.user()
        stream = self.stream(self.issue(ada.id))
        self.does(self.key, f"PUT users/{ada.id}", {"locked": True})
        self.assertEqual(stream.end(), "locked")

    def test_a_connection_closes_at_the_expiry(self) -> None:
        def attempt() -> bool:
            """Fails if the machine is so slow that the token expires before the login."""
            made.update(self.does(self.key, f"POST users/{ada.id}/tokens", {"seconds": 1}))
            return "session" in stream.ask("login", name=ada.name, token=made["token"])
        ada, made, stream = self.user(), {}, self.enterContext(Stream(self.node))
        wait_for(attempt)
        token = f"{ada.name}~{made['token']}"
        self.ask(token, "GET me")  # The node caches it.
        self.assertEqual(stream.end(), "token_expired")
        self.assertGreater(time.time(), made["expires"] / 1e6 - 0.1)
        wait_for(lambda: time.time() > made["expires"] / 1e6 + 0.1)
        self.assertEqual(self.log_in(token), "token_expired")
        self.refused("token_expired", token, "GET me")

    def test_a_named_device_is_made_once_and_gets_what_it_missed(self) -> None:
        ada = self.user()
        first, second = (self.log_in(self.issue(ada.id, device="phone", seconds=x))
                         for x in (60, 120))
        self.assertEqual(first["device"], second["device"])
        self.assertFalse(first.get("token"))  # It would outlast the short one.
        self.assertEqual(len(self.devices(ada.token)), 2)
        self.send(self.key, ada.id, "missed")
        self.stream(self.issue(ada.id, device="phone")).pushed("missed")

    def test_temporary_devices_have_their_own_limit_of_16(self) -> None:
        ada = self.user()
        named = [self.log_in(self.issue(ada.id, device=f"phone {i}"))["device"] for i in range(15)]
        for _ in range(16):
            self.stream(self.issue(ada.id))
        self.assertEqual(self.log_in(self.issue(ada.id)), "too_many_devices")
        self.assertLess(set(named), set(self.devices(ada.token)))
        self.assertEqual(len(self.devices(ada.token)), 32)

    def test_tokens_outlast_the_node(self) -> None:
        token = self.issue(f"id:{unique('user')}")
        self.node.kill()
        self.node.start()
        self.does(token, "GET me")

    def test_a_backend_issues_a_token_over_the_websocket(self) -> None:
        made = self.stream(self.key, "quiet_login").ask("issue_token", id="wire")["token"]
        self.assertEqual(self.does(f"{made['name']}~{made['token']}", "GET me")["name"],
                         self.does(self.key, "GET users/id:wire")["name"])

    def test_a_short_token_works_in_the_parley_program(self) -> None:
        def parley(*words: str) -> str:
            return subprocess.run(
                [os.path.join(BIN, "parley"), "--connect", f"127.0.0.1:{self.node.port}",
                 "--user", ada.name, "--token-file", place / "token", "--state-dir", place,
                 *words], check=True, stdout=subprocess.PIPE, text=True, timeout=PATIENCE).stdout
        ada, bob = self.user(), self.user()
        place = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="parley-")))
        for text, fields in (("one", {}), ("two", {"device": "desk"}),
                             ("three", {"device": "desk", "seconds": 7200})):
            (place / "token").write_text(self.issue(ada.id, **fields).split("~")[1], "utf-8")
            parley("send", "--to", bob.name, text)
        self.assertIn("three", parley("history", "--to", bob.name))
        self.assertEqual(self.texts(bob.token, f"@{ada.name}"), ["one", "two", "three"])

    def test_file_tickets_work_with_a_short_token_until_a_lock(self) -> None:
        ada, bob = self.user(), self.user()
        room, token = self.managed_room(ada, bob), self.issue(ada.id)
        seq = self.send_file(bob.token, room, b"bytes")
        over_http = self.history(token, room)[-1]["file"]["url"]
        stream = self.stream(self.issue(ada.id, device="phone"))
        page = stream.ask("history", conversation=room)["history"]
        session, until = stream.frame(lambda x: "session" in x)["session"], int(time.time()) + 600
        proof = hmac.digest(bytes.fromhex(session["ticket_key"]), f"{room}/{seq}/{until}".encode(),
                            "sha256")[:16].hex()
        urls = (over_http, page["messages"][-1]["file"]["url"],
                f"/v1/conversations/{room}/messages/{seq}/file"
                f"?ticket={ada.name}~{session['device']}~{until}~{proof}")
        self.assertEqual([self.node.ask("GET", x).bytes for x in urls], [b"bytes"] * 3)
        for locked in (True, False):
            self.does(self.key, f"PUT users/{ada.id}", {"locked": locked})
        wait_for(lambda: [self.node.ask("GET", x).status for x in urls] == [401] * 3)

    def test_a_logout_ends_only_the_tickets_of_its_own_device(self) -> None:
        def link_of(token: str) -> str:
            page = self.stream(token).ask("history", conversation=room)["history"]
            return str(page["messages"][-1]["file"]["url"])
        ada, bob = self.user(), self.user()
        room = self.managed_room(ada, bob)
        self.send_file(bob.token, room, b"bytes")
        laptop = self.issue(ada.id, device="laptop")
        ended = link_of(laptop)
        kept = [link_of(self.issue(ada.id, device="phone")), link_of(self.issue(ada.id))]
        self.does(laptop, "DELETE sessions/current")
        for _ in range(2):  # The next token has another key.
            self.assertEqual(self.node.ask("GET", ended).status, 401)
            self.assertEqual([self.node.ask("GET", x).bytes for x in kept], [b"bytes"] * 2)
            self.issue(ada.id)
        for locked in (True, False):
            self.does(self.key, f"PUT users/{ada.id}", {"locked": locked})
        wait_for(lambda: [self.node.ask("GET", x).status for x in kept] == [401] * 2)


if __name__ == "__main__":
    unittest.main()
