"""Webhooks of a real node, with receivers on loopback."""

import json
import os
import re
import shutil
import signal
import subprocess
import tempfile
import unittest
from typing import Any

from api_document import EVENT_TYPES
from http_node import BIN, Cluster, Node
from webhook_receiver import Receiver, self_signed, wait_for


class Town(unittest.TestCase):
    options: tuple[str, ...] = ()

    def setUp(self) -> None:
        self.node = self.enterContext(Node(*self.options))
        self.ada = self.node.account("ada")
        self.bob = self.node.account("bob")

    def hook(self, *words: str) -> Receiver:
        receiver = self.enterContext(Receiver())
        receiver.secret = self.node.ctl("webhook", "add", receiver.url, *words)["secret"]
        return receiver

    def does(self, token: str, method: str, path: str, body: Any = None, **fields: str) -> Any:
        said = self.node.insist(method, f"/v1/{path}", body, token, **fields)
        self.assertLess(said.status, 300, said.bytes)
        return said.json if said.bytes else None

    def send(self, text: str, to: str = "@bob", token: str = "", **fields: str) -> Any:
        return self.does(token or self.ada, "POST", f"conversations/{to}/messages", {"text": text},
                         **fields)

    def key(self, name: str, *scopes: str) -> str:
        words = [x for scope in scopes for x in ("--scope", scope)]
        return self.node.ctl("key", "add", "shop", name, *words)["key"]


