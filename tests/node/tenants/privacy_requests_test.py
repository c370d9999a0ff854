#!/usr/bin/env python3
"""A backend exports and erases one person."""
import json
import pathlib
import time
import unittest
import urllib.parse

from app_backend import ClusterApp, add_key
from own_node import OwnNode, files_with
from tenant_backend import ALL_SCOPES, Key, Tenants, random_word
from webhook_receiver import wait_for


def person_with(test: Tenants, key: Key, word: str):
    """Returns a user who has the word in a profile, a room, a direct chat and files."""
    ada = test.user_in(key, word, display_name=word, data={"a": word})
    bob = test.user_in(key)
    room = test.room_in(key, ada, bob)
    test.send(bob.token, room, "stays")
    for to in room, f"@{bob.name}":
        test.send(ada.token, to, word * 200)
        test.send_file(ada.token, to, (to + word).encode() * 9)
    test.does(ada.token, "POST files", b"never sent " + word.encode())
    return ada, bob, room


class Export(OwnNode):
    def pages(self, key, user):
        page = self.does(key, f"GET users/{user.id}/export")
        yield page
        while "next" in page:
            page = self.does(
                key, f"GET users/{user.id}/export?page={urllib.parse.quote(page['next'], safe='')}")
            yield page

    def test_it_has_what_the_person_wrote_and_nothing_secret(self):
        desk = self.tenant()
        ada = self.user_in(desk, "ada", display_name="Ada L.", data={"plan": "gold"})
        bob, reporter, blocker = (self.user_in(desk) for _ in range(3))
        room, left = self.room_in(desk, ada, bob, reporter), self.room_in(desk, ada, bob)
        written = [f"number {x} {'x' * 300}" for x in range(300)]
        self.stream(ada.token).ask_all(*({"send": {"to": room, "counter": str(i), "text": x}}
                                         for i, x in enumerate(written[:60], 1)))
        seqs = [self.send(ada.token, room, x) for x in written[60:]]
        self.send(ada.token, left, "before leaving")
        self.does(desk, f"DELETE rooms/{left}/members/{ada.id}")
        self.send(bob.token, room, "not about her")
        self.send(bob.token, room, "about her", mentions=[ada.name])
        self.send(bob.token, f"@{ada.name}", "to her")
        self.send_file(ada.token, f"@{bob.name}", b"her file")
        self.does(ada.token, f"POST contacts/@{bob.name}/request", {"text": "her greeting"})
        self.does(reporter.token, "POST reports",
                  {"conversation": room, "seqs": seqs[:1], "reason": "spam", "text": "a complaint"})
        self.does(ada.token, "POST reports", {"conversation": room, "reason": "spam",
                                              "text": "hers",
                                              "seqs": [self.send(bob.token, room, "rude")]})
        self.does(ada.token, "POST reports", {"user": bob.name, "reason": "spam", "text": "of Bob"})
        for seq in seqs[0], seqs[-1], self.send(bob.token, room, "also not about her"):
            self.does(desk, f"PUT conversations/{room}/messages/{seq}/annotations/mood",
                      {"data": {"of": seq}})
        unsent = b"never sent" * 20_000
        self.does(ada.token, "POST files", unsent)
        self.does(blocker.token, f"POST contacts/@{ada.name}/block")
        self.does(desk, f"PUT users/{ada.id}", {"locked": True})

        pages = []
        for page in self.pages(desk, ada):
            pages.append(page)
            if len(pages) == 3:
                self.assertIn(ada.name, wait_for(lambda: self.audited("export-user"))[0])
                self.restart()
        texts = [x["text"] for page in pages for x in page["messages"] if x.get("text")]
        self.assertCountEqual(texts, [*written, "before leaving", "about her", "to her"])
        data = [x.get("data", {}) for x in pages]
        self.assertLessEqual({"id": "ada", "display_name": "Ada L.", "locked": True}.items(),
                             data[0]["account"].items())
        self.assertEqual(data[0]["account"]["data"], {"plan": "gold"})
        files = [f"export/files/{x['sha256']}" for y in data for x in y.get("files", [])]
        self.assertCountEqual([self.does(desk, f"GET users/{ada.id}/{x}") for x in files],
                              [b"her file", unsent])
        self.refused("unknown_file", desk, f"GET users/{bob.id}/{files[0]}")
        self.assertCountEqual([x["text"] for y in data for x in y.get("reports", [])],
                              ["hers", "of Bob"])
        self.assertEqual([x for y in data for x in y.get("annotations", [])],
                         [{"conversation": room, "seq": x, "name": "mood", "data": {"of": x}}
                          for x in (seqs[0], seqs[-1])])
        self.assertEqual([x["user"] for y in data for x in y.get("contacts", [])], [bob.name])
        self.assertLess({room, left},
                        {x["conversation"]["id"] for x in data if "conversation" in x})
        self.assertEqual([x["text"] for y in data if "conversation" in y
                          for x in y["conversation"]["reports"]], ["hers"])
        for secret in blocker.name, "a complaint", ada.token.split("~")[1], "token", "password":
            self.assertNotIn(secret, json.dumps(pages))
        self.assertNotIn(reporter.name, json.dumps(data))

    def test_it_obeys_tenants_and_scopes(self):
        desk = self.tenant()
        ada = self.user_in(desk)
        file = self.does(ada.token, "POST files", b"hers")["sha256"]
        for route in (f"GET users/@{ada.name}/export", f"POST users/@{ada.name}/erasure",
                      f"GET users/@{ada.name}/export/files/{file}"):
            self.refused("unknown_user", self.tenant(), route)
            self.refused("forbidden", Key(add_key(self.node, "read")).at(desk.tenant), route)
            self.refused("forbidden", ada.token, route)
        self.refused("malformed", desk, f"GET users/{ada.id}/export?page=00")
        self.refused("not_found", desk, f"GET users/{ada.id}/erasure")

    def test_the_audit_line_is_in_its_file_before_the_answer(self):
        ada, log = self.user_in(self.key), pathlib.Path(self.node.place.name, "data", "audit.log")
        backend = self.stream(self.key, "quiet_login")
        for count in range(1, 31):
            for event, ask in (("export-user", lambda: backend.ask("export_user", name=ada.name)),
                               ("admin-kick", lambda: self.node.order(ada.name, "kick", {}))):
                began = time.monotonic()
                ask()
                if time.monotonic() - began < 1:  # An answer waits no longer for a stalled log.
                    self.assertEqual(log.read_text().count(f"event={event} "), count)


