#!/usr/bin/env python3
"""Directories of people and rooms, and messages found by the beginnings of words."""
import unittest
import urllib.parse

from app_backend import BACKEND, App, ClusterApp, Requests, add_key, unique
from http_node import Node
from webhook_receiver import wait_for


class Searches(Requests):
    directory = ""

    def setUp(self) -> None:
        self.directory = unique("acme")

    def find(self, what: str, prefix: str, token: str = "") -> list[str]:
        """Returns display names or titles. Without a token the backend searches."""
        query = {"prefix": prefix} | ({} if token else {"directory": self.directory})
        page = self.does(token or self.key, f"GET directory/{what}?{urllib.parse.urlencode(query)}")
        return sorted(x["display_name" if what == "people" else "title"] for x in page[what])

    def put(self, name: str) -> str:
        marked = f"id:{unique('user')}"
        self.does(self.key, f"PUT users/{marked}",
                  {"display_name": name, "directory": self.directory})
        return marked


class Directories(Searches, App):
    options = ("--directory",)

    def test_every_word_of_the_prefix_begins_a_word_of_the_name(self) -> None:
        ada, adam, long = "Ada Lovelace", "Adam Smith-Ørsted", "One Two Three Four Five"
        for name in (ada, adam, long, "Wolfeschlegelstein", "Wolfeschlegelberg", "山田 太郎"):
            self.put(name)
        for prefix, names in (("ad", [ada, adam]), ("LOV", [ada]), ("lov a", [ada]),
                              ("orst", [adam]), ("smith ada", [adam]), ("ada x", []), ("lace", []),
                              ("four", [long]), ("five", []), ("three fi", [long]),
                              ("wolfeschlegels", ["Wolfeschlegelstein"]), ("山田", ["山田 太郎"])):
            self.assertEqual(self.find("people", prefix), names, prefix)

    def test_an_entry_follows_its_user(self) -> None:
        ada = self.put("Ada")
        self.does(self.key, "PATCH me", {"display_name": "Zoe"}, Parley_As=ada)
        self.assertEqual((self.find("people", "ad"), self.find("people", "zo")), ([], ["Zoe"]))
        for directory, names in (("other", []), (self.directory, ["Zoe"]), ("", []),
                                 (self.directory, ["Zoe"])):
            self.does(self.key, f"PUT users/{ada}", {"directory": directory})
            self.assertEqual(self.find("people", "zo"), names)
        self.does(self.key, f"DELETE users/{ada}")
        self.assertEqual(self.find("people", "zo"), [])

    def test_a_room_is_listed_unless_it_is_closed_or_dissolved(self) -> None:
        room = self.managed_room(title="Blue bike", directory=self.directory)
        for body, titles in (({"slow": 1}, []), ({"access": "by_request"}, ["Blue bike"]),
                             ({"title": "Red bike"}, ["Red bike"]), ({"access": "closed"}, []),
                             ({"access": "open"}, ["Red bike"]), ({"directory": ""}, []),
                             ({"directory": self.directory}, ["Red bike"])):
            self.does(self.key, f"PATCH rooms/{room}", body)
            self.assertEqual(self.find("rooms", "bi"), titles, body)
        self.assertEqual((self.find("rooms", "blue"), self.find("people", "bi")), ([], []))
        self.does(self.key, f"DELETE rooms/{room}")
        self.assertEqual(self.find("rooms", "bi"), [])

    def test_a_user_searches_only_their_own_directory_and_joins_what_they_find(self) -> None:
        self.does(add_key(self.node, "configure"), "PUT rights-profiles/finder",
                  {"allow": ["search_people", "join_rooms"]})
        eve = self.user(directory=self.directory, confined=True, rights="finder")
        for directory in (self.directory, "other"):
            self.user(display_name=f"Ada {directory}", directory=directory, data={"a": "secret"})
            self.managed_room(title=f"Hall {directory}", access="open", directory=directory,
                              data={"a": "secret"})
        person, = self.does(eve.token, "GET directory/people?prefix=ad")["people"]
        room, = self.does(eve.token, "GET directory/rooms?prefix=ha")["rooms"]
        self.assertEqual((person["display_name"], room["title"]),
                         (f"Ada {self.directory}", f"Hall {self.directory}"))
        self.assertEqual((person.keys() | room.keys()) & {"id", "key", "data"}, set())
        self.does(eve.token, f"GET users/@{person['name']}")
        self.does(eve.token, f"PUT rooms/{room['room']}/members/me")
        self.refused("forbidden", eve.token, "GET directory/people?prefix=ad&directory=other")

    def test_users_list_themselves_in_the_public_directory(self) -> None:
        ada, bob = self.user(display_name="Publia"), self.user()
        for listed, names in ((False, []), (True, ["Publia"]), (False, [])):
            self.does(ada.token, "PATCH me/privacy", {"listed": listed})
            self.assertEqual(self.does(ada.token, "GET me/privacy").get("listed", False), listed)
            self.assertEqual(self.find("people", "pub", bob.token), names)
        self.refused("forbidden", self.user(directory="acme").token, "PATCH me/privacy",
                     {"listed": True})
        self.refused("forbidden", self.user(confined=True).token, "GET directory/people?prefix=pub")

    def test_an_answer_has_50_entries(self) -> None:
        for i in range(51):
            self.put(f"Ada Adams {i}")
        self.assertEqual(len(set(self.find("people", "ada"))), 50)
        self.assertEqual(self.find("people", "adams 50"), ["Ada Adams 50"])

    def test_a_user_has_5_searches_a_second_and_a_service_more(self) -> None:
        def refusals(token: str) -> list[str]:
            search = {"find_people": {"prefix": "ad", "directory": self.directory}}
            stream = self.stream(token, "quiet_login")
            return [stream.ask_all(search)[0].get("error", {}).get("code") for _ in range(12)]
        self.assertEqual(refusals(self.key), [None] * 12)
        codes = wait_for(  # A slow machine may stay within the rate.
            lambda: any(x := refusals(self.user(directory=self.directory).token)) and x)
        self.assertEqual((codes[:5], set(codes) - {None}), ([None] * 5, {"too_fast"}))

    def test_bad_searches_are_refused(self) -> None:
        for code, query in (("bad_text", "prefix=a&directory=d"), ("malformed", "prefix=ad"),
                            ("bad_text", "prefix=a+b&directory=d"), ("malformed", "directory=d"),
                            ("bad_text", "prefix=--&directory=d"),
                            ("too_large", f"prefix=ad&directory={'x' * 65}")):
            for what in ("people", "rooms"):
                self.refused(code, self.key, f"GET directory/{what}?{query}")
        self.does(self.key, "PUT users/id:long", {"directory": "x" * 64})
        self.refused("too_large", self.key, "PUT users/id:long", {"directory": "x" * 65})
        for scope, what in (("rooms", "people"), ("users", "rooms")):
            self.refused("forbidden", add_key(self.node, scope),
                         f"GET directory/{what}?prefix=ad&directory=d")


