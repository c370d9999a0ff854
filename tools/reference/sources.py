"""Reads the files of the repository, and the strings and comments in them."""

import re
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]

# Matches a C++ string literal, or several adjacent ones.
STRING = r'(?:"(?:[^"\\]|\\.)*"\s*)+'


def read(path: str) -> str:
    return (ROOT / path).read_text(encoding="utf-8")


def string_value(literals: str) -> str:
    """The text of a match of STRING."""
    joined = "".join(re.findall(r'"((?:[^"\\]|\\.)*)"', literals))
    return re.sub(r'\\(["\\])', r"\1", joined)


def comment_text(lines: str) -> str:
    """Joins the lines of a comment in C++ (///) or Cap'n Proto (#) into one."""
    return " ".join(re.sub(r"(?m)^\s*(///<?|#)", "", lines).split())
