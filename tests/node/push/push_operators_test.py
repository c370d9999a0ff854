#!/usr/bin/env python3
"""parleyctl push: its changes, its words for mistakes, and that it shows no key or token."""
import json
import pathlib
import shutil
import unittest

from app_backend import add_key
from push_doubles import APPS, CONTACT, KEY_ID, TEAM, TOPIC, PushApp, run_ctl, wait_until
from transfer_tools import SCOPES


class Commands(PushApp):
    def fails(self, words: str, *command: str, status: int = 1, key: str = "admin.key") -> None:
        done = run_ctl(self.node, "push", *command, key=key)
        self.assertEqual((done.returncode, done.stdout), (status, ""), done.stderr)
        self.assertIn(words, done.stderr)
        self.assertEqual(done.stderr.count("\n"), 1, done.stderr)

    def apps(self) -> dict[str, dict[str, object]]:
        return {x["name"]: x for x in self.node.ctl("push", "list")["apps"]}

    def test_the_list_has_each_app_and_only_browsers_get_texts_by_default(self) -> None:
        for app in APPS:
            self.add_app(f"{app}-2", *self.doubles.options_of(app))
        apps = self.apps()
        self.assertEqual(apps["ios-2"], {
            "name": "ios-2", "provider": "apns", "state": "on", "text": False, "key_id": KEY_ID,
            "team": TEAM, "topic": TOPIC, "url": self.doubles.url("apns")})
        self.assertEqual([apps["android-2"][x] for x in ("project", "text")], ["chat-1", False])
        self.assertEqual([apps["web-2"][x] for x in ("contact", "text")], [CONTACT, True])
        self.assertNotEqual(apps["web"]["public_key"], apps["web-2"]["public_key"])
        self.assertRegex(run_ctl(self.node, "push", "list").stdout,
                         r"name +ios\n +provider +apns\n")

    def test_a_change_sets_only_what_it_names(self) -> None:
        self.add_app("web-2", *self.doubles.options_of("web"))
        before = self.apps()["web-2"]
        changed = self.node.ctl("push", "change", "web-2", "--web", "https://example.org",
                                "--host", "none", "--no-text")
        self.assertEqual(changed, {**before, "contact": "https://example.org", "hosts": [],
                                   "text": False})
        self.add_app("ios-2", *self.doubles.options_of("ios"), "--text")
        before = self.node.ctl("push", "off", "ios-2")  # It must not reach Apple.
        self.assertEqual(self.node.ctl("push", "change", "ios-2", "--sandbox"),
                         {**before, "url": "https://api.sandbox.push.apple.com"})
        self.assertEqual(self.node.ctl("push", "remove", "ios-2"), {"removed": "ios-2"})
        self.assertNotIn("ios-2", self.apps())

    def test_a_wrong_change_is_refused_in_words_and_changes_nothing(self) -> None:
        before = self.node.ctl("push", "list")
        ios = self.doubles.options_of("ios")
        self.fails("named ios already", "add", "ios", *ios)
        self.fails("1 to 32", "add", "x" * 33, *ios)
        self.fails("mailto:", "add", "new", "--web", "ops@example.org")
        self.fails("16 hosts", "add", "new", "--web", CONTACT,
                   *(f"--host=127.0.0.1:{x}" for x in range(1, 18)))
        self.fails("bundle id", "change", "ios", "--topic", "my app")
        self.fails("without a path", "change", "ios", "--url", f"{self.doubles.url('apns')}/3")
        for command in (("off",), ("on",), ("remove",), ("change", "--text")):
            self.fails("no push app named other", command[0], "other", *command[1:])
        self.fails("--apns, --fcm or --web", "add", "new", status=2)
        self.fails("--key-id, --team and --topic", "add", "new", *ios[:2], *ios[-2:], status=2)
        self.fails("not of web", "change", "web", *ios[:2], status=2)
        self.fails("--key-id", "change", "ios", *ios[:2], status=2)
        self.fails("what is to change", "change", "ios", status=2)
        self.fails("30", "delay", "31", status=2)
        self.assertEqual(self.node.ctl("push", "list"), before)

    def test_a_ninth_app_is_refused_with_the_limit(self) -> None:
        for number in range(len(APPS), 8):
            self.add_app(f"web-{number}", "--web", CONTACT)
        self.fails("at most 8", "add", "ninth", "--web", CONTACT)

    def test_the_delay_is_shown_and_set(self) -> None:
        self.addCleanup(self.node.ctl, "push", "delay", "0")
        self.assertEqual(self.node.ctl("push", "delay", "1.5"), {"delay_ms": 1500})
        self.assertEqual(self.node.ctl("push", "delay"), {"delay_ms": 1500})

    def test_a_wrong_key_file_is_named(self) -> None:
        keys = self.doubles
        apple = pathlib.Path(keys.path("apple.p8")).read_text(encoding="utf-8")
        keys.openssl("pkey", "-in", "apple.p8", "-aes128", "-passout", "pass:word",
                     "-out", "locked")
        for file, words in ((keys.path("missing"), "No such file"), (keys.path(""), "directory"),
                            (keys.write(""), "is empty"), (keys.write("x" * 20000), "too large"),
                            (keys.service_account(), "give it to --fcm"),
                            (keys.path("tls.pem"), "is a certificate"),
                            (keys.path("apple.pub"), "has no private key"),
                            (keys.path("locked"), "encrypted"),
                            (keys.write(apple[:100]), "must be whole"),
                            (keys.path("google.key"), "P-256")):
            self.fails(words, "add", "new", *keys.apns(keys.url("apns"), file))
        for file, words in ((keys.path("apple.p8"), "give it to --apns"),
                            (keys.write('{"type": "service_'), "not a JSON object"),
                            (keys.write('{"project_info": {}}'), "google-services.json"),
                            (keys.service_account(client_email=None), 'no "client_email"'),
                            (keys.service_account(private_key=apple), "RSA")):
            for command in (("add", "new"), ("change", "android")):
                self.fails(words, *command, "--fcm", file, "--url", keys.url("fcm"))

    def test_only_the_admin_key_may_ask(self) -> None:
        for command in (("list",), ("off", "ios"), ("test", self.bob.name)):
            self.fails("admin.key", *command, key="viewer.key")
            self.fails("can only read", *command, key="moderator.key")


