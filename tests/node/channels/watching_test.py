#!/usr/bin/env python3
"""What a watcher gets, which rooms can be watched, and what ends a watch."""
import base64
import json
import os
import unittest

from app_backend import Stream, unique
from channel_backend import HIDDEN, WRITER, Channels, OwnNode, SharedNode, Watch, random_word
from webhook_receiver import wait_for


class Reading(SharedNode):
    """Ada is a member, and Bob watches."""

    def test_messages_edits_reactions_and_recalls_arrive_in_order_with_profiles(self):
        room = self.channel(self.ada)
        head = self.send(self.ada.token, room, "before")
        watch = self.watch(self.bob.token, room)
        self.assertEqual((watch.state["head"], watch.state["member"], watch.state["members"]),
                         (head, False, 1))
        seq = self.send(self.ada.token, room, "helo")
        watch.until("helo")
        message = f"conversations/{room}/messages/{seq}"
        self.does(self.ada.token, f"PATCH {message}", {"text": "hello"})
        watch.until("hello")
        self.does(self.ada.token, f"PUT {message}/reactions?reaction=x")
        self.does(self.ada.token, f"DELETE {message}")
        self.send(self.ada.token, room, "end")
        records = watch.until("end")
        self.assertEqual([(x["seq"], x.get("change"), x.get("target")) for x in records],
                         [(seq, None, None), (seq + 1, "edit", seq), (seq + 2, "react", seq),
                          (seq + 3, "recall", seq), (seq + 4, None, None)])
        self.assertEqual([(x["name"], x["display_name"])
                          for x in watch.pushes("watched")[0]["people"]], [(self.ada.name, "Ada")])
        self.assertEqual(watch.pushes("watch_gap"), [])

    def test_a_watcher_is_no_member_and_gets_no_ordinary_messages(self):
        room = self.channel(self.ada)
        watch = self.watch(self.bob.token, room, "login")
        self.send(self.ada.token, room, "look", mentions=[self.bob.name])
        watch.until("look")
        self.send(self.ada.token, f"@{self.bob.name}", "direct")
        self.assertEqual([x["text"] for x in watch.stream.pushed("direct")], ["direct"])
        self.assertNotIn(room, self.listed(self.bob.token))
        self.assertEqual(list(self.roles(room)), [self.ada.name])

    def test_shared_history_and_its_files_are_readable_without_a_watch(self):
        room = self.channel(self.ada, history=None)
        self.send(self.ada.token, room, "private plan")
        self.does(self.key, f"PATCH rooms/{room}", {"history": "shared"})
        self.send(self.ada.token, room, "public plan")
        self.assertEqual(self.texts(self.bob.token, room), ["public plan"])
        found = self.does(self.bob.token, f"POST conversations/{room}/search", {"text": "plan"})
        self.assertEqual([x["text"] for x in found["messages"]], ["public plan"])
        seq = self.send_file(self.ada.token, room, b"slides")
        self.assertEqual(self.does(self.bob.token, f"GET conversations/{room}/messages/{seq}/file"),
                         b"slides")

    def test_the_link_to_a_watched_file_works(self):
        room = self.channel(self.ada)
        watches = [self.watch(x.token, room, "login") for x in (self.bob, self.user())]
        self.send_file(self.ada.token, room, b"slides")
        urls = [x.wait("watched")["messages"][0]["file"]["url"] for x in watches]
        self.assertEqual([self.node.ask("GET", x).bytes for x in urls], [b"slides"] * 2)
        self.assertNotIn(self.bob.name, urls[1])

    def test_unshared_history_begins_with_the_watch_and_only_on_its_connection(self):
        room = self.channel(self.ada, history=None)
        old = self.send(self.ada.token, room, "old")
        watch = self.watch(self.bob.token, room)
        self.assertEqual(watch.state["first"], old + 1)
        self.send(self.ada.token, room, "new")
        watch.until("new")
        page = watch.stream.ask("history", conversation=room)["history"]
        self.assertEqual([x["text"] for x in page["messages"]], ["new"])
        said = self.ask(self.bob.token, f"GET conversations/{room}/messages")
        self.assertEqual(said.json.get("messages", []), [])

    def test_no_edit_of_an_unreadable_message_leaks(self):
        for shares in False, True:
            with self.subTest(shares=shares):
                room, secret = self.channel(self.ada, history=None), random_word()
                old = self.send(self.ada.token, room, secret)
                if shares:
                    self.does(self.key, f"PATCH rooms/{room}", {"history": "shared"})
                watch = self.watch(self.bob.token, room)
                self.does(self.ada.token, f"PATCH conversations/{room}/messages/{old}",
                          {"text": f"{secret} edited"})
                self.send(self.ada.token, room, "end")
                watch.until("end")
                for more in {}, {"shared": True}, {"shared": True, "folded": True}:
                    self.assertIn("history", watch.stream.ask("history", conversation=room, **more))
                watch.stream.ask("versions", conversation=room, seq=old)
                watch.stream.ask("search", conversation=room, text="edited")
                self.assertNotIn(secret, watch.all_received())

    def test_a_later_watcher_gets_no_edit_of_what_only_an_earlier_one_has_read(self):
        room, secret = self.channel(self.ada, history=None), random_word()
        early = self.watch(self.user().token, room)
        seq = self.send(self.ada.token, room, "draft")
        early.until("draft")
        late = self.watch(self.bob.token, room)
        self.does(self.ada.token, f"PATCH conversations/{room}/messages/{seq}", {"text": secret})
        self.send(self.ada.token, room, "end")
        early.until(secret)
        late.until("end")
        self.assertNotIn(secret, late.all_received())

    def test_without_see_members_nothing_names_a_silent_member(self):
        cyd, dan = self.user(), self.user()
        room = self.channel(self.ada, cyd)
        watch = self.watch(self.bob.token, room)
        self.does(dan.token, f"PUT rooms/{room}/members/me")
        self.appoint(room, dan)
        self.does(cyd.token, f"DELETE rooms/{room}/members/me")
        self.does(self.key, f"DELETE rooms/{room}/members/@{dan.name}")
        self.send(self.ada.token, room, "end")
        watch.until("end")
        for more in {}, {"folded": True}, {"with": ["people"]}:
            page = watch.stream.ask("history", conversation=room, shared=True, **more)["history"]
            self.assertEqual(page["messages"][-1]["text"], "end")
        for user in cyd, dan:
            self.assertEqual(watch.stream.ask("search", conversation=room, text=user.name[2:])
                             ["found"]["messages"], [])
        self.assertIn("room", watch.stream.ask("get_room", room=room))
        self.lacks("see_members", self.bob.token, f"GET rooms/{room}/members")
        seen = watch.all_received()
        logged = json.dumps(self.does(self.key, f"GET rooms/{room}/log"))
        for user in cyd, dan:
            self.assertIn(user.name, logged)
            self.assertNotIn(user.name, seen)
            self.assertNotIn(self.id_of(user), seen)

    def test_with_see_members_a_watcher_lists_the_members(self):
        room = self.channel(self.ada, can=("see_members",))
        self.assertEqual(list(self.members(self.bob.token, room)), [self.ada.name])

    def test_only_the_documented_permissions_of_the_role_apply(self):
        kind = self.channel_type(*WRITER, "see_members", "skip_pace", "pin", "ban", "invite",
                                 "rename", "recall_others", "see_log", "mention_all")
        room = self.channel(self.ada, type=kind)
        self.assertCountEqual(self.watch(self.bob.token, room).state["can"],
                              [*WRITER, "see_members", "skip_pace"])
        seq = self.send(self.ada.token, room, "hello")
        for route, body in (
                (f"PUT rooms/{room}/pins/{seq}", None), (f"GET rooms/{room}/log", None),
                (f"PUT rooms/{room}/bans/@{self.user().name}", {}),
                (f"POST rooms/{room}/members", {"members": [self.user().name]}),
                (f"PATCH rooms/{room}", {"title": "mine"}),
                (f"POST conversations/{room}/messages", {"text": "all", "mention_all": True}),
                (f"DELETE conversations/{room}/messages/{seq}", None)):
            self.is_refused(self.bob.token, route, body)

    def test_unwatch_ends_one_of_the_watches_of_a_connection(self):
        one, other = self.channel(self.ada), self.channel(self.ada)
        ended, witness = self.watch(self.bob.token, one), self.watch(self.user().token, one)
        kept = Watch(ended.stream, other)
        self.assertIn("done", ended.stream.ask("unwatch", conversation=one))
        self.send(self.ada.token, one, "missed")
        witness.until("missed")
        self.send(self.ada.token, other, "seen")
        kept.until("seen")
        self.assertNotIn("missed", kept.all_received())

    def test_the_next_login_ends_a_watch(self):
        room = self.channel(self.ada)
        watch, witness = self.watch(self.bob.token, room), self.watch(self.user().token, room)
        name, token = self.user_in(self.tenant()).token.split("~")
        self.assertIn("session", watch.stream.ask("quiet_login", name=name, token=token))
        self.send(self.ada.token, room, "missed")
        witness.until("missed")
        self.assertNotIn("missed", watch.all_received())

    def test_a_connection_watches_16_rooms(self):
        *rooms, last = (self.channel() for _ in range(17))
        stream = self.stream(self.bob.token, "quiet_login")
        for room in *rooms, rooms[0]:
            Watch(stream, room)
        self.assertIn("error", stream.ask("watch", conversation=last))
        stream.ask("unwatch", conversation=rooms[0])
        Watch(stream, last)

    def test_a_slow_watcher_gets_a_marked_gap_and_the_newest_messages(self):
        room = self.channel(self.ada)
        watch, writer = self.watch(self.bob.token, room), self.stream(self.ada.token, "quiet_login")
        seqs = []
        for _ in range(1000):  # Bob reads nothing of these 16 MB, which no socket buffers hold.
            text = base64.b64encode(os.urandom(12_000)).decode()
            seqs.append(writer.ask("send", to=room, text=text)["sent"]["seq"])
            writer.frames.clear()
        seqs.append(self.send(self.ada.token, room, "newest"))
        arrived = [x["seq"] for x in watch.until("newest")]
        self.assertEqual(arrived, sorted(set(arrived)))
        self.assertLess(len(arrived), len(seqs))
        self.assertEqual(watch.missing(seqs), [])
        self.assertEqual([x for gap in watch.pushes("watch_gap") for x in arrived
                          if gap["from"] <= x <= gap["to"]], [])


