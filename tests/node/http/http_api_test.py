#!/usr/bin/env python3
"""The HTTP API as programs use it."""
import http.client
import json
import re
import threading
import time
import unittest
import urllib.parse
from typing import Any

from api_document import resolved
from http_node import Cluster, Node, ask

# These routes are only for services, would end the tour, or need more than it has made.
LEFT_OUT = {"GET /v1/users/{name}/online-times", "POST /v1/users/{name}/sessions",
            "POST /v1/broadcasts", "GET /v1/notices", "POST /v1/notices/confirm", "GET /v1/users",
            "GET /v1/rooms", "DELETE /v1/users/{name}", "DELETE /v1/rooms/{room}/members/me",
            "PUT /v1/users/{name}", "PUT /v1/rooms/{room}", "POST /v1/users/{name}/tokens",
            "GET /v1/users/{name}/blocks", "POST /v1/imports", "GET /v1/chats",
            "GET /v1/conversations/{conversation}/export", "POST /v1/feeds/{feed}/pull",
            "POST /v1/feeds/{feed}/settle", "PUT /v1/me/push", "PUT /v1/rooms/{room}/pins/{seq}",
            "GET /v1/tenants", "GET /v1/rights",
            "POST /v1/rooms/{room}/outsiders", "GET /v1/cases",
            "GET /v1/conversations/{conversation}/cases/{seq}",
            "POST /v1/conversations/{conversation}/cases/{seq}/decision", "GET /v1/active-rooms",
            "GET /v1/users/{name}/export", "POST /v1/users/{name}/erasure",
            "GET /v1/users/{name}/export/files/{sha256}",
            "GET /v1/users/{name}/erasure", "DELETE /v1/conversations/{conversation}",
            "GET /v1/users/{name}/deletion", "DELETE /v1/conversations/{conversation}/cases/{seq}",
            "POST /v1/conversations/{conversation}/erasure", "GET /v1/audit-records",
            "POST /v1/users/{name}/deactivate", "POST /v1/users/{name}/reactivate",
            "GET /v1/conversations/{conversation}/deletion", "GET /v1/directory/open-rooms",
            "POST /v1/viewer-tokens", "DELETE /v1/rooms/{room}/live-messages/{member}",
            "PUT /v1/settings", "GET /v1/settings",
            "GET /v1/settings/words/{action}",
            *(x.format("/v1/conversations/{conversation}/messages/{seq}") for x in (
                "PUT {}/vote", "POST {}/end-poll", "PUT {}/reminder", "DELETE {}/reminder"))}


def in_query(value: Any) -> str:
    if isinstance(value, list):
        return ",".join(map(in_query, value))
    return urllib.parse.quote(value) if isinstance(value, str) else json.dumps(value)


