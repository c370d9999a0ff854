#!/usr/bin/env python3
"""Queries for rooms, and searches across conversations, give each hit once and in order."""
import unittest

from additions_backend import PNG, Club
from app_backend import unique
from webhook_receiver import wait_for


class Rooms(Club):
    def queried(self, query):
        return [x["room"] for x in self.pages(self.key, f"GET active-rooms?{query}", "rooms")]

    def test_pages_have_each_room_once_with_the_newest_activity_first(self):
        tag, kind = unique("open"), self.room_type()
        rooms = [self.managed_room(*[self.ada][i % 3:], tags=[tag, f"lane{i % 20}"],
                                   type=kind if i % 2 == 0 else "") for i in range(150)]
        for query, step in ((f"tags={tag}", 1), (f"type={kind}", 2), (f"tags={tag},lane0", 20),
                            (f"member={self.ada.id}&tags={tag}&type={kind}", 6)):
            self.assertEqual(self.queried(f"{query}&limit=7"), rooms[::step][::-1], query)

    def test_the_order_follows_messages_tags_and_ends_but_no_annotation(self):
        tag = unique("open")
        first, second, untagged, dissolved = (self.managed_room(tags=[tag]) for _ in range(4))
        seq = self.send(self.key, second, "early")
        self.send(self.key, first, "late")
        self.does(self.key, f"PUT conversations/{second}/messages/{seq}/annotations/a",
                  {"data": {}})
        self.does(self.key, f"PATCH rooms/{untagged}", {"tags": []})
        self.does(self.key, f"DELETE rooms/{dissolved}")
        self.restart()
        times = [(x, self.history(self.key, x)[1]["time"]) for x in (first, second)]
        wait_for(lambda: times == [(x["room"], x["active"]) for x in self.does(
            self.key, f"GET active-rooms?tags={tag}")["rooms"]])

    def test_a_tenant_finds_only_its_own_rooms_also_by_an_outsider(self):
        rooms = {x: self.does(self.key, "PUT rooms/key:a", {"title": x, "tags": ["open"]},
                              Parley_Tenant=x)["room"] for x in ("north", "south")}
        for tenant, room in rooms.items():
            self.does(self.key, f"POST rooms/{room}/outsiders", {"outsiders": [self.ada.name]},
                      Parley_Tenant=tenant)
        for query in "tags=open", f"member={self.ada.name}":
            page = self.does(self.key, f"GET active-rooms?{query}", Parley_Tenant="north")
            self.assertEqual([x["title"] for x in page["rooms"]], ["north"])

    def test_a_user_filters_by_several_tags_and_by_title(self):
        both = self.managed_room(self.ada, title="Café du Nord", tags=["a", "b"])
        self.managed_room(self.ada, title="Nord", tags=["a"])
        for query in "tags=a,b", "tag=a&tags=b", "title=nor%20CAFE":
            page = self.does(self.ada.token, f"GET conversations?{query}")
            self.assertEqual([x["conversation"] for x in page["conversations"]], [both])


class Search(Club):
    def found(self, limit=20, **fields):
        return [x.get("text") for x in self.pages(self.bob.token, f"POST search?limit={limit}",
                                                  "messages", fields)]

    def test_hits_of_several_conversations_come_newest_first(self):
        places = self.room, f"@{self.bob.name}", self.room_of(self.ada, self.bob)
        texts = [f"tea {i}" for i in range(25)]
        for i, text in enumerate(texts):
            self.send(self.ada.token, places[i * i // 3 % 3], text)
        self.assertEqual(self.found(4, text="tea"), texts[::-1])

    def test_a_prefix_is_refused_without_its_index(self):
        self.send(self.ada.token, self.room, "coffee café الأيام")
        for word in ("coffee", "cof", "café", "الأيام", "nothing"):
            self.refused("unsupported", self.bob.token, "POST search",
                         {"text": word, "prefix": True})

    def test_old_and_recent_messages_of_a_long_conversation_are_found(self):
        seqs = [self.send(self.key, self.room, f"tea number{i}") for i in range(140)]
        self.does(self.key, f"DELETE {self.here}/messages/{seqs[5]}")
        self.restart()
        self.assertEqual([self.found(text=f"tea number{i}") for i in (4, 5, 100, 139)],
                         [["tea number4"], [], ["tea number100"], ["tea number139"]])

    def test_more_conversations_than_one_request_asks_follow_on_later_pages(self):
        texts = [f"tea {i}" for i in range(40)]
        for text in texts:
            self.send(self.key, self.managed_room(self.bob), text)
        self.assertEqual(self.found(text="tea"), texts[::-1])

    def test_nothing_is_found_that_is_recalled_hidden_held_or_erased(self):
        recalled, hidden, _ = (self.send(self.ada.token, self.room, f"tea {x}") for x in "abc")
        self.does(self.ada.token, f"DELETE {self.here}/messages/{recalled}")
        self.does(self.bob.token, f"DELETE {self.here}/messages/{hidden}?for=me")
        self.send(self.bob.token, f"@{self.ada.name}", "hello")
        self.does(self.bob.token, f"POST contacts/@{self.ada.name}/block")
        self.send(self.ada.token, f"@{self.bob.name}", "tea d")
        self.assertEqual(self.found(text="tea"), ["tea c"])
        self.erase(self.ada)
        wait_for(lambda: not self.texts(self.bob.token, self.room))
        self.assertEqual(self.found(text="tea"), [])

    def test_a_forged_page_opens_no_conversation_of_others(self):
        secret = self.room_of(self.ada)
        self.send(self.ada.token, secret, "tea")
        search = f"POST search?page={'00' * 24}{secret}{'00' * 8}"
        self.assertEqual([len(self.does(x.token, search, {"text": "tea"})["messages"])
                          for x in (self.ada, self.bob)], [1, 0])
        self.refused("malformed", self.bob.token, "POST search?page=00", {"text": "tea"})

    def test_filters_for_sender_and_files_fill_their_page(self):
        stored = self.does(self.ada.token, "POST files", PNG)
        for kind in "image/png", "text/plain", "image/gif":
            last = self.send(self.ada.token, self.room, f"tea {kind}",
                             attachments=[{**stored, "name": "a", "type": kind}])
        self.does(self.ada.token, f"DELETE {self.here}/messages/{last}")
        for _ in range(70):
            self.send(self.key, self.room, "tea")
        page = self.does(self.bob.token, "POST search?with=people",
                         {"text": "tea", "sender": self.ada.name})
        self.assertEqual((len(page["messages"]), len(page["people"])), (2, 1))
        self.assertEqual(self.found(files="pictures"), ["tea image/png"])
        self.assertEqual(self.found(text="tea", files="others"), ["tea text/plain"])
        files = self.pages(self.bob.token, f"GET {self.here}/files?limit=1", "messages")
        self.assertEqual([x["text"] for x in files], ["tea text/plain", "tea image/png"])


if __name__ == "__main__":
    unittest.main()