class Watchable(SharedNode):
    def test_nothing_is_watchable_by_default(self):
        plain = self.room_type(audience=["write"])
        for room in (self.room_of(self.ada, access="open", history="shared"),
                     self.channel(self.ada, type=plain)):
            self.cannot_read(self.bob.token, room)
            self.assertFalse(self.does(self.key, f"GET rooms/{room}").get("watchable"))
        self.assertTrue(self.does(self.bob.token, f"GET rooms/{self.channel()}")["watchable"])

    def test_closed_by_request_sealed_and_live_rooms_are_not_watchable(self):
        for settings in ({"access": "closed"}, {"access": "by_request"},
                         {"sealed": True, "history": None}, {"live": True, "history": None}):
            with self.subTest(**settings):
                room = self.channel(can=WRITER, **settings)
                self.cannot_read(self.bob.token, room)
                self.is_refused(self.bob.token, f"POST conversations/{room}/messages",
                                {"text": "hello"})
                self.assertFalse(self.does(self.key, f"GET rooms/{room}").get("watchable"))

    def test_the_watcher_role_must_be_a_role_of_the_type(self):
        said = self.ask(self.key, "PUT room-types/wrong", {"roles": [], "watcher_role": "audience"})
        self.assertEqual(said.status, 400)

    def test_only_users_of_the_same_tenant_watch(self):
        keys = self.tenant(), self.tenant(), self.key
        rooms, users = [self.channel(key=x) for x in keys], [self.user_in(x) for x in keys]
        for own, user in zip(rooms, users):
            self.watch(user.token, own)
            for room in set(rooms) - {own}:
                self.assertEqual(self.watch_error(user.token, room), "unknown_conversation")
                self.refused("unknown_conversation", user.token,
                             f"GET conversations/{room}/messages")

    def test_it_needs_the_right_to_join_rooms(self):
        self.does(self.key, "PUT rights-profiles/homebound", {"deny": ["join_rooms"]})
        room, eve = self.channel(self.ada, can=WRITER), self.user(rights="homebound")
        self.cannot_read(eve.token, room)
        self.is_refused(eve.token, f"POST conversations/{room}/messages", {"text": "hello"})
        self.does(self.key, f"POST rooms/{room}/members", {"members": [eve.name]})
        self.assertTrue(self.watch(eve.token, room).state["member"])


