"""Runs slow checks, and skips those that have passed on the same content."""

import contextlib
import enum
import hashlib
import os
import pathlib
import signal
import subprocess
import tempfile
import threading
import time
from collections.abc import Callable, Iterable, Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import NamedTuple

from ctest import ROOT

CACHE = pathlib.Path(os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache",
                     "parley/checks")
POLL_SECONDS = 0.1
CLEANUP_SECONDS = 20  # Between SIGTERM and SIGKILL.


class Check(NamedTuple):
    name: str
    command: Sequence[str]
    inputs: Callable[[], str]  # Returns a digest of everything that can change the result.


class Outcome(enum.Enum):
    PASSED = "passed"
    CACHED = "cached"
    FAILED = "failed"


class Result(NamedTuple):
    outcome: Outcome
    output: str = ""  # Of a check that has failed.


def digest(paths: Iterable[pathlib.Path], *settings: str) -> str:
    """Hashes files and settings. The result does not depend on the location of the checkout."""
    files = sorted(f"{x} {hashlib.sha256(x.read_bytes()).hexdigest()}".replace(str(ROOT), "")
                   for x in paths if x.is_file())
    text = "\n".join([*files, *settings]).replace(str(ROOT), "")
    return hashlib.sha256(text.encode()).hexdigest()


def processes_in(session: int) -> list[int]:
    """Returns the ids of the session's processes, without zombies."""
    found = []
    for pid in filter(str.isdigit, os.listdir("/proc")):
        with contextlib.suppress(OSError):  # The process has ended meanwhile.
            fields = pathlib.Path("/proc", pid, "stat").read_bytes().rpartition(b")")[2].split()
            state, _parent, _group, its_session = fields[:4]
            if int(its_session) == session and state != b"Z":
                found.append(int(pid))
    return found


def end_session(session: int) -> None:
    """Ends all processes of a check. Its process group would lack the compilers of Swift."""
    def send(number: signal.Signals) -> None:
        for pid in processes_in(session):
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, number)

    send(signal.SIGTERM)
    deadline = time.monotonic() + CLEANUP_SECONDS
    while processes_in(session):
        if time.monotonic() >= deadline:
            send(signal.SIGKILL)
        time.sleep(POLL_SECONDS)


def execute(check: Check, must_stop: Callable[[], bool]) -> Result:
    begun = time.monotonic()
    with (tempfile.TemporaryFile("w+", errors="replace") as output,
          subprocess.Popen(check.command, cwd=ROOT, stdin=subprocess.DEVNULL, stdout=output,
                           stderr=output, start_new_session=True) as process):
        try:
            while process.poll() is None:
                if must_stop():
                    return Result(Outcome.FAILED)
                time.sleep(POLL_SECONDS)
        finally:
            end_session(process.pid)
        if process.returncode != 0:
            output.seek(0)
            print(f"check: {check.name} FAILED; its output follows the last check")
            return Result(Outcome.FAILED, output.read())
    print(f"check: {check.name} passed in {time.monotonic() - begun:.0f} s")
    return Result(Outcome.PASSED)


def run_one(check: Check, must_stop: Callable[[], bool]) -> Result:
    inputs = check.inputs()
    record = CACHE / check.name / digest([], inputs, *check.command)
    if record.exists():
        return Result(Outcome.CACHED)
    result = execute(check, must_stop)
    if result.outcome is Outcome.PASSED and check.inputs() == inputs:  # No file has changed.
        record.parent.mkdir(parents=True, exist_ok=True)
        record.touch()
    return result


def summarize(checks: Sequence[Check], results: Sequence[Result]) -> None:
    """Prints the failures last, because a CI server may keep only the end of the log."""
    outcomes = [x.outcome for x in results]
    for check, result in zip(checks, results):
        if result.outcome is Outcome.FAILED:
            print(f"{result.output}check: {check.name} FAILED")
    print("check: static checks", ", ".join(f"{x.value}: {outcomes.count(x)}" for x in Outcome))


def run(checks: Sequence[Check]) -> bool:
    """Starts the checks in their order, one per core. Returns whether none has failed."""
    interrupted = threading.Event()
    with ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        try:
            results = list(pool.map(lambda x: run_one(x, interrupted.is_set), checks))
        finally:
            interrupted.set()
    summarize(checks, results)
    return all(x.outcome is not Outcome.FAILED for x in results)
