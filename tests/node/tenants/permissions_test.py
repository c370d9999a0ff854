#!/usr/bin/env python3
"""Room types, profiles of rights and rosters, as backends set them and users meet them."""
import re
import unittest
import uuid
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from app_backend import Stream, User, unique
from tenant_backend import OneNode
from webhook_receiver import wait_for

TEXT = {"text": "hello"}
USUAL_RIGHTS = {"begin_chats", "create_rooms", "join_rooms", "invite", "search_people",
                "change_profile", "block", "close_account"}


class Classes(OneNode):
    def setUp(self) -> None:
        self.north = self.tenant()
        self.teacher, self.pupil = self.user_in(self.north), self.user_in(self.north)

    def roster(self, room: str, *members: User | dict[str, str], **settings: Any) -> Any:
        entries = [{"user": x.id} if isinstance(x, User) else x for x in members]
        return self.does(self.north, f"PUT rooms/{room}",
                         {"title": "7b", "members": entries, "exact_members": True, **settings})

    def class_of(self, kind: str) -> str:
        return self.roster(f"key:{unique('class')}", self.pupil,
                           {"user": self.teacher.id, "app_role": "teacher"}, type=kind)["room"]

    def can(self, user: User, room: str) -> set[str]:
        return set(self.does(user.token, f"GET rooms/{room}").get("can", []))

    def assert_told(self, phone: Stream, **push: Any) -> None:
        phone.frame(lambda x: push.items() <= x.get("can", {}).items())
        phone.frames.clear()


