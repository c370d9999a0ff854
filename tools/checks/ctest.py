"""Asks ctest for the tests that tools/cmake/ParleyTest.cmake has registered, and runs them."""

import json
import math
import os
import pathlib
import re
import subprocess
from collections.abc import Sequence
from typing import NamedTuple
from xml.etree import ElementTree

ROOT = pathlib.Path(__file__).resolve().parents[2]
BUILD = ROOT / "build"
REPORT = BUILD / "tests/report.xml"
COSTS = ROOT / "tests/costs.txt"

SHARES_OF_CORE = 4  # A test that mostly waits takes one of them, and one that computes takes all.
COSTS_HEADER = """\
# The seconds that each test takes, and the quarters of a core that it uses meanwhile.
# `./check --record` writes this file. A test that is missing counts as 60 and 3.
"""


class Test(NamedTuple):
    name: str
    files: tuple[str, ...] = ()  # From the top of the tree.

    def options_for_case(self, case: str) -> list[str]:
        """Returns the options with which the test's own framework runs only this case."""
        suffixes = {pathlib.PurePath(x).suffix for x in self.files}
        if ".ts" in suffixes:
            return [f"--test-name-pattern={case}"]
        if ".py" in suffixes:
            return ["-k", case]
        if ".cpp" in suffixes:  # Suites are nested up to two deep.
            return [f"--run_test={depth * '*/'}{case}" for depth in range(3)]
        return [case]


class Result(NamedTuple):
    name: str
    seconds: float
    cpu: float
    skipped: bool
    failure: str  # The output of a test that failed.


def tests(options: Sequence[str] = ()) -> list[Test]:
    """Returns the tests that ctest would run with these options."""
    listed = subprocess.run(["ctest", "--test-dir", BUILD, "--show-only=json-v1", *options],
                            stdout=subprocess.PIPE, check=False).stdout
    return [Test(x["name"], tuple(os.path.relpath(path, ROOT) for each in x["properties"]
                                  if each["name"] == "REQUIRED_FILES" for path in each["value"]))
            for x in (json.loads(listed)["tests"] if listed.startswith(b"{") else [])]


def run(options: Sequence[str]) -> None:
    REPORT.unlink(missing_ok=True)
    shares = SHARES_OF_CORE * len(os.sched_getaffinity(0))
    subprocess.run(["ctest", "--test-dir", BUILD, "--output-on-failure", "--no-tests=error",
                    "--parallel", str(shares), "--output-junit", REPORT, *options], check=True)


def results() -> list[Result]:
    """Returns the results of the last run."""
    cases = ElementTree.parse(REPORT).iter("testcase") if REPORT.exists() else ()
    return [Result(x.attrib["name"], float(x.attrib["time"]), cpu_of(x.attrib["name"]),
                   x.find("skipped") is not None,
                   "" if x.find("failure") is None else x.findtext("system-out", ""))
            for x in cases]


def cpu_of(name: str) -> float:
    """Adds up what measured.sh has written."""
    path = BUILD / f"tests/{name}.times"
    times = re.findall(r"(\d+)m([\d.]+)s", path.read_text()) if path.exists() else []
    return sum(60 * int(minutes) + float(seconds) for minutes, seconds in times)


def record_costs() -> None:
    def line(x: Result) -> str:
        shares = round(SHARES_OF_CORE * x.cpu / max(x.seconds, 0.01))
        return f"{x.name} {math.ceil(x.seconds)} {max(shares, 1)}\n"
    COSTS.write_text(COSTS_HEADER + "".join(map(line, sorted(results()))))
