"""The programs parleyd and parleyctl."""
from pathlib import Path


def program(name: str) -> Path:
    """Returns the path of the executable "parleyd" or "parleyctl"."""
    if name not in ("parleyd", "parleyctl"):
        raise ValueError(f"parley-server has the programs parleyd and parleyctl, not {name!r}")
    return Path(__file__).resolve().parent / "bin" / name
