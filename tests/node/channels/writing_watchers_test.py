#!/usr/bin/env python3
"""Watchers who write are moderated, exported and erased like members, and moderators act."""
import json
import time
import unittest

from app_backend import Stream, add_key, unique
from channel_backend import (ALL_SCOPES, WRITER, Channels, Key, OwnNode, SharedNode, files_with,
                             random_word)
from http_node import Node
from transfer_tools import Transfers
from webhook_receiver import wait_for

HELLO = {"text": "hello"}


def in_an_hour():
    return int(time.time() + 3600) * 10**6


class Writing(SharedNode):
    """Ada is an admin, and Bob no member."""

    def setUp(self):
        super().setUp()
        self.room = self.channel(self.ada, can=WRITER)
        self.appoint(self.room, self.ada)
        self.messages = f"conversations/{self.room}/messages"

    def test_members_watchers_and_webhooks_get_the_message_and_nobody_joins(self):
        hook = self.hook("--events", "message.created")
        member, own = self.stream(self.ada.token), self.watch(self.bob.token, self.room)
        self.send(self.bob.token, self.room, "from the audience")
        self.assertEqual(member.pushed("from the audience")[-1]["sender"], self.bob.name)
        own.until("from the audience")
        self.assertEqual(own.wait("watched")["people"][0]["display_name"], "Bob")
        wait_for(lambda: self.bob.name in [x["sender"] for x in hook.of_type("message.created")])
        self.assertEqual(list(self.roles(self.room)), [self.ada.name])
        self.assertEqual(self.does(self.key, f"GET rooms/{self.room}")["members"], 1)
        self.assertEqual(self.listed(self.bob.token), {})

    def test_a_first_write_pushes_nothing_about_the_list(self):
        name, token = self.bob.token.split("~")
        phone = self.enterContext(Stream(self.node))
        phone.ask("login", name=name, token=token, row_updates=True, auto_ack=True)
        phone.ask("conversations")
        unseen = self.send(self.ada.token, self.room, "hello")
        self.assertIn("sent", phone.ask("send", to=self.room, text="hi", unseen_from=unseen))
        wait_for(lambda: any(x.get("messages") for x in self.export_pages(self.key, self.bob.id)))
        marker = self.does(self.ada.token, f"POST conversations/@{name}/messages", HELLO)
        self.does(self.ada.token, f"DELETE conversations/@{name}/messages/{marker['seq']}")
        phone.frame(lambda x: "id" not in x and x.get("conversations", {}).get("conversations"))
        self.assertNotIn(self.room, json.dumps([x for x in phone.frames if "id" not in x]))

    def test_a_watcher_who_has_written_and_joins_reads_no_unshared_history(self):
        room = self.channel(self.ada, can=WRITER, history=None)
        self.send(self.bob.token, room, "as a watcher")
        self.send(self.ada.token, room, "while he was away")
        self.does(self.bob.token, f"PUT rooms/{room}/members/me")
        self.send(self.ada.token, room, "welcome")
        self.assertEqual(self.texts(self.bob.token, room), ["welcome"])
        self.assertEqual(wait_for(lambda: self.listed(self.bob.token).get(room))["unread"], 1)

    def test_a_watcher_changes_only_own_messages(self):
        own, others = (self.send(x.token, self.room, "helo") for x in (self.bob, self.ada))
        self.does(self.bob.token, f"PATCH {self.messages}/{own}", HELLO)
        self.does(self.bob.token, f"PUT {self.messages}/{others}/reactions?reaction=x")
        self.send(self.bob.token, self.room, "reply", thread=others)
        self.refused("forbidden", self.bob.token, f"PATCH {self.messages}/{others}", HELLO)
        self.refused("forbidden", self.bob.token, f"DELETE {self.messages}/{others}")
        self.assertEqual(self.texts(self.ada.token, self.room), ["hello", "helo", "reply"])
        self.does(self.bob.token, f"DELETE {self.messages}/{own}")
        self.assertEqual(self.texts(self.bob.token, self.room), ["helo", "reply"])
        seq = self.send_file(self.bob.token, self.room, b"a photo")
        self.assertEqual(self.does(self.ada.token, f"GET {self.messages}/{seq}/file"), b"a photo")

    def test_an_empty_role_only_reads(self):
        room = self.channel(self.ada)
        messages, seq = f"conversations/{room}/messages", self.send(self.ada.token, room, "hello")
        self.lacks("write", self.bob.token, f"POST {messages}", HELLO)
        self.lacks("react", self.bob.token, f"PUT {messages}/{seq}/reactions?reaction=x")

    def test_a_watcher_writes_where_the_history_is_not_shared(self):
        room = self.channel(self.ada, can=WRITER, history=None)
        old = self.send(self.ada.token, room, "old")
        watch = self.watch(self.bob.token, room)
        seq = watch.stream.ask("send", to=room, text="helo")["sent"]["seq"]
        self.assertIn("sent", watch.stream.ask("revise", conversation=room, target=seq,
                                               change="edit", text="hello"))
        said = watch.stream.ask("revise", conversation=room, target=old, change="react",
                                reaction="x")
        self.assertEqual(said["error"]["code"], "unknown_message")
        self.assertEqual(self.texts(self.ada.token, room), ["old", "hello"])

    def test_a_mute_applies_and_joining_does_not_lift_it(self):
        self.send(self.bob.token, self.room, "spam")
        member = f"rooms/{self.room}/members/@{self.bob.name}"
        self.does(self.ada.token, f"PATCH {member}", {"muted_until": in_an_hour()})
        self.refused("muted", self.bob.token, f"POST {self.messages}", HELLO)
        self.assertEqual(self.texts(self.bob.token, self.room), ["spam"])
        self.ask(self.bob.token, f"PUT rooms/{self.room}/members/me")
        self.refused("muted", self.bob.token, f"POST {self.messages}", HELLO)
        self.does(self.ada.token, f"PATCH {member}", {"muted_until": 0})
        self.send(self.bob.token, self.room, "sorry")

    def test_a_quiet_room_takes_no_message(self):
        self.does(self.ada.token, f"PATCH rooms/{self.room}", {"quiet": True})
        self.refused("muted", self.bob.token, f"POST {self.messages}", HELLO)

    def test_slow_mode_applies_unless_the_role_skips_it(self):
        free = self.channel(can=("write", "skip_pace"))
        for room in self.room, free:
            self.does(self.key, f"PATCH rooms/{room}", {"slow": 3600})
            self.send(self.bob.token, room, "first")
        self.send(self.bob.token, free, "second")
        self.assertEqual(self.try_once(), "too_fast")

    def try_once(self):
        return self.node.ask("POST", f"/v1/{self.messages}", HELLO, self.bob.token).json.get("code")

    def test_a_ban_with_a_wipe_recalls_the_messages_on_every_screen(self):
        watch = self.watch(self.user().token, self.room)
        seq = self.send(self.bob.token, self.room, "spam")
        watch.until("spam")
        self.does(self.ada.token, f"PUT rooms/{self.room}/bans/@{self.bob.name}", {"wipe": 3600})
        watch.wait("watched", lambda batch: any(
            (x.get("change"), x.get("target")) == ("recall", seq) for x in batch["messages"]))
        self.assertEqual(self.texts(self.ada.token, self.room), [])
        self.is_refused(self.bob.token, f"POST {self.messages}", HELLO)
        self.assertEqual(self.watch_error(self.bob.token, self.room), "banned")
        self.send(self.ada.token, self.room, "good riddance")
        self.assertNotIn(b"riddance", self.ask(self.bob.token, f"GET {self.messages}").bytes)

    def test_word_lists_apply(self):
        kind = self.channel_type("write")
        self.set_words(self.key, "refuse", "casino", room_type=kind)
        self.set_words(self.key, "mask", "darn", room_type=kind)
        room = self.channel(type=kind)
        watch = self.watch(self.ada.token, room)
        self.refused("refused", self.bob.token, f"POST conversations/{room}/messages",
                     {"text": "casino"})
        self.send(self.bob.token, room, "darn it")
        self.assertEqual(watch.texts_until("**** it"), ["**** it"])

    def test_a_report_has_only_the_evidence_that_the_watcher_sees(self):
        room, secret = self.channel(self.ada, history=None), random_word()
        old = self.send(self.ada.token, room, secret)
        self.does(self.key, f"PATCH rooms/{room}", {"history": "shared"})
        seq = self.send(self.ada.token, room, "an insult")
        report = {"conversation": room, "reason": "spam"}
        self.is_refused(self.bob.token, "POST reports", {**report, "seqs": [old]})
        self.does(self.bob.token, "POST reports", {**report, "seqs": [seq]})
        case = json.dumps(self.does(self.key, f"GET conversations/{room}/cases/{seq}"))
        self.assertIn("an insult", case)
        self.assertNotIn(secret, case)

    def test_a_vote_counts_once(self):
        seq = self.send(self.ada.token, self.room, "lunch?", poll={"options": ["yes", "no"]})
        for option in 0, 1:
            self.does(self.bob.token, f"PUT {self.messages}/{seq}/vote", {"options": [option]})
        self.assertEqual(self.history(self.ada.token, self.room, "folded=true")[-1]["tally"]
                         ["counts"], [0, 1])

    def test_the_export_of_a_user_has_the_messages(self):
        self.send(self.bob.token, self.room, "mine")
        self.send(self.ada.token, self.room, "hers")
        wait_for(lambda: [x.get("text") for page in self.export_pages(self.key, self.bob.id)
                          for x in page.get("messages", [])] == ["mine"])

    def test_a_watcher_who_has_written_can_do_nothing_once_the_room_is_closed(self):
        seq = self.send(self.ada.token, self.room, "hers")
        self.send(self.bob.token, self.room, "mine", thread=seq)
        self.does(self.key, f"PATCH rooms/{self.room}", {"access": "closed"})
        self.send(self.ada.token, self.room, "hers again", thread=seq)
        for route, body in (
                (f"GET {self.messages}", None),
                (f"GET {self.messages}?thread={seq}", None),
                (f"GET {self.messages}/{seq}/versions", None),
                (f"GET conversations/{self.room}/threads", None),
                (f"POST conversations/{self.room}/search", {"text": "hers"})):
            self.assertNotIn(b"hers", self.ask(self.bob.token, route, body).bytes, route)
        for what, body in (("messages", HELLO), ("growing", b"hello"), ("signals", {"kind": "a"}),
                           ("typing", None), ("scheduled", {"at": in_an_hour(), **HELLO})):
            self.is_refused(self.bob.token, f"POST conversations/{self.room}/{what}", body)


