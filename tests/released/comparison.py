"""Compares today's reading of a store with the release's. Answers may have gained fields."""
import json
from collections.abc import Iterator
from typing import Any

from readings import Reading

PERMISSIONS = ("can", "permissions")


class Comparison:
    def __init__(self, disk_format: int) -> None:
        # These releases counted recalled messages as unread, and their stores have up to three.
        self.recalled = 3 if disk_format < 13 else 0

    def differences(self, now: Reading, then: Reading) -> Iterator[str]:
        for part, items in then.items():
            unmatched = list(now.get(part, []))
            for item in items:
                at = next((i for i, x in enumerate(unmatched) if self.covers(x, item)), None)
                if at is None:
                    yield f"{part}: lost {json.dumps(item, ensure_ascii=False)}"
                    continue
                if at and is_history(part):
                    yield f"{part}: out of order {json.dumps(item, ensure_ascii=False)}"
                del unmatched[at]
            if not may_grow(part):
                yield from (f"{part}: new {json.dumps(x, ensure_ascii=False)}" for x in unmatched)

    def covers(self, now: Any, then: Any) -> bool:
        match now, then:
            case dict(), dict():
                return all(self.has_field(now, name, value) for name, value in then.items())
            case list(), list():
                return len(now) == len(then) and all(map(self.covers, now, then))
        return now == then

    def has_field(self, now: dict[str, Any], name: str, then: Any) -> bool:
        if name == "unread" and type(then) is int:
            return then - self.recalled <= now.get(name, 0) <= then
        if name in PERMISSIONS and isinstance(then, list):
            return all(x in now.get(name, []) for x in then)
        return name in now and self.covers(now[name], then)


def is_history(part: str) -> bool:
    return " history " in part or part.endswith("/messages")


def may_grow(part: str) -> bool:
    """Later releases add permissions, and a start adds audit records."""
    return part == "audit" or part.endswith(" can")