class RoomTypes(Classes):
    def test_the_manual_lists_each_permission_with_the_role_that_usually_has_it(self) -> None:
        page = Path(__file__).parents[3] / "docs/build/permissions.md"
        rows = re.findall(r"^\| `(\w+)` \|.*\| (member|admin|owner) \|$", page.read_text(), re.M)
        room = self.roster(f"key:{unique('class')}", self.pupil, type=self.room_type())["room"]
        self.does(self.north, f"PATCH rooms/{room}", {"inviters": "member"})  # As if not managed.
        so_far: set[str] = set()
        for role in ("member", "admin"):
            so_far |= {name for name, usually in rows if usually == role}
            self.does(self.north, f"PATCH rooms/{room}/members/{self.pupil.id}", {"role": role})
            self.assertEqual(self.can(self.pupil, room), so_far, role)
        own = self.does(self.teacher.token, "POST rooms", {"title": "staff"})["room"]
        self.assertEqual(self.can(self.teacher, own), {name for name, _ in rows})

    def test_a_pupil_cannot_leave_the_announcements(self) -> None:
        room = self.class_of(self.room_type(member=["react"], teacher=["write"]))
        self.lacks("leave", self.pupil.token, f"DELETE rooms/{room}/members/me")
        self.lacks("write", self.pupil.token, f"POST conversations/{room}/messages", TEXT)
        self.assertIn(room, self.listed(self.pupil.token))
        self.does(self.north, f"DELETE rooms/{room}/members/{self.pupil.id}")

    def test_a_teacher_announces_and_cannot_ban(self) -> None:
        room = self.class_of(self.room_type(member=[], teacher=["write", "announce"]))
        self.send(self.teacher.token, room, "no school tomorrow")
        self.does(self.teacher.token, f"PATCH rooms/{room}", {"announcement": "trip on Friday"})
        self.lacks("ban", self.teacher.token, f"PUT rooms/{room}/bans/@{self.pupil.name}", {})
        self.lacks("remove", self.teacher.token, f"DELETE rooms/{room}/members/@{self.pupil.name}")
        self.assertEqual(self.can(self.teacher, room), {"write", "announce"})
        self.assertEqual(self.texts(self.pupil.token, room), ["no school tomorrow"])
        self.assertEqual(self.does(self.pupil.token, f"GET rooms/{room}")["announcement"],
                         "trip on Friday")

    def test_a_changed_type_holds_in_its_rooms_and_devices_are_told(self) -> None:
        kind = self.room_type(member=["write"], teacher=[])
        room, phone = self.class_of(kind), self.stream(self.pupil.token)
        self.assertIn("sent", phone.ask("send", to=room, **TEXT))
        self.set_type(kind, member=["react"])
        self.assert_told(phone, stale=True)
        wait_for(lambda: self.can(self.pupil, room) == {"react"})
        self.assertIn("'write'", phone.ask("send", to=room, **TEXT)["error"]["text"])
        self.assertEqual(self.can(self.teacher, room), {"react"})  # The role is gone.
        self.does(self.key, f"DELETE room-types/{kind}")
        wait_for(lambda: not self.can(self.pupil, room))

    def test_a_device_is_told_what_a_role_a_mute_and_a_setting_change(self) -> None:
        room = self.class_of(self.room_type(member=["write", "leave"], teacher=["pin"]))
        phone, member = self.stream(self.pupil.token), f"rooms/{room}/members/{self.pupil.id}"
        for path, body, can in ((member, {"app_role": "teacher"}, ["pin"]),
                                (member, {"role": "member"}, ["write", "leave"]),
                                (member, {"muted_until": "forever"}, ["leave"]),
                                (member, {"muted_until": 0}, ["write", "leave"]),
                                (f"rooms/{room}", {"quiet": True}, ["leave"]),
                                (f"rooms/{room}", {"type": self.room_type(member=[])}, [])):
            self.does(self.north, f"PATCH {path}", body)
            self.assert_told(phone, conversation=room, can=can)
            self.assertEqual(self.can(self.pupil, room), set(can))

    def test_a_backend_that_acts_for_a_member_has_the_members_role(self) -> None:
        room = self.class_of(self.room_type(member=[], teacher=["write"]))
        route = f"POST conversations/{room}/messages"
        self.refused("forbidden", self.north, route, TEXT, Parley_As=self.pupil.id)
        self.does(self.north, route, TEXT, Parley_As=self.teacher.id)

    def test_hidden_members_and_their_events_show_only_to_the_backend(self) -> None:
        hook = self.hook("--events", "member.*")
        room = self.class_of(self.room_type(True, member=["write", "leave"], teacher=[]))
        phone, late = self.stream(self.pupil.token), self.user_in(self.north)
        self.does(self.north, f"POST rooms/{room}/members", {"members": [late.id]})
        self.does(self.north, f"PATCH rooms/{room}/members/{late.id}", {"role": "admin"})
        self.does(late.token, f"DELETE rooms/{room}/members/me")
        seq = self.send(self.north, room, "last")
        phone.pushed("last")
        self.assertNotIn(late.name, str([phone.frames, self.history(self.pupil.token, room)]))
        self.lacks("see_members", self.pupil.token, f"GET rooms/{room}/members")
        self.lacks("see_members", self.pupil.token,
                   f"GET conversations/{room}/messages/{seq}/readers")
        self.assertIn("'see_members'", str(phone.ask("key_log", conversation=room)))
        for kind in ("member.added", "member.role", "member.left"):
            wait_for(lambda x=kind: late.name in str(hook.of_type(x)))

    def test_only_backends_give_types_and_wrong_ones_are_explained(self) -> None:
        kind, own = self.room_type(teacher=[]), self.room_of(self.teacher)
        self.refused("forbidden", self.teacher.token, "POST rooms", {"title": "t", "type": kind})
        self.refused("forbidden", self.teacher.token, f"PATCH rooms/{own}", {"type": kind})
        room = self.class_of(kind)
        for word, route, body in (
                ("fly", "PUT room-types/a", {"roles": [{"name": "a", "can": ["fly"]}]}),
                ("twice", "PUT room-types/a", {"roles": [{"name": "a", "can": []}] * 2}),
                ("rank", "PUT room-types/a", {"roles": [{"name": "a", "can": [], "rank": 100}]}),
                ("fly", "PUT rights-profiles/a", {"deny": ["fly"]}),
                ("nothing", f"PATCH rooms/{room}", {"type": "nothing"}),
                ("janitor", f"PATCH rooms/{room}/members/{self.pupil.id}", {"app_role": "janitor"}),
                ("nothing", f"PUT users/{self.pupil.id}", {"rights": "nothing"})):
            said = self.ask(self.north, route, body)
            self.assertIn(said.status, range(400, 500), route)
            self.assertIn(word, said.json["title"])


