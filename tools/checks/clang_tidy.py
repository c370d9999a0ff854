#!/usr/bin/env python3
"""Runs clang-tidy on the sources that changed since the last green run, or since a commit:

    tools/checks/clang_tidy.py [COMMIT]

It also reports on the headers that were added since BASELINE. The rules are in .clang-tidy.
"""

import functools
import json
import os
import pathlib
import re
import shlex
import subprocess
import sys

import cached_checks
import changes
from cached_checks import Check
from ctest import BUILD, ROOT

BASELINE = "1b8bcb04"  # Release 0.4.0.
CLANG_TIDY = "clang-tidy-22"  # Older versions spend most of their time in system headers.
QUIET_FLAGS = ("-Wno-unknown-warning-option", "-Qunused-arguments",  # The flags are GCC's.
               "-Wno-c2y-extensions",  # CAF's macros use __COUNTER__.
               "-Wno-deprecated-declarations")  # libstdc++ 12 calls its own deprecated code.


@functools.cache
def compile_commands() -> dict[str, str]:
    """Clang needs a command for each source, without unity builds and precompiled headers."""
    subprocess.run(["cmake", "-G", "Ninja", "-S", ROOT, "-B", BUILD / "lint",
                    "-DCMAKE_BUILD_TYPE=RelWithDebInfo", "-DCMAKE_UNITY_BUILD=OFF",
                    "-DCMAKE_DISABLE_PRECOMPILE_HEADERS=ON", "--log-level=ERROR"],
                   stdout=subprocess.DEVNULL, check=True)
    return {os.path.relpath(x["file"], ROOT): x["command"]
            for x in reversed(json.loads((BUILD / "lint/compile_commands.json").read_text()))}


def flags_of(path: str) -> list[str]:
    """A file without a compile command, such as a header, takes that of the nearest source."""
    nearest = max(compile_commands(), key=lambda x: len(os.path.commonprefix([x, path])))
    words = shlex.split(compile_commands()[nearest])
    return [*words[1:words.index("-o")], f"-I{BUILD}", *QUIET_FLAGS]


@functools.cache
def files_read_by(path: str) -> set[pathlib.Path]:
    """Includes system headers. If the preprocessor fails, clang-tidy reports the error."""
    rule = subprocess.run(["clang++-22", *flags_of(path), "-w", "-M", ROOT / path],
                          capture_output=True, text=True, check=False).stdout
    names = shlex.split(rule.replace("\\\n", " "))[1:]
    return {ROOT / path, *(ROOT / os.path.normpath(x) for x in names)}


@functools.cache
def version() -> str:
    return subprocess.check_output([CLANG_TIDY, "--version"], text=True).partition("Host")[0]


def check_of(path: str, new_headers: list[str]) -> Check:
    reported = "|".join(re.escape(x) for x in new_headers if ROOT / x in files_read_by(path))
    rules = [ROOT / x / ".clang-tidy" for x in pathlib.Path(path).parents]
    return Check(f"clang-tidy/{path}",
                 [CLANG_TIDY, "--quiet", "--warnings-as-errors=*",
                  f"--header-filter=/({reported})$" if reported else "--header-filter=^$",
                  path, "--", *flags_of(path)],
                 lambda: cached_checks.digest([*files_read_by(path), *rules], version()))


def changed_files(since: str, kinds: str, pattern: str) -> list[str]:
    """Includes uncommitted files. `kinds` is git's --diff-filter."""
    listed = changes.git("diff", "-z", "--name-only", "--find-renames", f"--diff-filter={kinds}",
                         since, changes.present_tree() or "HEAD", "--", pattern)
    if listed is None:
        sys.exit(f"check: clang-tidy needs the git history back to {since}; in a shallow clone, "
                 "run git fetch --unshallow")
    return listed.split("\0")[:-1]


def checks_since(commit: str) -> list[Check]:
    """The files that have waited longest come first, so a time limit starves none."""
    sources, headers = (changed_files(commit, "d", x) for x in ("*.cpp", "*.hpp"))
    if not sources and not headers:
        return []
    new_headers = changed_files(BASELINE, "A", "*.hpp")
    not_included = [x for x in headers if x in new_headers
                    and not any(ROOT / x in files_read_by(source) for source in sources)]
    return sorted((check_of(x, new_headers) for x in sources + not_included),
                  key=cached_checks.last_passed)


def main() -> int:
    if not sys.argv[1:] and not changes.GREEN.exists():
        print("check: clang-tidy reads nothing, because git does not know what has changed")
        return 0
    since = sys.argv[1] if sys.argv[1:] else changes.GREEN.read_text()
    return 0 if cached_checks.run(checks_since(since)) else 1


if __name__ == "__main__":
    sys.exit(main())
