"""Names the parts of an export that no converter reads."""

from collections import Counter
from collections.abc import Collection, Iterable, Iterator
from pathlib import PurePosixPath

from ._shapes import Object


def is_litter(name: str) -> bool:
    """Whether macOS added the file when it showed or packed the export."""
    last = PurePosixPath(name).name
    return last == ".DS_Store" or last.startswith("._")


def unread_parts(export: str, unread: Iterable[str], read: Iterable[str]) -> Iterator[str]:
    """Takes paths within an export. A folder of which nothing was read stands for its files."""
    opened = {PurePosixPath(), *(y for x in read for y in PurePosixPath(x).parents)}
    files: list[str] = []
    folders: Counter[PurePosixPath] = Counter()
    for name in unread:
        if closed := [x for x in PurePosixPath(name).parents if x not in opened]:
            folders[closed[-1]] += 1
        else:
            files.append(name)
    files += (f"{x}/ ({count} file{'s' * (count > 1)})" for x, count in folders.items())
    for name in sorted(files):
        yield "".join(x if x.isprintable() else "?" for x in f"{export}/{name}")


def unknown_records(record: Object, known: Collection[str], owners: str) -> list[str]:
    """Returns a reason for each unknown field that holds further records."""
    return [f"fields {name!r} of {owners}" for name, value in record.items()
            if value and isinstance(value, dict | list) and name not in known]
