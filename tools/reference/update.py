#!/usr/bin/env python3
"""Writes the generated pages of the manual.

To add a page, write a module with a function that returns its text, and add a line to `pages`.
Such a function ends the program with a message if it cannot read its source.
"""

import argparse
import json
import sys
from collections.abc import Callable
from pathlib import Path

import api_events
import api_requests
import api_routes
import api_types
import chat_texts
import element
import errors
import limits
import log_events
import metrics
import openapi
import options
import personal_data
from sources import ROOT, read


def pages(programs: Path) -> dict[str, Callable[[], str]]:
    document = openapi.served(programs)
    types = api_types.Types(json.loads(document))
    return {
        "docs/reference/element.md": element.page,
        "docs/reference/errors.md": errors.page,
        "docs/reference/events.md": lambda: api_events.page(types),
        "docs/reference/limits.md": limits.page,
        "docs/reference/log-events.md": log_events.page,
        "docs/reference/metrics.md": metrics.page,
        "docs/reference/openapi.json": lambda: document,
        "docs/reference/options.md": lambda: options.page(programs),
        "docs/reference/personal-data.md": personal_data.page,
        "docs/reference/requests.md": lambda: api_requests.page(types),
        "docs/reference/routes.md": lambda: api_routes.page(types),
        "docs/reference/texts.md": chat_texts.page,
        "docs/reference/types.md": lambda: api_types.page(types),
    }


def main() -> int:
    parser = argparse.ArgumentParser(description="Writes the generated pages of the manual.")
    parser.add_argument("--check", action="store_true",
                        help="write nothing, and fail if a page is out of date")
    parser.add_argument("--bin", type=Path, default=ROOT / "build" / "bin", metavar="DIR",
                        help="the built programs (default: build/bin)")
    args = parser.parse_args()
    if not (args.bin / "parleyd").exists():
        parser.error(f"{args.bin} has no parleyd; build it, or give --bin")

    texts = {path: generate() for path, generate in pages(args.bin).items()}
    stale = [path for path in texts if not (ROOT / path).exists() or read(path) != texts[path]]
    for path in stale:
        if args.check:
            print(f"{path} is out of date")
        else:
            (ROOT / path).write_text(texts[path], encoding="utf-8")
            print(f"wrote {path}")
    if args.check and stale:
        print(f"run tools/reference/update.py --bin {args.bin}")
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