class Erasure(OwnNode):
    def result(self, key, user):
        done = wait_for(lambda: (x := self.does(key, f"GET users/{user.id}/erasure"))["state"]
                        != "pending" and x)
        return done["state"], *done.get("retained_by", [])

    def erase(self, key, user):
        self.assertEqual(self.does(key, f"POST users/{user.id}/erasure")["state"], "pending")
        return self.result(key, user)

    def test_it_survives_a_kill_and_says_when_the_bytes_are_gone(self):
        desk, word = self.tenant(), random_word()
        ada, bob, room = person_with(self, desk, word)
        self.send_file(bob.token, room, b"a shared file")
        self.send_file(ada.token, room, b"a shared file")
        self.restart()
        self.assertTrue(files_with(self.node, word))

        route = f"users/{ada.id}/erasure"
        asked = self.does(desk, f"POST {route}", status=202)
        self.assertEqual(asked["state"], "pending")
        wait_for(lambda: self.audited("erase-user"))
        self.refused("wrong_credentials", ada.token, "GET me")
        self.restart()
        done = wait_for(lambda: (x := self.does(desk, f"GET {route}"))["state"] == "erased" and x)
        self.assertEqual(files_with(self.node, word), [])
        self.assertEqual(done["requested"], asked["requested"])
        self.assertEqual(self.texts(bob.token, room)[0], "stays")
        seq, = (x["seq"] for x in self.history(bob.token, room) if "file" in x)
        self.assertEqual(self.does(bob.token, f"GET conversations/{room}/messages/{seq}/file"),
                         b"a shared file")
        self.assertEqual(self.does(self.key, f"GET tenants/{desk.tenant}/usage")["users"], 1)
        self.restart()

    def test_evidence_and_events_are_retained_until_they_are_gone_and_it_is_repeated(self):
        desk, word = self.tenant(), random_word()
        ada, bob, room = person_with(self, desk, word)
        eve = self.user_in(desk)
        self.does(desk, f"POST rooms/{room}/members", {"members": [eve.name]})
        self.send(ada.token, room, word)
        self.does(eve.token, "POST reports", {"conversation": room, "reason": "spam",
                                              "seqs": [self.send(bob.token, room, "rude")]})
        feed = self.operate("POST webhooks", {"pull": True, "events": ["user.deleted"]})["id"]
        self.assertEqual(self.erase(desk, ada), ("retained", "evidence", "events"))
        self.assertTrue(files_with(self.node, word))
        self.assertEqual(self.erase(desk, self.user_in(desk)), ("retained", "events"))

        case, = self.operate("GET reports")["cases"]
        self.operate(f"POST reports/{case['case']}/keep", {"until": 0})
        self.node.ctl("webhook", "remove", str(feed), "--yes")
        wait_for(lambda: self.erase(desk, ada) == ("erased",))
        self.assertEqual(files_with(self.node, word), [])

    def test_it_outlives_the_tenant(self):
        desk, word = self.tenant(), random_word()
        ada, bob, room = person_with(self, desk, word)
        self.does(bob.token, "POST reports", {"conversation": room, "reason": "spam",
                                              "seqs": [self.send(ada.token, room, word)]})
        self.does(desk, f"POST users/{ada.id}/erasure")
        self.does(self.key, f"DELETE tenants/{desk.tenant}")
        self.wait_until_deleted(desk.tenant)
        self.assertIn("0", self.restart())
        self.result(desk, ada)
        self.assertEqual(self.erase(desk, ada), ("erased",))
        self.assertEqual(files_with(self.node, word), [])
        self.refused("unknown_user", desk, f"GET users/{bob.id}/erasure")
        self.refused("unknown_user", self.tenant(), f"GET users/@{ada.name}/erasure")
        self.assertEqual(self.ask(self.key, f"GET tenants/{desk.tenant}").status, 404)
        self.does(self.key, f"PUT tenants/{desk.tenant}", {})
        self.user_in(desk, word)
        self.refused("not_found", desk, f"GET users/{ada.id}/erasure")


