"""Serves one user's chats to an agent, by the Model Context Protocol on standard input and output.

The user's NAME~TOKEN comes from the variable PARLEY_USER_TOKEN, or from --token-file.
"""

import argparse
import os
from pathlib import Path


def main() -> None:
    parser = argparse.ArgumentParser(prog="parley-mcp", description=__doc__)
    parser.add_argument("url", help="the address of a node, such as https://chat.example.org")
    parser.add_argument("--token-file", type=Path, metavar="FILE",
                        help="is read for each call, so a new token needs no restart")
    parser.add_argument("--read-only", action="store_true", help="offer no tool that writes")
    options = parser.parse_args()
    token = options.token_file or os.environ.get("PARLEY_USER_TOKEN")
    if not token:
        parser.error("set PARLEY_USER_TOKEN to a user's NAME~TOKEN, or give --token-file")
    try:
        from .mcp import create_server
    except ImportError as error:
        parser.exit(1, f"parley-mcp: install the package with its extra [mcp]: {error}\n")
    try:
        server = create_server(options.url, token, read_only=options.read_only)
    except (OSError, ValueError) as error:
        parser.error(str(error))
    server.run()


if __name__ == "__main__":
    main()
