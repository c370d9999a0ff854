"""The base of the generated models, and the JSON that leaves the library."""

import json
from collections.abc import Mapping, Set
from datetime import datetime

from pydantic import BaseModel, ConfigDict, Discriminator

from ._times import microseconds


class Model(BaseModel):
    """Ignores unknown fields. A field such as `from` is `from_` in Python."""

    model_config = ConfigDict(alias_generator=lambda name: name.rstrip("_"), validate_by_name=True,
                              serialize_by_alias=True, defer_build=True)


def by_tag(field: str, known: Set[str]) -> Discriminator:
    """Chooses the member of a union, and "unknown" for a kind of a later release."""
    def tag(value: object) -> str:
        found = value.get(field) if isinstance(value, dict) else getattr(value, field, None)
        return found if isinstance(found, str) and found in known else "unknown"
    return Discriminator(tag)


def well_formed(text: str) -> str:
    """Replaces lone surrogates, which UTF-8 cannot hold."""
    return text.encode("utf-16-le", "surrogatepass").decode("utf-16-le", "replace")


def to_json(value: object) -> str:
    return well_formed(json.dumps(value, ensure_ascii=False, allow_nan=False, default=_plain,
                                  separators=(",", ":")))


def _plain(value: object) -> object:
    if isinstance(value, BaseModel):
        return value.model_dump(exclude_none=True)
    if isinstance(value, Mapping):
        return dict(value)
    if isinstance(value, datetime):
        return microseconds(value)
    raise TypeError(f"JSON has no form for {type(value).__name__}")
