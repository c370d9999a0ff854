"""Generates the page of webhook events and of the before-send hook."""

import markdown
from api_types import Types
from markdown import code
from openapi import SOURCE, resolved, types_in

INTRODUCTION = """\
A webhook gets a `POST` with a batch of events, and the [before-send hook](#the-before-send-hook) \
gets one with a question. [Webhooks](../build/webhooks.md) explains signatures, filters and \
retries. A field with a ? may be missing."""


def page(types: Types) -> str:
    union = types.schemas["WebhookEvent"]
    events = {name: resolved(types.document, {"$ref": x})
              for name, x in union["discriminator"]["mapping"].items()}
    rows = [[code(name), types.phrase(x["properties"]["data"]), x["description"]]
            for name, x in events.items()]
    hook = types_in(types.document, types.document["webhooks"]["beforeSend"])
    # All events have the same fields. Only `type` and `data` differ.
    first = next(iter(events.values()))["properties"]
    fields = [types.row(name, True, x) for name, x in first.items() if name not in ("type", "data")]
    fields += [[code("type"), "string", "One of the [event types](#event-types)."],
               [code("data"), "object", "It depends on the type."]]
    return markdown.page(
        "Webhook events", SOURCE, INTRODUCTION,
        "## Event types", markdown.table(["type", "data", "meaning"], rows),
        "## The batch", *sections(types, {"WebhookBatch", "WebhookBatchType"}),
        "### WebhookEvent", union["description"],
        markdown.table(["field", "type", "meaning"], fields),
        "## The before-send hook", *sections(types, hook))


def sections(types: Types, names: set[str]) -> list[str]:
    return [block for name in sorted(names - types.shared) for block in types.section(name, "###")]
