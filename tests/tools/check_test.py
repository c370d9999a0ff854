#!/usr/bin/env python3
"""`./check` selects what covers a change, and fails on the compiler's warnings."""
import contextlib
import io
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "tools/checks"))

import changes  # noqa: E402
import compiler_warnings  # noqa: E402
import ctest  # noqa: E402

TESTS = [ctest.Test("room_test", ("tests/room/a_test.cpp",)), ctest.Test("lint_cpp"),
         ctest.Test("rooms_test", ("tests/node/rooms_test.cpp",)), ctest.Test("web_test")]
RULES = changes.Rules(
    always=["tests/room/*"], covers={"lint_cpp": ["*.cpp"], "web_*": ["room/deep/web*"]},
    tests={"room/deep/*": ["room_test"], "room/* tests/room/*": ["room_test", "tests/node/*"],
           "*.md": []},
    features={"*/pins.*": ["rooms_test"], "room/deep/pin*": ["web_test"]})


def selected(paths, select=changes.select):
    with contextlib.redirect_stdout(io.StringIO()):
        return [x.name for x in select(paths, TESTS, RULES)]


class Selection(unittest.TestCase):
    def test_a_source_selects_its_linters_and_the_tests_of_its_first_rule(self):
        self.assertEqual(selected(["room/a.cpp"]), ["room_test", "lint_cpp", "rooms_test"])
        self.assertEqual(selected(["room/deep/a.hpp"]), ["room_test"])

    def test_a_source_also_selects_the_tests_of_all_its_features(self):
        self.assertEqual(selected(["room/deep/pins.hpp"]), ["room_test", "rooms_test", "web_test"])

    def test_the_source_of_a_test_selects_only_that_test(self):
        self.assertEqual(selected(["tests/room/a_test.cpp"]), ["room_test", "lint_cpp"])

    def test_a_plain_check_runs_its_own_tests_and_those_that_cover_a_change(self):
        self.assertEqual(selected(["room/deep/web.hpp"]), ["room_test", "web_test"])
        for paths, covering in [([], []), (["room/deep/web.hpp"], ["web_test"]),
                                (["room/a.cpp"], ["lint_cpp", "rooms_test"])]:
            self.assertEqual(selected(paths, changes.select_with_always), ["room_test", *covering])

    def test_a_rule_may_select_nothing(self):
        self.assertEqual(selected(["README.md"]), [])
        self.assertEqual(selected([]), [])

    def test_a_path_without_a_rule_and_an_unknown_change_select_everything(self):
        for paths in ["README.md", "new/thing"], None:
            self.assertEqual(selected(paths), [x.name for x in TESTS])


class Warnings(unittest.TestCase):
    """Builds a small project with the options of the release preset."""

    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.root / "CMakeLists.txt").write_text(f"""
            cmake_minimum_required(VERSION 4.4)
            project(sample CXX)
            include({ctest.ROOT}/tools/cmake/ParleyOptions.cmake)
            add_library(sloppy sloppy.cpp)
            add_library(tidy tidy.cpp)
            add_custom_target(needs-sloppy)
            add_dependencies(needs-sloppy sloppy)""")
        (self.root / "sloppy.cpp").write_text("void f() { int forgotten; }\n")
        (self.root / "tidy.cpp").write_text("void g() {}\n")
        shutil.copy(ctest.ROOT / "CMakePresets.json", self.root)
        self.cmake("--preset", "release")
        self.cmake("--build", "build")

    def cmake(self, *options):
        done = subprocess.run(["cmake", *options], cwd=self.root, capture_output=True, text=True)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def warnings(self, target):
        return compiler_warnings.of_targets(self.root / "build", [target])

    def test_a_warning_does_not_stop_the_build_and_is_reported_until_it_is_fixed(self):
        self.cmake("--build", "build")
        self.assertIn("forgotten", self.warnings("needs-sloppy"))
        self.assertEqual(self.warnings("tidy"), "")
        (self.root / "sloppy.cpp").write_text("void f() {}\n")
        self.cmake("--build", "build", "--clean-first")
        self.assertEqual(self.warnings("all"), "")

    def test_an_object_from_ccache_has_its_warnings(self):
        shutil.rmtree(self.root / "build")
        self.cmake("--preset", "release")
        self.cmake("--build", "build")
        self.assertIn("forgotten", self.warnings("all"))


class ThisTree(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.tests, cls.rules = ctest.tests(), changes.read_rules()
        cls.by_paths = [*cls.rules.tests.items(), *cls.rules.features.items()]
        cls.paths = subprocess.check_output(
            ["git", "-C", ctest.ROOT, "ls-files", "--cached", "--others", "--exclude-standard"],
            text=True).splitlines()

    def test_each_pattern_of_a_rule_matches_something(self):
        named = {*self.rules.always, *self.rules.covers,
                 *(x for _, each in self.by_paths for x in each)}
        self.assertEqual([x for x in named
                          if not any(changes.is_among(test, [x]) for test in self.tests)], [])
        patterns = [*(x.split() for x, _ in self.by_paths), *self.rules.covers.values()]
        self.assertEqual([x for each in patterns for x in each
                          if not any(changes.matches(path, [x]) for path in self.paths)], [])

    def test_a_source_selects_the_tests_of_its_feature(self):
        for source, test in [("room/jobs/deletion_steps", "conversation_deletion_test"),
                             ("inbox/erasing/account_erasure", "privacy_requests_test"),
                             ("keeper/tenants/tenant_jobs", "tenant_deletion_test")]:
            tests = changes.select([f"actors/core/{source}.cpp"], self.tests, self.rules)
            self.assertIn(test, [x.name for x in tests])
            self.assertLess(len(tests), len(self.tests) / 10)

    def test_each_test_of_a_node_is_selected_by_a_source_of_the_product(self):
        named = [*self.rules.covers, *(x for patterns, each in self.by_paths for x in each
                                       if not patterns.startswith(("tests/", "docs/")))]
        self.assertEqual([x.name for x in self.tests
                          if x.files and x.files[0].startswith("tests/node/")
                          and not changes.is_among(x, named)], [])

    def test_each_file_of_tests_is_run_by_one_test(self):
        run = {path for x in self.tests for path in x.files}
        by_hand = {f"tests/packaging/{x}_test.py"
                   for x in ("controller", "helm", "image", "old_glibc", "run", "server")}
        by_hand.add("web/native/hermes/engine.test.ts")  # In ./check --sdks.
        kinds = ["tests/*_test.cpp", "tests/*_test.py", "*.test.ts"]
        self.assertEqual([x for x in self.paths if changes.matches(x, kinds)
                          and x not in run | by_hand and (ctest.ROOT / x).exists()], [])


if __name__ == "__main__":
    unittest.main()
