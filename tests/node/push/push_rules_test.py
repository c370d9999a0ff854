#!/usr/bin/env python3
"""Which messages notify which devices, and what those show."""
import base64
import json
import os
import time
import unittest
from typing import Any

from websockets.exceptions import ConnectionClosed

from app_backend import User, add_key, unique
from push_doubles import APPS, TOPIC, Phone, PushApp, wait_until


class Additions(PushApp):
    def test_a_message_brings_its_own_words_unless_the_device_hides_texts(self) -> None:
        phone, discreet = self.phone(self.bob), self.phone(self.bob, hide_text=True)
        _, seq = self.chat(self.ada, self.bob, "text", summary="An order")
        sender, text = phone.gets(seq=seq).words
        self.assertEqual(text, "An order")
        self.read(self.bob, f"@{self.ada.name}", seq)
        _, seq = self.chat(self.ada, self.bob, "text",
                           push={"title": "Parcel", "text": "Monday", "sound": "parcel.caf"})
        self.assertEqual(phone.gets(seq=seq).words, (f"{sender}: Parcel", "Monday"))
        self.assertIn("parcel.caf", str(phone.requests))
        self.assertNotRegex(str(discreet.gets(seq=seq).words), "Parcel|Monday")

    def test_the_badge_omits_what_retention_has_deleted(self) -> None:
        room = self.managed_room(self.ada, self.bob)
        phone = self.phone(self.bob)
        for _ in range(50):
            self.send(self.key, room, "words", alert="none")
        self.does(self.key, f"PATCH rooms/{room}", {"keep": {"messages": 40}})
        route = f"GET conversations/{room}/messages?limit=100"
        wait_until(lambda: str(self.does(self.bob.token, route)).count("'words'") == 40)
        self.does(self.key, f"PATCH rooms/{room}", {"keep": {}})
        seq = self.send(self.key, room, "one more")
        self.assertEqual(phone.gets(conversation=room, seq=seq).badge, 41)

    def test_a_reply_apart_notifies_only_the_followers_of_its_thread(self) -> None:
        self.does(add_key(self.node, "configure"), "PUT room-types/team", {"threads_apart": True})
        other = self.user()
        room = self.managed_room(self.ada, self.bob, other, type="team")
        root = self.send(self.bob.token, room, "root")
        self.read(other, room, root)
        phone, quiet = self.phone(self.bob), self.phone(other)
        reply = self.send(self.ada.token, room, "reply", thread=root)
        phone.gets(conversation=room, seq=reply)
        self.catch_up(other, quiet)
        self.assertNotIn(room, [x.conversation for x in quiet.requests])
        self.does(self.bob.token, f"PUT conversations/{room}/threads/{root}", {"read": reply})
        phone.gets(conversation=room, kind="withdrawal")


