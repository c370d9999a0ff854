#!/usr/bin/env python3
"""Users see one state after a rescue whose shards end at different moments."""
import hashlib
import itertools
import os
import random
import unittest
from collections.abc import Callable
from typing import Any

from app_backend import User, unique
from ports import free_port
from random_history import BACKEND, LEAVER, SHY, USERS, Site, Steps
from rescuing import Rescues, operating
from webhook_receiver import wait_for

OF_USERS, OF_ROOMS = range(32), range(32, 64)  # The shards in which `Halves` puts them.
SEEDS = int(os.environ.get("PARLEY_SEEDS", "0"))


def id_of(text: bytes) -> bytes:
    return hashlib.blake2b(text, digest_size=16).digest()


def name_among_users(word: str, *partners: User, mark: str = "") -> str:
    """Returns a name in OF_USERS whose chats with the partners lie in OF_ROOMS."""
    while True:
        name = unique(word)
        own, *others = (id_of(f"user:{mark}{x}".encode())
                        for x in (name, *(y.name for y in partners)))
        chats = [id_of(b"direct:" + b"".join(sorted((own, x)))) for x in others]
        if own[0] >> 2 in OF_USERS and all(x[0] >> 2 in OF_ROOMS for x in chats):
            return name


def user_in(shards: range, make: Callable[[], User]) -> User:
    return next(x for x in iter(make, None) if id_of(f"user:{x.name}".encode())[0] >> 2 in shards)


def among_rooms(make: Callable[[], str]) -> str:
    return next(x for x in iter(make, None) if int(x[:2], 16) >> 2 in OF_ROOMS)


