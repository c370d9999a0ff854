#!/usr/bin/env python3
"""After a tenant is exported and imported, each of its users sees the same and may do the same."""
import json
import pprint
import unittest
from typing import Any

from app_backend import ClusterApp, User, add_key
from move_test import LEFT_BEHIND, NUMBERS, without
from row_kinds_test import check_store
from tenant_tools import OF_ALL_TENANTS, OF_ONE_TENANT, Tenants
from transfer_tools import SCOPES, Line, Transfers, direct, member, message, room, user

CLASS = {"roles": [{"name": "teacher", "can": ["write", "pin", "see_members"], "rank": 30},
                   {"name": "member", "can": ["write", "attach"]}], "hide_member_events": True}
PUPIL = {"allow": ["close_account"], "deny": ["create_rooms"]}
POLICY: list[Line] = [
    {"type": "room_type", "room_type": "class", **CLASS},
    {"type": "rights_profile", "profile": "pupil", **PUPIL},
    {"type": "words", "action": "refuse", "room_type": "class", "lines": "exam"},
    {"type": "words", "action": "mask", "lines": "darn"}]
NORTH = ("--tenant", "north")


class Moves(Transfers, Tenants):
    def new_node(self, *options: str) -> None:
        super().new_node("--user-rate", "0", *options)
        self.key = add_key(self.node, *OF_ALL_TENANTS)

    def build_school(self) -> None:
        """Beside it, another tenant and no tenant have the same ids and keys."""
        self.does(self.key, "PUT room-types/class", CLASS)
        self.does(self.key, "PUT rights-profiles/pupil", PUPIL)
        self.put_words("", "refuse?type=class", "exam")
        self.put_words("north", "mask", "darn\nheck")
        support = self.user("7", display_name="Support")
        self.user_in("south", "7", display_name="Stranger")
        self.within("south", "PUT rooms/key:7b", {"title": "Elsewhere", "members": ["id:7"]})
        ada = self.user_in("north", "7", display_name="Ada", rights="pupil")
        tom = self.user_in("north", "8", display_name="Tom")
        self.user_in("north", "9", display_name="Uma")
        seventh = self.within("north", "PUT rooms/key:7b", {
            "title": "7b", "type": "class",
            "members": [{"user": ada.id}, {"user": tom.id, "app_role": "teacher"}]})["room"]
        self.within("north", f"POST rooms/{seventh}/outsiders", {"outsiders": [support.id]})
        self.send(ada.token, seventh, "darn printer", mentions=[support.name])
        self.send_file(support.token, seventh, b"a driver")
        self.within("north", f"POST conversations/{seventh}/messages", {"text": "Closed today"})
        self.within("north", "POST conversations/id:9/messages", {"text": "Welcome"})
        self.send(tom.token, self.room_of(tom, ada), "Chess at four")
        self.send(tom.token, f"@{ada.name}", "Well done")

    def test_the_files_of_two_services_move_with_a_run_for_each_key(self) -> None:
        self.new_node()
        ada = self.user_in("north", "7")
        made = self.within("north", "PUT rooms/key:desk", {"title": "desk", "members": [ada.id]})
        bot = add_key(self.node, *OF_ONE_TENANT, service="bot")
        contents = [b"of the bot", b"of the shop", b"of the bot again"]
        for key, content in zip((bot, self.key, bot), contents, strict=True):
            file = {"name": "a", **self.does(key, "POST files", content, Parley_Tenant="north")}
            self.does(key, f"POST conversations/{made['room']}/messages", {"file": file},
                      Parley_Tenant="north")
        lines = self.exported(*NORTH, "--files", "saved")

        words = ("--tenant", "south", "--files", "saved")
        self.assertIn("of these services: bot;", self.imports(lines, *words, status=1).stderr)
        self.imports(lines, *words, key=bot)
        route = "GET conversations/key:desk/messages"
        self.assertEqual([self.within("south", f"{route}/{x['seq']}/file")
                          for x in self.within("south", route)["messages"] if "file" in x],
                         contents)

    def seen_by(self, who: User, labels: dict[str, str]) -> dict[str, Any]:
        result = {"me": self.does(who.token, "GET me")}
        for conversation, entry in self.listed(who.token).items():
            messages = [x for x in self.history(who.token, conversation) if x["type"] == "message"]
            seen = result[messages[0]["text"]] = {"messages": messages}
            for x in messages:
                if "file" in x:
                    path = x["file"]["url"].removeprefix("/v1/")
                    seen["bytes"] = self.does(who.token, f"GET {path}")
            if entry["kind"] != "direct":
                seen["settings"] = self.does(who.token, f"GET rooms/{conversation}")
                page = self.ask(who.token, f"GET rooms/{conversation}/members").json
                seen["members"] = {
                    labels[x["name"]]: (x["role"], x.get("app_role"), x.get("outsider"))
                    for x in page.get("members", [])}
        return without(result, NUMBERS | LEFT_BEHIND)

    def view(self, tenant: str = "north") -> str:
        """Returns what all see, with labels in the place of derived names."""
        people = {x: self.user_in(tenant, x) for x in "789"} | {"support": self.user("7")}
        labels = {x.name: label for label, x in people.items()}
        text = pprint.pformat({label: self.seen_by(x, labels) for label, x in people.items()})
        for name, label in labels.items():
            text = text.replace(name, label)
        return text

    def assert_rules_hold(self, tenant: str = "north") -> None:
        ada, tom = self.user_in(tenant, "7"), self.user_in(tenant, "8")
        seventh = self.within(tenant, "GET rooms/key:7b")["room"]
        self.refused("refused", ada.token, f"POST conversations/{seventh}/messages",
                     {"text": "exam"})
        seq = self.send(ada.token, seventh, "oh heck")
        self.assertEqual(self.texts(tom.token, seventh)[-1], "oh ****")
        self.refused("forbidden", ada.token, f"PUT rooms/{seventh}/pins/{seq}")
        self.does(tom.token, f"PUT rooms/{seventh}/pins/{seq}")
        self.refused("forbidden", ada.token, "POST rooms", {"title": "mine"})

    def summary(self, *words: str, key: str | None = None) -> str:
        return self.finish(self.start("export", *words, key=key)).stderr