class ErasureInACluster(Tenants, ClusterApp):
    def test_it_waits_for_a_node_that_is_down(self):
        self.key = Key(self.add_key("vendor", *ALL_SCOPES))
        desk, word, away = self.tenant(), random_word(), self.nodes[2]
        ada, bob, room = person_with(self, desk, word)
        wait_for(lambda: all(files_with(x, word) for x in self.nodes))
        away.kill()
        route = f"users/{ada.id}/erasure"
        self.does(desk, f"POST {route}")
        wait_for(lambda: self.texts(bob.token, room) == ["stays"])
        wait_for(lambda: not [x for x in files_with(self.node, word) if not x.startswith("files")])
        self.assertEqual(self.does(desk, f"GET {route}")["state"], "pending")
        later = random_word()
        self.does(desk, f"POST users/{self.user_in(desk, display_name=later).id}/erasure")
        wait_for(lambda: not any(files_with(x, later) for x in self.nodes[:2]))
        away.start()
        wait_for(lambda: self.does(desk, f"GET {route}")["state"] == "erased")
        self.assertEqual([files_with(x, word) for x in self.nodes], [[], [], []])


class ErasureWithALostNode(Tenants, ClusterApp):
    size = 4

    def test_it_ends_when_the_node_is_removed(self):
        self.key = Key(self.add_key("vendor", *ALL_SCOPES))
        desk, word = self.tenant(), random_word()
        *others, lost = self.nodes
        route = f"users/{self.user_in(desk, display_name=word).id}/erasure"
        wait_for(lambda: any(files_with(x, word) for x in others))
        lost.kill()
        self.does(desk, f"POST {route}")
        wait_for(lambda: not any(files_with(x, word) for x in others))
        self.assertEqual(self.does(desk, f"GET {route}")["state"], "pending")
        self.at_leader(lambda x: x.ctl("cluster", "leave", "4", "--yes"))
        wait_for(lambda: self.does(desk, f"GET {route}")["state"] == "erased",
                 patience=300)  # Its replicas move first.
        self.assertEqual([files_with(x, word) for x in others], [[], [], []])


if __name__ == "__main__":
    unittest.main()
