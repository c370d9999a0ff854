"""Converts the export of another chat service to the lines that `parleyctl import` reads.

The lines go to standard output. Standard error counts all that was left out, by reason.
"""

import argparse
import contextlib
import json
import shlex
import sqlite3
import sys
from collections.abc import Iterator, Sequence
from pathlib import Path

from . import _slack
from ._files import READ_ERRORS, objects_in
from ._fitting import LeftOut
from ._lines import Lines
from ._sendbird import Sendbird
from ._shapes import ExportError, Object
from ._spool import Spool
from ._stream import Stream


def _parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(prog="parley-convert", description=__doc__)
    parser.set_defaults(team="")
    services = parser.add_subparsers(dest="service", required=True)
    slack = services.add_parser("slack", help="the export of a workspace", description=__doc__)
    slack.add_argument("export", type=Path, help="the zip file, or the folder with users.json")
    stream = services.add_parser("stream", help="exports of channels", description=__doc__)
    sendbird = services.add_parser("sendbird", help="exports of users, channels and messages",
                                   description=__doc__)
    for service in (stream, sendbird):
        service.add_argument("exports", type=Path, nargs="+", metavar="EXPORT",
                             help="a JSON, gzip or zip file, or a folder of such files")
        service.add_argument("--history", required=True, choices=["shared", "joined"],
                             help="shared if your app showed new members the earlier messages, "
                                  "else joined; an export does not tell")
        service.add_argument("--data", action="append", default=[], metavar="FIELD",
                             help="keep this custom field as data, which users can read; "
                                  "may be repeated")
    stream.add_argument("--team", default="", help="convert this team, for one tenant")
    stream.add_argument("--open", action="append", default=[], metavar="TYPE",
                        help="let all users join the channels of this type; may be repeated")
    return parser


def _convert(options: argparse.Namespace, left_out: LeftOut) -> Iterator[Object]:
    if options.service == "slack":
        yield from _slack.convert(options.export, left_out)
        return
    with contextlib.closing(Spool(left_out)) as spool:
        reader = (Stream(spool, left_out, options.team, options.open)
                  if options.service == "stream" else Sendbird(spool, left_out))
        for place, entries in objects_in(options.exports, left_out):
            reader.read(place, entries)
        yield from Lines(spool, left_out, options.history == "shared", options.data)


def main(arguments: Sequence[str] | None = None) -> None:
    options = _parser().parse_args(arguments)
    left_out = LeftOut()
    try:
        for line in _convert(options, left_out):
            print(json.dumps(line))
        sys.stdout.flush()
    except (ExportError, *READ_ERRORS) as wrong:
        sys.exit(f"cannot convert the export: {wrong}")
    except sqlite3.Error as wrong:
        sys.exit(f"cannot sort the export in a temporary file; set TMPDIR to more space: {wrong}")
    print(left_out.summary(), file=sys.stderr)
    if options.team:
        print(f"import these lines with --tenant {shlex.quote(options.team)}", file=sys.stderr)


if __name__ == "__main__":
    main()
