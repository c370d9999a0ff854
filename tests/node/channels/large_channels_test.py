#!/usr/bin/env python3
"""Browsing rooms, searching members, skipping events, and clearing the screens of live rooms."""
import unittest
import urllib.parse

from app_backend import unique
from channel_backend import SharedNode
from webhook_receiver import wait_for


class Browsing(SharedNode):
    def setUp(self):
        self.town = unique("town")
        self.ada, self.bob = self.user(directory=self.town), self.user()

    def browse(self, token, **query):
        """Returns the rooms of all pages."""
        rooms = []
        while True:
            page = self.does(token, f"GET directory/open-rooms?{urllib.parse.urlencode(query)}")
            self.assertLessEqual(len(page["rooms"]), query.get("limit", 50))
            rooms += page["rooms"]
            if "next" not in page:
                return rooms
            query["page"] = page["next"]

    def titles(self, token, **query):
        return [x["title"] for x in self.browse(token, **query)]

    def open_room(self, title, *members, key="", **more):
        return self.room_in(key or self.key, *members, title=title,
                            **{"access": "open", "directory": self.town, **more})

    def test_pages_have_each_room_once_in_a_stable_order(self):
        titles = [f"room{x:02} about zebras" for x in range(52)] + ["Zoo and aquarium"]
        for title in *titles, "!?":
            self.open_room(title)
        found = wait_for(lambda: len(x := self.titles(self.ada.token)) >= len(titles) and x)
        self.assertCountEqual(found, titles)
        for limit in 7, 256:
            self.assertEqual(self.titles(self.ada.token, limit=limit), found)

    def test_rooms_with_one_title_span_pages(self):
        rooms = [self.open_room("general") for _ in range(9)]
        wait_for(lambda: len(self.browse(self.ada.token)) == len(rooms))
        self.assertCountEqual([x["room"] for x in self.browse(self.ada.token, limit=2)], rooms)

    def test_rooms_have_their_member_count_and_say_whether_they_are_watchable(self):
        def shown():
            return sorted((x["title"], x.get("members", 0), x.get("watchable", False))
                          for x in self.browse(self.ada.token))
        plain = self.open_room("chess", self.bob)
        stage = self.channel(self.bob, title="stage", directory=self.town, can=("write",))
        wait_for(lambda: shown() == [("chess", 1, False), ("stage", 1, True)])
        self.send(self.ada.token, stage, "a watcher is no member")
        self.does(self.ada.token, f"PUT rooms/{plain}/members/me")
        wait_for(lambda: shown() == [("chess", 2, False), ("stage", 1, True)])
        self.does(self.bob.token, f"DELETE rooms/{stage}/members/me")
        wait_for(lambda: shown() == [("chess", 2, False), ("stage", 0, True)])

    def test_only_the_open_rooms_of_the_own_directory_are_listed(self):
        self.open_room("secret", access="closed")
        self.open_room("guarded", access="by_request")
        self.open_room("elsewhere", directory=unique("town"))
        self.open_room("foreign", key=self.tenant())
        closed, dissolved, renamed = (self.open_room(x) for x in ("a1", "a2", "a3"))
        wait_for(lambda: sorted(self.titles(self.ada.token)) == ["a1", "a2", "a3"])
        self.does(self.key, f"PATCH rooms/{closed}", {"access": "closed"})
        self.does(self.key, f"DELETE rooms/{dissolved}")
        self.does(self.key, f"PATCH rooms/{renamed}", {"title": "kept"})
        wait_for(lambda: self.titles(self.ada.token) == ["kept"])
        self.assertEqual(self.titles(self.key, directory=self.town), ["kept"])
        self.refused("forbidden", self.bob.token, f"GET directory/open-rooms?directory={self.town}")

    def test_a_page_of_another_directory_shows_nothing_of_it(self):
        for title in "a1", "a2", "a3":
            self.open_room(title)
        wait_for(lambda: len(self.browse(self.ada.token)) == 3)
        page = self.does(self.ada.token, "GET directory/open-rooms?limit=1")["next"]
        for eve in self.user(directory=unique("town")), self.user_in(self.tenant()):
            said = self.ask(eve.token, f"GET directory/open-rooms?page={urllib.parse.quote(page)}")
            self.assertEqual(said.json.get("rooms", []), [])

    def test_a_tenant_has_an_unnamed_directory(self):
        north = self.tenant()
        self.room_in(north, title="hall", access="open")
        eve = self.user_in(north)
        wait_for(lambda: self.titles(eve.token) == ["hall"])


