"""The checks that compile, lint and test the mobile libraries. Each installs its own toolchain."""

import changes
from cached_checks import Check, digest
from ctest import ROOT

PROGRAMS = ["parleyd", "parleyctl"]  # The conformance scenarios need these build targets.
SOURCES = {
    "kotlin": ["tools/sdk/kotlin"],
    "dart": ["tools/sdk/dart"],
    "swift": ["tools/sdk/swift", "Package.swift", "tests/packaging/root.sh"],
}
SCENARIOS = ["tests/clients", "web/test", "web/package-lock.json"]
INSTALL_WEB = "flock --close web web/test/install.sh"


def script_check(name: str, folder: str, script: str, pathspecs: list[str]) -> Check:
    """The script runs with a lock on `folder`, because the checks of a library share its build."""
    def inputs() -> str:
        listed = changes.git("ls-files", "-z", "--cached", "--others", "--exclude-standard", "--",
                             *pathspecs)
        if not listed:
            raise SystemExit(f"check: git lists no files for {name}")
        return digest(ROOT / x for x in listed.split("\0") if not x.endswith(".md"))
    return Check(name, ["flock", "--close", folder, "sh", "-ec", script], inputs)


def library(name: str, *scripts: str) -> Check:
    folder = f"tools/sdk/{name}"
    return script_check(f"libraries/{name}", folder, "; ".join(f"{folder}/{x}" for x in scripts),
                        SOURCES[name])


def conformance(name: str) -> Check:
    folder = f"tools/sdk/{name}"
    return script_check(f"conformance/{name}", folder,
                        f"{INSTALL_WEB}; {folder}/install.sh; tests/clients/run.sh {name}",
                        SOURCES[name] + SCENARIOS)


# The two checks of a library are far apart, so that a core seldom waits for the lock.
CHECKS = [
    library("swift", "install.sh", "lint.sh"),
    library("kotlin", "install.sh"),  # The test lint_kotlin runs ktlint.
    library("dart", "install.sh", "lint.sh"),
    script_check("libraries/react-native", "web/native",
                 f"{INSTALL_WEB}; web/native/install.sh; web/native/lint.sh",
                 ["web/native", "web/client", "web/chat", "web/test", "web/vendor",
                  ":(glob)web/*"]),
    conformance("kotlin"),
    conformance("dart"),
    conformance("swift"),
]
