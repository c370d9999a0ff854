"""The workloads of apps.py whose clients are the JavaScript SDK itself.

Each build gets its own SDK: this checkout's, or that of the commit in the other build's version.
"""
import contextlib
import json
import os
import pathlib
import shutil
import subprocess
import sys
from collections.abc import Callable, Iterator

from app_loads import (PAGE_ROWS, Figures, Size, add_users, settled_microseconds_of, turn_all_on,
                       write_to_each)
from nodes import Node
from paired import Side
from programs import ROOT
from push import for_each

APP = pathlib.Path("tests/clients/bench")
TURNS = 2  # Messages of a pair for each second of the size.
ROOM_WRITERS = 4  # As in sdk_load.ts.
NAMES_PER_REQUEST = 250

# Runs a command of sdk_load.ts. Returns the node's microseconds and the bytes on the wire.
Command = Callable[[str], tuple[float, int]]


def bundle(side: Side) -> str:
    root = ROOT
    if side.build.programs:
        root = side.directory
        parleyd = f"{side.build.programs}/parleyd"
        version = subprocess.check_output([parleyd, "--version"], text=True)
        commit = version.strip().partition("+")[2].partition("-")[0]
        sources = subprocess.check_output(["git", "-C", ROOT, "archive", commit, "web/client/src"])
        subprocess.run(["tar", "-xC", root], input=sources, check=True)
        shutil.copytree(ROOT / APP, root / APP)
    if not os.path.isdir(f"{ROOT}/web/node_modules/ws"):
        sys.exit("the package ws is missing: run web/test/install.sh")
    program = f"{side.directory}/sdk_load.cjs"
    subprocess.run(["esbuild", root / APP / "sdk_load.ts", "--bundle", "--platform=node",
                    "--log-level=error", f"--outfile={program}"], check=True,
                   env={**os.environ, "NODE_PATH": f"{ROOT}/web/node_modules"})
    return program


@contextlib.contextmanager
def apps_of(side: Side, node: Node, tokens: dict[str, str], tls: bool = False) -> Iterator[Command]:
    def tell(command: str) -> int:
        print(command, file=apps.stdin, flush=True)
        answer = next(iter(apps.stdout or ()), "")
        return int(answer or sys.exit(f"the apps have failed: {command}"))

    def run(command: str) -> tuple[float, int]:
        before = settled_microseconds_of(side), tell("wait")
        tell(command)
        return settled_microseconds_of(side) - before[0], tell("wait") - before[1]
    path = pathlib.Path(node.directory, "tokens")
    path.write_text("".join(f"{name} {token}\n" for name, token in tokens.items()))
    place = [f"https://{node.clients}", path, f"{node.data}/tls.cert"] if tls else [
        f"http://{node.clients}", path]
    with subprocess.Popen(["node", bundle(side), *map(str, place)], text=True,
                          stdin=subprocess.PIPE, stdout=subprocess.PIPE) as apps:
        yield run


def figures_of(cost: tuple[float, int], count: int) -> Figures:
    return {"µs": cost[0] / count, "bytes": cost[1] / count}


def talk(side: Side, size: Size, node: Node, tokens: dict[str, str], tls: bool = False) -> Figures:
    with apps_of(side, node, tokens, tls) as run:
        run("open-chats")
        run("turns 2")
        count = TURNS * size.seconds
        return figures_of(run(f"turns {count}"), count * len(tokens) // 2)


def turns(side: Side, size: Size) -> Figures:
    node = side.add_node()
    node.start()
    return talk(side, size, node, add_users(node, size.members))


def turns_with_everything(side: Side, size: Size) -> Figures:
    node = side.add_node()
    with turn_all_on(node, size.members) as (tokens, receiver):
        figures = talk(side, size, node, tokens, tls=True)
        if receiver.verdict((2 + TURNS * size.seconds) * size.members // 2)["lost"]:
            sys.exit("the webhook has missed events")
    return figures


def room(side: Side, size: Size) -> Figures:
    """The figures are for one member and one message."""
    node = side.add_node()
    node.start()
    tokens = add_users(node, size.members)
    key = json.loads(node.ctl("--json", "key", "add", "app", "bench", "--scope", "rooms").stdout)
    names, made = list(tokens), []
    for_each(node, [names[:1]], lambda ask, x: made.append(
        ask("POST", "rooms", {"title": "all", "members": x, "managed": True}, key["key"])["room"]))
    batches = [names[x:x + NAMES_PER_REQUEST] for x in range(1, len(names), NAMES_PER_REQUEST)]
    for_each(node, batches, lambda ask, x: ask(
        "POST", f"rooms/{made[0]}/members", {"members": x}, key["key"]))
    with apps_of(side, node, tokens) as run:
        run(f"open-room {made[0]}")
        run(f"write-in-room {made[0]} {ROOM_WRITERS}")
        count = 2 * size.seconds
        return figures_of(run(f"write-in-room {made[0]} {count}"), count * (size.members - 1))


def start_with_cache(side: Side, size: Size) -> Figures:
    node = side.add_node()
    node.start()
    tokens = add_users(node, size.starters)
    write_to_each(node, list(add_users(node, PAGE_ROWS, "p").items()), list(tokens))
    with apps_of(side, node, tokens) as run:
        run("catch-up")
        run(f"start {PAGE_ROWS}")
        return figures_of(run(f"start {PAGE_ROWS}"), size.starters)