class LargeRooms(PushApp):
    def limited(self, room: str) -> list[str]:
        return self.does(self.bob.token, f"GET rooms/{room}")["limited"]

    def test_only_mentions_notify_and_one_of_all_reaches_those_who_allow_it(self) -> None:
        room = self.large_room(self.ada, self.bob)
        phone, muted = self.phone(self.bob), self.phone(self.ada)
        self.does(self.ada.token, f"PATCH conversations/{room}", {"notify": "none"})
        self.assertIn("push", self.limited(room))
        seq = self.send(self.key, room, "closed tomorrow", mention_all=True)
        self.send(self.key, room, "chatter")
        self.assertEqual(phone.gets(conversation=room, seq=seq, kind="mention").badge, 1)
        self.does(self.key, f"DELETE conversations/{room}/messages/{seq}")
        self.assertEqual(phone.gets(conversation=room, kind="deleted").badge, 0)
        self.assertEqual((set(phone.shown(room)), muted.shown(room)), ({seq}, []))

    def test_a_room_type_asks_for_every_message(self) -> None:
        self.does(add_key(self.node, "configure"), "PUT room-types/news",
                  {"push_every_message": True})
        room = self.large_room(self.ada, self.bob, type="news")
        phone = self.phone(self.bob)
        self.assertNotIn("push", self.limited(room))
        seq = self.send(self.ada.token, room, "hello")
        self.assertEqual(phone.gets(conversation=room, seq=seq, kind="message").badge, 1)
        said = self.node.ctl("push", "test", self.bob.name, "--conversation", room)
        self.assertTrue(said["notifies"])
        self.read(self.bob, room, seq)
        phone.gets(conversation=room, kind="withdrawal")

    def test_a_recall_reaches_phones_after_the_room_has_stopped_notifying(self) -> None:
        operator = add_key(self.node, "configure")
        self.does(operator, "PUT room-types/alerts", {"push_every_message": True})
        room = self.large_room(self.ada, self.bob, type="alerts")
        phone = self.phone(self.bob)
        seq = self.send(self.ada.token, room, "wrong date")
        phone.gets(conversation=room, seq=seq, kind="message")
        self.does(operator, "PUT room-types/alerts", {"push_every_message": False})
        wait_until(lambda: "push" in self.limited(room))
        self.does(self.ada.token, f"DELETE conversations/{room}/messages/{seq}")
        phone.gets(conversation=room, kind="deleted")

    def test_retention_withdraws_a_mention_of_all(self) -> None:
        room = self.large_room(self.ada, self.bob)
        phone = self.phone(self.bob)
        seq = self.send(self.key, room, "closed tomorrow", mention_all=True)
        phone.gets(conversation=room, seq=seq, kind="mention")
        self.does(self.key, f"PATCH rooms/{room}", {"keep": {"messages": 1}})
        self.send(self.key, room, "chatter")
        self.assertEqual(phone.gets(conversation=room, kind="withdrawal").badge, 0)


