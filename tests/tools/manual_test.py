"""The manual names only programs, files, tests and headings that exist.

PARLEY_BIN is the folder bin of a build that has the tests configured.
"""
import functools
import json
import os
import re
import subprocess
import unittest
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import unquote

ROOT = Path(__file__).resolve().parents[2]
BUILD = Path(os.environ["PARLEY_BIN"]).resolve().parent

DECISIONS = sorted(ROOT.glob("docs/decisions/*.md"))
# Decisions name files as they were at their time, so only their links are checked.
PAGES = sorted({page for pattern in ("README.md", "CONTRIBUTING.md", "docs/**/*.md",
                                     "tools/sdk/README.md", "tools/sdk/*/README.md",
                                     "web/*/README.md", "tests/*/README.md")
                for page in ROOT.glob(pattern)} - set(DECISIONS))

FOLDERS = "actors|build|docs|node|packaging|persistence|schema|tests|tools|web"
# A path ends before a placeholder, as in tools/sdk/<language> or tests/schema/*.cpp.
PATH = re.compile(rf"(?<![\w./:@~$-])(?:\./)?((?:{FOLDERS})/[\w./+-]*)([<*{{]?)")
# A script that is named without its folder.
SCRIPT = re.compile(r"(?<![\w./*-])([\w-]+\.(?:py|sh))\b")
# The first word of a command, if it is one of Parley's programs.
PROGRAM = re.compile(r"(?m)(?:^\s*(?:\$ |sudo )?|\| )(parley(?:d|ctl|-swarm)?|bench-[a-z]+) ")
CHECK = re.compile(r"(?m)^\s*(?:\$ |\w+=\S+ |\w+=\"[^\"]*\" )*\./check ([a-z]\w*)")
LINK = re.compile(r"\]\(([^)\s]+)\)")
FENCE = re.compile(r"(?ms)^```.*?^```")

# These look like paths, but are examples or are made by a script and not by the build.
NOT_IN_THE_TREE = {"tests/x/y_test.cpp", "build/campaigns", "build/screenshots"}


def output_of(*command: str | Path) -> str:
    return subprocess.run(command, check=True, capture_output=True, text=True).stdout


@functools.cache
def build_targets() -> set[str]:
    lines = output_of("ninja", "-C", BUILD, "-t", "targets", "all").splitlines()
    return {line.rpartition(": ")[0] for line in lines}


def is_built(path: str) -> bool:
    return (BUILD / path).exists() or path in build_targets()


def code_in(page: Path) -> Iterator[str]:
    """Yields the page's fenced blocks, indented lines and spans of code."""
    text = page.read_text()
    yield from FENCE.findall(text)
    for line in FENCE.sub("", text).splitlines():
        yield from [line] if line.startswith("    ") else re.findall(r"`([^`]+)`", line)


def named(pattern: re.Pattern[str]) -> list[tuple[Path, re.Match[str]]]:
    found = [(page, x) for page in PAGES for code in code_in(page) for x in pattern.finditer(code)]
    assert found, f"the manual has nothing that matches {pattern.pattern}"
    return found


def path_exists(page: Path, path: str) -> bool:
    if path.startswith("build/"):
        return is_built(path.removeprefix("build/"))
    # A library's README names its own folders, and pages about the engine leave actors/core out.
    return any((base / path).exists() for base in (ROOT, page.parent, ROOT / "actors/core"))


def anchors_of(page: Path) -> set[str]:
    """Returns the anchors that GitHub gives to the page's headings, and its explicit ones."""
    anchors = set(re.findall(r'<a id="([^"]+)">', page.read_text()))
    for heading in re.findall(r"(?m)^#+ (.*)", FENCE.sub("", page.read_text())):
        words = re.sub(r"[^\w -]", "", LINK.sub("", heading).lower()).replace(" ", "-")
        anchor, repeats = words, 0
        while anchor in anchors:
            repeats += 1
            anchor = f"{words}-{repeats}"
        anchors.add(anchor)
    return anchors


def links_in(page: Path) -> list[str]:
    prose = re.sub(r"(?m)^    .*|`[^`\n]*`", "", FENCE.sub("", page.read_text()))
    return [x for x in LINK.findall(prose) if not re.match(r"[a-z]+:", x)]


def descriptions_in(part: object) -> Iterator[str]:
    if isinstance(part, list):
        for item in part:
            yield from descriptions_in(item)
    elif isinstance(part, dict):
        for key, value in part.items():
            if key == "description" and isinstance(value, str):
                yield value
            elif key == "x-enumDescriptions":
                yield from value.values()
            else:
                yield from descriptions_in(value)


