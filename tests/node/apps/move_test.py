#!/usr/bin/env python3
"""After an export and an import, each user sees the same and may do the same.

PARLEY_SEEDS random histories are tried, from the seed PARLEY_FIRST_SEED on.
"""
import collections
import contextlib
import os
import unittest
from typing import Any

from app_backend import Writer, add_key
from random_history import BACKEND, FAR, LEAVER, SHY, USERS, Message, Site, Steps, chat_of, is_moved
from transfer_tools import Line, Transfers, at, direct, member, message, room, user
from webhook_receiver import wait_for

FIRST_SEED = int(os.environ.get("PARLEY_FIRST_SEED", "1"))
SEEDS = range(FIRST_SEED, FIRST_SEED + int(os.environ.get("PARLEY_SEEDS", "2")))

# The fields that differ after a move, as docs/build/import.md says. All others are compared.
NUMBERS = {"conversation", "room", "seq", "ordinal", "sender_id", "user_id", "client_id", "url",
           "head", "first_seq", "last_seq", "read", "reaction_records", "last_reply", "next"}
LEFT_BEHIND = {
    # These count events and messages that stay behind.
    "last", "active", "sort_time", "replies", "trimmed",
    "pinned", "hidden", "notify", "unread_from",  # These are settings in a user's list.
    "delivered", "since", "creator", "last_seen"}


def without(x: Any, fields: set[str]) -> Any:
    if isinstance(x, list):
        return [without(y, fields) for y in x]
    if isinstance(x, dict):
        return {k: y if k == "data" else without(y, fields)
                for k, y in x.items() if k not in fields}
    return x