class Tokens(PushApp):
    def assert_only_reaches(self, phone: Phone, gone: Phone) -> None:
        self.catch_up(self.bob, phone)
        self.assertEqual(len(self.push_test(self.bob)[1]), 1)
        self.assertEqual(gone.requests, [])

    def test_a_token_goes_with_a_logout(self) -> None:
        phone, gone = self.phone(self.bob), self.phone(self.bob)
        self.does(gone.login, "DELETE sessions/current")
        self.assert_only_reaches(phone, gone)

    def test_a_token_goes_with_a_revocation(self) -> None:
        phone, gone = self.phone(self.bob), self.phone(self.bob)
        self.does(phone.login, "DELETE devices?others=true")
        self.bob = self.bob._replace(token=phone.login)
        self.assert_only_reaches(phone, gone)

    def test_a_device_removes_or_replaces_its_token(self) -> None:
        removed, replaced = self.phone(self.bob), self.phone(self.bob)
        self.does(removed.login, "DELETE me/push")
        phone = self.phone(self.bob, login=replaced.login)
        self.assert_only_reaches(phone, removed)
        self.assertEqual(replaced.requests, [])

    def test_a_token_goes_to_the_new_owner_of_the_phone(self) -> None:
        for app in APPS:
            before, after = self.user(), self.user()
            old = self.phone(before, app)
            new = self.phone(after, app, old.token)
            wait_until(lambda x=old: not self.is_registered(x))
            self.chat(self.ada, before, "private")
            self.catch_up(after, new)
            self.assertEqual({x.data["user"] for x in new.requests}, {after.name})

    def test_a_reinstalled_app_is_notified_once(self) -> None:
        old = self.phone(self.bob)
        new = self.phone(self.bob, token=old.token.upper())
        wait_until(lambda: not self.is_registered(old))
        self.assertTrue(self.is_registered(new))
        self.assertEqual(len(self.push_test(self.bob)[1]), 1)

    def test_a_locked_account_gets_nothing_and_keeps_its_token(self) -> None:
        phone = self.phone(self.bob)
        self.node.ctl("lock", self.bob.name)
        status, (outcome,) = self.push_test(self.bob)
        self.assertEqual((status, outcome["result"], phone.requests), (1, "unused", []))
        self.node.ctl("unlock", self.bob.name)
        self.catch_up(self.bob, phone)

    def test_a_recall_reaches_a_suspended_tenant_and_a_new_message_does_not(self) -> None:
        tenant = unique("school")
        scopes = [f"--scope={x}" for x in ("users", "rooms", "act")]
        bound = self.node.ctl("key", "add", unique("office"), "key", "--tenant", tenant, *scopes)
        made = self.does(bound["key"], "POST users/id:bob/sessions", {})
        user = User("id:bob", made["name"], f"{made['name']}~{made['token']}")
        room = self.does(bound["key"], "PUT rooms/key:class",
                         {"title": "class", "members": [user.name]})["room"]
        phone = self.phone(user, login=user.token)
        route = f"conversations/{room}/messages"

        def backend(request: str, body: Any = None) -> Any:
            return self.does(self.key, request, body, Parley_Tenant=tenant)

        seq = backend(f"POST {route}", {"text": "wrong date"})["seq"]
        phone.gets(conversation=room, seq=seq, kind="message")
        self.does(add_key(self.node, "configure"), f"PUT tenants/{tenant}", {"suspended": True})
        wait_until(lambda: self.push_test(user)[1][0]["result"] == "unused")
        later = backend(f"POST {route}", {"text": "right date"})["seq"]
        backend(f"DELETE {route}/{seq}")
        phone.gets(conversation=room, seq=seq, kind="deleted")
        self.assertNotIn(later, phone.shown(room))

    def test_temporary_devices_and_api_keys_cannot_register(self) -> None:
        made = self.does(self.key, f"POST users/{self.bob.id}/sessions", {"temporary": True})
        body = {"app": "ios", "token": "0a1b"}
        self.refused("forbidden", f"{self.bob.name}~{made['token']}", "PUT me/push", body)
        self.refused("forbidden", self.key, "PUT me/push", body)
        self.refused("forbidden", self.key, "PUT me/push", body, Parley_As=self.bob.name)

    def short_token(self, device: str) -> str:
        made = self.does(self.key, f"POST users/{self.bob.id}/tokens", {"device": device})
        return f"{made['name']}~{made['token']}"

    def devices(self) -> int:
        return len(self.does(self.bob.token, "GET devices")["devices"])

    def test_a_short_token_registers_before_its_first_socket(self) -> None:
        login = self.short_token("phone")
        self.does(login, "DELETE me/push")
        self.refused("malformed", login, "PUT me/push", {"app": "ios"})
        self.assertEqual(self.devices(), 1)
        phone = self.phone(self.bob, login=login)
        self.restart()
        self.catch_up(self.bob, phone)
        self.stream(self.short_token("phone"))
        self.assertEqual((self.devices(), self.is_registered(phone)), (2, True))

    def test_a_connection_that_outlives_its_short_token_brings_no_device_back(self) -> None:
        stream = self.stream(self.short_token("phone"), "quiet_login")
        token = {"app": "ios", "token": "0a1b"}
        self.assertNotIn("error", stream.ask("set_push", **token))
        self.does(self.bob.token, "DELETE devices?others=true")

        def refusal() -> str:
            try:
                return stream.ask("set_push", **token)["error"]["code"]
            except ConnectionClosed:  # The node closes a revoked connection within seconds.
                return stream.end()
        self.assertEqual(refusal(), "revoked")
        self.does(self.short_token("tablet"), "GET me")
        self.assertIn(refusal(), ("retry", "revoked"))
        self.assertEqual(self.devices(), 1)

    def test_a_wrong_registration_is_refused_in_words(self) -> None:
        subscription = self.doubles.subscription("a")
        cases: list[tuple[Any, str]] = [
            ({"app": "other", "token": "0a"}, "'app'"),
            ({"app": "ios"}, "'token'"),
            ({"app": "ios", "token": "<0a 1b>"}, "hexadecimal"),
            ({"app": "ios", "subscription": subscription}, "'token'"),
            ({"app": "ios", "token": "0a", "words": {"message": "x" * 65}}, "64"),
            ({"app": "android", "token": "x" * 2049}, "2048"),
            ({"app": "android", "token": "ExponentPushToken[a]"}, "getDevicePushTokenAsync"),
            ({"app": "android", "token": "a", "voip": True}, "'voip'"),
            ({"app": "web", "subscription": {
                **subscription, "keys": {**subscription["keys"], "auth": "AAAA"}}}, "16 bytes")]
        for body, words in cases:
            said = self.ask(self.bob.token, "PUT me/push", body)
            self.assertIn(said.status, (400, 413), body)
            self.assertIn(words, said.json["title"])