class Halves(Rescues):
    def person(self, word: str, *partners: User) -> User:
        return self.device_of(self.key, "@" + name_among_users(word, *partners))

    def contacts(self, user: User, which: str = "contacts") -> set[str]:
        return {x["name"] for x in self.does(user.token, f"GET contacts?which={which}")["contacts"]}

    def contact(self, user: User, change: str, other: User) -> None:
        self.does(user.token, f"POST contacts/@{other.name}/{change}", {})

    def broadcast(self, text: str) -> None:
        self.does(self.key, "POST broadcasts", {"text": text})
        for user in (self.ada, self.bob, self.cyd, self.dan):
            wait_for(lambda x=user: f'"{text}"'.encode()
                     in self.ask(x.token, "GET conversations/@shop/messages").bytes)

    def set_token(self, user: User) -> None:
        self.does(user.token, "PUT me/push", {"app": "ios", "token": "ab" * 32})

    def has_token(self, user: User) -> bool:
        return any(x.get("registered") for x in self.does(user.token, "GET me/push")["apps"])

    def before_first_moment(self) -> None:
        self.ada = ada = self.person("ada")
        self.bob, self.cyd, self.dan, self.eve = (
            self.person(x, ada) for x in ("bob", "cyd", "dan", "evelyn"))
        apple = str(self.place / "apple.p8")
        operating.run("openssl", "genpkey", "-algorithm", "EC", "-pkeyopt",
                      "ec_paramgen_curve:P-256", "-out", apple)
        self.node.ctl("push", "add", "ios", "--apns", apple, "--key-id", "A" * 10, "--team",
                      "B" * 10, "--topic", "a.b", "--url", f"https://127.0.0.1:{free_port()}")
        self.buyer = user_in(OF_ROOMS, self.user)
        self.set_token(self.cyd)
        self.club = among_rooms(lambda: self.room_of(ada, self.bob, self.cyd, self.eve))
        self.send(self.eve.token, self.club, "of eve")
        self.banned = self.send_file(ada.token, self.club, b"banned")
        self.send(self.dan.token, ada.id, "hello")

    def between_the_moments(self) -> None:
        ada, club = self.ada, self.club
        self.set_token(self.buyer)
        self.fay = self.person("fay")
        self.gus = user_in(OF_USERS, self.user)
        self.bot = name_among_users("bot")
        operating.insist(self.node, "key", "add", self.bot, "first", "--scope", "send")
        self.does(ada.token, f"POST rooms/{club}/members",
                  {"members": [self.dan.name, self.fay.name, self.gus.name, self.bot]})
        self.does(ada.token, f"DELETE rooms/{club}/members/{self.cyd.id}")
        self.does(ada.token, f"PATCH rooms/{club}", {"title": "renamed"})
        self.late_room = among_rooms(lambda: self.room_of(ada, self.bob))
        self.contact(ada, "request", self.bob)
        self.contact(self.bob, "accept", ada)
        self.send(ada.token, self.bob.id, "friends")
        self.contact(ada, "block", self.dan)
        self.does(self.key, f"DELETE users/{self.eve.id}")
        operating.insist(self.node, "erase", "file", hashlib.sha256(b"banned").hexdigest(),
                         "--reason", "order", "--yes")
        for _ in range(20):
            self.send(ada.token, club, "late")
        self.file = self.send_file(ada.token, club, b"plan")
        self.does(self.bob.token, f"PUT conversations/{club}/read", {"seq": self.file})
        self.type = self.room_type(member=["write"])
        self.node.ctl("push", "delay", "1")  # It returns when all shards have the settings.
        self.broadcast("first")
        wait_for(lambda: "of eve" not in self.texts(ada.token, club))
        wait_for(lambda: not self.has_token(self.cyd))

    def assert_nothing_taken_away_is_back(self) -> None:
        ada, club = self.ada, self.club
        self.refused("unknown_conversation", self.cyd.token, f"POST conversations/{club}/messages",
                     {"text": "back"})
        self.assertEqual(self.ask(self.eve.token, "GET me").status, 401)
        wait_for(lambda: self.eve.name not in str(self.history(ada.token, club)))
        self.assertNotIn("of eve", self.texts(ada.token, club))
        file = f"GET conversations/{club}/messages/{self.banned}/file"
        wait_for(lambda: self.ask(ada.token, file).status == 404)
        self.refused("bad_file", ada.token, "POST files", b"banned")
        self.assertEqual(self.contacts(ada, "blocked"), {self.dan.name})
        self.send(self.dan.token, ada.id, "blocked")
        self.contact(ada, "unblock", self.dan)
        self.send(self.dan.token, ada.id, "welcome")
        self.assertEqual(self.texts(ada.token, self.dan.id), ["hello", "welcome"])

    def assert_later_changes_arrive(self) -> None:
        self.assertEqual(self.contacts(self.bob), {self.ada.name})
        self.contact(self.ada, "remove", self.bob)
        wait_for(lambda: not self.contacts(self.bob))
        self.does(self.ada.token, f"PATCH rooms/{self.club}", {"title": "anew"})
        wait_for(lambda: self.listed(self.bob.token)[self.club]["title"] == "anew")
        self.room_in(self.key, type=self.type)
        self.broadcast("second")

    def assert_users_follow_older_rooms(self, found: Any) -> None:
        self.assertIn(self.late_room, found["lost_conversations"])
        self.assertIn(self.club, found["lost_messages"])
        self.assertNotIn(self.late_room, self.listed(self.bob.token))
        self.assertNotIn(self.club, self.listed(self.dan.token))
        self.send(self.ada.token, self.club, "news")
        club = self.listed(self.bob.token)[self.club]
        self.assertEqual((club["title"], club["unread"]), ("club", 1))

    def assert_users_follow_newer_rooms(self, found: Any) -> None:
        self.assertIn(self.late_room, self.listed(self.bob.token))
        self.assertEqual(self.listed(self.dan.token)[self.club]["title"], "renamed")
        self.assertEqual(operating.download(self.node, self.dan.token, self.club, self.file),
                         b"plan")
        self.assertLessEqual({self.fay.name, self.gus.name}, set(found["lost_accounts"]))
        stranger = {"name": self.fay.name, "password": "correct horse"}
        self.refused("name_taken", "", "POST users", stranger)
        self.refused("wrong_credentials", "", "POST sessions", stranger)
        for user in (self.fay, self.gus):
            self.assertIn(self.club, self.listed(self.device_of(self.key, user.id).token))
        self.assertEqual(self.does(self.key, f"GET users/@{self.gus.name}")["id"], self.gus.id[3:])
        key = self.node.ctl("key", "add", self.bot, "again", "--scope", "send")["key"]
        self.send(key, self.club, "beep")
        wait_for(lambda: not self.has_token(self.cyd))
        self.assertTrue(self.has_token(self.buyer))

    def test_either_half_may_be_the_older_one(self) -> None:
        self.found_alone("--push-allow", "127.0.0.1")
        self.before_first_moment()
        old = self.disk_after_kill()
        self.node.start()
        self.between_the_moments()
        new = self.disk_after_kill()
        for older, follow in ((OF_ROOMS, self.assert_users_follow_older_rooms),
                              (OF_USERS, self.assert_users_follow_newer_rooms)):
            with self.subTest(older=older):
                follow(self.go_on_from(old, self.without(new, older)))
                self.assert_nothing_taken_away_is_back()
                self.assert_later_changes_arrive()
                self.check_after_kill()

    @unittest.skipUnless(SEEDS, "each deletion waits for some seconds")
    def test_the_rest_of_a_deleted_tenant_is_suspended_and_can_be_deleted_again(self) -> None:
        self.found_alone()
        school = self.key.at(name_among_users("school", mark="tenant/"))
        gone, back = (user_in(x, lambda: self.user_in(school)) for x in (OF_USERS, OF_ROOMS))
        room = among_rooms(lambda: self.room_in(school, gone, back))
        self.send_file(gone.token, room, b"homework")
        old = self.disk_after_kill()
        self.node.start()
        self.does(self.key, f"DELETE tenants/{school.tenant}")
        self.wait_until_deleted(school.tenant)
        found = self.go_on_from(old, self.without(self.disk_after_kill(), OF_ROOMS))
        self.assertEqual(found["suspended_tenants"], [school.tenant])
        self.refused("locked", back.token, "GET me")
        self.does(self.key, f"DELETE tenants/{school.tenant}")
        self.wait_until_deleted(school.tenant)
        self.node.kill()
        left = self.offline("store", "check", operating.data_of(self.node))["kinds"]
        self.assertEqual(left.keys() & set("bcmtyzI"), set())


