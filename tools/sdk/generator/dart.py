"""Writes Dart classes that are typed views of JSON objects."""

import re
import textwrap

from .api import NOTICE, DeviceApi, Field, Record, Request, Schema, Union, UnsupportedError, name_of

PLAIN = {"string": "String", "integer": "int", "number": "num", "boolean": "bool"}
KEYWORDS = {"case", "class", "continue", "default", "do", "else", "enum", "final", "for", "if",
            "in", "is", "new", "return", "switch", "this", "try", "var", "while", "with"}
# Dart's own libraries or the engine have these names.
RENAMED = {"Error": "ErrorInfo", "File": "FileInfo", "Link": "RoomLink", "Session": "SessionInfo"}


def models(api: DeviceApi) -> str:
    return "\n\n".join([
        f"// {NOTICE}", "import '../model.dart';", *(_enum(*x) for x in api.enums.items()),
        *(_union(api, x) for x in api.unions.values()),
        *(_record(api, x) for x in api.records.values()),
        *(_request(api, x) for x in api.requests)]) + "\n"


def _camel(name: str) -> str:
    name = re.sub(r"[-_.](.)", lambda x: x[1].upper(), name)
    return name + "_" * (name in KEYWORDS)


def _doc(text: str, indent: str = "") -> list[str]:
    return [f"{indent}/// {x}" for x in textwrap.wrap(text, 110)]


def _type(api: DeviceApi, schema: Schema) -> str:
    if name_of(schema) == "TimeInput":  # A number is enough.
        return "int"
    schema = api.plain(schema)
    if name := name_of(schema):
        return "String" if name in api.enums else RENAMED.get(name, name)
    if "const" in schema:
        return {str: "String", bool: "bool", int: "int"}[type(schema["const"])]
    if "anyOf" in schema:
        return "Object"
    if "items" in schema:
        return f"List<{_type(api, schema['items'])}>"
    if schema.get("type") == "object" and not schema.get("properties"):
        values = schema.get("additionalProperties")
        return f"Map<String, {_type(api, values)}>" if isinstance(values, dict) else "Json"
    if schema.get("type") not in PLAIN:
        raise UnsupportedError(f"Dart has no type for {schema}")
    return PLAIN[schema["type"]]


def _read(kind: str, value: str) -> str:
    """Returns the expression that makes a `kind` of the JSON in `value`."""
    if kind in [*PLAIN.values(), "Json", "Object"]:
        return f"{value} as {kind}"
    if inner := re.fullmatch(r"(List|Map)<(?:String, )?(.*)>", kind):
        return f"read{inner[1]}({value}, (x) => {_read(inner[2], 'x')})"
    return f"{kind}.fromJson({value} as Json)"


def _getter(api: DeviceApi, field: Field) -> list[str]:
    kind, value = _type(api, field.schema), f"json['{field.name}']"
    body = _read(kind, value)
    if not field.required:
        kind, body = kind + "?", f"{value} == null ? null : {body}"
    enum = name_of(field.schema)
    return [*_doc(f"{field.text} See [{enum}].".strip() if enum in api.enums else field.text, "  "),
            f"  {kind} get {_camel(field.name)} => {body};"]


def _constructor(api: DeviceApi, name: str, fields: list[Field]) -> list[str]:
    if not fields:
        return [f"  {name}() : super(const {{}});"]
    parameters = ", ".join(
        ("required {} {}" if x.required else "{}? {}").format(_type(api, x.schema), _camel(x.name))
        for x in fields)
    values = ", ".join(f"'{x.name}': {_camel(x.name)}" for x in fields)
    return textwrap.wrap(f"{name}({{{parameters}}}) : super(fieldsOf({{{values}}}));", 116,
                         initial_indent="  ", subsequent_indent="      ")


def _enum(name: str, schema: Schema) -> str:
    lines = [*_doc(f"{schema.get('description', '')} Later releases may add values.".strip()),
             f"abstract final class {name} {{"]
    for value in schema["enum"]:
        lines += [*_doc(schema.get("x-enumDescriptions", {}).get(value, ""), "  "),
                  f"  static const {_camel(value)} = '{value}';"]
    return "\n".join([*lines, "}"])


def _union(api: DeviceApi, union: Union) -> str:
    return "\n".join([
        *_doc(union.text), f"sealed class {union.name} extends Model {{",
        f"  const {union.name}(super.json);",
        f"  factory {union.name}.fromJson(Json json) => switch (json['{union.tag}']) {{",
        *(f"    '{value}' => {x}.fromJson(json)," for value, x in union.members.items()),
        f"    _ => {union.unknown}.fromJson(json),", "  };",
        *(line for x in union.common for line in _getter(api, x)), "}"])


def _record(api: DeviceApi, record: Record) -> str:
    name = RENAMED.get(record.name, record.name)
    unions = [x for x in api.unions.values() if record.name in [*x.members.values(), x.unknown]]
    inherited = {x.name for union in unions for x in union.common}
    return "\n".join([
        *_doc(record.text),
        f"final class {name} extends {unions[0].name if unions else 'Model'} {{",
        *_constructor(api, name, record.fields), f"  const {name}.fromJson(super.json);",
        *(line for x in record.fields if x.name not in inherited for line in _getter(api, x)), "}"])


def _request(api: DeviceApi, request: Request) -> str:
    kind, answer = "ServerFrame", "frame"
    if len(request.answers) == 1:
        only = request.answers[0]
        kind, answer = _type(api, only.schema), f"frame.{_camel(only.name)}"
    record = request.record
    return "\n".join([
        *_doc(record.text), f"final class {record.name} extends Request<{kind}> {{",
        *_constructor(api, record.name, record.fields),
        *(line for x in record.fields for line in _getter(api, x)),
        f"  @override String get requestName => '{request.name}';",
        f"  @override {kind}? answerIn(ServerFrame frame) => {answer};", "}"])
