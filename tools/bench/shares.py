#!/usr/bin/env python3
"""Whose code a node's CPU goes to, in the workloads of side_by_side.py.

    tools/bench/shares.py
    tools/bench/shares.py --only room --runs 5

The node runs on the first core, the generator on the second, and perf (Debian: linux-perf) samples
the node while the load is steady. The figures are microseconds for one message, delivery or login:
the node's CPU as the generator measured it, divided as the samples are. Each row is the run with
the median sum. It needs the right to sample the kernel.
"""
import argparse
import collections
import os
import re
import subprocess
import sys
import tempfile
from typing import NamedTuple

from peer_runs import Words, core_for, end_servers_on_sigterm, run_load, wait_for_quiet
from peer_servers import ALL
from sheets import Row
from side_by_side import FULL


class Workload(NamedTuple):
    server: str
    words: Words
    steady_after: float  # Seconds.


def like(name: str, *changes: str | float) -> Words:
    words = [*FULL[name], *changes]
    options = dict(zip(words[::2], words[1::2]))
    return ["--workload", name, *(x for option in options.items() for x in option)]


WORKLOADS = {
    "room": Workload("parley", like("W3", "--settle", 4, "--warm", 2, "--seconds", 5), 5),
    "room-tls": Workload("parley-tls", like("W3", "--settle", 4, "--warm", 2, "--seconds", 5), 5),
    "large-room": Workload("parley", like("W3", "--users", 10000, "--settle", 8, "--warm", 4), 14),
    "direct": Workload("parley", like("W1", "--warm", 2, "--seconds", 5), 3),
    "paced": Workload("parley", like("W2", "--warm", 2, "--seconds", 5, "--rate", 5000), 3),
    "stored": Workload("parley", like("W4", "--each", 400), 1),
    "login-tls": Workload("parley-tls", like("W5", "--settle", 1), 2),
}
SAMPLED_SECONDS = 3

# The first pattern that matches "THREAD LIBRARY FUNCTION".
OWNERS = {
    "kernel, I/O thread": r"caf\.multiplexer \[kernel",
    "kernel, disk threads": r"\S+ \[kernel",
    "RocksDB": r"rocksdb:|caf\.actor lib(c\.|lz4|isal)|\S+ \S+ .*rocksdb::",
    "OpenSSL": r"\S+ lib(ssl|crypto)",
    "CAF": r"\S+ (libcaf|\S+ (caf::(?!trivial_match_case)|_ZN3caf))",
    "Cap'n Proto": r"\S+ lib(capnp|kj)",
    "other libraries": r"\S+ (lib|\[vdso)",
    "Parley": r"",
}


def shares_in(profile: str) -> collections.Counter[str]:
    """Hundredths of a percent of the samples, for each owner."""
    report = subprocess.run(["perf", "report", "-i", profile, "--stdio", "--quiet", "--sort",
                             "comm,dso,sym"], capture_output=True, text=True, check=True).stdout
    result: collections.Counter[str] = collections.Counter()
    for percent, thread, library, function in re.findall(
            r"^ *([\d.]+)% +(\S+) +(\S+) +\[.\] (.*)$", report, re.MULTILINE):
        place = f"{thread} {library} {function}"
        owner = next(name for name, pattern in OWNERS.items() if re.match(pattern, place))
        result[owner] += round(float(percent) * 100)
    return result


def run_under_perf(workload: Workload, scratch: str, perf_words: list[str]) -> Row:
    """One run on a fresh server, which perf watches while the load is steady."""
    wait_for_quiet(15)
    server = ALL[workload.server](scratch, core_for("server"))
    try:
        server.start()
        with subprocess.Popen(
                ["perf", *perf_words, "-p", str(server.process.pid), "-D",
                 str(int(workload.steady_after * 1000)), "--", "sleep",
                 str(workload.steady_after + SAMPLED_SECONDS)],
                stderr=subprocess.PIPE, text=True) as perf:
            row = run_load(server, workload.words, core_for("generator"))
            _, complaint = perf.communicate()
    finally:
        server.end()
    if row["error"] or perf.returncode != 0:
        sys.exit(row["error"] or complaint)
    return row


def measure(workload: Workload, scratch: str) -> list[float]:
    """Microseconds of each owner."""
    profile = os.path.join(scratch, "perf.data")
    row = run_under_perf(workload, scratch, ["record", "--quiet", "-F", "1999", "-o", profile])
    shares = shares_in(profile)
    cpu = row.get("store", row)["server_cpu_us"]
    return [cpu * shares[owner] / shares.total() for owner in OWNERS]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--only", choices=WORKLOADS, action="append")
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--scratch", default="/var/tmp", metavar="DIR", help="on a real disk")
    args = parser.parse_args()
    end_servers_on_sigterm()
    print("| us each | " + " | ".join(OWNERS) + " | sum |\n" + "|---" * (len(OWNERS) + 2) + "|")
    with tempfile.TemporaryDirectory(prefix="parley-shares-", dir=args.scratch) as scratch:
        for name in args.only or WORKLOADS:
            runs = sorted((measure(WORKLOADS[name], scratch) for _ in range(args.runs)), key=sum)
            median = runs[len(runs) // 2]
            print(f"| {name} | " + " | ".join(f"{x:.3g}" for x in [*median, sum(median)]) + " |",
                  flush=True)


if __name__ == "__main__":
    main()
