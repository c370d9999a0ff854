"""The quickstart works as it is printed, from a built clone: quickstart_test.py [node|python]

Its installations use the registries of npm and pip. The rest has a network of its own.
"""
import contextlib
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from built_clone import ROOT, make_clone
from own_network import enter_own_network

sys.path.append(str(ROOT / "tests/web"))
import quickstart  # noqa: E402

MOST_COMMANDS = 5


def add_libraries(clone: Path) -> None:
    for name in "package.json", "LICENSE":
        shutil.copy(ROOT / name, clone)
    for name in "web", "tools/sdk/python":
        shutil.copytree(ROOT / name, clone / name,
                        ignore=shutil.ignore_patterns("node_modules", "dist"))
    (clone / "web/node_modules").symlink_to(ROOT / "web/node_modules")  # Saves a download.


def follow(way: str) -> None:
    text = quickstart.steps_of(ROOT / "docs/build/quickstart.md", way)
    assert text.count("\n    $ ") <= MOST_COMMANDS
    # The fixtures must find the clone's node, and no other.
    os.environ.pop("PARLEYD_COMMAND", None)
    os.environ["PATH"] = os.pathsep.join(
        x for x in os.get_exec_path() if x == "/usr/bin" or not Path(x, "parleyd").exists())
    with tempfile.TemporaryDirectory(prefix="my clone ") as place:
        clone = Path(place)
        make_clone(clone, "parleyd")
        add_libraries(clone)
        (clone / "shop").mkdir()
        with contextlib.chdir(clone / "shop"), contextlib.ExitStack() as terminals:
            quickstart.follow(text, terminals, enter_own_network)


if __name__ == "__main__":
    if sys.argv[1:]:
        follow(sys.argv[1])
    else:
        for name in quickstart.SECTIONS:
            subprocess.run([sys.executable, __file__, name], check=True)
