#!/usr/bin/env python3
"""A backend creates and manages rooms without being a member."""
import time
import unittest

from app_backend import App, add_key, unique
from webhook_receiver import wait_for


class ManagedRooms(App):
    def test_put_creates_a_room_once_whatever_the_api_key(self) -> None:
        ada, path = self.user(), f"rooms/key:{unique('order')}"
        made = self.does(self.key, f"PUT {path}", {
            "title": "bike", "members": [ada.id], "access": "open", "history": "shared"}, 201)
        self.assertEqual([made[x] for x in ("title", "access", "live", "history", "managed")],
                         ["bike", "open", False, "shared", True])
        other = add_key(self.node, "rooms", service="office")
        self.assertEqual(self.does(other, f"PUT {path}", {"title": "bike"}, 200), made)
        self.assertEqual(self.does(self.key, f"GET {path}"), made)
        self.assertEqual(self.roles(made["room"]), {ada.name: "member"})
        self.assertEqual(self.events(self.key, made["room"]), ["created"])

    def test_put_needs_a_key_and_a_good_body(self) -> None:
        for path, body in (("0" * 31 + "1", {"title": "t"}), ("key:bad", {})):
            self.assertIn("key:", self.refused("unknown_conversation", self.key,
                                               f"PUT rooms/{path}", body))
        for body in ({"title": "t", "history": "some"}, {"title": "t", "colour": "red"}):
            self.refused("malformed", self.key, "PUT rooms/key:bad", body)
        self.refused("unknown_conversation", self.key, "GET rooms/key:bad")

    def test_only_members_and_backends_see_a_room(self) -> None:
        ada, eve = self.user(), self.user()
        room = self.managed_room(ada)
        shown = self.does(self.key, f"GET rooms/{room}")
        del shown["key"]
        seen = self.does(ada.token, f"GET rooms/{room}")
        self.assertNotEqual(seen.pop("can"), shown.pop("can"))
        self.assertEqual(seen, shown)
        self.refused("unknown_conversation", eve.token, f"GET rooms/{room}")
        self.does(ada.token, f"DELETE rooms/{room}/members/me")
        self.assertEqual(self.ask(ada.token, f"GET rooms/{room}").status, 404)

    def test_an_ordinary_room_shows_none_of_the_new_fields(self) -> None:
        room = self.room_of(self.user())
        for path in (room, f"{room}/members"):
            shown = self.does(self.key, f"GET rooms/{path}")
            self.assertEqual(shown.keys() & {"managed", "history", "key"}, set())

    def test_a_managed_room_may_be_empty_and_is_not_in_its_creators_list(self) -> None:
        key = add_key(self.node, "rooms", service="maker")
        room = self.does(key, "POST rooms", {"title": "t", "managed": True}, 201)["room"]
        page = self.does(self.key, f"GET rooms/{room}/members")
        self.assertEqual((page["members"], page["managed"], page["inviters"]), ([], True, "owner"))
        self.assertNotIn("key", self.does(self.key, f"GET rooms/{room}"))
        self.assertIn(room, [x["room"] for x in self.all_of(self.key, "rooms", "rooms")])
        self.does(key, "POST rooms", {"title": "owned"})
        self.assertEqual(wait_for(lambda: self.length_of_list("maker")), 1)

    def test_a_repeated_managed_room_is_the_same_room(self) -> None:
        first, again = (self.does(self.key, "POST rooms", {"title": "t", "managed": True},
                                  Idempotency_Key="managed")["room"] for _ in range(2))
        self.assertEqual(first, again)
        self.refused("conflict", self.key, "POST rooms", {"title": "t"}, Idempotency_Key="managed")

    def test_only_a_backend_makes_a_room_managed(self) -> None:
        ada = self.user()
        room = self.room_of(ada)
        for token, fields in ((ada.token, {}), (self.key, {"Parley_As": ada.id})):
            for route, body in (("POST rooms", {"title": "t", "managed": True}),
                                ("PUT rooms/key:of-a-person", {"title": "t"}),
                                (f"PATCH rooms/{room}", {"managed": True})):
                self.refused("forbidden", token, route, body, **fields)

    def test_managed_false_does_not_convert_a_room(self) -> None:
        ada = self.user()
        room = self.room_of(ada)
        self.refused("malformed", self.key, f"PATCH rooms/{room}", {"managed": False})
        self.assertEqual(self.roles(room), {ada.name: "owner"})

    def test_nobody_becomes_the_owner(self) -> None:
        ada = self.user()
        room = self.managed_room(ada)
        self.does(self.key, f"PATCH rooms/{room}/members/{ada.id}", {"role": "admin"})
        self.refused("forbidden", ada.token, f"PATCH rooms/{room}", {"claim": True})
        self.refused("forbidden", self.key, f"PATCH rooms/{room}", {"owner": ada.id})
        self.ask(self.key, f"PATCH rooms/{room}/members/{ada.id}", {"role": "owner"})
        self.assertEqual(self.roles(room), {ada.name: "admin"})

    def test_only_backends_invite_until_one_allows_it(self) -> None:
        ada, bob = self.user(), self.user()
        room = self.managed_room(ada)
        self.does(self.key, f"PATCH rooms/{room}/members/{ada.id}", {"role": "admin"})
        self.refused("forbidden", ada.token, f"POST rooms/{room}/members", {"members": [bob.name]})
        self.refused("forbidden", ada.token, f"POST rooms/{room}/links")
        self.does(self.key, f"PATCH rooms/{room}", {"inviters": "member"})
        self.does(ada.token, f"POST rooms/{room}/members", {"members": [bob.name]})
        self.assertIn(bob.name, self.roles(room))

    def test_a_room_outlasts_its_last_member(self) -> None:
        ada, bob = self.user(), self.user()
        room = self.managed_room(ada)
        self.does(ada.token, f"DELETE rooms/{room}/members/me")
        self.does(self.key, f"POST rooms/{room}/members", {"members": [bob.id]})
        self.assertEqual(self.roles(room), {bob.name: "member"})
        self.assertEqual(wait_for(lambda: self.listed(bob.token))[room]["title"], "order")

    def test_a_live_room_delivers(self) -> None:
        ada = self.user()
        room = self.managed_room(ada, live=True)
        self.assertTrue(self.does(self.key, f"GET rooms/{room}")["live"])
        stream = self.stream(ada.token)
        stream.frame(lambda x: x.get("message", {}).get("conversation") == room)
        self.send(self.key, room, "now")
        self.assertEqual(stream.frame(lambda x: "live" in x)["live"]["text"], "now")

    def test_converting_makes_the_owner_an_admin_and_keeps_the_settings(self) -> None:
        ada, bob = self.user(), self.user()
        room = self.room_of(ada, bob, access="by_request")
        self.does(ada.token, f"PATCH rooms/{room}", {"slow": 5, "owner": bob.name})
        for _ in range(2):
            self.does(self.key, f"PATCH rooms/{room}", {"managed": True})
        self.assertEqual(self.roles(room), {ada.name: "admin", bob.name: "member"})
        page = self.does(bob.token, f"GET rooms/{room}/members")
        self.assertEqual([page[x] for x in ("managed", "access", "slow", "inviters")],
                         [True, "by_request", 5, "member"])
        self.assertFalse(page.get("offered_to"))
        self.assertEqual(self.events(bob.token, room).count("managed"), 1)
        self.refused("forbidden", bob.token, f"PATCH rooms/{room}", {"claim": True})
        self.refused("forbidden", ada.token, f"DELETE rooms/{room}")

    def test_a_backend_that_owns_a_room_leaves_it_managed(self) -> None:
        ada = self.user()
        for route, body in (("PATCH rooms/{}", {"managed": True}),
                            ("DELETE rooms/{}/members/me", None)):
            with self.subTest(route):
                room = self.owned_room(ada)
                self.assertEqual(self.roles(room), {"shop": "owner", ada.name: "member"})
                self.does(self.key, route.format(room), body)
                self.assertEqual(self.roles(room), {ada.name: "member"})
                self.assertTrue(self.does(ada.token, f"GET rooms/{room}")["managed"])
                self.assertEqual(self.events(ada.token, room), ["created", "managed", "left"])

    def test_webhooks_get_the_events_of_a_room_without_members(self) -> None:
        got = self.hook("--events", "room.*,message.*")
        room = self.managed_room()
        self.send(self.key, room, "anybody?")
        self.does(self.key, f"PATCH rooms/{room}", {"history": "shared"})
        self.assertEqual(got.next_of_type("message.created")["text"], "anybody?")
        self.does(self.key, f"DELETE rooms/{room}")
        got.next_of_type("room.dissolved")
        self.assertEqual([x["type"] for x in got.events if x["data"]["conversation"] == room],
                         ["room.created", "message.created", "room.changed", "room.dissolved"])

    def test_webhooks_get_the_new_events_of_a_room(self) -> None:
        room = self.room_of(self.user())
        got = self.hook("--room", room, "--events", "room.changed")
        for body in ({"history": "shared"}, {"history": "all"}, {"history": "joined"},
                     {"managed": True}):
            self.does(self.key, f"PATCH rooms/{room}", body)
        wait_for(lambda: len(got.events) >= 4)
        self.assertEqual([x["data"]["event_kind"] for x in got.events[:4]],
                         ["history_shared", "past_shared", "history_closed", "managed"])

    def test_retention_works_in_a_room_without_members(self) -> None:
        room = self.managed_room()
        self.does(self.key, f"PATCH rooms/{room}", {"keep": {"messages": 2}})
        for text in "abcde":
            self.send(self.key, room, text)
        wait_for(lambda: self.texts(self.key, room) == ["d", "e"])


