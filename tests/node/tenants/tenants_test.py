#!/usr/bin/env python3
"""How requests get their tenant, and what backends do with tenants."""
import json
import subprocess
import tempfile
import unittest
from typing import Any

from app_backend import Stream, add_key, signed, unique
from http_node import Node
from tenant_backend import ALL_SCOPES, SEQ, Key, OneNode, Tenants
from webhook_receiver import wait_for


class Schools(OneNode):
    def setUp(self) -> None:
        self.north, self.south = self.tenant(), self.tenant()

    def test_a_pupil_cannot_enter_the_open_room_of_another_school(self) -> None:
        hall = self.room_in(self.north, access="open", history="shared")
        self.send(self.north, hall, "for our pupils")
        ours, theirs = self.user_in(self.north), self.user_in(self.south)
        for route in (f"PUT rooms/{hall}/members/me", f"GET conversations/{hall}/messages"):
            self.refused("unknown_conversation", theirs.token, route)
            self.does(ours.token, route)
        self.assertEqual(self.texts(ours.token, hall), ["for our pupils"])

    def test_the_same_id_and_key_name_another_thing_in_each_tenant(self) -> None:
        keys = (self.north, self.south, self.key)
        users = [self.does(x, "PUT users/id:7", {}, 201) for x in keys]
        rooms = [self.does(x, "PUT rooms/key:7b", {"title": "7b"}, 201) for x in keys]
        for made, name in ((users, "name"), (rooms, "room")):
            self.assertEqual(len({x[name] for x in made}), 3)
            self.assertEqual([x.get("tenant", "") for x in made], [x.tenant for x in keys])
        bound = self.bound_key(self.north.tenant)
        self.assertEqual(self.does(bound, "PUT users/id:7", {}, 200), users[0])

    def test_an_idempotency_key_is_the_tenants_own(self) -> None:
        rooms = {self.does(x, "POST rooms", {"title": "t"}, Idempotency_Key="first")["room"]
                 for x in (self.north, self.south, self.north)}
        self.assertEqual(len(rooms), 2)

    def test_users_of_a_tenant_have_no_chosen_names(self) -> None:
        self.assertGreaterEqual(self.ask(self.north, "PUT users/@chosen", {}).status, 400)
        self.assertGreaterEqual(self.ask(self.north, "POST users/@chosen/tokens", {}).status, 400)
        self.does(self.key, "PUT users/@chosen", {}, 201)

    def test_a_tenants_name_is_up_to_128_bytes_of_utf8(self) -> None:
        for name in ("École / 7 & 100%", "x" * 128):
            self.assertEqual(self.does(self.key.at(name), "PUT users/id:7", {})["tenant"], name)
        self.assertIn("128", self.refused("malformed", self.key.at("x" * 129), "GET users"))
        for field in ("", "%ff", "%f"):
            self.refused("malformed", str(self.key), "GET users", Parley_Tenant=field)

    def test_only_an_unbound_key_chooses_its_tenant(self) -> None:
        self.user_in(self.south, display_name="Southerner")
        for token in (self.bound_key(self.north.tenant), self.user_in(self.north).token,
                      self.user_in(self.key).token):
            self.refused("forbidden", token, "GET directory/people?prefix=south",
                         Parley_Tenant=self.south.tenant)

    def test_the_list_of_the_service_token_has_the_rooms_of_one_tenant(self) -> None:
        service = Key("service~" + self.node.secret("service.token"))
        north, south = (service.at(x.tenant) for x in (self.north, self.south))
        cursor = self.does(south, "GET conversations?with_cursor=true")["cursor"]
        rooms = [self.does(x, "POST rooms", {"title": "staff"})["room"] for x in (north, south)]
        for token, room in zip((north, south), rooms):
            wait_for(lambda x=token, y=room: y in self.listed(x))
        for query in ("", f"?changed_since={cursor}"):
            page = self.does(south, f"GET conversations{query}")
            self.assertEqual([x["conversation"] for x in page["conversations"]], rooms[1:])
        self.assertEqual(self.does(north, "GET conversations")["total"], 1)
        self.assertNotIn(rooms[0], self.listed(service))

    def test_a_user_acts_for_nobody(self) -> None:
        for key in (self.north, self.key):
            ada, bob = self.user_in(key), self.user_in(key)
            self.refused("forbidden", ada.token, "GET me", Parley_As=bob.name)

    def test_the_hash_of_another_tenants_picture_gives_no_avatar(self) -> None:
        theirs, ada = self.school(self.south), self.user_in(self.north)
        self.does(ada.token, "PATCH me", {"avatar": f"file:{theirs.avatar}"})
        self.refused("unknown_file", ada.token, f"GET users/@{ada.name}/avatar")

    def test_a_service_has_keys_of_one_tenant_which_configure_nothing(self) -> None:
        bound = self.bound_key(self.north.tenant, "desk")
        for words in (("desk", "b", "--tenant", self.south.tenant, "--scope", "send"),
                      ("desk", "c", "--scope", "send"),
                      ("shop", "d", "--tenant", self.north.tenant, "--scope", "send"),
                      ("desk", "e", "--tenant", self.north.tenant, "--scope", "configure"),
                      ("desk", "f", "--tenant", self.north.tenant, "--scope", "webhooks")):
            self.assertRaises(subprocess.CalledProcessError, self.node.ctl, "key", "add", *words)
        for route in ("GET tenants", "GET rights", "GET notices", "GET words/mask?type=class",
                      f"DELETE tenants/{self.north.tenant}"):
            self.refused("forbidden", bound, route)

    def test_users_of_a_tenant_find_each_other_and_its_open_rooms(self) -> None:
        ada, bob = (self.user_in(self.north, display_name=x) for x in ("Ada", "Bob Miller"))
        self.user_in(self.south, display_name="Eve Miller")
        hall = self.room_in(self.north, title="Great hall", access="open")
        self.room_in(self.north, title="Great secrets")
        people = self.does(ada.token, "GET directory/people?prefix=mil")["people"]
        self.assertEqual([x["name"] for x in people], [bob.name])
        rooms = self.does(ada.token, "GET directory/rooms?prefix=great")["rooms"]
        self.assertEqual([x["room"] for x in rooms], [hall])
        self.send(ada.token, f"@{bob.name}", "hello")
        self.assertEqual(self.texts(bob.token, f"@{ada.name}"), ["hello"])

    def test_lists_have_all_of_their_tenant_page_by_page(self) -> None:
        users = [self.user_in(self.north) for _ in range(5)]
        rooms = {self.room_in(self.north) for _ in range(4)} | {self.room_of(users[0])}
        chats = {self.does(users[0].token, f"POST conversations/@{x.name}/messages",
                           {"text": "hi"})["conversation"] for x in users[1:]}
        self.room_in(self.south, self.user_in(self.south))

        def listed(path: str, member: str, field: str) -> list[str]:
            page = self.does(self.north, f"GET {path}?limit=2")
            result = page[member]
            while "next" in page:
                page = self.does(self.north, f"GET {path}?limit=2&page={page['next']}")
                result += page[member]
            return [x[field] for x in result]
        self.assertCountEqual(listed("users", "accounts", "name"), [x.name for x in users])
        self.assertCountEqual(listed("rooms", "rooms", "room"), rooms)
        self.assertCountEqual(listed("chats", "rooms", "room"), chats)
        wait_for(lambda: {self.north.tenant, self.south.tenant}
                 <= set(listed("tenants", "tenants", "tenant")))

    def test_a_broadcast_reaches_only_its_tenant(self) -> None:
        keys = (self.north, self.south, self.key)
        users = [self.user_in(x) for x in keys]
        for key in keys:
            self.does(key, "POST broadcasts", {"text": f"to {key.tenant}"})
        for key, user in zip(keys, users):
            wait_for(lambda x=user: self.listed(x.token))
        for key, user in zip(keys, users):
            self.assertEqual(self.texts(user.token, "@shop"), [f"to {key.tenant}"])

    def test_a_suspension_shuts_out_users_and_bound_keys_until_it_ends(self) -> None:
        ada, eve = self.user_in(self.north), self.user_in(self.south)
        bound, path = self.bound_key(self.north.tenant), f"tenants/{self.north.tenant}"
        room = self.room_in(self.north, ada)
        self.send(ada.token, room, "before")
        short = self.does(self.north, f"POST users/{ada.id}/tokens", {})
        tokens = (ada.token, bound, f"{ada.name}~{short['token']}")
        shut_out = [self.stream(x, "quiet_login") for x in tokens] + [self.stream(ada.token)]
        other = self.stream(eve.token)

        self.assertEqual(self.does(self.key, f"PUT {path}", {"suspended": True})["state"],
                         "suspended")
        for stream in shut_out:
            self.assertEqual(stream.frame(lambda x: "closing" in x)["closing"]["code"], "locked")
        self.assertEqual(self.log_in(ada.token)[1]["error"]["code"], "locked")
        for token in tokens:
            wait_for(lambda x=token: self.ask(x, f"GET rooms/{room}").json.get("code") == "locked")
        self.assertIn("pong", other.ask("ping"))
        self.assertEqual(self.texts(self.north, room), ["before"])

        self.does(self.key, f"PUT {path}", {"suspended": False})
        for token in tokens:
            wait_for(lambda x=token: self.ask(x, f"GET rooms/{room}").status == 200)