class Storage(Channels, OwnNode):
    def setUp(self):
        super().setUp()
        self.ada, self.bob = self.user(), self.user()
        self.room = self.channel(self.ada, can=WRITER)
        self.messages = f"conversations/{self.room}/messages"

    def test_a_retry_is_stored_once_and_a_mute_holds_after_a_kill(self):
        def send():
            return self.does(self.bob.token, f"POST {self.messages}", HELLO,
                             Idempotency_Key="first")["seq"]
        seq = send()
        self.assertEqual(send(), seq)
        self.restart()
        self.assertEqual(send(), seq)
        self.does(self.key, f"PATCH rooms/{self.room}/members/@{self.bob.name}",
                  {"muted_until": in_an_hour()})
        self.restart()
        self.refused("muted", self.bob.token, f"POST {self.messages}", {"text": "again"})
        self.assertEqual(self.texts(self.ada.token, self.room), ["hello"])

    def test_the_delay_for_new_members_applies_and_ends(self):
        def code():
            said = self.node.ask("POST", f"/v1/{self.messages}", HELLO, self.bob.token)
            return said.json.get("code")
        self.does(self.key, f"PATCH rooms/{self.room}", {"newcomers": 3600})
        self.assertEqual([code(), code()], ["too_fast"] * 2)
        self.does(self.key, f"PUT users/{self.ada.id}", {"display_name": "Ada"})  # It syncs.
        self.restart_at("+2h")
        wait_for(lambda: code() is None)

    def test_an_erasure_leaves_no_name_and_no_text(self):
        word = random_word()
        seq = self.send(self.ada.token, self.room, "hello", poll={"options": ["yes", "no"]})
        writer, reactor, voter = (self.device_of(self.key, f"@{random_word()}") for _ in range(3))
        self.send(writer.token, self.room, word)
        self.does(reactor.token, f"PUT {self.messages}/{seq}/reactions?reaction=x")
        self.does(voter.token, f"PUT {self.messages}/{seq}/vote", {"options": [0]})
        words = [word, writer.name, reactor.name, voter.name]
        self.assertTrue(all(files_with(self.node, x) for x in words))
        self.restart()
        for user in writer, reactor, voter:
            self.does(self.key, f"POST users/{user.id}/erasure", status=202)
        for user in writer, reactor, voter:
            self.receipt_in(self.key, f"users/{user.id}", "erased")
        self.assertEqual(self.texts(self.ada.token, self.room), ["hello"])
        self.restart()
        self.assertEqual([path for x in words for path in files_with(self.node, x)
                          if path not in ("audit.log", "reads.log")], [])

    def test_a_room_with_writing_watchers_is_deleted(self):
        word = random_word()
        self.send(self.bob.token, self.room, word)
        self.assertEqual(self.erase(self.key, f"conversations/{self.room}")["state"], "erased")
        self.refused("unknown_conversation", self.bob.token, f"GET {self.messages}")
        self.assertNotIn("m", self.restart())
        self.assertEqual(files_with(self.node, word), [])
        self.assertEqual(self.erase(self.key, f"users/{self.bob.id}")["state"], "erased")
        self.restart()


