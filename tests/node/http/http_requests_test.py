#!/usr/bin/env python3
"""Requests as real clients send them: each works, or its refusal says what is right."""
import datetime
import http.client
import socket
import subprocess
import tempfile
import time
import unittest
from typing import Any

from http_node import BIN, Answer, Lenient, Node, ask

TO_BOB = "/v1/conversations/@bob/messages"


class Town(unittest.TestCase):
    """One node for all tests of a class."""

    options: tuple[str, ...] = ("--search", "--user-rate", "0")
    node: Node
    ada: str

    @classmethod
    def setUpClass(cls) -> None:
        cls.node = cls.enterClassContext(Node(*cls.options))
        cls.ada = cls.node.account("ada")
        for name in ("bob", "eve"):
            cls.node.account(name)

    def ask(self, method: str, path: str, body: Any = None, **fields: str) -> Answer:
        return self.node.ask(method, path, body, self.ada, **fields)

    def done(self, method: str, path: str, body: Any = None, **fields: str) -> Any:
        said = self.ask(method, path, body, **fields)
        self.assertLess(said.status, 300, said.bytes)
        return said.json if said.bytes else None

    def room(self) -> str:
        return str(self.done("POST", "/v1/rooms",
                             {"title": "tea", "members": ["bob", "eve"]})["room"])

    def assert_refused(self, said: Answer, *words: str, status: int = 400) -> None:
        self.assertEqual(said.status, status, said.bytes)
        for word in words:
            self.assertIn(word, said.json.get("title", said.bytes.decode()))


class TimesTest(Town):
    def test_a_time_in_another_unit_is_refused_with_both_readings(self) -> None:
        room = self.room()
        for value, unit in ((1_900_000_000, "seconds"), (1_900_000_000.25, "seconds"),
                            ("1900000000000", "milliseconds"), (19 * 10**17, "nanoseconds")):
            for said in (
                    self.ask("PUT", f"/v1/rooms/{room}/bans/@eve", {"until": value}),
                    self.ask("PATCH", f"/v1/rooms/{room}/members/@bob", {"muted_until": value}),
                    self.ask("GET", f"/v1/conversations/{room}/messages?since={value}")):
                self.assert_refused(said, "in microseconds", f"2030-03-17 in {unit}")

    def test_an_operator_cannot_erase_since_1970_by_mistake(self) -> None:
        for since in (int(time.time()), 3600, "0001-01-01T00:00:00Z"):
            said = self.node.operate("POST", "erasures", {"user": "eve", "since": since})
            self.assertEqual(said.status, 400, since)
            self.assertIn(b"1970", said.bytes)

    def mute(self, until: Any) -> Answer:
        self.done("POST", TO_BOB, {"text": "hi"})
        return self.ask("PATCH", "/v1/conversations/@bob", {"muted_until": until})

    def test_the_usual_forms_of_a_time_mean_the_same(self) -> None:
        at = 4_102_444_800_250_000
        for value in (at, float(at), str(at), "2100-01-01T00:00:00.25Z",
                      "2100-01-01t00:00:00.250000999z", "2100-01-01 01:00:00.25+0100",
                      "2099-12-31T19:00:00.25-05", "2100-01-01T05:30:00.25 05:30"):
            self.assertEqual(self.mute(value).json.get("muted_until"), at, value)
        for value, meant in (("forever", "forever"), (2**63 - 1, "forever"), (0, 0)):
            self.assertEqual(self.mute(value).json["muted_until"], meant)

    def test_a_date_that_does_not_exist_or_has_no_zone_is_refused(self) -> None:
        for value in ("2100-31-01", "2100-02-29", "2100-01-01T25:00:00Z", "2100-01-01T10:61:00Z",
                      "2100-01-01T10:00:00+25:00"):
            self.assert_refused(self.mute(value), "'muted_until'", "exists", value)
        self.assert_refused(self.mute("2100-01-01T10:00:00"), "UTC or your local time")

    def test_bounds_keep_their_fractions_and_a_day_is_included(self) -> None:
        path = f"/v1/conversations/{self.room()}/messages"
        sent = [self.done("POST", path, {"text": x})["time"] for x in "abc"]
        epoch = datetime.datetime(1970, 1, 1, tzinfo=datetime.timezone.utc)
        b = (epoch + datetime.timedelta(microseconds=sent[1])).isoformat()

        def texts(query: str) -> str:
            page = self.done("GET", f"{path}?{query}")["messages"]
            return "".join(x["text"] for x in page if x["type"] == "message")
        self.assertEqual(texts(f"since={b}"), "bc")
        self.assertEqual(texts(f"until={b}"), "ab")
        self.assertIn("b", texts(f"until={b[:10]}"))