class Prefixes(App):
    options = ("--search-prefixes",)

    def found(self, room: str, text: str, prefix: bool = True) -> list[str]:
        page = self.does(self.key, f"POST conversations/{room}/search",
                         {"text": text, "prefix": prefix})
        return sorted(x["text"] for x in page["messages"])

    def test_the_last_word_may_be_a_beginning_of_three_letters(self) -> None:
        room, bike, bill = self.managed_room(), "A blue Bicycle", "the bill for Émile"
        for text in (bike, bill, "東京タワー"):
            self.send(self.key, room, text)
        for text, texts in (("bic", [bike]), ("BICYC", [bike]), ("bicycle", [bike]), ("bick", []),
                            ("emi", [bill]), ("bi", []), ("blue b", [bike]), ("the bi", [bill]),
                            ("blu bicycle", []), ("cycle", []), ("京", ["東京タワー"])):
            self.assertEqual(self.found(room, text), texts, text)
        self.assertEqual(self.found(room, "bic", prefix=False), [])

    def test_edits_and_recalls_change_what_is_found(self) -> None:
        room = self.managed_room()
        at = f"conversations/{room}/messages/{self.send(self.key, room, 'bicycle')}"
        self.does(self.key, f"PATCH {at}", {"text": "scooter"})
        self.assertEqual((self.found(room, "bic"), self.found(room, "sco")), ([], ["scooter"]))
        self.does(self.key, f"DELETE {at}")
        self.assertEqual(self.found(room, "sco"), [])

    def test_without_the_options_there_are_no_prefixes_and_no_public_directory(self) -> None:
        self.node = self.enterContext(Node("--search"))
        self.key = add_key(self.node, *BACKEND)
        ada, room = self.user(), self.managed_room()
        self.send(self.key, room, "old bicycle")
        self.refused("unsupported", self.key, f"POST conversations/{room}/search",
                     {"text": "bic", "prefix": True})
        self.refused("forbidden", ada.token, "PATCH me/privacy", {"listed": True})
        self.refused("forbidden", ada.token, "GET directory/people?prefix=ad")
        self.node.kill()
        self.node.options += self.options
        self.node.start()
        self.send(self.key, room, "new bicycle")
        wait_for(lambda: self.found(room, "bic") == ["new bicycle", "old bicycle"])
        self.assertEqual(self.found(room, "bicycle"), ["new bicycle", "old bicycle"])


