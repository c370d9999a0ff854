"""Generates the page of stored personal data."""

import re
import sys
from collections.abc import Sequence
from typing import NamedTuple

import markdown
from markdown import code
from sources import STRING, read, string_value

SOURCE = "schema/rows/row_kinds.hpp"

INTRODUCTION = """\
This page lists the personal data in a node's store and files. \
[Data export and deletion](../build/gdpr.md) has the requests, and \
[what remains](../build/gdpr.md#limits) after an erasure, such as logs and backups.

| column | meaning |
|---|---|
| stored with | The owner of the data. A shard has rows about many users. |
| deletion | What the deletion of its conversation or tenant does. **A conversation that is \
deleted without its tenant keeps its cases with their evidence**, and a row without content. |
| erasure | What closing or erasing an account does with that user's part. Redacted rows stay \
without the user's name and content. Retained rows stay for a time, and the \
[receipt](../build/gdpr.md#receipts) says so. |
| export | Whether the user's export has it. "No" marks indexes, copies and delivery state. \
Omitted data is secret or incomplete, or tells who has reported or blocked the user. |"""

OTHER_ROWS = "The [other kinds of rows](../internals/disk.md#rows) have only ids and numbers, \
or belong to no user."

# The words for the values of each enum, in the order of the page's columns.
WORDS = {
    "owner": {"user": "user", "conversation": "conversation", "either": "user or conversation",
              "tenant": "tenant", "shard": "shard"},
    "on_delete": {"erase": "deleted", "own_step": "deleted",
                  "keep_in_chat": "deleted; in a direct chat only with the tenant",
                  "with_tenant": "deleted only with the tenant",
                  "keep": "kept until it expires or is delivered"},
    "on_erase": {"erase": "deleted", "own_step": "deleted", "redact": "redacted",
                 "retain": "retained", "keep": "kept until it expires"},
    "in_export": {"yes": "yes", "no": "no", "omitted": "omitted"},
}
COLUMNS = ["stored with", "deletion", "erasure", "export"]

# The groups are a row's byte or a file's name, a row's name or a file's path, the values of the
# enums, and the personal data.
ENTRY = re.compile(rf"""\{{(?:'(.)'|"(\w+)"), "([^"]+)",([^"]+)({STRING})\}}""")


class Entry(NamedTuple):
    byte: str  # Empty for files.
    name: str  # The path, for files.
    values: dict[str, str]  # By the name of the enum.
    personal_data: str


def page() -> str:
    rows = [[x.personal_data, f"{code(x.name)} ({code(x.byte)})", *cells(x)]
            for x in entries_of("table") if x.personal_data]
    files = [[x.personal_data, code(x.name), *cells(x)]
             for x in entries_of("beside_rows") if x.personal_data]
    return markdown.page(
        "Stored personal data", SOURCE, INTRODUCTION,
        "## Rows", markdown.table(["data", "kind", *COLUMNS], sorted(rows, key=by_owner)),
        OTHER_ROWS, "## Files", markdown.table(["data", "folder", *COLUMNS], files))


def entries_of(array: str) -> list[Entry]:
    block = re.search(rf"(?ms)^inline constexpr auto {array} = .*?^\}}\);", read(SOURCE))
    if not block:
        sys.exit(f"{SOURCE} has no array {array}")
    entries = [Entry(byte, name, dict(re.findall(r"(\w+)::(\w+)", values)), string_value(data))
               for byte, _, name, values, data in ENTRY.findall(block[0])]
    if len(entries) != block[0].count("on_erase::"):
        sys.exit(f"{SOURCE}: an entry of {array} has a form that personal_data.py cannot read")
    return entries


def cells(entry: Entry) -> list[str]:
    for enum, words in WORDS.items():
        if entry.values.get(enum) not in words:
            sys.exit(f"{SOURCE}: personal_data.py has no words for the {enum} of {entry.name}")
    return [words[entry.values[enum]] for enum, words in WORDS.items()]


def by_owner(row: Sequence[str]) -> tuple[int, str]:
    _, kind, owner, *_ = row
    return list(WORDS["owner"].values()).index(owner), kind
