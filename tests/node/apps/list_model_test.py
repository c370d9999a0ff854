#!/usr/bin/env python3
"""In random histories with crashes, the list agrees with a recount from each user's history.

PARLEY_SEEDS histories of each kind are tried, from the seed PARLEY_FIRST_SEED on.
"""
import collections
import contextlib
import functools
import http.client
import itertools
import os
import random
import unittest
from collections.abc import Callable
from typing import Any
from urllib.parse import urlencode

from app_backend import BACKEND, ClusterApp, Requests, Stream, User, add_key, unique
from dev.dev_node import DevNode
from http_node import PATIENCE, Answer, Node, exchange
from list_model import SETTINGS, Copy, Entry, History, Row, expected_list, only, stated
from webhook_receiver import wait_for

FIRST_SEED = int(os.environ.get("PARLEY_FIRST_SEED", "1"))
SEEDS = range(FIRST_SEED, FIRST_SEED + int(os.environ.get("PARLEY_SEEDS", "1")))
ROUNDS, STEPS = 4, 80
ROOMS, PARTNERS = 16, 6  # With their chats among themselves, the users have 24 conversations.
TAGS = ("billing", "open", "sale")
WORDS = ("Red", "Green", "Bike", "House")
LOOKS_BEFORE_A_REQUEST = 8
YEAR_2100 = 4_102_444_800_000_000