class Outsiders(OneNode):
    def setUp(self) -> None:
        self.north = self.tenant()
        self.ada = self.user_in(self.north, display_name="Ada")
        self.sam = self.user_in(self.key, display_name="Sam")
        self.room = self.room_in(self.north, self.ada)
        self.route = f"POST rooms/{self.room}/outsiders"

    def add_sam(self) -> None:
        self.does(self.north, self.route, {"outsiders": [self.sam.id]})

    def test_only_an_unbound_key_that_says_so_adds_a_user_of_no_tenant(self) -> None:
        sam, eve = {"outsiders": [self.sam.name]}, self.user_in(self.tenant())
        for token in (self.bound_key(self.north.tenant), self.ada.token):
            self.refused("forbidden", token, self.route, sam)
        self.refused("unknown_user", self.north, f"POST rooms/{self.room}/members",
                     {"members": [self.sam.name]})
        self.refused("unknown_user", self.north, self.route, {"outsiders": [eve.name]})
        self.add_sam()
        self.assertEqual({x: y.get("outsider") for x, y in self.members(self.north,
                                                                        self.room).items()},
                         {self.ada.name: None, self.sam.name: True})

    def test_an_outsider_takes_part_in_the_room(self) -> None:
        phone = self.stream(self.sam.token)
        self.add_sam()
        self.send(self.ada.token, self.room, "help")
        phone.pushed("help")
        self.send_file(self.sam.token, self.room, b"a manual")
        self.assertIn(self.room, self.listed(self.sam.token))
        for user in (self.ada, self.sam):
            page = self.does(user.token, f"GET conversations/{self.room}/messages?with=people")
            self.assertLessEqual({"Ada", "Sam"}, {x["display_name"] for x in page["people"]})
            self.assertEqual(self.does(user.token, f"GET conversations/{self.room}/messages/"
                                                   f"{page['head']}/file"), b"a manual")

    def test_an_outsider_reaches_nothing_else_of_the_tenant(self) -> None:
        self.add_sam()
        hall = self.room_in(self.north, access="open")
        self.refused("unknown_conversation", self.sam.token, f"PUT rooms/{hall}/members/me")
        for one, other in ((self.sam, self.ada), (self.ada, self.sam)):
            self.refused("unknown_user", one.token, f"POST conversations/@{other.name}/messages",
                         {"text": "in private"})
        self.does(self.north, f"PATCH rooms/{self.room}/members/@{self.sam.name}",
                  {"role": "admin"})
        self.does(self.north, f"PATCH rooms/{self.room}", {"inviters": "admin"})
        self.refused("unknown_user", self.sam.token, f"POST rooms/{self.room}/members",
                     {"members": [self.user_in(self.key).name]})

    def test_the_id_that_added_an_outsider_changes_removes_and_bans_him(self) -> None:
        member, ban = (f"rooms/{self.room}/{x}/{self.sam.id}" for x in ("members", "bans"))
        self.add_sam()
        self.does(self.north, f"PATCH {member}", {"role": "admin"})
        self.assertEqual(self.members(self.north, self.room)[self.sam.name]["role"], "admin")
        self.does(self.north, f"DELETE {member}")
        self.assertEqual(list(self.members(self.north, self.room)), [self.ada.name])
        self.add_sam()
        self.does(self.north, f"PUT {ban}", {})
        self.assertEqual(list(self.members(self.north, self.room)), [self.ada.name])
        self.refused("banned", self.north, self.route, {"outsiders": [self.sam.id]})
        self.does(self.north, f"DELETE {ban}")
        self.add_sam()

    def test_an_id_that_an_outsider_shares_with_a_member_means_the_member(self) -> None:
        namesake = self.user_in(self.north, self.sam.id.removeprefix("id:"))
        self.does(self.north, f"POST rooms/{self.room}/members", {"members": [namesake.id]})
        self.add_sam()
        self.does(self.north, f"DELETE rooms/{self.room}/members/{namesake.id}")
        self.assertEqual(set(self.members(self.north, self.room)), {self.ada.name, self.sam.name})

    def test_a_roster_leaves_an_outsider_in_and_a_removed_one_stays_out(self) -> None:
        self.add_sam()
        self.does(self.north, f"PUT rooms/{self.room}",
                  {"members": [], "exact_members": True, "access": "open"})
        self.assertEqual(list(self.members(self.north, self.room)), [self.sam.name])
        self.does(self.sam.token, f"DELETE rooms/{self.room}/members/me")
        self.refused("forbidden", self.sam.token, f"PUT rooms/{self.room}/members/me")


