"""Asks the node's table of requests which of them take a page's worth of credit."""

import re
import subprocess
import tempfile
from functools import cache
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
PROGRAM = """
#include "actors/core/session/requests.hpp"
#include <cstdio>
int main() {
  for (auto& x : parley::core::request_table)
    if (x.paged)
      std::puts(x.name.data());
}
"""


@cache
def paged_requests() -> list[str]:
    """Returns their names in JSON."""
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run(["c++", "-std=c++23", "-I", ROOT, "-x", "c++", "-", "-o", f"{folder}/paged"],
                       input=PROGRAM, text=True, check=True)
        names = subprocess.check_output([f"{folder}/paged"], text=True)
    return sorted(re.sub("(?=[A-Z])", "_", names).lower().split())
