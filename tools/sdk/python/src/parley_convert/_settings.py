"""Members' own settings of conversations. An import has no fields for them, so they go to a file
of their own, which is applied through the REST API afterwards."""

import json
import sys
import time
from pathlib import Path
from typing import IO

from ._files import reading
from ._fitting import LeftOut
from ._shapes import ExportError, Fields, Object, flag, shaped, text

_NAMES = {"pinned": "pinned", "hidden": "archived or hid", "muted_until": "muted",
          "notify": "limited the notifications of"}
_SETTINGS: Fields = {"pinned": flag, "hidden": flag, "muted_until": text, "notify": text}
_LINE: Fields = {"user!": text, "conversation!": text, **_SETTINGS}
# A conversation reaches its members' lists shortly after its import has ended.
_LISTED_WITHIN_SECONDS = 10
_RETRY_SECONDS = 0.2


class SettingsWriter:
    def __init__(self, file: IO[str] | None, left_out: LeftOut) -> None:
        self._file = file
        self._left_out = left_out

    def add(self, user: str, conversation: str, settings: Object) -> None:
        if not self._file:
            self._left_out.update(f"settings of members who {_NAMES[x]} a channel, "
                                  "which --settings keeps" for x in settings)
        elif settings:
            line = {"user": f"id:{user}", "conversation": conversation} | settings
            print(json.dumps(line), file=self._file)


def _load(path: Path) -> list[Object]:
    result = []
    with reading(path), path.open(encoding="utf-8") as file:
        for number, line in enumerate(file, 1):
            if not line.strip():
                continue
            try:
                result.append(shaped(json.loads(line), _LINE, f"{path}, line {number}"))
            except ValueError:
                raise ExportError(f"{path}, line {number} is no JSON") from None
    return result


def apply_settings(path: Path, url: str, key: str, tenant: str) -> int:
    """Returns the number of lines that the node refused, and names each on standard error."""
    from parley_chat import Backend, ParleyError, RefusedError  # Converting needs no package.

    lines, refused = _load(path), 0
    patience = _LISTED_WITHIN_SECONDS / _RETRY_SECONDS  # All lines share these attempts.
    with Backend(url, key) as connected:
        backend = connected.in_tenant(tenant) if tenant else connected
        for number, x in enumerate(lines, 1):
            while True:
                try:
                    backend.acting_for(x["user"]).change_conversation(
                        x["conversation"], **{name: x.get(name) for name in _SETTINGS})
                except RefusedError as error:
                    if (error.retryable or error.code == "unknown_conversation") and patience > 0:
                        patience -= 1
                        time.sleep(max(error.retry_after, _RETRY_SECONDS))
                        continue
                    refused += 1
                    print(f"not applied: {path}, line {number}: {error}", file=sys.stderr)
                except (ParleyError, ValueError) as error:
                    raise ExportError(f"{path}, line {number}: {error}") from None
                break
    print(f"settings: {len(lines) - refused} applied, {refused} refused", file=sys.stderr)
    return refused
