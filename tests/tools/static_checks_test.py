#!/usr/bin/env python3
"""A static check is skipped only after it has passed on the same content."""
import contextlib
import io
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from unittest import mock

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tools/checks"))

import cached_checks  # noqa: E402
import library_checks  # noqa: E402


def is_running(pid_file):
    try:
        return pathlib.Path("/proc", pid_file.read_text().strip(), "cmdline").read_bytes() != b""
    except FileNotFoundError:
        return False


def commit(folder):
    """Returns the line with the commit's id."""
    return subprocess.check_output(
        "git init -q && git add . && git -c user.name=x -c user.email=x@example.org commit -qm x"
        " && git rev-parse HEAD", shell=True, cwd=folder, text=True)


class Cache(unittest.TestCase):
    def setUp(self):
        self.place = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enterContext(mock.patch.object(cached_checks, "CACHE", self.place / "cache"))
        self.output = self.enterContext(contextlib.redirect_stdout(io.StringIO()))
        self.source, self.runs = self.place / "source", self.place / "runs"
        self.source.write_text("good")
        self.runs.touch()

    def check(self, script):
        command = ["sh", "-c", f"cd {self.place}; printf x >>runs; {script}"]
        return cached_checks.Check("sample", command, lambda: cached_checks.digest([self.source]))

    def passes(self, script):
        return cached_checks.run([self.check(script)])

    def interrupt(self, script, when):
        cached_checks.run_one(self.check(script), when)

    def test_a_pass_is_recorded_and_a_failure_is_not(self):
        for content, runs in ("good", 1), ("good", 1), ("bad", 2), ("bad", 3), ("good", 3):
            self.source.write_text(content)
            self.assertEqual(self.passes("grep good source"), content == "good")
            self.assertEqual(len(self.runs.read_text()), runs)

    def test_content_that_was_edited_during_the_check_is_checked_again(self):
        for _ in range(2):
            self.source.write_text("bad")
            self.passes("echo good >source")
        self.assertEqual(self.runs.read_text(), "xx")

    def test_the_end_of_the_log_names_a_failure_and_its_cause(self):
        def check(name, script):
            return cached_checks.Check(name, ["sh", "-c", script], lambda: "")
        later = [check(f"later-{i}", "true") for i in range(20)]
        self.assertFalse(cached_checks.run([check("first", "echo the cause; false"), *later]))
        self.assertEqual(self.output.getvalue().splitlines()[-3:-1],
                         ["the cause", "check: first FAILED"])

    def test_the_next_run_repeats_an_interrupted_check(self):
        script = "grep -q xx runs || tail -f /dev/null"
        self.interrupt(script, lambda: self.runs.read_text() == "x")
        self.assertTrue(self.passes(script))
        self.assertEqual(self.runs.read_text(), "xx")

    def test_a_stop_ends_children_that_have_a_process_group_of_their_own(self):
        # Swift starts its compilers like that.
        child = "import os, time; os.setpgid(0, 0); print(os.getpid(), flush=True); time.sleep(60)"
        pid = self.place / "pid"
        pid.touch()
        self.interrupt(f"{sys.executable} -c '{child}' >pid & wait", lambda: pid.read_text() != "")
        self.assertFalse(is_running(pid))

    def test_a_stopped_child_has_time_to_clean_up(self):
        child = 'trap "sleep 0.2; touch cleaned; exit" TERM; sleep 60 & printf y >>runs; wait'
        self.interrupt(f"sh -c '{child}' & wait", lambda: self.runs.read_text() == "xy")
        self.assertTrue((self.place / "cleaned").exists())

    def test_a_failed_check_leaves_no_process(self):
        self.assertFalse(self.passes("sleep 60 & echo $! >pid; false"))
        self.assertFalse(is_running(self.place / "pid"))


class Libraries(unittest.TestCase):
    def test_the_inputs_of_each_library_include_its_sources(self):
        with mock.patch.object(library_checks, "digest", lambda paths: {x.suffix for x in paths}):
            suffixes = {x.name: x.inputs() for x in library_checks.SCRIPTS}
        for name, suffix in (("swift", ".swift"), ("kotlin", ".kt"), ("dart", ".dart"),
                             ("react-native", ".tsx")):
            self.assertIn(suffix, suffixes[f"libraries/{name}"])


