#!/usr/bin/env python3
"""The settings of the whole app. The setup file here is that of the manual."""
import json
import pathlib
import re
import subprocess
import tempfile
import unittest

from app_backend import ClusterApp, User, add_key, signed
from http_node import BIN, Node
from own_node import OwnNode
from tenant_backend import ALL_SCOPES, Key, Tenants
from webhook_receiver import wait_for

PAGE = pathlib.Path(__file__).resolve().parents[3] / "docs/build/settings.md"
TEAM_APP = re.search(r"```toml\n(.*?)```", PAGE.read_text(), re.S)[1]
DEFAULTS = {"registration": "local", "presence": "contacts", "search": False}
STRANGER = {"name": "mal", "password": "correct horse"}


class Settings(OwnNode):
    options = ("--user-rate", "0")

    def put(self, **settings):
        return self.does(self.key, "PUT settings", settings)

    def put_words(self, action, lines):
        self.does(self.key, f"PUT settings/words/{action}", lines.encode(),
                  Content_Type="text/plain")

    def registered(self, name):
        return User(f"@{name}", name, self.node.register(name))

    def directory_of(self, user):
        return self.does(self.key, f"PUT users/{user.id}", {}).get("directory")

    def defaults_of(self, room, key=None):
        shown = self.does(key or self.key, f"GET rooms/{room}")
        return shown.get("type"), shown.get("directory")

    def visibility_of(self, user):
        return self.stream(user.token).ask("ask_presence", names=[])["presences"]["visibility"]