class Trials(PushApp):
    def assert_explains(self, app: str, result: str, words: str, *answer: object) -> None:
        user = self.user()
        phone = self.phone(user, app)
        if answer:
            self.doubles.answer(phone.token, *answer)
        status, (outcome,) = self.push_test(user)
        self.assertEqual((status, outcome["app"], outcome["result"]), (1, app, result), outcome)
        self.assertIn(words, outcome["reason"])
        self.assertNotIn(phone.token, outcome["reason"])

    def test_a_test_reaches_each_device(self) -> None:
        phones = [self.phone(self.bob, x) for x in APPS]
        done = run_ctl(self.node, "push", "test", self.bob.name)
        self.assertEqual(done.returncode, 0, done)
        self.assertEqual([x.split()[1:4] for x in done.stdout.splitlines()[1:]], [
            ["ios", "apns", "sent"], ["android", "fcm", "sent"], ["web", "web", "sent"]])
        for phone in phones:
            phone.gets(kind="test")

    def test_a_test_fails_without_a_device_or_a_user(self) -> None:
        for name, words in ((self.bob.name, "has registered a push token"), ("nobody", "user")):
            done = run_ctl(self.node, "push", "test", name)
            self.assertEqual(done.returncode, 1)
            self.assertIn(words, done.stderr)

    def test_a_test_explains_the_answers_of_providers(self) -> None:
        def of_fcm(status: str, code: str) -> object:
            return {"error": {"status": status, "details": [
                {"@type": "type.googleapis.com/google.firebase.fcm.v1.FcmError",
                 "errorCode": code}]}}
        self.assert_explains("ios", "refused", "--sandbox", 400, {"reason": "BadDeviceToken"})
        self.assert_explains("ios", "gone", "Unregistered", 410, {"reason": "Unregistered"})
        self.assert_explains("ios", "later", "TooManyRequests", 429, {"reason": "TooManyRequests"})
        self.assert_explains("android", "gone", "UNREGISTERED", 404,
                             of_fcm("NOT_FOUND", "UNREGISTERED"))
        self.assert_explains("android", "refused", "project", 403,
                             of_fcm("PERMISSION_DENIED", "SENDER_ID_MISMATCH"))
        self.assert_explains("web", "gone", "410", 410)
        self.assert_explains("web", "refused", "403", 403)

    def test_a_test_explains_wrong_credentials_and_a_change_mends_them(self) -> None:
        keys, url = self.doubles, self.doubles.url("apns")
        self.add_app("key", *keys.apns(url, "stranger.p8"))
        self.add_app("topic", *keys.apns(url, topic="org.example.other"))
        self.add_app("account", "--fcm", keys.service_account(client_email="other@chat-1.example"),
                     "--url", keys.url("fcm"))
        self.assert_explains("key", "later", "InvalidProviderToken")
        self.assert_explains("topic", "refused", "--topic")
        self.assert_explains("account", "later", "invalid_grant")
        wait_until(lambda: any(x["mistake"] == "invalid_grant" for x in keys.mistakes))
        self.assertEqual(set(self.take_mistakes()),
                         {"InvalidProviderToken", "TopicDisallowed", "invalid_grant"})
        for name, like in (("key", "ios"), ("topic", "ios"), ("account", "android")):
            self.node.ctl("push", "change", name, *keys.options_of(like))
            self.phone(self.bob, name)
        self.assertEqual([x["reason"] for x in self.push_test(self.bob)[1]], [""] * 3)