class Manual(unittest.TestCase):
    def assert_none(self, faults: list[tuple[Path, str]]) -> None:
        lines = sorted({f"{page.relative_to(ROOT)}: {name}" for page, name in faults})
        self.assertFalse(bool(lines), "\n" + "\n".join(lines))

    def test_every_path_exists(self) -> None:
        paths = [(page, x[1].rpartition("/")[0] if x[2] else x[1].rstrip("."))
                 for page, x in named(PATH)]
        self.assert_none([(page, path) for page, path in paths
                          if path not in NOT_IN_THE_TREE and not path_exists(page, path)])

    def test_every_script_exists(self) -> None:
        scripts = {name for folder in ("packaging", "tests", "tools", "web")
                   for name in self.files_below(ROOT / folder)}
        scripts.add("chat.py")  # The reader saves it from docs/build/protocol.md.
        self.assert_none([(page, x[1]) for page, x in named(SCRIPT) if x[1] not in scripts])

    @staticmethod
    def files_below(top: Path) -> Iterator[str]:
        for _, folders, files in os.walk(top):
            folders[:] = [x for x in folders if x != "node_modules"]
            yield from files

    def test_every_program_is_built(self) -> None:
        self.assert_none([(page, x[1]) for page, x in named(PROGRAM)
                          if not is_built(f"bin/{x[1]}")])

    def test_every_test_that_check_is_given_is_registered(self) -> None:
        tests = re.findall(r"Test +#\d+: (\S+)", output_of("ctest", "--test-dir", BUILD, "-N"))
        self.assert_none([(page, x[1]) for page, x in named(CHECK) if x[1] not in tests])

    def test_every_link_leads_to_a_file_and_a_heading(self) -> None:
        anchors = functools.cache(anchors_of)
        broken = []
        for page in [*PAGES, *DECISIONS, ROOT / "CHANGELOG.md"]:
            for link in links_in(page):
                path, _, anchor = unquote(link).partition("#")
                target = (page.parent / path).resolve() if path else page
                has_headings = anchor and target.suffix == ".md"
                if not target.exists() or (has_headings and anchor not in anchors(target)):
                    broken.append((page, link))
        self.assert_none(broken)

    def test_every_page_and_anchor_that_a_release_prints_exists(self) -> None:
        broken = []
        for source in (ROOT / "tests/tools/printed_pages.txt", ROOT / "docs/monitoring/alerts.yml"):
            links = re.findall(r"(docs/[\w/-]+\.md)#?([\w-]*)", source.read_text())
            self.assertTrue(links)
            broken += [(source, f"{path}#{anchor}") for path, anchor in links
                       if not (ROOT / path).exists()
                       or (anchor and anchor not in anchors_of(ROOT / path))]
        self.assert_none(broken)

    def test_the_architecture_names_every_file_that_includes_internals_of_caf(self) -> None:
        page = ROOT / "docs/internals/architecture.md"
        listed = re.findall(r"(\w+)\.(?:\*|[ch]pp)`",
                            page.read_text().split("## The CAF version")[1].split("\n## ")[0])
        internals = re.compile(r"#include <caf/(detail/|intrusive/|scheduler/|io/network/|io/basp"
                               r"|io/scribe|mailbox_element|resumable)")
        self.assert_none([(page, x.name) for folder in ("actors", "node")
                          for x in (ROOT / folder).rglob("*.?pp")
                          if internals.search(x.read_text()) and x.stem not in listed])

    def test_the_contents_list_every_page(self) -> None:
        contents = ROOT / "docs/README.md"
        pages = {f"{x.parent.name}/{x.name}" for x in PAGES if x.parents[1] == contents.parent}
        self.assert_none([(contents, x) for x in pages - set(links_in(contents))])

    def test_the_index_lists_every_decision(self) -> None:
        index = ROOT / "docs/decisions/README.md"
        names = {x.name for x in DECISIONS if x != index}
        self.assert_none([(index, x) for x in names - set(links_in(index))])

    def test_feature_pages_end_with_limits_and_errors(self) -> None:
        contents = ROOT / "docs/README.md"
        sections = contents.read_text().split("## Users and access")[1].split("## SDKs and UI")[0]
        backend = ("services", "webhooks", "moderation", "before-send", "gdpr")
        pages = [*LINK.findall(sections), *(f"build/{x}.md" for x in backend)]
        headings = {x: re.findall(r"(?m)^## (.*)", (contents.parent / x).read_text())
                    for x in pages}
        self.assert_none([(contents, x) for x in pages if headings[x][-2:] != ["Limits", "Errors"]])

    def test_descriptions_of_the_api_name_their_subject_and_end_with_a_full_stop(self) -> None:
        document = ROOT / "docs/reference/openapi.json"
        texts = list(descriptions_in(json.loads(document.read_text())))
        self.assertTrue(texts)
        self.assert_none([(document, x) for x in texts
                          if re.match(r"(What|Of|Who)\b", x) or not x.endswith(".")])


if __name__ == "__main__":
    unittest.main()
