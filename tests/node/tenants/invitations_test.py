#!/usr/bin/env python3
"""An invitation ends with the inviter's permission."""
import unittest

from tenant_backend import OneNode
from webhook_receiver import wait_for


class Invitations(OneNode):
    def invite(self):
        self.owner, self.host, self.guest = self.user(), self.user(), self.user()
        self.at = f"rooms/{self.room_of(self.owner, self.host)}"
        self.does(self.guest.token, "PATCH me/privacy", {"add": "contacts"})
        self.invite_by(self.host)

    def invite_by(self, user):
        self.does(user.token, f"POST {self.at}/members", {"members": [self.guest.name]})
        wait_for(self.invitations)

    def invitations(self):
        return self.does(self.guest.token, "GET invitations")["invitations"]

    def assert_ended(self):
        self.assertIn(self.ask(self.guest.token, f"PUT {self.at}/members/me").status, (403, 404))
        wait_for(lambda: not self.invitations())
        self.invite_by(self.owner)
        self.does(self.guest.token, f"PUT {self.at}/members/me")

    def test_it_is_withdrawn_when_the_inviter_goes(self):
        for by_owner, route, body in ((False, "DELETE {}/members/me", None),
                                      (True, "DELETE {}/members/@{}", None),
                                      (True, "PUT {}/bans/@{}", {})):
            with self.subTest(route):
                self.invite()
                self.does((self.owner if by_owner else self.host).token,
                          route.format(self.at, self.host.name), body)
                wait_for(lambda: not self.invitations())
                self.assert_ended()

    def test_it_admits_nobody_once_the_inviter_may_not_invite(self):
        self.does(self.key, "PUT rights-profiles/alone", {"deny": ["invite"]})
        for route, body in (("PATCH {room}", {"inviters": "admin"}),
                            ("PATCH {room}/members/{user}", {"muted_until": "forever"}),
                            ("PUT users/{user}", {"locked": True}),
                            ("PUT users/{user}", {"confined": True}),
                            ("PUT users/{user}", {"rights": "alone"})):
            with self.subTest(body):
                self.invite()
                self.does(self.key if "users" in route else self.owner.token,
                          route.format(room=self.at, user=f"@{self.host.name}"), body)
                self.assert_ended()

    def test_it_stays_when_another_member_goes(self):
        self.invite()
        other = self.user()
        self.does(self.owner.token, f"POST {self.at}/members", {"members": [other.name]})
        self.does(self.owner.token, f"PUT {self.at}/bans/@{other.name}", {})
        self.does(self.guest.token, f"PUT {self.at}/members/me")

    def test_a_new_invitation_replaces_one_whose_inviter_lost_the_permission(self):
        self.invite()
        self.does(self.owner.token, f"PATCH {self.at}", {"inviters": "admin"})
        self.invite_by(self.owner)
        self.does(self.guest.token, f"PUT {self.at}/members/me")


if __name__ == "__main__":
    unittest.main()
