"""Converts an export, imports it into a new tenant, and shows what its users see."""

import contextlib
import io
import os
import re
import subprocess
import time
import uuid
from pathlib import Path
from typing import NamedTuple

from nodes import PATIENCE, Node

from parley_chat import Backend, RefusedError, models
from parley_convert.__main__ import main


class Outcome(NamedTuple):
    status: int | str | None
    lines: str
    report: str

    @property
    def left_out(self) -> dict[str, int]:
        return {why: int(count) for count, why in re.findall(r"(?m)^ *(\d+) (.+)", self.report)}


def attempt(*arguments: object) -> Outcome:
    lines, report = io.StringIO(), io.StringIO()
    status: int | str | None = 0
    with contextlib.redirect_stdout(lines), contextlib.redirect_stderr(report):
        try:
            main([str(x) for x in arguments])
        except SystemExit as end:
            status = end.code
    return Outcome(status, lines.getvalue(), report.getvalue())


def convert(*arguments: object) -> tuple[str, dict[str, int]]:
    """Returns the lines, and the counts of what was left out."""
    done = attempt(*arguments)
    if done.status:
        print(done.report)
        raise SystemExit(done.status)
    return done.lines, done.left_out


def run_import(node: Node, folder: Path, lines: str, tenant: str) -> None:
    (folder / "chats.lines").write_text(lines)
    done = subprocess.run(
        [Path(os.environ["PARLEY_BIN"], "parleyctl"), "import", folder / "chats.lines", "--connect",
         node.url.removeprefix("http://"), "--tenant", tenant], env={"PARLEY_API_KEY": node.key},
        capture_output=True, text=True, errors="replace", check=False)
    assert done.returncode == 0, done.stderr


class Move:
    def __init__(self, node: Node, service: str, folder: Path, *options: str) -> None:
        self.lines, self.left_out = convert(service, folder, *options)
        assert "needle" not in self.lines
        self.tenant = tenant = uuid.uuid4().hex
        run_import(node, folder, self.lines, tenant)
        (folder / "chats.lines").unlink()
        self.backend = node.backend.in_tenant(tenant)
        self._node = node

    def user(self, name: str) -> Backend:
        """Returns a client with the user's own token."""
        issued = self.backend.issue_token(f"id:{name}")
        return Backend(self._node.url, f"{issued.name}~{issued.token}",
                       client=self._node.backend._client)

    def room(self, key: str) -> str:
        return self.backend.list_messages(f"key:{key}", limit=1).conversation

    def messages(self, name: str, conversation: str) -> list[models.ContentMessage]:
        page = self.user(name).list_messages(conversation, after=0, limit=256)
        return [x for x in page.messages if isinstance(x, models.ContentMessage)]

    def sees(self, name: str) -> list[list[str]]:
        """Tries all conversations of the tenant, and returns the texts of each that shows some."""
        seen = []
        for row in self.backend.list_rooms().rooms + self.backend.list_chats().rooms:
            try:
                seen.append([x.text or "" for x in self.messages(name, row.room)])
            except RefusedError as error:
                if error.code not in ("unknown_conversation", "not_member"):
                    raise
        return sorted(filter(None, seen))

    def unread(self, name: str, title: str) -> int:
        deadline = time.monotonic() + PATIENCE
        while not (rows := self.user(name).list_conversations(title=title).conversations):
            assert time.monotonic() < deadline
        return rows[0].unread
