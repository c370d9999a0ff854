#!/usr/bin/env python3
"""A write sets the fields that it names, and leaves the others. Clearing is explicit."""
import re
import unittest

from api_document import DOCUMENT, ROOT, SCHEMAS, resolved
from audit_trail import Audited, Development, ctl
from webhook_receiver import Receiver, wait_for

LATER = 4_000_000_000 * 10**6
FOREVER = "forever"

ONE_VALUE = "it sets one value"
DECLARATION = "it is a declaration, and replaces"
# The updates that no test tries, each with its reason.
NOT_TRIED = {
    "PUT /v1/room-types/{type}": DECLARATION, "put_room_type": DECLARATION,
    "PUT /v1/rights-profiles/{profile}": DECLARATION, "put_profile": DECLARATION,
    "PUT /v1/words/{action}": DECLARATION, "put_words": DECLARATION,
    "PUT /v1/settings/words/{action}": DECLARATION, "put_app_words": DECLARATION,
    "PUT /v1/me/quiet-hours": "the hours are one value", "set_quiet_hours": "the same",
    "PUT /v1/rooms/{room}/bans/{member}": "a ban replaces the earlier one",
    "PATCH /v1/conversations/{conversation}/messages/{seq}": "an edit is a whole new version",
    "PUT /v1/conversations/{conversation}/messages/{seq}/annotations/{annotation}":
        "an annotation is one value",
    "PUT /v1/me/password": ONE_VALUE, "change_password": ONE_VALUE,
    "PATCH /v1/conversations/{conversation}/disappearing": ONE_VALUE, "set_disappearing": ONE_VALUE,
    "PUT /v1/conversations/{conversation}/read": ONE_VALUE,
    "PUT /v1/conversations/{conversation}/messages/{seq}/reactions": ONE_VALUE,
    "PUT /v1/conversations/{conversation}/messages/{seq}/vote": ONE_VALUE,
    "PUT /v1/conversations/{conversation}/messages/{seq}/reminder": ONE_VALUE,
    "PUT /v1/rooms/{room}/pins/{seq}": ONE_VALUE,
    "PUT /v1/rooms/{room}/requests/{member}": ONE_VALUE,
    "PUT /v1/rooms/{room}/members/me": ONE_VALUE,
    "PUT /v1/files": "it uploads", "PUT /v1/files/{sha256}": "it uploads", "put_file": "it uploads",
    "change_contact": ONE_VALUE, "set_keys": "all of its fields are required",
    "put_user": "its field `changes` names what it sets, and the user's PUT sends it",
    "change_members": "its field `change` names what it sets, and the member's PATCH sends it",
    "operator PUT log/level": ONE_VALUE,
}
TRIED = set()


def tries(*names):
    TRIED.update(names)
    return lambda test: test


class Coverage(unittest.TestCase):
    def test_every_update_is_tried_or_has_a_reason(self):
        routes = {f"{method.upper()} {path}" for path, x in DOCUMENT["paths"].items()
                  for method in x.keys() & {"put", "patch"}}
        requests = {x for x in resolved(SCHEMAS["ClientFrame"])["properties"]
                    if x.startswith(("put_", "set_", "change_"))}
        of_operators = {f"operator {x}" for x in re.findall(
            r"\| ((?:PUT|PATCH) \S+)", (ROOT / "tests/node/access/operators.txt").read_text())}
        self.assertEqual(routes | requests | of_operators, TRIED | NOT_TRIED.keys())


class Updates(Development, Audited):
    maxDiff = None

    def setUp(self):
        self.begin("--directory")

    def check(self, write, read, /, **fields):
        """Each keyword is a field with a value that is not its default, and one that clears it.

        Names each field alone, while the others are set.
        """
        def shown():
            state = read()
            return {x: state.get(x) or None for x in fields}

        for name, (value, _) in fields.items():
            write({name: value})
        full = shown()
        self.assertEqual([x for x in fields if full[x] is None], [])
        for name, (value, cleared) in fields.items():
            write({name: cleared})
            now = shown()
            self.assertNotEqual(now[name], full[name], name)
            self.assertEqual(now, full | {name: now[name]}, f"after clearing {name}")
            write({name: value})
            self.assertEqual(shown(), full, f"after setting {name}")

    def route(self, token, route, /, **required):
        return lambda fields: self.does(token, route, required | fields)

    def request(self, token, member, login="quiet_login", /, **required):
        def write(fields):
            said = self.stream(token, login).ask(member, **required | fields)
            self.assertNotIn("error", said, fields)
        return write

    def reader(self, token, *paths):
        return lambda: {name: x for path in paths
                        for name, x in self.does(token, f"GET {path}").items()}


