#!/usr/bin/env python3
"""Workers pull events from a feed, and webhooks filter by tags and get people and rooms."""
import pathlib
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from app_backend import App, add_key, unique
from webhook_receiver import Receiver, wait_for

MESSAGES = {"events": ["message.*"]}


def texts(batches: list[Any]) -> list[str]:
    return [x["data"].get("text") for batch in batches for x in batch["events"]]


def cursors(batches: list[Any]) -> list[str]:
    return [x["cursor"] for x in batches]


class Feed(App):
    def setUp(self) -> None:
        self.ada = self.user(display_name="Ada")
        self.room = self.managed_room(self.ada)

    def drain(self, feed: str, count: int) -> list[Any]:
        """Pulls and confirms until so many have come."""
        result: list[Any] = []
        while len(result) < count:
            batches = self.pull(feed)
            self.assertEqual(self.settle(feed, done=cursors(batches)), [])
            result += [x for batch in batches for x in batch["events"]]
        return result


class Leases(Feed):
    def test_a_late_worker_gets_the_last_eight_edits_of_a_service_and_no_recall(self) -> None:
        feed = self.feed({"events": ["message.edited", "message.recalled"]})
        seq = self.send(self.key, self.room, "packed")
        for stop in range(12):
            self.does(self.key, f"PATCH conversations/{self.room}/messages/{seq}",
                      {"text": str(stop)})
        events = self.drain(feed, 8)
        while events[-1]["data"].get("text") != "11":
            events += self.drain(feed, 1)
        self.assertEqual({x["type"] for x in events}, {"message.edited"})
        self.assertEqual([int(x["data"]["text"]) for x in events[-8:]], list(range(4, 12)))

    def test_a_conversation_waits_until_its_batch_is_confirmed(self) -> None:
        feed = self.feed(MESSAGES)
        self.send(self.ada.token, self.room, "one")
        first = self.pull(feed)
        self.send(self.ada.token, self.room, "two")
        self.send(self.ada.token, self.managed_room(self.ada), "elsewhere")
        self.assertEqual((texts(first), texts(self.pull(feed))), (["one"], ["elsewhere"]))
        said = self.does(self.key, f"POST {feed}/pull", {"done": cursors(first), "wait": 25})
        self.assertEqual((texts(said["batches"]), said["conflicts"]), (["two"], []))
        for name in ("done", "keep"):
            self.assertEqual(self.settle(feed, **{name: cursors(first)}), cursors(first))
        self.assertEqual(self.does(self.key, f"POST {feed}/pull"), {"batches": [], "conflicts": []})

    def test_an_expired_lease_goes_to_the_next_worker_and_a_kept_one_does_not(self) -> None:
        """One test, because the shortest lease takes five seconds."""
        feed, idle = self.feed(MESSAGES), self.feed(MESSAGES | {"rooms": [self.room]})
        self.send(self.ada.token, self.room, "kept")
        kept, untaken = self.pull(feed, lease=5), self.pull(idle, lease=5)
        self.assertEqual(self.settle(feed, keep=cursors(kept), lease=600), [])
        self.send(self.ada.token, self.managed_room(self.ada), "dropped")
        asked = time.time()
        dropped = self.pull(feed, lease=5)
        again = self.pull(feed)
        self.assertGreater(time.time() - asked, 4.9)
        self.assertEqual(texts(again), ["dropped"])
        self.assertEqual(again[0]["events"], dropped[0]["events"])
        self.assertEqual(self.settle(feed, done=cursors(dropped + kept + again)), cursors(dropped))
        self.assertEqual(self.settle(idle, done=cursors(untaken)), [])

    def test_a_waiting_pull_gets_the_next_event(self) -> None:
        feed = self.feed(MESSAGES)
        asked = time.monotonic()
        self.assertEqual(self.does(self.key, f"POST {feed}/pull", {"wait": 1})["batches"], [])
        self.assertGreater(time.monotonic() - asked, 0.9)
        with ThreadPoolExecutor(1) as pool:
            pulled = pool.submit(self.does, self.key, f"POST {feed}/pull", {"wait": 25})
            self.send(self.ada.token, self.room, "now")
            self.assertEqual(texts(pulled.result()["batches"]), ["now"])

    def test_a_recalled_text_is_not_served(self) -> None:
        def recall(seq: int) -> None:
            self.does(self.ada.token, f"DELETE conversations/{self.room}/messages/{seq}")
        feed = self.feed(MESSAGES)
        self.does(self.key, f"POST {feed}/pull")  # From now on the node expects workers.
        recall(self.send(self.ada.token, self.room, "regret", data={"a": "regret"}))
        first = self.pull(feed, lease=600)
        recall(self.send(self.ada.token, self.room, "regret behind a lease"))
        self.settle(feed, done=cursors(first))
        events = first[0]["events"] + self.drain(feed, 1)
        self.assertEqual({x["type"] for x in events}, {"message.recalled"})
        self.assertNotIn("regret", repr(events))

    def test_a_batch_has_100_events_in_order(self) -> None:
        feed, sent = self.feed(MESSAGES), [str(i) for i in range(202)]
        self.send(self.key, self.room, sent[0])
        batches = self.pull(feed, lease=600)
        for text in sent[1:]:
            self.send(self.key, self.room, text)
        for _ in range(3):
            self.settle(feed, done=cursors(batches[-1:]))
            batches += self.pull(feed)
        self.assertEqual(([len(x["events"]) for x in batches], texts(batches)),
                         ([1, 100, 100, 1], sent))

    def test_a_pull_has_8_batches_or_up_to_16_and_a_request_32_cursors(self) -> None:
        feed = self.feed(MESSAGES)
        for _ in range(33):
            self.send(self.key, self.managed_room(), "hi")
        batches: list[Any] = []
        for fields, most in (({}, 8), ({"limit": 16}, 16), *[({"limit": 1}, 1)] * 31):
            if len(batches) < 33:
                some = self.pull(feed, **fields)
                self.assertLessEqual(len(some), most)
                batches += some
        self.assertIn("32", self.refused("too_large", self.key, f"POST {feed}/settle",
                                         {"done": cursors(batches[1:]),
                                          "keep": cursors(batches[:1])}))
        self.assertEqual(self.settle(feed, done=cursors(batches[1:])), [])

    def test_leases_and_confirmations_outlast_the_node(self) -> None:
        feed, done = self.feed(MESSAGES), self.managed_room()
        self.send(self.key, done, "done")
        self.drain(feed, 1)
        self.send(self.key, self.room, "leased")
        leased = self.pull(feed, lease=600)
        self.send(self.key, self.managed_room(), "waits")
        self.node.kill()
        self.node.start()
        self.send(self.key, done, "new")
        self.assertCountEqual([x["data"]["text"] for x in self.drain(feed, 2)], ["waits", "new"])
        self.assertEqual(self.settle(feed, done=cursors(leased)), [])

    def test_events_about_a_person_are_leased_too(self) -> None:
        feed = self.feed({"events": ["user.locked", "user.unlocked"]})
        self.does(self.key, f"PUT users/{self.ada.id}", {"locked": True})
        first = self.pull(feed)
        self.does(self.key, f"PUT users/{self.ada.id}", {"locked": False})
        self.assertEqual(self.does(self.key, f"POST {feed}/pull")["batches"], [])
        for name, conflicts in (("keep", []), ("done", []), ("done", cursors(first))):
            self.assertEqual(self.settle(feed, **{name: cursors(first)}), conflicts)
        self.assertEqual([x["type"] for x in first[0]["events"] + self.drain(feed, 1)],
                         ["user.locked", "user.unlocked"])

    def test_a_feed_pauses_and_replays(self) -> None:
        self.send(self.key, self.room, "before")
        feed = self.feed(MESSAGES | {"rooms": [self.room], "state": "off"})
        hook = feed.replace("feeds", "webhooks")
        self.send(self.key, self.room, "after")
        self.assertEqual(self.does(self.key, f"POST {feed}/pull")["batches"], [])
        self.operate(f"PATCH {hook}", {"state": "on"})
        self.assertEqual([x["data"]["text"] for x in self.drain(feed, 1)], ["after"])
        self.operate(f"POST {hook}/replay", {"since": "2020-01-01"})
        self.assertEqual([x["data"]["text"] for x in self.drain(feed, 2)], ["before", "after"])

    def test_a_worker_pulls_and_settles_over_the_websocket(self) -> None:
        feed, worker = int(self.feed(MESSAGES).split("/")[1]), self.stream(self.key, "quiet_login")
        self.send(self.key, self.room, "hi")
        said = wait_for(lambda: (x := worker.ask("pull", feed=feed, wait_ms=1000)["batches"])
                        ["batches"] and x)
        self.assertEqual((texts(said["batches"]), said["shards"]), (["hi"], str(2**64 - 1)))
        settle = {"feed": feed, "cursor": said["batches"][0]["cursor"]}
        self.assertIn("done", worker.ask("settle", **settle, keep=600))
        self.assertIn("done", worker.ask("settle", **settle))
        self.assertEqual(worker.ask("settle", **settle)["error"]["code"], "conflict")

    def test_a_worker_needs_the_scope_read_and_is_logged(self) -> None:
        feed, name = self.feed(MESSAGES), unique("worker")
        self.send(self.key, self.room, "hi")
        body = {"done": cursors(self.pull(feed))}
        for token in (self.ada.token, self.service, add_key(self.node, "webhooks", "rooms")):
            self.refused("forbidden", token, f"POST {feed}/pull")
            self.refused("forbidden", token, f"POST {feed}/settle", body)
        self.does(add_key(self.node, "read", name=name), f"POST {feed}/pull")
        log = pathlib.Path(self.node.place.name, "data/reads.log")
        wait_for(lambda: f"event=read-feed feed={feed.split('/')[1]} by=shop key={name}"
                 in log.read_text(encoding="utf-8"))

    def test_bad_pulls_are_refused(self) -> None:
        feed = self.feed(MESSAGES)
        for code, body in (("malformed", {"wait": 31}), ("malformed", {"lease": 4}),
                           ("malformed", {"lease": 601}), ("too_large", {"limit": 17}),
                           ("malformed", {"done": ["c81"]}), ("malformed", {"keep": ["c8"]}),
                           ("malformed", {"colour": "red"})):
            self.refused(code, self.key, f"POST {feed}/pull", body)
        pushed = self.operate("POST webhooks", {"url": self.enterContext(Receiver()).url,
                                                "state": "off"})["id"]
        self.addCleanup(self.operate, f"DELETE webhooks/{pushed}")
        for number in (999, pushed):
            self.refused("no_request", self.key, f"POST feeds/{number}/pull")

    def test_a_feed_has_no_url_secret_or_test(self) -> None:
        hook, url = self.feed({}).replace("feeds", "webhooks"), self.enterContext(Receiver()).url
        shown = self.operate(f"GET {hook}")
        self.assertEqual((shown["pull"], shown.get("url", ""), "secret" in shown),
                         (True, "", False))
        for method, path, body in (
                ("POST", "webhooks", {"pull": True, "url": url}), ("PATCH", hook, {"url": url}),
                ("POST", "webhooks", {"pull": True, "before_send": True, "fail": "open"}),
                ("POST", f"{hook}/secret", None), ("POST", f"{hook}/test", None),
                ("PATCH", hook, {"pull": False}), ("PATCH", hook, {"with": ["friends"]}),
                ("PATCH", hook, {"tags": ["x" * 33]})):
            with self.subTest(path=path, body=body):
                self.assertEqual(self.node.operate(method, path, body).status // 100, 4)


class Context(Feed):
    def both(self, fields: Any) -> tuple[str, Receiver]:
        """Adds a feed and a webhook with the same settings."""
        receiver = self.enterContext(Receiver())
        made = self.operate("POST webhooks", {"url": receiver.url, **fields})
        receiver.secret = made["secret"]
        self.addCleanup(self.operate, f"DELETE webhooks/{made['id']}")
        return self.feed(fields), receiver

    def told(self, feed: str, receiver: Receiver, count: int) -> list[Any]:
        """Returns the data of the events, which both must get alike."""
        pulled = self.drain(feed, count)
        wait_for(lambda: len(receiver.events) >= count)
        self.assertCountEqual(pulled, receiver.events)
        return [x["data"] for x in pulled]

    def test_a_filter_of_tags_passes_only_rooms_with_one_of_them(self) -> None:
        hooks = self.both({"events": ["message.*", "user.locked"], "tags": ["sale", "rent"]})
        self.does(self.key, f"PUT users/{self.user().id}", {"locked": True})
        self.send(self.key, self.room, "no tag yet")
        self.send(self.key, self.ada.id, "direct")
        for tag in ("help", "sale"):
            self.send(self.key, self.managed_room(tags=["new", tag]), tag)
        self.does(self.key, f"PATCH rooms/{self.room}", {"tags": ["rent"]})
        self.send(self.key, self.room, "rent")
        self.assertCountEqual([x["text"] for x in self.told(*hooks, 2)], ["sale", "rent"])

    def test_events_have_the_people_and_the_room_on_request(self) -> None:
        key = unique("order")
        room = self.does(self.key, f"PUT rooms/key:{key}", {
            "title": "t", "members": [self.ada.id], "tags": ["sale"], "data": {"a": 1}})["room"]
        hooks = [self.both(MESSAGES | x) for x in (
            {}, {"with": ["people", "room"]}, {"with": ["room"], "content": False})]
        self.send(self.ada.token, room, "hi")
        plain, whole, bare = (self.told(*x, 1)[0] for x in hooks)
        self.assertEqual(plain.keys() & {"people", "room"}, set())
        self.assertEqual([(x["name"], x["id"], x["display_name"]) for x in whole["people"]],
                         [(self.ada.name, self.ada.id[3:], "Ada")])
        self.assertEqual(whole["room"], {"key": key, "tags": ["sale"], "data": {"a": 1}})
        self.assertEqual((bare["room"], bare.get("people")), ({"key": key, "tags": ["sale"]}, None))

    def test_direct_chats_new_members_and_blocks_name_both_people(self) -> None:
        bob, eve = self.user(), self.user()
        club = self.room_of(self.ada)
        hooks = self.both({"events": ["message.*", "member.*", "user.blocked"], "with": ["people"]})
        self.send(self.ada.token, f"@{bob.name}", "hi", mentions=[eve.name])
        self.does(self.ada.token, f"POST rooms/{club}/members", {"members": [bob.name]})
        self.does(self.ada.token, f"POST contacts/@{bob.name}/block")
        both = [self.ada.id[3:], bob.id[3:]]
        self.assertCountEqual([{y["id"] for y in x["people"]} for x in self.told(*hooks, 3)],
                              [{*both, eve.id[3:]}, {*both}, {*both}])


class FiltersOverTime(Feed):
    def tag(self, *tags: str) -> None:
        self.does(self.key, f"PATCH rooms/{self.room}", {"tags": list(tags)})

    def write_across_gaps(self) -> None:
        for text, tags in (("two", ["bot"]), ("secret", []), ("three", ["bot"]), ("secret", []),
                           ("four", ["bot"])):
            self.tag(*tags)
            self.send(self.ada.token, self.room, text)

    def test_a_busy_feed_gets_only_what_was_written_under_its_tag_also_after_a_kill(self) -> None:
        self.tag("bot")
        feed = self.feed(MESSAGES | {"tags": ["bot"]})
        self.send(self.ada.token, self.room, "one")
        leased = self.pull(feed)
        self.write_across_gaps()
        self.node.kill()
        self.node.start()
        self.assertEqual(self.settle(feed, done=cursors(leased)), [])
        self.assertEqual([x["data"]["text"] for x in self.drain(feed, 3)], ["two", "three", "four"])

    def test_a_webhook_with_a_backlog_gets_the_same(self) -> None:
        self.tag("bot")
        got = self.hook("--events", "message.created", "--tag", "bot")
        got.answer = lambda _: 503
        self.write_across_gaps()
        got.answer = lambda _: 204
        self.assertEqual(got.texts_up_to("four"), ["two", "three", "four"])

    def test_beyond_256_gaps_the_last_one_goes_on(self) -> None:
        self.tag("bot")
        feed = self.feed(MESSAGES | {"tags": ["bot"]})
        self.send(self.ada.token, self.room, "one")
        leased = self.pull(feed)
        for gaps in range(1, 258):
            self.tag()
            self.tag("bot")
            if gaps >= 255:
                self.send(self.ada.token, self.room, str(gaps))
        self.settle(feed, done=cursors(leased))
        self.assertEqual([x["data"]["text"] for x in self.drain(feed, 2)], ["255", "257"])

    def test_a_changed_filter_of_users_holds_for_a_busy_direct_chat(self) -> None:
        bob, eve = self.user(), self.user()
        feed = self.feed(MESSAGES | {"users": [bob.name]})
        self.send(self.ada.token, f"@{bob.name}", "one")
        leased = self.pull(feed)
        for user, text in ((eve, "secret"), (bob, "two")):
            self.operate(f"PATCH webhooks/{feed.split('/')[1]}", {"users": [user.name]})
            self.send(self.ada.token, f"@{bob.name}", text)
        self.settle(feed, done=cursors(leased))
        self.assertEqual(texts(self.pull(feed)), ["two"])


if __name__ == "__main__":
    unittest.main()
