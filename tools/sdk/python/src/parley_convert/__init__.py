"""The command `parley-convert` (docs/build/converters.md).

It needs only the standard library, so that web/examples/slack/convert.py runs it from a checkout.
"""