class Move(Channels, Transfers):
    def new_node(self, *options):
        self.node = self.enterContext(Node("--user-rate", "0", *options))
        self.key = Key(add_key(self.node, *ALL_SCOPES))

    def test_a_move_keeps_the_channel_its_moderators_and_the_messages_of_watchers(self):
        self.new_node()
        ada, bob = self.user("ada"), self.user("bob")
        self.user("mod", moderator=True)
        room = self.channel(ada, can=WRITER, name="launch")
        seq = self.send(bob.token, room, "from the audience")
        self.does(bob.token, f"PUT conversations/{room}/messages/{seq}/reactions?reaction=x")
        lines = self.exported()
        self.new_node()
        self.imports(lines)
        self.assert_lines(self.exported(), lines)
        ada, bob, mod = (self.user(x) for x in ("ada", "bob", "mod"))
        room = self.does(self.key, "GET rooms/key:launch")["room"]
        self.assertEqual(self.texts(bob.token, room), ["from the audience"])
        self.assertEqual(list(self.roles(room)), [ada.name])
        self.does(mod.token, f"GET rooms/{room}/log")
        self.stored_rows()
        self.does(self.key, f"DELETE users/{bob.id}")
        wait_for(lambda: self.texts(ada.token, room) == [])

    def test_a_move_keeps_the_mute_of_a_watcher(self):
        self.new_node()
        ada, bob = self.user("ada"), self.user("bob")
        room = self.channel(ada, can=WRITER, name="launch")
        self.send(bob.token, room, "spam")
        self.does(self.key, f"PATCH rooms/{room}/members/@{bob.name}", {"muted_until": "forever"})
        lines = self.exported()
        self.new_node()
        self.imports(lines)
        ada, bob = self.user("ada"), self.user("bob")
        room = self.does(self.key, "GET rooms/key:launch")["room"]
        self.refused("muted", bob.token, f"POST conversations/{room}/messages", HELLO)
        self.assertEqual(list(self.roles(room)), [ada.name])
        self.assertEqual(self.listed(bob.token), {})
        self.stored_rows()


