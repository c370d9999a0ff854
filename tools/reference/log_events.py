"""Generates the page of log events. The log calls have the levels and the fields."""

import re
import sys
import tomllib
from collections import defaultdict
from dataclasses import dataclass, field

import markdown
from markdown import code
from sources import ROOT, STRING, read, string_value

MEANINGS = "tools/reference/log_events.toml"

INTRODUCTION = """\
Each line of a node's log has the fields `time`, `level` and `event`, and then the fields of its \
event. An event that is logged in several places may have only some of them. \
[Logging](../operate/logs.md) describes the formats, the levels and the audit log, \
which has events of its own."""

# The groups are the level, which is empty for end_process, and the format of the line.
CALL = re.compile(rf"\b(?:log::(debug|info|warn|error)|end_process)\(\s*({STRING})")


@dataclass
class Event:
    levels: set[str] = field(default_factory=set)
    fields: list[str] = field(default_factory=list)


def page() -> str:
    events = logged()
    sections: dict[str, dict[str, str]] = tomllib.loads(read(MEANINGS))
    explained = [name for meanings in sections.values() for name in meanings]
    wrong = [f"{MEANINGS}: the event {name} needs exactly one meaning"
             for name in events if explained.count(name) != 1]
    wrong += [f"{MEANINGS}: nothing logs the event {name}"
              for name in explained if name not in events]
    if wrong:
        sys.exit("\n".join(wrong))
    blocks = []
    for title, meanings in sections.items():
        rows = [[code(name), ", ".join(sorted(events[name].levels)), code(*events[name].fields),
                 meaning] for name, meaning in meanings.items()]
        blocks += [f"## {title}", markdown.table(["event", "level", "fields", "meaning"], rows)]
    return markdown.page("Log events", f"the log calls and {MEANINGS}", INTRODUCTION, *blocks)


def logged() -> dict[str, Event]:
    events: dict[str, Event] = defaultdict(Event)
    for path in sorted([*ROOT.glob("actors/**/*.[ch]pp"), *ROOT.glob("node/**/*.[ch]pp")]):
        without_comments = re.sub(r"(?m)^\s*//.*", "", path.read_text(encoding="utf-8"))
        for level, line in CALL.findall(without_comments):
            (_, name), *pairs = re.findall(r'([\w-]+)=("[^"]*"|\S*)', string_value(line))
            event = events[name]
            event.levels.add(level or "critical")
            event.fields += [key for key, _ in pairs if key not in event.fields]
    return events
