#!/usr/bin/env python3
"""Runs a cluster in three zones with slow wires between them. Zone a is preferred.

    sudo tools/bench/zones.py sends
    sudo tools/bench/zones.py loss --wires lossy --nodes-per-zone 2

sends   Times requests of clients in zone a. From 80 ms on, fails if a send takes two round trips.
loss    Takes zone a away under load, once by killing its nodes and once by silencing its wires.
        Fails if the other zones lack an acknowledged message or file, or if the leaders do not
        return with the zone. The wait is the longest that a send in zone b took.
mixed   Runs the swarm's scenario mixed, which has many files. Fails if the swarm does not drain.
dials   Parts all zones, so that both ends of a link dial at once. Fails if they keep colliding.

Needs the Debian packages iproute2, nftables, vde-switch and vde-wirefilter.
"""
import argparse
import contextlib
import json
import pathlib
import secrets
import shutil
import signal
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from typing import Any, TypeVar

from nodes import Node, swarm, wait_for, write_key
from zone_clients import Client, FileWriter, new_user
from zone_network import ADDRESS, ZONES, Network, Wires

WIRES = {
    "2": Wires((2, 2, 2)),
    "30": Wires((30, 80, 80)),
    "80": Wires((80, 80, 80)),
    "lossy": Wires((30, 80, 80), jitter=5, loss=1),
    "200": Wires((200, 200, 200)),
}
ASLEEP_AFTER = 12  # Seconds until idle rooms and inboxes are passivated.
CONNECTIONS_END_AFTER = 6  # Seconds of silence.
SAMPLES = 5

T = TypeVar("T")
R = TypeVar("R")


def side_by_side(work: Callable[[T], R], items: Iterable[T]) -> list[R]:
    with ThreadPoolExecutor(16) as threads:
        return list(threads.map(work, items))


class Cluster:
    def __init__(self, network: Network, nodes_per_zone: int, replicas: int, follow: bool) -> None:
        self.network = network
        self.zone_of = {Node(network.directory, number): zone
                        for number, zone in enumerate(ZONES * nodes_per_zone, 1)}
        for node, zone in self.zone_of.items():
            if follow:  # A port on loopback serves only the clients in its own zone.
                node.clients = f"{ADDRESS[zone]}:{7700 + node.number}"
            node.peers = f"{ADDRESS[zone]}:{7800 + node.number}"
        founders = ",".join(f"{x.number}={x.peers}/{zone}" for x, zone in self.zone_of.items())
        key = write_key(network.directory)
        for node in self.zone_of:
            node.options = ("--node", str(node.number), "--nodes", founders, "--cluster-key", key,
                            "--replicas", str(replicas), "--allow-plaintext")
            network.cleanup.callback(node.kill)
        for zone in ZONES:
            self.start(zone)
        with network.inside("a"):
            wait_for(lambda: self.nodes("a")[0].ctl("cluster", "prefer", "a").returncode == 0,
                     "the preferred zone")
        self.wait_for_leaders_in("a")

    def nodes(self, zones: str) -> list[Node]:
        return [node for node, zone in self.zone_of.items() if zone in zones]

    def start(self, zone: str) -> None:
        with self.network.inside(zone):
            for node in self.nodes(zone):
                node.start()

    def status(self, zone: str) -> dict[str, Any]:
        with self.network.inside(zone):
            return wait_for(self.nodes(zone)[0].status, "the cluster's status")

    def terms(self) -> int:
        return sum(x["term"] for x in self.status("a")["groups"])

    def wait_for_leaders_in(self, zones: str) -> None:
        def are_there() -> bool:
            time.sleep(0.5)
            return all(x["leader"] in numbers for x in self.status("b")["groups"])
        numbers = [x.number for x in self.nodes(zones)]
        wait_for(are_there, f"all leaders in the zones {zones}")


def result_of(clients: subprocess.Popen[bytes], path: str) -> dict[str, Any]:
    if clients.wait() != 0:
        sys.exit(pathlib.Path(path).with_name("swarm").read_text())
    return json.loads(pathlib.Path(path).read_text())


def median_ms(work: Callable[[T], object], items: Iterable[T]) -> float:
    times = []
    for item in items:
        began = time.monotonic()
        work(item)
        times.append(time.monotonic() - began)
    return 1000 * statistics.median(times)


def run_mixed(cluster: Cluster, _: int) -> list[dict[str, float | str]]:
    with cluster.network.inside("a"):
        load = result_of(*swarm(cluster.nodes("a"), "--scenario", "mixed", "--users", "20",
                                "--room-size", "6", "--rate", "10", "--seconds", "60",
                                "--drain-seconds", "180"))
    return [{"p99 ms": load["latency_us"]["p99"] / 1000}]


