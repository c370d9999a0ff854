"""Reads what users, backends and operators see in the stores of format 10 and later.

A reading maps the name of each part to its items. The names are those of the recorded readings,
and `kept` has the tokens, keys and ids that the release's clients kept.
"""
import hashlib
import json
from typing import Any

from deployment import Deployment

type Reading = dict[str, list[Any]]


class Client:
    """Calls the HTTP API with a token or a key. A header's name has _ for -."""

    def __init__(self, deployment: Deployment, token: str, **headers: str) -> None:
        self.node = deployment.nodes[0]
        self.token = token
        self.headers = headers

    def call(self, method: str, path: str, body: Any = None) -> bytes:
        answer = self.node.insist(method, path, body, self.token, **self.headers)
        assert answer.status < 300, f"{method} {path}: {answer.bytes!r}"
        return answer.bytes

    def get(self, path: str) -> Any:
        return json.loads(self.call("GET", path))

    def pages(self, path: str, field: str) -> list[Any]:
        page = self.get(path)
        items = page[field]
        while page.get("next"):
            page = self.get(f"{path}{'&' if '?' in path else '?'}page={page['next']}")
            items += page[field]
        return items

    def conversations(self, query: str = "") -> list[Any]:
        return self.pages(f"/v1/conversations{query}", "conversations")

    def history(self, conversation: str) -> list[Any]:
        return self.pages(f"/v1/conversations/{conversation}/messages", "messages")

    def search(self, conversation: str, text: str) -> Any:
        path = f"/v1/conversations/{conversation}/search"
        return json.loads(self.call("POST", path, {"text": text}))

    def text(self, path: str) -> str:
        return self.call("GET", path).decode()

    def digest(self, path: str) -> str:
        return hashlib.sha256(self.call("GET", path)).hexdigest()


def histories(client: Client, user: str, rows: list[Any]) -> Reading:
    return {f"{user} history {row['conversation']}": client.history(row["conversation"])
            for row in rows}


def read_chats(deployment: Deployment) -> Reading:
    kept, node = deployment.kept, deployment.nodes[0]
    seen: Reading = {}
    for name, token in kept["who"].items():
        user = Client(deployment, token)
        for path in "/v1/me", "/v1/me/privacy", "/v1/contacts":
            seen[f"{name} {path}"] = [user.get(path)]
        seen[f"{name} list"] = user.conversations()
        seen |= histories(user, name, seen[f"{name} list"])
    ada = Client(deployment, kept["who"]["ada"])
    return seen | {
        "members": ada.pages(f"/v1/rooms/{kept['room']}/members", "members"),
        "search": [ada.search(kept["chat"], "cafe")],
        "file": [ada.digest(f"/v1/conversations/{kept['chat']}/messages/{kept['note']}/file")],
        "cases": [node.ctl("reports")],
        "webhooks": ["127.0.0.1:26039" in json.dumps(node.ctl("webhook", "list"))],
    }


def read_apps(deployment: Deployment) -> Reading:
    kept = deployment.kept
    backend, bob = Client(deployment, kept["app"]), Client(deployment, kept["who"]["bob"])
    room, root = f"/v1/conversations/{kept['room']}", kept["root"]
    seen = {path: [backend.get(path)] for path in (
        "/v1/users/id:auth0%7C7", "/v1/users/id:guest", "/v1/rooms/key:order-17",
        "/v1/rooms/key:old", "/v1/rooms/key:order-17/members?with=data",
        "/v1/directory/people?directory=acme&prefix=emi")}
    seen |= {path: [bob.get(path)] for path in (
        f"{room}/messages?thread={root}", f"{room}/threads", f"{room}/messages/{root}/reactions",
        f"/v1/rooms/{kept['room']}/pins", "/v1/conversations?tag=order&with=data", "/v1/me/push")}
    seen["attachment"] = [bob.digest(f"{room}/messages/{root}/file?index=1")]
    seen["operators"] = ["night" in json.dumps(deployment.nodes[0].ctl("operator", "list"))]
    return seen


def read_sealed_chat(deployment: Deployment) -> Reading:
    seen: Reading = {}
    for name, peer in ("cyd", "li.lei"), ("li.lei", "cyd"):
        shown = deployment.console("devices", name, "history", "--to", peer)
        seen[f"{name} opens"] = [x for x in ("only for you", "and for you") if x in shown]
    return seen


def read_tenants(deployment: Deployment) -> Reading:
    key = deployment.kept["vendor"]
    seen = {path: [Client(deployment, key).get(path)]
            for path in ("/v1/rights", "/v1/tenants/north", "/v1/tenants/paused")}
    seen["bound key"] = [Client(deployment, deployment.kept["bound"]).get("/v1/users/id:1")]
    for tenant in "north", "south":
        backend = Client(deployment, key, Parley_Tenant=tenant)
        for path in "/v1/users/id:2", "/v1/rooms/key:7b/members":
            seen[f"{tenant} {path}"] = [backend.get(path)]
        for path, field in ("/v1/cases", "cases"), ("/v1/active-rooms?tags=ticket", "rooms"):
            seen[f"{tenant} {path}"] = backend.pages(path, field)
        seen[f"{tenant} /v1/words/mask"] = [backend.text("/v1/words/mask")]
        for name in "id:1", "id:2":
            user = Client(deployment, key, Parley_Tenant=tenant, Parley_As=name)
            room = user.get("/v1/rooms/key:7b")
            seen[f"{tenant} {name} /v1/conversations"] = user.conversations()
            seen[f"{tenant} {name} /v1/conversations/key:7b/messages"] = user.history("key:7b")
            seen[f"{tenant} {name} can"] = room["can"]
            seen[f"{tenant} {name} room"] = [room]
    return seen


def read_deletions(deployment: Deployment) -> Reading:
    key, month = deployment.kept["vendor"], deployment.kept["month"]
    vendor, north = Client(deployment, key), Client(deployment, key, Parley_Tenant="north")
    teacher, parent = (Client(deployment, key, Parley_Tenant="north", Parley_As=name)
                       for name in ("id:1", "id:3"))
    rows = parent.conversations("?previews=true")
    return {
        "usage": [vendor.get(f"/v1/tenants/north/usage?month={month}")],
        "scheduled deletion": [vendor.get("/v1/tenants/leaving")],
        "erasure": [north.get("/v1/users/id:4/erasure")["state"]],
        "search in blocks": [teacher.search("key:kept", "walrus")],
        "id:3 history of the list": rows,
        **histories(parent, "id:3", rows),
    }


def read_channels(deployment: Deployment) -> Reading:
    key = deployment.kept["town"]
    backend, fan = Client(deployment, key), Client(deployment, key, Parley_As="id:fan")
    seen = {path: [backend.get(f"/v1{path}")] for path in (
        "/settings", "/users/id:warden", "/users/id:leaver", "/rooms/key:launch",
        "/conversations/key:purged/deletion")}
    return seen | {
        "app's words": [backend.text("/v1/settings/words/mask")],
        "audit": backend.pages("/v1/audit-records", "records"),
        "open rooms": fan.pages("/v1/directory/open-rooms", "rooms"),
        "id:fan list": fan.conversations(),
        "id:fan history general": fan.history("key:general"),
        "id:fan history launch": fan.history("key:launch"),
    }


# The first format whose stores have the data of each reader.
READERS = {read_chats: 10, read_apps: 11, read_sealed_chat: 11, read_tenants: 12,
           read_deletions: 13, read_channels: 14}


def read_all(deployment: Deployment, disk_format: int) -> Reading:
    return {part: items for read, since in READERS.items() if since <= disk_format
            for part, items in read(deployment).items()}
