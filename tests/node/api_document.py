"""Checks JSON and HTTP exchanges against the committed OpenAPI document.

The document leaves its objects open, because later versions add fields. Here they are closed, so a
field without a description fails the test that receives it.
"""
import contextlib
import functools
import json
import pathlib
import re
import urllib.parse
from collections.abc import Iterator
from typing import Any

import jsonschema

ROOT = pathlib.Path(__file__).resolve().parents[2]
DOCUMENT = json.loads((ROOT / "docs/reference/openapi.json").read_text(encoding="utf-8"))
SCHEMAS = DOCUMENT["components"]["schemas"]
EVENT_TYPES = set(SCHEMAS["WebhookEvent"]["discriminator"]["mapping"])

# A path with fewer parameters comes first: /members/me is not /members/{member}.
PATHS = [(re.compile(re.sub(r"\\\{\w+\\\}", "[^/]+", re.escape(path))), operations)
         for path, operations in sorted(DOCUMENT["paths"].items(), key=lambda x: x[0].count("{"))]
NO_ROUTE = {"responses": dict.fromkeys(("4XX", "5XX"), {"$ref": "#/components/responses/problem"})}


def resolved(part: Any) -> Any:
    """Follows a reference, if this part of the document is one."""
    if "$ref" not in part:
        return part
    return functools.reduce(dict.__getitem__, part["$ref"].split("/")[1:], DOCUMENT)


def closed(schema: Any) -> Any:
    """Returns the schema with closed objects. It has no references, because they are slow."""
    if "$ref" in schema:
        return closed_type(schema["$ref"])
    if "discriminator" in schema:
        tag, mapping = (schema["discriminator"][x] for x in ("propertyName", "mapping"))
        return {"type": "object", "required": [tag], "properties": {tag: {"enum": list(mapping)}},
                "byTag": (tag, {value: closed_type(x) for value, x in mapping.items()})}
    result = dict(schema)
    if "properties" in schema:
        result["properties"] = {name: closed(x) for name, x in schema["properties"].items()}
        result.setdefault("additionalProperties", False)
    for keyword in schema.keys() & {"oneOf", "anyOf"}:
        result[keyword] = [closed(x) for x in schema[keyword]]
    if "items" in schema:
        result["items"] = closed(schema["items"])
    return result


@functools.cache
def closed_type(reference: str) -> Any:
    return closed(resolved({"$ref": reference}))


def by_tag(validator: Any, union: Any, value: Any, _: Any) -> Iterator[Any]:
    """Validates only the alternative that the discriminator names."""
    tag, alternatives = union
    if isinstance(value, dict) and value.get(tag) in alternatives:
        yield from validator.descend(value, alternatives[value[tag]])


Validator = jsonschema.validators.extend(jsonschema.Draft202012Validator, {"byTag": by_tag})


def require(fact: object, mistake: str) -> None:
    if not fact:
        raise AssertionError(f"{mistake} (see docs/reference/openapi.json)")


def check_schema(schema: Any, value: Any, what: str) -> None:
    for error in Validator(closed(schema)).iter_errors(value):
        require(False, f"{what}: {error.json_path}: {error.message}")


def check(name: str, value: Any) -> None:
    """Fails unless the value fits the named type."""
    check_schema({"$ref": f"#/components/schemas/{name}"}, value, name)


def check_frame(name: str, frame: Any) -> None:
    """The same for ClientFrame or ServerFrame, which have exactly one member besides the id."""
    check(name, frame)
    require(len(frame.keys() - {"id"}) == 1, f"{name} has the members {list(frame)}")


def operation_of(method: str, target: str) -> Any:
    path = target.partition("?")[0]
    method = "get" if method == "HEAD" else method.lower()
    return next((operations[method] for pattern, operations in PATHS
                 if method in operations and pattern.fullmatch(path)), NO_ROUTE)


def check_answer(method: str, target: str, status: int, content_type: str, body: bytes) -> None:
    """Fails unless the operation declares the status and the media type, and the body fits."""
    if method == "OPTIONS" and status == 204:  # A browser's preflight is no operation.
        return
    operation = operation_of(method, target)
    what = f"{status} of {operation.get('operationId', f'{method} {target}')}"
    responses = operation["responses"]
    response = responses.get(str(status), responses.get(f"{status // 100}XX"))
    if response is None:
        return require(False, f"{what} is not declared")
    content = resolved(response).get("content")
    if content is None:
        return require(not body, f"{what} has a body")
    media_type = content_type.partition(";")[0]
    require(media_type in content or "*/*" in content, f"{what} has the type {media_type!r}")
    if media_type in content and media_type.endswith("json") and method != "HEAD":
        check_schema(content[media_type]["schema"], json.loads(body), what)


def check_request(method: str, target: str, body: Any) -> None:
    """Fails unless the query and a body in JSON fit the operation."""
    operation = operation_of(method, target)
    if operation is NO_ROUTE:
        return
    what = f"the request of {operation['operationId']}"
    declared = {x["name"]: x["schema"] for x in map(resolved, operation.get("parameters", []))
                if x["in"] == "query"}
    for name, text in urllib.parse.parse_qsl(target.partition("?")[2]):
        if name not in declared:
            require(False, f"{what} has the parameter {name}")
        elif not any(map(Validator(closed(declared[name])).is_valid, readings(text))):
            require(False, f"{what} has {name}={text}")
    if isinstance(body, dict) and body:
        content = operation.get("requestBody", {}).get("content", {}).get("application/json")
        if content is None:
            return require(False, f"{what} has a body in JSON")
        check_schema(content["schema"], body, what)


def readings(text: str) -> Iterator[Any]:
    """The values that a parameter may stand for: a string, a list, a number or a boolean."""
    yield text
    yield text.split(",")
    with contextlib.suppress(ValueError):
        yield json.loads(text)