class Profiles(Classes):
    def rights(self, user: User) -> set[str]:
        return set(self.does(user.token, "GET me").get("can", []))

    def give(self, user: User, **profile: list[str]) -> str:
        name = unique("profile")
        self.does(self.key, f"PUT rights-profiles/{name}", profile)
        self.does(self.north, f"PUT users/{user.id}", {"rights": name})
        return name

    def test_a_pupil_cannot_close_the_account_unless_that_is_granted(self) -> None:
        for user in self.user_in(self.key), self.pupil:
            self.assertEqual(self.rights(user), USUAL_RIGHTS - {"close_account"})
        self.lacks("close_account", self.pupil.token, "DELETE me")
        self.give(self.teacher, allow=["close_account"])
        wait_for(lambda: self.rights(self.teacher) == USUAL_RIGHTS)
        self.does(self.teacher.token, "DELETE me")

    def test_each_right_that_a_profile_denies_is_refused_by_its_name(self) -> None:
        hall, other = self.room_in(self.north, access="open"), self.teacher.name
        for right, route, body in (
                ("begin_chats", f"POST conversations/@{other}/messages", TEXT),
                ("begin_chats", f"POST contacts/@{other}/request", None),
                ("create_rooms", "POST rooms", {"title": "t"}),
                ("join_rooms", f"PUT rooms/{hall}/members/me", None),
                ("join_rooms", "GET directory/rooms?prefix=class", None),
                ("invite", "POST rooms", {"title": "t", "members": [other]}),
                ("search_people", "GET directory/people?prefix=ada", None),
                ("change_profile", "PATCH me", {"display_name": "Rex"}),
                ("block", f"POST contacts/@{other}/block", None)):
            with self.subTest(route):
                self.does(self.north, f"PUT users/id:{(app_id := unique('user'))}", {})
                self.give(User(f"id:{app_id}", "", ""), deny=[right])
                user = self.device_of(self.north, f"id:{app_id}")
                self.assertEqual(self.rights(user), USUAL_RIGHTS - {right, "close_account"})
                self.lacks(right, user.token, route, body)
                self.does(self.north, route, body, Parley_As=user.id)

    def test_a_user_who_may_not_begin_chats_answers(self) -> None:
        self.give(self.pupil, deny=["begin_chats"])
        self.send(self.teacher.token, f"@{self.pupil.name}", "where is your homework?")
        self.send(self.pupil.token, f"@{self.teacher.name}", "the dog ate it")

    def test_a_connected_device_gets_and_keeps_to_new_rights(self) -> None:
        phone = self.stream(self.pupil.token)
        name = self.give(self.pupil, deny=sorted(USUAL_RIGHTS - {"block"}))
        self.assert_told(phone, can=["block"])
        self.assertIn("'create_rooms'", phone.ask("create_room", title="t")["error"]["text"])
        self.does(self.key, f"PUT rights-profiles/{name}", {})
        self.assert_told(phone, stale=True)
        wait_for(lambda: "change" in phone.ask("create_room", title="t"))


class Confined(OneNode):
    options = ("--confine",)

    def test_the_default_profile_lets_confined_users_into_open_rooms(self) -> None:
        ada, hall = self.user(), self.managed_room(access="open")
        self.lacks("join_rooms", ada.token, f"PUT rooms/{hall}/members/me")
        self.does(self.key, "PUT rights-profiles/default", {"allow": ["join_rooms"]})
        wait_for(lambda: "join_rooms" in self.does(ada.token, "GET me")["can"])
        self.assertNotIn("error", self.stream(ada.token).ask("join", room=hall))