class HttpApiTest(unittest.TestCase):
    """One node for all of them."""

    node: Node

    @classmethod
    def setUpClass(cls) -> None:
        cls.node = Node("--search", "--notices", "--user-rate", "0")
        cls.ada = cls.node.register("ada")
        cls.bob = cls.node.register("bob")

    @classmethod
    def tearDownClass(cls) -> None:
        cls.node.__exit__()

    def test_every_example_of_the_document_works(self) -> None:
        """In their order, but what a user of the examples cannot do."""
        with Node("--search", "--notices") as node:
            token = node.register("ada")
            node.register("bob")
            paths = node.ask("GET", "/v1/openapi.json").json["paths"]
            order = re.findall(r"<code>([A-Z]+) (/[^<]*)</code>",
                               node.ask("GET", "/docs/api").bytes.decode())
            self.assertEqual(len(order), sum(len(x) for x in paths.values()))
            room = ""
            tried = 0
            for method, path in order:
                what = paths[path][method.lower()]
                parameters = [resolved(x) for x in what.get("parameters", [])]
                values = {x["name"]: x.get("example", "") for x in parameters}
                values["room"] = room
                needed = [x["name"] for x in parameters if x.get("required")]
                body = what.get("requestBody", {}).get("content", {}) \
                    .get("application/json", {}).get("example")
                if f"{method} {path}" in LEFT_OUT or re.search("/file|/avatar|/delivery", path) \
                        or not all(values[x] for x in needed) \
                        or ("requestBody" in what and body is None):
                    continue
                query = "&".join(f"{x['name']}={in_query(x['example'])}" for x in parameters
                                 if x["in"] == "query" and x["required"])
                said = node.ask(method, path.format(**values) + (query and "?" + query), body,
                                token)
                status = next(iter(what["responses"]))
                with self.subTest(f"{method} {path}"):
                    self.assertEqual(str(said.status), status, said.bytes)
                tried += 1
                if path == "/v1/rooms" and method == "POST":
                    room = said.json["room"]
            self.assertGreater(tried, 30)

    def test_a_repeat_gets_the_first_answer(self) -> None:
        def send(text: str) -> Any:
            return self.node.ask("POST", "/v1/conversations/@bob/messages", {"text": text},
                                 self.ada, Idempotency_Key="order 17")
        first = send("paid")
        again = send("paid")
        self.assertEqual(first.status, 201)
        self.assertEqual(first.json, again.json)
        self.assertNotIn("Idempotent-Replayed", first.fields)
        self.assertEqual(again.fields["Idempotent-Replayed"], "true")
        other = send("not paid")
        self.assertEqual(other.status, 422)
        self.assertEqual(other.json["code"], "conflict")

    def test_a_repeated_room_is_the_same_room(self) -> None:
        def create(title: str) -> Any:
            return self.node.ask("POST", "/v1/rooms", {"title": title}, self.ada,
                                 Idempotency_Key="room 1")
        self.assertEqual(create("one").json["room"], create("one").json["room"])
        self.assertEqual(create("two").status, 422)

    def test_refusals_say_what_is_wrong(self) -> None:
        for status, code, arguments in (
                (401, "login_first", ("GET", "/v1/me")),
                (401, "wrong_credentials", ("GET", "/v1/me", None, "ada~00")),
                (404, "unknown_user", ("GET", "/v1/users/@nobody", None, self.ada)),
                (404, "unknown_conversation",
                 ("GET", f"/v1/conversations/{'0' * 31}1/messages", None, self.ada)),
                (400, "malformed", ("POST", "/v1/conversations/@bob/messages", {"txt": 1},
                                    self.ada)),
                (409, "name_taken", ("POST", "/v1/users",
                                     {"name": "ada", "password": "correct horse"}))):
            with self.subTest(code):
                said = self.node.ask(*arguments)
                self.assertEqual(said.status, status, said.bytes)
                self.assertEqual(said.json["code"], code)
                self.assertEqual(said.fields["Content-Type"], "application/problem+json")
                self.assertIn("/", said.fields["Parley-Request"])

    def test_one_connection_serves_several_users(self) -> None:
        """As a proxy has it."""
        connection = http.client.HTTPConnection("127.0.0.1", self.node.port, timeout=30)
        for token in (self.ada, self.bob, self.ada):
            said = ask(connection, "GET", "/v1/me", token=token)
            self.assertEqual(said.json["name"], token.split("~")[0])
        self.assertEqual(ask(connection, "GET", "/v1/me").status, 401)
        self.assertEqual(ask(connection, "GET", "/v1/me", token=self.bob).json["name"], "bob")
        connection.close()

    def test_users_of_one_connection_write_into_their_own_chats(self) -> None:
        self.node.register("yan")
        connection = http.client.HTTPConnection("127.0.0.1", self.node.port, timeout=30)
        path = "/v1/conversations/@yan/messages"
        for seq, token in ((1, self.ada), (1, self.bob), (2, self.ada)):
            said = ask(connection, "POST", path, {"text": "hi"}, token)
            self.assertEqual(said.json.get("seq"), seq, said.bytes)
        connection.close()

    def test_any_page_may_load_the_library(self) -> None:
        said = self.node.ask("GET", "/parley-1.js", Origin="https://app.example.org")
        self.assertEqual((said.status, said.fields["Access-Control-Allow-Origin"]), (200, "*"))
        self.assertEqual(self.node.ask("GET", "/parley-1.js",
                                       If_None_Match=said.fields["ETag"]).status, 304)

    def test_history_comes_in_pages(self) -> None:
        room = self.node.ask("POST", "/v1/rooms", {"title": "pages"}, self.ada).json["room"]
        for i in range(5):
            self.node.ask("POST", f"/v1/conversations/{room}/messages", {"text": str(i)}, self.ada)
        seen: list[int] = []
        page = ""
        while True:
            said = self.node.ask("GET", f"/v1/conversations/{room}/messages?limit=2{page}",
                                 token=self.ada).json
            seen = [x["seq"] for x in said["messages"]] + seen
            if "next" not in said:
                break
            page = f"&page={said['next']}"
        self.assertEqual(seen, [1, 2, 3, 4, 5, 6])

    def test_a_connection_goes_on_after_a_long_answer(self) -> None:
        room = self.node.ask("POST", "/v1/rooms", {"title": "long"}, self.ada).json["room"]
        path = f"/v1/conversations/{room}/messages"
        connection = http.client.HTTPConnection("127.0.0.1", self.node.port, timeout=30)
        for _ in range(255):
            ask(connection, "POST", path, {"text": "x" * 100}, self.ada)
        for _ in range(3):
            said = ask(connection, "GET", f"{path}?limit=256", token=self.ada)
            self.assertGreater(len(said.bytes), 1 << 16)
            self.assertNotIn("Connection", said.fields)
        connection.close()

    def test_an_api_key_may_do_what_its_scopes_say(self) -> None:
        made = self.node.ctl("key", "add", "shop", "web", "--scope", "send")
        key = str(made).split("'")[-2] if not isinstance(made, dict) else made["key"]
        said = self.node.ask("POST", "/v1/conversations/@ada/messages", {"text": "paid"}, key)
        self.assertEqual(said.status, 201, said.bytes)
        self.assertEqual(self.node.ask("GET", "/v1/users", token=key).status, 403)
        self.assertEqual(self.node.ask("GET", "/v1/me", token=key, Parley_As="ada").status, 403)
        self.node.ctl("key", "remove", "shop", "web")
        time.sleep(6)  # The promise is 5 s.
        self.assertEqual(self.node.ask("GET", "/v1/me", token=key).status, 401)

    def test_a_backend_acts_for_a_user(self) -> None:
        key = self.node.ctl("key", "add", "office", "all", "--scope", "act", "--scope", "users",
                            "--scope", "rooms")["key"]
        room = self.node.ask("POST", "/v1/rooms", {"title": "made for ada"}, key, Parley_As="ada")
        self.assertEqual(room.status, 201, room.bytes)
        members = self.node.ask("GET", f"/v1/rooms/{room.json['room']}/members", token=self.ada)
        self.assertEqual(members.json["members"][0]["role"], "owner")
        self.assertEqual(self.node.ask("GET", "/v1/me", token=key, Parley_As="nobody").status, 404)
        names: list[str] = []
        page = ""
        while page is not None:
            said = self.node.ask("GET", f"/v1/users?limit=3{page}", token=key).json
            names += [x["name"] for x in said["accounts"]]
            page = f"&page={said['next']}" if "next" in said else None
        self.assertTrue({"ada", "bob", "office"} <= set(names))

    def test_a_closed_account_leaves_nothing_but_its_name(self) -> None:
        eve = self.node.register("eve")
        room = self.node.ask("POST", "/v1/rooms", {"title": "left", "members": ["eve"]},
                             self.ada).json["room"]
        self.assertEqual(self.node.ask("DELETE", "/v1/me", token=eve).status, 202)
        self.assertEqual(self.node.ask("GET", "/v1/users/@eve", token=self.ada).status, 404)
        self.assertEqual(self.node.ask("POST", "/v1/sessions",
                                       {"name": "eve", "password": "correct horse"}).status, 401)
        self.assertEqual(self.node.ask("POST", "/v1/users",
                                       {"name": "eve", "password": "correct horse"}).status, 409)
        until = time.monotonic() + 30
        while time.monotonic() < until:
            members = self.node.ask("GET", f"/v1/rooms/{room}/members", token=self.ada).json
            if [x["name"] for x in members["members"]] == ["ada"]:
                return
            time.sleep(0.05)
        self.fail("eve is still in the room")

    def test_an_operator_locks_and_lets_in_again(self) -> None:
        self.node.register("zoe")

        def log_in(password: str) -> int:
            return self.node.ask("POST", "/v1/sessions",
                                 {"name": "zoe", "password": password}).status
        self.assertEqual(self.node.order("zoe", "lock", key="00").status, 401)
        self.assertEqual(log_in("correct horse"), 201)
        self.assertEqual(self.node.order("zoe", "lock").status, 204)
        self.assertEqual(log_in("correct horse"), 403)
        self.assertEqual(self.node.order("zoe", "unlock").status, 204)
        self.assertEqual(
            self.node.order("zoe", "reset-password", {"password": "battery staple"}).status, 204)
        self.assertEqual(log_in("correct horse"), 401)
        self.assertEqual(log_in("battery staple"), 201)
        self.assertEqual(self.node.order("zoe", "kick").status, 204)
        for status, what, body in ((404, "promote", None), (400, "lock", {"til": 1}),
                                   (400, "reset-password", None)):
            with self.subTest(what):
                self.assertEqual(self.node.order("zoe", what, body).status, status)
        self.assertEqual(self.node.order("nobody", "lock").status, 404)

    def test_each_of_many_receivers_is_answered_for(self) -> None:
        said = self.node.ask("POST", "/v1/messages", {"to": ["@bob", "@nobody"], "text": "hi"},
                             self.ada).json["results"]
        self.assertIn("seq", said[0])
        self.assertEqual(said[1], {"to": "@nobody", "code": "unknown_user",
                                   "reason": "no such user"})

    def test_a_field_of_another_type_is_refused(self) -> None:
        for method, path, body in (
                ("DELETE", "/v1/conversations/@bob/messages/1", {"for": 5}),
                ("PATCH", "/v1/me", {"display_name": []}),
                ("POST", "/v1/messages", {"to": [""], "text": "hi"}),
                ("POST", "/v1/rooms", {"title": 5, "members": {}})):
            with self.subTest(path):
                self.assertEqual(self.node.ask(method, path, body, self.ada).status, 400)

    def test_a_page_of_elsewhere_is_told_why_not(self) -> None:
        said = self.node.ask("GET", "/v1/limits", Origin="https://app.example.org")
        self.assertEqual(said.status, 403)
        self.assertIn("--web-origin", said.json["title"])
        allowed = self.node.ask("OPTIONS", "/v1/me", Origin="http://localhost:5173")
        self.assertEqual(allowed.status, 204)
        self.assertEqual(allowed.fields["Access-Control-Allow-Origin"], "http://localhost:5173")


