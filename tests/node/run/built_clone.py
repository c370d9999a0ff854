"""A clone whose ./run compiles nothing, but takes the programs of PARLEY_BIN."""
import os
import shutil
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
BIN = Path(os.environ["PARLEY_BIN"]).resolve()

# The build in the background of ./run yields nothing, as if it had only begun.
BUILD = f"""[ "$2" != parley ] || exit 0
shift
for name; do [ -e "build/bin/$name" ] || ln -s '{BIN}'/"$name" build/bin; done"""


def write_script(path: Path, text: str) -> None:
    path.write_text(f"#!/bin/sh\n{text}\n")
    path.chmod(0o755)


def make_clone(place: Path, *built: str) -> None:
    """Fills `place` with the scripts of ./run, and with the programs that are `built` already."""
    (place / "build/bin").mkdir(parents=True)
    (place / "build/build.ninja").touch()
    for folder in "tools/cluster", "tools/container":
        shutil.copytree(ROOT / folder, place / folder)
    for name in "run", "tools/builds-natively.sh":
        shutil.copy(ROOT / name, place / name)
    write_script(place / "tools/install-packages", "")
    write_script(place / "tools/build", BUILD)
    for name in built:
        shutil.copy(BIN / name, place / "build/bin")  # A link would find the parleyctl of BIN.
