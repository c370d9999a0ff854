"""Lists the texts of the web chat, which an app can replace."""

import re
import sys

import markdown
from sources import ROOT

FOLDER = "web/*/src/texts"


def wording(value: str) -> str:
    """Returns a text, or its plural forms with their names."""
    forms = re.findall(r'(\w+): "([^"]*)"', value) if value.startswith("{") else []
    return "; ".join(f"`{name}`: {text}" for name, text in forms) or "".join(value.split('"')[1::2])


def page() -> str:
    files = sorted(ROOT.glob(f"{FOLDER}/en*.ts"))
    source = "".join(x.read_text(encoding="utf-8") for x in files)
    entries = re.findall(r'^  (\w+): (.*?["}]),$', source, re.MULTILINE | re.DOTALL)
    if len(entries) != len(re.findall(r"^  \w+:", source, re.MULTILINE)):
        sys.exit(f"an entry in {FOLDER} does not end its line with a comma")
    return markdown.page(
        "Texts of the chat", f"{FOLDER}/en*.ts",
        "An app can [replace or translate](../build/texts.md) each entry. In `event_*`, "
        "{0} is the person who acted, {1} the people concerned, and {2} the new value.",
        markdown.table(("key", "English"), ((markdown.code(x), wording(y)) for x, y in entries)))