class OfUsers(Updates):
    @tries("PATCH /v1/me", "set_profile", "set_presence")
    def test_a_profile(self):
        token = self.ada.token
        read = self.reader(token, "me", f"presence?names={self.ada.name}")
        profile = {"display_name": ("Ada", ""), "avatar": ("https://example.org/a.png", "")}
        self.check(self.route(token, "PATCH me"), read, **profile,
                   visibility=("nobody", "contacts"))
        self.check(self.request(token, "set_profile"), read, **profile)
        self.request(token, "set_presence", "login")({"state": "away"})
        self.assertEqual(read()["visibility"], "nobody")

    @tries("PATCH /v1/me/privacy", "set_privacy")
    def test_privacy(self):
        token = self.ada.token
        for write in self.route(token, "PATCH me/privacy"), self.request(token, "set_privacy"):
            self.check(write, self.reader(token, "me/privacy"), receipts=(True, False),
                       listed=(True, False),
                       **dict.fromkeys(("write", "add", "mention"), ("nobody", "everybody")))

    @tries("PATCH /v1/conversations/{conversation}", "change_conversation")
    def test_a_conversation(self):
        def read():
            row, = (x for query in ("", "?which=hidden")
                    for x in self.does(token, f"GET conversations{query}")["conversations"])
            return row

        token, seq = self.ada.token, self.send(self.bob.token, self.room, "hi")
        wait_for(lambda: self.listed(token).get(self.room, {}).get("head") == seq)
        for write in (self.route(token, f"PATCH {self.here}"),
                      self.request(token, "change_conversation", conversation=self.room)):
            self.check(write, read, pinned=(True, False), muted_until=(FOREVER, 0),
                       hidden=(True, False), unread_from=(seq, 0), notify=("none", "all"))

    @tries("PUT /v1/conversations/{conversation}/threads/{seq}", "change_thread")
    def test_a_thread(self):
        token, root = self.ada.token, self.send(self.bob.token, self.room, "root")
        route = f"PUT {self.here}/threads/{root}"
        for write in (self.route(token, route),
                      self.request(token, "change_thread", conversation=self.room, root=root)):
            for following in True, False:
                write({"following": following})
                reply = self.send(self.bob.token, self.room, "reply", thread=root)
                write({"read": reply})
                shown = self.does(token, route, {"read": 1})
                self.assertEqual(shown["following"], following)
                self.assertEqual(shown["read"], reply)

    @tries("PUT /v1/me/push", "set_push")
    def test_push_options(self):
        def text():
            seq = self.send(self.bob.token, self.room, "secret")
            self.advance(120)
            pushed, = wait_for(lambda: [x for x in self.pushed() if x["seq"] == seq])
            return pushed["text"].rpartition(": ")[2]

        token, phone = self.ada.token, {"app": "ios", "token": "0a1b"}
        for write in (self.route(token, "PUT me/push", **phone),
                      self.request(token, "set_push", **phone)):
            for fields, shown in (({"hide_text": True}, "New message"),
                                  ({"words": {"message": "Post"}}, "Post"),
                                  ({"token": "2c3d", "thread_mentions": True}, "Post"),
                                  ({"hide_text": False}, "secret"), ({"hide_text": True}, "Post"),
                                  ({"words": {}}, "New message")):
                write(fields)
                self.assertEqual(text(), shown, fields)
            self.advance(3600)  # A device may set ten push tokens in an hour.