class ThreeNodes(Searches, ClusterApp):
    def test_every_node_finds_the_people_and_rooms_of_all_shards(self) -> None:
        def people(token: str, path: str) -> list[str]:
            page = self.does(token, f"GET {path}")
            return sorted(x["display_name"] for x in page.get("people", []) if x["name"] != "shop")

        def assert_finds_all() -> None:
            wait_for(lambda: self.find("people", "ad") == names)
            wait_for(lambda: self.find("rooms", "ad", users[0].token) == names)
            for token in (self.key, users[0].token):
                for path in (f"rooms/{room}/members", f"conversations/{room}/messages"):
                    wait_for(lambda x=token, y=path: people(x, f"{y}?with=people") == names)
        names = sorted(f"Ada {i}" for i in range(24))
        users = [self.user(display_name=x, directory=self.directory) for x in names]
        for name in names:
            self.managed_room(title=name, access="open", directory=self.directory)
        room = self.managed_room(*users)
        for self.node in self.nodes:
            assert_finds_all()
        self.kill(self.nodes[-1])
        self.node = self.nodes[0]
        assert_finds_all()


class FiveNodes(ThreeNodes):
    """Each node holds about three of five shards."""

    size = 5


class ManyNames(App):
    def listed_as(self, directory: str, *names: str) -> None:
        """Keys have a byte of a hash for each letter, which depends on the directory's name."""
        self.directory = directory
        for name in names:
            self.does(self.key, f"PUT users/id:{unique('user')}",
                      {"display_name": name, "directory": self.directory})

    def find(self, prefix: str) -> tuple[list[str], bool]:
        query = urllib.parse.urlencode({"directory": self.directory, "prefix": prefix})
        page = self.does(self.key, f"GET directory/people?{query}")
        return [x["display_name"] for x in page["people"]], page.get("incomplete", False)

    def test_a_full_name_is_found_among_many_that_share_its_words(self) -> None:
        rare = ["Michael Wu", "Michael Li", "Michael Ng", "Michael Smith", "Michael de la O Cruz"]
        self.listed_as("many", *rare, *(f"Michael Other{i}" for i in range(400)),
                       *(f"Other{i} Smith" for i in range(250)))
        for name in rare:
            self.assertEqual(self.find(name), ([name], False))
        self.assertEqual(self.find("Michael W"), (["Michael Wu"], False))
        names, incomplete = self.find("Michael")
        self.assertEqual((len(names), incomplete), (50, True))

    def test_a_name_without_spaces_is_found_by_any_part(self) -> None:
        self.listed_as("east", "山田太郎", "김민수", "李 明")
        for prefix, name in (("太郎", "山田太郎"), ("山田 太郎", "山田太郎"), ("민수", "김민수"),
                             ("李 明", "李 明"), ("李明", "李 明"), ("李", "李 明")):
            self.assertEqual(self.find(prefix), ([name], False))
        self.assertEqual(self.find("郎太"), ([], False))


if __name__ == "__main__":
    unittest.main()