class Rosters(Classes):
    def test_a_roster_sets_settings_members_and_roles_and_a_repeat_nothing(self) -> None:
        kind, late = self.room_type(teacher=["write"]), self.user_in(self.north)
        hook = self.hook("--events", "member.*")
        room = self.roster("key:7b", self.pupil, {"user": self.teacher.id, "role": "admin"},
                           tags=["old"], data={"a": 1}, access="open")["room"]
        members = ({"user": self.teacher.id, "app_role": "teacher"}, late)
        shown = self.roster("key:7b", *members, title="8b", type=kind, data={"b": 2})
        self.assertEqual(
            [shown.get(x) for x in ("room", "title", "type", "tags", "data", "access")],
            [room, "8b", kind, ["old"], {"a": 1, "b": 2}, "open"])
        self.assertEqual({x: (y["role"], y.get("app_role"))
                          for x, y in self.members(self.north, room).items()},
                         {self.teacher.name: ("member", "teacher"), late.name: ("member", None)})
        self.assertEqual(self.listed(late.token)[room]["title"], "8b")
        self.assertIn(self.pupil.name, str(hook.next_of_type("member.removed")))
        history = self.history(self.north, room)
        self.assertEqual([x for x in history if x.get("members")], [])
        self.roster("key:7b", *members, title="8b", type=kind, data={"b": 2})
        self.assertEqual(self.history(self.north, room), history)

    def test_a_roster_leaves_a_banned_user_out_and_holds_for_the_others(self) -> None:
        late = self.user_in(self.north)
        room = self.roster("key:7b", self.pupil, self.teacher)["room"]
        self.does(self.north, f"PUT rooms/{room}/bans/{self.pupil.id}", {})
        self.roster("key:7b", {"user": self.pupil.id, "role": "admin"}, late)
        self.assertEqual(set(self.members(self.north, room)), {late.name})

    def test_a_wrong_roster_changes_nothing(self) -> None:
        room = self.roster("key:7b", self.pupil)["room"]
        before = self.history(self.north, room)
        for members in ([{"user": "id:nobody"}], [{"user": self.teacher.id}] * 2,
                        [{"user": self.teacher.id, "role": "owner"}],
                        [{"user": self.teacher.id, "app_role": "teacher"}]):
            said = self.ask(self.north, "PUT rooms/key:7b",
                            {"title": "changed", "members": members, "exact_members": True})
            self.assertIn(said.status, range(400, 500), members)
        self.assertEqual(self.history(self.north, room), before)
        self.refused("forbidden", self.pupil.token, f"PUT rooms/{room}",
                     {"members": [], "exact_members": True})

    def test_a_roster_of_1500_members_takes_one_call(self) -> None:
        backend, names = self.stream(self.north, "quiet_login"), []
        for start in range(0, 1600, 50):
            backend.frames.clear()
            names += [x["user"]["name"] for x in backend.ask_all(
                *({"put_user": {"id": str(start + x)}} for x in range(50)))]
        for chosen in (range(1500), range(100, 1600), range(3)):
            room = self.roster("key:all", *({"user": f"id:{x}"} for x in chosen))["room"]
            self.assertEqual(self.members(self.north, room).keys(), {names[x] for x in chosen})
            self.assertIn(room, self.listed(self.device_of(self.north, f"id:{chosen[-1]}").token))
        self.assertLess(len(self.history(self.north, room)), 50)


class LargeRosters(Classes):
    def test_a_roster_takes_2000_members_with_uuids_and_roles(self) -> None:
        role = "r" * 32
        members = [{"user": f"id:{uuid.uuid4()}", "app_role": role} for _ in range(2000)]
        with ThreadPoolExecutor(16) as pool:
            list(pool.map(lambda x: self.does(self.north, f"PUT users/{x['user']}", {}), members))
        kind = self.room_type(False, **{role: ["write"]})
        room = self.roster("key:all", *members, type=kind)["room"]
        self.assertEqual(self.does(self.north, f"GET rooms/{room}/members")["total"], 2000)

    def test_only_the_put_of_a_room_has_a_larger_body(self) -> None:
        for method, limit in (("PUT", 256 << 10), ("PATCH", 64 << 10)):
            said = self.ask(self.north, f"{method} rooms/key:a", Content_Length=str(limit + 1))
            self.assertEqual(said.status, 413)


if __name__ == "__main__":
    unittest.main()
