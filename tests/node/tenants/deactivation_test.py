#!/usr/bin/env python3
"""A deactivated user cannot log in, gets no notifications and has no seat, until reactivated."""
import unittest

from app_backend import add_key, signed
from audit_trail import JWT_SECRET, PASSWORD, Audited, Development
from tenant_backend import Key
from transfer_tools import Transfers
from webhook_receiver import wait_for


class Activation(Audited):
    def deactivate(self, key, user):
        self.assertTrue(self.does(key, f"POST users/{user}/deactivate")["deactivated"])

    def reactivate(self, key, user):
        self.assertFalse(self.does(key, f"POST users/{user}/reactivate").get("deactivated"))

    def deactivated(self, key):
        return [x["name"] for x in self.all_of(key, "users", "accounts") if x.get("deactivated")]


class Access(Activation):
    def setUp(self):
        self.start_node("--directory")

    def short_token(self, name):
        return f"{name}~{self.does(self.key, f'POST users/@{name}/tokens', {})['token']}"

    def test_no_login_works_and_none_reactivates(self):
        token, short = self.node.account("ada"), self.short_token("ada")
        self.node.register("bob")
        self.restart(*self.jwt_options())  # These turn registration off.
        acting = self.stream(self.key, "quiet_login")
        self.assertNotIn("error", acting.ask("act_for", name="ada"))
        streams = [self.stream(token), self.stream(token, "quiet_login"), self.stream(short)]
        for _ in range(2):
            self.deactivate(self.key, "@ada")
        self.deactivate(self.key, "@bob")
        for stream in *streams, acting:
            stream.end()
        for each in token, short:  # A node remembers a token for some seconds, as with a lock.
            wait_for(lambda x=each: self.ask(x, "GET me").status != 200)

        logins = {"name": "bob", "password": PASSWORD}, {"jwt": signed(JWT_SECRET, sub="ada")}
        for _ in range(2):
            for login in logins:
                self.refused("locked", "", "POST sessions", login)
            self.refused("locked", token, "GET me")
            for login in "login", "quiet_login":
                self.assertEqual(self.log_in(token, login)[1]["error"]["code"], "locked")
            self.assertGreaterEqual(self.ask(short, "GET me").status, 400)
            self.refused("locked", self.key, "GET me", Parley_As="ada")
            for body in {}, {"locked": False}, {"display_name": "Ada"}:
                self.assertTrue(self.does(self.key, "PUT users/@ada", body)["deactivated"])
            self.node.ctl("unlock", "ada")
            self.assertCountEqual(self.deactivated(self.key), ["ada", "bob"])
            self.restart()

        for user in "@ada", "@ada", "@bob":
            self.reactivate(self.key, user)
        self.assertEqual(self.deactivated(self.key), [])
        self.does(token, "GET me")
        for login in logins:
            self.does("", "POST sessions", login)
        self.assertEqual(self.ask(short, "GET me").status, 401)
        self.does(self.short_token("ada"), "GET me")

    def test_devices_are_logged_out_with_the_deactivation_or_after_it(self):
        for is_later in False, True:
            ada = self.user()
            stream = self.stream(ada.token)
            if is_later:
                self.deactivate(self.key, ada.id)
            self.does(self.key, f"POST users/{ada.id}/deactivate", {"log_out": True})
            self.assertEqual(stream.end(), "locked" if is_later else "revoked")
            self.restart()
            self.assertIn(ada.name, self.deactivated(self.key))
            self.assertEqual(self.log_in(ada.token, "login")[1]["error"]["code"],
                             "wrong_credentials")
            self.reactivate(self.key, ada.id)
            self.refused("wrong_credentials", ada.token, "GET me")
        self.assertEqual(str(self.records()).count("log_out=true"), 2)

    def test_no_token_is_issued(self):
        ada = self.user()
        self.deactivate(self.key, ada.id)
        self.refused("locked", self.key, f"POST users/{ada.id}/tokens", {})
        said = self.ask(self.key, f"POST users/{ada.id}/sessions", {})
        self.assertEqual(self.deactivated(self.key), [ada.name])
        self.assertEqual(said.json.get("code"), "locked")

    def test_it_needs_a_person_of_the_own_tenant_and_the_scope_users(self):
        north = self.key.at("north")
        ada, reader = self.user_in(north), Key(add_key(self.node, "read", "act", "audit"))
        for verb in "deactivate", "reactivate":
            for key, user in ((north, "id:nobody"), (self.key, "@nobody"),
                              (self.bound_key("south"), f"@{ada.name}")):
                self.assertEqual(self.ask(key, f"POST users/{user}/{verb}").status, 404, user)
            self.refused("forbidden", self.key, f"POST users/@shop/{verb}")
            for token in reader.at("north"), ada.token:
                self.refused("forbidden", token, f"POST users/@{ada.name}/{verb}")
        self.assertEqual([x["name"] for x in self.all_of(north, "users", "accounts")
                          if not x.get("service")], [ada.name])
        self.deactivate(self.bound_key("north"), ada.id)
        self.reactivate(Key(add_key(self.node, "users")).at("north"), ada.id)

    def test_messages_and_memberships_stay_and_missed_messages_arrive(self):
        ada, bob = self.user(), self.user()
        room = self.managed_room(ada, bob)
        self.send(ada.token, room, "before")
        self.deactivate(self.key, ada.id)
        self.send(bob.token, room, "in the room")
        self.send(bob.token, f"@{ada.name}", "direct")
        self.assertEqual(self.texts(bob.token, room), ["before", "in the room"])
        self.assertIn(ada.name, self.members(self.key, room))
        self.restart()
        self.reactivate(self.key, ada.id)
        stream = self.stream(ada.token)
        for text in "in the room", "direct":
            stream.pushed(text)

    def test_directories_do_not_find_the_user(self):
        def found():
            return [[x["name"] for x in self.does(token, f"GET directory/people?{query}")["people"]]
                    for token, query in ((self.key, "prefix=ada&directory=staff"),
                                         (bob.token, "prefix=ada"))]

        ada, bob = self.user(display_name="Ada Byron", directory="staff"), self.user()
        cyd = self.node.account("cyd")
        self.does(self.key, "PUT users/@cyd", {"display_name": "Ada King"})
        self.does(cyd, "PATCH me/privacy", {"listed": True})
        wait_for(lambda: found() == [[ada.name], ["cyd"]])
        for user in ada.id, "@cyd":
            self.deactivate(self.key, user)
        wait_for(lambda: found() == [[], []])
        self.does(self.key, f"PUT users/{ada.id}", {"display_name": "Ada Lovelace"})
        self.assertEqual(found(), [[], []])
        for user in ada.id, "@cyd":
            self.reactivate(self.key, user)
        wait_for(lambda: found() == [[ada.name], ["cyd"]])


