"""Reads a directory in which a running node may delete files and folders at any time."""
import contextlib
import os
import pathlib
import time


def files_below(top: str | pathlib.Path) -> dict[str, bytes]:
    """Returns the contents by relative path. Unlike rglob, os.walk skips a vanished folder."""
    assert os.path.isdir(top), top
    result = {}
    for folder, _, names in os.walk(top):
        for path in (pathlib.Path(folder, x) for x in names):
            with contextlib.suppress(FileNotFoundError):
                result[str(path.relative_to(top))] = path.read_bytes()
    return result


def settled_files_below(top: str | pathlib.Path) -> dict[str, bytes]:
    """Reads again if files came or went meanwhile: a compaction may have moved rows past a read."""
    def names() -> set[str]:
        return {os.path.relpath(os.path.join(folder, x), top)
                for folder, _, some in os.walk(top) for x in some}
    while True:
        before, result = names(), files_below(top)
        if before == result.keys() == names():
            return result


def age_uploads(data: str | pathlib.Path) -> None:
    """Makes a node's files a minute old. An erasure waits 10 seconds for a fresh upload."""
    then = time.time() - 60
    for folder, _, names in os.walk(pathlib.Path(data, "files")):
        for name in names:
            with contextlib.suppress(FileNotFoundError):
                os.utime(pathlib.Path(folder, name), (then, then))
