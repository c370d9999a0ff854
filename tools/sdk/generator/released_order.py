"""Keeps the positions that parameters had in each release. Java has no named arguments."""

import re
from functools import cache
from pathlib import Path

FILE = Path(__file__).with_suffix(".txt")
HEADING = "# The parameters of Kotlin's released classes and calls: generate.py --record-order.\n"
END = "|"  # An earlier release had only the parameters before it.


@cache
def _released() -> dict[str, list[str]]:
    lines = [x.split() for x in FILE.read_text().splitlines() if not x.startswith("#")]
    return {owner: words for owner, *words in lines}


def position(owner: str, parameter: str) -> int:
    """Returns a key for a stable sort, which puts new parameters behind the released ones."""
    names = _released().get(owner, [])
    return names.index(parameter) if parameter in names else len(names)


def released_counts(owner: str) -> list[int]:
    """Returns each number of parameters that the class or call has had in a release."""
    words = [*_released()[owner], END] if owner in _released() else []
    return [i - words[:i].count(END) for i, x in enumerate(words) if x == END]


def _line(owner: str, names: list[str]) -> str:
    before = _released().get(owner, [])
    added = [x for x in names if x not in before]
    return " ".join([owner, *before, *[END] * bool(before and added), *added]) + "\n"


def record(source: str) -> None:
    """Takes the order in generated Kotlin as the released one."""
    code = re.sub(r"(?s)/\*.*?\*/", "", source)
    found = re.findall(r"(?s)(?:data class|suspend fun) (\w+)[^(]*\(\n(.*?)\n *\)", code)
    FILE.write_text(HEADING + "".join(
        _line(owner, re.findall(r"([\w`]+): ", text)) for owner, text in found))