class View:
    """What all users see at a site, by labels. `times` is off once both sites have new steps.

    `shut` has users and the direct chats that they had blocked at the move. Such a chat loses its
    unread messages, and leaves the list if it is empty.
    """

    def __init__(self, site: Site, times: bool, shut: set[tuple[str, str]]) -> None:
        self.site = site
        self.shut = shut
        self.skipped = NUMBERS | LEFT_BEHIND | (set() if times else {"time", "created"})
        self.seen: dict[str, Any] = {}
        self.counts: dict[str, Any] = {}  # They count messages that stay behind, too.
        self.lossy: set[str] = set()
        self.outdated: dict[str, set[int]] = {}  # Messages whose last edit a user has missed.
        people = [x for x in site.names if x not in (BACKEND, LEAVER)]
        self.lists = {x: {y["conversation"]: y for y in site.pages(
            x, "conversations?which=all&with=data", "conversations")} for x in people}
        for who in people:
            self.note(f"profile of {who}", site.get(BACKEND, f"users/{site.path_of(who)}"))
            blocked = site.pages(who, "contacts?which=blocked", "contacts")
            self.note(f"blocks of {who}", sorted({site.label_of(x["name"]) for x in blocked}
                                                 - {LEAVER, "(deleted)"}))
        for label, conversation in site.rooms().items():
            self.add_room(label, conversation)
            self.add_conversation(label, conversation)
        for label, conversation in site.chats().items():
            self.add_conversation(label, conversation)

    def labelled(self, x: Any) -> Any:
        if isinstance(x, list):
            return [self.labelled(y) for y in x]
        if isinstance(x, dict):
            return {k: self.labelled(y) for k, y in x.items()}
        return self.site.label_of(x) if isinstance(x, str) else x

    def note(self, what: str, value: Any) -> None:
        self.seen[what] = self.labelled(without(value, self.skipped))

    def add_room(self, label: str, conversation: str) -> None:
        for who in (BACKEND, *self.lists):
            for path in ("", "/members?with=data", "/members?which=banned"):
                said = self.site.ask(who, "GET", f"rooms/{conversation}{path}")
                page = said.json if said.status == 200 else {"code": said.json["code"]}
                if path:  # The room itself has the number of its members.
                    page.get("members", []).sort(key=lambda x: self.site.label_of(x["name"]))
                self.note(f"{who} gets {label}{path}", page)

    def add_conversation(self, label: str, conversation: str) -> None:
        records = self.site.history(BACKEND, conversation)
        if any(x["type"] == "tombstone" or "expires" in x for x in records):
            self.lossy.add(label)
        moved = [x for x in records if is_moved(x)]
        self.note(f"messages of {label}", [self.shown(x, moved) for x in moved])
        numbers = {(x["seq"], x.get("edited")): number for number, x in enumerate(moved)}

        def among(messages: list[Message]) -> list[int]:
            """A member who has missed the last edit loses the message."""
            return sorted(numbers[key] for x in messages
                          if is_moved(x) and (key := (x["seq"], x.get("edited"))) in numbers)
        members = {self.site.label_of(x["name"]) for x in self.site.members(conversation)}
        for who, entries in self.lists.items():
            history = self.site.history(who, conversation)
            self.note(f"{who} reads {label}", among(history))
            self.outdated[f"{who} reads {label}"] = self.outdated[f"{who} has pins in {label}"] = {
                number for (seq, _), number in numbers.items()
                if any(x["seq"] == seq and is_moved(x) for x in history)} - set(among(history))
            self.note(f"{who} has pins in {label}",
                      among(self.site.pages(who, f"rooms/{conversation}/pins?", "messages")))
            if (who, label) in self.shut and not among(history):
                continue
            entry = entries.get(conversation)
            self.note(f"{who} lists {label}", entry is not None)
            if not entry or (who not in members and entry["kind"] != "direct"):
                continue
            self.note(f"entry of {who} for {label}", without(entry, {"unread", "mentions"}))
            if (who, label) not in self.shut:
                # Receipts, which move, also count a member's own changes of the room as reading.
                read = max([entry["read"], *(x["seq"] for x in records if x["type"] == "event"
                                             and x["sender"] == self.site.names[who])])
                self.note(f"{who} has not read in {label}",
                          among([x for x in history if x["seq"] > read]))
                if not any(entry["read"] < x["seq"] < read for x in moved):
                    self.counts[f"{who} in {label}"] = label, entry["unread"], entry["mentions"]

    def shown(self, x: Message, moved: list[Message]) -> Message:
        """A thread is named by its first reply, because its root may be gone."""
        seqs = [y["seq"] for y in moved]
        result = without(x, {"mention_spans", "reply_to", "fallback"}) | {"edited": "edited" in x}
        if "thread" in x:
            result["thread"] = [y.get("thread") for y in moved].index(x["thread"])
        if x.get("reply_to") in seqs and x["reply_to"] != x.get("thread"):
            result["reply_to"] = seqs.index(x["reply_to"])
        names = {name for who, name in self.site.names.items() if who != LEAVER}
        result["mentions"] = [y for y in x.get("mentions", []) if y in names]
        text = x.get("text", "").encode()
        for span in reversed(x.get("mention_spans", [])):
            begin, end = span["offset"], span["offset"] + span["length"]
            if span["user"] in names:
                text = text[:begin] + f"<{self.site.label_of(span['user'])}>".encode() + text[end:]
            elif span["user"] == "(deleted)" or text.startswith(b"@u-", begin):
                text = text[:begin] + b"@user" + text[end:]
        path = f"conversations/{x['conversation']}/messages/{x['seq']}"
        if "file" in x or "attachments" in x:
            result["bytes"] = self.site.ask(BACKEND, "GET", f"{path}/file").bytes
        if "reactions" in x:
            result["reactors"] = sorted((self.site.label_of(y["user"]), sorted(y["with"])) for y in
                                        self.site.get(BACKEND, f"{path}/reactions")["reactions"])
        return result | {"text": text}

    def differences(self, after: "View", lost: dict[str, set[int]]) -> list[Any]:
        """`lost` has what was outdated at the move. It stays hidden if the member comes back."""
        for view in (self, after):
            for what in lost.keys() & view.seen.keys():
                view.seen[what] = [x for x in view.seen[what] if x not in lost[what]]
        found = [(x, self.seen.get(x), after.seen.get(x)) for x in self.seen | after.seen
                 if self.seen.get(x) != after.seen.get(x)]
        return found + [(x, counts, after.counts.get(x)) for x, counts in self.counts.items()
                        if counts[0] not in self.lossy and counts != after.counts.get(x)]


def has_heard_of_read(site: Site, who: str, conversation: str, seq: int) -> bool:
    """A conversation hears a moment later what its members have read."""
    members = site.get(BACKEND, f"conversations/{conversation}/export")["members"]
    return all(x.get("unread_from", seq + 1) > seq or "last" in x["stays"][-1]
               for x in members if x["user"] == site.names[who])


class Moves(Transfers):
    maxDiff = None

    def move(self) -> list[Line]:
        lines = self.exported("--files", "saved")
        self.new_node("--user-rate", "0")
        self.imports(lines, "--files", "saved")
        self.assert_lines(self.exported(), lines)
        return lines