class Events(Town):
    def test_a_room_is_told_in_its_order_with_what_only_admins_learn(self) -> None:
        got = self.hook("--events", "message.*,reaction.*,room.*,member.*")
        eve = self.node.account("eve")
        room = self.does(self.ada, "POST", "rooms", {
            "title": "club", "members": ["bob"], "access": "by_request"})["room"]
        at = f"conversations/{room}/messages/{self.send('first', room)['seq']}"
        self.does(self.ada, "PATCH", at, {"text": "second"})
        self.does(self.bob, "PUT", f"{at}/reactions?reaction=yes")
        self.does(eve, "PUT", f"rooms/{room}/members/me")
        self.does(self.ada, "PUT", f"rooms/{room}/requests/@eve")
        self.does(self.ada, "PATCH", f"rooms/{room}", {"title": "hall"})
        self.does(self.ada, "PUT", f"rooms/{room}/bans/@eve")
        self.does(self.bob, "DELETE", f"rooms/{room}/members/me")
        got.next_of_type("member.left")
        self.does(self.ada, "DELETE", at)
        self.does(self.ada, "DELETE", f"rooms/{room}")
        got.next_of_type("room.dissolved")
        self.assertEqual([x["type"] for x in got.events], [
            "room.created", "message.created", "message.edited", "reaction.added", "member.asked",
            "member.added", "room.changed", "member.banned", "member.removed", "member.left",
            "message.recalled", "room.dissolved"])
        self.assertEqual(len({x["id"] for x in got.events}), len(got.events))

    def test_a_message_is_the_json_of_history(self) -> None:
        got = self.hook("--events", "message.created")
        sent = self.send('a "quote", \\ \n \t \x01 and 雪 ' * 3)
        stored = self.does(self.bob, "GET", "conversations/@ada/messages")["messages"][0]
        self.assertEqual(got.next_of_type("message.created"),
                         {**stored, "conversation_kind": "direct", "to": "bob"})
        self.assertEqual(got.events[0]["id"], f"{sent['conversation']}/{sent['seq']}")
        self.assertRegex(got.bodies[0]["timestamp"], r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{6}Z$")

    def test_after_a_restore_no_new_event_has_the_id_of_an_old_one(self) -> None:
        got = self.hook("--events", "message.created")
        backups, data = (f"{self.node.place.name}/{x}" for x in ("backups", "data"))
        self.send("one")
        self.node.ctl("backup", "create", backups)
        self.send("two")
        got.texts_up_to("two")
        self.node.kill()
        shutil.rmtree(data)
        subprocess.run([os.path.join(BIN, "parleyctl"), "backup", "restore", backups, data],
                       check=True, capture_output=True)
        self.node.start()
        self.assertEqual(self.send("three")["seq"], 2)
        got.texts_up_to("three")
        named = {(x["id"], x["data"]["text"]) for x in got.events}
        self.assertEqual((len(named), len(dict(named))), (3, 3))

    def test_what_a_block_keeps_back_is_marked(self) -> None:
        got = self.hook()
        self.node.ctl("webhook", "off", "1")
        self.send("before")
        self.does(self.bob, "POST", "contacts/@ada/block")
        self.send("during")
        self.does(self.bob, "POST", "contacts/@ada/unblock")
        self.send("after")
        self.node.ctl("webhook", "on", "1")
        got.texts_up_to("after")
        self.assertEqual([(x["text"], x.get("held")) for x in got.of_type("message.created")],
                         [("before", None), ("during", True), ("after", None)])

    def test_what_happens_to_a_person_is_told_in_its_order(self) -> None:
        got = self.hook("--user", "eve", "--events", "user.*,device.*,contact.*")
        self.node.ask("POST", "/v1/users", {"name": "eve", "password": "correct horse"})
        eve = "eve~" + self.node.ask("POST", "/v1/sessions", {
            "name": "eve", "password": "correct horse", "kind": "mobile"}).json["token"]
        self.does(self.ada, "POST", "contacts/@eve/request")
        self.does(eve, "POST", "contacts/@ada/accept")
        self.does(self.ada, "POST", "conversations/@eve/messages",
                  {"text": "there?", "mentions": ["eve"]})
        away = got.next_of_type("user.away")
        fields = ("user", "sender", "unread", "mentioned", "device_kinds")
        self.assertEqual([away[x] for x in fields], ["eve", "ada", 1, True, ["mobile"]])
        self.node.ctl("lock", "eve")
        self.node.ctl("unlock", "eve")
        self.does(eve, "DELETE", "me")
        self.assertEqual(got.next_of_type("user.deleted"), {"user": "eve"})
        self.assertEqual([x["type"] for x in got.events], [
            "user.registered", "device.added", "contact.accepted", "user.away", "user.locked",
            "user.unlocked", "device.revoked", "user.deleted"])

    def test_events_that_wait_lose_the_name_of_a_deleted_account(self) -> None:
        got = self.hook("--events", "user.*,device.*,contact.*")
        self.node.ctl("webhook", "off", "1")
        self.node.ask("POST", "/v1/users", {"name": "mallory", "password": "correct horse"})
        gone = "mallory~" + self.node.ask("POST", "/v1/sessions", {
            "name": "mallory", "password": "correct horse", "label": "of mallory"}).json["token"]
        self.does(gone, "POST", "contacts/@ada/request")
        self.does(self.ada, "POST", "contacts/@mallory/accept")
        self.send("hi", "@ada", gone)
        room = self.does(gone, "POST", "rooms", {"title": "by mallory", "members": ["bob"]})["room"]
        self.send("hi", room, gone)
        self.does(gone, "DELETE", "me")
        wait_for(lambda: self.node.operate("GET", "erasures").json["state"] == "hidden")
        self.node.ctl("webhook", "on", "1")
        wait_for(lambda: len(got.events) == 7)
        self.assertCountEqual([x["type"] for x in got.events if "mallory" in json.dumps(x)],
                              ["device.revoked", "user.deleted"])
        self.assertEqual([x["label"] for x in got.of_type("device.revoked")], [""])
        self.assertCountEqual([(x["user"], x["sender"]) for x in got.of_type("user.away")],
                              [("ada", "(deleted)"), ("bob", "(deleted)")])

    def test_filters_let_through_what_they_name(self) -> None:
        room = self.does(self.ada, "POST", "rooms", {"title": "club"})["room"]
        in_room = self.hook("--room", room, "--events", "message.created")
        of_bob = self.hook("--user", "bob", "--events", "message.created")
        of_kind = self.hook("--kind", "order", "--events", "message.created")
        bare = self.hook("--no-content", "--events", "message.created")
        self.send("to myself", "@ada")
        self.send("without bob", room)
        self.does(self.ada, "POST", f"rooms/{room}/members", {"members": ["bob"]})
        self.does(self.ada, "POST", f"conversations/{room}/messages",
                  {"kind": "order", "body": "00"})
        self.send("with bob", room)
        self.assertEqual(in_room.texts_up_to("with bob"), ["without bob", None, "with bob"])
        self.assertEqual(of_bob.texts_up_to("with bob"), [None, "with bob"])
        self.assertEqual(of_kind.next_of_type("message.created")["body"], "00")
        wait_for(lambda: len(bare.events) == 4)
        self.assertNotRegex(json.dumps(bare.events), '"text"|"body"')
        self.assertEqual(len(of_kind.events), 1)

    def test_a_service_gets_the_replies_to_its_messages(self) -> None:
        key = self.key("orders", "send")
        got = self.hook("--user", "shop", "--own-key", "shop/orders", "--events", "message.*")
        self.send("paid", "@ada", key)
        self.send("not for the shop")
        self.send("thank you", "@shop")
        self.assertEqual(got.texts_up_to("thank you"), ["thank you"])


class EveryType(Town):
    """The receivers check each request against the OpenAPI document."""

    def test_every_type_of_event_comes_with_and_without_content(self) -> None:
        receivers = [self.hook(), self.hook("--no-content")]
        self.hook("--before-send", "--fail", "closed", "--within", "5000").answer = forbid_links
        for number in ("1", "2"):
            self.node.ctl("webhook", "test", number)
        self.change_a_room()
        self.change_an_account()
        self.fire_timers(receivers)
        self.moderate_and_delete_a_tenant()
        for got in receivers:
            got.next_of_type("room.dissolved")
        self.lose_a_message()
        for got in receivers:
            for kind in sorted(set(EVENT_TYPES) - {"deployment.restored", "poll.voted"}):
                with self.subTest(kind):
                    got.next_of_type(kind)

    def test_votes_reach_only_the_webhooks_that_name_them(self) -> None:
        everything = self.hook()
        named, bare = (self.hook("--events", "poll.voted", *x) for x in ([], ["--no-content"]))
        sent = self.does(self.ada, "POST", "conversations/@bob/messages",
                         {"text": "lunch?", "poll": {"options": ["yes", "no"]}})
        for options in [1], [1], []:
            self.does(self.bob, "PUT",
                      f"conversations/{sent['conversation']}/messages/{sent['seq']}/vote",
                      {"options": options})
        wait_for(lambda: len(named.of_type("poll.voted")) >= 2)
        self.assertEqual([(x["user"], x["seq"], x["options"]) for x in named.of_type("poll.voted")],
                         [("bob", sent["seq"], [1]), ("bob", sent["seq"], [])])
        self.assertNotIn("options", bare.next_of_type("poll.voted"))
        self.send("last", "@bob")
        everything.texts_up_to("last")
        self.assertEqual(everything.of_type("poll.voted"), [])

    def change_a_room(self) -> None:
        eve, kit, zoe = map(self.node.account, ("eve", "kit", "zoe"))
        room = self.does(self.ada, "POST", "rooms", {"title": "club", "access": "open"})["room"]
        here = f"rooms/{room}"
        self.does(self.bob, "PUT", f"{here}/members/me")
        at = f"conversations/{room}/messages/{self.send('first', room)['seq']}"
        self.does(self.ada, "PATCH", at, {"text": "second"})
        for method in ("PUT", "DELETE"):
            self.does(self.bob, method, f"{at}/reactions?reaction=yes")
        self.does(self.bob, "PUT", f"{at}/reactions?reaction=no")
        reaction = self.does(self.ada, "GET", f"conversations/{room}/messages")["head"]
        self.does(self.ada, "DELETE", f"conversations/{room}/messages/{reaction}")
        self.does(self.ada, "POST", f"conversations/{room}/messages",
                  {"location": {"latitude": 51.5, "longitude": 0}, "mentions": ["bob"]})
        self.does(self.ada, "PATCH", here, {
            "title": "hall", "announcement": "new", "access": "by_request", "quiet": True,
            "keep": {"messages": 100}, "inviters": "admin", "slow": 1, "owner": "bob"})
        for token, method, name in ((eve, "PUT", "eve"), (kit, "DELETE", "kit")):
            self.does(token, "PUT", f"{here}/members/me")
            self.does(self.ada, method, f"{here}/requests/@{name}")
        self.does(zoe, "PATCH", "me/privacy", {"add": "nobody"})
        self.does(self.ada, "POST", f"{here}/members", {"members": ["zoe"]})
        self.does(self.ada, "PATCH", f"{here}/members/@bob", {"role": "admin"})
        self.does(self.ada, "PATCH", f"{here}/members/@eve", {"muted_until": "forever"})
        for method in ("PUT", "DELETE"):
            self.does(self.ada, method, f"{here}/bans/@eve")
        self.does(self.bob, "DELETE", f"{here}/members/me")
        self.does(self.ada, "DELETE", f"conversations/{room}/messages/"
                  f"{self.send('a mistake', room)['seq']}")
        self.does(self.ada, "DELETE", here)

    def change_an_account(self) -> None:
        account = {"name": "max", "password": "correct horse"}
        self.does("", "POST", "users", account)
        token = "max~" + self.does("", "POST", "sessions", account)["token"]
        self.does(self.ada, "POST", "contacts/@max/request")
        self.does(token, "POST", "contacts/@ada/accept")
        self.send("there?", "@max")
        for change in ("block", "unblock"):
            self.does(self.bob, "POST", f"contacts/@max/{change}")
        self.node.ctl("lock", "max")
        self.node.ctl("unlock", "max")
        self.does(token, "DELETE", "me")

    def fire_timers(self, receivers: list[Receiver]) -> None:
        sent = self.send("look", "@bob")
        chat = f"conversations/{sent['conversation']}"
        self.does(self.key("mailer", "send"), "PUT", f"{chat}/messages/{sent['seq']}/reminder",
                  {"seconds": 1})
        self.does(self.ada, "POST", f"{chat}/scheduled",
                  {"at": sent["time"], "text": "what?", "reply_to": 999})
        for got in receivers:
            got.next_of_type("timer.unread")

    def moderate_and_delete_a_tenant(self) -> None:
        key, sent = self.key("office", "moderate", "configure"), self.send("rude", "@bob")
        self.does(self.bob, "POST", "reports",
                  {"conversation": sent["conversation"], "seqs": [sent["seq"]], "reason": "abuse"})
        self.does(key, "POST", f"conversations/{sent['conversation']}/cases/{sent['seq']}/decision",
                  {"decision": "dismissed"})
        self.does(key, "PUT", "tenants/north", {})
        self.does(key, "DELETE", "tenants/north")
        wait_for(lambda: self.node.ask("GET", "/v1/tenants/north", None, key).status == 404)

    def lose_a_message(self) -> None:
        room = self.does(self.ada, "POST", "rooms", {"title": "brief"})["room"]
        for number in ("1", "2"):
            self.node.ctl("webhook", "off", number)
        self.does(self.ada, "PATCH", f"rooms/{room}", {"keep": {"messages": 1}})
        self.send("lost", room)
        kept = self.send("kept", room)["seq"]
        history = f"conversations/{room}/messages"
        wait_for(lambda: self.does(self.ada, "GET", history)["first"] == kept)
        for number in ("1", "2"):
            self.node.ctl("webhook", "on", number)


class Failures(Town):
    def test_events_outlast_a_failing_receiver_and_the_node(self) -> None:
        got = self.hook("--events", "message.*")
        got.answer = lambda _: 302
        self.send("one", Idempotency_Key="one")
        at = f"conversations/@bob/messages/{self.send('secret')['seq']}"
        self.does(self.ada, "DELETE", at)
        self.send("three")
        shown = wait_for(lambda: (x := self.node.ctl("webhook", "show", "1"))["waiting"]
                         and x["trouble"] and x)
        self.assertEqual((shown["state"], shown["trouble"]), ("failing", "status 302"))
        self.assertRegex(self.node.metrics(), r"\nparley_webhook_waiting 1\n")
        self.node.kill()
        self.node.ctl("store", "check", f"{self.node.place.name}/data")
        got.answer = lambda _: 204
        self.node.start()
        self.assertEqual(got.texts_up_to("three"), ["one", "three"])
        self.assertEqual([x["target"] for x in got.of_type("message.recalled")], [2, 2])

    def test_a_bad_event_becomes_a_dead_letter_and_can_be_sent_again(self) -> None:
        got = self.hook("--events", "message.created,user.registered")
        self.node.ctl("webhook", "off", "1")
        got.answer = lambda events: 422 if re.search("bad|eve", json.dumps(events)) else 204
        bad = [self.send(x) for x in ("one", "bad", "three")][1]
        self.node.account("eve")
        self.node.ctl("webhook", "on", "1")
        self.assertEqual(got.texts_up_to("three"), ["one", "three"])
        letters = wait_for(lambda: len(x := self.node.ctl("webhook", "failed", "1")["failed"]) == 2
                           and {y["type"]: y for y in x})
        self.assertEqual([letters["message.created"][x] for x in ("id", "status")],
                         [f"{bad['conversation']}/{bad['seq']}", 422])
        got.answer = lambda _: 204
        self.node.ctl("webhook", "resend", "1")
        self.assertEqual(got.texts_up_to("bad"), ["one", "three", "bad"])
        self.assertEqual(got.next_of_type("user.registered")["user"], "eve")
        wait_for(lambda: not self.node.ctl("webhook", "failed", "1")["failed"])

    def test_410_switches_it_off_and_a_new_secret_signs_beside_the_old(self) -> None:
        got = self.hook("--events", "message.created")
        got.answer = lambda _: 410
        self.send("one")
        wait_for(lambda: self.node.ctl("webhook", "show", "1")["state"] == "off")
        got.answer = lambda _: 200
        fresh = self.node.ctl("webhook", "secret", "1")["secret"]
        self.node.ctl("webhook", "on", "1")
        self.assertEqual(got.texts_up_to("one"), ["one"])
        self.assertEqual(got.signatures[-1], [False, True])
        got.secret = fresh
        self.assertTrue(self.node.ctl("webhook", "test", "1")["delivered"])
        self.assertEqual(got.signatures[-1], [True, False])

    def test_a_replay_sends_what_was_written_before(self) -> None:
        self.send("long ago")
        got = self.hook("--events", "message.created")
        self.send("now")
        self.assertEqual(got.texts_up_to("now"), ["now"])
        self.node.ctl("webhook", "replay", "1", "--since", "10m")
        self.assertEqual(got.texts_up_to("long ago"), ["now", "long ago", "now"])

    def test_a_listener_prints_events_and_takes_its_webhook_along(self) -> None:
        with subprocess.Popen(
                [os.path.join(BIN, "parleyctl"), "--node", self.node.admin, "--key-file",
                 f"{self.node.place.name}/data/admin.key", "webhook", "listen", "--events",
                 "message.*"], stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as ctl:
            try:
                assert ctl.stdout and ctl.stderr
                self.assertEqual(ctl.stderr.readline(), "listening as webhook 1\n")
                for text in ("one", "two"):
                    self.send(text)
                    self.assertEqual(json.loads(ctl.stdout.readline())["data"]["text"], text)
            finally:
                ctl.send_signal(signal.SIGINT)
        self.assertEqual(ctl.returncode, 0)
        self.assertEqual(self.node.ctl("webhook", "list")["webhooks"], [])


class OverHttp(Town):
    def test_operators_set_webhooks_and_hear_what_is_wrong(self) -> None:
        got = self.enterContext(Receiver())
        made = self.node.operate("POST", "webhooks", {"url": got.url, "events": ["message.*"]})
        self.assertEqual(made.status, 201)
        got.secret = made.json["secret"]
        self.assertTrue(self.node.operate("POST", "webhooks/1/test").json["delivered"])
        self.assertEqual(self.node.operate("PATCH", "webhooks/1", {"users": ["Bob"]}).json["users"],
                         ["bob"])
        self.assertNotIn("whsec", self.node.operate("GET", "webhooks").bytes.decode())
        for body, status in (({"url": got.url}, 409), ({"url": "ftp://localhost/"}, 400), ({}, 400),
                             ({"url": got.url + "2", "events": ["mesage.*"]}, 400),
                             ({"url": got.url + "2", "before_send": True}, 400),
                             ({"url": got.url + "2", "fail": "open"}, 403),
                             ({"url": got.url + "2", "colour": "red"}, 400)):
            self.assertEqual(self.node.operate("POST", "webhooks", body).status, status, body)
        unknown = self.node.operate("PATCH", "webhooks/1", {"events": ["雪" * 100]})
        self.assertRegex(unknown.json["title"], "no event 雪+$")
        self.assertEqual(self.node.operate("DELETE", "webhooks/1").status, 200)
        self.assertEqual(self.node.operate("GET", "webhooks/1").status, 404)

    def test_an_api_key_needs_the_scope_and_reaches_no_private_address(self) -> None:
        got = self.hook()
        key = self.key("hooks", "webhooks")
        sender = self.key("x", "send")
        self.assertEqual(self.node.operate("GET", "webhooks", key=sender).status, 403)
        self.assertEqual(self.node.operate("GET", "webhooks", key=key[:-2] + "zz").status, 401)
        self.assertEqual(self.node.operate("POST", "users/@ada/lock", key=key).status, 403)
        literal = {"url": got.url.replace("localhost", "127.0.0.1")}
        self.assertEqual(self.node.operate("POST", "webhooks", literal, key).status, 400)
        changed = self.node.operate("PATCH", "webhooks/1", {"url": got.url}, key).json
        self.assertEqual(changed["set_by"], "key")
        tried = self.node.operate("POST", "webhooks/1/test", key=key).json
        self.assertIn("--webhook-allow", tried["trouble"])
        self.assertEqual(got.signatures, [])


class Allowed(Town):
    def setUp(self) -> None:
        place = self.enterContext(tempfile.TemporaryDirectory())
        self.tls = self_signed(place)
        self.options = ("--webhook-allow", "127.0.0.0/8", "--webhook-allow", "::1",
                        "--webhook-ca", f"{place}/cert")
        super().setUp()

    def test_a_key_gets_all_but_its_own_messages_from_a_server_with_the_right_name(self) -> None:
        got = self.enterContext(Receiver(self.tls))
        key = self.key("bot", "webhooks", "send", "act")
        got.secret = self.node.operate("POST", "webhooks", {"url": got.url}, key).json["secret"]
        self.send("of the bot", "@ada", key)
        self.send("in her name", "@shop", key, Parley_As="ada")
        self.send("her own", "@shop")
        self.assertEqual(got.texts_up_to("her own"), ["her own"])
        self.node.operate("PATCH", "webhooks/1", {"url": got.url.replace("localhost", "127.0.0.1")})
        self.assertIn("certificate", self.node.operate("POST", "webhooks/1/test").json["trouble"])


def forbid_links(asked: Any) -> tuple[int, Any]:
    if "http" in asked.get("text", ""):
        return 200, {"allow": False, "text": "no links here"}
    return 200, {"allow": True}


class BeforeSend(Town):
    def test_all_that_others_read_is_asked_about(self) -> None:
        room = self.does(self.ada, "POST", "rooms", {"title": "club"})["room"]
        at = f"conversations/{room}/messages/{self.send('fine', room)['seq']}"
        hook = self.hook("--before-send", "--fail", "closed", "--within", "5000")
        hook.answer = forbid_links
        for method, path, field in (
                ("POST", "conversations/@bob/messages", "text"), ("PATCH", at, "text"),
                ("POST", "contacts/@bob/request", "text"), ("POST", "rooms", "title"),
                ("PATCH", f"rooms/{room}", "announcement"), ("PATCH", "me", "display_name")):
            said = self.node.ask(method, f"/v1/{path}", {field: "http://spam"}, self.ada)
            self.assertEqual((said.status, said.json["code"], said.json["title"]),
                             (403, "refused", "no links here"), path)
        self.assertEqual([x["data"]["about"] for x in hook.bodies], [
            "message", "edit", "greeting", "title", "announcement", "display_name"])
        self.assertEqual(self.does(self.bob, "GET", "conversations")["conversations"], [])
        self.send("hello")
        self.send("http://shop", token=self.key("x", "send"))
        self.assertEqual(len(hook.bodies), 7)

    def test_without_a_verdict_it_fails_as_it_was_told_to(self) -> None:
        hook = self.hook("--before-send", "--fail", "closed")
        hook.answer = lambda _: (200, {"allow": "yes"})
        said = self.node.ask("POST", "/v1/conversations/@bob/messages", {"text": "hi"}, self.ada)
        self.assertEqual((said.status, said.json["code"]), (503, "retry"))
        self.node.ctl("webhook", "change", "1", "--fail", "open")
        self.assertEqual(self.send("hi")["seq"], 1)
        self.assertRegex(self.node.metrics(),
                         r'outcome="failed_open"} 1\n.*outcome="failed_closed"} 1\n')


class InCluster(unittest.TestCase):
    def test_verdicts_and_events_outlast_each_node(self) -> None:
        nodes = self.enterContext(Cluster()).nodes
        hook, got = self.enterContext(Receiver()), self.enterContext(Receiver())
        ada = nodes[0].account("ada")
        for name in ("bob", "eve"):
            nodes[0].account(name)
        added = wait_for(lambda: (x := nodes[1].operate("POST", "webhooks", {
            "url": got.url, "events": ["message.*"]})).status == 201 and x.json)
        got.secret, got.answer = added["secret"], lambda _: 503
        hook.secret = nodes[2].ctl("webhook", "add", hook.url, "--before-send", "--fail",
                                   "closed")["secret"]

        def send(node: Node, to: str, text: str) -> tuple[int, Any]:
            said = node.insist("POST", f"/v1/conversations/{to}/messages", {"text": text}, ada,
                               Idempotency_Key=text)
            return said.status, said.json.get("seq")

        def send_all(node: Node) -> list[tuple[int, Any]]:
            return [send(node, "@bob", "hello"), send(node, "@bob", "http://spam"),
                    send(node, "@eve", "http://first")]

        hook.answer = forbid_links
        first = send_all(nodes[0])
        self.assertEqual(first, [(201, 1), (403, None), (403, None)])
        hook.answer = lambda x: (200, {"allow": not forbid_links(x)[1]["allow"]})
        for dead, asked in zip(nodes, nodes[1:] + nodes[:1]):
            dead.kill()
            self.assertEqual(send_all(asked), first)
            dead.start()
        got.answer = lambda _: 204
        nodes[0].ctl("webhook", "secret", "1")  # A change ends the pause.
        self.assertEqual(got.texts_up_to("hello"), ["hello"])


if __name__ == "__main__":
    unittest.main()
