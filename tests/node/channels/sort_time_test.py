#!/usr/bin/env python3
"""Only a message of the timeline, or the user's own joining, moves a row to the top."""
import unittest
import urllib.parse

from channel_backend import Channels, OwnNode
from transfer_tools import Transfers
from webhook_receiver import wait_for


class Order(Channels, OwnNode):
    def fill(self, count):
        """Bob writes in `count` rooms of Ada's. `rooms` has the newest first."""
        self.ada, self.bob, self.cyd = (self.user() for _ in range(3))
        self.does(self.key, "PUT room-types/team", {"threads_apart": True})
        self.rooms = [self.managed_room(self.ada, self.bob, self.cyd, type="team", tags=["all"],
                                        access="open") for _ in range(count)]
        self.sent = {}
        for room in reversed(self.rooms):
            self.send(self.cyd.token, room, "an old message")
            self.post(room)
        wait_for(lambda: len(self.listed(self.ada.token)) == count)

    def post(self, room, **more):
        self.sent[room] = self.does(self.bob.token, f"POST conversations/{room}/messages",
                                    {"text": "hello", **more})

    def stir(self, rooms):
        """Adds a record that is no message of the timeline to each of seven rooms, in order."""
        def message(room):
            return f"conversations/{room}/messages/{self.sent[room]['seq']}"
        reacted, edited, recalled, renamed, joined, left, replied = rooms
        self.does(self.cyd.token, f"PUT {message(reacted)}/reactions?reaction=x")
        self.does(self.bob.token, f"PATCH {message(edited)}", {"text": "hi"})
        self.does(self.bob.token, f"DELETE {message(recalled)}")
        self.does(self.key, f"PATCH rooms/{renamed}", {"title": "new"})
        self.does(self.user().token, f"PUT rooms/{joined}/members/me")
        self.does(self.cyd.token, f"DELETE rooms/{left}/members/me")
        self.send(self.bob.token, replied, "in a thread", thread=self.sent[replied]["seq"])

    def paged(self, token, path, member, /, **query):
        rows = []
        while True:
            page = self.does(token, f"GET {path}?{urllib.parse.urlencode(query)}")
            rows += page[member]
            if "next" not in page:
                return rows
            query["page"] = page["next"]

    def over_http(self, **query):
        return [x["conversation"]
                for x in self.paged(self.ada.token, "conversations", "conversations", **query)]

    def over_socket(self, **fields):
        stream, rows = self.stream(self.ada.token, "quiet_login"), []
        while True:
            page = stream.ask("conversations", which="shown", **fields)["conversations"]
            rows += [x["conversation"] for x in page["conversations"]]
            if "next" not in page:
                return rows
            fields["page"] = page["next"]

    def assert_orders(self, by_sort_time, by_active):
        for limit in 1, 3, 256:
            for more in {}, {"tag": "all"}:
                self.assertEqual(self.over_http(limit=limit, **more), by_sort_time)
                self.assertEqual(self.over_socket(limit=limit, **more), by_active)
        self.assertEqual(self.over_socket(limit=3, by_sort_time=True), by_sort_time)
        self.assertEqual(self.over_http(limit=3, by_sort_time="false"), by_active)
        self.assertEqual(self.over_http(limit=3, which="all"), sorted(by_active))

    def active_rooms(self, **query):
        return self.paged(self.key, "active-rooms", "rooms", **query)

    def wait_for_rests(self):
        self.let_rest(self.ada, len(self.rooms))


def on_top(moved, rooms):
    """Returns the order after these rooms have moved up, one after the other."""
    return [*reversed(moved), *(x for x in rooms if x not in moved)]


