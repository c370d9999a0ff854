"""The folder for `parleyctl import --files`. A file appears in it only when it is complete."""

import contextlib
import functools
import hashlib
import itertools
import os
import re
from collections.abc import Iterator
from pathlib import Path

from ._fetch import DownloadError, Fetcher
from ._linked_file import LinkedFile, media_type
from ._shapes import ExportError

# A newer export signs the same file again, with these parameters.
_SIGNATURE = re.compile(r"(?<=[?&])(Expires|Signature|Key-Pair-Id|Policy)=[^&]*")
_SLACK_TOKEN = re.compile(r"(?<=[?&])t=xox[^&]*")


def _path_for(url: str) -> str:
    name = hashlib.sha256(url.encode()).hexdigest()
    return f"{name[:2]}/{name}"


def _is_other_page(start: bytes) -> bool:
    """Tells a whole web page from a canvas, which is a fragment with a class of its own."""
    return bool(re.match(rb"(?i)\s*<(!doctype|html)", start)) and b"quip-canvas" not in start


class FileFolder:
    def __init__(self, folder: Path, fetcher: Fetcher) -> None:
        self.folder = folder
        self.downloaded = 0
        self.reused = 0
        self._fetcher = fetcher

    def create_if_possible(self) -> None:
        """The import refuses a folder that does not exist, even if it needs no file."""
        with contextlib.suppress(OSError):
            self.folder.mkdir(0o700, parents=True, exist_ok=True)

    def get(self, file: LinkedFile) -> tuple[str, str]:
        """Returns the path within the folder, and the media type that the server sent."""
        unsigned = _SIGNATURE.sub("", file.url)
        within = _path_for(unsigned)  # Release 0.5.0 kept Slack's token in the name's hash.
        if not os.path.exists(self.folder / within):
            within = _path_for(_SLACK_TOKEN.sub("", unsigned))
        path = self.folder / within
        type_path = path.with_suffix(".type")
        try:
            if path.exists() and type_path.exists():
                self._fetcher.check_size(path.stat().st_size)
                self.reused += 1
            else:
                self._fetcher.fetch(file.url, functools.partial(self._store, file, path))
                self.downloaded += 1
            return within, media_type(type_path.read_text())
        except OSError as wrong:
            raise ExportError(f"{self.folder} cannot store the files: {wrong}") from None

    def _store(self, file: LinkedFile, path: Path, content_type: str,
               chunks: Iterator[bytes]) -> None:
        served = media_type(content_type)
        is_page = served == "text/html" and served not in (file.type, file.guessed_type)
        if file.is_canvas:
            start = next(chunks, b"")
            is_page, chunks = _is_other_page(start), itertools.chain([start], chunks)
        if is_page:
            raise DownloadError("the response is a web page, probably a login page")
        self.folder.mkdir(0o700, parents=True, exist_ok=True)
        path.parent.mkdir(exist_ok=True)
        part = path.with_suffix(".part")
        try:
            with part.open("wb") as out:
                out.writelines(chunks)
                out.flush()
                os.fsync(out.fileno())
            path.with_suffix(".type").write_text(served)
            part.replace(path)
        finally:
            part.unlink(missing_ok=True)