class OfBackends(Updates):
    @tries("PUT /v1/users/{name}")
    def test_a_user(self):
        self.does(self.key, "PUT rights-profiles/guest", {})
        write = self.route(self.key, f"PUT users/{self.ada.id}")
        self.check(write, lambda: write({}), display_name=("Ada", ""),
                   avatar=("https://example.org/a.png", ""), locked=(True, False),
                   confined=(True, False), directory=("staff", ""), data=({"a": 1}, {"a": None}),
                   rights=("guest", ""), moderator=(True, False))
        write({"locked": True, "locked_until": LATER})
        self.assertEqual(write({"display_name": "Eve"})["locked_until"], LATER)

    @tries("PUT /v1/rooms/{room}", "PATCH /v1/rooms/{room}", "change_room")
    def test_a_room(self):
        room = self.managed_room(self.ada)
        at, kind = f"rooms/{room}", self.room_type()
        read = self.reader(self.key, f"{at}/members", at)
        fields = {"title": ("a", "b"), "announcement": ("a", ""), "access": ("open", "closed"),
                  "quiet": (True, False), "keep": ({"seconds": 86400}, {}), "slow": (5, 0),
                  "inviters": ("member", "admin"), "newcomers": (7, 0), "tags": (["a"], []),
                  "history": ("shared", "joined"), "data": ({"a": 1}, {"a": None}),
                  "directory": ("staff", ""), "sealable": (True, False)}
        for write in (self.route(self.key, f"PUT {at}"), self.route(self.key, f"PATCH {at}"),
                      self.request(self.key, "change_room", room=room, if_changed=True)):
            self.check(write, read, **fields, members_mention_all=(True, False))
            self.check(write, read, **fields, type=(kind, ""))  # It excludes the last one.
            write({"type": ""})
            self.assertEqual(list(self.roles(room)), [self.ada.name])

    @tries("set_roster")
    def test_a_roster(self):
        room = self.managed_room(self.ada)
        self.does(self.key, f"PATCH rooms/{room}/members/{self.ada.id}", {"role": "admin"})
        self.check(
            self.request(self.key, "set_roster", room=room, members=[{"user": self.ada.name}]),
            self.reader(self.key, f"rooms/{room}"), title=("a", "b"), access=("open", "closed"),
            type=(self.room_type(), ""), tags=(["a"], []), data=({"a": 1}, {}),
            directory=("staff", ""))
        self.assertEqual(self.roles(room), {self.ada.name: "admin"})

    @tries("PATCH /v1/rooms/{room}/members/{member}")
    def test_a_member(self):
        room = self.managed_room(self.ada, type=self.room_type(aide=["write"]))
        self.check(self.route(self.key, f"PATCH rooms/{room}/members/{self.ada.id}"),
                   lambda: self.does(self.key, f"GET rooms/{room}/members?with=data")["members"][0],
                   app_role=("aide", ""),
                   muted_until=(FOREVER, 0), data=({"a": 1}, {"a": None}))

    @tries("PUT /v1/tenants/{tenant}", "PUT /v1/tenants/{tenant}/quotas", "put_tenant",
           "put_quotas", "PUT /v1/tenants/{tenant}/deletion")
    def test_a_tenant(self):
        at = "tenants/north"
        read = self.reader(self.key, at)
        for tenant, quotas in ((self.route(self.key, f"PUT {at}"),
                                self.route(self.key, f"PUT {at}/quotas")),
                               (self.request(self.key, "put_tenant", tenant="north"),
                                self.request(self.key, "put_quotas", tenant="north"))):
            tenant({"suspended": True})
            self.check(quotas, read, max_users=(5, 0), max_file_bytes=(6, 0),
                       max_messages_per_minute=(7, 0))
            before = read()
            tenant({})
            self.assertEqual((read(), before["state"]), (before, "suspended"))
            date = self.does(self.key, f"PUT {at}/deletion", {"after_days": 30})["delete_at"]
            for fields in {}, {"suspended": True}:
                tenant(fields)
                self.assertEqual(read(), before | {"delete_at": date})
            self.refused("conflict", self.key, f"PUT {at}", {"suspended": False})
            self.does(self.key, f"DELETE {at}/deletion")
            tenant({"suspended": False})
            self.assertEqual(read(), before | {"state": "active"})

    @tries("PUT /v1/settings", "put_settings")
    def test_the_settings(self):
        kind = self.room_type()
        for write in self.route(self.key, "PUT settings"), self.request(self.key, "put_settings"):
            self.check(write, self.reader(self.key, "settings"), registration=("closed", "local"),
                       directory=("staff", ""), room_type=(kind, ""),
                       presence=("nobody", "contacts"), search=(True, False))


