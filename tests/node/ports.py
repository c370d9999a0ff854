"""Ports for programs that cannot choose one themselves."""
import pathlib
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "tools/bench"))

from reserved_ports import free_port  # noqa: E402

__all__ = ["free_port"]
