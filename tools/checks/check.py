"""The program behind ./check, whose first lines say how to call it."""

import contextlib
import difflib
import io
import os
import pathlib
import subprocess
import sys
import time
from collections.abc import Iterator, Sequence
from typing import cast

import cached_checks
import changes
import clang_tidy
import compiler_warnings
import ctest
import library_checks
from ctest import BUILD, ROOT, Test

INSTALLED = BUILD / "installed"
INSTALLERS = ("web/test/install.sh && web/openapi/test/install.sh && web/openapi/test/generate.sh"
              " && tests/node/push/install.sh && tools/sdk/python/install.sh"
              " && tools/manual/install.sh")
SLOWEST = 20
LINES_OF_FAILURE = 25

phases: dict[str, float] = {}


class Failure(Exception):
    """Has the name of the phase in which a command failed."""


@contextlib.contextmanager
def phase(name: str) -> Iterator[None]:
    begun = time.monotonic()
    try:
        yield
    except subprocess.CalledProcessError as failure:
        raise Failure(name) from failure
    finally:
        phases[name] = phases.get(name, 0) + time.monotonic() - begun


def run(*command: str | pathlib.Path) -> None:
    subprocess.run(command, check=True)


def configure() -> None:
    """Also a tree that ./run has made, which leaves the tests out."""
    cache = BUILD / "CMakeCache.txt"
    BUILD.mkdir(exist_ok=True)
    with phase("build"):
        if (BUILD / "build.ninja").exists() and "PARLEY_TESTS:BOOL=ON" in cache.read_text():
            run("tools/build", "--target", "build.ninja", "--", "--quiet")  # Finds new tests.
        else:
            run("flock", BUILD / "lock", "cmake", "--preset", "release", "--log-level=WARNING")
    changes.begin_record()


@contextlib.contextmanager
def installation() -> Iterator[None]:
    """Installs Debian's packages, and those of npm, PyPI and Maven while the caller builds."""
    with phase("install"):
        run("tools/install-packages", "tools/checks/packages.txt")
    configure()
    with subprocess.Popen(INSTALLERS, shell=True) as installers:
        yield
        with phase("install"):
            if installers.wait() != 0:
                raise subprocess.CalledProcessError(installers.returncode, "the installation")
    INSTALLED.touch()


def prepare() -> None:
    """Installs only in a tree that has had no installation yet."""
    if INSTALLED.exists():
        configure()
    else:
        with installation():
            pass


def build(*targets: str) -> None:
    with phase("build"):
        run("tools/build", "--target", *targets)
        if warnings := compiler_warnings.of_targets(BUILD, targets):
            print(f"{warnings}check: the compiler printed these warnings; fix them")
            raise Failure("build")


def build_for(tests: Sequence[Test]) -> None:
    if tests:
        build(*(f"needs-{x.name}" for x in tests))


def pattern_of(tests: Sequence[Test]) -> str:
    return "^(" + "|".join(x.name for x in tests) + ")$"


def run_tests(*options: str) -> None:
    try:
        with phase("tests and linters"):
            ctest.run(options)
    finally:
        results = sorted(ctest.results(), key=lambda x: -x.seconds)
        print("check: the slowest tests, in seconds and in seconds of CPU")
        for x in results[:SLOWEST]:
            print(f"  {x.seconds:6.1f} {x.cpu:6.1f}  {x.name}")
        if any(x.skipped and x.name == "mls_vectors_test" for x in results):
            print("check: skipped the MLS vectors, because PARLEY_MLS_VECTORS names no folder")
        for x in results:
            if x.failure:
                print(f"check: {x.name} failed; its output ends with")
                print(*x.failure.splitlines()[-LINES_OF_FAILURE:], sep="\n")


def check_one(name: str, arguments: list[str]) -> None:
    prepare()
    tests = {x.name: x for x in ctest.tests()}
    if name not in tests:
        near = difflib.get_close_matches(name, tests)
        hint = f"; did you mean {' or '.join(near)}?" if near else "; ./check --list has all"
        sys.exit(f"check: no test is called {name}{hint}")
    build_for([tests[name]])
    if arguments and not arguments[0].startswith("-"):
        arguments[:1] = tests[name].options_for_case(arguments[0])
    with phase("test"):
        run(BUILD / "tests" / name, *arguments)


def check_selection(select: changes.Selection) -> None:
    tree = changes.present_tree()
    with installation():
        known = ctest.tests()
        tests = select(changes.paths_since_green(tree), known, changes.read_rules())
        print(f"check: runs {len(tests)} of the {len(known)} tests of ./check --all")
        build_for(tests)
    if tests:
        run_tests("-R", pattern_of(tests))
    changes.note_green(tree)


def check_all() -> None:
    tree = changes.present_tree()
    with installation():
        build("all")
    run_tests()
    changes.note_green(tree)


def check_static() -> None:
    linted = changes.LINTED.read_text().strip()
    with phase("static checks"):
        checks = library_checks.checks_since(linted) + clang_tidy.checks_since(linted)
        if not cached_checks.run(checks):
            raise Failure("static checks")


def check(arguments: list[str]) -> None:
    match arguments:
        case []:
            check_selection(changes.select_with_always)
        case ["--all"]:
            check_all()
        case ["--static"]:
            tree = changes.present_tree()
            with installation():
                build("parley_generated", *library_checks.PROGRAMS)
            check_static()
            changes.note_linted(tree)
        case ["--ci"]:
            check_all()
            check_static()
        case ["--changed"]:
            check_selection(changes.select)
        case ["--record"]:
            check_all()
            ctest.record_costs()
        case ["--long", *options]:
            check(options or ["--all"])
            build("all")
            with phase("campaigns"):
                run("tools/checks/campaigns.sh")
        case ["--sdks"]:
            with installation():
                build("programs")
            with phase("campaigns"):
                run("tools/checks/campaigns.sh", "sdks")
        case [name, *rest] if not name.startswith("-"):
            check_one(name, rest)
        case _:
            with installation():
                build_for(ctest.tests(arguments))
            run_tests(*arguments)


def main() -> int:
    try:
        if sys.argv[1:] == ["--list"]:
            prepare()
            print(*sorted(x.name for x in ctest.tests()), sep="\n")
            return 0
        check(sys.argv[1:])
    except Failure as failure:
        verdict, status = f"the phase '{failure}' FAILED", 1
    except KeyboardInterrupt:
        verdict, status = "interrupted", 130
    else:
        verdict, status = "everything passed", 0
    times = [*phases.items(), ("all", sum(phases.values()))]
    print("check:", ", ".join(f"{name} {int(x) // 60}:{int(x) % 60:02}" for name, x in times))
    print("check:", verdict)
    return status


if __name__ == "__main__":
    os.chdir(ROOT)
    cast(io.TextIOWrapper, sys.stdout).reconfigure(line_buffering=True)
    sys.exit(main())
