"""The commands that pip puts on the PATH. Each becomes its program, so a kill leaves no child."""
import os
import signal
import sys
from typing import NoReturn

from . import program


def become(name: str) -> NoReturn:
    # Python ignores these signals, and the program would inherit that.
    for ignored in (signal.SIGPIPE, signal.SIGXFSZ):
        signal.signal(ignored, signal.SIG_DFL)
    path = program(name)
    os.execv(path, [str(path), *sys.argv[1:]])


def parleyd() -> NoReturn:
    become("parleyd")


def parleyctl() -> NoReturn:
    become("parleyctl")