class OverTheApi(Settings):
    def test_a_put_changes_the_given_settings_and_they_survive_a_crash(self):
        self.assertEqual(self.does(self.key, "GET settings"), DEFAULTS)
        wanted = {"registration": "closed", "directory": "team", "presence": "nobody",
                  "room_type": self.room_type(), "search": True}
        self.assertEqual(self.put(**wanted), wanted)
        self.put_words("refuse", "casino")
        self.restart()
        self.assertEqual(self.does(self.key, "GET settings"), wanted)
        self.refused("forbidden", "", "POST users", STRANGER)
        self.assertEqual(self.put(search=False), {**wanted, "search": False})
        self.assertEqual(self.put(**DEFAULTS, directory="", room_type=""), DEFAULTS)
        self.assertEqual(self.does(self.key, "GET settings/words/refuse"), b"casino")

    def test_only_an_unbound_key_with_configure_sets_them(self):
        for token in (self.bound_key("north"), self.user().token,
                      add_key(self.node, "moderate", "users", "rooms", service="other")):
            self.refused("forbidden", token, "PUT settings", {"registration": "closed"})
            self.refused("forbidden", token, "PUT settings/words/mask", b"darn")
        only = add_key(self.node, "configure", service="deployer")
        self.does(only, "PUT settings", {"registration": "closed"})
        self.does(only, "PUT settings/words/mask", b"darn")
        records = self.does(self.key, "GET audit-records")["records"]
        self.assertIn("registration=closed",
                      str([x for x in records if x["action"] == "put-settings"]))

    def test_closed_registration_keeps_out_only_new_strangers(self):
        early = self.registered("early")
        self.put(registration="closed")
        for name in ("mal", "early"):
            said = self.refused("forbidden", "", "POST users", {**STRANGER, "name": name})
            self.assertIn("registration", said)
        self.does("", "POST sessions", {**STRANGER, "name": "early"})
        self.send(early.token, f"@{self.user().name}", "still here")
        self.put(registration="open")
        self.registered("mal")

    def test_the_stricter_option_of_a_node_wins(self):
        self.node = self.enterContext(Node("--confine", "--search"))
        self.key = Key(add_key(self.node, *ALL_SCOPES))
        self.put(registration="open", search=False, directory="team")
        self.assertIsNone(self.directory_of(self.user()))
        self.refused("forbidden", "", "POST users", STRANGER)
        self.does(self.user().token, "POST search", {"text": "word"})

    def test_defaults_apply_only_to_later_users_and_not_to_those_who_register(self):
        early = self.user()
        self.put(directory="team", presence="everyone")
        late, own, stranger = self.user(), self.user(directory="guests"), self.registered("mal")
        self.assertEqual([self.directory_of(x) for x in (early, late, own, stranger)],
                         [None, "team", "guests", None])
        self.assertIsNone(self.directory_of(self.user(directory="")))
        self.assertIsNone(self.directory_of(self.user(confined=True)))
        self.assertEqual([self.visibility_of(x) for x in (early, late)], ["contacts", "everyone"])
        self.refused("forbidden", stranger.token, "GET directory/open-rooms")

    def test_a_user_of_a_jwt_gets_the_defaults(self):
        file = self.enterContext(tempfile.NamedTemporaryFile())
        file.write(b"s" * 32)
        file.flush()
        self.node = self.enterContext(Node("--jwt-key", file.name, "--jwt-algorithm", "HS256"))
        self.key = Key(add_key(self.node, *ALL_SCOPES))
        self.put(registration="closed", directory="team")
        self.does("", "POST sessions", {"jwt": signed(b"s" * 32, sub="ada")})
        self.assertEqual(self.directory_of(User("@ada", "ada", "")), "team")

    def test_defaults_apply_only_to_later_rooms(self):
        usual, other = self.room_type(), self.room_type()
        early = self.room_in(self.key, name="early")
        self.put(directory="team", room_type=usual)
        ada, stranger, north = self.user(), self.registered("mal"), self.tenant()
        self.does(self.key, "PUT rooms/key:early", {"title": "t", "members": []})
        listed = self.does(self.key, "PUT rooms/key:new",
                           {"title": "t", "members": [], "exact_members": True})
        for room, expected in ((early, (None, None)), (listed["room"], (usual, "team")),
                               (self.room_in(self.key), (usual, "team")),
                               (self.room_in(self.key, type=other, directory="b"), (other, "b")),
                               (self.room_of(ada), (usual, "team")),
                               (self.room_of(stranger, access="open"), (usual, None))):
            self.assertEqual(self.defaults_of(room), expected)
        self.assertEqual(self.defaults_of(self.room_in(north), north), (usual, None))

    def test_a_users_room_gets_no_default_type_that_members_cannot_leave(self):
        self.does(self.key, "PUT room-types/ticket", {"preset": "support"})
        self.put(room_type="ticket")
        ada, bob = self.user(), self.user()
        self.does(bob.token, f"DELETE rooms/{self.room_of(ada, bob)}/members/me")
        self.assertEqual(self.defaults_of(self.room_in(self.key)), ("ticket", None))

    def test_the_default_type_must_exist_and_cannot_be_deleted(self):
        self.assertIn("'nothing'",
                      self.refused("malformed", self.key, "PUT settings", {"room_type": "nothing"}))
        usual = self.room_type()
        self.put(room_type=usual)
        self.refused("conflict", self.key, f"DELETE room-types/{usual}")
        self.put(room_type="")
        self.does(self.key, f"DELETE room-types/{usual}")

    def test_the_apps_words_cover_direct_chats_rooms_names_and_tenants(self):
        for key in (self.key, self.tenant()):
            ada, bob = self.user_in(key), self.user_in(key)
            places = [f"@{bob.name}", self.room_of(ada, bob)]
            for to in places:
                self.send(ada.token, to, "casino")
            self.put_words("refuse", "casino")
            self.put_words("mask", "darn")
            for to in [*places, f"@{self.user_in(key).name}"]:
                self.refused("refused", ada.token, f"POST conversations/{to}/messages",
                             {"text": "Casino!"})
            self.refused("refused", ada.token, "PATCH me", {"display_name": "casino"})
            self.refused("refused", ada.token, "POST rooms", {"title": "casino"})
            self.put_words("refuse", "")
            for to in places:
                self.send(ada.token, to, "darn casino")
                self.assertEqual(self.texts(ada.token, to)[-1], "**** casino")
            self.put_words("mask", "")
            self.assertEqual(self.does(ada.token, "PATCH me", {"display_name": "darn"})[
                "display_name"], "darn")

    def test_a_flagged_word_in_a_direct_chat_opens_a_case(self):
        self.put_words("flag", "knife")
        self.send(self.user().token, f"@{self.user().name}", "a knife")
        self.assertEqual(len(self.all_of(self.key, "cases", "cases")), 1)


