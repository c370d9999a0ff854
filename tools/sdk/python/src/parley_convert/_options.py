"""The command line."""

import argparse
import re
from collections.abc import Sequence
from pathlib import Path

from ._hosts import Origin, named_origin

_UNITS = {"": 1, "K": 1 << 10, "M": 1 << 20, "G": 1 << 30, "T": 1 << 40}
_DAY = 86_400


def _size(text: str) -> int:
    if not (found := re.fullmatch(r"([1-9]\d*)(?:([KMGT])(?:iB)?)?", text)):
        raise argparse.ArgumentTypeError(f"must be a size such as 500000, 20M or 1G, not {text!r}")
    return int(found[1]) * _UNITS[found[2] or ""]


def _seconds(text: str) -> int:
    if not text.isdecimal() or not 0 < int(text) <= _DAY:
        raise argparse.ArgumentTypeError(f"must be 1 to {_DAY} seconds, not {text!r}")
    return int(text)


def _origin(text: str) -> Origin:
    if not (origin := named_origin(text)):
        raise argparse.ArgumentTypeError(
            f"must be HOST, HOST:PORT or http://HOST:PORT, without path or wildcard, not {text!r}")
    return origin


def _add_downloads(service: argparse.ArgumentParser) -> None:
    group = service.add_argument_group("downloads")
    group.add_argument("--files", type=Path, metavar="DIR",
                       help="download the files of messages to this folder, for `parleyctl import "
                            "--files`; a second run downloads only the missing ones")
    group.add_argument("--download-from", type=_origin, action="append", default=[], metavar="HOST",
                       help="allow downloads and redirects to this host, over HTTPS unless it "
                            "begins with http://; may be repeated")
    group.add_argument("--download-headers", type=Path, metavar="FILE",
                       help="a file of lines 'HOST Name: value', for hosts that need a token")
    group.add_argument("--max-file-size", type=_size, default="1G", metavar="SIZE",
                       help="the limit for one file (default: %(default)s)")
    group.add_argument("--max-total-size", type=_size, default="100G", metavar="SIZE",
                       help="the limit for all downloads of this run (default: %(default)s)")
    group.add_argument("--download-timeout", type=_seconds, default=600, metavar="SECONDS",
                       help="the time limit for one file (default: %(default)s)")


def _parser(about: str | None) -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(prog="parley-convert", description=about)
    parser.set_defaults(team="", settings=None, files=None, download_from=[], download_headers=None)
    services = parser.add_subparsers(dest="service", required=True)
    slack = services.add_parser("slack", help="the export of a workspace or an Enterprise Grid",
                                description=about)
    slack.add_argument("export", type=Path,
                       help="the zip file, or the folder with users.json or org_users.json")
    slack.add_argument("--open", action="append", default=[], metavar="WORKSPACE",
                       help="let all users of an Enterprise Grid join the public channels in "
                            "teams/WORKSPACE; may be repeated")
    stream = services.add_parser("stream", help="exports of channels", description=about)
    sendbird = services.add_parser("sendbird", help="exports of users, channels and messages",
                                   description=about)
    for service in (stream, sendbird):
        service.add_argument("exports", type=Path, nargs="+", metavar="EXPORT",
                             help="a JSON, gzip or zip file, or a folder of such files")
        service.add_argument("--history", required=True, choices=["shared", "joined"],
                             help="shared if your app showed new members the earlier messages, "
                                  "else joined; an export does not tell")
        service.add_argument("--data", action="append", default=[], metavar="FIELD",
                             help="keep this custom field as data, which users can read; "
                                  "may be repeated")
        service.add_argument("--settings", type=Path, metavar="FILE",
                             help="write what members have muted, pinned or archived to this "
                                  "file, for apply-settings")
    stream.add_argument("--team", default="", help="convert this team, for one tenant")
    stream.add_argument("--open", action="append", default=[], metavar="TYPE",
                        help="let all users join the channels of this type; may be repeated")
    stream.add_argument("--emoji", action="store_true",
                        help="turn the reactions like, love, haha, wow and sad into emoji")
    for service in (slack, stream, sendbird):
        _add_downloads(service)
    apply = services.add_parser(
        "apply-settings", help="apply the file of --settings, after the import",
        description="Applies members' settings. PARLEY_API_KEY has a key with the scope `act`.")
    apply.add_argument("file", type=Path, metavar="FILE", help="the file that --settings wrote")
    apply.add_argument("--url", default="http://127.0.0.1:7710",
                       help="the address of a node (default: %(default)s)")
    apply.add_argument("--tenant", default="", help="the tenant of the import")
    return parser


def parse_options(arguments: Sequence[str] | None, about: str | None) -> argparse.Namespace:
    parser = _parser(about)
    options = parser.parse_args(arguments)
    if options.files and not options.download_from:
        parser.error("--files needs --download-from; a run without --files lists the hosts")
    if not options.files and (options.download_from or options.download_headers):
        parser.error("--download-from and --download-headers need --files")
    return options
