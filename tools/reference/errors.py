"""Generates the page of error codes."""

import re
import sys

import markdown
from markdown import code
from sources import STRING, comment_text, read, string_value

INTRODUCTION = """\
An error code says why the node refused a request or closed a connection. The close code \
of a WebSocket is then 4000 plus the code's number.

    <- (requestId = 4, error = (code = notMember, text = "not a member", retryable = false, \
retryAfterMs = 0))

`retryable` says whether the same request, with the same client message id, may succeed later, \
and `retryAfterMs` says when. `text` is for people. A client must accept a code that it does not \
know: `retryable` is all that it needs.

The table has the names of JSON. Cap'n Proto writes them in camel case: `not_member` is \
`notMember`. The columns "retry" and "text" show defaults; an answer may have another delay and \
a more exact text. [Limits](limits.md) has the values of the limits that are named."""

# The groups are the name, the number, and the comment below them.
ENUMERANT = re.compile(r"^ +(\w+) @(\d+).*\n((?: +#.*\n)*)", re.MULTILINE)
# The groups are the name, the delay and the text.
WORDS = re.compile(rf"""\{{"(\w+)",\s*(never|[\d']+),\s*({STRING})\}}""")
# The groups are the case labels and their status.
CASES = re.compile(r"((?:case ec::\w+:\s*)+)(?:break;\s*\}\s*)?return (\d+);")


def page() -> str:
    words = {name: (delay, text) for name, delay, text in WORDS.findall(read("schema/error.cpp"))}
    statuses = http_statuses()
    rows = []
    for number, name, meaning in enumerants():
        if not meaning:
            sys.exit(f"schema/client.capnp: the error code {name} needs a comment below it")
        if name not in words or name not in statuses:
            sys.exit(f"schema/error.cpp or http_status.cpp has no entry for the error code {name}")
        delay, text = words[name]
        rows.append([number, code(name), statuses[name], retry(delay), string_value(text), meaning])
    return markdown.page(
        "Errors", "schema/client.capnp, schema/error.cpp and actors/core/web/http_status.cpp",
        INTRODUCTION, markdown.table(["number", "code", "HTTP", "retry", "text", "meaning"], rows))


def enumerants() -> list[tuple[str, str, str]]:
    """The number, the name in JSON and the comment of each code except `none`."""
    block = re.search(r"(?ms)^enum ErrorCode\b.*?^\}", read("schema/client.capnp"))
    if not block:
        sys.exit("schema/client.capnp has no enum ErrorCode")
    return [(number, re.sub("([A-Z])", r"_\1", name).lower(), comment_text(comment))
            for name, number, comment in ENUMERANT.findall(block[0]) if name != "none"]


def http_statuses() -> dict[str, str]:
    return {name: status
            for cases, status in CASES.findall(read("actors/core/web/http_status.cpp"))
            for name in re.findall(r"ec::(\w+)", cases)}


def retry(delay: str) -> str:
    if delay == "never":
        return "no"
    ms = int(delay.replace("'", ""))
    return f"after {ms:,} ms" if ms else "at once"
