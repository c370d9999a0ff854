#!/usr/bin/env python3
"""Notifications survive failing providers and dying nodes, and reach no forbidden address."""
import http.client
import itertools
import os
import time
import unittest
import unittest.mock

from app_backend import LONG
from http_node import BIN
from push_doubles import APPS, CONTACT, RETRY_PATIENCE, Phone, PushApp, figure, wait_until

GONE = {"ios": (410, {"reason": "Unregistered"}), "web": (404, None), "android": (404, {
    "error": {"status": "NOT_FOUND", "details": [
        {"@type": "type.googleapis.com/google.firebase.fcm.v1.FcmError",
         "errorCode": "UNREGISTERED"}]}})}


class Tokens(PushApp):
    def test_a_dead_token_is_deleted(self) -> None:
        dead = [self.phone(self.bob, x) for x in APPS]
        for app, phone in zip(APPS, dead):
            self.doubles.answer(phone.token, *GONE[app])
        self.chat(self.ada, self.bob, "hello")
        wait_until(lambda: not any(map(self.is_registered, dead)))
        self.catch_up(self.bob, self.phone(self.bob))
        self.assertEqual([len(x.requests) for x in dead], [1, 1, 1])

    def test_a_refusal_drops_the_notification_and_keeps_the_token(self) -> None:
        for app, status in zip(APPS, (400, 400, 403)):
            user = self.user()
            phone = self.phone(user, app)
            self.doubles.answer(phone.token, status, {"reason": "BadDeviceToken"})
            chat, _ = self.chat(self.ada, user, "hello")
            wait_until(lambda x=phone: x.requests)
            self.doubles.mend(phone.token)
            self.catch_up(user, phone)
            self.assertEqual(phone.shown(chat), [])

    def test_a_device_waits_as_long_as_its_provider_asks_and_then_gets_the_newest(self) -> None:
        phone = self.phone(self.bob, "web")
        self.doubles.answer(phone.token, 429, retry_after="2")
        began = time.time()
        self.chat(self.ada, self.bob, "one")
        wait_until(lambda: phone.requests)
        chat, seq = self.chat(self.ada, self.bob, "two")
        wait_until(lambda: phone.requests[-1].seq == seq)
        self.assertGreaterEqual(time.time() - began, 2)
        self.doubles.mend(phone.token)
        phone.gets(seq=seq)
        self.assertEqual(phone.shown(chat), [seq])

    def seconds_beside_bad_tokens(self) -> float:
        """Returns how long the good devices of a user take for two messages."""
        user = self.user()
        hanging, failing, good = ([self.phone(user, x) for x in APPS] for _ in range(3))
        for phone in hanging:
            self.doubles.hang(phone.token)
        for phone in failing:
            self.doubles.answer(phone.token, 503, retry_after="3600")
        began = time.time()
        for text in ("one", "two"):
            seq = self.chat(self.ada, user, text)[1]
            for phone in good:
                phone.gets(seq=seq)
            wait_until(lambda: all(x.requests for x in hanging + failing))
        return time.time() - began

    def test_a_hanging_or_failing_token_delays_no_other_device(self) -> None:
        """A request hangs for 10 s. A busy machine may need several attempts to be quicker."""
        wait_until(lambda: self.seconds_beside_bad_tokens() < 5)


