"""Measures a node that sees many cores, but runs on one."""
import pathlib
import re
import subprocess

from app_loads import Figures, Size, of_swarm, wait_until_idle
from paired import Side

# A node counts its cores with this call.
FAKE_AFFINITY = """
#define _GNU_SOURCE
#include <sched.h>
int sched_getaffinity(pid_t pid, size_t size, cpu_set_t* set) {
  CPU_ZERO_S(size, set);
  for (int i = 0; i < CORES; ++i)
    CPU_SET_S(i, size, set);
  return 0;
}
"""


def fake_cores(side: Side, count: int) -> None:
    library = f"{side.directory}/cores.so"
    subprocess.run(["cc", "-shared", "-fPIC", f"-DCORES={count}", "-x", "c", "-o", library, "-"],
                   input=FAKE_AFFINITY, text=True, check=True)
    side.environment["LD_PRELOAD"] = library


def json_on_16_cores(side: Side, size: Size) -> Figures:
    fake_cores(side, 16)
    figures = of_swarm(side, size, "--users", size.online, "--in-json")
    return {"% in one thread": figures["% in one thread"],
            "threads": len(side.thread_microseconds())}


def empty_on_96_cores(side: Side, _: Size) -> Figures:
    fake_cores(side, 96)
    node = side.add_node()
    node.start()
    wait_until_idle(side)
    status = pathlib.Path(f"/proc/{node.process.pid}/status").read_text()
    return {"MiB anonymous": int(re.findall(r"RssAnon:\s+(\d+)", status)[0]) / 1024,
            "threads": len(side.thread_microseconds())}
