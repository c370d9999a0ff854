#!/usr/bin/env python3
"""What the watchers of a live event cost.

    tools/bench/audience.py --against OTHER/bin
    tools/bench/audience.py cpu --watchers 1000
    tools/bench/audience.py rows traffic

cpu      The node's CPU time for each delivery to a watcher, and to a member of a live room of
         the same size. Then the latency of direct messages beside that load. The node has the
         first core, and its clients the second. --against runs the live room on another build.
rows     What the journal appends while watchers come and go.
traffic  The bytes between three nodes for each message, with --watchers and with 10.

Fails if a run has a fault. A run of cpu with a gap or a drop, which a busy machine can cause, is
reported and repeated.
"""
import argparse
import asyncio
import contextlib
import http.client
import json
import os
import pathlib
import re
import signal
import statistics
import subprocess
import sys
import tempfile
import time
import urllib.request
from collections.abc import Callable, Iterator
from typing import Any, NamedTuple

import packages
from nodes import Node, found, wait_for
from programs import built
from reserved_ports import free_port

packages.restart_with_python_packages()
packages.install(["iproute2"])

from app_loads import App, add_users, logged_in  # noqa: E402
from websockets.legacy.client import connect  # noqa: E402
from websockets.typing import Subprotocol  # noqa: E402

NODE_CORE, CLIENTS_CORE = min(os.sched_getaffinity(0)), max(os.sched_getaffinity(0))
MANY_CONNECTIONS = ("--connections-per-address", "100000")
WRITERS = 4
ATTEMPTS = 3
FEW_WATCHERS = 10
VISITORS = 200  # Watchers who come and go.
WARM_UP = 8  # Seconds of load in which the node finishes the work of the logins.
QUIET = 7  # Seconds in which a node writes what it has put off, and renews its watchers' leases.

Fields = dict[str, Any]


class Missed(Exception):
    """A run had gaps or drops, so it does not count."""


class Swarm:
    """A swarm on the clients' core. Its load lasts until `finish`."""

    def __init__(self, nodes: list[Node], *options: object) -> None:
        self.process = subprocess.Popen(
            ["taskset", "-c", str(CLIENTS_CORE), built("parley-swarm"), "--connect",
             ",".join(x.clients for x in nodes), "--service-token",
             os.path.join(nodes[0].data, "service.token"), "--json", "-", "--seconds", "3600",
             *map(str, options)],
            stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)

    def close(self) -> None:
        self.process.kill()
        self.process.wait()

    def wait_for_second(self, second: int) -> int:
        """Returns the second of the load at which the swarm has closed a slice of its series."""
        assert self.process.stderr
        line = ""
        for line in self.process.stderr:
            if (at := re.match(r"(\d+) s load", line)) and int(at[1]) >= second:
                return int(at[1])
        sys.exit(f"the swarm has ended: {line}")

    def finish(self) -> Fields:
        self.process.send_signal(signal.SIGUSR1)
        result: Fields = json.loads(self.process.communicate()[0])
        if not result["passed"]:
            sys.exit(f"{result['scenario']}: faults {result['examples']}, {result['errors']}")
        if missed := result.get("dropped", 0) + result.get("watchers", {}).get("gaps", 0):
            raise Missed(f"{result['scenario']}: {missed} gaps or drops")
        return result


class Window(NamedTuple):
    """How much a meter has risen between two seconds of a swarm's load."""

    begin: int
    end: int
    rise: float

    def per(self, what: str, result: Fields) -> float:
        return self.rise / sum(int(x[what]) for x in result["series"]
                               if self.begin < round(x["to"]) <= self.end)


def measure(load: Swarm, meter: Callable[[], float], seconds: int) -> Window:
    begin, before = load.wait_for_second(WARM_UP), meter()
    return Window(begin, load.wait_for_second(begin + seconds), meter() - before)


@contextlib.contextmanager
def new_nodes(count: int, programs: str | None = None) -> Iterator[list[Node]]:
    with tempfile.TemporaryDirectory(prefix="parley-audience-") as directory:
        nodes = [Node(directory, x + 1, programs, NODE_CORE) for x in range(count)]
        try:
            yield nodes
        finally:
            for node in nodes:
                node.kill()


