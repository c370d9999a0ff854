#!/usr/bin/env python3
"""Compares the events that the node logs with the table in docs/operate/options.md.

Each event stands there once, with the levels at which the code logs it; the audit log
has a table of its own, which people keep.
"""

import pathlib
import re
import sys

ROOT = pathlib.Path(__file__).resolve().parents[2]
DOCS = ROOT / "docs" / "operate" / "options.md"

CALL = re.compile(r'log::(debug|info|warn|error)\(\s*"event=([\w-]+)')
END = re.compile(r'end_process\(\s*"event=([\w-]+)')
ROW = re.compile(r"^\| `([\w-]+)` \| ([\w, ]+) \|", re.MULTILINE)


def in_code() -> dict[str, set[str]]:
    """{event: levels}"""
    found: dict[str, set[str]] = {}
    for folder in ("actors", "node"):
        for path in sorted((ROOT / folder).rglob("*.[ch]pp")):
            text = path.read_text(encoding="utf-8")
            for level, event in CALL.findall(text):
                found.setdefault(event, set()).add(level)
            for event in END.findall(text):
                found.setdefault(event, set()).add("critical")
    return found


def in_docs() -> dict[str, set[str]]:
    text = DOCS.read_text(encoding="utf-8")
    section = text.split("\n## Logs\n")[1].split("\n## ")[0]
    return {event: set(levels.split(", ")) for event, levels in ROW.findall(section)}


def main() -> int:
    code, docs = in_code(), in_docs()
    wrong = [f"{event}: {', '.join(sorted(code.get(event, ['nowhere'])))} in the code, "
             f"{', '.join(sorted(docs.get(event, ['nothing'])))} in docs/operate/options.md"
             for event in sorted(code.keys() | docs.keys()) if code.get(event) != docs.get(event)]
    for line in wrong:
        print(line)
    print(f"events: {len(code)}, {len(wrong)} not as documented")
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main())