class Seats(Activation):
    def setUp(self):
        self.start_node()
        self.north = self.key.at("north")
        self.ada, self.bob = self.user_in(self.north), self.user_in(self.north)
        self.does(self.key, "PUT tenants/north/quotas", {"max_users": 2})
        self.restart()  # This drops all copies of the earlier quotas.

    def seats(self):
        return self.does(self.key, "GET tenants/north/usage")["users"]

    def test_the_seat_is_free_and_reactivation_needs_one(self):
        self.refused("quota_exceeded", self.north, "PUT users/id:cyd", {})
        for _ in range(2):
            self.deactivate(self.north, self.ada.id)
            self.assertEqual(self.seats(), 1)
        self.does(self.north, "PUT users/id:cyd", {})
        self.refused("quota_exceeded", self.north, f"POST users/{self.ada.id}/reactivate")
        self.refused("locked", self.ada.token, "GET me")
        self.reactivate(self.north, self.bob.id)  # He is active, and needs no further seat.
        self.deactivate(self.north, "id:cyd")
        for _ in range(2):
            self.reactivate(self.north, self.ada.id)
            self.assertEqual(self.seats(), 2)
        self.does(self.ada.token, "GET me")

    def test_deleting_a_deactivated_user_frees_no_second_seat(self):
        self.deactivate(self.north, self.ada.id)
        self.does(self.north, f"DELETE users/{self.ada.id}")
        path = f"users/{self.ada.id}"
        wait_for(lambda: self.does(self.north, f"GET {path}/deletion")["state"] == "deleted")
        self.assertEqual(self.ask(self.north, f"POST {path}/reactivate").status, 404)
        self.assertEqual(self.seats(), 1)

    def test_a_lock_is_independent_and_keeps_its_seat(self):
        self.does(self.north, f"PUT users/{self.ada.id}", {"locked": True})
        self.assertEqual((self.seats(), self.deactivated(self.north)), (2, []))
        self.deactivate(self.north, self.ada.id)
        self.assertEqual(self.seats(), 1)
        self.reactivate(self.north, self.ada.id)
        self.assertEqual(self.seats(), 2)
        self.refused("locked", self.ada.token, "GET me")
        self.assertTrue(self.does(self.north, f"PUT users/{self.ada.id}", {})["locked"])


class Notifications(Activation, Development):
    def notified(self):
        """Returns the users of all pushes, of all `user.away` events and of all notices."""
        self.advance(60)
        notices = [x["user"] for feed in range(64)
                   for x in self.does(self.key, f"GET notices?feed={feed}")["notices"]]
        return ({x["user"] for x in self.pushed()}, {x["user"] for x in self.hooked("user.away")},
                set(notices))

    def test_only_active_users_are_notified(self):
        self.begin("--notices")
        eve = self.user("eve")
        room = self.room_of(self.ada, self.bob, eve)
        for user in self.bob, eve:
            self.add_phone(user)
        self.deactivate(self.key, eve.id)
        self.send(self.ada.token, room, "hello")
        self.send(self.ada.token, f"@{eve.name}", "direct")
        self.node.ctl("doze", "user", eve.name)
        self.send(self.ada.token, self.room_of(self.ada, eve), "look", mentions=[eve.name])
        wait_for(lambda: all(self.bob.name in x for x in self.notified()))
        self.assertEqual(self.notified(), ({self.bob.name},) * 3)

        self.reactivate(self.key, eve.id)
        self.send(self.ada.token, self.room_of(self.ada, eve), "welcome back")
        wait_for(lambda: all(eve.name in x for x in self.notified()))


class Transfer(Activation, Transfers):
    def test_export_and_import_carry_it(self):
        self.new_node()
        ada, bob = self.user("ada"), self.user("bob")
        room = self.managed_room(ada, bob)
        self.send(ada.token, room, "hello")
        self.send_file(ada.token, room, b"a picture")
        self.does(ada.token, f"POST contacts/@{bob.name}/block")
        self.deactivate(self.key, ada.id)
        files = "--files", str(self.folder / "files")
        lines = self.exported(*files)
        self.assertEqual({x["user"]: x.get("deactivated", False) for x in lines
                          if x["type"] == "user"}, {ada.id: True, bob.id: False})
        self.new_node()
        for _ in range(2):
            self.imports(lines, *files)
            self.assertEqual(len(self.deactivated(self.key)), 1)
            self.assert_lines(self.exported(*files), lines)


if __name__ == "__main__":
    unittest.main()
