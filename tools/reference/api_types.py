"""Generates the page of the API's types, and the tables of fields for the other pages."""

import markdown
from markdown import code
from openapi import SOURCE, Json, name_of, resolved, types_in

INTRODUCTION = """\
These are the JSON types that [requests](requests.md), [routes](routes.md) and \
[events](events.md) refer to. A field with a ? may be missing. Later versions add fields and \
values of enums, so a client must accept those that it does not know."""


class Types:
    """Describes the types of a document in Markdown."""

    def __init__(self, document: Json) -> None:
        self.document = document
        self.schemas: dict[str, Json] = document["components"]["schemas"]
        requests = self.schemas["ClientFrame"]["properties"].values()
        used = types_in(document, [document["paths"], *requests, self.schemas["ServerFrame"]])
        bodies = {name for name in used if name.endswith("Body")}
        # The names on the page of types. Requests and bodies stand where they are used.
        self.shared = used - bodies - {name_of(x) for x in requests if "$ref" in x}

    def link(self, name: str) -> str:
        """A type that is not shared is on the page that uses it."""
        if name == "ErrorCode":
            return markdown.link(name, "errors.md")
        return markdown.heading_link(name, "types.md" if name in self.shared else "")

    def phrase(self, schema: Json) -> str:
        """The type in a few words."""
        if "$ref" in schema:
            return self.link(name_of(schema))
        if "const" in schema or "enum" in schema:
            values = [markdown.json_code(x) for x in schema.get("enum") or [schema["const"]]]
            return values[0] if len(values) == 1 else "one of " + ", ".join(values)
        if alternatives := schema.get("oneOf") or schema.get("anyOf"):
            return " or ".join(map(self.phrase, alternatives))
        if "items" in schema:
            return f"array of {self.phrase(schema['items'])}"
        if isinstance(schema.get("additionalProperties"), dict):
            return f"map of {self.phrase(schema['additionalProperties'])}"
        return "bytes" if schema.get("format") == "binary" else str(schema["type"])

    def row(self, name: str, required: bool, schema: Json) -> list[str]:
        return [code(name) + ("" if required else "?"), self.phrase(schema),
                schema.get("description", "")]

    def fields(self, schema: Json, head: str = "field") -> str:
        schema = resolved(self.document, schema)
        rows = [self.row(name, name in schema.get("required", []), field)
                for name, field in schema.get("properties", {}).items()]
        return markdown.table([head, "type", "meaning"], rows) if rows else "It has no fields."

    def section(self, name: str, level: str) -> list[str]:
        schema = self.schemas[name]
        return [f"{level} {name}", schema.get("description", ""), self.definition(schema)]

    def definition(self, schema: Json) -> str:
        if union := schema.get("discriminator"):
            return markdown.table([code(union["propertyName"]), "type"], [
                [code(tag), self.phrase({"$ref": x})] for tag, x in union["mapping"].items()])
        if meanings := schema.get("x-enumDescriptions"):
            return markdown.table(["value", "meaning"],
                                  [[code(x), meanings.get(x, "")] for x in schema["enum"]])
        if "properties" in schema:
            return self.fields(schema)
        pattern = f" that matches {code(schema['pattern'])}" if "pattern" in schema else ""
        return f"JSON: {self.phrase(schema)}{pattern}."


def page(types: Types) -> str:
    names = sorted(types.shared - {"ErrorCode"})
    return markdown.page("Types", SOURCE, INTRODUCTION,
                         *(block for name in names for block in types.section(name, "##")))
