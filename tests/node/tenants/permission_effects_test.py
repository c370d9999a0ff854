#!/usr/bin/env python3
"""A permission guards every request that has its effect."""
import time
import unittest
from typing import Any

from app_backend import Stream, User, unique
from tenant_backend import OneNode
from webhook_receiver import wait_for


class Effects(OneNode):
    def setUp(self) -> None:
        self.north = self.tenant()
        self.owner, self.ada, self.bob = (self.user_in(self.north) for _ in range(3))

    def typed_room(self, *roles: dict[str, Any], **settings: Any) -> str:
        self.kind = unique("type")
        self.does(self.key, f"PUT room-types/{self.kind}", {"roles": list(roles), **settings})
        room = self.room_of(self.owner, self.ada, self.bob, access="open")
        self.does(self.north, f"PATCH rooms/{room}", {"type": self.kind})
        return room

    def appoint(self, room: str, user: User, role: str) -> None:
        self.does(self.north, f"PATCH rooms/{room}/members/{user.id}",
                  {"role" if role == "admin" else "app_role": role})

    def test_a_reply_enters_the_timeline_only_with_write(self) -> None:
        room = self.typed_room({"name": "member", "can": ["reply", "mention_all"]},
                               threads_apart=True)
        reply = {"text": "reply", "thread": self.send(self.owner.token, room, "root")}
        later = {**reply, "at": int(time.time() + 3600) * 10**6}
        for path, body in (("messages", reply), ("scheduled", later)):
            route = f"POST conversations/{room}/{path}"
            self.does(self.ada.token, route, body)
            for field in ("also_in_room", "mention_all"):
                self.lacks("write", self.ada.token, route, {**body, field: True})
                self.does(self.owner.token, route, {**body, field: True})

    def test_receipts_and_typing_reach_only_members_with_see_members(self) -> None:
        room = self.typed_room({"name": "member", "can": ["write"]}, hide_member_events=True)
        owner, ada, bob = (self.stream(x.token) for x in (self.owner, self.ada, self.bob))
        seq = self.send(self.north, room, "first")
        for phone in (owner, ada, bob):
            phone.pushed("first")
        self.does(self.bob.token, f"PUT conversations/{room}/read", {"seq": seq})
        self.assertIn("done", bob.ask("typing", conversation=room))
        owner.frame(lambda x: x.get("receipt", {}).get("read") == seq)
        owner.frame(lambda x: "typing" in x)
        self.send(self.north, room, "last")
        ada.pushed("last")
        self.assertEqual([x for x in ada.frames if x.keys() & {"receipt", "typing"}], [])

    def names_seen_by_ada(self, room: str, phone: Stream, *users: User) -> list[str]:
        self.send(self.north, room, "last")
        phone.pushed("last")
        seen = repr([phone.frames, self.does(self.ada.token, "GET conversations?with=people"),
                     self.does(self.ada.token, f"GET conversations/{room}/messages?with=people")])
        return [x.name for x in users if x.name in seen]

    def test_a_role_without_see_members_hides_member_events(self) -> None:
        room = self.typed_room({"name": "member", "can": ["write"]})
        phone, late = self.stream(self.ada.token), self.user_in(self.north)
        self.does(late.token, f"PUT rooms/{room}/members/me")
        self.does(self.north, f"DELETE rooms/{room}/members/{late.id}")
        self.assertEqual(self.names_seen_by_ada(room, phone, late), [])

    def test_no_event_names_a_hidden_member(self) -> None:
        room = self.room_of(self.owner, self.bob, access="open", history="shared")
        kind = unique("type")
        self.does(self.key, f"PUT room-types/{kind}", {
            "roles": [{"name": "member", "can": ["leave"]}, {"name": "aide", "can": []}],
            "hide_member_events": True})
        self.does(self.north, f"PATCH rooms/{room}", {"type": kind})
        phone = self.stream(self.ada.token)
        self.does(self.ada.token, f"PUT rooms/{room}/members/me")
        guest, asker = self.user_in(self.north), self.user_in(self.north)
        of_bob, at = f"rooms/{room}/members/{self.bob.id}", f"rooms/{room}"
        for token, route, body in [
                (self.north, f"PATCH {of_bob}", {"data": {"seat": 4}}),
                (self.north, f"PATCH {of_bob}", {"app_role": "aide"}),
                (self.north, f"PATCH {of_bob}", {"role": "admin"}),
                (self.bob.token, f"POST {at}/links", {}),
                (self.bob.token, f"POST {at}/members", {"members": [guest.name]}),
                (self.bob.token, f"PATCH {at}/members/@{guest.name}", {"muted_until": 2**62}),
                (guest.token, f"DELETE {at}/members/me", None),
                (self.bob.token, f"PUT {at}/bans/@{guest.name}", {}),
                (self.bob.token, f"DELETE {at}/bans/@{guest.name}", None),
                (asker.token, f"PUT {at}/members/me", None),
                (self.bob.token, f"DELETE {at}/members/@{asker.name}", None),
                (self.north, f"PATCH {at}", {"access": "by_request"}),
                (asker.token, f"PUT {at}/members/me", None),
                (self.owner.token, f"DELETE {at}/members/me", None),
                (self.bob.token, f"PATCH {at}", {"claim": True}),
                (self.north, f"PATCH {at}", {"managed": True})]:
            self.does(token, route, body)
        self.assertEqual(self.names_seen_by_ada(room, phone, self.bob, guest, asker), [])
        log = self.does(self.north, f"GET {at}/log")["messages"]
        self.assertIn(("data_changed", [self.bob.name]),
                      [(x["event_kind"], x.get("members")) for x in log])

    def test_member_data_names_nobody_to_a_role_without_see_members(self) -> None:
        room = self.room_of(self.owner, self.ada)
        self.does(self.north, f"POST rooms/{room}/members", {"members": [self.bob.id]})
        change = f"PATCH rooms/{room}/members/{self.bob.id}"
        self.does(self.north, change, {"data": {"seat": 4}})
        kind = unique("type")
        self.does(self.key, f"PUT room-types/{kind}", {"roles": [{"name": "member", "can": []}]})
        self.does(self.north, f"PATCH rooms/{room}", {"type": kind})
        self.does(self.north, change, {"data": {"seat": 5}})
        for reader, kinds in [(self.ada, []), (self.owner, ["added", "data_changed"])]:
            self.assertEqual([x["event_kind"] for x in self.history(reader.token, room)
                              if self.bob.name in x["members"]], kinds)

    def test_inviters_holds_for_each_role_that_the_type_does_not_list(self) -> None:
        room = self.typed_room({"name": "host", "can": ["invite"]})
        self.appoint(room, self.bob, "host")
        links = f"POST rooms/{room}/links", {}

        def invitation() -> tuple[str, dict[str, Any]]:
            return f"POST rooms/{room}/members", {"members": [self.user_in(self.north).name]}

        def entry(link: dict[str, Any]) -> tuple[str, str, dict[str, Any]]:
            stranger = self.user_in(self.north)
            return stranger.token, f"POST rooms/{room}/enter", {"code": link["code"]}

        of_ada, of_bob = (self.does(x.token, *links)["links"][0] for x in (self.ada, self.bob))
        self.does(*entry(of_ada))
        self.does(self.owner.token, f"PATCH rooms/{room}", {"inviters": "admin"})
        for request in invitation(), links:
            self.lacks("invite", self.ada.token, *request)
            self.does(self.bob.token, *request)
        self.refused("unknown_conversation", *entry(of_ada))
        self.does(*entry(of_bob))
        self.does(self.north, f"PATCH rooms/{room}", {"inviters": "member"})
        self.does(self.ada.token, *invitation())

    def test_an_empty_type_leaves_a_managed_room_private(self) -> None:
        kind = unique("type")
        self.does(self.key, f"PUT room-types/{kind}", {})
        room = self.does(self.north, f"PUT rooms/key:{kind}", {
            "title": "staff", "type": kind, "members": [self.ada.id, self.bob.id]})["room"]
        self.appoint(room, self.bob, "admin")
        for user in self.ada, self.bob:
            self.assertNotIn("invite", self.does(user.token, f"GET rooms/{room}")["can"])
            self.lacks("invite", user.token, f"POST rooms/{room}/members",
                       {"members": [self.owner.name]})

    def test_a_removal_and_a_roster_withdraw_an_invitation(self) -> None:
        key = f"rooms/key:{unique('class')}"
        roster = f"PUT {key}", {"title": "class", "members": [self.ada.id], "exact_members": True}
        at = "rooms/" + self.does(self.north, *roster)["room"]
        self.does(self.north, f"PATCH {at}", {"inviters": "member", "slow": 7})
        self.does(self.bob.token, "PATCH me/privacy", {"add": "contacts"})
        for withdrawal in (f"DELETE {at}/members/{self.bob.id}", None), roster:
            self.does(self.ada.token, f"POST {at}/members", {"members": [self.bob.name]})
            invited = self.does(self.north, f"GET {at}/members?which=invited")
            self.assertEqual((invited["total"], invited["slow"]), (1, 7))
            self.does(self.north, *withdrawal)
            self.refused("unknown_conversation", self.bob.token, f"PUT {at}/members/me")
            wait_for(lambda: not self.does(self.bob.token, "GET invitations")["invitations"])

    def test_a_deleted_type_reveals_no_member(self) -> None:
        room = self.typed_room({"name": "member", "can": ["write"]}, hide_member_events=True)
        self.does(self.key, f"DELETE room-types/{self.kind}")
        wait_for(lambda: "can" not in self.does(self.ada.token, f"GET rooms/{room}"))
        late = self.user_in(self.north)
        self.does(self.north, f"POST rooms/{room}/members", {"members": [late.id]})
        self.assertNotIn(late.name, repr(self.history(self.ada.token, room)))

    def test_the_highest_rank_inherits_a_room(self) -> None:
        for lower, higher in (("", "teacher"), ("admin", "teacher"), ("guest", "")):
            room = self.typed_room({"name": "teacher", "can": [], "rank": 60},
                                   {"name": "guest", "can": [], "rank": 5})
            for user, role in ((self.ada, lower), (self.bob, higher)):
                if role:
                    self.appoint(room, user, role)
            claim = f"PATCH rooms/{room}", {"claim": True}
            self.refused("forbidden", self.bob.token, *claim)
            self.does(self.owner.token, f"DELETE rooms/{room}/members/me")
            self.refused("forbidden", self.ada.token, *claim)
            self.does(self.bob.token, *claim)

    def test_nobody_inherits_a_room_whose_type_was_deleted(self) -> None:
        room = self.typed_room()
        self.does(self.owner.token, f"DELETE rooms/{room}/members/me")
        self.does(self.key, f"DELETE room-types/{self.kind}")
        wait_for(lambda: "can" not in self.does(self.ada.token, f"GET rooms/{room}"))
        self.refused("forbidden", self.ada.token, f"PATCH rooms/{room}", {"claim": True})

    def test_a_ban_wipes_messages_only_with_recall_others(self) -> None:
        room = self.typed_room({"name": "guard", "can": ["ban"]},
                               {"name": "moderator", "can": ["ban", "recall_others"]})
        self.send(self.bob.token, room, "spam")
        ban = f"PUT rooms/{room}/bans/@{self.bob.name}"
        self.appoint(room, self.ada, "guard")
        self.lacks("recall_others", self.ada.token, ban, {"wipe": 3600})
        self.does(self.ada.token, ban, {})
        self.assertEqual(self.texts(self.owner.token, room), ["spam"])
        self.appoint(room, self.ada, "moderator")
        self.does(self.ada.token, ban, {"wipe": 3600})
        wait_for(lambda: not self.texts(self.owner.token, room))

    def test_only_a_role_below_member_outlasts_leaving(self) -> None:
        room = self.typed_room({"name": "guest", "can": ["leave"], "rank": 5},
                               {"name": "teacher", "can": ["leave"]})
        for user, role in ((self.ada, "guest"), (self.bob, "teacher")):
            self.appoint(room, user, role)
            self.does(user.token, f"DELETE rooms/{room}/members/me")
            self.does(user.token, f"PUT rooms/{room}/members/me")
        send = f"POST conversations/{room}/messages", {"text": "back"}
        self.lacks("write", self.ada.token, *send)
        self.does(self.bob.token, *send)
        self.does(self.ada.token, f"DELETE rooms/{room}/members/me")
        self.does(self.bob.token, f"POST rooms/{room}/members", {"members": [self.ada.name]})
        self.lacks("write", self.ada.token, *send)
        self.does(self.north, f"PATCH rooms/{room}/members/{self.ada.id}", {"role": "member"})
        self.does(self.ada.token, *send)


if __name__ == "__main__":
    unittest.main()