class OfOperators(Updates):
    def command(self, *words, **options):
        """Each keyword returns the arguments for a value of its field."""
        def write(fields):
            (name, value), = fields.items()
            done = ctl(self.node, *words, *options[name](value))
            self.assertEqual(done.returncode, 0, done.stderr)
        return write

    @tries("operator PATCH webhooks/$webhook")
    def test_a_webhook(self):
        url = self.enterContext(Receiver()).url
        number = self.operate("POST webhooks", {"url": url})["id"]
        at = f"webhooks/{number}"
        filters = {"events": ["message.created"], "rooms": [self.room], "users": [self.ada.name],
                   "kinds": ["card"], "tags": ["a"]}
        fields = {x: (value, []) for x, value in filters.items()} | {
            "url": (url, f"{url}2"), "with": (["people"], []), "content": (True, False)}
        self.check(lambda x: self.operate(f"PATCH {at}", x), lambda: self.operate(f"GET {at}"),
                   **fields, own_key=("dev/all", ""), state=("off", "on"))
        options = {name: lambda x, y=option: [y, *(x or ["all"])] for name, option in zip(
            filters, ("--events", "--room", "--user", "--kind", "--tag"), strict=True)}
        options |= {"url": lambda x: ["--url", x], "with": lambda x: ["--with", *(x or ["none"])],
                    "content": lambda x: ["--content" if x else "--no-content"]}
        self.check(self.command("webhook", "change", number, **options),
                   lambda: self.operate(f"GET {at}"), **fields)
        self.assertEqual(self.operate(f"GET {at}")["state"], "off")

    @tries("operator PATCH push/$pushApp")
    def test_a_push_app(self):
        def read():
            return self.operate("GET push")["apps"][0]

        before = read()
        self.operate("PATCH push/ios", {"off": True})
        self.assertEqual(read(), before | {"state": "off"})
        self.check(self.command("push", "change", "ios", topic=lambda x: ["--topic", x],
                                team=lambda x: ["--team", x],
                                text=lambda x: ["--text" if x else "--no-text"]),
                   read, topic=("org.example.a", "org.example.b"), text=(True, False),
                   team=("TEAM111111", "TEAM222222"))
        self.assertEqual([read()[x] for x in ("state", "key_id", "url")],
                         ["off", before["key_id"], before["url"]])

    @tries("operator PUT backups/schedule")
    def test_the_backup_schedule(self):
        target = self.folder()
        fields = {"keep": (3, 0), "rate": (8 << 20, 16 << 20), "continuous": (True, False),
                  "allow_missing_files": (True, False)}
        for write in (
                lambda x: self.operate("PUT backups/schedule",
                                       {"target": target, "every_seconds": 21600, **x}),
                self.command("backup", "schedule", target, "--every", "6h",
                             keep=lambda x: ["--keep", x], rate=lambda x: ["--rate", x >> 20],
                             continuous=lambda x: [f"--continuous={str(x).lower()}"],
                             allow_missing_files=lambda x: [
                                 f"--allow-missing-files={str(x).lower()}"])):
            self.check(write, lambda: self.operate("GET backups"), **fields)

    def test_a_key_with_a_new_secret(self):
        def expiry():
            return next(x["expires"] for x in self.node.ctl("key", "list")["keys"]
                        if x["key"] == "desk")

        def by_command(expires):
            return ctl(self.node, "key", "add", "office", "desk", "--scope", "read", "--yes",
                       *(["--expires", expires] if expires else [])).returncode == 0

        def by_route(expires):
            body = {"name": "desk", "scopes": ["read"]} | ({"expires": expires} if expires else {})
            return self.node.operate("POST", "users/@office/keys", body).status < 300

        for write, never, year in (by_command, "never", 2040), (by_route, FOREVER, 2050):
            self.assertTrue(write(f"{year}-01-01T00:00:00Z"))
            before = expiry()
            self.assertEqual((write(None), expiry()), (True, before))
            self.assertEqual((write(never), expiry()), (True, 0))
        self.assertTrue(by_command("1h"))
        self.advance(7200)
        self.assertEqual([by_command(None), by_route(None)], [False, False])


if __name__ == "__main__":
    unittest.main()
