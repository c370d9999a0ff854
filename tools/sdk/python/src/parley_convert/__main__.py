"""Converts the export of another chat service to the lines that `parleyctl import` reads.

The lines go to standard output. Standard error counts all that was left out, by reason.
"""

import argparse
import contextlib
import json
import os
import shlex
import sqlite3
import sys
from collections.abc import Iterator, Sequence

from . import _slack
from ._attachments import Attachments
from ._fetch import Fetcher
from ._file_folder import FileFolder
from ._files import READ_ERRORS, objects_in
from ._fitting import LeftOut
from ._hosts import load_hosts
from ._lines import Lines
from ._options import parse_options
from ._sendbird import Sendbird
from ._settings import SettingsWriter, apply_settings
from ._shapes import ExportError, Object
from ._spool import Spool
from ._stream import Stream

_INCOMPLETE = 3  # The exit status if a download failed, or the node refused a setting.


def _file_folder(options: argparse.Namespace) -> FileFolder | None:
    if not options.files:
        return None
    hosts = load_hosts(options.download_from, options.download_headers)
    return FileFolder(options.files, Fetcher(hosts, options.max_file_size, options.max_total_size,
                                             options.download_timeout))


def _lines(options: argparse.Namespace, attachments: Attachments,
           left_out: LeftOut) -> Iterator[Object]:
    if options.service == "slack":
        yield from _slack.convert(options.export, options.open, attachments, left_out)
        return
    with contextlib.closing(Spool(left_out)) as spool:
        reader = (Stream(spool, left_out, options.team, options.open, options.emoji)
                  if options.service == "stream" else Sendbird(spool, left_out))
        for place, entries in objects_in(options.exports, left_out):
            reader.read(place, entries)
        with options.settings.open("w") if options.settings else contextlib.nullcontext() as file:
            yield from Lines(spool, left_out, options.history == "shared", options.data,
                             attachments, SettingsWriter(file, left_out))


def _convert(options: argparse.Namespace) -> int:
    """Returns the number of failed downloads."""
    left_out = LeftOut()
    try:
        attachments = Attachments(_file_folder(options), left_out)
        for line in _lines(options, attachments, left_out):
            print(json.dumps(line))
        sys.stdout.flush()
        attachments.finish()
    except (ExportError, *READ_ERRORS) as wrong:
        sys.exit(f"cannot convert the export: {wrong}")
    except sqlite3.Error as wrong:
        sys.exit(f"cannot sort the export in a temporary file; set TMPDIR to more space: {wrong}")
    print(left_out.summary(), *attachments.advice(), sep="\n", file=sys.stderr)
    if options.team:
        print(f"import these lines with --tenant {shlex.quote(options.team)}", file=sys.stderr)
    return attachments.failures


def _apply(options: argparse.Namespace) -> int:
    if not (key := os.environ.get("PARLEY_API_KEY", "").strip()):
        sys.exit("cannot apply the settings: set PARLEY_API_KEY to a key with the scope `act`")
    try:
        return apply_settings(options.file, options.url, key, options.tenant)
    except (ExportError, ValueError) as wrong:
        sys.exit(f"cannot apply the settings: {wrong}")


def main(arguments: Sequence[str] | None = None) -> None:
    options = parse_options(arguments, __doc__)
    if _apply(options) if options.service == "apply-settings" else _convert(options):
        sys.exit(_INCOMPLETE)


if __name__ == "__main__":
    main()
