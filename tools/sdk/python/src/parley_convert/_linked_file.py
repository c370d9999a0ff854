"""A file of which an export has only the link."""

import mimetypes
import re
from dataclasses import dataclass
from urllib.parse import unquote

from . import _limits as limits
from ._fitting import cut, display_name

_TYPES = mimetypes.MimeTypes()  # It ignores the machine's tables, so all machines convert alike.


def media_type(value: object) -> str:
    """Returns the type without its parameters, or "" if it is malformed or says nothing."""
    name = str(value).partition(";")[0].strip().lower()
    is_valid = re.fullmatch(r"[a-z0-9.+-]{1,127}/[a-z0-9._+-]{1,127}", name)
    return name if is_valid and not name.endswith("/octet-stream") else ""


def pixels(value: object) -> int:
    return value if type(value) is int and 0 < value < 2**32 else 0


@dataclass(frozen=True, slots=True)
class LinkedFile:
    url: str
    title: str
    line: str
    """It stands in the message's text if the file is not downloaded."""
    caption: str = ""
    """It stands there otherwise."""
    type: str = ""
    width: int = 0
    height: int = 0
    is_canvas: bool = False
    """Slack serves such a document as HTML."""

    @property
    def address(self) -> str:
        """The link for a log: without its query and password, which may be secrets."""
        shown = re.sub(r"(?s)[?#].*|(?<=//)[^/?#]*@", "", self.url)
        return "".join(x if x.isprintable() else "?" for x in shown[:500])

    @property
    def name(self) -> str:
        names = (self.title, self._last_segment)
        return cut(next((x.strip() for x in names if display_name(x)), ""),
                   limits.FILE_NAME_BYTES).strip() or "file"

    @property
    def guessed_type(self) -> str:
        suffixes = ("." + x.rpartition(".")[2].lower() for x in (self.title, self._last_segment))
        return next(filter(None, map(_TYPES.types_map[True].get, suffixes)), "")

    @property
    def _last_segment(self) -> str:
        return unquote(self.address.rpartition("/")[2])
