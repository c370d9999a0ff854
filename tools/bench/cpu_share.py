"""Limits a process to a share of one core, with a cgroup of either version. It needs root."""
import contextlib
import os
import pathlib
from collections.abc import Iterator

PERIOD_US = 10_000  # Short, so that the process is slow rather than stopped.


@contextlib.contextmanager
def cpu_share(pid: int, share: float) -> Iterator[None]:
    root = pathlib.Path("/sys/fs/cgroup")
    is_v1 = (root / "cpu" / "cpu.cfs_quota_us").exists()
    parent = root / "cpu" if is_v1 else root
    group = parent / f"parley-bench-{os.getpid()}-{pid}"
    group.mkdir()
    try:
        quota = round(share * PERIOD_US)
        if is_v1:
            (group / "cpu.cfs_period_us").write_text(str(PERIOD_US))
            (group / "cpu.cfs_quota_us").write_text(str(quota))
        else:
            (group / "cpu.max").write_text(f"{quota} {PERIOD_US}")
        (group / "cgroup.procs").write_text(str(pid))
        yield
    finally:
        for member in (group / "cgroup.procs").read_text().split():
            (parent / "cgroup.procs").write_text(member)
        group.rmdir()
