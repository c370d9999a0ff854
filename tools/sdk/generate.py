#!/usr/bin/env python3
"""Writes the types and the HTTP calls of the libraries in tools/sdk, and the limits of those and of
the JavaScript library."""

import argparse
import json
import sys
from pathlib import Path

from generator import dart, kotlin, limit_files, python, released_order, swift
from generator.api import Api, DeviceApi, UnsupportedError

ROOT = Path(__file__).resolve().parents[2]
DOCUMENT = "docs/reference/openapi.json"


def outputs(api: Api, device: DeviceApi) -> dict[str, str]:
    return {
        "tools/sdk/python/src/parley_chat/models.py": python.models(api),
        "tools/sdk/python/src/parley_chat/_routes.py": python.routes(api),
        "tools/sdk/kotlin/src/generated/kotlin/Models.kt": kotlin.models(api),
        "tools/sdk/kotlin/src/generated/kotlin/Routes.kt": kotlin.routes(api),
        "tools/sdk/python/src/parley_chat/_limits.py": limit_files.python(),
        "tools/sdk/kotlin/src/generated/kotlin/Limits.kt": limit_files.kotlin(),
        "tools/sdk/dart/lib/src/generated/models.dart": dart.models(device),
        "tools/sdk/dart/lib/src/generated/limits.dart": limit_files.dart(),
        "tools/sdk/swift/Sources/ParleyModels/Generated/Models.swift": swift.models(device),
        "tools/sdk/swift/Sources/ParleyModels/Generated/Requests.swift": swift.requests(device),
        "tools/sdk/swift/Sources/ParleyModels/Generated/Limits.swift": limit_files.swift(),
        "web/client/src/limits.ts": limit_files.javascript(),
    }


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--check", action="store_true",
                        help="write nothing, and fail if a file is out of date")
    parser.add_argument("--record-order", action="store_true",
                        help="keep the present order of Kotlin's parameters in later releases")
    args = parser.parse_args()
    try:
        document = json.loads((ROOT / DOCUMENT).read_bytes())
        texts = outputs(Api(document), DeviceApi(document))
    except UnsupportedError as error:
        sys.exit(f"{DOCUMENT}: {error}")
    if args.record_order:
        released_order.record("".join(x for path, x in texts.items() if path.endswith(".kt")))
    stale = [path for path, text in texts.items()
             if not (ROOT / path).exists() or (ROOT / path).read_bytes() != text.encode()]
    for path in stale:
        if args.check:
            print(f"{path} is out of date: run tools/sdk/generate.py")
        else:
            (ROOT / path).write_bytes(texts[path].encode())
            print(f"wrote {path}")
    return int(args.check and bool(stale))


if __name__ == "__main__":
    sys.exit(main())
