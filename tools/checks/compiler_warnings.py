"""Reads the warnings that tools/cmake/record-warnings.sh has kept beside the objects."""

import pathlib
import subprocess
from collections.abc import Sequence


def of_targets(build: pathlib.Path, targets: Sequence[str]) -> str:
    """Returns the warnings of all objects in these targets, whichever build compiled them."""
    inputs = subprocess.check_output(["ninja", "-C", build, "-t", "inputs", *targets], text=True)
    records = (build / f"{x}.warnings" for x in sorted(set(inputs.splitlines())))
    texts = (x.read_text(errors="replace") for x in records if x.exists())
    return "".join(x for x in texts if "warning: " in x or "[-W" in x)  # Notes alone are harmless.