class FullNodeTest(unittest.TestCase):
    """It has all the connections that it takes."""

    def test_the_next_client_is_refused_in_http(self) -> None:
        with Node("--connections", "1") as node:
            first = http.client.HTTPConnection("127.0.0.1", node.port, timeout=30)
            self.assertEqual(ask(first, "GET", "/v1/limits").status, 200)
            said = node.ask("GET", "/v1/limits")
            self.assertEqual((said.status, said.json["code"]), (429, "too_many_connections"))
            self.assertEqual(said.fields["Connection"], "close")
            first.close()


class TlsNodeTest(unittest.TestCase):
    """A port with a certificate."""

    def test_plain_http_is_told_to_use_tls(self) -> None:
        with Node("--tls-self-signed") as node:
            said = node.ask("GET", "/v1/limits")
            self.assertEqual(said.status, 400)
            self.assertIn("https://", said.json["title"])


class KilledNodeTest(unittest.TestCase):
    """What is promised of repeats holds whatever happens to the node."""

    def test_each_message_is_stored_once_through_kills(self) -> None:
        count = 1000
        with Node("--user-rate", "0") as node:
            ada = node.register("ada")
            node.register("bob")
            stored: dict[int, int] = {}

            def send(number: int) -> None:
                """Until it is answered, and then once more."""
                answered = 0
                while answered < 2:
                    try:
                        said = node.ask("POST", "/v1/conversations/@bob/messages",
                                        {"text": str(number)}, ada, Idempotency_Key=f"n{number}")
                    except (OSError, http.client.HTTPException):
                        time.sleep(0.01)
                        continue
                    if said.status == 201:
                        answered += 1
                        assert stored.setdefault(number, said.json["seq"]) == said.json["seq"]
                    elif not said.json["retryable"]:
                        raise AssertionError(said.bytes)

            def send_all(first: int) -> None:
                for number in range(first, count, 8):
                    send(number)

            threads = [threading.Thread(target=send_all, args=(i,)) for i in range(8)]
            for thread in threads:
                thread.start()
            for kill in range(1, 6):
                while len(stored) < kill * count // 7:
                    time.sleep(0.001)
                node.kill()
                node.start()
            for thread in threads:
                thread.join()
            self.assertEqual(len(stored), count)
            self.assertEqual(len(set(stored.values())), count)
            head = node.ask("GET", "/v1/conversations/@bob/messages?limit=1",
                            token=ada).json["head"]
            self.assertEqual(head, count)


class ClusterTest(unittest.TestCase):
    """Whoever leads a conversation knows what was sent there."""

    def test_a_repeat_gets_the_first_answer_whichever_node_is_gone(self) -> None:
        with Cluster() as cluster:
            ada = cluster.nodes[0].register("ada")
            cluster.nodes[0].register("bob")

            def send(node: Node, number: int) -> int:
                said = node.insist("POST", "/v1/conversations/@bob/messages",
                                   {"text": str(number)}, ada, Idempotency_Key=f"n{number}")
                self.assertEqual(said.status, 201, said.bytes)
                return int(said.json["seq"])
            first = [send(cluster.nodes[i % 3], i) for i in range(30)]
            for gone, node in enumerate(cluster.nodes):
                node.kill()
                other = cluster.nodes[(gone + 1) % 3]
                self.assertEqual([send(other, i) for i in range(30)], first)
                node.start()
            head = cluster.nodes[0].insist("GET", "/v1/conversations/@bob/messages?limit=1",
                                           token=ada).json["head"]
            self.assertEqual(head, 30)


if __name__ == "__main__":
    unittest.main()
