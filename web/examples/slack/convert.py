#!/usr/bin/env python3
"""Runs `parley-convert slack` from this checkout, with nothing installed.

    python3 convert.py export.zip > chats.jsonl
"""
import runpy
import sys
from pathlib import Path

if __name__ == "__main__":
    sys.path.insert(0, str(Path(__file__).resolve().parent / "../../../tools/sdk/python/src"))
    sys.argv.insert(1, "slack")
    runpy.run_module("parley_convert", run_name="__main__")
