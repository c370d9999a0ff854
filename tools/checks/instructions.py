#!/usr/bin/env python3
"""Counts the instructions and other costs of the hot path, and fails when one of them grows.

    tools/checks/instructions.py                     all workloads against the budgets
    tools/checks/instructions.py --only direct-16    one; may be repeated
    tools/checks/instructions.py --record            the budgets are what it costs now
    tools/checks/instructions.py --keep FILE         notes what each function costs ...
    tools/checks/instructions.py --against FILE      ... and shows what changed since
    tools/checks/instructions.py --growth sample     the growth test; `long` is all of it

The growth test multiplies one thing at a time by ten, such as a user's unread chats.
A request or event that neither returns nor delivers to it may cost twice as much.

Counts of one machine and one set of libraries agree within some thousandths; wall
time and what else runs do not matter. Waiting and the kernel are not in them.
"""
import argparse
import concurrent.futures
import json
import os
import pathlib
import platform
import subprocess
import sys
import tempfile

import callgrind
import growth_probes

ROOT = pathlib.Path(__file__).resolve().parents[2]
SYSTEM = platform.freedesktop_os_release()  # Compilers and libraries differ.
BUDGETS = ROOT / f"tools/checks/budgets/{SYSTEM['ID']}-{SYSTEM.get('VERSION_ID', 'next')}.txt"
TOLERANCE = 0.03
GROWTH = 2  # What ten times as many things may multiply a cost by.
SHOWN = 15  # Functions.

# The costs besides instructions are the calls of these functions, in the order of the budgets.
CALLS = {
    "messages": {"caf::scheduled_actor::reactivate"},
    "allocations": {"operator new", "operator new[]", "malloc"},
    "rows": {"parley::tail::allocate"},
    "syncs": {"parley::log_writer::append"},
}
ROUNDING = 0.001  # Of these in the budgets.

Program = str | pathlib.Path
# The figures of a message, instructions first, and its instructions in each function.
Cost = tuple[list[float], dict[str, float]]


def budget_lines() -> list[str]:
    return BUDGETS.read_text(encoding="utf-8").splitlines() if BUDGETS.exists() else []


def read_budgets() -> dict[str, list[float]]:
    lines = [x.split("#")[0].split() for x in budget_lines()]
    return {x[0]: [*map(float, x[1:])] for x in lines if x}


def write_budgets(costs: dict[str, list[float]]) -> None:
    words = [x for x in budget_lines() if x.startswith("#")]
    lines = [" ".join([name, f"{instructions:.0f}", *(f"{x:.3f}" for x in calls)])
             for name, (instructions, *calls) in (read_budgets() | costs).items()]
    BUDGETS.write_text("\n".join(words + lines) + "\n", encoding="utf-8")


def measure(program: Program, workload: str, out: str) -> Cost:
    """Each one's cost, and the profile."""
    done = callgrind.run(program, workload, out)
    profile = callgrind.Profile(out)
    calls = [sum(count for (caller, callee), count in profile.times.items()
                 if callee in functions and caller not in functions)
             for functions in CALLS.values()]
    return ([x / done for x in (profile.total(), *calls)],
            {x: cost / done for x, cost in profile.own.items()})


def measure_all(program: Program, workloads: list[str]) -> dict[str, Cost]:
    with (tempfile.TemporaryDirectory(prefix="parley-instructions-") as directory,
          concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as several):
        jobs = {x: several.submit(measure, program, x, os.path.join(directory, x))
                for x in workloads}
        return {x: job.result() for x, job in jobs.items()}


def show_dearest(own: dict[str, float]) -> None:
    for function, cost in sorted(own.items(), key=lambda x: -x[1])[:SHOWN]:
        print(f"    {cost:10,.0f}  {function}")


def show_growth(own: dict[str, float], before: dict[str, float]) -> None:
    grown = {x: own.get(x, 0) - before.get(x, 0) for x in own.keys() | before.keys()}
    for function, cost in sorted(grown.items(), key=lambda x: -abs(x[1]))[:SHOWN]:
        print(f"    {cost:+10,.0f}  {function}")