class Secrets(PushApp):
    @classmethod
    def start_doubles(cls) -> tuple[str, ...]:
        return (*super().start_doubles(), "--log-level", "debug",
                "--log-file", cls.doubles.path("node.log"))

    def test_no_log_command_or_webhook_shows_a_key_or_a_token_and_a_backup_has_both(self) -> None:
        events = self.hook()
        self.node.ctl("trace", "user", self.bob.name)
        phones = [self.phone(self.bob, app) for app in APPS for _ in range(4)]
        for phone, status in zip(phones, (0, 400, 410, 429) * len(APPS)):
            if status:
                self.doubles.answer(phone.token, status, {"reason": "Unknown"})
        chat, seq = self.chat(self.ada, self.bob, "hello")
        phones[0].gets(seq=seq)
        events.next_of_type("message.created")
        data, backups = (f"{self.node.place.name}/{x}" for x in ("data", "backups"))
        said = [self.node.metrics(), json.dumps(events.bodies),
                json.dumps(self.does(self.bob.token, "GET devices")),
                json.dumps(self.does(phones[0].login, "GET me/push")),
                json.dumps(self.does(add_key(self.node, *SCOPES),
                                     f"GET conversations/{chat}/export"))]
        for command in (("push", "test", self.bob.name), ("push", "list"), ("webhook", "list"),
                        ("inspect", "user", self.bob.name), ("inspect", "shard", "0"),
                        ("trace", "message", chat, str(seq)), ("backup", "create", backups),
                        ("backup", "list", backups)):
            said.append(run_ctl(self.node, "--json", *command).stdout)
        self.node.kill()
        for command in (("stats", data), ("check", data), ("dump", data, chat)):
            said.append(run_ctl(self.node, "store", *command).stdout)
        self.assertNotIn("", said)
        logs = [self.doubles.folder / "node.log", *pathlib.Path(data).glob("audit*.log")]
        text = "\n".join([*said, *(x.read_text(encoding="utf-8") for x in logs)])
        self.assertRegex(text, r"event=admin-add-push-app .*ids=ios")
        keys = [(self.doubles.folder / x).read_text(encoding="utf-8").splitlines()[2]
                for x in ("apple.p8", "google.key")]
        for secret in ("PRIVATE KEY", *keys, *(x.token for x in phones)):
            self.assertNotIn(secret, text)

        shutil.rmtree(data)
        self.assertEqual(run_ctl(self.node, "backup", "restore", backups, data).returncode, 0)
        self.node.start()
        for phone in phones[::4]:
            self.catch_up(self.bob, phone)


if __name__ == "__main__":
    unittest.main()
