"""Selects the tests and linters that cover what has changed since the last green run."""

import fnmatch
import os
import shutil
import subprocess
import tempfile
import tomllib
from collections.abc import Callable, Iterable, Sequence
from typing import NamedTuple

from ctest import BUILD, ROOT, Test

GREEN = BUILD / "green"  # Has the id of a tree of git.
LINTED = ROOT / "tools/checks/linted-commit"  # The last commit that passed all static checks.


class Rules(NamedTuple):
    """As changes.toml has them."""

    always: list[str]  # The tests of a plain ./check.
    covers: dict[str, list[str]]  # Paths, by test or linter.
    tests: dict[str, list[str]]  # Tests, by paths.
    features: dict[str, list[str]]  # Further tests, by paths.


Selection = Callable[[Sequence[str] | None, Sequence[Test], Rules], list[Test]]


def read_rules() -> Rules:
    return Rules(**tomllib.loads((ROOT / "tools/checks/changes.toml").read_text()))


def matches(text: str, patterns: Iterable[str]) -> bool:
    return any(fnmatch.fnmatchcase(text, x) for x in patterns)


def is_among(test: Test, patterns: Sequence[str]) -> bool:
    return any(matches(x, patterns) for x in (test.name, *test.files))


def entries_for(path: str, table: dict[str, list[str]]) -> list[list[str]]:
    return [x for patterns, x in table.items() if matches(path, patterns.split())]


def select(paths: Sequence[str] | None, tests: Sequence[Test], rules: Rules) -> list[Test]:
    """Returns all tests if the paths are not known, or if one of them has no rule."""
    if paths is None:
        print("check: git does not know what has changed, so everything runs")
        return list(tests)
    wanted = [name for name, covered in rules.covers.items()
              if any(matches(path, covered) for path in paths)]
    for path in paths:
        own = [x.name for x in tests if path in x.files]
        ruled = entries_for(path, rules.tests)
        if not own and not ruled:
            print(f"check: tools/checks/changes.toml has no rule for {path}, so everything runs")
            return list(tests)
        wanted += own or sum(entries_for(path, rules.features), ruled[0])
    return [x for x in tests if is_among(x, wanted)]


def select_with_always(paths: Sequence[str] | None, tests: Sequence[Test],
                       rules: Rules) -> list[Test]:
    covering = select(paths, tests, rules)
    return [x for x in tests if is_among(x, rules.always) or x in covering]


def git(*words: str, **environment: str) -> str | None:
    if shutil.which("git") is None:
        return None
    done = subprocess.run(["git", "-C", ROOT, *words], env={**os.environ, **environment},
                          capture_output=True, text=True, check=False)
    return done.stdout.strip("\n") if done.returncode == 0 else None


def present_tree() -> str | None:
    """Stores the files as they are now, new ones too, and leaves the index alone."""
    index = git("rev-parse", "--path-format=absolute", "--git-path", "index")
    if index is None:
        return None
    with tempfile.TemporaryDirectory() as folder:
        copy = shutil.copy2(index, folder)
        is_added = git("add", "--all", GIT_INDEX_FILE=copy) is not None
        return git("write-tree", GIT_INDEX_FILE=copy) if is_added else None


def begin_record() -> None:
    """The commit with which a build directory begins counts as green."""
    if not GREEN.exists():
        note_green(git("rev-parse", "HEAD^{tree}"))


def note_green(tree: str | None) -> None:
    if tree is not None:
        GREEN.write_text(tree)


def paths_since_green(tree: str | None) -> list[str] | None:
    if tree is None or not GREEN.exists():
        return None
    listed = git("diff", "-z", "--name-only", "--no-renames", GREEN.read_text(), tree)
    return None if listed is None else listed.split("\0")[:-1]


def changed_files(since: str, pathspecs: Sequence[str], kinds: str = "ADMRT") -> list[str]:
    """Includes uncommitted files. `kinds` is git's --diff-filter."""
    listed = git("diff", "-z", "--name-only", "--find-renames", f"--diff-filter={kinds}", since,
                 present_tree() or "HEAD", "--", *pathspecs)
    if listed is None:
        raise SystemExit(f"check: the static checks need the git history back to {since}; in a "
                         "shallow clone, run git fetch --unshallow")
    return listed.split("\0")[:-1]


def note_linted(tree: str | None) -> None:
    """Records HEAD, if that is the tree that has passed and not only a change of the record."""
    is_committed = tree is not None and tree == git("rev-parse", "HEAD^{tree}")
    changed = changed_files(LINTED.read_text().strip(), ["."])
    if is_committed and any(ROOT / x != LINTED for x in changed):
        LINTED.write_text(f"{git('rev-parse', 'HEAD')}\n")
        print(f"check: commit {LINTED.relative_to(ROOT)}, so that CI does not repeat these checks")