class Rules(PushApp):
    options = ("--sealed",)

    def setUp(self) -> None:
        super().setUp()
        self.cyd = self.user()
        self.pocket, self.witness = self.phone(self.bob), self.phone(self.cyd)
        self.room = self.room_of(self.ada, self.bob, self.cyd)

    def write(self, text: str = "hello", **more: Any) -> int:
        """Returns the seq, once another member of the room is notified of it."""
        seq = self.send(self.ada.token, self.room, text, **more)
        self.witness.gets(conversation=self.room, seq=seq)
        return seq

    def change(self, **settings: Any) -> None:
        self.does(self.bob.token, f"PATCH conversations/{self.room}", settings)

    def assert_held_back(self, conversation: str, rule: str, shown: int = 0) -> None:
        self.catch_up(self.bob, self.pocket)
        self.assertEqual(len(self.pocket.shown(conversation)), shown)
        said = self.node.ctl("push", "test", self.bob.name, "--conversation", conversation)
        self.assertFalse(said["notifies"])
        self.assertIn(rule, said["reason"])

    def badge_of(self, user: User) -> int:
        return self.does(user.token, "GET conversations").get("badge", 0)

    def test_a_forgotten_tab_silences_nothing(self) -> None:
        tab = self.stream(self.bob.token)
        seq = self.write()
        tab.pushed("hello")
        self.assertEqual(self.pocket.gets(seq=seq).words, ("club", "Ada L.: hello"))
        self.assertEqual(self.node.ctl("push", "test", self.bob.name, "--conversation", self.room),
                         {"seq": seq, "notifies": True, "reason": ""})

    def test_a_message_that_is_read_within_the_delay_notifies_nobody(self) -> None:
        with self.delay(3):
            began = time.time()
            seq = self.send(self.ada.token, self.room, "hello")
            self.read(self.bob, self.room, seq)
            was_in_time = time.time() - began < 3
            self.witness.gets(seq=seq)
            self.assertGreaterEqual(time.time() - began, 3)
        if was_in_time:
            self.assert_held_back(self.room, "has read it")

    def test_the_badge_counts_the_unread_messages_of_all_conversations(self) -> None:
        first, _ = self.write(), self.write()
        chat, seq = self.chat(self.ada, self.bob, "hello")
        self.pocket.has_badge(3)
        self.assertEqual(self.badge_of(self.bob), 3)
        self.read(self.bob, self.room, first)
        self.pocket.has_badge(2)
        self.change(muted_until="forever")
        self.pocket.has_badge(1)
        self.read(self.bob, chat, seq)
        self.pocket.has_badge(0)
        self.assertEqual(self.badge_of(self.bob), 0)

    def test_the_badge_loses_the_messages_of_a_closed_account(self) -> None:
        self.write()
        eve = self.user()
        self.chat(eve, self.bob, "hello")
        self.pocket.has_badge(2)
        self.does(self.key, f"DELETE users/{eve.id}")
        self.pocket.has_badge(1)

    def test_the_badge_counts_a_mention_that_an_edit_adds(self) -> None:
        self.change(notify="mentions")
        self.does(self.ada.token, f"PATCH conversations/{self.room}/messages/{self.write()}",
                  {"text": "hello you", "mentions": [self.bob.name]})
        self.pocket.has_badge(1)

    def test_a_notification_has_the_current_names_but_none_of_a_guessed_stranger(self) -> None:
        sam = self.user(display_name="Sam")
        self.does(self.key, "PUT users/@stranger", {"display_name": "Secret"})
        self.does(self.key, f"PUT users/{self.bob.id}", {"display_name": "Zoë"})
        seq = self.write(f"né @Bob @x @{sam.name}", mention_spans=[
            {"user": self.bob.name, "offset": 4, "length": 4},
            {"user": "stranger", "offset": 9, "length": 2}])
        push = self.pocket.gets(seq=seq)
        self.assertEqual((push.kind, push.words[1]), ("mention", "Ada L.: né @Zoë @x @Sam"))

    def test_a_first_token_counts_what_is_unread_and_notifies_nothing(self) -> None:
        witness = self.phone(self.ada)
        dan = self.user()
        room = self.room_of(self.cyd, self.ada, dan)
        witness.gets(seq=self.send(self.cyd.token, room, "before"))
        phone = self.phone(dan)
        wait_until(lambda: self.badge_of(dan) == 1)
        chat, _ = self.chat(self.ada, dan, "after")
        self.assertEqual(phone.gets(conversation=chat).badge, 2)
        self.assertEqual(phone.shown(room), [])

    def test_an_answer_from_another_device_withdraws_the_notification(self) -> None:
        self.pocket.gets(seq=self.write())
        self.send(self.bob.token, self.room, "an answer")
        self.assertEqual(self.pocket.gets(kind="withdrawal").badge, 0)
        self.assert_held_back(self.room, "has written it", shown=1)

    def test_a_muted_conversation_does_not_notify(self) -> None:
        self.change(muted_until="forever")
        self.write()
        self.assert_held_back(self.room, "muted")
        self.change(muted_until=0)
        self.assertTrue(self.pocket.gets(conversation=self.room, seq=self.write()).sounds)

    def test_the_level_says_which_messages_notify_and_count(self) -> None:
        self.change(notify="none")
        self.read(self.bob, self.room, self.write(mentions=[self.bob.name]))
        self.catch_up(self.bob, self.pocket)
        self.change(notify="mentions")
        self.write()
        self.assert_held_back(self.room, "mentions")
        push = self.pocket.gets(conversation=self.room, seq=self.write(mentions=[self.bob.name]))
        self.assertEqual((push.kind, push.badge, push.sounds), ("mention", 1, True))

    def test_in_a_room_of_more_than_256_only_mentions_by_name_notify(self) -> None:
        room = self.managed_room(self.ada, self.bob, *(self.user() for _ in range(98)))
        for _ in range(2):
            members = [self.user().name for _ in range(80)]
            self.does(self.key, f"POST rooms/{room}/members", {"members": members})
        self.send(self.ada.token, room, "hello")
        self.assert_held_back(room, "so large a room")
        seq = self.send(self.ada.token, room, "hello", mentions=[self.bob.name])
        self.assertEqual(self.pocket.gets(conversation=room, seq=seq).badge, 1)

    def test_a_message_without_an_alert_only_counts(self) -> None:
        self.send(self.ada.token, self.room, "hello", alert="none")
        self.pocket.has_badge(1)
        self.assert_held_back(self.room, "'alert' is none")

    def test_quiet_hours_take_the_sound_and_postpone_nothing(self) -> None:
        def set_hours(first: int, last: int) -> None:
            start, end = (time.strftime("%H:%M", time.gmtime(time.time() + (9 + x) * 3600))
                          for x in (first, last))
            self.does(self.bob.token, "PUT me/quiet-hours",
                      {"from": start, "to": end, "zone": "Asia/Tokyo"})
        for first, last, sounds in ((-1, 1, False), (1, -1, True), (2, 1, False)):
            set_hours(first, last)
            self.assertEqual(self.pocket.gets(seq=self.write()).sounds, sounds)
        self.does(self.bob.token, "PUT me/quiet-hours", {})
        self.assertTrue(self.pocket.gets(seq=self.write()).sounds)
        self.assertIn("IANA", self.refused("malformed", self.bob.token, "PUT me/quiet-hours",
                                           {"from": "22:00", "to": "07:00", "zone": "Tokyo"}))

    def test_a_blocked_sender_notifies_nobody_and_does_not_learn_it(self) -> None:
        chat, seq = self.chat(self.ada, self.bob, "before")
        self.pocket.gets(conversation=chat, seq=seq)
        self.does(self.bob.token, f"POST contacts/@{self.ada.name}/block")
        self.pocket.gets(conversation=chat, kind="withdrawal")
        self.chat(self.ada, self.bob, "after", alert="ring")
        self.write(mentions=[self.bob.name])
        self.assert_held_back(chat, "block", shown=1)
        self.assert_held_back(self.room, "blocked its sender")

    def test_a_recall_silently_brings_back_the_message_before_or_says_deleted(self) -> None:
        seqs = [self.pocket.gets(seq=self.write(x)).seq for x in ("one", "two")]
        for seq, words in zip(reversed(seqs), ("Ada L.: one", "Message deleted")):
            count = len(self.pocket.pushes)
            self.does(self.ada.token, f"DELETE conversations/{self.room}/messages/{seq}")
            self.assertFalse(self.pocket.gets(count, words=("club", words)).sounds)

    def test_edits_and_reactions_do_not_notify(self) -> None:
        seq = self.pocket.gets(seq=self.write()).seq
        path = f"conversations/{self.room}/messages/{seq}"
        self.does(self.ada.token, f"PATCH {path}", {"text": "edited"})
        self.does(self.ada.token, f"PUT {path}/reactions?reaction=x")
        self.assert_held_back(self.room, "an event or a change", shown=1)

    def test_a_ring_skips_the_delay_and_goes_to_the_voip_token(self) -> None:
        voip = self.phone(self.bob, login=self.pocket.login, voip=True)
        browser = self.phone(self.bob, "web", words={"call": "Anruf"})
        with self.delay(30):
            began = time.time()
            chat, seq = self.chat(self.ada, self.bob, "private", alert="ring")
            self.read(self.bob, chat, seq)
            headers = voip.gets(kind="ring", seq=seq).headers
            self.assertLess(time.time() - began, 30)
        self.assertEqual((headers["apns-push-type"], headers["apns-topic"]),
                         ("voip", f"{TOPIC}.voip"))
        self.assertLessEqual(int(headers["apns-expiration"]), time.time() + 46)
        self.assertEqual(browser.gets(kind="ring").words, ("Ada L.", "Anruf"))
        self.catch_up(self.bob, self.pocket)
        self.assertEqual(([x.kind for x in voip.requests], self.pocket.shown(chat)), (["ring"], []))

    def assert_no_text(self, phones: list[Phone], seq: int, words: str = "New message") -> None:
        for phone in phones:
            push = phone.gets(conversation=self.room, seq=seq)
            self.assertEqual(push.words, ("club", f"Ada L.: {words}"))
            self.assertNotIn("private", json.dumps(push))

    def test_apple_and_google_get_no_text_unless_the_operator_and_the_device_allow_it(self) -> None:
        phones = [self.phone(self.bob, "web", hide_text=True)]
        for app in ("ios", "android"):
            self.add_app(f"{app}-plain", *self.doubles.options_of(app))
            phones.append(self.phone(self.bob, f"{app}-plain"))
        german = self.phone(self.bob, hide_text=True, words={"message": "Neue Nachricht"})
        seq = self.write("private")
        self.assert_no_text(phones, seq)
        self.assert_no_text([german], seq, "Neue Nachricht")

    def test_custom_and_disappearing_messages_show_no_text(self) -> None:
        phones = [self.phone(self.bob, x) for x in APPS]
        route = f"conversations/{self.room}"
        custom = {"kind": "order", "body": b"private".hex()}
        sent = self.does(self.ada.token, f"POST {route}/messages", custom)
        self.assert_no_text(phones, sent["seq"])
        self.does(self.ada.token, f"PATCH {route}/disappearing", {"seconds": 3600})
        self.assert_no_text(phones, self.write("private"))

    def test_sealed_messages_show_no_text(self) -> None:
        phones = [self.phone(self.bob, x) for x in APPS]
        device = self.stream(self.ada.token)
        key = base64.b64encode(os.urandom(32)).decode()
        device.ask("set_keys", identity=key, key=key, package=key)
        log = device.ask("key_log", conversation=self.room)["key_log"]
        self.assertEqual(device.ask("commit", to=self.room, base=log["epoch"], head=log["head"]),
                         {"done": {}})
        sealed = {"epoch": device.ask("key_log", conversation=self.room)["key_log"]["epoch"],
                  "body": base64.b64encode(b"private").decode()}
        self.assert_no_text(phones, device.ask("send", to=self.room, sealed=sealed)["sent"]["seq"])

    def test_an_app_that_is_off_sends_nothing_and_keeps_its_tokens(self) -> None:
        self.add_app("beta", *self.doubles.options_of("ios"))
        beta = self.phone(self.bob, "beta")
        self.node.ctl("push", "off", "beta")
        self.pocket.gets(seq=self.write())
        self.node.ctl("push", "on", "beta")
        seq = self.write()
        beta.gets(seq=seq)
        self.assertEqual(beta.shown(self.room), [seq])


if __name__ == "__main__":
    unittest.main()
