#!/usr/bin/env python3
"""Follows the quickstart with the files of a release in the place of the clone.

    tests/web/quickstart.py docs/build/quickstart.md build-release node

It saves the page's files in a temporary folder and runs its commands. Like a reader, it copies the
key that the node prints. It needs no checkout. With --engine the node is the release's image.
quickstart_test uses follow() on the page as it is printed.
"""
import argparse
import contextlib
import json
import os
import re
import shlex
import signal
import socket
import subprocess
import sys
import tempfile
import time
import urllib.request
from collections.abc import Callable, Iterator
from pathlib import Path

SECTIONS = {"node": "With npm", "python": "With pip"}
STEP = re.compile(r"(?ms)`(\S+)`:\n\n```\w+\n(.*?)```|^    \$ ([^\n]*)")
KEY = r"parley_sk_shop~[\w.-]+"
PORTS = (7710, 7711, 7712, 3000)
PORT_SECONDS = 120
TOTAL_SECONDS = 900


def find(pattern: str, text: str) -> str:
    if not (found := re.search(pattern, text)):
        sys.exit(f"quickstart: nothing matches {pattern} in:\n{text[:2000]}")
    return found[found.lastindex or 0]


def await_free_ports() -> None:
    deadline = time.monotonic() + PORT_SECONDS
    for port in PORTS:
        while True:
            with contextlib.suppress(OSError), socket.create_server(("127.0.0.1", port)):
                break
            if time.monotonic() > deadline:
                sys.exit(f"quickstart: another program has port {port}")
            time.sleep(0.5)


@contextlib.contextmanager
def terminal(command: str, awaited: str) -> Iterator[str]:
    """Leaves a command running, and yields the awaited part of its output."""
    with subprocess.Popen(["bash", "-c", command], stdout=subprocess.PIPE, text=True,
                          start_new_session=True) as process:
        try:
            output = ""
            for line in process.stdout or []:
                output += line
                if re.search(awaited, line):
                    break
            yield find(awaited, output)
        finally:
            os.killpg(process.pid, signal.SIGTERM)
            process.communicate()


def run(command: str) -> str:
    done = subprocess.run(["bash", "-c", command], stdout=subprocess.PIPE, text=True)
    if done.returncode:
        sys.exit(f"{done.stdout}quickstart: the command ended with status {done.returncode}")
    return done.stdout


def visit(site: str) -> None:
    """Makes a browser's requests: for the page, the element, a token and the room's messages."""
    def fetch(url: str, body: bytes | None = None, **headers: str) -> str:
        request = urllib.request.Request(url, body, {"Origin": site, **headers})
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request) as answer:
            if not url.startswith(site):
                find(r"(?i)access-control-allow-origin", str(answer.headers))
            return str(answer.read().decode())

    page = fetch(site)
    script, room = find('src="(.*?)"', page), find('conversation="(.*?)"', page)
    fetch(script)
    login = json.loads(fetch(site + find('token-url="(.*?)"', page), b""))
    find("Any questions", fetch(f"{script.rpartition('/')[0]}/v1/conversations/{room}/messages",
                                Authorization=f"Bearer {login['name']}~{login['token']}"))


def with_release(text: str, release: Path, way: str, engine: str | None) -> str:
    """Replaces the clone by the packages of a release, and with `engine` by its image."""
    source, library, server, node = {
        "node": ("..", "parley-chat-*.tgz", "parley-server-*.tgz", "node_modules/.bin/parleyd"),
        "python": ("../tools/sdk/python", "parley_chat-*.whl", "parley_server-*.whl",
                   ".venv/bin/parleyd")}[way]
    files = [f"{shlex.quote(str(release))}/{x}" for x in (library, server)]
    if engine:
        files.pop()
        node = (f'{engine} run --rm -p 127.0.0.1:7710:7710 --user 0 -v "$PWD:/setup:ro" -w /setup'
                " parley:0.7.0 --listen 0.0.0.0:7710")
    return text.replace(f"install {source}", f"install {' '.join(files)}").replace("../run", node)


def steps_of(page: Path, way: str) -> str:
    others = tuple(title for name, title in SECTIONS.items() if name != way)
    return "\n".join(x for x in page.read_text().split("\n## ") if not x.startswith(others))


def follow(text: str, terminals: contextlib.ExitStack,
           free_the_ports: Callable[[], None] = await_free_ports) -> None:
    key = site = output = ""
    for name, content, printed in STEP.findall(text):
        if name:
            Path(name).write_text(content)
            continue
        print(f"$ {printed}", flush=True)
        command = re.sub(KEY, key, printed)
        if " --dev " in command:
            free_the_ports()
            key = terminals.enter_context(terminal(command, KEY))
        elif re.search(KEY, command):
            site = terminals.enter_context(terminal(command, r"Open (\S+)"))
        else:
            output = run(command)
    find(r"\bpass 1\b|\b1 passed", output)
    visit(site)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("page", type=Path)
    parser.add_argument("release", type=Path)
    parser.add_argument("way", choices=SECTIONS)
    parser.add_argument("--engine", choices=("docker", "podman"))
    given = parser.parse_args()
    text = with_release(steps_of(given.page, given.way), given.release.resolve(), given.way,
                        given.engine)
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("quickstart: terminated"))
    signal.signal(signal.SIGALRM, lambda *_: sys.exit("quickstart: the last command hangs"))
    signal.alarm(TOTAL_SECONDS)
    with (tempfile.TemporaryDirectory(prefix="quickstart-") as folder, contextlib.chdir(folder),
          contextlib.ExitStack() as terminals):
        follow(text, terminals)
    print(f"quickstart: the page has its chat and the test passes, in {given.way}")


if __name__ == "__main__":
    main()