class Events(OneNode):
    def test_each_event_names_its_tenant_and_a_webhook_can_take_one_tenant(self) -> None:
        north, south = self.tenant(), self.tenant()
        of_all = self.hook("--with", "people,room")
        of_north = self.hook("--tenant", north.tenant, "--with", "people,room")
        schools = [self.school(x) for x in (south, self.key, north)]
        for x in schools:
            self.does(x.key, f"POST conversations/{x.closed}/cases/{SEQ}/decision",
                      {"decision": "erased"})
            self.does(x.key, f"PUT users/{x.ada.id}", {"locked": True})
            self.does(x.key, f"DELETE rooms/{x.open}")
            self.does(x.key, f"DELETE users/{x.bob.id}")
        for kind in ("user.registered", "user.locked", "user.deleted", "user.blocked",
                     "device.added", "room.created", "room.dissolved", "member.banned",
                     "member.asked", "message.edited", "message.recalled", "report.created",
                     "report.decided"):
            with self.subTest(kind):
                of_north.next_of_type(kind)
                wait_for(lambda x=kind: len({y.get("tenant") for y in of_all.of_type(x)}) == 3)
        self.assertEqual({x["data"].get("tenant") for x in of_north.events}, {north.tenant})
        for x in schools:
            theirs = [y for y in of_all.events
                      if any(z in json.dumps(y) for z in (x.word, x.ada.name, x.closed))]
            self.assertEqual({y["data"].get("tenant", "") for y in theirs}, {x.key.tenant})

    def test_a_bound_key_pulls_only_feeds_of_its_tenant(self) -> None:
        north, south = self.tenant(), self.tenant()
        bound = self.bound_key(north.tenant)
        ours, of_all = (self.feed({"events": ["message.created"], **x})
                        for x in ({"tenant": north.tenant}, {}))
        for key in (south, north):
            self.send(key, self.room_in(key), key.tenant)
        batches = wait_for(lambda: self.does(bound, f"POST {ours}/pull", {"wait": 1})["batches"])
        self.assertEqual([(y["data"]["tenant"], y["data"]["text"])
                          for x in batches for y in x["events"]], [(north.tenant, north.tenant)])
        self.assertEqual(self.ask(bound, f"POST {of_all}/pull", {}).status, 404)

    def test_the_before_send_hook_learns_the_tenant_and_can_take_one(self) -> None:
        north, south = self.tenant(), self.tenant()
        hook = self.hook("--before-send", "--fail", "closed", "--within", "5000",
                         "--tenant", north.tenant)
        hook.answer = lambda _: (200, {"allow": True})
        for key in (south, self.key, north):
            ada = self.user_in(key)
            self.send(ada.token, self.room_in(key, ada), "hello")
        self.assertEqual({x["data"]["tenant"] for x in hook.bodies}, {north.tenant})