class InTheSetupFile(Settings):
    def ctl(self, *words):
        return subprocess.run(
            [f"{BIN}/parleyctl", "--json", "--node", self.node.admin, "--key-file",
             f"{self.node.place.name}/data/admin.key", *words, "--connect",
             f"127.0.0.1:{self.node.port}"], input="", capture_output=True, text=True, check=False)

    def run_apply(self, text, *words):
        file = pathlib.Path(self.node.place.name) / "setup.toml"
        file.write_text(text)
        return self.ctl("apply", file, *words)

    def apply(self, text, *words):
        done = self.run_apply(text, *words)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.report = json.loads(done.stdout)
        return [" ".join([x["action"], x["kind"], x["name"], *x["fields"]])
                for x in self.report["changes"] if x["kind"] != "key"]

    def test_the_team_app_of_the_manual_works_with_at_most_20_lines(self):
        self.assertLessEqual(len(TEAM_APP.splitlines()), 20)
        self.apply(TEAM_APP)
        self.key = Key(self.report["keys"]["app/backend"])
        ada, bob = self.user(display_name="Ada"), self.user(display_name="Bob")
        self.room_in(self.key, ada, name="general", title="General", access="open",
                     history="shared")
        self.room_in(self.key, ada, name="board", title="Board")
        self.send(ada.token, "key:general", "budget for all")
        self.send(ada.token, "key:board", "secret budget")
        self.assertEqual([x["title"] for x in self.does(bob.token, "GET directory/open-rooms")[
            "rooms"]], ["General"])
        self.assertEqual(self.texts(bob.token, "key:general"), ["budget for all"])
        self.does(bob.token, "PUT rooms/key:general/members/me")
        self.refused("unknown_conversation", bob.token, "PUT rooms/key:board/members/me")
        found = self.does(bob.token, "POST search", {"text": "budget"})["messages"]
        self.assertEqual([x["text"] for x in found], ["budget for all"])
        self.refused("forbidden", "", "POST users", STRANGER)
        self.assertEqual(self.apply(TEAM_APP), [])

    def test_a_file_without_the_table_leaves_the_settings_and_their_type(self):
        self.apply(TEAM_APP + '[settings.words]\nmask = ["darn"]\n')
        before = self.does(self.key, "GET settings")
        self.assertEqual(self.apply('keys."shop/a".scopes = ["read"]', "--check", "--prune"), [])
        self.assertEqual(self.apply(""), [])
        self.assertEqual(self.does(self.key, "GET settings"), before)
        self.assertEqual(self.does(self.key, "GET settings/words/mask"), b"darn")
        self.assertEqual(self.apply("[settings]\nsearch = true", "--prune"), [
            "change settings of the app directory room_type presence",
            "delete word list mask of the app", "delete room type channel"])
        self.refused("forbidden", "", "POST users", STRANGER)

    def test_a_wrong_setting_names_its_line_and_changes_nothing(self):
        for line, words in (('room_type = "nothing"', "[room_types.nothing]"),
                            ('registration = "no"', "closed"), ('presence = "all"', "everyone"),
                            ("serch = true", "serch"), ('words.mask = ["a, b"]', "commas")):
            done = self.run_apply(f'[settings]\ndirectory = "team"\n{line}\n')
            self.assertNotEqual(done.returncode, 0)
            self.assertIn("setup.toml:3", done.stdout + done.stderr)
            self.assertIn(words, done.stdout + done.stderr)
        self.assertEqual(self.does(self.key, "GET settings"), DEFAULTS)


class InACluster(Tenants, ClusterApp):
    def test_all_nodes_follow_the_settings_also_while_one_is_down(self):
        self.key = Key(self.add_key("vendor", *ALL_SCOPES))
        ada, others = self.user(), [self.user() for _ in range(12)]
        for other in others:
            self.send(ada.token, f"@{other.name}", "earlier words")
        self.does(self.key, "PUT settings", {"registration": "closed", "search": True})
        self.does(self.key, "PUT settings/words/mask", b"darn")
        self.kill(self.nodes[0])

        def is_masked(other):
            self.send(ada.token, f"@{other.name}", "darn")
            return self.texts(ada.token, f"@{other.name}")[-1] == "****"

        def hits():
            return self.ask(ada.token, "POST search", {"text": "earlier"}).json.get("messages", [])
        for self.node in self.nodes[1:]:
            for other in others:
                wait_for(lambda x=other: is_masked(x))
            wait_for(lambda: len(hits()) == len(others), backs_off=True)
            self.refused("forbidden", "", "POST users", {**STRANGER, "name": others[0].name[2:]})


if __name__ == "__main__":
    unittest.main()
