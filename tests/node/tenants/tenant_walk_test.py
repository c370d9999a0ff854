#!/usr/bin/env python3
"""In every route and request, what belongs to another tenant answers as if it did not exist."""
import http.client
import itertools
import json
import re
import string
import time
import unittest
from collections.abc import Callable, Iterator
from typing import Any

import api_document
import http_node
from app_backend import LONG, Stream, numbers
from tenant_backend import Key, OneNode, School, random_word, tenant_field, without
from walk_table import (ALWAYS_ALIKE, ANSWER_WHEN_DONE, BATCH, NAMELESS_REQUESTS, NAMELESS_ROUTES,
                        NAMING_REQUESTS, NAMING_ROUTES, OF_ALL_TENANTS, RECEIPTS, Sample)
from webhook_receiver import wait_for

Things = dict[str, list[str]]  # What each placeholder stands for.
NAMING = NAMING_ROUTES + NAMING_REQUESTS
NAMELESS = NAMELESS_ROUTES + NAMELESS_REQUESTS
BEFORE_LOGIN = {"hello", "register", "login", "quiet_login", "prove"}
UNANSWERED = {"ack", "pong"}
CHANGE_THE_ASKER = {"act_for", "logout", "logOut", "closeOwnAccount", "revokeOtherDevices"}
UNSUSPICIOUS_FRAMES = {"session", "conversation", "ping", "pong", "can"}


def is_route(what: str) -> bool:
    return " " in what


def target_of(route: str) -> tuple[str, str]:
    method, path = route.split()
    return method, path if path.startswith("/") else f"/v1/{path}"


def name_of(what: str) -> str:
    return api_document.operation_of(*target_of(what))["operationId"] if is_route(what) else what


def altered(thing: str) -> str:
    """Returns a name or an id of the same form and shard, which nothing has."""
    if thing.isdigit() and len(thing) < 8:
        return str(int(thing) + 1000)
    return thing[:-6] + ("b" if thing[-6] == "a" else "a") + thing[-5:]


def filled(sample: Sample, values: dict[str, str]) -> Sample:
    what, body = sample
    values = {**values, "counter": str(next(numbers))}
    if isinstance(body, dict):
        text = json.dumps(body).replace('"$feed"', "$feed")
        body = json.loads(string.Template(text).substitute(values))
    return string.Template(what).substitute(values), body


def choices(sample: Sample, things: Things) -> Iterator[dict[str, str]]:
    """Yields each combination of the things that the sample names."""
    used = sorted(set(re.findall(r"\$(\w+)", str(sample))) & things.keys())
    for values in itertools.product(*(things[x] for x in used)):
        if is_route(sample[0]) or not any(":" in x for x in values):
            yield dict(zip(used, values))


def comparable(answer: Any, named: dict[str, str]) -> str:
    """Replaces what the request named, and what differs between any two answers."""
    text = json.dumps(without(answer, "time", "created", "expires", "seq", "request"),
                      sort_keys=True)
    for value in named.values():
        text = re.sub(rf"\b{re.escape(re.sub('^(@|id:|key:)', '', value))}\b", "THING", text)
    return re.sub(r"u-[a-z2-7]{26}|[0-9a-f]{16,}", "THING", text)


def is_accepted(answer: Any) -> bool:
    return answer["status"] < 400 if "status" in answer else "error" not in answer


def is_final(receipt: Any) -> bool:
    return not re.search('"state": "(deleting|erasing|pending)"', json.dumps(receipt))


class OutOfNamesError(Exception):
    """The asker has tried all the unknown names that an hour allows."""


