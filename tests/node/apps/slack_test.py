#!/usr/bin/env python3
"""The example that converts a Slack export writes what `parleyctl import` takes."""
import json
import pathlib
import shutil
import subprocess
import sys
import unittest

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


class Slack(Transfers):
    def convert(self, path: str) -> list[str]:
        return subprocess.check_output([sys.executable, CONVERTER, path], text=True).splitlines()

    def test_a_folder_and_its_zip_file_import_with_threads_and_reactions(self) -> None:
        export = self.folder / "export"
        for name, content in EXPORT.items():
            (export / name).parent.mkdir(exist_ok=True)
            (export / name).write_text(json.dumps(content))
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
            message(1, ada, "Hi @bob", mentions=[bob], reactions=waves),
            message(2, bob, "this (https://example.org) < #büro", reply_to="m1", thread="m1"),
            message(3, "id:B1", "built"), message(4, ada, "a.png https://example.org/a"),
            message(5, ada, "ü" * 8192), message(6, ada, "ü", time=at(5)),
            member(ada, role="admin"), member(bob),
            room("G1", title="old", history="shared", dissolved=True),
            room("G2", title="Ada, bob"), message(1, ada, "all"), member(ada), member(bob),
            direct(ada, bob), message(1, bob, "psst")])


if __name__ == "__main__":
    unittest.main()