class MemberSearch(SharedNode):
    def found(self, token, room, prefix, limit=50):
        query = urllib.parse.urlencode({"prefix": prefix, "limit": limit},
                                       quote_via=urllib.parse.quote)
        page = self.does(token, f"GET rooms/{room}/members?{query}")
        people = {x["name"]: x.get("display_name") for x in page.get("people", [])}
        return sorted(people[x["name"]] or x["name"] for x in page["members"])

    def test_it_finds_current_members_by_the_beginnings_of_words(self):
        king, byron, madam, gone = (self.user(display_name=x)
                                    for x in ("Ada King", "Lord Byron-Adams", "Madam", "Adele"))
        named = self.device_of(self.key, "@adrian")
        room = self.channel(self.bob, king, byron, madam, gone, named, can=("write",))
        self.send(self.ada.token, room, "a watcher is no member")
        self.does(gone.token, f"DELETE rooms/{room}/members/me")
        for token in self.bob.token, self.key:
            self.assertEqual(self.found(token, room, "ad"),
                             ["Ada King", "Lord Byron-Adams", "adrian"])
        self.assertEqual(self.found(self.bob.token, room, "KI ad"), ["Ada King"])
        self.assertEqual(self.found(self.bob.token, room, "m"), ["Madam"])
        self.assertEqual(self.found(self.bob.token, room, "zz"), [])
        self.assertEqual(len(self.found(self.bob.token, room, "ad", limit=2)), 2)
        self.does(self.ada.token, f"PUT rooms/{room}/members/me")
        self.assertIn("Ada", self.found(self.bob.token, room, "ad"))

    def test_it_needs_see_members(self):
        blind = self.channel(self.ada, type=self.channel_type())
        self.lacks("see_members", self.bob.token, f"GET rooms/{blind}/members?prefix=ad")
        hidden = self.managed_room(self.ada, self.bob, type=self.room_type(member=["write"]))
        self.lacks("see_members", self.bob.token, f"GET rooms/{hidden}/members?prefix=ad")
        seeing = self.channel(self.ada, can=("see_members",))
        self.assertEqual(self.found(self.bob.token, seeing, "ad"), ["Ada"])

    def test_a_search_and_a_join_cost_few_bytes_in_a_large_room(self):
        room = self.large_room(self.ada, self.bob, access="open")
        self.assertEqual(self.found(self.bob.token, room, "ada", limit=10), ["Ada"])
        said = self.ask(self.bob.token, f"GET rooms/{room}/members?prefix=u&limit=10")
        self.assertLess(len(said.bytes), 10_000)
        watch, cyd = self.watch(self.bob.token, room), self.user()
        self.does(cyd.token, f"PUT rooms/{room}/members/me")
        change = watch.wait("member_changes")
        self.assertEqual(([x["name"] for x in change["members"]], change["total"]),
                         ([cyd.name], 303))


class Skipping(SharedNode):
    def test_folded_history_skips_the_named_events(self):
        room = self.managed_room(self.ada, history="shared")
        self.send(self.ada.token, room, "one")
        self.does(self.key, f"POST rooms/{room}/members", {"members": [self.bob.name]})
        self.does(self.key, f"PATCH rooms/{room}", {"title": "new"})
        self.does(self.key, f"PUT rooms/{room}", {
            "title": "new", "members": [self.ada.id], "exact_members": True})
        self.send(self.ada.token, room, "two")

        def shown(skip):
            messages = self.history(self.ada.token, room, f"folded=true&limit=2&skip={skip}")
            return [x.get("event_kind") or x["text"] for x in messages if x["seq"] > 1]
        self.assertEqual(shown("none"), ["one", "added", "renamed", "members_changed", "two"])
        self.assertEqual(shown("hidden"), ["one", "added", "renamed", "two"])
        self.assertEqual(shown("members"), ["one", "renamed", "two"])
        self.assertEqual(shown("events"), ["one", "two"])

    def test_skipped_events_do_not_use_up_a_page(self):
        room = self.channel(self.ada)
        for text in "one", "two":
            self.send(self.ada.token, room, text)
            for _ in range(3):
                self.does(self.user().token, f"PUT rooms/{room}/members/me")
        page = self.does(self.ada.token,
                         f"GET conversations/{room}/messages?folded=true&skip=members&limit=2")
        self.assertEqual([x["text"] for x in page["messages"]], ["one", "two"])


class LiveRooms(SharedNode):
    """Ada owns the room, and Bob has written twice."""

    def setUp(self):
        super().setUp()
        self.cyd = self.user()
        self.room = self.room_of(self.ada, self.bob, self.cyd, live=True)
        self.screen = self.stream(self.cyd.token)
        self.screen.ask("conversations")
        self.route = f"DELETE rooms/{self.room}/live-messages/@{self.bob.name}"
        self.first, self.second = self.says("one"), self.says("two")

    def says(self, text):
        """Returns the time of Bob's message."""
        self.send(self.bob.token, self.room, text)
        return self.screen.frame(lambda x: x.get("live", {}).get("text") == text)["live"]["time"]

    def cleared(self):
        """Returns which of the two messages the push clears."""
        push = self.screen.frame(lambda x: "live_cleared" in x)["live_cleared"]
        self.assertEqual((push["conversation"], push["user_id"]), (self.room, self.id_of(self.bob)))
        self.until = push["until"]
        return [push["since"] <= x <= push["until"] for x in (self.first, self.second)]

    def test_an_admin_clears_one_message(self):
        self.does(self.ada.token, f"{self.route}?time={self.second}", status=204)
        self.assertEqual(self.cleared(), [False, True])

    def test_a_backend_clears_all_messages_of_a_user_but_no_later_one(self):
        self.does(self.key, self.route, status=204)
        self.assertEqual(self.cleared(), [True, True])
        self.assertGreater(self.says("three"), self.until)

    def test_a_ban_with_a_wipe_clears_the_screens(self):
        self.does(self.ada.token, f"PUT rooms/{self.room}/bans/@{self.bob.name}", {"wipe": 3600})
        self.assertEqual(self.cleared(), [True, True])

    def test_a_member_and_a_ban_without_a_wipe_clear_nothing(self):
        self.lacks("recall_others", self.cyd.token, self.route)
        self.does(self.ada.token, f"PUT rooms/{self.room}/bans/@{self.bob.name}", {})
        self.send(self.ada.token, self.room, "end")
        self.screen.frame(lambda x: x.get("live", {}).get("text") == "end")
        self.assertEqual([x for x in self.screen.frames if "live_cleared" in x], [])

    def test_a_stored_room_refuses_it(self):
        room = self.room_of(self.ada, self.bob)
        said = self.ask(self.ada.token, f"DELETE rooms/{room}/live-messages/@{self.bob.name}")
        self.assertEqual(said.status // 100, 4)


if __name__ == "__main__":
    unittest.main()
