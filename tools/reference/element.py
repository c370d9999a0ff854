"""Generates the page of the elements' parts, actions and CSS variables."""

import re
import sys

import markdown
from markdown import code
from sources import ROOT, read

CONTRACT = "web/chat/src/embed/contract.ts"

INTRODUCTION = """\
These names are public: a later release may add to them, and removes none. \
[Theming](../build/fitting.md) shows how to use them. A field with `?` may be missing. \
`Conversation`, `Said`, `Shown` and `FileRef` are types of the \
[JavaScript library](../../web/client/README.md)."""

VARIABLES = {
    "brand": "every colour below that you do not set, in light and dark",
    "accent": "links and buttons",
    "on-accent": "the text on buttons",
    "background": "the background of the messages",
    "panel": "the background of the list",
    "raised": "the background of dialogs and of the composer",
    "bubble": "the messages of others",
    "own-bubble": "the user's messages, and the selected row",
    "text": "text",
    "dim-text": "small print",
    "line": "borders",
    "font": "the font family",
    "font-size": "the base size, by default 16px",
    "radius": "the corners of the element and its controls",
    "bubble-radius": "the corners of messages",
    "window-width": "the width of the support bubble's window",
    "window-height": "the height of the support bubble's window",
}

# The groups are the comment, the name and the fields.
MEMBER = re.compile(r"(?m)^(?:  /\*\* (.*) \*/\n)?  (\w+): \{\n((?:    .*\n)*)")
# The groups are the comment, the name and the type.
FIELD = re.compile(r"(?m)^(?: +/\*\* (.*) \*/\n)? +(\w+\??): (.*);")


def page() -> str:
    return markdown.page(
        "Parts, actions and variables of the chat", f"{CONTRACT} and tools/reference/element.py",
        INTRODUCTION,
        "## Parts", *members("PartData"), "### MenuEntry", fields(interface("MenuEntry")),
        "## Actions", *members("ActionData"),
        "## Variables", variables())


def interface(name: str) -> str:
    found = re.search(rf"(?ms)^export interface {name} \{{\n(.*?)^\}}", read(CONTRACT))
    if not found:
        sys.exit(f"{CONTRACT} has no interface {name}")
    return found[1]


def members(of: str) -> list[str]:
    blocks = []
    for comment, name, body in MEMBER.findall(interface(of)):
        if not comment:
            sys.exit(f"{CONTRACT}: {name} needs a comment of one line above it")
        blocks += [f"### {code(name)}", comment, fields(body)]
    return blocks


def fields(body: str) -> str:
    rows = [[code(name), code(kind), comment] for comment, name, kind in FIELD.findall(body)]
    return markdown.table(["field", "type", "meaning"], rows)


def variables() -> str:
    paths = [*ROOT.glob("web/chat/styles/*.css"), ROOT / "web/chat/src/embed/sheet.ts"]
    used = {name for path in paths
            for name in re.findall(r"var\(--parley-([\w-]+)", path.read_text(encoding="utf-8"))}
    if differing := used ^ VARIABLES.keys():
        sys.exit(f"the chat's styles and tools/reference/element.py differ in {sorted(differing)}")
    return markdown.table(["variable", "sets"],
                          [[code(f"--parley-{name}"), text] for name, text in VARIABLES.items()])
