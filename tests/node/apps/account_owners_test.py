#!/usr/bin/env python3
"""An account belongs to itself or to the app, and only its owner issues credentials."""
import pathlib
import unittest

from app_backend import add_key, signed
from audit_trail import JWT_SECRET, PASSWORD, Audited, ctl
from webhook_receiver import wait_for


class Owners(Audited):
    def setUp(self):
        self.start_node()
        self.ada = self.node.register("ada")
        self.restart(*self.jwt_options())  # These turn registration off.

    def logins_of_the_app(self, name):
        return ((self.key, f"POST users/@{name}/tokens", {}),
                (self.key, f"POST users/@{name}/sessions", {}),
                ("", "POST sessions", {"jwt": signed(JWT_SECRET, sub=name)}))

    def token_from(self, *request):
        made = self.does(*request)
        return f"{made['name']}~{made['token']}"

    def is_self_registered(self, name):
        """The user, the list of accounts and parleyctl must agree."""
        listed, = (x for x in self.all_of(self.key, "users", "accounts") if x["name"] == name)
        result, = {listed.get("self_registered", False),
                   self.does(self.key, f"PUT users/@{name}", {}).get("self_registered", False),
                   self.node.ctl("inspect", "user", name).get("self_registered", False)}
        return result

    def reset_password(self, name):
        file = pathlib.Path(self.folder(), "password")
        file.write_text(PASSWORD)
        return ctl(self.node, "reset-password", name, "--password-file", file)

    def test_the_app_gets_no_credentials_for_a_registered_account(self):
        for request in self.logins_of_the_app("ada"):
            self.assertIn("adopt", self.refused("name_taken", *request))
        self.assertTrue(self.is_self_registered("ada"))
        self.does(self.ada, "GET me")

    def test_nobody_registers_an_account_of_the_app(self):
        names = ["bob", "cyd", "dan"]
        for number, name in enumerate(names):
            self.does(*self.logins_of_the_app(name)[number])
        self.node.options = ()
        self.restart()
        for name in names:
            self.refused("name_taken", "", "POST users", {"name": name, "password": PASSWORD})
            self.assertFalse(self.is_self_registered(name))

    def test_a_backend_still_manages_a_registered_account(self):
        self.does(self.key, "PUT users/@ada", {"display_name": "Ada", "adopt": False})
        self.assertEqual(self.does(self.key, "GET me", Parley_As="ada")["display_name"], "Ada")
        self.assertTrue(self.is_self_registered("ada"))
        self.does(self.key, "PUT users/@ada", {"locked": True})
        self.refused("locked", "", "POST sessions", {"name": "ada", "password": PASSWORD})
        self.does(self.key, "DELETE users/@ada")

    def test_adoption_ends_the_password_and_the_devices_and_keeps_the_conversations(self):
        self.send(self.ada, "@shop", "mine")
        stream = self.stream(self.ada)
        self.does(self.key, "PUT users/@ada", {"adopt": True}, 200)
        self.assertEqual(stream.end(), "revoked")
        wait_for(lambda: self.ask(self.ada, "GET me").status == 401)
        self.restart()
        self.assertFalse(self.is_self_registered("ada"))
        self.refused("wrong_credentials", self.ada, "GET me")
        self.refused("wrong_credentials", "", "POST sessions",
                     {"name": "ada", "password": PASSWORD})
        for request in self.logins_of_the_app("ada"):
            self.assertEqual(self.texts(self.token_from(*request), "@shop"), ["mine"])

    def test_a_repeated_adoption_logs_nobody_out(self):
        self.does(self.key, "PUT users/@ada", {"adopt": True})
        phone = self.device_of(self.key, "@ada")
        self.does(self.key, "PUT users/@ada", {"adopt": True})
        self.stream(phone.token)

    def test_adoption_needs_the_scope_users(self):
        for token in self.ada, self.user().token, add_key(self.node, "act", "rooms", "read"):
            self.refused("forbidden", token, "PUT users/@ada", {"adopt": True})
        self.assertTrue(self.is_self_registered("ada"))
        self.does(add_key(self.node, "users"), "PUT users/@ada", {"adopt": True})

    def test_users_close_only_their_own_accounts_unless_a_profile_allows_it(self):
        self.does(self.key, "PUT rights-profiles/free", {"allow": ["close_account"]})
        for number in range(3):
            request = self.logins_of_the_app(f"bob{number}")[number]
            token = self.token_from(*request)
            self.assertNotIn("close_account", self.does(token, "GET me")["can"])
            self.lacks("close_account", token, "DELETE me")
            self.does(self.key, f"PUT users/@bob{number}", {"rights": "free"})
            token = self.token_from(*request)
            wait_for(lambda x=token: "close_account" in self.does(x, "GET me")["can"])
            self.does(token, "DELETE me")
        self.assertIn("close_account", self.does(self.ada, "GET me")["can"])
        self.does(self.ada, "DELETE me")

    def test_an_operator_gives_no_password_to_a_user_of_an_id_or_a_jwt(self):
        self.does("", "POST sessions", {"jwt": signed(JWT_SECRET, sub="bob")})
        for name in "bob", self.user().name:
            done = self.reset_password(name)
            self.assertEqual(done.returncode, 1)
            self.assertIn("belongs to the app", done.stderr)
            self.assertFalse(self.is_self_registered(name))

    def test_a_password_from_an_operator_makes_another_account_its_own(self):
        self.does(self.key, "PUT users/@cyd", {})
        self.assertEqual(self.reset_password("cyd").returncode, 0)
        self.does("", "POST sessions", {"name": "cyd", "password": PASSWORD})
        self.refused("name_taken", self.key, "POST users/@cyd/tokens", {})


if __name__ == "__main__":
    unittest.main()
