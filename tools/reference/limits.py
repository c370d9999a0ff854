"""Generates the page of limits. The compiler evaluates the constants."""

import re
import subprocess
import sys
import tempfile

import markdown
from markdown import code
from sources import ROOT, comment_text, read

HEADER = "schema/limits.hpp"

INTRODUCTION = """\
These constants bound what clients, nodes and the engine may do. Some are only the defaults of \
[options](options.md)."""

TITLE = re.compile(r"^// The limits of (?:the )?(.+)\.$", re.MULTILINE)
# The groups are a comment, and the constants directly below it.
GROUP = re.compile(r"^((?:///.*\n)*)((?:inline constexpr [^;]+;.*\n)+)", re.MULTILINE)
NAME = re.compile(r"inline constexpr [^={]*?(\w+)\s*[={]")

TIME_UNITS = [("d", 86_400 * 10**9), ("h", 3600 * 10**9), ("min", 60 * 10**9), ("s", 10**9),
              ("ms", 10**6), ("µs", 10**3), ("ns", 1)]
SIZE_UNITS = [("GiB", 1 << 30), ("MiB", 1 << 20), ("KiB", 1 << 10), ("bytes", 1)]

# Prints a line for each constant: its name and its values, with "ns" after a duration.
PROGRAM = """
#include <iostream>
template <class T> void show(T x) {
  if constexpr (requires { x.begin(); })
    for (auto item : x) show(item);
  else if constexpr (requires { x.count(); })
    std::cout << ' ' << std::chrono::nanoseconds{x}.count() << "ns";
  else
    std::cout << ' ' << +x;
}
#define SHOW(name) std::cout << #name; show(parley::limits::name); std::cout << '\\n';
"""


def page() -> str:
    header = read_parts()
    _, *sections = TITLE.split(header)
    values = evaluate(NAME.findall(header))
    blocks = []
    shown = 0
    for title, section in zip(sections[::2], sections[1::2]):
        rows = []
        for comment, constants in GROUP.findall(section):
            names = NAME.findall(constants)
            remarks = [f"{code(NAME.findall(line)[0])}: {line.partition('///<')[2].strip()}"
                       for line in constants.splitlines() if "///<" in line]
            rows.append(["<br>".join(f"{code(name)} = {values[name]}" for name in names),
                         " ".join([comment_text(comment), *remarks])])
            shown += len(names)
        blocks += [f"## {title[0].upper()}{title[1:]}", markdown.table(["limit", "meaning"], rows)]
    if shown != header.count("constexpr "):
        sys.exit(f"{HEADER}: each constant must begin a line with `inline constexpr`")
    return markdown.page("Limits", HEADER, INTRODUCTION, *blocks)


def read_parts() -> str:
    """Returns the text of all headers that HEADER includes."""
    return "".join(read(part) for part in re.findall(r'#include "(.+)"', read(HEADER)))


def evaluate(names: list[str]) -> dict[str, str]:
    """The readable value of each constant."""
    program = PROGRAM + "int main() {" + " ".join(f"SHOW({name})" for name in names) + "}"
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run(["c++", "-std=c++23", "-I", ROOT, "-include", HEADER, "-x", "c++", "-",
                        "-o", f"{folder}/limits"], input=program, text=True, check=True)
        lines = subprocess.check_output([f"{folder}/limits"], text=True).splitlines()
    return {name: ", ".join(readable(name, value) for value in values)
            for name, *values in map(str.split, lines)}


def readable(name: str, value: str) -> str:
    if value.endswith("ns"):
        return in_largest_unit(int(value.removesuffix("ns")), TIME_UNITS)
    if "bytes" in name.split("_"):
        return in_largest_unit(int(value), SIZE_UNITS)
    if name.endswith("_rate"):
        return in_largest_unit(int(value), SIZE_UNITS) + "/s"
    return f"{int(value):,}" if value.isdigit() else value


def in_largest_unit(value: int, units: list[tuple[str, int]]) -> str:
    """Uses the largest unit that leaves no remainder."""
    return next(f"{value // size:,} {unit}" for unit, size in units if value % size == 0)