class Conformance(unittest.TestCase):
    """In a small repository whose scripts only record that they ran."""

    SDKS = ["dart", "kotlin", "swift"]

    def setUp(self):
        self.place = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        self.clone = self.place / "clone"
        shutil.copytree(ROOT / "tools/checks", self.clone / "tools/checks")
        for folder in "web/test", "web/native", *(f"tools/sdk/{x}" for x in self.SDKS):
            # A second installation in one folder fails while the first one runs.
            self.script(f"{folder}/install.sh", 'mkdir "$0.busy"; sleep 0.1; rmdir "$0.busy"')
            self.script(f"{folder}/lint.sh", "")
        self.script("tests/clients/run.sh", 'echo "$*" >>../runs')
        self.script("tools/sdk/released/run.sh", "")
        commit(self.clone)
        self.script("tests/clients/scenarios/first.ts", "")

    def script(self, name, text):
        path = self.clone / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(f"#!/bin/sh\nset -e\n{text}\n")
        path.chmod(0o755)

    def assert_runs(self, *sdks, passes=True):
        """All checks start at once, as on a machine with many cores."""
        runs = self.place / "runs"
        runs.write_text("")
        program = ("import os, cached_checks, library_checks\n"
                   "os.sched_getaffinity = lambda _: library_checks.SCRIPTS\n"
                   "raise SystemExit(not cached_checks.run(library_checks.checks_since('HEAD')))")
        done = subprocess.run([sys.executable, "-c", program], cwd=self.clone / "tools/checks",
                              env={**os.environ, "XDG_CACHE_HOME": str(self.place / "cache")},
                              stdout=subprocess.PIPE, text=True, check=False)
        self.assertEqual(done.returncode == 0, passes, done.stdout)
        self.assertCountEqual(runs.read_text().split(), sdks)

    def test_the_scenarios_of_an_sdk_run_when_it_or_a_scenario_has_changed(self):
        self.assert_runs(*self.SDKS)
        self.assert_runs()
        for sdk in self.SDKS:
            self.script(f"tools/sdk/{sdk}/source", "")
            self.assert_runs(sdk)
        self.script("tests/clients/scenarios/new.ts", "")
        self.assert_runs(*self.SDKS)

    def test_a_new_machine_checks_only_what_has_changed_since_the_linted_commit(self):
        commit(self.clone)
        self.script("tools/sdk/dart/README.md", "")
        self.assert_runs()
        self.script("tools/sdk/swift/source", "")
        self.assert_runs("swift")

    def test_only_a_commit_that_has_passed_is_recorded(self):
        record = self.clone / "tools/checks/linted-commit"
        first = commit(self.clone)
        record.write_text(first)

        def note_pass():
            subprocess.run([sys.executable, "-Bc", "import changes as x; "
                            "x.note_linted(x.present_tree())"], cwd=record.parent, check=True)
            return record.read_text()
        self.script("tools/sdk/swift/source", "")
        self.assertEqual(note_pass(), first)
        second = commit(self.clone)
        self.assertEqual(note_pass(), second)
        commit(self.clone)
        self.assertEqual(note_pass(), second)

    def test_a_failed_scenario_fails_the_run_and_is_repeated(self):
        self.script("tests/clients/run.sh", 'echo "$*" >>../runs; [ "$1" != dart ]')
        self.assert_runs(*self.SDKS, passes=False)
        self.assert_runs("dart", passes=False)


class ClangTidy(unittest.TestCase):
    """In a small repository whose first commit has findings in old.cpp and old.hpp."""

    def setUp(self):
        self.place = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        self.clone = self.place / "clone"
        shutil.copytree(ROOT / "tools/checks", self.clone / "tools/checks")
        for name in ".clang-tidy", ".gitignore":
            shutil.copy(ROOT / name, self.clone)
        self.write("CMakeLists.txt", "cmake_minimum_required(VERSION 4.4)\nproject(x CXX)\n"
                   "set(CMAKE_EXPORT_COMPILE_COMMANDS ON)\nadd_library(x old.cpp edited.cpp)")
        self.write("old.hpp", "void OldHeader();")
        self.write("old.cpp", "void OldSource();")
        self.write("edited.cpp", "")
        commit(self.clone)
        subprocess.run(["git", "tag", "1b8bcb04"], cwd=self.clone, check=True)

    def write(self, name, text):
        (self.clone / name).write_text(f"{text}\n")

    def assert_finds(self, *names):
        done = subprocess.run([self.clone / "tools/checks/clang_tidy.py", "HEAD"], text=True,
                              env={**os.environ, "XDG_CACHE_HOME": str(self.place / "cache")},
                              stdout=subprocess.PIPE, check=False)
        self.assertCountEqual(re.findall(r"case style for function '(\w+)'", done.stdout), names)
        self.assertEqual(done.returncode, 1 if names else 0, done.stdout)
        return done.stdout

    def test_it_reports_on_changed_sources_and_new_headers(self):
        self.write("edited.cpp", '#include "old.hpp"\n#include "new.hpp"\nvoid InSource();')
        self.write("new.hpp", "#pragma once\nvoid InHeader();")
        self.write("unused.hpp", "#pragma once\nvoid InUnusedHeader();")
        self.assert_finds("InSource", "InHeader", "InUnusedHeader")

    def test_a_pass_holds_in_another_clone_until_an_included_header_changes(self):
        self.write("edited.cpp", '#include "new.hpp"')
        self.write("new.hpp", "void good();")
        self.assertIn("cached: 0", self.assert_finds())
        self.clone = self.clone.rename(self.place / "another")
        shutil.rmtree(self.clone / "build")
        self.assertIn("cached: 1", self.assert_finds())
        self.write("new.hpp", "void Bad();")
        self.assert_finds("Bad")


if __name__ == "__main__":
    unittest.main()