class Rank(App):
    def test_a_backend_ranks_above_the_owner(self) -> None:
        ada, bob, eve = self.user(), self.user(), self.user()
        key, room = add_key(self.node, "rooms"), self.room_of(ada, access="by_request")
        here = f"rooms/{room}"
        self.does(key, f"PATCH {here}", {"title": "hall", "announcement": "new", "quiet": True,
                                         "keep": {"messages": 100}, "slow": 1})
        self.assertEqual(self.does(ada.token, f"GET {here}")["title"], "hall")
        self.does(key, f"POST {here}/members", {"members": [bob.id]})
        self.does(key, f"PATCH {here}/members/{bob.id}", {"role": "admin"})
        self.does(eve.token, f"PUT {here}/members/me")
        asking = self.does(key, f"GET {here}/members?which=asking")["members"]
        self.assertEqual([x["name"] for x in asking], [eve.name])
        self.does(key, f"PUT {here}/requests/{eve.id}")
        self.assertEqual(self.roles(room),
                         {ada.name: "owner", bob.name: "admin", eve.name: "member"})
        self.does(key, f"PATCH {here}/members/{ada.id}", {"muted_until": "forever"})
        self.refused("muted", ada.token, f"POST conversations/{room}/messages", {"text": "hi"})
        self.does(key, f"PUT {here}/bans/{ada.id}")
        self.refused("banned", ada.token, f"PUT {here}/members/me")
        self.does(key, f"DELETE {here}/bans/{ada.id}")
        self.does(key, f"DELETE {here}/members/{bob.id}")
        self.assertEqual(list(self.roles(room)), [eve.name])
        log = self.does(key, f"GET {here}/log")["messages"]
        self.assertIn(("shop", "banned"), [(x["sender"], x["event_kind"]) for x in log])
        self.does(key, f"DELETE {here}")
        self.assertTrue(self.does(key, f"GET {here}")["dissolved"])
        self.refused("dissolved", key, f"PATCH {here}", {"title": "late"})

    def test_a_removed_owner_does_not_return_as_the_owner(self) -> None:
        ada, bob = self.user(), self.user()
        room = self.room_of(ada, bob)
        self.does(self.key, f"DELETE rooms/{room}/members/{ada.id}")
        self.does(self.key, f"POST rooms/{room}/members", {"members": [ada.id]})
        self.assertEqual(self.roles(room)[ada.name], "member")

    def test_a_backend_offers_a_room_to_a_member(self) -> None:
        ada, bob = self.user(), self.user()
        room = self.room_of(ada, bob)
        self.does(self.key, f"PATCH rooms/{room}", {"owner": bob.id})
        self.does(bob.token, f"PATCH rooms/{room}", {"claim": True})
        self.assertEqual([x for x, role in self.roles(room).items() if role == "owner"], [bob.name])

    def test_the_service_token_and_a_key_that_acts_for_a_user_have_no_rank(self) -> None:
        room, eve = self.room_of(self.user()), self.user()
        for token, fields in ((self.service, {}), (self.key, {"Parley_As": eve.id})):
            for route, body in ((f"GET rooms/{room}", None), (f"GET rooms/{room}/members", None),
                                (f"PATCH rooms/{room}", {"title": "mine"}),
                                (f"GET conversations/{room}/messages", None)):
                self.refused("unknown_conversation", token, route, body, **fields)

    def test_a_backend_has_no_rank_in_a_direct_chat(self) -> None:
        ada, bob = self.user(), self.user()
        sent = self.does(ada.token, f"POST conversations/@{bob.name}/messages", {"text": "hi"})
        chat = sent["conversation"]
        for route, body in ((f"GET rooms/{chat}", None), (f"GET rooms/{chat}/members", None),
                            (f"PATCH rooms/{chat}", {"managed": True}),
                            (f"PATCH rooms/{chat}", {"history": "all"}),
                            (f"POST rooms/{chat}/members", {"members": [self.user().id]}),
                            (f"DELETE rooms/{chat}/members/{bob.id}", None),
                            (f"DELETE rooms/{chat}", None),
                            (f"DELETE conversations/{chat}/messages/{sent['seq']}", None)):
            with self.subTest(route=route, body=body):
                self.assertIn(self.ask(self.key, route, body).status, (403, 404))
        self.assertEqual(self.texts(bob.token, chat), ["hi"])

    def test_a_backend_has_no_rank_in_the_room_of_broadcasts(self) -> None:
        room = self.does(self.key, "POST broadcasts", {"text": "down at ten"})["conversation"]
        for route, body in ((f"GET rooms/{room}", None), (f"DELETE rooms/{room}", None),
                            (f"PATCH rooms/{room}", {"managed": True}),
                            (f"POST rooms/{room}/members", {"members": [self.user().id]})):
            with self.subTest(route):
                self.assertIn(self.ask(self.key, route, body).status, (403, 404))

    def test_the_link_of_a_backend_holds_until_it_is_revoked(self) -> None:
        ada, eve, room = self.user(), self.user(), self.managed_room()
        link = self.does(self.key, f"POST rooms/{room}/links")["links"][0]
        self.assertEqual(link["by"], "shop")
        code = {"code": link["code"]}
        self.assertIn("shop", str(self.does(ada.token, f"POST rooms/{room}/enter",
                                            code | {"look": True})))
        self.does(ada.token, f"POST rooms/{room}/enter", code)
        self.does(self.key, f"DELETE rooms/{room}/links/{link['link']}")
        self.assertEqual(self.ask(eve.token, f"POST rooms/{room}/enter", code).status, 404)
        self.assertEqual(list(self.roles(room)), [ada.name])

    def test_the_link_of_a_backend_outlasts_its_membership(self) -> None:
        ada, room = self.user(), self.owned_room()
        code = self.does(self.key, f"POST rooms/{room}/links")["links"][0]["code"]
        self.does(self.key, f"DELETE rooms/{room}/members/me")
        self.does(ada.token, f"POST rooms/{room}/enter", {"code": code})
        self.assertEqual(self.roles(room), {ada.name: "member"})

    def test_recalling_the_message_of_another_needs_rooms_and_send(self) -> None:
        ada = self.user()
        room = self.room_of(ada)
        at = f"conversations/{room}/messages/{self.send(ada.token, room, 'rude')}"
        for token in (add_key(self.node, "send"), self.service):
            self.refused("forbidden", token, f"DELETE {at}")
        self.refused("forbidden", self.key, f"PATCH {at}", {"text": "polite"})
        self.does(add_key(self.node, "send", "rooms"), f"DELETE {at}")
        self.assertEqual(self.texts(ada.token, room), [])

    def test_any_service_replies_reacts_and_changes_its_own_messages(self) -> None:
        ada = self.user()
        for token in (add_key(self.node, "send"), self.service):
            room = self.room_of(ada)
            at, question = f"conversations/{room}/messages", self.send(ada.token, room, "paid?")
            self.does(token, f"PUT {at}/{question}/reactions?reaction=yes")
            reply = self.send(token, room, "no", reply_to=question)
            self.does(token, f"PATCH {at}/{reply}", {"text": "yes", "reply_to": question})
            first, second = (x for x in self.history(ada.token, room) if x["type"] == "message")
            self.assertEqual((list(first["reactions"]), second["text"], second["reply_to"]),
                             (["yes"], "yes", question))
            self.does(token, f"DELETE {at}/{reply}")
            self.assertEqual(self.texts(ada.token, room), ["paid?"])
            self.refused("unknown_message", token, f"POST {at}", {"text": "?", "reply_to": 999})

    def test_a_service_changes_its_own_message_in_its_chat_with_a_user(self) -> None:
        ada, key = self.user(), add_key(self.node, "send")
        at = f"conversations/{ada.id}/messages/{self.send(key, ada.id, 'payed')}"
        self.does(key, f"PATCH {at}", {"text": "paid"})
        self.assertEqual(self.texts(ada.token, "@shop"), ["paid"])

    def test_a_service_does_not_react_where_it_may_not_write(self) -> None:
        ada = self.user()
        room = self.room_of(ada)
        at = f"conversations/{room}/messages/{self.send(ada.token, room, 'hi')}"
        self.does(ada.token, f"DELETE rooms/{room}")
        self.refused("dissolved", self.key, f"PUT {at}/reactions?reaction=yes")


