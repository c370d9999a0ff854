#!/usr/bin/env python3
"""The example that converts a Slack export writes what `parleyctl import` takes."""
import json
import pathlib
import shutil
import subprocess
import sys
import unicodedata
import unittest
from typing import Any

from transfer_tools import START, Transfers, at, direct, member, message, room, user

CONVERTER = pathlib.Path(__file__).resolve().parents[3] / "web/examples/slack/convert.py"


def said(second: int, who: str, text: str, **more: object) -> dict[str, object]:
    return {"type": "message", "ts": f"{START + second}.000000", "user": who, "text": text, **more}


EXPORT = {
    "users.json": [{"id": "U1", "name": "ada", "profile": {"display_name": "\u202aAda\u202c"}},
                   {"id": "U2", "name": "bob", "deleted": True}],
    "channels.json": [{"id": "C1", "name": "büro", "created": START, "creator": "U1",
                       "members": ["U1", "U2"], "topic": {"value": "Q&amp;A"}}],
    "groups.json": [{"id": "G1", "name": "old", "created": START, "is_archived": True}],
    "mpims.json": [{"id": "G2", "name": "mpdm-ada--bob-1", "created": START,
                    "members": ["U1", "U2"]}],
    "dms.json": [{"id": "D1", "created": START, "members": ["U2", "U1"]}],
    "büro/2024-03-01.json": [
        said(0, "U2", "has joined", subtype="channel_join"),
        said(2, "U2", "<https://example.org|this> &lt; <#C1|büro>",
             thread_ts=f"{START + 1}.000000"),
        said(1, "U1", "Hi <@U2>", reactions=[{"name": "wave", "users": ["U2", "U9"]}])],
    "büro/2024-03-02.json": [
        said(3, "", "built", subtype="bot_message", bot_id="B1", username="CI"),
        said(4, "U1", "", files=[{"name": "a.png", "permalink": "https://example.org/a"}]),
        said(5, "U1", "ü" * 8193)],
    "mpdm-ada--bob-1/2024-03-01.json": [said(1, "U1", "all")],
    "D1/2024-03-01.json": [said(1, "U2", "psst")],
}


def channel(messages: object, **about: object) -> dict[str, Any]:
    return {"users.json": [{"id": "U1", "name": "ada"}, {"id": "U2", "name": "bob"}],
            "channels.json": [{"id": "C1", "name": "general", "members": ["U1", "U2"], **about}],
            "general/2024-03-01.json": messages}


def part(kind: str, *elements: object, **more: object) -> dict[str, object]:
    return {"type": kind, "elements": elements, **more}


SITE = "https://example.org"
RICH = part("rich_text",
            part("rich_text_section", part("text", text="a < b "), part("user", user_id="U2"),
                 part("emoji", name="wave"), part("link", url=SITE)),
            part("rich_text_list", part("rich_text_section", part("text", text="one")),
                 style="ordered"),
            part("rich_text_preformatted", part("text", text="ls")))
# The fields of a message, and the text that it becomes.
SHOWN: list[tuple[dict[str, object], str]] = [
    ({"text": f"<{SITE}/plan.pdf|plan.pdf> <{SITE}|example.org> <mailto:a@b.org|a@b.org> <#C1>"},
     f"plan.pdf ({SITE}/plan.pdf) {SITE} a@b.org #general"),
    ({"text": "run```make\nall```now"}, "run\n```\nmake\nall\n```\nnow"),
    ({"blocks": [RICH]}, f"a < b @bob:wave:{SITE}\n1. one\n```\nls\n```"),
    ({"text": "said once", "blocks": [RICH]}, "said once"),
    ({"text": "A poll", "blocks": [
        part("header", text=part("plain_text", text="Lunch")),
        part("section", fields=[part("mrkdwn", text="<@U2> pays")]),
        part("actions", part("button", text=part("plain_text", text="Vote"), url=SITE)),
        part("image", alt_text="Soup", image_url=SITE)]},
     f"A poll\nLunch\n@bob pays\nVote ({SITE})\nSoup ({SITE})"),
    ({"text": "Pushed", "attachments": [
        {"fallback": None, "pretext": "1 commit", "title": "main", "title_link": SITE,
         "text": "Mend it", "fields": [{"title": "Tests", "value": "7"}], "footer": "CI"},
        {"fallback": "only this"}]},
     f"Pushed\n1 commit\nmain ({SITE})\nMend it\nTests: 7\nCI\nonly this"),
    ({"text": f"<{SITE}>", "attachments": [{"from_url": SITE, "text": "An example"}]}, SITE),
    ({"subtype": "reply_broadcast",
      "attachments": [{"from_url": SITE, "author_name": "bob", "text": "yes"}]}, "> bob\n> yes"),
    ({"files": [{"mode": "hidden_by_limit"}]}, "(a file that Slack has deleted or hidden)"),
    ({"file": {"name": "a.png", "title": "Map", "permalink": SITE}}, f"Map a.png {SITE}"),
    ({"subtype": "of_a_later_slack", "text": "kept"}, "kept"),
]


