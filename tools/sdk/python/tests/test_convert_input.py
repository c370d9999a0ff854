"""The converters read an export in any packing and size, and name the place of each fault.

PARLEY_SEEDS and PARLEY_FIRST_SEED choose the mutations.
"""

import contextlib
import copy
import gzip
import json
import os
import random
import re
import shutil
import subprocess
import sys
import tracemalloc
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from exports import SENDBIRD, SLACK, STREAM, channel, said, write
from moves import convert, run_import
from nodes import Node

from parley_convert import _json_walk, _limits
from parley_convert.__main__ import main

ROOT = Path(__file__).resolve().parents[4]
SHARED = "--history=shared"
ODD: list[object] = [
    None, True, False, 0, -1, 1, 2**70, 1.5, float("nan"), "", " ", "\0", "\u202e", "\ud83d", "m1",
    "a\nb", "ada", "file:a", "ü" * 9000, "2999-01-01T00:00:00Z", "0001-01-01T00:00:00Z", [], [None],
    [[1]], ["x"], {}, {"id": 7}, [{}]]


def slots(value: Any) -> Iterator[tuple[Any, Any]]:
    if isinstance(value, dict | list):
        for key in value if isinstance(value, dict) else range(len(value)):
            yield value, key
            yield from slots(value[key])


def mutate(files: dict[str, Any], draw: random.Random) -> None:
    places = [x for content in files.values() for x in slots(content)]
    owner, key = draw.choice(places)
    match draw.randrange(4):
        case 0:
            del owner[key]
        case 1:
            owner[key] = copy.deepcopy(draw.choice([x[y] for x, y in places if y == key]))
        case _:
            owner[key] = copy.deepcopy(draw.choice(ODD))


@pytest.mark.parametrize("service", ["slack", "stream", "sendbird"])
def test_a_mutated_export_passes_the_import_or_its_file_is_named(
        node: Node, tmp_path: Path, service: str) -> None:
    refusals = []
    first = int(os.environ.get("PARLEY_FIRST_SEED", "0"))
    seeds = range(first, first + int(os.environ.get("PARLEY_SEEDS", "10")))
    for seed in seeds:
        print("seed", seed)
        draw = random.Random(seed)
        files = copy.deepcopy({"slack": SLACK, "stream": STREAM, "sendbird": SENDBIRD}[service])
        for _ in range(draw.randint(1, 3)):
            mutate(files, draw)
        options = [] if service == "slack" else [
            draw.choice([SHARED, "--history=joined"]), "--data=order", "--data=metadata"]
        try:
            lines, _ = convert(service, write(tmp_path / "export", files), *options)
        except SystemExit as refusal:
            refusals.append(str(refusal))
            continue
        run_import(node, tmp_path, lines, f"{service}{seed}")
    assert len(refusals) < len(seeds)
    assert [x for x in refusals if not re.search(r"export/\S+\.json(, line 1|: \[\d)", x)] == []


def test_packing_and_chunks_change_nothing(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    objects = [STREAM["main.json"] | {"total": 1.5e30}, *STREAM["more.json"]]
    expected = convert("stream", write(tmp_path / "a", {"a.json": objects}), SHARED)
    pretty = json.dumps(objects, indent=2, ensure_ascii=False, sort_keys=True).replace("\n", "\r\n")
    archive = Path(shutil.make_archive(str(tmp_path / "a"), "zip", tmp_path / "a"))
    for size, content in enumerate([
            pretty.encode("utf-8-sig"), pretty.encode("utf-16"), gzip.compress(pretty.encode()),
            "\n".join(map(json.dumps, objects)).encode(), archive.read_bytes()], 1):
        monkeypatch.setattr(_json_walk, "_CHUNK", size)
        (tmp_path / "download").write_bytes(content)
        assert convert("stream", tmp_path / "download", SHARED) == expected


@pytest.mark.parametrize(("service", "content", "words"), [
    ("stream", b"", "is empty"),
    ("stream", b'{"messages": [\n\n{"id": "m', r"line 3: messages\[0\] is no JSON"),
    ("stream", b'[{"channel": {"cid": "a:b"}}', "not the end of the file"),
    ("stream", b'{"channel": {"cid": "a:b", "frozen": "no"}}', "channel.frozen must be true or"),
    ("stream", b'{"type": "user", "item": {}}', "version v1"),
    ("stream", json.dumps(SENDBIRD["messages/1.json"]).encode(), r"messages\[0\] lacks 'id'"),
    ("stream", gzip.compress(b"{}" * 99)[:-9], "cannot be read"),
    ("sendbird", b"message_id,type\n", "in JSON has '{' here, not 'message_id"),
    ("sendbird", b'{"request_id": "1"}', "none of Sendbird's lists"),
    ("sendbird", b'{"a": "\xfc"}', "cannot be read"),
    ("sendbird", b"PK\3\4", "not a zip file"),
    ("slack", b"[]", "not a zip file"),
], ids=range(12))
def test_a_wrong_file_is_named_before_any_line(service: str, content: bytes, words: str,
                                               tmp_path: Path,
                                               capsys: pytest.CaptureFixture[str]) -> None:
    (tmp_path / "wrong").write_bytes(content)
    with pytest.raises(SystemExit, match=f"/wrong.*{words}"):
        main([service, str(tmp_path / "wrong"), *([] if service == "slack" else [SHARED])])
    assert capsys.readouterr().out == ""


def test_messages_do_not_stay_in_memory(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(_json_walk, "_CHUNK", 50_000)
    messages = (said(x, "ada", "x" * 16_000) for x in range(200))
    write(tmp_path, {"a.json": channel("team:big", ["ada"], *messages)})
    tracemalloc.start()
    try:
        with open(os.devnull, "w") as nowhere, contextlib.redirect_stdout(nowhere):
            main(["stream", str(tmp_path), SHARED])
        assert tracemalloc.get_traced_memory()[1] < (tmp_path / "a.json").stat().st_size / 2
    finally:
        tracemalloc.stop()


def test_the_released_script_needs_no_installed_package(tmp_path: Path) -> None:
    command = [sys.executable, "-ISB", f"{ROOT}/web/examples/slack/convert.py", str(tmp_path)]
    lines, _ = convert("slack", write(tmp_path, SLACK))
    assert subprocess.check_output(command, text=True) == lines


def test_the_limits_are_those_of_the_node() -> None:
    reference = (ROOT / "docs/reference/limits.md").read_text()
    found = re.findall(r"`(\w+)` = ([\d,]+)( KiB)?", reference)
    of_node = {x.upper(): int(y.replace(",", "")) * (1024 if unit else 1) for x, y, unit in found}
    own = {name: value for name, value in vars(_limits).items() if name.isupper()}
    assert own == {name: of_node.get(name) for name in own}
