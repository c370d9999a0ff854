import os
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest
from nodes import run

from parley_chat import Password, connect
from parley_chat.testing import DevNode, start_node

LIBRARY = Path(__file__).resolve().parents[1]


@pytest.fixture(scope="module")
def node() -> Iterator[DevNode]:
    with start_node() as started:
        for name in ("ada", "helper"):
            started.backend.register(name=name, password="correct horse")
        yield started


@pytest.mark.parametrize("name", ["bot.py", "shop.py"])
def test_the_readme_shows_the_example_as_it_is(name: str) -> None:
    assert (LIBRARY / "examples" / name).read_text() in (LIBRARY / "README.md").read_text()


def test_the_bot_answers(node: DevNode, tmp_path: Path) -> None:
    def start() -> subprocess.Popen[bytes]:
        return subprocess.Popen([sys.executable, LIBRARY / "examples/bot.py", node.url],
                                cwd=tmp_path, env={**os.environ, "PASSWORD": "correct horse"})

    async def scene() -> None:
        async with connect(node.url, "ada", Password("correct horse"), store=None) as chat:
            await chat.online()
            with start() as bot:
                try:
                    messages = (x.text async for x in chat.messages() if x.sender == "helper")
                    assert await anext(messages) == "Ask me anything"
                    await chat.send("@helper", "Why?")
                    assert await anext(messages) == "You said: Why?"
                finally:
                    bot.kill()
    run(scene())


def test_the_shop_writes(node: DevNode) -> None:
    seq = subprocess.check_output([sys.executable, LIBRARY / "examples/shop.py", node.url],
                                  env={**os.environ, "PARLEY_KEY": node.api_key})
    last = node.backend.acting_for("ada").list_messages("@dev").messages[-1]
    assert (last.seq, getattr(last, "text", None)) == (int(seq), "Paid")
