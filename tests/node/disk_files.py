"""Reads a directory in which a running node may delete files and folders at any time."""
import contextlib
import os
import pathlib


def files_below(top: str | pathlib.Path) -> dict[str, bytes]:
    """Returns the contents by relative path. Unlike rglob, os.walk skips a vanished folder."""
    assert os.path.isdir(top), top
    result = {}
    for folder, _, names in os.walk(top):
        for path in (pathlib.Path(folder, x) for x in names):
            with contextlib.suppress(FileNotFoundError):
                result[str(path.relative_to(top))] = path.read_bytes()
    return result
