"""Writes Swift's types. A record is a typed view of its JSON, which compiles and copies cheaply."""

import re
import textwrap

from .api import NOTICE, DeviceApi, Field, Record, Request, Schema, Union, UnsupportedError, name_of

PLAIN = {"string": "String", "integer": "Int", "number": "Double", "boolean": "Bool"}
# A request may give these in two forms. One is enough.
INPUTS = {"TimeInput": "Int", "CounterInput": "String"}
# Swift, Foundation, SwiftUI or MapKit have types of these names.
RENAMED = {"Alert": "MessageAlert", "Annotation": "MessageAnnotation", "Error": "Refusal",
           "Link": "RoomLink", "Thread": "ReplyThread", "Visibility": "PresenceVisibility"}
KEYWORDS = {"as", "case", "class", "default", "do", "else", "extension", "for", "if", "import",
            "in", "internal", "is", "operator", "private", "protocol", "public", "repeat", "return",
            "static", "switch", "where", "while"}


def models(api: DeviceApi) -> str:
    return _file([*(_enum(*x) for x in api.enums.items()),
                  *(_record(api, x, "JSONRecord", []) for x in api.records.values()),
                  *(_union(api, x) for x in api.unions.values())])


def requests(api: DeviceApi) -> str:
    return _file([_request(api, x) for x in api.requests])


def _file(parts: list[list[str]]) -> str:
    return "\n\n".join([f"// {NOTICE}", *map("\n".join, parts)]) + "\n"


def _block(head: str, lines: list[str]) -> list[str]:
    return [head + " {", *(f"    {x}".rstrip() for x in lines), "}"]


def _camel(name: str) -> str:
    name = re.sub(r"[-_.](.)", lambda x: x[1].upper(), name)
    return f"`{name}`" if name in KEYWORDS else name


def _doc(*texts: str) -> list[str]:
    return [f"/// {x}" for x in textwrap.wrap(" ".join(texts).strip(), 108)]


def _type(api: DeviceApi, schema: Schema) -> str:
    if name_of(schema) in INPUTS:
        return INPUTS[name_of(schema)]
    schema = api.plain(schema)
    if name := name_of(schema):
        return RENAMED.get(name, name)
    if "items" in schema:
        return f"[{_type(api, schema['items'])}]"
    if "anyOf" in schema:
        return "JSON"
    if schema.get("type") == "object" and not schema.get("properties"):
        values = schema.get("additionalProperties")
        return f"[String: {_type(api, values) if isinstance(values, dict) else 'JSON'}]"
    if schema.get("type") not in PLAIN:
        raise UnsupportedError(f"Swift has no type for {schema}")
    return PLAIN[schema["type"]]


def _declaration(api: DeviceApi, field: Field) -> str:
    return f"{_camel(field.name)}: {_type(api, field.schema)}{'?' * (not field.required)}"


def _property(api: DeviceApi, field: Field, is_input: bool = False) -> list[str]:
    body = f'field("{field.name}")'
    if is_input:
        body = f'get {{ {body} }} set {{ json["{field.name}"] = newValue.json }}'
    return [*_doc(field.text), f"public var {_declaration(api, field)} {{ {body} }}"]


def _enum(name: str, schema: Schema) -> list[str]:
    lines = ["public let rawValue: String",
             "public init(rawValue: String) { self.rawValue = rawValue }", ""]
    for value in schema["enum"]:
        # In an optional field `.none` would mean nil.
        member = "nothing" if value == "none" else _camel(value)
        lines += [*_doc(schema.get("x-enumDescriptions", {}).get(value, "")),
                  f'public static var {member}: Self {{ Self(rawValue: "{value}") }}']
    return [*_doc(schema.get("description", ""), "Later releases may add values."),
            *_block(f"public struct {RENAMED.get(name, name)}: OpenEnum", lines)]


def _record(api: DeviceApi, record: Record, protocol: str, more: list[str]) -> list[str]:
    is_input = record.name.endswith(("Body", "Input", "Request"))
    lines = ["public var json: JSON", "public init(json: JSON) { self.json = json }", *more]
    if is_input:
        parameters = ",\n".join(f"    {_declaration(api, x)}{' = nil' * (not x.required)}"
                                for x in record.fields)
        names = [_camel(x.name) for x in record.fields]
        lines += ["", "public init(", *parameters.splitlines(),
                  *_block(")", ["json = [:]", *(f"self.{x} = {x}" for x in names)])]
    lines += ["", *(line for x in record.fields for line in _property(api, x, is_input))]
    return [*_doc(record.text),
            *_block(f"public struct {RENAMED.get(record.name, record.name)}: {protocol}", lines)]


def _request(api: DeviceApi, request: Request) -> list[str]:
    result, value = "ServerFrame", "frame"
    if len(request.answers) == 1:
        answer = request.answers[0]
        result, value = _type(api, answer.schema), f'frame.field("{answer.name}")'
    return _record(api, request.record, "ChatRequest", [
        f'public static var requestName: String {{ "{request.name}" }}',
        f"public static func answer(in frame: ServerFrame) -> {result} {{ {value} }}"])


def _union(api: DeviceApi, union: Union) -> list[str]:
    cases = {_camel(value): x for value, x in {**union.members, "unknown": union.unknown}.items()}
    return [*_doc(union.text), *_block(f"public enum {union.name}: JSONRecord", [
        *(f"case {case}({x})" for case, x in cases.items()), "",
        *_block("public init(json: JSON)", [
            f'switch String(json: json["{union.tag}"]) {{',
            *(f'case "{value}": self = .{_camel(value)}({x}(json: json))'
              for value, x in union.members.items()),
            f"default: self = .unknown({union.unknown}(json: json))", "}"]), "",
        *_block("public var json: JSON",
                ["switch self {", *(f"case .{x}(let x): x.json" for x in cases), "}"]), "",
        *(line for x in union.common for line in _property(api, x))])]
