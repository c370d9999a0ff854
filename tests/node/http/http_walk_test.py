#!/usr/bin/env python3
"""Walks every route of the OpenAPI document, with ids that earlier answers gave."""
import hashlib
import time
import unittest
from typing import Any

from api_document import DOCUMENT, operation_of
from apps.app_backend import Stream
from http_node import PATIENCE, Lenient, Node

PASSWORD = "correct horse"
PICTURE = b"\x89PNG\r\n\x1a\n and so on"
MESSAGES = "/v1/conversations/{conversation}/messages"
ROOM = "/v1/rooms/{room}"


class Walk(unittest.TestCase):
    def setUp(self) -> None:
        self.node = self.enterContext(Node("--search", "--notices", "--user-rate", "0"))
        self.service = f"service~{self.node.secret('service.token')}"
        self.walked: set[str] = set()
        self.ada = self.bob = self.eve = self.key = ""

    def go(self, token: str, route: str, body: Any = None, **values: Any) -> Any:
        """Asks for a route as the document names it. Values that its path lacks are the query."""
        method, path = route.split()
        query = "&".join(f"{x}={y}" for x, y in values.items() if f"{{{x}}}" not in path)
        target = path.format(**values) + (query and "?" + query)
        self.assertIs(operation_of(method, target), DOCUMENT["paths"][path][method.lower()])
        said = self.node.ask(method, target, body, token)
        self.assertLess(said.status, 300, (route, said.bytes))
        self.walked.add(route)
        return said.json if said.fields.get("Content-Type") == "application/json" else said.bytes

    def test_every_route_works_with_the_ids_of_real_answers(self) -> None:
        paths = self.go("", "GET /v1/openapi.json")["paths"]
        for part in (self.node_itself, self.accounts, self.messages, self.files, self.rooms,
                     self.links, self.threads, self.pushes, self.backends, self.apps, self.imports,
                     self.feeds, self.tenants, self.settings, self.cases, self.additions,
                     self.lifecycle, self.stops, self.ends):
            part()
        self.assertEqual(self.walked, {f"{y.upper()} {x}" for x in paths for y in paths[x]})

    def node_itself(self) -> None:
        for path in ("/", "/parley-1.js", "/parley-sealed.js", "/v1/limits", "/v1/route",
                     "/parley-worker.js", "/parley.webmanifest", "/parley-icon.png",
                     "/healthz", "/readyz",
                     "/docs/api", "/client.capnp"):
            self.go("", f"GET {path}")

    def log_in(self) -> Any:
        return self.go("", "POST /v1/sessions", {"name": "ada", "password": PASSWORD})

    def accounts(self) -> None:
        self.go("", "POST /v1/users", {"name": "ada", "password": PASSWORD})
        self.ada = "ada~" + self.log_in()["token"]
        self.bob, self.eve = (
            f"{x}~" + self.go(self.service, "POST /v1/users/{name}/sessions", name=f"@{x}")["token"]
            for x in ("bob", "eve"))
        name = "@" + self.go(self.bob, "GET /v1/me")["name"]
        self.go(self.ada, "GET /v1/users/{name}", name=name)
        self.go(self.ada, "GET /v1/presence", names=name)
        self.go(self.ada, "GET /v1/me/online-times")
        self.go(self.service, "GET /v1/users/{name}/online-times", name=name)
        self.go(self.ada, "PATCH /v1/me/privacy", self.go(self.ada, "GET /v1/me/privacy"))
        self.go(self.ada, "POST /v1/contacts/{name}/{change}", name=name, change="request")
        self.go(self.bob, "POST /v1/contacts/{name}/{change}", name="@ada", change="accept")
        self.go(self.ada, "GET /v1/contacts")

    def messages(self) -> None:
        self.go(self.ada, "POST /v1/messages", {"to": ["@bob", "@eve"], "text": "hi"})
        sent = self.go(self.ada, f"POST {MESSAGES}", {"text": "hi"}, conversation="@bob")
        chat = {"conversation": sent["conversation"]}
        message = {**chat, "seq": sent["seq"]}
        self.go(self.ada, f"PATCH {MESSAGES}/{{seq}}", {"text": "hello"}, **message)
        self.go(self.bob, f"GET {MESSAGES}", **chat)
        self.go(self.bob, f"GET {MESSAGES}/{{seq}}/versions", **message)
        for method in ("PUT", "DELETE"):
            self.go(self.bob, f"{method} {MESSAGES}/{{seq}}/reactions", reaction="+1", **message)
        self.go(self.ada, "GET /v1/conversations")
        self.go(self.ada, "PATCH /v1/conversations/{conversation}", {"pinned": True}, **chat)
        self.go(self.ada, "PUT /v1/conversations/{conversation}/read", {"seq": sent["seq"]}, **chat)
        self.go(self.ada, f"GET {MESSAGES}/{{seq}}/readers", **message)
        self.go(self.service, f"GET {MESSAGES}/{{seq}}/delivery/{{name}}", name="@bob", **message)
        self.go(self.bob, "POST /v1/conversations/{conversation}/typing", **chat)
        self.go(self.bob, "POST /v1/conversations/{conversation}/growing", b"well", **chat)
        found = self.go(self.bob, "POST /v1/conversations/{conversation}/search", {"text": "hello"},
                        **chat)["messages"]
        self.go(self.bob, "POST /v1/reports", {**chat, "seqs": [found[0]["seq"]], "reason": "spam"})
        self.go(self.bob, "GET /v1/me/reports")
        self.go(self.ada, f"DELETE {MESSAGES}/{{seq}}", **message)

    def files(self) -> None:
        self.go(self.ada, "POST /v1/files", b"one")
        self.go(self.ada, "PUT /v1/files/{sha256}", b"two",
                sha256=hashlib.sha256(b"two").hexdigest(), size=3)
        file = self.go(self.ada, "PUT /v1/files", PICTURE)
        sent = self.go(self.ada, f"POST {MESSAGES}",
                       {"file": {"name": "a.png", **file}}, conversation="@bob")
        message = {x: sent[x] for x in ("conversation", "seq")}
        self.assertEqual(self.go(self.bob, f"GET {MESSAGES}/{{seq}}/file", **message), PICTURE)
        self.go(self.bob, f"POST {MESSAGES}/{{seq}}/file/keep", **message)
        self.go(self.bob, "PATCH /v1/me", {"avatar": "file:" + file["sha256"]})
        self.assertEqual(self.go(self.ada, "GET /v1/users/{name}/avatar", name="@bob"), PICTURE)

    def rooms(self) -> None:
        room = self.go(self.ada, "POST /v1/rooms", {"title": "tea"})["room"]
        self.go(self.ada, f"PATCH {ROOM}", {"access": "by_request"}, room=room)
        self.go(self.ada, f"POST {ROOM}/members", {"members": ["bob"]}, room=room)
        self.go(self.bob, "GET /v1/invitations")
        self.go(self.ada, f"PATCH {ROOM}/members/{{member}}", {"role": "admin"}, room=room,
                member="@bob")
        for who, method in ((self.eve, "PUT"), (self.node.account("kit"), "DELETE")):
            self.go(who, f"PUT {ROOM}/members/me", room=room)
            asking = self.go(self.ada, f"GET {ROOM}/members", room=room, which="asking")["members"]
            self.go(self.ada, f"{method} {ROOM}/requests/{{member}}", room=room,
                    member="@" + asking[0]["name"])
        for route in ("DELETE {}/members/", "PUT {}/bans/", "DELETE {}/bans/"):
            self.go(self.ada, route.format(ROOM) + "{member}", room=room, member="@eve")
        self.go(self.ada, f"GET {ROOM}/log", room=room)
        self.go(self.bob, f"DELETE {ROOM}/members/me", room=room)
        self.go(self.ada, f"DELETE {ROOM}", room=room)

    def links(self) -> None:
        room = self.go(self.ada, "POST /v1/rooms", {"title": "closed"})["room"]
        code = {"code": self.go(self.ada, f"POST {ROOM}/links", room=room)["links"][0]["code"]}
        self.go(self.bob, f"POST {ROOM}/enter", code, room=room)
        link = self.go(self.ada, f"GET {ROOM}/links", room=room)["links"][0]["link"]
        self.go(self.ada, f"DELETE {ROOM}/links/{{link}}", room=room, link=link)
        late = self.node.ask("POST", f"/v1/rooms/{room}/enter", code, self.eve)
        self.assertEqual(late.status // 100, 4)

    def threads(self) -> None:
        room = self.go(self.ada, "POST /v1/rooms", {"title": "lunch", "members": ["bob"]})["room"]
        chat = "/v1/conversations/{conversation}"
        self.go(self.ada, f"PATCH {chat}/disappearing", {"seconds": 3600}, conversation=room)
        root = self.go(self.ada, f"POST {MESSAGES}", {"text": "when?"}, conversation=room)["seq"]
        self.go(self.bob, f"POST {MESSAGES}", {"text": "one", "thread": root}, conversation=room)
        thread, = self.go(self.ada, f"GET {chat}/threads", conversation=room)["threads"]
        message = {"conversation": thread["conversation"], "seq": thread["root"]}
        self.go(self.ada, f"PUT {chat}/threads/{{seq}}", {"read": thread["last"]}, **message)
        self.go(self.ada, f"GET {MESSAGES}/{{seq}}/reactions", **message)
        self.go(self.ada, f"PUT {ROOM}/pins/{{seq}}", room=room, seq=root)
        pinned, = self.go(self.bob, f"GET {ROOM}/pins", room=room)["messages"]
        self.go(self.ada, f"DELETE {ROOM}/pins/{{seq}}", room=room, seq=pinned["seq"])

    def additions(self) -> None:
        chat, one = "/v1/conversations/{conversation}", f"{MESSAGES}/{{seq}}"
        sent = self.go(self.ada, f"POST {MESSAGES}", {"text": "?", "poll": {"options": ["a", "b"]}},
                       conversation="@bob")
        here = {"conversation": sent["conversation"]}
        poll = {**here, "seq": sent["seq"]}
        self.go(self.bob, f"PUT {one}/vote", {"options": [1]}, **poll)
        self.go(self.ada, f"GET {one}/votes", **poll)
        self.go(self.ada, f"POST {one}/end-poll", **poll)
        for method, label, wait in ("PUT", {"data": {}}, {"seconds": 60}), ("DELETE", None, None):
            self.go(self.service, f"{method} {one}/annotations/{{annotation}}", label,
                    annotation="label", **poll)
            self.go(self.service, f"{method} {one}/reminder", wait, **poll)
        self.go(self.ada, f"POST {chat}/signals", {"kind": "waving"}, **here)
        self.go(self.ada, f"POST {chat}/scheduled", {"at": sent["time"] + 10**10, "text": "a"},
                **here)
        later, = self.go(self.ada, "GET /v1/scheduled")["scheduled"]
        self.go(self.ada, f"DELETE {chat}/scheduled/{{scheduled}}", scheduled=later["scheduled"],
                **here)
        self.go(self.ada, f"GET {chat}/files", **here)
        self.go(self.ada, "POST /v1/search", {"files": "pictures"})
        self.go(self.ada, "GET /v1/threads")
        self.go(self.ada, "POST /v1/read")
        self.go(self.service, "GET /v1/active-rooms", member="ada")

    def pushes(self) -> None:
        """The app is off, so nothing is sent."""
        self.node.ctl("push", "add", "web", "--web", "mailto:ops@example.org",
                      "--host", "localhost:1")
        self.node.ctl("push", "off", "web")
        app, = self.go(self.ada, "GET /v1/me/push")["apps"]
        keys = {"p256dh": app["public_key"], "auth": "A" * 22}
        token = {"app": app["name"],
                 "subscription": {"endpoint": "https://localhost:1/a", "keys": keys}}
        self.go(self.ada, "PUT /v1/me/push", token)
        token["subscription"]["expirationTime"] = None  # As browsers give it.
        self.assertEqual(self.node.ask("PUT", Lenient("/v1/me/push"), token, self.ada).status, 200)
        state = self.go(self.ada, "PUT /v1/me/quiet-hours",
                        {"from": "22:00", "to": "07:00", "zone": "Europe/Berlin"})
        self.go(self.bob, "PUT /v1/me/quiet-hours", state["quiet_hours"])
        self.assertFalse(self.go(self.ada, "DELETE /v1/me/push")["apps"][0]["registered"])

    def backends(self) -> None:
        self.go(self.service, "GET /v1/rooms")
        self.go(self.service, "POST /v1/broadcasts", {"text": "down at ten"})
        notices: list[Any] = []
        until = time.monotonic() + PATIENCE
        while not notices:
            self.assertLess(time.monotonic(), until)
            feeds = (self.go(self.service, "GET /v1/notices", feed=x)["notices"] for x in range(64))
            notices = next(filter(None, feeds), [])
        place = {x: notices[0][x] for x in ("time", "user_id", "conversation", "seq")}
        self.go(self.service, "POST /v1/notices/confirm", {"notices": [place]})
        whole = self.node.ask("POST", Lenient("/v1/notices/confirm"), {"notices": notices},
                              self.service)
        self.assertEqual(whole.status, 204)
        names = [x["name"] for x in self.go(self.service, "GET /v1/users")["accounts"]]
        self.assertIn("kit", names)
        self.go(self.service, "DELETE /v1/users/{name}", name="@kit")

    def apps(self) -> None:
        key = self.key = self.node.ctl("key", "add", "shop", "web", "--scope", "users", "rooms",
                                       "act", "read", "import", "configure", "moderate",
                                       "audit")["key"]
        name = self.go(key, "PUT /v1/users/{name}", {"display_name": "Zoe", "directory": "shop"},
                       name="id:7")["name"]
        self.go(key, f"PUT {ROOM}", {"title": "bike", "members": [name, "ada"], "access": "open",
                                     "directory": "shop"}, room="key:order-17")
        self.go(key, f"PUT {ROOM}", {"title": "bike", "slow": 5}, room="key:order-17")
        zoe = f"{name}~" + self.go(key, "POST /v1/users/{name}/tokens", name=f"@{name}")["token"]
        room = self.go(zoe, "GET /v1/directory/rooms", prefix="bi")["rooms"][0]["room"]
        self.go(self.ada, f"GET {ROOM}", room=room)
        room = self.go(zoe, "GET /v1/directory/open-rooms")["rooms"][0]["room"]
        self.go(key, "POST /v1/viewer-tokens", {"rooms": [room]})
        live = self.go(self.ada, "POST /v1/rooms", {"title": "t", "live": True, "members": ["bob"]})
        self.go(self.ada, f"DELETE {ROOM}/live-messages/{{member}}", room=live["room"],
                member="@bob")
        found = self.go(zoe, "GET /v1/directory/people", prefix="zo")["people"][0]["name"]
        self.go(self.ada, "GET /v1/people", names=found)
        self.go(key, "GET /v1/users/{name}/blocks", name=f"@{found}")

    def imports(self) -> None:
        made = self.go(self.key, "POST /v1/imports", {
            "users": ["bob", "id:7"], "fingerprint": "1", "start": 1,
            "head": {"time": "2024-03-01"}, "last": True,
            "messages": [{"sender": "bob", "time": "2024-03-02", "text": "Sold?"}]})
        chats = [x["room"] for x in self.go(self.key, "GET /v1/chats")["rooms"]]
        self.assertIn(made["conversation"], chats)
        self.go(self.key, "GET /v1/conversations/{conversation}/export", conversation=chats[0])

    def feeds(self) -> None:
        feed = self.node.operate("POST", "webhooks", {"pull": True}).json["id"]
        self.go(self.ada, f"POST {MESSAGES}", {"text": "well?"}, conversation="@bob")
        batch = self.go(self.key, "POST /v1/feeds/{feed}/pull", {"wait": 25}, feed=feed)["batches"]
        self.go(self.key, "POST /v1/feeds/{feed}/settle", {"done": [batch[0]["cursor"]]}, feed=feed)

    def tenants(self) -> None:
        self.go(self.key, "PUT /v1/tenants/{tenant}", {}, tenant="north")
        north = self.go(self.key, "GET /v1/tenants")["tenants"][0]["tenant"]
        self.go(self.key, "GET /v1/tenants/{tenant}", tenant=north)
        self.go(self.key, "PUT /v1/tenants/{tenant}/quotas", {"max_users": 9}, tenant=north)
        self.go(self.key, "GET /v1/tenants/{tenant}/usage", tenant=north)
        self.go(self.key, "PUT /v1/room-types/{type}", {"roles": []}, type="class")
        self.go(self.key, "PUT /v1/rights-profiles/{profile}", {"deny": ["block"]}, profile="pupil")
        self.go(self.key, "GET /v1/rights")
        self.go(self.key, "PUT /v1/words/{action}", b"darn", action="mask", type="class")
        self.go(self.key, "GET /v1/words/{action}", action="mask", type="class")
        office = self.node.ctl("key", "add", "office", "web", "--tenant", north,
                               "--scope", "rooms")["key"]
        room = self.go(office, f"PUT {ROOM}", {"title": "7b", "members": [], "exact_members": True},
                       room="key:7b")["room"]
        said = self.node.ask("POST", f"/v1/rooms/{room}/outsiders", {"outsiders": ["bob"]},
                             self.key, Parley_Tenant=north)
        self.assertLess(said.status, 300, said.bytes)
        self.walked.add(f"POST {ROOM}/outsiders")
        self.go(self.key, "DELETE /v1/room-types/{type}", type="class")
        self.go(self.key, "DELETE /v1/rights-profiles/{profile}", profile="pupil")
        self.go(self.key, "PUT /v1/tenants/{tenant}/deletion", {"after_days": 30}, tenant=north)
        self.go(self.key, "DELETE /v1/tenants/{tenant}/deletion", tenant=north)
        self.go(self.key, "GET /v1/audit-records")
        self.go(self.key, "DELETE /v1/tenants/{tenant}", tenant=north)
        self.go(self.key, "POST /v1/tenants/{tenant}/erasure", tenant=north)
        self.go(self.key, "GET /v1/tenants/{tenant}/deletion", tenant=north)

    def settings(self) -> None:
        self.go(self.key, "PUT /v1/settings", self.go(self.key, "GET /v1/settings"))
        words = "/v1/settings/words/{action}"
        for lines in b"darn", b"":
            self.go(self.key, f"PUT {words}", lines, action="mask")
            self.assertEqual(self.go(self.key, f"GET {words}", action="mask"), lines)

    def lifecycle(self) -> None:
        sent = self.go(self.node.account("gone"), f"POST {MESSAGES}", {"text": "bye"},
                       conversation="@bob")
        self.go(self.key, "POST /v1/users/{name}/deactivate", name="@gone")
        self.go(self.key, "POST /v1/users/{name}/reactivate", name="@gone")
        self.go(self.key, "GET /v1/users/{name}/export", name="@gone")
        self.go(self.key, "GET /v1/users/{name}/export/files/{sha256}", name="@bob",
                sha256=hashlib.sha256(PICTURE).hexdigest())
        self.go(self.key, "DELETE /v1/conversations/{conversation}",
                conversation=sent["conversation"])
        for method in "POST", "GET":
            self.go(self.key, f"{method} /v1/users/{{name}}/erasure", name="@gone")
        self.go(self.key, "GET /v1/users/{name}/deletion", name="@gone")
        for route in "POST {}/erasure", "GET {}/deletion":
            self.go(self.key, route.format("/v1/conversations/{conversation}"),
                    conversation=sent["conversation"])

    def cases(self) -> None:
        sent = self.go(self.ada, f"POST {MESSAGES}", {"text": "rude"}, conversation="@bob")
        self.go(self.bob, "POST /v1/reports",
                {"conversation": sent["conversation"], "seqs": [sent["seq"]], "reason": "abuse"})
        listed = self.go(self.key, "GET /v1/cases")["cases"][0]
        case = {x: listed[x] for x in ("conversation", "seq")}
        route = "/v1/conversations/{conversation}/cases/{seq}"
        self.go(self.key, f"GET {route}", **case)
        self.go(self.key, f"POST {route}/decision", {"decision": "dismissed"}, **case)
        self.go(self.key, f"DELETE {route}", **case)

    def stops(self) -> None:
        with Stream(self.node) as writer:
            ada = writer.ask("quiet_login", name="ada", token=self.ada.split("~")[1])["session"]
            writer.ask("grow", to="@bob", counter="7", text="Let me", stoppable=True)
            self.go(self.bob, "POST /v1/conversations/{conversation}/growing/stop",
                    {"sender_id": ada["user_id"], "counter": "7"}, conversation="@ada")

    def ends(self) -> None:
        other = self.log_in()["device"]
        self.go(self.ada, "DELETE /v1/devices/{device}", device=other)
        self.assertEqual(len(self.go(self.ada, "GET /v1/devices")["devices"]), 1)
        self.go(self.ada, "DELETE /v1/devices", others="true")
        self.go(self.ada, "PUT /v1/me/password", {"old": PASSWORD, "new": "battery staple"})
        self.go(self.ada, "DELETE /v1/sessions/current")
        self.go(self.node.register("zed"), "DELETE /v1/me")


if __name__ == "__main__":
    unittest.main()
