"""Converts a `datetime` to the node's form of a time: microseconds since 1970."""

from datetime import UTC, datetime, timedelta
from typing import Annotated, TypeAlias

from pydantic import BeforeValidator, Strict

_EPOCH = datetime(1970, 1, 1, tzinfo=UTC)


def microseconds(time: datetime) -> int:
    if time.utcoffset() is None:
        raise ValueError(f"a datetime must have a time zone, but {time.isoformat()} has none: "
                         "use datetime.now(UTC), or astimezone() for local time")
    return (time - _EPOCH) // timedelta(microseconds=1)


def _converted(value: object) -> object:
    return microseconds(value) if isinstance(value, datetime) else value


# A time in the model of a request. Without `Strict`, a float would pass as seconds since 1970.
TimeInput: TypeAlias = Annotated[int | str | Annotated[datetime, Strict()],
                                 BeforeValidator(_converted)]
