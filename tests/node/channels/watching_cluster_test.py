#!/usr/bin/env python3
"""A watcher at each of three nodes gets each message once, or a gap, also when the leader dies."""
import unittest

from app_backend import ClusterApp, unique
from channel_backend import ALL_SCOPES, WRITER, Channels, Key, Watch, random_word
from webhook_receiver import wait_for


def pushed(stream, wanted):
    stream.frame(lambda x: "id" not in x and wanted(x.get("people", {})))


def pushed_name(stream, name):
    pushed(stream, lambda x: [y["display_name"] for y in x.get("people", [])] == [name])


class ThreeNodes(Channels, ClusterApp):
    def setUp(self):
        self.node, self.key = self.nodes[0], Key(self.add_key("vendor", *ALL_SCOPES))
        wait_for(lambda: self.ask(self.key, "PUT room-types/stream", {
            "roles": [{"name": "audience", "can": list(WRITER)}], "watcher_role": "audience"
        }).status == 204)
        self.ada = self.user()
        self.room = wait_for(lambda: self.ask(self.key, f"PUT rooms/key:{unique('launch')}", {
            "title": "Launch", "type": "stream", "access": "open", "history": "shared",
            "members": [self.ada.id]}).json.get("room"))

    def watch_at(self, node, token):
        """Retries while the node is not ready, or does not know the room's type yet."""
        def attempt():
            stream, said = self.log_in(token, "quiet_login")
            if "session" in said and "watching" in stream.ask("watch", conversation=self.room):
                return Watch(stream, self.room)
            return None
        self.node = node
        return wait_for(attempt, backs_off=True)

    def write(self, count, last):
        """Returns the seqs. A retry does not store a message twice."""
        return [self.does(self.ada.token, f"POST conversations/{self.room}/messages", {"text": x},
                          Idempotency_Key=unique("message"))["seq"]
                for x in [*map(str, range(count)), last]]

    def test_watchers_at_all_nodes_get_every_message_and_are_counted(self):
        token = self.viewer(self.room)
        watches = [self.watch_at(node, x) for node in self.nodes
                   for x in (self.user().token, token)]
        seqs = self.write(20, "end")
        for watch in watches:
            self.assertEqual([x["seq"] for x in watch.until("end")], seqs)
            self.assertEqual(watch.pushes("watch_gap"), [])
        wait_for(lambda: self.does(self.key, f"GET rooms/{self.room}").get("viewers") == 6)

    def check_profile_pushes(self, show_a_message):
        self.write(0, "welcome")
        watches = [self.watch_at(node, x) for node in self.nodes
                   for x in (self.user().token, self.viewer(self.room))]
        sender = [show_a_message(x)["sender_id"] for x in watches][0]
        self.does(self.key, f"PUT users/{self.ada.id}", {"display_name": "Ada L."})
        for watch in watches:
            pushed_name(watch.stream, "Ada L.")
        self.does(self.key, f"DELETE users/{self.ada.id}")
        for watch in watches:
            pushed(watch.stream, lambda x: x.get("closed") == [sender])

    def test_watchers_get_the_rename_and_the_deletion_of_a_live_sender(self):
        def live(watch):
            self.write(0, "hello")
            return watch.until("hello")[-1]
        self.check_profile_pushes(live)

    def test_watchers_get_the_rename_and_the_deletion_of_a_sender_in_the_history(self):
        self.check_profile_pushes(
            lambda x: x.stream.ask("history", conversation=self.room,
                                   shared=True)["history"]["messages"][-1])

    def test_watches_resume_after_the_leader_is_killed_and_a_ban_still_applies(self):
        eve, mal, secret = self.user(), self.user(), random_word()
        leader = self.leader_of(self.room)
        others = [x for x in self.nodes if x is not leader]
        self.watch_at(leader, self.user().token)
        watches = [self.watch_at(x, self.user().token) for x in others]
        banned = [self.watch_at(x, user.token) for x in others for user in (eve, mal)]
        host = self.user()
        self.does(self.key, f"POST rooms/{self.room}/members", {"members": [host.id]})
        self.does(host.token, f"POST conversations/{self.room}/messages", {"text": "welcome"},
                  Idempotency_Key=unique("message"))
        seqs = self.write(10, "before")
        self.does(self.key, f"PUT rooms/{self.room}/bans/@{eve.name}", {})
        self.kill(leader)
        seqs += self.write(10, "after")
        self.does(self.key, f"PUT rooms/{self.room}/bans/@{mal.name}", {})
        seqs += self.write(0, secret)
        for watch in watches:  # Nothing further is written, so a lost tail must show by itself.
            watch.stream.frame(lambda _, x=watch: not x.missing(seqs))
        for watch in banned:
            self.assertEqual(watch.ended(), "banned")
        seqs += self.write(3, "end")
        for watch in watches:
            watch.stream.frame(lambda _, x=watch: not x.missing(seqs))
            arrived = [x["seq"] for x in watch.records()]
            self.assertEqual(arrived, sorted(set(arrived)))
            self.assertEqual(watch.pushes("watch_ended"), [])
            self.assertEqual(arrived[-1], seqs[-1])
        for watch in banned:
            self.assertNotIn(secret, watch.all_received())
        for watch in banned[::2]:
            self.assertNotIn("after", [x.get("text") for x in watch.records()])

        wait_for(lambda: all(y["leader"] in [self.nodes.index(x) + 1 for x in others]
                             for node in others for y in node.ctl("cluster", "status")["groups"]))
        self.does(self.key, f"PUT users/{host.id}", {"display_name": "Host"})
        for watch in watches:  # Only the killed leader has sent them a message of this user.
            pushed_name(watch.stream, "Host")


if __name__ == "__main__":
    unittest.main()