def add_key(node: Node) -> str:
    made = wait_for(lambda: node.ctl("--json", "key", "add", "shop", "bench", "--scope",
                                     "configure", "rooms", "read").stdout, "an API key")
    return str(json.loads(made)["key"])


def watchers(nodes: list[Node], count: int, rate: int) -> Swarm:
    """The fixed tag gives the room and its members the same shards in each run."""
    key = pathlib.Path(nodes[0].directory, "api.key")
    key.write_text(add_key(nodes[0]))
    return Swarm(nodes, "--scenario", "watchers", "--api-key", key, "--tag", "audience", "--users",
                 count + WRITERS, "--room-size", WRITERS, "--publishers", WRITERS, "--rate", rate)


# -- CPU and latency ----------------------------------------------------------------------------


class Cost(NamedTuple):
    microseconds: float  # Of the node's CPU for each delivery.
    core: float  # The share of its core that the node takes.
    p99_ms: float
    direct_p99_ms: float
    machine_load: float


def cost_of(kind: str, args: argparse.Namespace) -> Cost:
    with new_nodes(1, args.against if kind == "live" else None) as nodes:
        nodes[0].start(*MANY_CONNECTIONS)
        load = watchers(nodes, args.watchers, args.rate) if kind == "watchers" else Swarm(
            nodes, "--scenario", "live", "--users", args.watchers, "--publishers", WRITERS,
            "--rate", args.rate)
        with contextlib.closing(load):
            cpu = measure(load, nodes[0].cpu_microseconds, args.seconds)
            with contextlib.closing(Swarm(nodes, "--users", 20, "--rate", 50)) as beside:
                beside.wait_for_second(args.seconds)
                direct = beside.finish()
            result = load.finish()
    return Cost(cpu.per("delivered", result), cpu.rise / 1e6 / (cpu.end - cpu.begin),
                result["latency_us"]["p99"] / 1000, direct["latency_us"]["p99"] / 1000,
                os.getloadavg()[0])


def cost_without_misses(kind: str, args: argparse.Namespace) -> Cost:
    for _ in range(ATTEMPTS):
        try:
            return cost_of(kind, args)
        except Missed as missed:
            print(missed, file=sys.stderr, flush=True)
    sys.exit("each attempt had gaps or drops")


def compare_cpu(args: argparse.Namespace) -> None:
    print("| audience | CPU µs per delivery | of a core | p99 ms | direct messages' p99 ms "
          "| the machine's load |\n|---|---|---|---|---|---|")
    ratios = []
    for _ in range(args.runs):
        costs = {}
        for kind in "watchers", "live":
            x = costs[kind] = cost_without_misses(kind, args)
            print(f"| {kind} | {x.microseconds:.2f} | {x.core:.0%} | {x.p99_ms:.0f} "
                  f"| {x.direct_p99_ms:.1f} | {x.machine_load:.1f} |", flush=True)
        ratios.append(costs["watchers"].microseconds / costs["live"].microseconds)
    print(f"CPU per delivery, watchers against the live room: {statistics.median(ratios):.2f} "
          f"({min(ratios):.2f} to {max(ratios):.2f})")


# -- rows ---------------------------------------------------------------------------------------


def add_room(node: Node) -> tuple[str, Fields]:
    """Returns a watchable room, and a viewer's login."""
    def ask(method: str, path: str, body: Fields) -> Any:
        with contextlib.closing(http.client.HTTPConnection(node.clients)) as connection:
            connection.request(method, f"/v1/{path}", json.dumps(body), {
                "Authorization": f"Bearer {key}", "Content-Type": "application/json"})
            said = connection.getresponse()
            if said.status >= 300:
                sys.exit(f"{method} {path}: {said.read().decode()}")
            return json.loads(said.read() or "{}")
    key = add_key(node)
    ask("PUT", "room-types/stream", {"roles": [{"name": "fan", "can": []}], "watcher_role": "fan"})
    room = ask("PUT", "rooms/key:launch",
               {"title": "Launch", "type": "stream", "access": "open", "members": []})["room"]
    viewer = ask("POST", "viewer-tokens", {"rooms": [room]})
    return room, {"name": viewer["name"], "token": viewer["token"]}