class Ending(SharedNode):
    def setUp(self):
        super().setUp()
        self.kind = self.channel_type(*WRITER)
        self.room = self.channel(self.ada, type=self.kind)
        self.watching = self.watch(self.bob.token, self.room)
        self.send(self.ada.token, self.room, "before")
        self.watching.until("before")

    def assert_ended(self, *codes):
        """The message follows the change at once, and Bob must not get it."""
        secret = random_word()
        self.send(self.ada.token, self.room, secret)
        code = self.watching.ended()
        self.assertIn(code, codes)
        self.assertEqual(self.watch_error(self.bob.token, self.room), code)
        self.watching.stream.ask("history", conversation=self.room, shared=True)
        self.assertNotIn(secret, self.watching.all_received())
        self.is_refused(self.bob.token, f"POST conversations/{self.room}/messages", {"text": "hi"})

    def test_a_ban_ends_only_that_watch_and_lifting_it_allows_a_new_one(self):
        other = self.watch(self.user().token, self.room)
        self.does(self.key, f"PUT rooms/{self.room}/bans/@{self.bob.name}", {})
        self.assert_ended("banned")
        self.does(self.key, f"DELETE rooms/{self.room}/bans/@{self.bob.name}")
        again = self.watch(self.bob.token, self.room)
        self.send(self.ada.token, self.room, "after")
        self.assertEqual(again.texts_until("after"), ["after"])
        self.assertEqual(len(other.texts_until("after")), 2)

    def test_a_removed_member_does_not_become_a_watcher(self):
        self.does(self.bob.token, f"PUT rooms/{self.room}/members/me")
        self.watching.wait("watching", lambda x: x["member"])
        self.does(self.key, f"DELETE rooms/{self.room}/members/@{self.bob.name}")
        self.assert_ended(*HIDDEN)

    def test_closing_the_room(self):
        self.does(self.key, f"PATCH rooms/{self.room}", {"access": "closed"})
        self.assert_ended(*HIDDEN)

    def test_admission_by_request(self):
        self.does(self.key, f"PATCH rooms/{self.room}", {"access": "by_request"})
        self.assert_ended(*HIDDEN)

    def test_another_type(self):
        self.does(self.key, f"PATCH rooms/{self.room}", {"type": self.room_type()})
        self.assert_ended(*HIDDEN)

    def test_a_type_that_loses_its_watcher_role(self):
        self.set_type(self.kind, audience=list(WRITER))
        self.watching.ended()  # A type applies within seconds, also to a silent room.
        self.assert_ended(*HIDDEN)

    def test_a_deleted_type(self):
        self.does(self.key, f"DELETE room-types/{self.kind}")
        self.assertIn(self.watching.ended(), HIDDEN)
        self.cannot_read(self.bob.token, self.room)

    def test_a_deleted_room(self):
        self.does(self.key, f"DELETE conversations/{self.room}")
        self.assertIn(self.watching.ended(), ("unknown_conversation", "dissolved"))

    def test_the_loss_of_the_right_to_join_rooms(self):
        profile = unique("homebound")
        self.does(self.key, f"PUT rights-profiles/{profile}", {"deny": ["join_rooms"]})
        online = self.watch(self.bob.token, self.room, "login")
        self.does(self.key, f"PUT users/{self.bob.id}", {"rights": profile})
        for watch in online, self.watching:
            watch.stream.frame(lambda x: "watch_ended" in x or "closing" in x)

    def test_a_lock_closes_the_connection(self):
        online, secret = self.watch(self.bob.token, self.room, "login"), random_word()
        self.does(self.key, f"PUT users/{self.bob.id}", {"locked": True})
        self.send(self.ada.token, self.room, secret)
        self.assertNotIn(secret, online.all_until_closed())
        self.assertEqual(self.watching.stream.end(), "locked")  # A quiet login takes some seconds.

    def test_a_suspension_closes_the_connections_of_the_tenant(self):
        north = self.tenant()
        room = self.channel(key=north)
        watches = [self.watch(x, room)
                   for x in (self.user_in(north).token, self.viewer(room, key=north))]
        self.does(self.key, f"PUT tenants/{north.tenant}", {"suspended": True})
        for watch in watches:
            watch.stream.frame(lambda x: "watch_ended" in x or "closing" in x)

    def test_a_change_of_the_role_pushes_the_new_permissions(self):
        self.channel_type("react", name=self.kind)
        self.watching.wait("watching", lambda x: x["can"] == ["react"])
        self.lacks("write", self.bob.token, f"POST conversations/{self.room}/messages",
                   {"text": "hi"})
        self.send(self.ada.token, self.room, "after")
        self.assertEqual(self.watching.texts_until("after"), ["before", "after"])


