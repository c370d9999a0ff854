"""Generates the page of HTTP routes."""

from collections import defaultdict

import markdown
from api_types import Types
from markdown import code
from openapi import SOURCE, Json, resolved

INTRODUCTION = """\
A node serves these routes on its client port. See also the [conventions](../build/http.md), \
[authentication](../build/authentication.md) and the [admin API](../operate/operators.md#routes). \
[openapi.json](openapi.json) has the same for programs.

Every route may refuse with a 4xx or 5xx status and a [Problem](types.md#problem). A parameter \
or field with a ? may be missing. An array in a query has commas between its items. A route \
needs a token unless its "login" says otherwise. An [API key](../build/authentication.md#api-keys) \
needs all the "scopes" of a route; with the scope `act` and `Parley-As` it may also do whatever \
that user may. A route without "scopes" needs such a user, except that uploads, avatars and \
`PATCH /v1/me` need `send`, and downloads `read`."""


def page(types: Types) -> str:
    groups: dict[str, dict[str, Json]] = defaultdict(dict)
    for path, operations in types.document["paths"].items():
        for method, operation in operations.items():
            groups[operation["tags"][0]][code(f"{method.upper()} {path}")] = operation
    blocks = [" · ".join(markdown.heading_link(x.capitalize()) for x in [*groups, "headers"])]
    for tag, routes in groups.items():
        blocks += [f"## {tag.capitalize()}", markdown.table(["route", "does"], [
            [markdown.heading_link(route), x["summary"]] for route, x in routes.items()])]
        for route, operation in routes.items():
            blocks += [f"### {route}", *section(types, operation)]
    return markdown.page("HTTP routes", SOURCE, INTRODUCTION, *blocks, "## Headers", headers(types))


def section(types: Types, operation: Json) -> list[str]:
    parameters = [resolved(types.document, x) for x in operation.get("parameters", [])]
    body = operation.get("requestBody", {}).get("content", {})
    json_body = body.get("application/json", {})
    blocks = [operation["summary"] + ".", markdown.facts({
        "Operation": code(operation["operationId"]),
        "Login": login(operation),
        "Scopes": code(*operation.get("x-parley-scopes", "").split()),
        "Headers": code(*(x["name"] for x in parameters if x["in"] == "header")),
        "Body": "bytes" if body and not json_body else "",
        "Example": markdown.json_code(json_body["example"]) if "example" in json_body else ""})]
    for place in ("path", "query"):
        rows = [types.row(x["name"], x["required"],
                          x["schema"] | {"description": x.get("description", "")})
                for x in parameters if x["in"] == place]
        if rows:
            blocks.append(markdown.table([f"in the {place}", "type", "meaning"], rows))
    if json_body:
        blocks.append(types.fields(json_body["schema"], "in the body"))
    statuses = [[status, content(types, x), x["description"]]
                for status, x in operation["responses"].items() if status.isdigit()]
    return [*blocks, markdown.table(["status", "body", "meaning"], statuses)]


def login(operation: Json) -> str:
    """Returns nothing for the usual route, which needs a token."""
    if operation.get("security") == []:
        return "none"
    return "a token or a ticket" if {} in operation.get("security", []) else ""


def content(types: Types, response: Json) -> str:
    for media_type, x in response.get("content", {}).items():
        is_text = media_type.startswith("text/")
        return code(media_type) if is_text else types.phrase(x["schema"])
    return ""


def headers(types: Types) -> str:
    """The headers of all requests and answers, each once."""
    rows = set()
    for operations in types.document["paths"].values():
        for operation in operations.values():
            parameters = [resolved(types.document, x) for x in operation.get("parameters", [])]
            rows |= {(code(x["name"]), "request", x["description"])
                     for x in parameters if x["in"] == "header"}
            for response in operation["responses"].values():
                rows |= {(code(name), "answer", resolved(types.document, x)["description"])
                         for name, x in resolved(types.document, response)["headers"].items()}
    return markdown.table(["header", "in the", "meaning"], sorted(rows))
