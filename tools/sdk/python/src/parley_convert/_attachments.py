"""Turns linked files into attachments, and reports each one that stays a link."""

import shlex
import sys
from collections import Counter
from collections.abc import Iterator

from ._fetch import DownloadError
from ._file_folder import FileFolder
from ._fitting import LeftOut, filled
from ._hosts import Origin, origin_of
from ._linked_file import LinkedFile
from ._shapes import Object

ONLY_LINKS = "contents of files, of which the export has only links"
_HOSTS_SHOWN = 5


class Attachments:
    def __init__(self, folder: FileFolder | None, left_out: LeftOut) -> None:
        """Without a folder nothing is downloaded."""
        self.failures = 0
        self._folder = folder
        self._left_out = left_out
        self._hosts: Counter[Origin] = Counter()

    def of(self, file: LinkedFile, place: str) -> Object | None:
        """Returns an entry of a line's `attachments`, or None if the file stays a link."""
        if not self._folder:
            self._left_out[ONLY_LINKS] += 1
            self._hosts.update(filter(None, [origin_of(file.url)]))
            return None
        try:
            path, served = self._folder.get(file)
        except DownloadError as reason:
            self.failures += 1
            self._left_out["files that were not downloaded, and stay links"] += 1
            print(f"not downloaded: {file.address} ({place}): {reason}", file=sys.stderr)
            return None
        return filled({"path": path, "name": file.name, "width": file.width, "height": file.height,
                       "type": file.type or served or file.guessed_type})

    def finish(self) -> None:
        if self._folder:
            self._folder.create_if_possible()

    def advice(self) -> Iterator[str]:
        """Yields the lines that follow the summary."""
        if folder := self._folder:
            yield (f"files: {folder.downloaded} downloaded, {folder.reused} already there, "
                   f"{self.failures} failed")
            if folder.downloaded or folder.reused:
                yield f"import these lines with --files {shlex.quote(str(folder.folder))}"
        elif self._left_out[ONLY_LINKS]:
            hosts = ", ".join(f"{x} ({n})" for x, n in self._hosts.most_common(_HOSTS_SHOWN))
            yield ("warning: links to files expire, Stream's after 14 days, or need a login; "
                   "--files downloads them" + (hosts and f". Their most common hosts: {hosts}"))
