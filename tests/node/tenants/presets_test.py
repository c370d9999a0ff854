#!/usr/bin/env python3
"""The presets of room types are what the tables of the manual say."""
import pathlib
import re
import unittest

from own_node import OwnNode

PAGE = (pathlib.Path(__file__).resolve().parents[3] / "docs/build/permissions.md").read_text()
ROWS = {cells[0].strip("`"): cells[1:] for line in PAGE.splitlines() if line.startswith("| ")
        for cells in [[x.strip() for x in line.strip("|").split("|")]]}
OF_MEMBERS = {name for name, cells in ROWS.items() if len(cells) == 2 and cells[1] == "member"}
FLAGS = ("threads_apart", "hide_member_events", "push_every_message")


def named_in(cell):
    return set(re.findall(r"`(\w+)`", cell))


def promised(column):
    """Returns the flags, the watcher's role, and each listed role with its permissions."""
    visitor, member, further = (ROWS[x][column] for x in (
        "non-members of an open room (`visitor`)", "member", "further role"))
    roles = {x: OF_MEMBERS - {"invite"} | named_in(ROWS[x][1]) for x in named_in(further)}
    if visitor != "cannot watch":
        roles["visitor"] = named_in(visitor)
    if member != "the defaults":
        roles["member"] = OF_MEMBERS - named_in(member) if "without" in member else named_in(member)
    return ({x for x in FLAGS if ROWS[x][column] == "yes"},
            "visitor" if "visitor" in roles else None, roles)


class Presets(OwnNode):
    def types(self):
        return {x["type"]: x for x in self.does(self.key, "GET rights")["room_types"]}

    def declare(self, **fields):
        self.does(self.key, "PUT room-types/own", fields)
        return self.shown()

    def shown(self):
        made = self.types()["own"]
        self.ranks = {x["name"]: x["rank"] for x in made["roles"]}
        return ({x for x in FLAGS if made.get(x)}, made.get("watcher_role"),
                {x["name"]: set(x["can"]) for x in made["roles"]})

    def test_each_preset_is_its_column_of_the_table(self):
        self.assertEqual(self.types(), {})
        self.assertEqual(len(ROWS["preset"]), 5)
        for column, name in enumerate(ROWS["preset"]):
            self.assertEqual(self.declare(preset=name.strip("`")), promised(column), name)
            for role in named_in(ROWS["further role"][column]):
                self.assertEqual(self.ranks[role], int(ROWS[role][0]))

    def test_fields_override_the_preset_in_both_directions(self):
        flags, watcher, roles = self.declare(
            preset="community", threads_apart=False, push_every_message=True, watcher_role="",
            roles=[{"name": "moderator", "can": ["pin"]}, {"name": "vip", "can": ["write"]}])
        self.assertEqual((flags, watcher), ({"hide_member_events", "push_every_message"}, None))
        self.assertEqual(roles, {"moderator": {"pin"}, "vip": {"write"}, "visitor": set()})
        self.assertEqual((self.ranks["moderator"], self.ranks["vip"]), (40, 20))
        said = self.stream(self.key, "quiet_login").ask(
            "put_room_type", type="own", preset="team", without=["threads_apart"])
        self.assertIn("done", said)
        self.assertEqual(self.shown()[:2], (set(), "visitor"))

    def test_a_wrong_preset_names_the_right_ones(self):
        said = self.refused("malformed", self.key, "PUT room-types/own", {"preset": "teams"})
        self.assertIn("messaging team community livestream support", said)

    def test_no_preset_lets_members_add_people_to_a_managed_room(self):
        ada, eve = self.user(), self.user()
        for name in ROWS["preset"]:
            self.declare(preset=name.strip("`"))
            self.refused("forbidden", ada.token,
                         f"POST rooms/{self.room_in(self.key, ada, type='own')}/members",
                         {"members": [eve.name]})


if __name__ == "__main__":
    unittest.main()