class BodiesTest(Town):
    def test_null_is_a_field_that_is_not_given(self) -> None:
        me = Lenient("/v1/me")
        self.done("POST", Lenient(TO_BOB),
                  {"text": "hi", "file": None, "body": None, "reply_to": None})
        self.done("PATCH", Lenient(f"/v1/rooms/{self.room()}"), {"title": "coffee", "slow": None})
        self.done("PATCH", me, {"display_name": "Ada", "visibility": None})
        shown = self.done("PATCH", me, {"display_name": None, "avatar": "https://a.example"})
        self.assertEqual(shown["display_name"], "Ada")

    def test_a_patch_with_one_wrong_field_changes_nothing(self) -> None:
        room = self.room()
        for wrong, status in (({"slow": "very"}, 400), ({"slow": 10**9}, 413),
                              ({"access": "ajar"}, 400), ({"colour": "red"}, 400)):
            said = self.ask("PATCH", f"/v1/rooms/{room}", {"announcement": "new", **wrong})
            self.assertEqual((said.status, said.json.get("done")), (status, []), wrong)
        self.assertEqual(self.done("GET", f"/v1/rooms/{room}/members")["announcement"], "")
        for name in ("x" * 1000, "Admin"):
            said = self.ask("PATCH", "/v1/me", {"visibility": "nobody", "display_name": name})
            self.assertEqual(said.json.get("done"), [])
        self.assertEqual(self.done("GET", "/v1/presence?names=bob")["visibility"], "contacts")

    def test_a_profile_may_be_sent_back_but_has_no_other_fields(self) -> None:
        self.done("PATCH", Lenient("/v1/me"), {**self.done("GET", "/v1/me"), "display_name": "A."})
        for field in ("displayName", "name"):
            self.assert_refused(self.ask("PATCH", "/v1/me", {"avatar": "", field: "Ada L."}),
                                f"'{field}'", "display_name")

    def test_a_whole_float_is_an_integer(self) -> None:
        seq = self.done("POST", TO_BOB, {"text": "hi"})["seq"]
        self.done("POST", TO_BOB, {"text": "yes", "reply_to": float(seq)})
        self.assert_refused(self.ask("POST", TO_BOB, {"text": "no", "reply_to": 1.5}),
                            "'reply_to'", "whole number", "1.5")

    def test_half_an_emoji_becomes_the_replacement_character(self) -> None:
        self.done("POST", TO_BOB, {"text": '\ude80 "\U0001f680\\ud83d \ud83d'})
        self.assertEqual(self.done("GET", TO_BOB)["messages"][-1]["text"],
                         '\ufffd "\U0001f680\\ud83d \ufffd')

    def test_a_refusal_names_the_field_and_the_value(self) -> None:
        self.done("POST", TO_BOB, {"text": "hi"})
        place = {"location": {"latitude": 151.2, "longitude": -33.8}}
        self.assert_refused(self.ask("POST", TO_BOB, place), "'latitude'", "151.2")
        for path, words in ((f"{TO_BOB}?before=undefined", ("'before'", "undefined")),
                            (f"{TO_BOB}?page=limit.1", ("'page'", "limit.1")),
                            (f"{TO_BOB}?since=0001-01-01T00:00:00Z", ("'since'", "1970")),
                            (f"{TO_BOB}?limit=1&limit=2", ("'limit'", "twice")),
                            ("/v1/contacts?which=all", ("'which'", "blocked", "all"))):
            self.assert_refused(self.ask("GET", path), *words)
        self.assert_refused(self.ask("PUT", f"/v1/files/{'0' * 64}", b"x"), "'size'")
        self.assert_refused(self.ask("GET", "/v1/users/bob"), "@", "not bob", status=404)

    def test_a_search_without_a_word_says_so(self) -> None:
        self.done("POST", TO_BOB, {"text": "hi"})
        self.assert_refused(self.ask("POST", "/v1/conversations/@bob/search", {"text": "?"}),
                            "no word")

    def test_a_body_that_is_no_json_is_refused_with_the_cause(self) -> None:
        for body, cause in (('{"text": "Grüße"}'.encode("latin-1"), "UTF-8"),
                            (b'{"text": "hi",}', "byte 15"), (b"[" * 17 + b"]" * 17, "16 levels"),
                            (b'{"reply_to": 1e999}', "too large")):
            self.assert_refused(self.ask("POST", TO_BOB, body, Content_Type="application/json"),
                                cause)
        said = self.ask("POST", TO_BOB, b"text=hi", Content_Type="text/plain")
        self.assertEqual((said.status, said.json["status"]), (415, 415))

    def test_a_plus_at_an_end_of_a_reaction_is_a_plus(self) -> None:
        seq = self.done("POST", TO_BOB, {"text": "hi"})["seq"]
        for reaction in ("+1", "c++", "well+done"):
            self.done("PUT", f"{TO_BOB}/{seq}/reactions?reaction={reaction}")
        shown = self.done("GET", f"{TO_BOB}?after={seq - 1}")["messages"][0]
        self.assertEqual(set(shown["reactions"]), {"+1", "c++", "well done"})