class Absence(App):
    options = ("--notices",)

    def test_a_service_is_never_away(self) -> None:
        ada, bob = self.user(), self.user()
        got = self.hook("--events", "user.away")
        room = self.owned_room(ada, bob)
        wait_for(lambda: room in self.listed(bob.token))
        wait_for(lambda: self.length_of_list("shop"))
        self.send(ada.token, room, "there?", mentions=["shop", bob.name])

        def noticed() -> set[str]:
            return {x["user"] for feed in range(64)
                    for x in self.does(self.key, f"GET notices?feed={feed}")["notices"]}
        wait_for(lambda: bob.name in noticed())
        wait_for(lambda: bob.name in [x["user"] for x in got.of_type("user.away")])
        self.assertNotIn("shop", noticed())
        self.assertNotIn("shop", [x["user"] for x in got.of_type("user.away")])


class DeletedRooms(App):
    options = ("--keep-dissolved", "1s")

    def test_the_key_of_a_dissolved_room_stays_taken(self) -> None:
        self.does(self.key, "PUT rooms/key:old", {"title": "first"}, 201)
        self.does(self.key, "DELETE rooms/key:old")
        due = time.time() + 1
        wait_for(lambda: time.time() > due)
        self.node.kill()  # A room looks at its age when it wakes, and then only seldom.
        self.node.start()

        def is_deleted() -> bool:
            said = self.ask(self.key, "PUT rooms/key:old", {"title": "first"})
            if said.status == 200:
                self.assertEqual((said.json["dissolved"], said.json["key"]), (True, "old"))
            self.assertNotEqual(said.status, 201)
            return said.status == 410
        wait_for(is_deleted)
        self.refused("unknown_conversation", self.key, "GET rooms/key:old")
        self.assertNotIn("old", [x.get("key") for x in self.all_of(self.key, "rooms", "rooms")])


if __name__ == "__main__":
    unittest.main()
