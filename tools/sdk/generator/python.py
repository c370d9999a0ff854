"""Writes pydantic models, and a class of calls each for blocking code and for asyncio."""

import keyword
import re
import textwrap

from .api import BYTES, NOTICE, Api, Field, Record, Route, Schema, Union, UnsupportedError, name_of

WIDTH = 100
PLAIN = {"string": "str", "integer": "int", "number": "float", "boolean": "bool"}
# The attributes of pydantic's models that fields must not hide.
TAKEN = {"construct", "copy", "dict", "json", "schema", "validate"}
# A request takes a datetime for these schemas.
TIMES = {"TimeInput", "TimeOrForever"}
# The body of these routes is one text, whose pieces may be str.
TEXT_STREAMS = {"growMessage"}

MODELS = f'''\
# {NOTICE}
"""The JSON types of the node. Times are microseconds since 1970."""

from typing import Annotated, Any, Literal, TypeAlias

from pydantic import Tag

from ._model import Model, by_tag
from ._times import TimeInput

'''

ROUTES = f'''\
# {NOTICE}
"""One method for each route of the node."""

from collections.abc import AsyncIterable, Iterable, Mapping, Sequence
from datetime import datetime
from typing import Any, Literal

from . import models
from ._http import AsyncTransport, Call, Transport, parse
from ._pieces import async_encoded, encoded'''


def models(api: Api) -> str:
    enums = [f"{name}: TypeAlias = str | Literal[\n"
             + _wrap(", ".join(f'"{x}"' for x in schema["enum"]), 1)
             + "\n]" + "".join("\n" + x for x in _doc(schema.get("description", ""), 0))
             for name, schema in api.enums.items()]
    return MODELS + "\n\n\n".join([*enums, *(_record(api, x) for x in api.records.values()),
                                   *map(_union, api.unions.values())]) + "\n"


def routes(api: Api) -> str:
    classes = ["\n\n".join([f"class {prefix}Routes({prefix}Transport):\n"
                            '    """The routes of docs/reference/routes.md."""',
                            *(_method(api, x, bool(prefix)) for x in api.routes)])
               for prefix in ("", "Async")]
    return "\n\n\n".join([ROUTES, *classes]) + "\n"


def _snake(name: str) -> str:
    return re.sub(r"(?<=[a-z])(?=[A-Z])|-", "_", name).lower()


def _escaped(name: str) -> str:
    return name + "_" * (keyword.iskeyword(name) or name in TAKEN)


def _wrap(text: str, depth: int) -> str:
    indent = "    " * depth
    return textwrap.fill(text, WIDTH - 3, initial_indent=indent, subsequent_indent=indent,
                         break_on_hyphens=False)


def _doc(text: str, depth: int) -> list[str]:
    text = text.replace("\\", "\\\\").replace('"', "'")
    return [_wrap(f'"""{text}', depth) + '"""'] if text else []


def _type(api: Api, schema: Schema, *, argument: bool = False, prefix: str = "") -> str:
    if argument and name_of(schema) in TIMES:
        return "int | str | datetime"
    schema = api.plain(schema)
    if name := name_of(schema):
        return prefix + name
    if "const" in schema:
        return f"Literal[{schema['const']!r}]".replace("'", '"')
    if "anyOf" in schema:
        return " | ".join("str" if "const" in x else _type(api, x, prefix=prefix)
                          for x in schema["anyOf"])
    if schema == BYTES:
        return "bytes"
    if "items" in schema:
        item = _type(api, schema["items"], prefix=prefix)
        # A text is a sequence of texts, too, and would be sent letter by letter.
        return f"{'Sequence' if argument and item != 'str' else 'list'}[{item}]"
    if schema.get("type") == "object" and not schema.get("properties"):
        values = schema.get("additionalProperties")
        value = _type(api, values, prefix=prefix) if isinstance(values, dict) else "Any"
        return f"{'Mapping' if argument else 'dict'}[str, {value}]"
    if schema.get("type") not in PLAIN:
        raise UnsupportedError(f"Python has no type for {schema}")
    return PLAIN[schema["type"]]


def _declaration(name: str, kind: str, field: Field) -> str:
    return f"{_escaped(name)}: {kind}" + ("" if field.required else " | None = None")


def _record(api: Api, record: Record) -> str:
    lines = [f"class {record.name}(Model):", *_doc(record.text, 1), ""]
    for x in record.fields:
        # Answers also have TimeOrForever, and never a datetime.
        is_time = name_of(x.schema) == "TimeInput" or (
            name_of(x.schema) in TIMES and record.name.endswith(("Input", "Body")))
        kind = "TimeInput" if is_time else _type(api, x.schema)
        lines += ["    " + _declaration(x.name, kind, x), *_doc(x.text, 1)]
    return "\n".join(lines)


def _union(union: Union) -> str:
    tagged = [f'Annotated[{name}, Tag("{value}")]'
              for value, name in {**union.members, "unknown": union.unknown}.items()]
    values = _wrap(", ".join(f'"{x}"' for x in union.members), 2)
    return "\n".join([f"{union.name}: TypeAlias = Annotated[",
                      "    " + "\n    | ".join(tagged) + ",",
                      f'    by_tag("{union.tag}", {{', values, "    }),", "]",
                      *_doc(union.text, 0)])


def _method(api: Api, route: Route, is_async: bool) -> str:
    body = api.records[name_of(route.body)].fields if route.body and route.body != BYTES else []
    # One argument serves a field that may stand in the query as well as in the body.
    fields = [*body, *(x for x in route.parameters if all(x.name != y.name for y in body))]

    def arguments(chosen: list[Field]) -> list[str]:
        return [_declaration(_snake(x.name), _type(api, x.schema, argument=True, prefix="models."),
                             x) for x in chosen]

    signature = ["self", *arguments([x for x in fields if x.place == "path"])]
    call = [f'"{route.method}", "{route.path}"']
    if route.name in TEXT_STREAMS:
        signature.append(f"content: str | bytes | {'Async' * is_async}Iterable[str | bytes]")
        call.append(f"content={'async_' * is_async}encoded(content)")
    elif route.body == BYTES:
        signature.append(f"content: str | bytes | {'Async' * is_async}Iterable[bytes]")
        call.append("content=content")
    if named := arguments([x for x in fields if x.place != "path"]):
        signature += ["*", *named]
    for place in ("path", "query", "header", "body"):
        if pairs := [f'    "{x.name}": {_escaped(_snake(x.name))},'
                     for x in fields if x.place == place]:
            call.append("\n            ".join([f"{place}={{", *pairs, "}"]))

    answer = " | ".join(_type(api, x, prefix="models.") for x in route.answers)
    result = " | ".join(filter(None, [answer, "None" * route.may_be_empty]))
    lines = [f"    {'async ' * is_async}def {_snake(route.name)}(",
             *(f"        {x}," for x in signature), f"    ) -> {result}:",
             _wrap(f'"""{route.text}', 2)]
    if described := [x for x in fields if x.text]:
        lines += ["", *(_wrap(f":param {_escaped(_snake(x.name))}: {x.text}", 2)
                        for x in described)]
    lines += ['        """',
              f"        {'raw = ' * bool(answer)}{'await ' * is_async}self._call(Call(",
              *(f"            {x}," for x in call), "        ))"]
    if answer:
        value = {"bytes": "raw", "str": "raw.decode()"}.get(answer, f"parse({result}, raw)")
        lines += [f"        answer: {result} = {value}", "        return answer"]
    return "\n".join(lines)
