#!/usr/bin/env python3
"""A viewer token reads its rooms while they are watchable, and does nothing else."""
import tempfile
import time
import unittest

from app_backend import add_key, unique
from channel_backend import HIDDEN, WRITER, Channels, Key, OwnNode, SharedNode, random_word
from webhook_receiver import wait_for


class Viewers(SharedNode):
    def setUp(self):
        super().setUp()
        self.room = self.channel(self.ada, can=(*WRITER, "see_members"))
        self.messages = f"conversations/{self.room}/messages"

    def test_viewers_share_a_token_and_read_messages_profiles_and_files(self):
        token = self.viewer(self.room)
        watches = [self.watch(token, self.room) for _ in range(3)]
        self.send(self.ada.token, self.room, "hello")
        for watch in watches:
            self.assertEqual((watch.state["can"], watch.state["member"]), ([], False))
            self.assertEqual(watch.texts_until("hello"), ["hello"])
        page = self.does(token, f"GET {self.messages}?with=people")
        self.assertIn("Ada", [x.get("display_name") for x in page["people"]])
        self.assertTrue(self.does(token, f"GET rooms/{self.room}")["watchable"])
        seq = self.send_file(self.ada.token, self.room, b"slides")
        self.assertEqual(self.does(token, f"GET {self.messages}/{seq}/file"), b"slides")

    def test_it_opens_only_the_named_rooms(self):
        second, unnamed = self.channel(), self.channel()
        token = self.viewer(self.room, second)
        self.watch(token, second)
        self.cannot_read(token, unnamed)
        self.is_refused(token, f"GET rooms/{unnamed}")

    def test_it_only_reads_whatever_the_role_allows(self):
        token, seq = self.viewer(self.room), self.send(self.ada.token, self.room, "hello")
        for route, body in (
                (f"POST {self.messages}", {"text": "hi"}),
                (f"PUT {self.messages}/{seq}/reactions?reaction=x", None),
                (f"POST conversations/@{self.ada.name}/messages", {"text": "hi"}),
                (f"PUT rooms/{self.room}/members/me", None),
                (f"GET rooms/{self.room}/members", None),
                (f"GET conversations/{self.room}/export", None),
                (f"GET people?names={self.bob.name}", None), (f"GET users/{self.bob.id}", None),
                ("POST viewer-tokens", {"rooms": [self.room]}), ("GET conversations", None)):
            self.refused("forbidden", token, route, body)
        self.assertIn("error", self.log_in(token, "login")[1])
        self.assertEqual(self.ask(token, "GET me", Parley_As=self.ada.name).status, 403)

    def test_it_shows_the_same_profiles_as_a_watcher_gets(self):
        self.send(self.ada.token, self.room, "hello")
        route = f"GET {self.messages}?with=people"
        self.assertEqual(self.does(self.viewer(self.room), route)["people"],
                         self.does(self.bob.token, route)["people"])

    def test_the_memberships_of_its_service_give_a_viewer_nothing(self):
        private, secret = self.owned_room(self.ada), random_word()
        self.send(self.ada.token, private, secret)
        direct = self.does(self.key, f"POST conversations/{self.ada.id}/messages",
                           {"text": secret})["conversation"]
        token = self.viewer(private, direct)
        for chat in private, direct:
            self.cannot_read(token, chat)
        self.is_refused(token, f"GET rooms/{private}")
        self.is_refused(token, f"GET conversations/@{self.ada.name}/messages")

        # The service reads all of this room, and its viewers only what a watcher reads.
        self.does(self.key, f"PATCH rooms/{private}",
                  {"type": self.channel_type(), "access": "open", "history": "shared"})
        watch = self.watch(token, private)
        self.assertEqual((watch.state["member"], watch.state["can"]), (False, []))
        self.send(self.ada.token, private, "public")
        watch.until("public")
        self.assertEqual(self.texts(token, private), ["public"])
        self.does(self.key, f"PATCH rooms/{private}", {"access": "closed"})
        self.send(self.ada.token, private, secret)
        self.assertIn(watch.ended(), HIDDEN)
        self.assertNotIn(secret, watch.all_received())

    def test_it_is_valid_only_in_its_tenant(self):
        north, south = self.tenant(), self.tenant()
        ours, theirs = self.channel(key=north), self.channel(key=south)
        for key in north, self.bound_key(north.tenant):
            token = self.viewer(ours, theirs, self.room, key=key)
            self.watch(token, ours)
            for room in theirs, self.room:
                self.cannot_read(token, room)
            said = self.ask(Key(token).at(south.tenant), f"GET conversations/{theirs}/messages")
            self.assertIn(said.status, (401, 403, 404))
            stream, said = self.log_in(Key(token).at(south.tenant), "quiet_login")
            self.assertIn("error", stream.ask("watch", conversation=theirs))
        self.cannot_read(self.viewer(ours), ours)

    def test_a_changed_token_is_refused(self):
        name, secret = self.viewer(self.room).split("~")
        for at in range(0, len(secret), 9):
            changed = secret[:at] + ("1" if secret[at] == "0" else "0") + secret[at + 1:]
            self.assertEqual(self.ask(f"{name}~{changed}", f"GET {self.messages}").status, 401)

    def test_it_names_1_to_16_rooms_and_lasts_an_hour_or_up_to_a_day(self):
        rooms = [f"{x:032x}" for x in range(1, 18)]
        self.watch(self.viewer(*rooms[:15], self.room), self.room)
        for body in {"rooms": rooms}, {"rooms": []}:
            self.assertIn(self.ask(self.key, "POST viewer-tokens", body).status, (400, 413))
        for seconds, more in (3600, {}), (86400, {"seconds": 86400}):
            before = time.time()
            made = self.does(self.key, "POST viewer-tokens", {"rooms": [self.room], **more})
            self.assertTrue(before - 1 <= made["expires"] / 1e6 - seconds <= time.time() + 1, made)
        said = self.ask(self.key, "POST viewer-tokens", {"rooms": [self.room], "seconds": 86401})
        self.assertIn(said.status, (400, 413))

    def test_its_expiry_closes_the_connection(self):
        def attempt():
            lifetimes.append(2 * lifetimes[-1])  # A slow machine may need longer to log in.
            token = self.viewer(self.room, seconds=lifetimes[-1])
            stream, said = self.log_in(token, "quiet_login")
            return "session" in said and (token, stream)
        lifetimes = [1]
        token, stream = wait_for(attempt)
        self.assertEqual(stream.end(), "token_expired")
        self.assertEqual(self.log_in(token, "quiet_login")[1]["error"]["code"], "token_expired")
        wait_for(lambda: self.ask(token, f"GET {self.messages}").status == 401)

    def test_it_ends_with_its_key_or_with_the_scope_read(self):
        names = removed, replaced, narrowed, kept = [unique("key") for _ in range(4)]
        tokens = [self.viewer(self.room, key=add_key(self.node, "read", name=x)) for x in names]
        watches = [self.watch(x, self.room) for x in tokens]
        self.operate(f"DELETE users/@shop/keys/{removed}")
        add_key(self.node, "read", name=replaced)
        with tempfile.NamedTemporaryFile("w", suffix=".toml") as setup:  # This keeps the secret.
            print(f'keys."shop/{narrowed}".scopes = ["send"]', file=setup, flush=True)
            self.node.ctl("apply", setup.name, "--connect", f"127.0.0.1:{self.node.port}")
        for token, watch in zip(tokens[:3], watches):
            watch.stream.end()
            wait_for(lambda x=token: "error" in self.log_in(x, "quiet_login")[1], backs_off=True)
            wait_for(lambda x=token: self.ask(x, f"GET {self.messages}").status in (401, 403))
        self.send(self.ada.token, self.room, kept)
        watches[3].until(kept)


class Restarts(Channels, OwnNode):
    def test_it_outlasts_a_restart_until_it_expires(self):
        room = self.channel()
        hour, day = self.viewer(room), self.viewer(room, seconds=86400)
        self.restart_at("+2h")
        self.refused("token_expired", hour, f"GET conversations/{room}/messages")
        self.watch(day, room)


if __name__ == "__main__":
    unittest.main()
