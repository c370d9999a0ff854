"""The command `parley-convert` (docs/build/converters.md).

Converting needs only the standard library, so that web/examples/slack/convert.py runs from a
checkout.
"""