class Tokens(Tenants):
    secret = b"0123456789abcdef" * 2

    def setUp(self) -> None:
        file = self.enterContext(tempfile.NamedTemporaryFile(prefix="parley-jwt-"))
        file.write(self.secret)
        file.flush()
        self.node = self.enterContext(Node("--jwt-key", file.name, "--jwt-algorithm", "HS256",
                                           "--jwt-ids", "--jwt-tenant-claim", "school"))
        self.key = Key(add_key(self.node, *ALL_SCOPES))

    def login(self, **claims: Any) -> dict[str, str]:
        return {"jwt": signed(self.secret, sub="7", **claims)}

    def test_the_claim_decides_the_tenant(self) -> None:
        names = [self.does("", "POST sessions", self.login(school=x))["name"] for x in "ab"]
        self.assertEqual([self.does(self.key.at(x), "PUT users/id:7", {}, 200)["name"]
                          for x in "ab"], names)
        self.assertNotEqual(*names)
        with Stream(self.node) as stream:
            said = stream.ask("login", **self.login(school="a"), tenant="b")
            self.assertEqual(said["session"]["name"], names[0])
        self.refused("wrong_credentials", "", "POST sessions",
                     {**self.login(school="a"), "name": names[1]})

    def test_a_token_without_a_tenants_name_is_refused(self) -> None:
        for claims in ({}, *({"school": x} for x in ("", 7, ["a"], None, "x" * 129))):
            self.assertIn("tenant", self.refused("wrong_credentials", "", "POST sessions",
                                                 self.login(**claims)))

    def test_a_token_with_200_groups_logs_in(self) -> None:
        login = self.login(school="a", groups=["0" * 36] * 200, other_claims="x" * 2000)
        self.does(login["jwt"], "POST sessions", login)  # A proxy may repeat it in the header.
        with Stream(self.node) as stream:
            self.assertIn("session", stream.ask("login", **login))
        self.refused("too_large", "", "POST sessions", self.login(school="a", more="x" * 16384))

    def test_only_its_put_creates_a_deleted_tenant_again(self) -> None:
        login = self.login(school="gone")
        self.does("", "POST sessions", login)
        wait_for(lambda: self.ask(self.key, "DELETE tenants/gone").status == 202)
        self.wait_until_deleted("gone")
        self.node.kill()
        self.node.start()
        self.refused("locked", "", "POST sessions", login)
        self.assertEqual(self.ask(self.key, "GET tenants/gone").status, 404)
        self.does(self.key, "PUT tenants/gone", {})
        wait_for(lambda: self.ask("", "POST sessions", login).status < 300)

    def test_a_token_creates_no_user_in_a_suspended_tenant(self) -> None:
        school = self.key.at(unique("school"))
        self.does(self.key, f"PUT tenants/{school.tenant}", {"suspended": True})
        self.refused("locked", "", "POST sessions", self.login(school=school.tenant))
        self.assertEqual(self.does(school, "GET users")["accounts"], [])


if __name__ == "__main__":
    unittest.main()
