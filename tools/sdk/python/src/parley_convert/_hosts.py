"""The hosts from which the operator allows downloads, and the headers that each one gets."""

import re
from collections.abc import Iterable
from pathlib import Path
from typing import NamedTuple
from urllib.parse import urlsplit

from ._files import reading
from ._shapes import ExportError

_PORTS = {"http": 80, "https": 443}


class Origin(NamedTuple):
    scheme: str
    host: str
    port: int

    def __str__(self) -> str:
        """Returns the form that --download-from takes."""
        host = f"[{self.host}]" if ":" in self.host else self.host
        port = "" if self.port == _PORTS[self.scheme] else f":{self.port}"
        return f"{self.scheme}://{host}{port}".removeprefix("https://")


type Hosts = dict[Origin, dict[str, str]]


def origin_of(url: str) -> Origin | None:
    """Returns None unless the link is one of HTTP or HTTPS."""
    try:
        parts = urlsplit(url)
        name, port = parts.hostname or "", parts.port
    except ValueError:
        return None
    if parts.scheme not in _PORTS or not re.fullmatch(r"[a-z0-9._:-]{1,253}", name):
        return None
    return Origin(parts.scheme, name, _PORTS[parts.scheme] if port is None else port)


def named_origin(text: str) -> Origin | None:
    """Reads [http://]HOST[:PORT]. A path is refused, because it would restrict nothing."""
    url = text if "://" in text else f"https://{text}"
    return origin_of(url) if re.fullmatch(r"\w+://[^/?#@]+/?", url) else None


def load_hosts(origins: Iterable[Origin], headers: Path | None) -> Hosts:
    """Each line of `headers` is `HOST Name: value`. Errors do not show it, as it has a secret."""
    hosts: Hosts = {x: {} for x in origins}
    with reading(headers):
        lines = headers.read_text("utf-8-sig").splitlines() if headers else []
    for number, line in enumerate(map(str.strip, lines), 1):
        if not line:
            continue
        found = re.fullmatch(r"(\S+)\s+([\w-]+): *([ -~]+)", line, re.ASCII)
        if not found or not (origin := named_origin(found[1])) or origin not in hosts:
            raise ExportError(f"{headers}, line {number} must be 'HOST Name: value', "
                              "with a host that --download-from names")
        hosts[origin][found[2]] = found[3]
    return hosts