class PagesTest(Town):
    def test_the_log_and_a_search_go_on_with_page(self) -> None:
        room = self.room()
        for name in ("bob", "eve"):
            self.done("PUT", f"/v1/rooms/{room}/bans/@{name}", {})
            self.done("POST", f"/v1/conversations/{room}/messages", {"text": f"bye {name}"})
        for method, path, body in (("GET", f"/v1/rooms/{room}/log", None),
                                   ("POST", f"/v1/conversations/{room}/search", {"text": "bye"})):
            first = self.done(method, f"{path}?limit=1", body)
            second = self.done(method, f"{path}?limit=1&page={first['next']}", body)
            both = self.done(method, f"{path}?limit=2", body)
            self.assertEqual(first["messages"] + second["messages"], both["messages"])

    def test_all_accounts_and_rooms_come_in_full_pages_with_few_reads(self) -> None:
        service = f"service~{self.node.secret('service.token')}"
        names = {self.node.account(f"user{i}").split("~")[0] for i in range(30)}
        rooms = {self.done("POST", "/v1/rooms", {"title": x})["room"] for x in names}
        for name in names:  # Their rows stand between those of rooms.
            self.done("POST", f"/v1/conversations/@{name}/messages", {"text": "hi"})
        for path, rows, key, made in (("/v1/users", "accounts", "name", names),
                                      ("/v1/rooms", "rooms", "room", rooms)):
            whole = self.node.ask("GET", path, token=service).json
            self.assertNotIn("next", whole)
            self.assertLessEqual(made, {x[key] for x in whole[rows]})
            pages: list[list[str]] = []
            requests = 0
            page = ""
            while page is not None:
                said = self.node.ask("GET", f"{path}?limit=7&page={page}", token=service)
                pages.append([x[key] for x in said.json[rows]])
                requests += int(said.fields["Parley-Request"].split("/")[1])
                page = said.json.get("next")
            self.assertEqual(sum(pages, []), [x[key] for x in whole[rows]])
            self.assertEqual({len(x) for x in pages[:-1]}, {7})
            self.assertTrue(pages[-1])
            self.assertLess(requests, 64 + 12 * len(pages))  # Not all shards for each page.


class RoomKeysTest(Town):
    def test_a_key_makes_one_room_whichever_device_repeats_it(self) -> None:
        made = [self.node.ask("POST", "/v1/rooms", {"title": "order"}, self.node.account(name),
                              Idempotency_Key="order 17") for name in ("ada", "ada", "bob")]
        self.assertEqual(made[0].json["room"], made[1].json["room"])
        self.assertEqual(made[1].fields["Idempotent-Replayed"], "true")
        self.assertNotEqual(made[0].json["room"], made[2].json["room"])

    def test_the_key_that_the_node_drew_repeats_the_room(self) -> None:
        first = self.ask("POST", "/v1/rooms", {"title": "drawn"})
        again = self.done("POST", "/v1/rooms", {"title": "drawn"},
                          Idempotency_Key=first.fields["Idempotency-Key"])
        self.assertEqual(again["room"], first.json["room"])

    def test_a_repeat_finds_a_room_whose_id_follows_from_the_device(self) -> None:
        """Release 0.2.0 took as the nonce what a message with the same key has as its counter."""
        self.done("POST", TO_BOB, {"text": "hi"}, Idempotency_Key="old")
        nonce = self.done("GET", TO_BOB)["messages"][-1]["client_id"]["counter"]
        room = self.done("POST", Lenient("/v1/rooms"), {"title": "old", "nonce": nonce})["room"]

        def repeat(title: str) -> Answer:
            return self.ask("POST", "/v1/rooms", {"title": title}, Idempotency_Key="old")
        self.assertEqual(repeat("old").json["room"], room)
        self.assertEqual(repeat("other").status, 422)
        self.done("DELETE", f"/v1/rooms/{room}/members/me")
        self.assertEqual(repeat("old").json["room"], room)


