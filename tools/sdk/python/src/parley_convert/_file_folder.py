"""The folder for `parleyctl import --files`. A file appears in it only when it is complete."""

import functools
import hashlib
import os
import re
from collections.abc import Iterator
from pathlib import Path

from ._fetch import DownloadError, Fetcher
from ._linked_file import LinkedFile, media_type
from ._shapes import ExportError

# A newer export signs the same file again, with these parameters.
_SIGNATURE = re.compile(r"(?<=[?&])(Expires|Signature|Key-Pair-Id|Policy)=[^&]*")


class FileFolder:
    def __init__(self, folder: Path, fetcher: Fetcher) -> None:
        self.folder = folder
        self.downloaded = 0
        self.reused = 0
        self._fetcher = fetcher

    def get(self, file: LinkedFile) -> tuple[str, str]:
        """Returns the path within the folder, and the media type that the server sent."""
        name = hashlib.sha256(_SIGNATURE.sub("", file.url).encode()).hexdigest()
        within = f"{name[:2]}/{name}"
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
        if served == "text/html" and served not in (file.type, file.guessed_type):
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