class Lists(Order):
    def test_other_records_change_only_active_and_are_reported_as_changes(self):
        self.fill(9)
        cursor = self.does(self.ada.token, "GET conversations?with_cursor=true")["cursor"]
        stirred = self.rooms[1:8]
        self.stir(stirred)
        self.assert_orders(self.rooms, on_top(stirred, self.rooms))
        for room, row in self.listed(self.ada.token).items():
            self.assertEqual(row["sort_time"], self.sent[room]["time"])
            self.assertEqual(row["active"] > row["sort_time"], room in stirred)
        changes = self.does(self.ada.token, f"GET conversations?changed_since={cursor}")
        self.assertCountEqual([x["conversation"] for x in changes["conversations"]], stirred)
        self.restart()
        self.assert_orders(self.rooms, on_top(stirred, self.rooms))

    def test_a_message_a_reply_in_the_timeline_and_the_own_joining_move_a_row(self):
        self.fill(4)
        joined = self.managed_room(self.bob, tags=["all"], access="open")
        self.post(joined)
        written, replied = self.rooms[3], self.rooms[2]
        self.post(written)
        self.post(replied, thread=self.sent[replied]["seq"], also_in_room=True)
        self.does(self.ada.token, f"PUT rooms/{joined}/members/me")
        order = on_top([written, replied, joined], self.rooms)
        self.assert_orders(order, order)
        self.assertEqual(list(self.listed(self.bob.token))[:3], [replied, written, joined])

    def test_pinned_rows_come_first_in_both_orders(self):
        self.fill(4)
        first, second, third, fourth = self.rooms
        for room in third, fourth:
            self.does(self.ada.token, f"PATCH conversations/{room}", {"pinned": True})
        for room in fourth, second:
            self.does(self.key, f"PATCH rooms/{room}", {"title": "new"})
        self.assert_orders([third, fourth, first, second], [fourth, third, second, first])

    def test_the_deletion_of_an_account_reorders_nothing(self):
        self.fill(8)
        self.does(self.key, f"DELETE users/{self.cyd.id}")
        self.receipt_in(self.key, f"users/{self.cyd.id}", "deleted")
        self.assertEqual(self.over_http(limit=3), self.rooms)
        self.assertEqual([x["sort_time"] for x in self.listed(self.ada.token).values()],
                         [self.sent[x]["time"] for x in self.rooms])

    def test_a_list_that_rests_on_disk_has_both_orders(self):
        self.fill(24)
        self.wait_for_rests()
        stirred = self.rooms[3::3]
        self.stir(stirred)
        by_active = on_top(stirred, self.rooms)
        self.assert_orders(self.rooms, by_active)
        self.wait_for_rests()
        self.assertIn("4", self.restart())  # The index of lists.
        self.assert_orders(self.rooms, by_active)

        written = [stirred[2], self.rooms[-1]]
        for room in written:
            self.post(room)
        self.assert_orders(on_top(written, self.rooms), on_top(written, by_active))
        self.wait_for_rests()
        self.restart()
        self.assert_orders(on_top(written, self.rooms), on_top(written, by_active))


class Move(Order, Transfers):
    def test_a_move_keeps_the_sort_times(self):
        def sort_times():
            return [(x["title"], x["sort_time"]) for x in self.listed(self.ada.token).values()]
        Transfers.setUp(self)
        self.fill(8)
        for number, room in enumerate(self.rooms):
            self.does(self.key, f"PATCH rooms/{room}", {"title": f"room {number}"})
        self.stir(self.rooms[1:])
        self.post(self.rooms[3])  # A recalled message does not move, and neither does its time.
        before, lines = sort_times(), self.exported()
        OwnNode.setUp(self)
        self.imports(lines)
        self.ada = self.device_of(self.key, self.ada.id)
        wait_for(lambda: len(sort_times()) == len(before))
        self.assertEqual(sort_times(), before)


class ActiveRooms(Order):
    def test_only_a_message_moves_a_room(self):
        def is_current(order):
            return all([x["room"] for x in self.active_rooms(limit=2, **query)] == order
                       for query in ({"tags": "all"}, {"type": "team"}, {"member": self.ada.name}))
        self.fill(9)
        wait_for(lambda: is_current(self.rooms))
        self.stir(self.rooms[1:8])
        self.post(self.rooms[8])
        order = on_top(self.rooms[8:], self.rooms)
        wait_for(lambda: is_current(order))  # The index lags, so it has the earlier records now.
        self.restart()
        wait_for(lambda: is_current(order))
        for query in {"tags": "all"}, {"member": self.ada.name}:
            self.assertEqual([x["sort_time"] for x in self.active_rooms(**query)],
                             [self.sent[x]["time"] for x in order])


if __name__ == "__main__":
    unittest.main()