class Asker:
    """Sends the samples from its own school, over HTTP or over the WebSocket."""

    def __init__(self, test: OneNode, own: School, token: str, **fields: str) -> None:
        self.test = test
        self.ours = {"own": own.closed, "managed": own.open, "friend": own.ada.name}
        self.token = token
        self.fields = {**tenant_field(token), **fields}
        self.connection = http.client.HTTPConnection("127.0.0.1", test.node.port,
                                                     timeout=http_node.PATIENCE)
        test.addCleanup(self.connection.close)
        self.stream = self.connect()

    def connect(self) -> Stream:
        stream = self.test.stream(self.token, "quiet_login")
        if user := self.fields.get("Parley_As"):
            self.test.assertIn("session", stream.ask("act_for", name=user))
        return stream

    def ask(self, sample: Sample) -> Any:
        """Repeats what may be repeated: a directory takes only five searches a second."""
        until = time.time() + http_node.PATIENCE
        while True:
            said = self.over_http(*sample) if is_route(sample[0]) else self.over_stream(*sample)
            if "'retryable': True" not in str(said) or "stale_keys" in str(said):
                return said
            if "too many names" in str(said):
                raise OutOfNamesError
            self.test.assertLess(time.time(), until, (sample, said))
            time.sleep(0.05)

    def finished(self, sample: Sample, values: dict[str, str], said: Any) -> Any:
        """Waits for the end of a deletion or an erasure, and returns what it has answered."""
        what, body = sample
        receipt = filled((RECEIPTS[what], body), values)
        final = wait_for(lambda: is_final(x := self.ask(receipt)) and x)
        if what == RECEIPTS[what]:
            said = final
        elif what in ANSWER_WHEN_DONE and said.get("status") != 204:
            said = self.ask(filled(sample, values))
        return without([said, final], "waits_for")  # It names the job's step at that moment.

    def differences(self, sample: Sample, things: Things) -> Iterator[str]:
        """Compares the answers for the things with those for some that do not exist.

        An app's id or key is local to a tenant. So earlier samples have made a user or a room of
        the asker's own for both, and deleting those takes time.
        """
        for named in choices(sample, things):
            both = named, {x: altered(value) for x, value in named.items()}
            said = [self.ask(filled(sample, self.ours | x)) for x in both]
            if sample[0] in RECEIPTS and all(map(is_accepted, said)):
                said = [self.finished(sample, self.ours | x, y) for x, y in zip(both, said)]
            one, other = map(comparable, said, both)
            if one != other:
                yield f"{sample} with {named}\n  theirs: {one}\n  absent: {other}"

    def over_http(self, route: str, body: Any) -> Any:
        said = http_node.ask(self.connection, *target_of(route), body, self.token, **self.fields)
        is_json = said.fields.get("Content-Type", "").endswith("json")
        return {"status": said.status, "fields": sorted(said.fields),
                "body": said.json if is_json else said.bytes.decode("latin-1")}

    def over_stream(self, request: str, body: Any) -> Any:
        if request in BEFORE_LOGIN:
            with Stream(self.test.node) as stream:
                return stream.ask(request, **body)
        if request in CHANGE_THE_ASKER:
            return self.connect().ask(request, **body)
        if request in UNANSWERED:
            stream = self.connect()
            frames = [{"id": 98, request: body}, {"id": 99, "ping": {}}]
            stream.loop.run_until_complete(stream.socket.send(json.dumps(frames)))
            return stream.frame(lambda x: x.get("id") == 99 or "closing" in x)
        self.stream.frames.clear()
        return self.stream.ask(request, **body)


