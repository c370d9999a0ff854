"""Checks the values of an export against their expected shapes, and names the place of a wrong one.

A shape is a function of this file, a list with the shape of its items, or a dictionary with the
shapes of fields. The name of a required field ends with "!". Other fields pass as they are.
"""

import json
import re
from collections.abc import Callable, Mapping, Sequence
from datetime import UTC, datetime, timedelta
from typing import Any

from . import _limits as limits

type Object = dict[str, Any]
type Shape = Callable[[Any], object] | Sequence[Shape] | Mapping[str, Shape]
type Fields = dict[str, Shape]

FOREVER = 10**17  # Times are microseconds since 1970. An import reads those between these two.
_EARLIEST = 10**14
_EPOCH = datetime(1970, 1, 1, tzinfo=UTC)


class ExportError(Exception):
    """The text begins with the file and the place."""


def shaped(value: Any, shape: Shape, place: str) -> Any:
    """Returns the value as its shape converts it. Empty and null fields of a shape are removed."""
    try:
        if callable(shape):
            return shape(value)
        if isinstance(shape, Mapping):
            return _fields(_typed(value, dict, "an object"), shape, place)
        return [shaped(x, shape[0], f"{place}[{at}]")
                for at, x in enumerate(_typed(value, list, "a list")) if x is not None]
    except ValueError as expected:
        raise ExportError(f"{place} must be {expected}, not {json.dumps(value):.60}") from None


def _fields(value: Object, shapes: Mapping[str, Shape], place: str) -> Object:
    result = dict(value)
    for marked, shape in shapes.items():
        name = marked.removesuffix("!")
        if given := result.pop(name, None):
            result[name] = shaped(given, shape, f"{place}.{name}")
        if name != marked and not result.get(name):
            raise ExportError(f"{place} lacks '{name}'")
    return result


def _typed(value: object, kind: type, expected: str) -> Any:
    if type(value) is not kind:
        raise ValueError(expected)
    return value


def text(value: object) -> str:
    """Replaces lone surrogates, which arise when an app cuts a text within an emoji."""
    given: str = str(value) if type(value) is int else _typed(value, str, "a text")
    return given.encode(errors="replace").decode()


def identifier(value: object) -> str:
    result = text(value)
    if result != str(value) or not 0 < len(result.encode()) <= limits.APP_ID_BYTES:
        raise ValueError(f"an id of 1 to {limits.APP_ID_BYTES} bytes of UTF-8")
    return result


def flag(value: object) -> bool:
    return value == 1 or bool(_typed(value, bool, "true or false"))


def number(value: object) -> int:
    if not (whole := re.fullmatch(r"(-?\d{1,20})(\.0*)?", str(value))):
        raise ValueError("a whole number")
    return int(whole[1])


def counts(value: object) -> int:
    """Returns the sum of an object's numbers."""
    return sum(number(x or 0) for x in _typed(value, dict, "an object").values())


def moment(value: object) -> int:
    """Reads ISO 8601, seconds or milliseconds. Exports write "never" as -1 or the year 1: 0."""
    try:
        if re.fullmatch(r"-1|0|\d{9,16}(\.\d*)?", str(value)):
            count = float(str(value))
            result = round(count * (10**6 if count < 10**11 else 1000 if count < 10**14 else 1))
        else:
            result = (datetime.fromisoformat(str(value)) - _EPOCH) // timedelta(microseconds=1)
    except (ValueError, TypeError):
        raise ValueError("a time with a zone, as 2024-03-01T09:00:00Z or 1709283600000") from None
    return min(result, FOREVER) if result >= _EARLIEST else 0


def now() -> int:
    return moment(datetime.now(UTC))


def past(value: object) -> int:
    if (result := moment(value)) > datetime.now(UTC).timestamp() * 10**6:
        raise ValueError("a time in the past")
    return result
