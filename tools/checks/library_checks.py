"""The checks that compile, lint and test the mobile libraries. Each installs its own toolchain."""

from typing import NamedTuple

import changes
from cached_checks import Check, digest
from ctest import ROOT

PROGRAMS = ["parleyd", "parleyctl"]  # The conformance scenarios need these build targets.
SOURCES = {
    "kotlin": ["tools/sdk/kotlin"],
    "dart": ["tools/sdk/dart"],
    "swift": ["tools/sdk/swift", "Package.swift", "tests/packaging/root.sh"],
}
SCENARIOS = ["tests/clients", "tests/released/devices", "tools/sdk/released", "web/test",
             "web/package-lock.json"]
INSTALL_WEB = "flock --close web web/test/install.sh"


class Script(NamedTuple):
    name: str
    folder: str  # The script runs with a lock on it, because a library's checks share its build.
    script: str
    pathspecs: list[str]

    def has_changed(self, since: str) -> bool:
        return any(not x.endswith(".md") for x in changes.changed_files(since, self.pathspecs))

    def inputs(self) -> str:
        listed = changes.git("ls-files", "-z", "--cached", "--others", "--exclude-standard", "--",
                             *self.pathspecs)
        if not listed:
            raise SystemExit(f"check: git lists no files for {self.name}")
        return digest(ROOT / x for x in listed.split("\0") if not x.endswith(".md"))

    def check(self) -> Check:
        return Check(self.name, ["flock", "--close", self.folder, "sh", "-ec", self.script],
                     self.inputs)


def library(name: str, *scripts: str) -> Script:
    folder = f"tools/sdk/{name}"
    return Script(f"libraries/{name}", folder, "; ".join(f"{folder}/{x}" for x in scripts),
                  SOURCES[name])


def conformance(name: str) -> Script:
    folder = f"tools/sdk/{name}"
    return Script(f"conformance/{name}", folder,
                  f"{INSTALL_WEB}; {folder}/install.sh; tests/clients/run.sh {name}; "
                  f"tools/sdk/released/run.sh {name}",
                  SOURCES[name] + SCENARIOS)


# The two checks of a library are far apart, so that a core seldom waits for the lock.
SCRIPTS = [
    library("swift", "install.sh", "lint.sh"),
    library("kotlin", "install.sh"),  # The test lint_kotlin runs ktlint.
    library("dart", "install.sh", "lint.sh"),
    Script("libraries/react-native", "web/native",
           f"{INSTALL_WEB}; web/native/install.sh; web/native/lint.sh",
           ["web/native", "web/client", "web/chat", "web/test", "web/vendor", ":(glob)web/*"]),
    conformance("kotlin"),
    conformance("dart"),
    conformance("swift"),
]


def checks_since(commit: str) -> list[Check]:
    return [x.check() for x in SCRIPTS if x.has_changed(commit)]
