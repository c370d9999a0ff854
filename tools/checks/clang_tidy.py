#!/usr/bin/env python3
"""Runs clang-tidy on the sources that changed since the last green run, or since a commit:

    tools/checks/clang_tidy.py [COMMIT]

It also reports on the headers that were added since release 0.4.0. The rules are in .clang-tidy.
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

HEADERS_SINCE = "1b8bcb04"  # Release 0.4.0.
CLANG_TIDY = "clang-tidy-22"  # Older versions spend most of their time in system headers.
QUIET_FLAGS = ("-Wno-unknown-warning-option", "-Qunused-arguments",  # The flags are GCC's.
               "-Wno-c2y-extensions")  # CAF's macros use __COUNTER__.


@functools.cache
def compile_commands() -> dict[str, str]:
    """Clang needs a command for each source, without unity builds and precompiled headers."""
    subprocess.run(["cmake", "-G", "Ninja", "-S", ROOT, "-B", BUILD / "lint",
                    "-DCMAKE_BUILD_TYPE=RelWithDebInfo", "-DCMAKE_UNITY_BUILD=OFF",
                    "-DCMAKE_DISABLE_PRECOMPILE_HEADERS=ON", "--log-level=ERROR"],
                   stdout=subprocess.DEVNULL, check=True)
    return {os.path.relpath(x["file"], ROOT): x["command"]
            for x in reversed(json.loads((BUILD / "lint/compile_commands.json").read_text()))}


@functools.cache
def standard_library(compiler: str) -> str:
    """Clang would take the system's libstdc++, which may be older than that of the build."""
    libgcc = subprocess.check_output([compiler, "-print-libgcc-file-name"], text=True).strip()
    return f"--gcc-install-dir={pathlib.Path(libgcc).resolve().parent}"


def flags_of(path: str) -> list[str]:
    """A file without a compile command, such as a header, takes that of the nearest source."""
    nearest = max(compile_commands(), key=lambda x: len(os.path.commonprefix([x, path])))
    words = shlex.split(compile_commands()[nearest])
    return [*words[1:words.index("-o")], f"-I{BUILD}", standard_library(words[0]), *QUIET_FLAGS]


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


def checks_since(commit: str) -> list[Check]:
    sources, headers = (changes.changed_files(commit, [x], "d") for x in ("*.cpp", "*.hpp"))
    if not sources and not headers:
        return []
    new_headers = changes.changed_files(HEADERS_SINCE, ["*.hpp"], "A")
    not_included = [x for x in headers if x in new_headers
                    and not any(ROOT / x in files_read_by(source) for source in sources)]
    return [check_of(x, new_headers) for x in sources + not_included]


def main() -> int:
    if not sys.argv[1:] and not changes.GREEN.exists():
        print("check: clang-tidy reads nothing, because git does not know what has changed")
        return 0
    since = sys.argv[1] if sys.argv[1:] else changes.GREEN.read_text()
    return 0 if cached_checks.run(checks_since(since)) else 1


if __name__ == "__main__":
    sys.exit(main())
