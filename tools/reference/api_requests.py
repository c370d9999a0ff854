"""Generates the page of the protocol's requests, answers and pushes."""

import markdown
from api_types import Types
from markdown import code
from openapi import SOURCE, Json, resolved

INTRODUCTION = """\
A frame has an `id` and exactly one request, answer or push. An answer repeats the `id` of its \
request, and a push has none. Any request may get [`error`](types.md#error) instead of its \
answer. [The protocol](../build/protocol.md) describes the behaviour.

    > {"id": 2, "send": {"to": "@bob", "text": "hi"}}
    < {"id": 2, "sent": {"conversation": "1848..", "seq": 9, "time": 1797635702273566}}

This page has the names of [JSON](../build/websocket.md#json). \
[schema/client.capnp](../../schema/client.capnp) has the same requests in camel case \
(`change_room` is `changeRoom`); its annotations mark the fields that JSON renames, flattens or \
shapes differently. `ticketLogin`, which logs in to read one file, exists only in Cap'n Proto.

A field with a ? may be missing. An [API key](../build/authentication.md#api-keys) needs all the \
"scopes" of a request; with the scope `act` it may also send whatever a user may, in the user's \
name. "Feature" is the name in the `features` of \
[`welcome`](types.md#welcome) by which a node offers the request."""


def page(types: Types) -> str:
    requests, answers = (members(types.schemas[x]) for x in ("ClientFrame", "ServerFrame"))
    overview = [[markdown.heading_link(code(name)), markdown.first_sentence(x["description"])]
                for name, x in sorted(requests.items())]
    blocks = ["## Requests", markdown.table(["request", "does"], overview)]
    for name, request in sorted(requests.items()):
        blocks += [f"### {code(name)}", resolved(types.document, request)["description"],
                   facts(types, request, answers), types.fields(request)]
    rows = [[code(name), types.phrase(x),
             ", ".join(markdown.heading_link(code(asked)) for asked in sorted(requests)
                       if name in requests[asked].get("x-parley-answers", [])),
             (resolved(types.document, x) | x).get("description", "")]
            for name, x in sorted(answers.items())]
    blocks += ["## Answers and pushes",
               markdown.table(["member", "type", "answers", "meaning"], rows)]
    return markdown.page("Requests, answers and pushes", SOURCE, INTRODUCTION, *blocks)


def members(frame: Json) -> dict[str, Json]:
    return {name: x for name, x in frame["properties"].items() if name != "id"}


def facts(types: Types, request: Json, answers: dict[str, Json]) -> str:
    answered_by = [f"{code(x)} ({types.phrase(answers[x])})"
                   for x in request.get("x-parley-answers", [])]
    return markdown.facts({
        "Answer": " or ".join(answered_by) or "none",
        "Who may send it": request["x-parley-sender"],
        "Scopes": code(*request.get("x-parley-scopes", "").split()),
        "Feature": code(request.get("x-parley-feature", ""))})
