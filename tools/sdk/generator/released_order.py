"""Keeps the positions that parameters had in the last release. Java has no named arguments."""

import re
from functools import cache
from pathlib import Path

FILE = Path(__file__).with_suffix(".txt")
HEADING = "# The parameters of Kotlin's released classes and calls: generate.py --record-order.\n"


@cache
def _released() -> dict[str, list[str]]:
    lines = [x.split() for x in FILE.read_text().splitlines() if not x.startswith("#")]
    return {owner: names for owner, *names in lines}


def position(owner: str, parameter: str) -> int:
    """Returns a key for a stable sort, which puts new parameters behind the released ones."""
    names = _released().get(owner, [])
    return names.index(parameter) if parameter in names else len(names)


def released_count(owner: str) -> int:
    """Returns how many parameters the last release had, or 0 if it lacked the class or call."""
    return len(_released().get(owner, []))


def record(source: str) -> None:
    """Takes the order in generated Kotlin as the released one."""
    code = re.sub(r"(?s)/\*.*?\*/", "", source)
    found = re.findall(r"(?s)(?:data class|suspend fun) (\w+)[^(]*\(\n(.*?)\n *\)", code)
    FILE.write_text(HEADING + "".join(
        " ".join([owner, *re.findall(r"([\w`]+): ", text)]) + "\n" for owner, text in found))