class RandomHistories(Moves):
    def site(self, *users: str) -> Site:
        result = Site(self.node, self.key, users)
        self.addCleanup(result.connection.close)
        return result

    def live(self, seed: int) -> Site:
        self.new_node("--user-rate", "0")
        site = self.site(*USERS, SHY, LEAVER)
        site.get(SHY, "me/privacy", "PATCH", {"write": "contacts"})
        steps = Steps(site, seed, (*USERS, LEAVER))
        while len(steps.rooms) < 4:
            steps.make_room()
        steps.take(300, steps.lose_something, steps.lose_something)
        self.done += steps.done
        for read in steps.reads:
            wait_for(lambda x=read: has_heard_of_read(site, *x))
        site.get(BACKEND, f"users/{LEAVER}", "DELETE")  # The account loses its name last.
        wait_for(lambda: not self.node.ctl("inspect", "user", site.names[LEAVER])["name"]
                 and self.operate("GET erasures")["state"] == "hidden")
        return site

    def drop_what_stays_behind(self, site: Site) -> None:
        """Ends invitations and requests to join, and by a restart the waits of slow rooms."""
        for conversation in site.rooms().values():
            for x in site.members(conversation, "asking") + site.members(conversation, "invited"):
                site.ask(BACKEND, "DELETE", f"rooms/{conversation}/requests/@{x['name']}")
        site.connection.close()
        site.node.kill()
        site.node.start()

    def assert_alike(self, old: Site, new: Site, times: bool) -> None:
        """Lists follow their conversations a moment later."""
        def differences() -> list[Any]:
            before = View(old, times, self.shut)
            if times:
                self.lost = before.outdated
            return before.differences(View(new, times, self.shut), self.lost)
        with contextlib.suppress(AssertionError):
            wait_for(lambda: not differences())
            return
        for what, before, after in differences():
            self.assertEqual(before, after, what)

    def test_users_see_the_same_and_the_same_steps_have_the_same_results(self) -> None:
        self.done: collections.Counter[str] = collections.Counter()
        for seed in SEEDS:
            with self.subTest(seed=seed):
                old = self.live(seed)
                self.move()
                self.drop_what_stays_behind(old)
                new = self.site(*USERS, SHY)
                self.shut = {(who, chat_of(who, old.label_of(x["name"])))
                             for who in USERS
                             for x in old.pages(who, "contacts?which=blocked", "contacts")}
                self.assert_alike(old, new, times=True)
                there, here = (Steps(x, f"after {seed}", USERS) for x in (old, new))
                there.avoided = here.avoided = {  # A confined user cannot list such a chat again.
                    (who, chat) for who, chat in self.shut
                    if not any(map(is_moved, old.history(who, old.chats().get(chat, "0"))))}
                for _ in range(120):
                    there.take(1)
                    here.take(1)
                    self.assertEqual(here.log[-3:], there.log[-3:])
                self.assert_alike(old, new, times=False)
            self.doCleanups()
            self.setUp()
        print("steps that succeeded:", dict(self.done))