def time_sends(cluster: Cluster, rate: int) -> list[dict[str, float | str]]:
    node, terms = cluster.nodes("a")[0], cluster.terms()
    with cluster.network.inside("a"):
        (name, token), *friends = side_by_side(new_user, [node] * (1 + 2 * SAMPLES))
        names, sleepers = [x for x, _ in friends[:SAMPLES]], [x for _, x in friends[SAMPLES:]]
        client = Client(node, token)

        def send(to: str) -> None:
            client.send(to, text="hello")

        def connect_and_send(token: str) -> None:
            Client(node, token).send(name, text="hello")

        side_by_side(connect_and_send, sleepers)
        first = median_ms(send, names)
        load = result_of(*swarm([node], "--users", "32", "--rate", str(rate), "--seconds",
                                str(ASLEEP_AFTER)))["acknowledgement_us"]
        file = client.upload(b"a file")
        once = {"send": load["p50"] / 1000, "HTTP, cold room": median_ms(send, names),
                "HTTP": median_ms(send, names)}
        more = {"HTTP, login, all cold": median_ms(connect_and_send, sleepers),
                "first of a chat": first,
                "with a file": median_ms(lambda x: client.send(x, file=file), names),
                "history": median_ms(
                    lambda x: client.ask("GET", f"conversations/@{x}/messages"), names),
                "upload of 2 MiB": median_ms(client.upload, [secrets.token_bytes(2 << 20)])}
        backup = node.ctl("--json", "backup", "create", "--cluster", f"{node.directory}/backup")
        backup.check_returncode()
        more["a backup's hold"] = json.loads(backup.stdout)["held_us"] / 1000
    measured = cluster.status("a")["nodes"][1]["round_trip_us"] / 1000
    nearest = cluster.network.wires.round_trips[0]
    if nearest >= 80 and max(measured, *once.values()) >= 2 * nearest:  # Below, load counts too.
        sys.exit(f"a send took two round trips of {measured} ms: {once}")
    return [{"round trip": measured, "send, p99": load["p99"] / 1000, **once, **more,
             "elections": cluster.terms() - terms}]


def wait_for_more_files(writers: list[FileWriter], count: int) -> None:
    for writer, wanted in [(x, len(x.seqs) + count) for x in writers]:
        wait_for(lambda: writer.failure or len(writer.seqs) >= wanted, "files to be acknowledged")


def lose_zone(cluster: Cluster, rate: int, how: str) -> dict[str, float | str]:
    network, writers = cluster.network, {}
    with network.inside("b"):
        clients, result = swarm(cluster.nodes("b"), "--users", "128", "--rate", str(rate),
                                "--seconds", "180", "--drain-seconds", "180")
    for zone in "ab":
        with network.inside(zone):
            writers[zone] = side_by_side(FileWriter, (cluster.nodes(zone) * 4)[:4])
            for writer in writers[zone]:
                writer.start()
    everybody = writers["a"] + writers["b"]
    wait_for_more_files(everybody, 6)

    if how == "killed":
        side_by_side(Node.kill, cluster.nodes("a"))
    else:
        network.silence("a")
    cluster.wait_for_leaders_in("bc")
    wait_for_more_files(writers["b"], 3)
    for writer in everybody:
        writer.client.stopped = True
    clients.send_signal(signal.SIGUSR1)
    load = result_of(clients, result)
    with network.inside("c"):
        files = sum(side_by_side(lambda x: x.verify(cluster.nodes("c")[0]), everybody))

    began = time.monotonic()
    with network.inside("b"):
        clients, result = swarm(cluster.nodes("b"), "--users", "128", "--rate", str(rate),
                                "--seconds", "180")
    if how == "killed":
        cluster.start("a")
    else:
        network.heal()
    cluster.wait_for_leaders_in("a")
    back = time.monotonic() - began
    clients.send_signal(signal.SIGUSR1)
    return {"zone a": how, "messages": load["acked"], "files": files,
            "wait, ms": load["acknowledgement_us"]["max"] / 1000, "leaders back, s": back,
            "wait then, ms": result_of(clients, result)["acknowledgement_us"]["max"] / 1000}


def lose_zone_twice(cluster: Cluster, rate: int) -> list[dict[str, float | str]]:
    return [lose_zone(cluster, rate, how) for how in ("killed", "silent")]


def cross_dials(cluster: Cluster, _rate: int) -> list[dict[str, float | str]]:
    log = pathlib.Path(cluster.network.directory, "log1")
    before = log.read_text().count("peer-lost")
    for _ in range(SAMPLES):
        cluster.network.change_routes("delete")
        time.sleep(CONNECTIONS_END_AFTER)
        cluster.network.change_routes("add")
        wait_for(lambda: all(x["linked"] for x in cluster.status("a")["nodes"]), "links")
        time.sleep(3)  # Connections that cross would break meanwhile.
    breaks = log.read_text().count("peer-lost") - before
    if breaks > 3 * SAMPLES * len(cluster.nodes("bc")):
        sys.exit(f"connections broke {breaks} times in {SAMPLES} partitions")
    return [{"partitions": SAMPLES, "broken connections": breaks}]


def print_row(cells: Iterable[float | str]) -> None:
    print("|", " | ".join(x if isinstance(x, str) else f"{x:,.0f}" for x in cells), "|", flush=True)


def main() -> None:
    runs = {"sends": time_sends, "loss": lose_zone_twice, "dials": cross_dials,
            "mixed": run_mixed}
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("run", choices=runs)
    parser.add_argument("--wires", nargs="+", choices=WIRES, default=["2", "30", "80", "lossy"])
    parser.add_argument("--nodes-per-zone", type=int, choices=(1, 2, 3), default=1)
    parser.add_argument("--replicas", type=int, choices=(3, 5), default=3)
    parser.add_argument("--rate", type=int, default=200, help="messages a second")
    parser.add_argument("--follow", action="store_true",
                        help="the clients in zone b connect to the leaders, in zone a")
    args = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("terminated"))
    for name in args.wires:
        directory = tempfile.mkdtemp(prefix="parley-zones-")
        print(f"{WIRES[name]}: the logs stay in {directory} if it fails", file=sys.stderr)
        with contextlib.ExitStack() as cleanup:
            cluster = Cluster(Network(WIRES[name], directory, cleanup), args.nodes_per_zone,
                              args.replicas, args.follow)
            rows = runs[args.run](cluster, args.rate)
        shutil.rmtree(directory)
        if name == args.wires[0]:
            print_row(["wires", *rows[0]])
            print_row(["---"] * (1 + len(rows[0])))
        for row in rows:
            print_row([str(WIRES[name]), *row.values()])


if __name__ == "__main__":
    main()