class Slack(Transfers):
    def run_converter(self, path: object) -> subprocess.CompletedProcess[str]:
        return subprocess.run([sys.executable, "-B", CONVERTER, str(path)], text=True,
                              capture_output=True, check=False)

    def convert(self, path: str) -> list[str]:
        done = self.run_converter(path)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.left_out = [x.strip() for x in done.stderr.splitlines() if x.startswith(" ")]
        return done.stdout.splitlines()

    def write_export(self, files: dict[str, Any]) -> pathlib.Path:
        export = self.folder / "export"
        for name, content in files.items():
            (export / name).parent.mkdir(exist_ok=True, parents=True)
            (export / name).write_text(json.dumps(content))
        return export

    def arrive(self, files: dict[str, Any], kind: str = "message") -> list[dict[str, Any]]:
        """Converts and imports an export, and returns the lines of a type that the node has."""
        lines = self.convert(str(self.write_export(files)))
        self.new_node()
        self.imports(lines)
        self.stored = self.exported()
        return [x for x in self.stored if x["type"] == kind]

    def test_all_that_a_message_shows_arrives(self) -> None:
        messages = [said(second, "U1", "") | x for second, (x, _) in enumerate(SHOWN, 1)]
        found = self.arrive(channel(messages))
        self.assertEqual([x["text"] for x in found], [text for _, text in SHOWN])
        self.assertCountEqual(self.left_out, [
            "1 previews that Slack made of links", "1 files that Slack has deleted or hidden",
            "1 contents of files, of which the export has only links"])

    def test_senders_have_the_names_that_slack_shows(self) -> None:
        found = self.arrive(channel([
            said(1, "U1", "added: <https://example.org/services/B1|github>", subtype="bot_add"),
            said(2, "", "a", bot_id="B1"),
            said(3, "", "b", bot_id="B2", bot_profile={"name": "CI"}),
            said(4, "", "c", bot_id="B3"), said(5, "", "d", comment={"user": "U2"}),
            said(6, "USLACKBOT", "", subtype="huddle_thread", room={"created_by": "U2"})]))
        names = {x["user"]: x["display_name"] for x in self.stored if x["type"] == "user"}
        self.assertEqual([names[x["sender"]] for x in found], ["github", "CI", "Bot", "bob", "bob"])

    def test_threads_stay_together_without_their_roots(self) -> None:
        def reply(second: int, root: int, **more: object) -> dict[str, object]:
            return said(second, "U1", "reply", thread_ts=f"{START + root}.000000", **more)
        deleted = said(1, "USLACKBOT", "This message was deleted.", subtype="tombstone")
        found = self.arrive(channel([
            deleted, reply(2, 1), reply(3, 1, subtype="thread_broadcast"), reply(4, 0), reply(5, 0),
            said(6, "U1", "", subtype="huddle_thread"), reply(7, 6)
        ]) | {"dms.json": EXPORT["dms.json"],
              "D1/2024-03-01.json": [deleted, reply(2, 1), reply(3, 1)]})
        self.assertEqual([x.get("thread") for x in found],
                         [None, "m1", "m1", None, "m4", "m4", None, "m7", None, "m1", "m1"])
        self.assertEqual([x["id"] for x in found if x.get("deleted")], ["m1", "m4", "m1"])
        self.assertIn("direct", [x["type"] for x in self.stored])
        self.assertIn("1 roots of threads that are not in the export", self.left_out)

    def test_edits_and_the_places_of_mentions_arrive_in_each_part_of_a_text(self) -> None:
        first, second = self.arrive(channel(
            [said(1, "U1", f"ü <@U2> {'x' * 16376}<@U1>", edited={"user": "U1"})]))
        self.assertEqual([first["mention_spans"], second["mention_spans"]],
                         [[{"user": "id:U2", "offset": 3, "length": 4}],
                          [{"user": "id:U1", "offset": 0, "length": 4}]])
        self.assertTrue(first["edited"])

    def test_the_last_fifty_pins_arrive_and_the_others_are_counted(self) -> None:
        messages = [said(x, "U1", "pinned", pinned_to=["C1"]) for x in range(1, 51)]
        messages += [said(51, "U1", "listed"), said(52, "U1", "plain")]
        found = self.arrive(channel(messages, pins=[{"id": messages[50]["ts"]}, {"id": "1.0"}]) | {
            "dms.json": EXPORT["dms.json"],
            "D1/2024-03-01.json": [said(1, "U1", "ours", pinned_to=["D1"])]})
        self.assertEqual([x["id"] for x in found if x.get("pinned")],
                         [f"m{x}" for x in range(2, 52)])
        self.assertCountEqual(self.left_out, [
            "1 pins before the last 50 of a room", "1 pins in direct chats",
            "1 pins of messages that are not in the export"])

    def test_archived_channels_can_be_read_by_those_who_could_in_slack(self) -> None:
        archived = channel([said(1, "U1", "a")], is_archived=True, members=[])
        public, private = self.arrive(archived | {
            "groups.json": EXPORT["groups.json"],
            "old/2024-03-01.json": [said(1, "U1", "b"), said(2, "U2", "c"),
                                    said(3, "U2", "has left", subtype="group_leave")]}, "room")
        self.assertEqual([public.get(x) for x in ("access", "tags", "quiet", "dissolved")],
                         ["open", ["archived"], True, None])
        self.assertTrue(private["dissolved"])
        self.assertEqual([x["user"] for x in self.stored if x["type"] == "member"], ["id:U1"])

    def test_a_folder_is_found_with_decomposed_accents_and_a_missing_one_is_named(self) -> None:
        lines = self.convert(str(self.write_export({
            "users.json": [], "channels.json": EXPORT["channels.json"],
            "groups.json": EXPORT["groups.json"],
            unicodedata.normalize("NFD", "büro/2024-03-01.json"): [said(1, "U1", "found")],
            "stray/2024-03-01.json": [said(1, "U1", "lost")]})))
        self.assertIn('"found"', "".join(lines))
        self.assertCountEqual(self.left_out, [
            "1 folder that the export lacks, so that old has no messages",
            "1 messages in the folder stray, which belongs to no conversation"])

    def test_a_damaged_file_is_named(self) -> None:
        done = self.run_converter(self.write_export(channel({"not": "a list"})))
        self.assertEqual(done.returncode, 1)
        self.assertRegex(done.stderr, r"^cannot convert .*2024-03-01.json is no list of objects")

    def test_a_folder_and_its_zip_file_import_with_threads_and_reactions(self) -> None:
        export = self.write_export(EXPORT)
        lines = self.convert(str(export))
        for top, inside in ((export, "."), (self.folder, "export")):
            archive = shutil.make_archive(str(self.folder / "slack"), "zip", top, inside)
            self.assertEqual(self.convert(archive), lines)

        self.new_node()
        self.imports(lines)
        ada, bob = "id:U1", "id:U2"
        waves = [{"user": x, "reaction": ":wave:"} for x in (bob, "id:U9")]
        self.assert_lines(self.exported(), [
            user("id:B1", display_name="CI"), user(ada, display_name="Ada"),
            user(bob, display_name="bob", locked=True), user("id:U9", display_name="U9"),
            room("C1", title="büro", announcement="Q&A", access="open", history="shared"),
            message(1, ada, "Hi @bob", mentions=[bob], reactions=waves,
                    mention_spans=[{"user": bob, "offset": 3, "length": 4}]),
            message(2, bob, "this (https://example.org) < #büro", reply_to="m1", thread="m1",
                    apart=True),
            message(3, "id:B1", "built"), message(4, ada, "a.png https://example.org/a"),
            message(5, ada, "ü" * 8192), message(6, ada, "ü", time=at(5)),
            member(ada, role="admin"), member(bob),
            room("G1", title="old", history="shared", dissolved=True),
            room("G2", title="Ada, bob"), message(1, ada, "all"), member(ada), member(bob),
            direct(ada, bob), message(1, bob, "psst")])


if __name__ == "__main__":
    unittest.main()
