"""Generates the page of metrics. It reads the source, because no single node shows all metrics."""

import re
import sys

import markdown
from markdown import code
from sources import STRING, read, string_value

FIGURES = "node/figures.cpp"
METERS = "actors/core/telemetry/meters.hpp"

INTRODUCTION = """\
A node serves these metrics at `/metrics`, in Prometheus' text format. Their names and types do \
not change. [Monitoring](../operate/monitoring.md) has the setup, the stages of a message and the \
alerts."""

# The types of the metrics that these functions of FIGURES make. `family` takes the type instead.
TYPES = {"counter": "counter", "gauge": "gauge", "by_outcome": "counter", "timed": "histogram"}

NAME = r'"((?:parley|process)_\w+)"'
# The groups are the function, the name, the help text and the type, if the call has one.
CALL = re.compile(rf"(\w+)\(\s*{NAME},\s*({STRING}),\s*(?:MetricType::(\w+))?")
# A list of labels looks like {{"name", value}, {"name", value}}.
LABELS = re.compile(r'\{\{".*?\}\}(?!,\s*\{")', re.DOTALL)
LABEL = re.compile(r'\{"(\w+)",')
# The groups are the name and the help text of an entry of `counted_names`.
COUNTED = re.compile(rf'\{{"(\w+)",\s*({STRING})\}}')


def page() -> str:
    rows = [[code(name), type_, code(*labels), string_value(help_)]
            for name, type_, labels, help_ in sorted(figures() + meters())]
    return markdown.page("Metrics", f"{FIGURES} and {METERS}", INTRODUCTION,
                         markdown.table(["metric", "type", "labels", "meaning"], rows))


def figures() -> list[tuple[str, str, list[str], str]]:
    source = read(FIGURES)
    found = []
    for call in CALL.finditer(source):
        function, name, help_, type_ = call.groups()
        if function == "family" and type_:
            # A family gets its labels before `put` hands it over.
            code_of_family = source[call.end():source.index(".put(", call.end())]
            labels = list(dict.fromkeys(LABEL.findall("".join(LABELS.findall(code_of_family)))))
            found.append((name, type_.lower(), labels, help_))
        elif function in TYPES:
            labels = ["outcome"] if function == "by_outcome" else []
            found.append((name, TYPES[function], labels, help_))
    if unread := set(re.findall(NAME, source)) - {name for name, *_ in found}:
        sys.exit(f"{FIGURES}: metrics.py cannot read the definition of {', '.join(sorted(unread))}")
    return found


def meters() -> list[tuple[str, str, list[str], str]]:
    entries = COUNTED.findall(read(METERS).partition("counted_names{")[2].partition("}};")[0])
    if not entries:
        sys.exit(f"{METERS}: metrics.py cannot read counted_names")
    return [(f"parley_{name}_total", "counter", [], help_) for name, help_ in entries]