class Members(SharedNode):
    def test_joining_and_leaving_change_the_kind_of_a_watch(self):
        room = self.channel(self.ada)
        watch = self.watch(self.bob.token, room, "login")
        self.send(self.ada.token, room, "one")
        watch.until("one")
        self.does(self.bob.token, f"PUT rooms/{room}/members/me")
        watch.wait("watching", lambda x: x["member"])
        self.send(self.ada.token, room, "two")
        watch.stream.pushed("two")
        self.assertEqual(watch.texts_until("one"), ["one"])
        watch.forget()
        self.does(self.bob.token, f"DELETE rooms/{room}/members/me")
        watch.wait("watching", lambda x: not x["member"])
        self.send(self.ada.token, room, "three")
        self.assertEqual(watch.texts_until("three"), ["three"])
        self.assertEqual([x["text"] for x in watch.stream.pushed("two") if x["type"] == "message"],
                         ["two"])

    def test_a_former_member_who_watches_reads_nothing_of_the_time_between(self):
        room, secret = self.channel(self.ada, self.bob, history=None), random_word()
        self.send(self.ada.token, room, "as a member")
        self.does(self.bob.token, f"DELETE rooms/{room}/members/me")
        seq = self.send(self.ada.token, room, secret)
        watch = self.watch(self.bob.token, room)
        self.does(self.ada.token, f"PATCH conversations/{room}/messages/{seq}",
                  {"text": f"{secret} edited"})
        self.send(self.ada.token, room, "as a watcher")
        watch.until("as a watcher")
        for more in {}, {"shared": True}:
            self.assertIn("history", watch.stream.ask("history", conversation=room, **more))
        self.assertNotIn(secret, watch.all_received())
        self.assertEqual(self.texts(self.bob.token, room), ["as a member"])

    def test_the_viewer_count_follows_the_connections_of_watchers_and_members(self):
        room = self.channel(self.ada)
        member = self.watch(self.ada.token, room)
        with Stream(self.node) as stream:
            stream.ask("quiet_login", name=self.bob.name, token=self.bob.token.split("~")[1])
            Watch(stream, room)
            guest = self.watch(self.viewer(room), room)
            for watch in member, guest:
                if watch.state["viewers"] != 3:
                    watch.wait("viewers", lambda x: x["count"] == 3)
            wait_for(lambda: self.does(self.key, f"GET rooms/{room}").get("viewers") == 3)
            member.forget()
        member.wait("viewers", lambda x: x["count"] == 2)
        member.forget()
        guest.stream.ask("unwatch", conversation=room)
        member.wait("viewers", lambda x: x["count"] == 1)

    def test_a_member_of_a_private_room_gets_the_changes_of_its_members(self):
        room = self.room_of(self.ada)
        watch = self.watch(self.ada.token, room)
        self.assertTrue(watch.state["member"])

        def next_change():
            change = watch.wait("member_changes")
            watch.forget()
            return ([(x["name"], x["role"]) for x in change["members"]], change["left"],
                    change["total"])

        self.does(self.ada.token, f"POST rooms/{room}/members", {"members": [self.bob.name]})
        self.assertEqual(next_change(), ([(self.bob.name, "member")], [], 2))
        self.appoint(room, self.bob)
        self.assertEqual(next_change(), ([(self.bob.name, "admin")], [], 2))
        self.does(self.bob.token, f"DELETE rooms/{room}/members/me")
        self.assertEqual(next_change(), ([], [self.id_of(self.bob)], 1))

    def test_changes_of_members_need_see_members_also_among_members(self):
        kind = unique("stream")
        self.does(self.key, f"PUT room-types/{kind}", {
            "roles": [{"name": "member", "can": ["write"]},
                      {"name": "audience", "can": ["see_members"]}],
            "watcher_role": "audience", "hide_member_events": True})
        room, cyd = self.channel(self.ada, type=kind), self.user()
        blind, seeing = self.watch(self.ada.token, room), self.watch(self.bob.token, room)
        self.does(cyd.token, f"PUT rooms/{room}/members/me")
        self.assertEqual([x["name"] for x in seeing.wait("member_changes")["members"]], [cyd.name])
        self.assertNotIn(cyd.name, blind.all_received())


class Storage(Channels, OwnNode):
    def test_watching_and_reading_write_no_rows(self):
        def rows_at_rest():
            found = self.stored_rows()
            return found if "o" not in found else {}  # Outbox rows are work still to be done.

        ada, users = self.user(), [self.user() for _ in range(5)]
        room = self.channel(ada, can=WRITER)
        self.send(ada.token, room, "hello")
        for user in users:  # A first login may store something.
            self.stream(user.token, "quiet_login")
        tokens = [self.viewer(room), *(x.token for x in users)]
        before = wait_for(rows_at_rest, backs_off=True)
        for token in tokens:
            watch = self.watch(token, room)
            self.assertEqual(self.texts(token, room), ["hello"])
            watch.stream.ask("unwatch", conversation=room)
            Watch(watch.stream, room)
        self.does(self.key, f"PUT users/{ada.id}", {"data": {"a": 1}})  # It syncs.
        self.assertEqual(self.stored_rows(), before)
        self.send(users[0].token, room, "a first write")
        self.assertEqual(self.stored_rows()["m"], before["m"] + 1)


if __name__ == "__main__":
    unittest.main()
