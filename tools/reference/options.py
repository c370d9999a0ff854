"""Generates the page of parleyd's options from the manual pages that parleyd prints."""

import os
import re
import subprocess
import sys
from pathlib import Path

import markdown
from markdown import code

INTRODUCTION = """\
An option of `parleyd` is a flag, a line in the file of options (`--config`), or a variable of the \
environment. Flags override the file, and the file overrides the environment. In the file an \
option has its name without the leading dashes. `--config` and the options without a variable \
cannot be in the file. \
[Configuration](../operate/options.md) explains how to use them."""

# The manual of the file of options has all variables but this one. If it is set, parleyd shows
# its value as the default of --config.
CONFIG_VARIABLE = "PARLEY_CONFIG_FILE"

# The groups are the term and the text of an item (roff::item in tools/cli/manual.cpp).
ITEM = re.compile(r"^\.TP\n\\fB(.*)\\fR\n(.*)", re.MULTILINE)
ESCAPES = {r"\-": "-", r"\(aq": "'", r"\&": "", r"\e": "\\"}


def page(programs: Path) -> str:
    variables = {"--config": CONFIG_VARIABLE}
    for setting, text in items(programs, "config-manual"):
        variables["--" + setting.split()[0]] = re.findall(r"PARLEY_\w+", text)[-1]
    rows = []
    for form, text in items(programs, "manual"):
        default = re.search(r" \(by default ([^()]+)\)$", text)
        variable = variables.pop(form.split()[0], "")
        rows.append([code(form), code(default[1] if default else ""), code(variable),
                     text[:default.start()] if default else text])
    if variables or not rows:
        sys.exit(f"cannot read the options in `parleyd --generate manual`: {', '.join(variables)}")
    return markdown.page("Options of parleyd", "node/options/, through parleyd --generate",
                         INTRODUCTION,
                         markdown.table(["option", "default", "variable", "description"], rows))


def items(programs: Path, manual: str) -> list[tuple[str, str]]:
    roff = subprocess.check_output([programs / "parleyd", "--generate", manual], encoding="utf-8",
                                   env=os.environ | {CONFIG_VARIABLE: ""})
    return [(unescaped(term), unescaped(text)) for term, text in ITEM.findall(roff)]


def unescaped(roff: str) -> str:
    return re.sub("|".join(map(re.escape, ESCAPES)), lambda found: ESCAPES[found[0]], roff)