def faults_of(costs: list[float], budgets: list[float]) -> list[str]:
    """A count of zero means that a function in CALLS was renamed or inlined."""
    if not budgets:
        return ["has no budget"]
    return [f"{kind} over {budget:,}" if cost else f"no {kind} were counted"
            for kind, cost, budget in zip(["instructions", *CALLS], costs, budgets)
            if cost > budget * (1 + TOLERANCE) + ROUNDING or (budget and not cost)]


def judge(results: dict[str, Cost], budgets: dict[str, list[float]]) -> list[str]:
    """Prints the table; the workloads that are over their budgets."""
    dearer = []
    print(f"{'workload':17} {'instructions':>12} {'ratio':>6}", *(f"{x:>11}" for x in CALLS))
    for name, (costs, _) in results.items():
        budget = budgets.get(name, [])
        ratio = costs[0] / budget[0] if budget else float("inf")
        if remarks := faults_of(costs, budget):
            dearer.append(name)
        elif any(x < y * (1 - TOLERANCE) - ROUNDING for x, y in zip(costs, budget)):
            remarks = ["cheaper: lower the budget with --record"]
        print(f"{name:17} {costs[0]:12,.0f} {ratio:6.3f}", *(f"{x:11,.3f}" for x in costs[1:]),
              "; ".join(remarks))
    return dearer


def check_growth(program: Program, is_long: bool, only: list[str] | None) -> int:
    counts = {name: x.long if is_long else x.sample for name, x in growth_probes.THINGS.items()}
    names = only or [x for x in counts if counts[x]]
    failures = 0
    with (tempfile.TemporaryDirectory(prefix="parley-growth-") as directory,
          concurrent.futures.ProcessPoolExecutor() as several):
        jobs = {x: [several.submit(growth_probes.measure, str(program), x, times * counts[x],
                                   directory) for times in (1, 10)]
                for x in names}
        for name, sizes in jobs.items():
            few, many = (x.result() for x in sizes)
            print(f"{name:24} {counts[name]:12,} {10 * counts[name]:12,}  ratio")
            for probe, small in few.items():
                ratio = many[probe].total() / small.total()
                print(f"  {probe:22} {small.total():12,} {many[probe].total():12,} {ratio:6.2f}",
                      "grows" if ratio > GROWTH else "", flush=True)
                if ratio > GROWTH:
                    failures += 1
                    show_growth(dict(many[probe].own), dict(small.own))
    return 1 if failures else 0


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("--program")
    parser.add_argument("--growth", choices=["sample", "long"])
    parser.add_argument("--only", action="append")
    parser.add_argument("--record", action="store_true")
    parser.add_argument("--keep", metavar="FILE")
    parser.add_argument("--against", metavar="FILE")
    args = parser.parse_args()
    if args.growth:
        return check_growth(args.program or ROOT / "build/tests/scripted_node",
                            args.growth == "long", args.only)
    args.program = args.program or ROOT / "build/tests/hot_path"
    known = subprocess.run([args.program], stdout=subprocess.PIPE, text=True, check=True)
    results = measure_all(args.program, args.only or known.stdout.split())
    if args.record:
        write_budgets({name: cost for name, (cost, _) in results.items()})
    if args.keep:
        pathlib.Path(args.keep).write_text(json.dumps({x: own for x, (_, own) in results.items()}),
                                           encoding="utf-8")
    dearer = judge(results, read_budgets())
    for name in dearer:
        print(f"\n{name}: the dearest functions, by themselves and for each message")
        show_dearest(results[name][1])
    if dearer:
        print("\nWhat grew: --keep FILE with the build before, then --against FILE with this one.")
    if args.against:
        before = json.loads(pathlib.Path(args.against).read_text(encoding="utf-8"))
        for name, (_, own) in results.items():
            print(f"\n{name}: what changed most")
            show_growth(own, before.get(name, {}))
    return 1 if dearer else 0


if __name__ == "__main__":
    sys.exit(main())