class Walk(OneNode):
    options = ("--notices", "--directory")

    def things_of(self, x: School) -> Things:
        """Also gives the school a feed and, if it is a tenant, a service."""
        only = ("--tenant", x.key.tenant) if x.key.tenant else ()
        feed = str(self.node.ctl("webhook", "add", "--pull", *only)["id"])
        self.addCleanup(self.node.ctl, "webhook", "remove", feed)
        users = [x.bob.name]
        if x.key.tenant:
            users.append(f"office-{random_word()}")
            self.bound_key(x.key.tenant, users[-1])
        rooms = [x.closed, x.open, x.live, f"key:{x.room_key}"]
        return {
            "room": rooms, "chat": [*rooms, x.direct, f"@{x.bob.name}"],
            "user": [*users, x.ada.id], "at": [*(f"@{name}" for name in users), x.ada.id],
            "bob": [x.bob.name], "bob_id": [self.does(x.bob.token, "GET me")["user_id"]],
            "id": [x.ada.id.removeprefix("id:")], "key": [x.room_key],
            "file": [x.file["sha256"]], "picture": [x.avatar], "word": [x.word],
            "code": [x.link["code"]], "link": [x.link["link"]], "feed": [feed],
            "device": [self.does(x.bob.token, "GET devices")["devices"][0]["device"]],
            "tenant": [x.key.tenant or "no-tenant"]}

    def as_user(self, own: School) -> Asker:
        return Asker(self, own, self.device_of(own.key, own.ada.id).token)

    def as_bound_key(self, own: School) -> Asker:
        return Asker(self, own, self.bound_key(own.key.tenant))

    def as_key_for_user(self, own: School) -> Asker:
        return Asker(self, own, self.bound_key(own.key.tenant), Parley_As=own.ada.name)

    def as_unbound_key(self, own: School) -> Asker:
        return Asker(self, own, own.key)

    def assert_nothing_shows(self, asker: Asker, samples: list[Sample], *secrets: str) -> None:
        for sample in samples:
            said = json.dumps(asker.ask(filled(sample, asker.ours)))
            self.assertEqual([x for x in secrets if x in said], [], sample)

    def walk(self, asker_of: Callable[[School], Asker], our_key: Key, their_key: Key) -> None:
        own = self.school(our_key)
        theirs = self.school(their_key, "" if their_key.tenant else f"@bob-{random_word()}")
        asker, things = asker_of(own), self.things_of(theirs)
        if asker.token is self.key:  # It may create chosen names, and a service has taken its own.
            things = {x: [y for y in values if "office-" not in y] for x, values in things.items()}
        online = self.stream(self.device_of(their_key, theirs.bob.id).token)
        before = self.state_of(theirs)
        skipped = OF_ALL_TENANTS if isinstance(asker.token, Key) else set()
        naming, nameless = ([x for x in samples if name_of(x[0]) not in skipped]
                            for samples in (NAMING, NAMELESS))
        harmless = [x for x in nameless if name_of(x[0]) not in CHANGE_THE_ASKER]

        self.assert_nothing_shows(asker, harmless, theirs.word, theirs.ada.name, theirs.bob.name,
                                  theirs.closed, theirs.open, theirs.direct)
        differences, askers = [], [asker]
        for sample in naming:
            try:
                differences += askers[-1].differences(sample, things)
            except OutOfNamesError:
                askers.append(asker_of(self.school(our_key)))
                differences += askers[-1].differences(sample, things)
        self.assertFalse(bool(differences), "\n" + "\n".join(differences))
        for asker in askers:  # Their own messages now mention the other school's users.
            self.assert_nothing_shows(asker, [x for x in harmless if x[0].startswith("GET")],
                                      theirs.word)
        for sample in nameless:
            if sample not in harmless:
                last = own._replace(ada=self.user_in(our_key))
                self.assert_nothing_shows(asker_of(last), [sample], theirs.word)

        online.ask("ping")
        self.assertEqual([x for x in online.frames if not x.keys() & UNSUSPICIOUS_FRAMES], [])
        self.assert_state(theirs, before)

    def test_a_user_finds_nothing_of_another_tenant(self) -> None:
        self.walk(self.as_user, self.tenant(), self.tenant())

    def test_a_bound_key_finds_nothing_of_another_tenant(self) -> None:
        self.walk(self.as_bound_key, self.tenant(), self.tenant())

    def test_a_key_that_names_a_tenant_finds_nothing_of_another(self) -> None:
        self.walk(self.as_unbound_key, self.tenant(), self.tenant())

    def test_a_user_of_no_tenant_finds_nothing_of_any(self) -> None:
        self.walk(self.as_user, self.key, self.tenant())

    def test_a_bound_key_finds_nothing_outside_of_tenants(self) -> None:
        self.walk(self.as_bound_key, self.tenant(), self.key)

    @unittest.skipUnless(LONG, "it runs with PARLEY_LONG")
    def test_no_other_asker_finds_anything_either(self) -> None:
        self.walk(self.as_user, self.tenant(), self.key)
        self.walk(self.as_key_for_user, self.tenant(), self.tenant())
        self.walk(self.as_unbound_key, self.key, self.tenant())

    def test_each_sample_can_tell_what_exists_from_what_does_not(self) -> None:
        """A sample that is always refused would pass the walk and prove nothing."""
        blind = set()
        for samples in (NAMING_ROUTES, NAMING_REQUESTS):
            own = self.school(self.tenant())
            things, askers = self.things_of(own), (self.as_user(own), self.as_unbound_key(own))
            self.stream(own.bob.token)  # He is online.
            untold = {name_of(x[0]) for x in samples}
            for sample in samples:
                if name_of(sample[0]) in untold and any(any(x.differences(sample, things))
                                                        for x in askers):
                    untold.remove(name_of(sample[0]))
            blind |= untold
        self.assertEqual(blind, ALWAYS_ALIKE)

    def test_the_receipts_of_another_tenant_do_not_show(self) -> None:
        key = self.tenant()
        ada, room_key = self.user_in(key), f"hall-{random_word()}"
        room = self.room_in(key, name=room_key)
        things = {"at": [ada.id, f"@{ada.name}"], "user": [ada.name],
                  "chat": [room, f"key:{room_key}"], "tenant": [key.tenant]}
        own = self.school(self.tenant())
        askers = self.as_bound_key(own), self.as_unbound_key(own)
        samples = [x for x in NAMING if x[0] in RECEIPTS and name_of(x[0]) not in OF_ALL_TENANTS]
        for route, state in ("DELETE {}", "deleted"), ("POST {}/erasure", "erased"):
            for subject in f"users/{ada.id}", f"conversations/{room}":
                self.does(key, route.format(subject))
                wait_for(lambda x=subject, y=state:
                         self.does(key, f"GET {x}/deletion")["state"] == y)
            self.assertEqual([x for asker in askers for sample in samples
                              for x in asker.differences(sample, things)], [])

    def test_names_of_another_tenant_use_up_the_unknown_names_of_an_hour(self) -> None:
        eve = self.user_in(self.tenant())
        for name in (eve.name, altered(eve.name)):
            phone = self.stream(self.user_in(self.tenant()).token, "quiet_login")
            codes = [phone.ask("profile", name=name)["error"]["code"] for _ in range(110)]
            self.assertEqual((codes[0], codes[-1]), ("unknown_user", "too_fast"))

    def test_a_user_may_send_nothing_that_is_for_services(self) -> None:
        own = self.school(self.tenant())
        things = {x: values[0] for x, values in self.things_of(own).items()}
        reference = (api_document.ROOT / "docs/reference/requests.md").read_text(encoding="utf-8")
        of_services = [x.partition("`")[0] for x in reference.split("### `")
                       if "Who may send it: services" in x]
        self.assertIn("delete_tenant", of_services)
        asker = self.as_user(own)
        codes = [(x[0], asker.ask(filled(x, asker.ours | things)).get("error", {}).get("code"))
                 for x in NAMING + NAMELESS if x[0] in of_services]
        self.assertEqual([x for x in codes if x[1] != "forbidden"], [])

    def test_an_import_by_id_changes_no_room_of_another_tenant(self) -> None:
        """Ids of rooms are global, so only an unbound key may import by them."""
        theirs, other = self.school(self.tenant()), self.tenant()
        before = self.state_of(theirs)
        bound = self.bound_key(other.tenant)
        for room in (theirs.closed, theirs.open):
            for named in (room, altered(room)):
                self.refused("forbidden", bound, "POST imports", {**BATCH, "room": named})
            self.refused("conflict", other, "POST imports", {**BATCH, "room": room})
        self.assert_state(theirs, before)


class Coverage(OneNode):
    def test_the_table_has_every_route_and_request_of_the_node(self) -> None:
        document = self.does("", "GET openapi.json")
        routes = {x["operationId"] for path in document["paths"].values() for x in path.values()}
        requests = document["components"]["schemas"]["ClientFrame"]["properties"].keys() - {"id"}
        self.assertEqual({name_of(x) for x, _ in NAMING + NAMELESS if is_route(x)}, routes)
        self.assertEqual({x for x, _ in NAMING + NAMELESS if not is_route(x)}, requests)


if __name__ == "__main__":
    unittest.main()
