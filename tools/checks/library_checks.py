"""The checks that compile and lint the mobile libraries. Each installs its own toolchain."""

import changes
from cached_checks import Check, digest
from ctest import ROOT


def library(name: str, script: str, *pathspecs: str) -> Check:
    def inputs() -> str:
        listed = changes.git("ls-files", "-z", "--cached", "--others", "--exclude-standard", "--",
                             *pathspecs)
        if not listed:
            raise SystemExit(f"check: git lists no files of the library {name}")
        return digest(ROOT / x for x in listed.split("\0") if not x.endswith(".md"))
    return Check(f"libraries/{name}", ["sh", "-ec", script], inputs)


CHECKS = [
    library("swift", "tools/sdk/swift/install.sh; tools/sdk/swift/lint.sh",
            "tools/sdk/swift", "Package.swift", "tests/packaging/root.sh"),
    # The test lint_kotlin runs ktlint.
    library("kotlin", "tools/sdk/kotlin/install.sh", "tools/sdk/kotlin"),
    library("dart", "tools/sdk/dart/install.sh; tools/sdk/dart/lint.sh", "tools/sdk/dart"),
    library("react-native", "web/native/install.sh; web/native/lint.sh",
            "web/native", "web/client", "web/test", "web/vendor", ":(glob)web/*"),
]
