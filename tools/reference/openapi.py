"""Gets the OpenAPI document from a node, and looks things up in it."""

import http.client
import re
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

Json = dict[str, Any]

# What a contributor edits instead of a page that is made from the document.
SOURCE = "openapi.json, which comes from schema/*.capnp and actors/core/web/api/"


def served(programs: Path) -> str:
    """Starts a node, and returns the text of its document."""
    with tempfile.TemporaryDirectory() as folder, subprocess.Popen(
            [programs / "parleyd", "--data-dir", f"{folder}/data", "--listen", "127.0.0.1:0",
             "--admin-listen", "none", "--http-listen", "none", "--log-level", "error"],
            stdout=subprocess.PIPE, text=True) as node:
        try:
            assert node.stdout is not None
            port = re.search(r"127\.0\.0\.1:(\d+)", node.stdout.readline())
            if not port:
                sys.exit("parleyd did not start")
            connection = http.client.HTTPConnection("127.0.0.1", int(port[1]), timeout=30)
            connection.request("GET", "/v1/openapi.json")
            answer = connection.getresponse()
            if answer.status != 200:
                sys.exit(f"parleyd answers GET /v1/openapi.json with {answer.status}")
            return answer.read().decode()
        finally:
            node.kill()


def name_of(reference: Json) -> str:
    return str(reference["$ref"].rpartition("/")[2])


def resolved(document: Json, part: Json) -> Json:
    """Follows a reference, if the part is one."""
    if "$ref" not in part:
        return part
    for key in part["$ref"].split("/")[1:]:
        document = document[key]
    return document


def types_in(document: Json, part: Any) -> set[str]:
    """The names of all types that the part refers to, directly or through others."""
    found: set[str] = set()
    waiting = [part]
    while waiting:
        item = waiting.pop()
        if isinstance(item, list):
            waiting += item
        elif isinstance(item, dict):
            waiting += item.values()
            if "$ref" in item and item["$ref"] not in found:
                found.add(item["$ref"])
                waiting.append(resolved(document, item))
    return {x.rpartition("/")[2] for x in found if x.startswith("#/components/schemas/")}