class Moderators(SharedNode):
    def test_a_moderator_acts_without_a_membership_and_the_log_names_the_acts(self):
        cyd, mod = self.user(), self.moderator()
        room = self.channel(self.ada, cyd, can=("write",))
        watch = self.watch(mod.token, room)
        self.assertFalse(watch.state["member"])
        self.assertLessEqual({"write", "recall_others", "mute", "remove", "ban", "see_members",
                              "see_log"}, set(watch.state["can"]))
        messages = f"conversations/{room}/messages"
        self.does(mod.token, f"DELETE {messages}/{self.send(self.bob.token, room, 'spam')}")
        self.send(mod.token, room, "behave")
        for user in self.ada, self.bob:
            self.does(mod.token, f"PATCH rooms/{room}/members/@{user.name}",
                      {"muted_until": in_an_hour()})
            self.refused("muted", user.token, f"POST {messages}", HELLO)
        self.does(mod.token, f"DELETE rooms/{room}/members/@{cyd.name}")
        self.does(mod.token, f"PUT rooms/{room}/bans/@{self.bob.name}", {"wipe": 600})
        self.assertEqual(self.watch_error(self.bob.token, room), "banned")
        self.assertEqual(list(self.members(mod.token, room)), [self.ada.name])
        self.assertEqual(self.texts(self.ada.token, room), ["behave"])
        log = self.does(mod.token, f"GET rooms/{room}/log")["messages"]
        self.assertEqual([x["event_kind"] for x in reversed(log) if x["sender"] == mod.name],
                         ["recalled", "muted", "muted", "removed", "banned"])
        self.assertEqual(self.listed(mod.token), {})

    def test_a_moderator_has_the_rank_of_an_admin_and_changes_no_settings(self):
        room, mod = self.channel(self.ada, self.bob), self.moderator()
        self.appoint(room, self.ada)
        self.refused("forbidden", mod.token, f"PUT rooms/{room}/bans/@{self.ada.name}", {})
        self.refused("forbidden", mod.token, f"DELETE rooms/{room}/members/@{self.ada.name}")
        self.is_refused(mod.token, f"PATCH rooms/{room}/members/@{self.bob.name}",
                        {"role": "admin"})
        self.is_refused(mod.token, f"PATCH rooms/{room}", {"title": "mine"})
        self.is_refused(mod.token, f"DELETE rooms/{room}")

    def test_a_moderator_removes_a_watcher_who_has_written(self):
        room, mod = self.channel(self.ada, can=WRITER), self.moderator()
        self.send(self.bob.token, room, "spam")
        self.does(mod.token, f"DELETE rooms/{room}/members/@{self.bob.name}")
        self.assertEqual(self.watch_error(self.bob.token, room), "forbidden")
        self.is_refused(self.bob.token, f"POST conversations/{room}/messages", HELLO)
        log = self.does(mod.token, f"GET rooms/{room}/log")["messages"]
        self.assertEqual([x["event_kind"] for x in log if x["sender"] == mod.name], ["removed"])

    def test_a_mute_and_a_ban_also_hold_for_a_moderator(self):
        room, mod = self.channel(self.ada), self.moderator()
        self.send(mod.token, room, "hello")
        self.does(self.key, f"PATCH rooms/{room}/members/@{mod.name}", {"muted_until": "forever"})
        self.refused("muted", mod.token, f"POST conversations/{room}/messages", HELLO)
        self.does(self.key, f"PUT rooms/{room}/bans/@{mod.name}", {})
        self.assertEqual(self.watch_error(mod.token, room), "banned")
        self.is_refused(mod.token, f"DELETE rooms/{room}/bans/@{mod.name}")

    def test_a_watcher_recalls_an_own_message_after_the_room_was_closed(self):
        room = self.channel(self.ada, can=WRITER)
        seq = self.send(self.bob.token, room, "regretted")
        self.does(self.key, f"PATCH rooms/{room}", {"access": "closed"})
        self.does(self.bob.token, f"DELETE conversations/{room}/messages/{seq}")
        self.assertEqual(self.texts(self.ada.token, room), [])

    def test_a_moderator_who_joins_still_moderates(self):
        room, mod = self.channel(self.ada), self.moderator()
        self.does(mod.token, f"PUT rooms/{room}/members/me")
        self.does(mod.token, f"PUT rooms/{room}/bans/@{self.ada.name}", {})

    def test_a_moderator_acts_only_in_the_watchable_rooms_of_the_own_tenant(self):
        north = self.tenant()
        of_north, of_none = self.moderator(north), self.moderator()
        in_north, in_none = self.channel(key=north), self.channel()
        self.does(of_north.token, f"GET rooms/{in_north}/log")
        self.does(of_none.token, f"GET rooms/{in_none}/log")
        for mod, room in ((of_north, in_none), (of_none, in_north),
                          (of_north, self.channel(key=self.tenant())),
                          (of_none, self.channel(access="closed")),
                          (of_none, self.room_of(self.ada, access="open", history="shared"))):
            self.cannot_read(mod.token, room)
            self.is_refused(mod.token, f"GET rooms/{room}/log")
            self.is_refused(mod.token, f"PUT rooms/{room}/bans/@{self.bob.name}", {})

    def test_a_connection_that_acts_for_a_moderator_outlasts_the_checks_of_its_login(self):
        room, acting = self.channel(), self.stream(self.key, "quiet_login")
        self.assertIn("session", acting.ask("act_for", name=self.moderator().name))
        for _ in range(2):  # Each of these ends with a periodic check.
            name = unique("key")
            doomed = self.stream(self.viewer(room, key=add_key(self.node, "read", name=name)),
                                 "quiet_login")
            self.operate(f"DELETE users/@shop/keys/{name}")
            doomed.end()
        self.assertIn("history", acting.ask("history", conversation=room))

    def test_a_moderator_is_a_plain_member_in_a_private_room(self):
        mod = self.moderator()
        room = self.managed_room(self.ada, mod)
        self.lacks("ban", mod.token, f"PUT rooms/{room}/bans/@{self.ada.name}", {})

    def test_a_change_closes_the_connections_and_other_changes_keep_the_appointment(self):
        room = self.channel()
        for wanted in True, False:
            stream = self.stream(self.bob.token, "quiet_login")
            self.does(self.key, f"PUT users/{self.bob.id}", {"moderator": wanted})
            stream.end()
            said = self.does(self.key, f"PUT users/{self.bob.id}", {"display_name": "Robert"})
            self.assertEqual(said.get("moderator", False), wanted)
            while ("ban" in (watch := self.watch(self.bob.token, room)).state["can"]) != wanted:
                watch.stream.end()  # A node remembers a login for some seconds.
            wait_for(lambda x=wanted:
                     (self.ask(self.bob.token, f"GET rooms/{room}/log").status == 200) == x)


if __name__ == "__main__":
    unittest.main()
