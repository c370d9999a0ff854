"""A network with nothing but loopback, for tests of programs that have fixed ports."""
import ctypes
import os
import subprocess
import sys
from pathlib import Path

NEW_MOUNTS, NEW_USERS, NEW_NETWORK = 0x20000, 0x10000000, 0x40000000


def ip(command: str) -> None:
    subprocess.run(["ip", *command.split()], check=True)


def enter_own_network() -> None:
    """Gives this process its own network and mounts, or ends it as skipped. It has one thread."""
    user, group = os.getuid(), os.getgid()
    if subprocess.run(["unshare", "--map-root-user", "--net", "true"], check=False).returncode:
        print("skipped: this system allows no namespaces")
        sys.exit()
    if ctypes.CDLL(None, use_errno=True).unshare(NEW_USERS | NEW_MOUNTS | NEW_NETWORK):
        raise OSError(ctypes.get_errno(), "cannot unshare")
    mappings = {"setgroups": "deny", "uid_map": f"0 {user} 1", "gid_map": f"0 {group} 1"}
    for name, text in mappings.items():
        Path("/proc/self", name).write_text(text)
    ip("link set lo up")
