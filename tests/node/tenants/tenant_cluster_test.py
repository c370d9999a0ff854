#!/usr/bin/env python3
"""What a backend sets at one node holds at the others."""
import unittest

from app_backend import ClusterApp
from tenant_backend import ALL_SCOPES, Key, Tenants
from webhook_receiver import wait_for


class ThreeNodes(Tenants, ClusterApp):
    def test_types_words_suspensions_and_deletions_hold_at_all_nodes(self) -> None:
        first, *others = self.nodes
        self.node, self.key = first, Key(self.add_key("vendor", *ALL_SCOPES))
        north, south = self.tenant(), self.tenant()
        kind = self.room_type(member=["write", "react"])
        ada, eve = self.user_in(north), self.user_in(south)
        # So many rooms have their leaders at all nodes.
        rooms = [wait_for(lambda x=x: self.ask(north, f"PUT rooms/key:{x}", {
            "title": "t", "type": kind, "members": [ada.id]}).json.get("room")) for x in range(12)]
        kept = self.room_in(south, eve)
        self.send(eve.token, kept, "darn")
        for room in rooms:
            self.send(ada.token, room, "darn")

        self.set_type(kind, member=["write"])
        self.set_words(north, "refuse", "darn")
        for self.node in others:
            for room in rooms:
                wait_for(lambda x=room: self.does(ada.token, f"GET rooms/{x}")["can"] == ["write"])
                wait_for(lambda x=room: self.ask(ada.token, f"POST conversations/{x}/messages",
                                                 {"text": "darn"}).json.get("code") == "refused")

        phone = self.stream(ada.token)
        self.node = first
        self.does(self.key, f"PUT tenants/{north.tenant}", {"suspended": True})
        phone.end()
        for self.node in self.nodes:
            wait_for(lambda: self.ask(ada.token, "GET me").json.get("code") == "locked")

        self.node = first
        self.does(self.key, f"DELETE tenants/{north.tenant}")
        self.kill(first)
        for self.node in others:
            self.wait_until_deleted(north.tenant)
            for room in rooms:
                self.refused("unknown_conversation", north, f"GET rooms/{room}")
            self.refused("unknown_user", north, f"GET users/{ada.id}")
            self.assertEqual(self.texts(eve.token, kept), ["darn"])


if __name__ == "__main__":
    unittest.main()
