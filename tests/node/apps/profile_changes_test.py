#!/usr/bin/env python3
"""Changed profiles reach the connections that have them, and a profile says who set its avatar."""
import contextlib
import unittest
from collections.abc import Iterator
from typing import Any

from app_backend import App, ClusterApp, Requests, Stream, User, unique
from exact_list_test import pushes

FACE = "https://example.org/face.png"


class Followers(Requests):
    @contextlib.contextmanager
    def phone_with(self, *shown: User, user: User | None = None) -> Iterator[Stream]:
        """Logs in a device that has asked for these profiles."""
        user = user or self.user()
        with Stream(self.node) as phone:
            token = user.token.split("~")[1]
            self.assertIn("session", phone.ask("login", name=user.name, token=token, profiles=True))
            phone.ask("people", names=[x.name for x in shown])
            yield phone

    def pushed_profile(self, phone: Stream, **fields: Any) -> Any:
        def matches(frame: Any) -> list[Any]:
            people = [] if "id" in frame else frame.get("people", {}).get("people", [])
            return [x for x in people if fields.items() <= x.items()]
        return matches(phone.frame(matches))[0]

    def rename(self, user: User, name: str) -> None:
        self.does(self.key, f"PUT users/{user.id}", {"display_name": name})


class Changes(Followers, App):
    def test_a_change_by_the_user_or_a_backend_is_pushed_without_a_shared_chat(self) -> None:
        bob = self.user()
        with self.phone_with(bob) as phone:
            self.does(bob.token, "PATCH me", {"display_name": "Bobby"})
            self.pushed_profile(phone, name=bob.name, display_name="Bobby")
            self.does(self.key, f"PUT users/{bob.id}", {"avatar": FACE})
            self.pushed_profile(phone, name=bob.name, display_name="Bobby", avatar=FACE)

    def test_nothing_is_pushed_of_other_users_or_of_an_unchanged_profile(self) -> None:
        same, last, other = self.user(display_name="Same"), self.user(), self.user()
        with self.phone_with(same, last) as phone:
            self.rename(other, "Other")
            self.rename(same, "Same")
            self.rename(last, "Last")
            self.pushed_profile(phone, display_name="Last")
            self.assertEqual([x["name"] for push in pushes(phone, "people")
                              for x in push["people"]], [last.name])

    def test_a_name_of_another_tenant_is_not_followed(self) -> None:
        tenant = unique("acme")
        self.does(self.service, f"PUT tenants/{tenant}", {})
        header = {"Parley-Tenant": tenant}
        made = self.does(self.key, "PUT users/id:hidden", {}, **header)
        last = self.user()
        with self.phone_with(User("", made["name"], ""), last) as phone:
            self.does(self.key, "PUT users/id:hidden", {"display_name": "Hidden"}, **header)
            self.does(self.key, "DELETE users/id:hidden", **header)
            self.rename(last, "Last")
            self.pushed_profile(phone, display_name="Last")
            self.assertEqual([(len(x["people"]), x.get("closed")) for x in pushes(phone, "people")],
                             [(1, None)])

    def test_a_deletion_is_pushed_once_history_has_lost_the_name(self) -> None:
        ada, bob = self.user(), self.user(display_name="Bob")
        room = self.managed_room(ada, bob)
        self.send(bob.token, room, "hello")
        bob_id = self.does(ada.token, f"GET users/@{bob.name}")["user_id"]
        with self.phone_with(bob, user=ada) as phone:
            self.does(self.key, f"DELETE users/{bob.id}")
            while True:
                push = phone.frame(lambda x: "closed" in x.get("people", {}))
                self.assertEqual(push["people"], {"people": [], "closed": [bob_id]})
                phone.frames.remove(push)
                if bob.name not in str(self.history(ada.token, room)):
                    break


class InCluster(Followers, ClusterApp):
    def test_devices_on_all_nodes_get_a_rename(self) -> None:
        bob = self.user()
        with contextlib.ExitStack() as stack:
            phones = [stack.enter_context(self.phone_with(bob))
                      for self.node in self.nodes for _ in range(3)]
            self.rename(bob, "Bobby")
            for phone in phones:
                self.pushed_profile(phone, name=bob.name, display_name="Bobby")


class Avatars(App):
    def is_trusted(self, user: User) -> bool:
        one = self.does(user.token, f"GET users/@{user.name}").get("avatar_trusted", False)
        listed, = self.does(user.token, f"GET people?names={user.name}")["people"]
        self.assertEqual(listed.get("avatar_trusted", False), one)
        return one

    def test_only_an_avatar_that_a_backend_has_set_is_trusted(self) -> None:
        bob = self.user(avatar=FACE)
        self.assertTrue(self.is_trusted(bob))
        self.does(bob.token, "PATCH me", {"display_name": "Bobby"})
        self.assertTrue(self.is_trusted(bob))
        self.does(bob.token, "PATCH me", {"avatar": FACE + "?reader"})
        self.assertFalse(self.is_trusted(bob))
        self.does(self.key, f"PUT users/{bob.id}", {"display_name": "Bob"})
        self.assertFalse(self.is_trusted(bob))

    def test_a_backend_can_pass_on_an_avatar_that_the_user_chose(self) -> None:
        self.assertFalse(self.is_trusted(self.user(avatar=FACE, avatar_from_user=True)))

    def test_a_backend_that_writes_a_profile_back_does_not_vouch_for_its_avatar(self) -> None:
        bob = self.user()
        self.does(bob.token, "PATCH me", {"avatar": FACE})
        for stated, trusted in (({}, False), ({"avatar_from_user": False}, True), ({}, True),
                                ({"avatar_from_user": True}, False)):
            self.does(self.key, f"PUT users/{bob.id}", {"avatar": FACE, **stated})
            self.assertEqual(self.is_trusted(bob), trusted, stated)

    def test_a_user_cannot_claim_the_trust(self) -> None:
        bob = self.user()
        self.ask(bob.token, "PATCH me", {"avatar": FACE, "avatar_trusted": True})
        self.assertFalse(self.is_trusted(bob))


if __name__ == "__main__":
    unittest.main()