async def count_appends(node: Node, monitoring: str) -> None:
    async def settled() -> int:
        await asyncio.sleep(QUIET)
        with urllib.request.urlopen(f"http://{monitoring}/metrics") as answer:
            metrics = answer.read().decode()
        return int(re.findall(r"^parley_journal_appends_total (\d+)", metrics, re.MULTILINE)[0])

    async def report(what: str) -> None:
        counts.append(await settled())
        print(f"| {VISITORS} {what} | {counts[-1] - counts[-2]} |", flush=True)

    async def view() -> App:
        app = await connect(f"ws://{node.clients}/v1/stream", create_protocol=App,
                            subprotocols=[Subprotocol("parley.json.1")])
        assert isinstance(app, App)
        await app.ask("quiet_login", viewer, "session")
        await app.ask("watch", {"conversation": room}, "watching")
        return app

    room, viewer = add_room(node)
    counts = [await settled()]
    async with logged_in(node, add_users(node, VISITORS)) as users:
        await report("users are created and log in, for comparison")
        for user in users:
            await user.ask("watch", {"conversation": room}, "watching")
        await report("users who are online begin to watch")
        for user in users:
            await user.ask("unwatch", {"conversation": room}, "done")
        await report("users stop watching")
        viewers = [await view() for _ in range(VISITORS)]
        await report("anonymous viewers connect and watch")
        await asyncio.gather(*(x.close() for x in viewers))
        await report("anonymous viewers disconnect")


def count_rows(_: argparse.Namespace) -> None:
    print("| | the journal's appends |\n|---|---|")
    with new_nodes(1) as nodes:
        monitoring = f"127.0.0.1:{free_port()}"
        nodes[0].start("--http-listen", monitoring, *MANY_CONNECTIONS)
        asyncio.run(count_appends(nodes[0], monitoring))


# -- traffic between nodes ----------------------------------------------------------------------


def bytes_between(nodes: list[Node]) -> float:
    """Both directions of the connections that the nodes have accepted from each other."""
    ports = " or ".join(f"sport = :{x.peers.split(':')[1]}" for x in nodes)
    sockets = subprocess.run(["ss", "-tinH", "state", "established", ports], check=True,
                             stdout=subprocess.PIPE, text=True).stdout
    return sum(map(int, re.findall(r"bytes_(?:acked|received):(\d+)", sockets)))


def traffic_of(count: int, args: argparse.Namespace) -> tuple[float, float]:
    """Returns the bytes for each message: all, and those beyond the traffic of idle nodes."""
    with new_nodes(3) as nodes:
        found(nodes, *MANY_CONNECTIONS)
        for node in nodes:
            wait_for(node.is_led_as_wanted, "the leaders")
        time.sleep(QUIET)
        before = bytes_between(nodes)
        time.sleep(QUIET)
        idle = (bytes_between(nodes) - before) / QUIET
        with contextlib.closing(watchers(nodes, count, args.rate)) as load:
            sent = measure(load, lambda: bytes_between(nodes), args.seconds)
            result = load.finish()
    beyond = sent._replace(rise=sent.rise - idle * (sent.end - sent.begin))
    return sent.per("acked", result), beyond.per("acked", result)


def compare_traffic(args: argparse.Namespace) -> None:
    print("| watchers | bytes per message | without those of idle nodes |\n|---|---|---|")
    seen = []
    for count in FEW_WATCHERS, args.watchers:
        seen.append(traffic_of(count, args))
        print(f"| {count} | {seen[-1][0]:.0f} | {seen[-1][1]:.0f} |", flush=True)
    print(f"| ratio | {seen[1][0] / seen[0][0]:.2f} | {seen[1][1] / seen[0][1]:.2f} |")


def main() -> None:
    parts = {"cpu": compare_cpu, "rows": count_rows, "traffic": compare_traffic}
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("parts", nargs="*", metavar="PART", help="by default all")
    parser.add_argument("--against", metavar="DIR", help="the programs that run the live room")
    parser.add_argument("--watchers", type=int, default=10000)
    parser.add_argument("--rate", type=int, default=15, help="messages a second")
    parser.add_argument("--seconds", type=int, default=12, help="of each measurement")
    parser.add_argument("--runs", type=int, default=3, help="of cpu")
    args = parser.parse_args()
    if unknown := set(args.parts) - set(parts):
        parser.error(f"there is no part called {unknown.pop()}")
    for name in args.parts or parts:
        parts[name](args)


if __name__ == "__main__":
    main()