class Outage(PushApp):
    def test_a_dead_provider_delays_no_other_and_its_devices_get_the_newest_later(self) -> None:
        count, rounds = (200, 4) if LONG else (10, 1)
        users = [self.user() for _ in range(count)]
        iphones, androids = ([self.phone(x, app) for x in users] for app in ("ios", "android"))
        rooms = [self.room_of(self.ada, *users[x:x + 10]) for x in range(0, count, 10)]
        self.doubles.close("apns")
        for _ in range(rounds):
            self.restart()
            for text in ("one", "two"):
                seqs = [self.send(self.ada.token, x, text) for x in rooms]
                for number, phone in enumerate(androids):
                    phone.gets(seq=seqs[number // 10])
            wait_until(lambda: figure(self.node, "parley_push_results_total", app="ios",
                                      outcome="later") >= count, RETRY_PATIENCE)
            wait_until(lambda: figure(self.node, "parley_push_lanes_paused", app="ios") == 1)
            wait_until(lambda: figure(self.node, "parley_push_oldest_seconds") > 0)
        self.doubles.listen("apns")
        for number, phone in enumerate(iphones):
            push = phone.gets(patience=RETRY_PATIENCE)
            self.assertEqual((push.seq, push.badge, push.sounds),
                             (seqs[number // 10], 2 * rounds, True))
        wait_until(lambda: figure(self.node, "parley_push_lanes_paused") == 0)


class Kills(PushApp):
    def setUp(self) -> None:
        super().setUp()
        self.pocket = self.phone(self.bob)

    def test_a_kill_during_the_delay_loses_nothing(self) -> None:
        with self.delay(2):
            seq = self.chat(self.ada, self.bob, "hello")[1]
            self.restart()
            self.assertTrue(self.pocket.gets(seq=seq).sounds)

    def kill_during(self, kind: str) -> None:
        wait_until(lambda: any(x.kind == kind for x in self.pocket.requests))
        self.node.kill()
        self.doubles.mend(self.pocket.token)
        self.node.start()
        self.pocket.gets(kind=kind)

    def test_a_kill_during_a_request_or_the_wait_after_a_failure_loses_nothing(self) -> None:
        self.doubles.hang(self.pocket.token)
        chat, seq = self.chat(self.ada, self.bob, "hello")
        self.kill_during("message")
        self.doubles.answer(self.pocket.token, 429, {"reason": "TooManyRequests"}, retry_after="2")
        self.read(self.bob, chat, seq)
        self.kill_during("withdrawal")

    def test_a_kill_after_a_registration_leaves_the_token_with_its_new_owner(self) -> None:
        new = self.phone(self.ada, token=self.pocket.token)
        self.restart()
        wait_until(lambda: not self.is_registered(self.pocket))
        self.assertTrue(self.is_registered(new))

    def dies_before(self, syncs: int, phone: Phone, room: str) -> bool:
        """Returns true if the node dies after so many syncs before it has notified."""
        self.node.kill()
        dying = {"LD_PRELOAD": f"{BIN}/../lib/dies_at.so", "DIES_AT": f"synced:{syncs}",
                 "ASAN_OPTIONS": "verify_asan_link_order=0"}
        try:
            with unittest.mock.patch.dict(os.environ, dying):
                self.node.start()
            seq = self.send(self.ada.token, room, "hello")
        except (AssertionError, OSError, http.client.HTTPException):
            self.node.process.wait(timeout=60)
            return True
        wait_until(lambda: self.node.process.poll() is not None or seq in phone.shown(room))
        return seq not in phone.shown(room)

    def test_a_death_after_each_sync_leaves_no_stored_message_without_a_notification(self) -> None:
        room = self.room_of(self.ada, self.bob)
        for syncs in itertools.count(1):
            has_died = self.dies_before(syncs, self.pocket, room)
            self.restart()
            stored = [x["seq"] for x in self.history(self.ada.token, room)
                      if x["type"] == "message"]
            if stored:
                self.pocket.gets(seq=stored[-1], badge=len(stored))
            if not has_died:
                break
        self.assertGreater(len(stored), 1)  # It has died between a message and its notification.


class Addresses(PushApp):
    """The node allows loopback for webhooks, and not for push."""

    @classmethod
    def start_doubles(cls) -> tuple[str, ...]:
        super().start_doubles()
        return ("--push-ca", cls.doubles.path("tls.pem"),
                "--webhook-allow", "127.0.0.0/8", "--webhook-allow", "::1")

    def test_a_subscription_reaches_no_private_address_by_its_number_or_by_a_name(self) -> None:
        hosts = [f"{x}:{self.doubles.ports['web']}" for x in ("127.0.0.1", "localhost")]
        self.add_app("web-2", "--web", CONTACT, *(f"--host={x}" for x in hosts))
        for host in hosts:
            self.phone(self.bob, "web-2", host=host)
        self.catch_up(self.bob, self.phone(self.bob))  # The operator's own URL needs no option.
        status, outcomes = self.push_test(self.bob)
        self.assertEqual(status, 1)
        self.assertEqual(["--push-allow" in x["reason"] for x in outcomes], [True, True, False],
                         outcomes)
        self.assertNotIn("web", self.doubles.connections)

    def test_a_subscription_must_name_a_known_host_and_https(self) -> None:
        known, other = self.doubles.host("web"), self.doubles.host("fcm")
        for endpoint, words in ((f"http://{known}/push/a", "https://"),
                                (f"https://{other}/push/a", "the operator can add it"),
                                (f"https://{known}@{other}/push/a", "a host in small letters"),
                                (f"https://{other}#@{known}/push/a", "a host in small letters")):
            subscription = {**self.doubles.subscription("a"), "endpoint": endpoint}
            self.assertIn(words, self.refused("malformed", self.bob.token, "PUT me/push",
                                              {"app": "web", "subscription": subscription}))


class Redirects(PushApp):
    def test_a_push_service_cannot_redirect_the_node(self) -> None:
        browser = self.phone(self.bob, "web")
        self.doubles.answer(browser.token, 307, location=f"{self.doubles.url('web_http1')}/push/a")
        self.assertEqual(self.push_test(self.bob)[0], 1)
        self.assertEqual(self.doubles.connections, ["web"])


if __name__ == "__main__":
    unittest.main()