class OneNode(Moves):
    def setUp(self) -> None:
        super().setUp()
        self.new_node()

    def test_a_deleted_tenant_comes_back_from_its_export(self) -> None:
        self.build_school()
        before = self.view()
        self.does(self.key, "PUT tenants/north", {"suspended": True})
        lines = self.exported(*NORTH, "--files", "saved")
        self.delete_tenant("north")
        self.assertEqual(self.exported(*NORTH), lines[:3])
        self.does(self.key, "PUT tenants/north", {})
        self.assertEqual(self.imports(lines, *NORTH, "--files", "saved").stderr, "")
        self.assert_lines(self.exported(*NORTH), lines)
        self.assertEqual(self.view(), before)
        self.assert_rules_hold()
        check_store(self.node)

    def test_a_tenant_moves_to_another_deployment_and_another_name(self) -> None:
        self.build_school()
        before = self.view()
        lines = self.exported(*NORTH, "--files", "saved")
        self.assertNotRegex(json.dumps(lines), "Stranger|Elsewhere")
        self.new_node()
        words = ("--tenant", "east", "--files", "saved")
        self.assertIn("the node has no user id:7 outside of tenants",
                      self.imports(lines, *words, status=1).stderr)
        self.user("7", display_name="Support")
        self.assertEqual(self.imports(lines, *words).stderr, "")
        self.assertIn("had 4 conversations already", self.imports(lines, *words).stdout)
        self.assert_lines(self.exported("--tenant", "east"), lines)
        self.assertEqual(self.view("east"), before)
        self.assert_rules_hold("east")

    def test_a_past_member_keeps_a_role_below_member(self) -> None:
        self.does(self.key, "PUT room-types/hall",
                  {"roles": [{"name": "guest", "can": ["leave"], "rank": 5}]})
        ada = self.user_in("north", "7")
        hall = self.within("north", "PUT rooms/key:hall", {
            "title": "Hall", "type": "hall", "access": "open",
            "members": [{"user": ada.id, "app_role": "guest"}]})["room"]
        self.does(ada.token, f"DELETE rooms/{hall}/members/me")
        self.imports(self.exported(*NORTH), "--tenant", "east")
        ada, hall = self.user_in("east", "7"), self.within("east", "GET rooms/key:hall")["room"]
        self.does(ada.token, f"PUT rooms/{hall}/members/me")
        self.assertEqual(self.does(ada.token, f"GET rooms/{hall}")["can"], ["leave"])

    def test_an_export_says_what_it_leaves_out(self) -> None:
        self.assertNotIn("left out", self.summary())
        self.build_school()
        self.assertIn("left out all tenants; --tenant NAME exports one", self.summary())
        self.assertEqual([x for x in self.exported() if x["type"] in ("user", "room", "direct")],
                         [user("id:7", display_name="Support")])
        self.assertNotIn("left out", self.summary(*NORTH))
        self.assertIn("has no users, or does not exist", self.summary("--tenant", "nort"))
        plain = add_key(self.node, *SCOPES)
        self.assertRegex(self.summary(key=plain), "(?s)the scope configure.*left out any tenants")
        self.assertRegex(self.summary(*NORTH, key=plain), "of the tenant, which need the scope mod")
        self.assertIn("any word lists of room types",
                      self.summary(key=add_key(self.node, *SCOPES, "configure")))

    def test_a_bound_key_exports_and_imports_its_own_tenant(self) -> None:
        self.build_school()
        key = self.bound_key("north", *OF_ONE_TENANT)
        done = self.finish(self.start("export", key=key))
        self.assertIn("which need an unbound key with the scope configure", done.stderr)
        self.assertEqual([json.loads(x) for x in done.stdout.splitlines()],
                         self.exported(*NORTH)[3:])
        self.assertIn("do not belong to the tenant",
                      self.finish(self.start("export", "--tenant", "south", key=key), 1).stderr)
        lines = [*POLICY, user("id:1"), room("new", room_type="class"), member("id:1")]
        self.assertIn("left out the room type class: it needs an unbound key",
                      self.imports(lines, key=key).stderr)
        self.assertEqual(self.does(key, "GET rooms/key:new")["type"], "class")
        self.assertEqual(self.does(key, "GET words/mask"), b"darn")
        for wrong, cause in (([room("a"), member("outsider:id:7")], "line 2: outsider:id:7 needs"),
                             ([room("a") | {"room": "ab" * 16}], "line 1: a key that is bound")):
            self.assertIn(cause, self.imports(wrong, key=key, status=1).stderr)

    def test_an_import_changes_nothing_that_other_tenants_use(self) -> None:
        self.does(self.key, "PUT room-types/class", {})
        self.does(self.key, "PUT rights-profiles/pupil", {})
        self.put_words("", "refuse?type=class", "quiz")
        before = self.exported()
        self.assertEqual(self.imports(POLICY).stderr.splitlines(), [
            "left out the profile of rights pupil: the node has another one, which stays",
            "left out the room type class: the node has another one, which stays",
            "left out the word list mask of the tenant: it needs --tenant",
            "left out the word list refuse of the room type class: the node has another one, "
            "which stays"])
        self.assertEqual(self.exported(), before)

    def test_the_check_names_wrong_lines_and_writes_nothing(self) -> None:
        self.user("7")
        for lines, cause in (
                ([user("ada")], "have no chosen names such as ada"),
                ([user("id:1", rights="none")], "nor the node has the profile of rights none"),
                ([room("a", room_type="none")], "nor the node has the room type none"),
                ([room("a", room_type="Class")], "a name of a-z"),
                ([POLICY[0]], "line 1 defines the room type class already"),
                ([POLICY[1] | {"profile": "b", "deny": ["fly"]}], "a list of rights"),
                ([POLICY[3] | {"action": "shout"}], "refuse"),
                ([user("outsider:id:7")], "takes no user line"),
                ([user("id:1"), direct("id:1", "outsider:id:7")], "can only be in rooms")):
            with self.subTest(cause):
                self.assertIn(cause, self.imports([*POLICY[:2], *lines], *NORTH, status=1).stderr)
        self.assertIn("needs --tenant",
                      self.imports([room("a"), member("outsider:id:7")], status=1).stderr)
        self.imports(POLICY, *NORTH, "--check")
        self.assertEqual(self.exported(*NORTH), [])
        self.assertIn("1 to 128 bytes", self.imports([], "--tenant", "", status=2).stderr)


class ThreeNodes(ClusterApp, Moves):
    def test_rooms_of_all_shards_take_the_type_that_the_import_has_just_made(self) -> None:
        self.key = self.add_key("shop", *OF_ALL_TENANTS)
        lines = [*POLICY, user("id:7", rights="pupil")]
        for key in "abcdefgh":
            lines += [room(key, room_type="class"), message(1, "id:7", "hello"),
                      member("id:7", app_role="teacher")]
        self.imports(lines, *NORTH)
        self.assert_lines(self.exported(*NORTH)[2:], lines[2:])


if __name__ == "__main__":
    unittest.main()