class DoorTest(Town):
    options = ("--web-origin", "https://app.example.org:443/")

    def test_a_name_that_begins_like_loopback_is_a_stranger(self) -> None:
        for host, status in (("127.example.org", 421), ("127.0.0.1.example.org:80", 421),
                             ("127.0.0.2:80", 200), ("[::1]:80", 200), ("app.localhost", 200)):
            self.assertEqual(self.ask("GET", "/v1/limits", Host=host).status, status, host)
            self.assertEqual(self.ask("GET", "/v1/limits", Origin=f"http://{host}").status,
                             200 if status == 200 else 403, host)

    def test_an_origin_is_allowed_however_the_operator_wrote_it(self) -> None:
        for origin, status in (("https://app.example.org", 200), ("http://app.example.org", 403),
                               ("https://app.example.org:8443", 403)):
            self.assertEqual(self.ask("GET", "/v1/limits", Origin=origin).status, status, origin)

    def test_a_client_behind_its_own_proxy_is_served(self) -> None:
        self.assertNotIn("advice", self.done("GET", "/v1/limits"))
        said = self.done("GET", "/v1/limits", X_Forwarded_For="192.168.1.23")
        self.assertIn("--trusted-proxy 127.0.0.1", said["advice"])

    def test_no_cache_keeps_what_a_user_is_told(self) -> None:
        for path in ("/v1/me", "/v1/conversations", "/v1/users/@nobody"):
            fields = self.ask("GET", path).fields
            self.assertEqual((fields.get("Cache-Control"), fields.get("Vary")),
                             ("no-store", "Origin"))

    def test_no_answer_to_head_has_a_body(self) -> None:
        for path, host in (("/nowhere", "localhost"), ("/v1/sessions", "localhost"),
                           ("/v1/stream", "localhost"), ("/v1/me", "localhost"), ("/", "a.org")):
            with socket.create_connection(("127.0.0.1", self.node.port), 30) as line:
                line.sendall(f"HEAD {path} HTTP/1.1\r\nHost: {host}\r\nConnection: close\r\n\r\n"
                             .encode())
                with line.makefile("rb") as answer:
                    self.assertGreaterEqual(int(answer.readline().split()[1]), 400)
                    self.assertGreater(int(http.client.parse_headers(answer)["Content-Length"]), 0)
                    self.assertEqual(answer.read(), b"", path)


class OptionsTest(unittest.TestCase):
    def test_the_node_does_not_start_with_an_origin_that_no_browser_sends(self) -> None:
        with tempfile.TemporaryDirectory() as data:
            ended = subprocess.run(
                [f"{BIN}/parleyd", "--data-dir", data, "--listen", "127.0.0.1:0", "--admin-listen",
                 "none", "--http-listen", "none", "--web-origin", "app.example.org"],
                capture_output=True, text=True, timeout=30, check=False)
        self.assertEqual(ended.returncode, 2)
        self.assertIn("needs a scheme", ended.stderr)


class AddressLimitsTest(unittest.TestCase):
    def statuses(self, node: Node, *clients: str) -> list[int]:
        """Of one request for each client, over connections that stay open."""
        result = []
        for client in clients:
            line = http.client.HTTPConnection("127.0.0.1", node.port, timeout=30)
            self.addCleanup(line.close)
            result.append(ask(line, "GET", "/v1/limits", X_Forwarded_For=client).status)
        return result

    def test_a_port_behind_an_address_makes_no_other_client(self) -> None:
        with Node("--trusted-proxy", "127.0.0.1", "--connections-per-address", "1") as node:
            self.assertEqual(self.statuses(node, "203.0.113.7:1", "203.0.113.7:2, 127.0.0.1:3",
                                           "[2001:db8::1]:1", "2001:db8::1"), [200, 429, 200, 429])

    def test_an_untrusted_proxy_on_loopback_has_the_limits_of_one_address(self) -> None:
        with Node("--connections-per-address", "1") as node:
            self.assertEqual(self.statuses(node, "203.0.113.7", "203.0.113.8"), [200, 429])


if __name__ == "__main__":
    unittest.main()