class SingleCases(Moves):
    def setUp(self) -> None:
        super().setUp()
        self.new_node("--user-rate", "0")

    def test_a_lock_keeps_its_end_and_who_may_lift_it(self) -> None:
        for name in ("hour", "both", "good", "app"):
            self.user(name, locked=False)
        self.send_file(self.user("hour").token, "@shop", b"needs an open account")
        self.operate("POST users/id:hour/lock", {"until": FAR})
        self.operate("POST users/id:both/lock", {"until": FAR})
        self.node.ctl("lock", "id:good")
        for name in ("both", "app"):
            self.does(self.key, f"PUT users/id:{name}", {"locked": True})
        self.move()
        self.does(self.key, "PUT users/id:good", {"locked": False})
        self.assertEqual({x["id"]: (x.get("locked_until"), x.get("locked_by_app"))
                          for x in self.all_of(self.key, "users", "accounts") if x["locked"]},
                         {"hour": (FAR, None), "both": (FAR, True), "good": ("forever", None),
                          "app": (None, True)})
        self.refused("locked", self.key, "POST users/id:hour/tokens", {})
        self.assertIn("'import'", self.refused("forbidden", add_key(self.node, "users"),
                                               "PUT users/id:new", {"locked_until": FAR}))

    def test_a_room_without_its_owner_goes_to_who_was_there_before(self) -> None:
        owner, early, late = map(self.user, ("owner", "early", "late"))
        club = self.room_of(owner, early, access="open")
        self.does(owner.token, f"DELETE rooms/{club}/members/me")
        self.does(late.token, f"PUT rooms/{club}/members/me")
        self.move()
        self.refused("forbidden", self.user("late").token, f"PATCH rooms/{club}", {"claim": True})
        self.does(self.user("early").token, f"PATCH rooms/{club}", {"claim": True})

    def test_a_chat_that_was_never_shown_comes_with_its_next_message(self) -> None:
        ada, shy = self.user("ada"), self.user("shy")
        self.does(shy.token, "PATCH me/privacy", {"write": "contacts"})
        self.send(ada.token, f"@{shy.name}", "held back")
        self.move()
        ada, shy = self.user("ada"), self.user("shy")
        wait_for(lambda: self.listed(ada.token))
        self.assertEqual(self.listed(shy.token), {})
        self.send(ada.token, f"@{shy.name}", "new")
        wait_for(lambda: [x["unread"] for x in self.listed(shy.token).values()] == [1])
        self.assertEqual(self.texts(shy.token, f"@{ada.name}"), ["new"])

    def test_a_thread_outlives_a_root_that_retention_has_let_go(self) -> None:
        ada = self.user("ada")
        club = self.room_of(ada)
        root = self.send(ada.token, club, "root")
        for text in ("one", "two"):
            self.send(ada.token, club, text, thread=root)
        self.does(ada.token, f"PATCH rooms/{club}", {"keep": {"messages": 2}})
        wait_for(lambda: self.texts(self.key, club) == ["one", "two"])
        lines = [x for x in self.exported() if x["type"] == "message"]
        self.assertEqual([(x.get("deleted"), x.get("thread")) for x in lines],
                         [(True, None), (None, "m1"), (None, "m1")])

    def test_an_interrupted_text_stays_marked(self) -> None:
        club = self.room_of(self.user("ada"))
        stream = self.stream(self.user("ada").token)
        with Writer(self.node, self.key, club) as writer:
            writer.write("half a")
            stream.frame(lambda x: "piece" in x)
        wait_for(lambda: self.texts(self.key, club))
        self.move()
        self.assertTrue(self.history(self.key, club)[-1]["interrupted"])

    def test_a_derived_name_in_a_text_becomes_the_display_name(self) -> None:
        ada, bob = self.user("ada", display_name="Äda"), self.user("bob")
        self.send(ada.token, f"@{bob.name}", f"@{ada.name} and @{bob.name}!", mentions=[bob.name])
        line, = [x for x in self.move() if x["type"] == "message"]
        self.assertEqual((line["text"], line["mention_spans"]),
                         ("@Äda and @user!", [{"user": "id:bob", "offset": 10, "length": 5}]))

    def test_code_links_and_marks_in_names_stay_harmless(self) -> None:
        ada, bob = self.user("ada", display_name="[a](https://example.org)"), self.user("bob")
        gone = self.user("gone", display_name="Gone")
        kept = f"`x=@{ada.name}` https://example.org/@{ada.name}/avatar"
        self.send(ada.token, f"@{bob.name}", f"{kept} @{ada.name} @{gone.name}")
        self.does(self.key, "DELETE users/id:gone")
        line, = [x for x in self.move() if x["type"] == "message"]
        self.assertEqual(line["text"], f"{kept} @user @user")

    def test_an_edit_that_a_member_missed_is_nowhere_for_that_member(self) -> None:
        ada, bob = self.user("ada"), self.user("bob")
        club = self.room_of(ada, bob)
        seq = self.send(ada.token, club, "pending")
        self.does(bob.token, f"DELETE rooms/{club}/members/me")
        self.does(ada.token, f"PATCH conversations/{club}/messages/{seq}", {"text": "secret"})
        self.move()
        bob = self.user("bob")
        wait_for(lambda: self.listed(bob.token))
        seen = [self.listed(bob.token), self.does(bob.token, f"GET conversations/{club}/messages")]
        self.assertNotIn("secret", repr(seen))
        self.refused("unknown_message", bob.token, f"GET conversations/{club}/messages/2/versions")
        self.assertEqual(self.texts(self.user("ada").token, club), ["secret"])

    def test_deleted_roots_are_unread_for_nobody_in_any_batch(self) -> None:
        reader = self.user("reader")
        self.imports([room("a"), *(message(x, reader.id, deleted=True) for x in range(1, 301)),
                      message(301, "shop", "reply", thread="m1"), member(reader.id, read=False)])
        wait_for(lambda: [x["unread"] for x in self.listed(reader.token).values()] == [1])

    def test_only_backends_invite_to_a_managed_room_of_an_older_export(self) -> None:
        ada, eve = self.user("ada"), self.user("eve")
        self.imports([room("") | {"room": "ab" * 16}, member(ada.id)])
        self.refused("forbidden", ada.token, f"POST rooms/{'ab' * 16}/members",
                     {"members": [eve.name]})

    def test_wrong_uses_of_these_fields_are_named(self) -> None:
        span = {"user": "ada", "offset": 1, "length": 2}
        cases: list[tuple[list[Line], str]] = [
            ([room("a", orphaned=True)], "is managed"),
            ([room("a", slow=10**9)], "'slow' may have at most"),
            ([room("a"), message(1, "ada", "x", deleted=True)], "'text' is not a known field"),
            ([room("a"), {"type": "message", "time": at(1), "text": "x"}], "'sender'"),
            ([room("a"), message(1, "ada", "a b", mention_spans=[span])], "must begin at an @"),
            ([room("a"), member("ada", disappearing=60)], "'disappearing' is not a known field"),
            ([direct("ada", "ada"), member("ada", stays=[{"last": False}])], "'last'")]
        for lines, cause in cases:
            self.assertIn(cause, self.imports([user("ada"), *lines], status=1).stderr)


if __name__ == "__main__":
    unittest.main()
