"""The example of docs/build/tenants.md does what the guide says."""

import json
import os
import re
import runpy
import subprocess
import sys
import textwrap
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path
from types import SimpleNamespace

import pytest

from parley_chat import Backend, RefusedError
from parley_chat.testing import DevNode, start_node

EXAMPLE = Path(__file__).resolve().parents[1] / "examples/schools.py"
GUIDE = EXAMPLE.parents[4] / "docs/build/tenants.md"
example = SimpleNamespace(**runpy.run_path(str(EXAMPLE)))


class Schools:
    """The example has set them up, with the key that the guide makes."""

    def __init__(self, node: DevNode, stack: ExitStack) -> None:
        command, = re.findall(r"\$ parleyctl (key add vendor .*)", GUIDE.read_text())
        key = json.loads(subprocess.check_output(
            ["parleyctl", "--node", node.admin_address, "--key-file", f"{node.data_dir}/admin.key",
             "--timeout", "120", "--json", *command.split()]))["key"]
        for _ in range(2):  # A second run changes nothing.
            subprocess.run([sys.executable, EXAMPLE, node.url], check=True,
                           env={**os.environ, "PARLEY_KEY": key})
        self._url, self._stack = node.url, stack
        self.vendor = stack.enter_context(Backend(node.url, key))
        self.north, self.south = (self.vendor.in_tenant(x) for x in ("north", "south"))
        self.news, self.yard = (self.north.get_room(f"key:{x}").room for x in ("news", "yard"))

    def user(self, school: Backend, number: str) -> Backend:
        token = example.token_for(school, number)
        return self._stack.enter_context(Backend(self._url, f"{token.name}~{token.token}"))


@pytest.fixture(scope="module")
def schools() -> Iterator[Schools]:
    with start_node() as node, ExitStack() as stack:
        yield Schools(node, stack)


def texts(reader: Backend, room: str) -> list[str | None]:
    return [getattr(x, "text", None) for x in reader.list_messages(room).messages
            if x.type == "message"]


def test_the_guide_quotes_the_example() -> None:
    quotes = re.findall(r"(?s)```python\n# schools.py\n(.*?)```", GUIDE.read_text())
    assert quotes
    for code in quotes:
        assert any(textwrap.indent(code, " " * x) in EXAMPLE.read_text() for x in (0, 4, 8)), code


def test_a_pupil_enters_only_the_yard_of_the_own_school(schools: Schools) -> None:
    schools.user(schools.north, "2").join_room(schools.yard)
    with pytest.raises(RefusedError) as refusal:
        schools.user(schools.south, "2").join_room(schools.yard)
    assert refusal.value.code == "unknown_conversation"


def test_a_teacher_announces_and_a_pupil_only_reads(schools: Schools) -> None:
    teacher, ada = (schools.user(schools.north, x) for x in "12")
    teacher.send_message(schools.news, text="No school tomorrow")
    assert texts(ada, schools.news) == ["No school tomorrow"]
    assert ada.get_room(schools.news).can == ["react"]
    with pytest.raises(RefusedError, match="you lack the permission 'leave', to leave the room"):
        ada.leave_room(schools.news)
    with pytest.raises(RefusedError, match="'close_account'"):
        ada.close_own_account()
    with pytest.raises(RefusedError, match="'create_rooms'"):
        ada.create_room(title="Secret club")
    with pytest.raises(RefusedError, match="'ban'"):
        teacher.ban(schools.news, f"@{ada.get_own_profile().name}")


def test_a_school_masks_words_and_decides_its_own_cases(schools: Schools) -> None:
    bob = schools.user(schools.north, "3")
    bob.join_room(schools.yard)
    assert bob.send_message(schools.yard, text="Darn homework").rewritten
    bob.send_message(schools.yard, text="I will beat you up")
    assert example.open_cases(schools.south) == []
    case, = example.open_cases(schools.north)
    example.erase(schools.north, case)
    assert example.open_cases(schools.north) == []
    assert texts(bob, schools.yard) == ["**** homework"]


def test_support_writes_in_the_room_to_which_it_was_added(schools: Schools) -> None:
    example.call_support(schools.vendor, schools.north)
    room, sam = schools.north.get_room("key:help").room, schools.user(schools.vendor, "sam")
    sam.send_message(room, text="How can I help?")
    assert texts(schools.user(schools.north, "1"), room) == ["How can I help?"]
    with pytest.raises(RefusedError):
        sam.join_room(schools.yard)