@unittest.skipUnless(SEEDS, "it is a campaign")
class RandomHistories(Rescues):
    def assert_lists_follow_rooms(self, site: Site) -> None:
        for room in site.rooms().values():
            said = site.ask(BACKEND, "POST", f"conversations/{room}/messages", {"text": "news"})
            members = {x["name"] for x in site.members(room)}
            for user in USERS:
                own = self.listed(site.tokens[user]).get(room)
                is_listed = own is not None and not own.get("last_seq")
                self.assertEqual(is_listed, site.names[user] in members, (user, own))
                if is_listed and said.json.get("seq"):
                    self.assertIn(own["unread"], range(1, own["head"] + 1), own)

    def try_seed(self, seed: int) -> None:
        self.found_alone()
        dice, disks = random.Random(seed), []
        for moment in range(3):
            self.node.wait_until_ready()
            site = Site(self.node, self.key, (*USERS, SHY, LEAVER))
            site.get(SHY, "me/privacy", "PATCH", {"write": "contacts"})
            steps = Steps(site, (seed, moment), (*USERS, LEAVER))
            for _ in range(2):
                steps.make_room()
            steps.take(120, steps.lose_something)
            for one, other in dice.sample(list(itertools.permutations(USERS, 2)), 12):
                change = dice.choice(["request", "request", "accept", "reject", "remove"])
                steps.do(change, one, f"POST contacts/@{site.names[other]}/{change}", {})
            if moment == 2:
                site.get(LEAVER, "me", "DELETE")
            site.connection.close()
            disks.append(self.disk_after_kill())
            self.node.start()
        self.node.kill()
        self.assertEqual([x for x in self.rescue(disks[1])[1]["findings"] if "lost" in x], [])
        self.go_on_from(disks[0],
                        *(self.without(x, dice.sample(range(64), 36)) for x in disks[1:]))
        site = Site(self.node, self.key, (*USERS, SHY))
        self.addCleanup(site.connection.close)
        self.assert_lists_follow_rooms(site)
        Steps(site, (seed, "after"), USERS).take(100)
        self.check_after_kill()
        self.go_on_from(self.without(disks[2], dice.sample(range(64), 20)),
                        "--allow-missing-shards")
        self.check_after_kill()

    def test_shards_of_three_moments_fit_together(self) -> None:
        first = int(os.environ.get("PARLEY_FIRST_SEED", "1"))
        for seed in range(first, first + SEEDS):
            with self.subTest(seed=seed):
                self.try_seed(seed)
            self.doCleanups()
            self.setUp()


if __name__ == "__main__":
    unittest.main()