class Life:
    """One seeded history."""

    def __init__(self, test: "Lives", seed: int) -> None:
        self.test, self.dice = test, random.Random(seed)
        people = [test.user() for _ in range(3 + PARTNERS)]
        self.people = {x.name: x for x in people}
        self.users = list(self.people)[:3]
        self.members: dict[str, list[Entry]] = {}  # Former ones too.
        self.rooms: dict[str, Row] = {}
        self.log: dict[str, list[str]] = collections.defaultdict(list)
        self.edits: dict[tuple[str, int], int] = collections.Counter()
        self.reactions: set[tuple[str, str, int, str]] = set()
        self.copies = {x: Copy() for x in self.users}
        self.precise_changes = 0
        self.saw_partial = False
        self.phones = {x: test.does(test.key, f"POST users/@{x}/sessions", {})["token"]
                       for x in self.users}
        self.received: dict[tuple[str, str], set[int]] = {}

        self.timed = self.expiring, self.trimmed = self.add_room(), self.add_room()
        self.threaded = self.add_room(type="team")
        self.request(self.expiring, "", "PATCH conversations/{}/disappearing", {"seconds": 10})
        for _ in range(6):
            self.send(self.dice.choice(self.members[self.expiring]))
        self.first_to_expire = self.members[self.expiring][0].head()
        self.keep()
        while len(self.rooms) < ROOMS:
            self.add_room()
        for first, second in itertools.combinations(people, 2):
            if first.name in self.users:
                self.add_chat(second, first)
        for user in self.users:
            test.assertEqual(len(test.listed(self.people[user].token)), len(self.list_of(user)))
            for entry in self.list_of(user):
                self.received[user, entry.conversation] = set(range(entry.head() + 1))
        self.busy = [*self.timed, self.threaded, *list(self.members)[ROOMS - 1:][:2]]

    def add_room(self, **more: Any) -> str:
        labels = self.labels()
        room = self.test.managed_room(*(self.people[x] for x in self.users), **labels, **more)
        self.rooms[room] = labels
        self.members[room] = [self.entry(x, room, "room", **labels) for x in self.users]
        return room

    def add_chat(self, sender: User, other: User) -> None:
        chat = self.test.does(sender.token, f"POST conversations/@{other.name}/messages",
                              {"text": "hello"}, Idempotency_Key=unique("key"))["conversation"]
        self.members[chat] = [self.entry(sender.name, chat, "direct", title=other.name, read=1),
                              self.entry(other.name, chat, "direct", title=sender.name)]

    def labels(self) -> Row:
        return {"title": " ".join([*self.dice.sample(WORDS, 2), unique("no")]),
                "tags": sorted(self.dice.sample(TAGS, self.dice.randint(0, 3)))}

    def entry(self, user: str, conversation: str, kind: str, **more: Any) -> Entry:
        def load() -> History:
            pages = self.pages(user, f"conversations/{conversation}/messages", {"limit": 256})
            if conversation == self.trimmed:  # History shows a deletion before it is durable.
                self.test.does(self.test.key, f"GET rooms/{conversation}/members")
            return History([x for page in reversed(pages) for x in page["messages"]],
                           pages[0]["first"])
        first, = self.get(user, f"conversations/{conversation}/messages", {})["messages"]
        return Entry(user, conversation, kind, load=load, sort_time=first["time"], **more)

    def list_of(self, user: str) -> list[Entry]:
        return [x for entries in self.members.values() for x in entries if x.user == user]

    def get(self, user: str, path: str, query: Row) -> Any:
        page = self.test.does(self.people[user].token, f"GET {path}?{urlencode(query)}")
        self.saw_partial |= page.get("partial", False)
        return page

    def pages(self, user: str, path: str, query: Row) -> list[Any]:
        pages = [self.get(user, path, query)]
        while "next" in pages[-1]:
            self.test.assertLess(len(pages), 100, query)
            pages.append(self.get(user, path, {**query, "page": pages[-1]["next"]}))
        return pages

    def note(self, text: str) -> None:
        for conversation in self.members:
            self.log[conversation].append(text)

    def story(self, entry: Entry, what: object) -> str:
        text = "\n  ".join([f"{what} of {entry.user} in {entry.conversation}, after:",
                            *self.log[entry.conversation]])
        for number, name in enumerate(self.people):
            text = text.replace(name, f"user{number}")
        return text

    def forget(self, conversation: str) -> None:
        for entry in self.members[conversation]:
            entry.loaded = None

    def request(self, conversation: str, user: str, route: str, body: Any = None) -> Any:
        """Without a user the backend asks. Returns None if the target has just been deleted."""
        said = self.test.ask(self.people[user].token if user else self.test.key,
                             route.format(conversation), body, Idempotency_Key=unique("key"))
        answer = said.json if said.bytes else {}
        self.log[conversation].append(f"{user or 'backend'}: {route} {body or ''} "
                                      f"-> {only(answer, ('seq', 'code')) or said.status}")
        self.forget(conversation)
        if answer.get("code") == "unknown_message" and conversation in self.timed:
            return None
        self.test.assertLess(said.status, 300, self.story(self.members[conversation][0], answer))
        return answer

    # Steps

    def write(self, entry: Entry, route: str, body: Any, apart: bool, **query: Any) -> Any:
        seq = entry.head() + 1
        unseen_from = 0 if apart else self.dice.choice(
            [0, 1, 1, seq, self.dice.randint(1, seq), max(1, seq - 2)])
        if unseen_from:
            (query if body is None else body)["unseen_from"] = unseen_from
        route += f"?{urlencode(query)}" if query else ""
        answer = self.request(entry.conversation, entry.user, route, body)
        if answer is not None and not apart:
            entry.wrote(seq, unseen_from)
        return answer

    def content(self, entry: Entry) -> Row:
        return {"text": unique("text"),
                "mentions": [x.user for x in self.members[entry.conversation]
                             if self.dice.random() < 0.15]}

    def target(self, entry: Entry, own: bool = False) -> Any:
        found = [x for x in entry.messages() if not own or x["sender"] == entry.user]
        return self.dice.choice(found[-self.dice.choice([1, 3, 100]):]) if found else None

    def send(self, entry: Entry) -> None:
        body = self.content(entry)
        if self.dice.random() < 0.3 and (root := self.target(entry)) and "thread" not in root:
            body["thread"] = root["seq"]
        apart = "thread" in body and entry.conversation == self.threaded
        if (sent := self.write(entry, "POST conversations/{}/messages", body, apart)) and not apart:
            for member in self.members[entry.conversation]:
                if not member.last_seq:
                    member.hidden, member.sort_time = False, sent["time"]

    def edit(self, entry: Entry) -> None:
        if (x := self.target(entry, own=True)) and self.edits[entry.conversation, x["seq"]] < 8:
            self.edits[entry.conversation, x["seq"]] += 1
            self.write(entry, f"PATCH conversations/{{}}/messages/{x['seq']}", self.content(entry),
                       "apart" in x)

    def react(self, entry: Entry) -> None:
        if x := self.target(entry):
            reaction = (entry.user, entry.conversation, x["seq"], self.dice.choice(["yes", "no"]))
            method = "DELETE" if reaction in self.reactions else "PUT"
            self.reactions ^= {reaction}
            self.write(entry, f"{method} conversations/{{}}/messages/{x['seq']}/reactions", None,
                       "apart" in x, reaction=reaction[-1])

    def recall(self, entry: Entry) -> None:
        if x := self.target(entry, own=True):
            self.write(entry, f"DELETE conversations/{{}}/messages/{x['seq']}", None, "apart" in x)

    def hide(self, entry: Entry) -> None:
        if x := self.target(entry):
            self.request(entry.conversation, entry.user,
                         f"DELETE conversations/{{}}/messages/{x['seq']}?for=me")
            entry.hidden_seqs.add(x["seq"])

    def read(self, entry: Entry) -> None:
        seq = self.dice.randint(max(1, entry.read - 1), entry.head())
        self.request(entry.conversation, entry.user, "PUT conversations/{}/read", {"seq": seq})
        entry.mark_read(seq)

    def read_all(self, entry: Entry) -> None:
        self.test.does(self.people[entry.user].token, "POST read")
        for x in self.list_of(entry.user):
            self.log[x.conversation].append(f"{x.user}: POST read")
            x.mark_read(max((y["seq"] for y in x.unread()), default=0))

    def arrange(self, entry: Entry) -> None:
        mute = 0 if entry.muted_until else self.dice.choice(["forever", "forever", YEAR_2100])
        name, value = self.dice.choice(
            [("pinned", not entry.pinned), ("hidden", not entry.hidden), ("muted_until", mute)])
        self.request(entry.conversation, entry.user, "PATCH conversations/{}", {name: value})
        setattr(entry, name, value)

    def leave_or_join(self, entry: Entry) -> None:
        room = entry.conversation
        if entry.last_seq:
            self.request(room, "", "POST rooms/{}/members", {"members": [entry.user]})
            entry.joined(entry.head())
            vars(entry).update(self.rooms[room])
        elif room in self.rooms and sum(not x.last_seq for x in self.members[room]) > 1:
            if any("killed" in x for x in self.log[room]):  # See testing.md, "Known gaps".
                self.get(entry.user, "conversations", {"limit": 1})
            self.request(room, "", f"DELETE rooms/{{}}/members/@{entry.user}")
            entry.left(entry.head())
        row = self.wait_until_listed(entry, "first_seq", "last_seq", "title", "tags")
        if entry.last_seq:
            self.test.assertAlmostEqual(row["active"], entry.active(), delta=PATIENCE * 1_000_000)
            entry.left_at = row["active"]

    def relabel(self, entry: Entry) -> None:
        room = entry.conversation
        name, value = self.dice.choice(list(self.labels().items()))
        if room in self.rooms and self.rooms[room][name] != value:
            self.request(room, "", "PATCH rooms/{}", {name: value})
            self.rooms[room][name] = value
            for member in self.members[room]:
                if not member.last_seq:
                    setattr(member, name, value)
                    self.wait_until_listed(member, name)

    def keep(self, count: int = 4) -> None:
        self.request(self.trimmed, "", "PATCH rooms/{}", {"keep": {"messages": count}})

    def wait_until_listed(self, entry: Entry, *names: str) -> Row:
        def listed() -> list[Row]:
            rows = self.get(entry.user, "conversations", {"which": "all"})["conversations"]
            return [x for x in rows if x["conversation"] == entry.conversation
                    and only(stated(x), names) == only(vars(entry), names)]
        try:
            return wait_for(listed)[0]
        except AssertionError as error:
            raise AssertionError(self.story(entry, only(vars(entry), names))) from error

    def step(self) -> None:
        conversation = self.dice.choice(self.dice.choice([self.busy, list(self.members)]))
        entry = self.dice.choice(self.members[conversation])
        weights = {self.hide: 8, self.read: 6, self.arrange: 12, self.read_all: 0.7}
        if entry.last_seq:
            weights[self.leave_or_join] = 25
        else:
            weights |= {self.send: 45, self.edit: 10, self.react: 8, self.recall: 10,
                        self.leave_or_join: 5, self.relabel: 4}
        self.dice.choices(list(weights), list(weights.values()))[0](entry)

    # Devices

    def connect(self, user: str) -> Stream:
        def log_in() -> list[Stream]:
            with contextlib.ExitStack() as stack:
                phone = stack.enter_context(Stream(self.test.node))
                said = phone.ask("login", name=user, token=self.phones[user], auto_ack=True)
                if said.get("error", {}).get("retryable"):
                    return []
                self.test.assertIn("session", said)
                wait_for(lambda: "conversations" in phone.ask("conversations", limit=1))
                stack.pop_all()
                return [phone]
        self.note(f"{user} connects")
        return wait_for(log_in)[0]

    def receive(self, user: str, phone: Stream) -> None:
        def settles(conversation: str, seq: int, frame: Any) -> bool:
            x = frame.get("message") or frame.get("conversation") or {}
            return x.get("conversation") == conversation and (
                x.get("seq") == seq or x.get("trimmed", False) and x["first_seq"] > seq)
        self.forget(self.trimmed)
        for entry in self.list_of(user):
            received = self.received[user, entry.conversation]
            for seq in sorted(entry.contents().keys() - received):
                try:
                    phone.frame(functools.partial(settles, entry.conversation, seq))
                except TimeoutError:
                    self.test.fail(self.story(entry, f"{seq} did not reach the device"))
                received.add(seq)

    def rest(self, users: list[str]) -> None:
        for user in users:
            with self.connect(user) as phone:
                self.receive(user, phone)
        for user in users:
            many = max(8, sum(x.may_rest() for x in self.list_of(user)) * 3 // 4)
            self.wait_for_rests(user, many)
            self.note(f"the list of {user} rests")

    def wait_for_rests(self, user: str, count: int) -> None:
        """A new leader of the user's shard puts nothing to rest until the next request."""
        def has_rested() -> bool:
            if next(looks) > LOOKS_BEFORE_A_REQUEST:
                self.get(user, "conversations", {"limit": 1})
            return self.test.resting(user) >= count
        looks = itertools.count()
        wait_for(has_rested, backs_off=True)

    # Comparisons

    def timed_histories(self, user: str) -> list[History]:
        entries = [x for x in self.list_of(user) if x.conversation in self.timed]
        for entry in entries:
            entry.loaded = None
        return [x.history() for x in entries]

    def steadily(self, compare: Callable[[str, Row], None], user: str, query: Row) -> None:
        """Repeats a failed comparison only if expiry or retention has changed the history, or if
        the node has marked its answer as partial, as it does during a slow election."""
        def agrees() -> bool:
            before = [x.history() for x in self.list_of(user) if x.conversation in self.timed]
            self.saw_partial = False
            try:
                compare(user, query)
            except AssertionError:
                if self.timed_histories(user) == before and not self.saw_partial:
                    raise
                return False
            return True
        wait_for(agrees)

    def compare_row(self, entry: Entry, row: Row, query: Row) -> None:
        expected = entry.row()
        if "previews" not in query:
            expected.pop("preview", None)
        if stated(row) != expected or row["read"] not in entry.allowed_reads():
            self.test.assertEqual(stated(row), expected, self.story(entry, query))
            self.test.assertIn(row["read"], entry.allowed_reads(), self.story(entry, query))

    def compare_list(self, user: str, query: Row) -> None:
        pages = self.pages(user, "conversations", query)
        rows = [x for page in pages for x in page["conversations"]]
        entries = {x.conversation: x for x in self.list_of(user)}
        for row in rows:
            self.compare_row(entries[row["conversation"]], row, query)
        listed = expected_list(self.list_of(user), query)[0]
        order = [x["conversation"] for x in rows]
        for entry in listed:
            if entry.conversation not in order:
                self.test.fail(self.story(entry, f"{query} lacks the row"))
        self.test.assertEqual(order, [x.conversation for x in listed], query)
        self.test.assertLessEqual(max(len(x["conversations"]) for x in pages), query["limit"])
        self.compare_totals(user, pages[0], query)

    def compare_totals(self, user: str, page: Any, query: Row) -> None:
        totals = expected_list(self.list_of(user), query)[1]
        if page | totals != page and "with_cursor" in query:
            self.compare_list(user, {"limit": 256})  # A wrong row says more.
        self.test.assertEqual({x: page[x] for x in totals}, totals, query)

    def compare_copy(self, user: str, query: Row) -> None:
        copy, entries = self.copies[user], {x.conversation: x for x in self.list_of(user)}
        page: Any = {"more_changes": True}
        while page.get("more_changes"):
            more = {"changed_since": copy.cursor} if copy.cursor else {"which": "all", "limit": 256}
            query = {**query, "with_cursor": "true", **more}
            page = self.get(user, "conversations", query)
            self.test.assertFalse({"too_old", "next", "removed"} & page.keys())
            copy.cursor = page["cursor"]
            self.timed_histories(user)
            for row in page["conversations"]:
                copy.apply(row, entries[row["conversation"]].contents())
                self.precise_changes += "revised_seqs" in row
        self.test.assertEqual(copy.rows.keys(), entries.keys())
        for conversation, entry in entries.items():
            row = copy.rows[conversation]
            story = self.story(entry, f"the copy with {only(row, ('revised', 'revised_seqs'))}")
            if entry.last_seq:  # Later changes of its messages are not reported.
                self.test.assertEqual(only(stated(row), SETTINGS), only(entry.row(), SETTINGS),
                                      story)
            else:
                self.compare_row(entry, row, query)
                self.test.assertEqual(copy.contents[conversation], entry.contents(), story)
        self.compare_totals(user, page, query)

    def compare(self, user: str) -> None:
        dice = self.dice
        filters = [("tag", dice.choice(TAGS)), ("tags", ",".join(dice.sample(TAGS, 2))),
                   ("title", " ".join(dice.sample(WORDS, dice.randint(1, 2))).upper()),
                   ("unread", "true"), ("current", "true")]
        lists = ["shown", "hidden", "all"]
        queries = [*({"which": x, "previews": "true"} for x in lists),
                   *({x: y} for x, y in filters),
                   *(dict(dice.sample(filters, 2), which=x, previews="true") for x in lists)]
        comparisons = [(self.compare_list, x | dice.choice([{}, {"by_sort_time": "false"}]))
                       for x in queries]
        dice.shuffle(comparisons)  # The first request may repair what the others would get wrong.
        comparisons.insert(dice.choice([0, len(queries)]),
                           (self.compare_copy, {"previews": "true"}))
        self.timed_histories(user)
        for compare, query in comparisons:
            self.steadily(compare, user, {**query, "limit": dice.choice([1, 4, 7, 11, 256])})

    def deletions_are_done(self) -> bool:
        expiring, trimmed = ([x["seq"] for x in self.test.history(self.test.key, room)
                              if x["type"] == "message"] for room in self.timed)
        return all(x > self.first_to_expire for x in expiring) and len(trimmed) <= 2

    def run(self) -> None:
        self.rest(self.users)
        for user in self.users:
            self.compare(user)
        for number in range(ROUNDS):
            with contextlib.ExitStack() as stack:
                online = {x: stack.enter_context(self.connect(x)) for x in self.users
                          if self.dice.random() < 0.25}
                for _ in range(STEPS):
                    self.step()
                for user, phone in online.items():
                    self.compare(user)
                    self.receive(user, phone)
                    self.note(f"{user} disconnects")
            if number == ROUNDS - 2:
                self.keep(2)
            ends = [functools.partial(self.rest, self.dice.sample(self.users, 2)),
                    functools.partial(self.test.disturb, self, number),
                    *(functools.partial(self.compare, x) for x in self.dice.sample(self.users, 2))]
            for end in self.dice.sample(ends, len(ends)):
                end()
        self.keep(1)
        self.rest(self.users)
        self.test.advance(60)
        wait_for(self.deletions_are_done)
        for conversation in self.members:
            self.forget(conversation)
        for user in self.users:
            self.compare(user)
        self.test.assertGreater(self.precise_changes, 10)


class Lives(Requests):
    maxDiff = None

    def ask(self, token: str, route: str, body: Any = None, **fields: str) -> Answer:
        """Without the check against the OpenAPI document, which would take most of the time."""
        def is_final() -> bool:
            connection = http.client.HTTPConnection("127.0.0.1", self.node.port, timeout=PATIENCE)
            with contextlib.closing(connection):
                said = exchange(connection, method, f"/v1/{path}", body, token, **fields)
            answers.append(said)
            return said.status < 400 or not said.json.get("retryable")
        method, path = route.split()
        answers: list[Answer] = []
        try:
            wait_for(is_final)
        except AssertionError:
            self.fail(f"{route} got {len(answers)} errors, the last {answers[-1].json}")
        return answers[-1]

    def resting(self, user: str) -> int:
        return self.node.ctl("inspect", "user", user)["resting"]

    def advance(self, seconds: int) -> None:
        """Only a node for development can move its clock."""

    def disturb(self, life: Life, number: int) -> None:
        raise NotImplementedError

    def live(self, offset: int) -> None:
        """The offset gives each kind of test other histories."""
        self.does(self.key, "PUT room-types/team", {"threads_apart": True})
        for seed in SEEDS:
            print(f"{type(self).__name__}: seed {seed}", flush=True)
            with self.subTest(seed=seed):
                Life(self, 3 * seed + offset).run()


class OneNode(Lives):
    def disturb(self, life: Life, number: int) -> None:
        life.note("the node is killed")
        self.node.kill()
        self.node.start()

    def test_the_list_agrees_with_the_model_across_kills(self) -> None:
        self.node = self.enterContext(Node("--user-rate", "0"))
        self.key = add_key(self.node, *BACKEND, "configure")
        self.live(0)


class MovingClock(Lives):
    def advance(self, seconds: int) -> None:
        self.operate("POST dev/clock", {"seconds": seconds})

    def disturb(self, life: Life, number: int) -> None:
        seconds = life.dice.choice([6, 11, 4000])
        life.note(f"{seconds} s pass")
        self.advance(seconds)

    def test_the_list_agrees_with_the_model_while_messages_expire(self) -> None:
        self.node = node = self.enterContext(DevNode("--user-rate", "0", setup=""))
        self.key = node.about["api_key"]
        self.live(1)


class ThreeNodes(Lives, ClusterApp):
    def resting(self, user: str) -> int:
        return self.at_leader(lambda x: x.ctl("inspect", "user", user))["resting"]

    def disturb(self, life: Life, number: int) -> None:
        if number % 2:
            return
        leader = self.leader_of(life.dice.choice(life.busy))
        life.note("a leader is killed")
        leader.kill()
        try:
            self.node = life.dice.choice([x for x in self.nodes if x is not leader])
            for user in life.users:
                life.compare(user)
        finally:
            leader.start()

    def test_the_list_agrees_with_the_model_across_leader_changes(self) -> None:
        self.key = self.add_key("shop", *BACKEND, "configure")
        self.live(2)


if __name__ == "__main__":
    unittest.main()
