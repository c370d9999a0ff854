"""Parley and its peers as servers on loopback: started with data of their own,
pinned, killed, started again and ended, each by its process id.

What `acknowledged` says is what an acknowledgement of that server means with these
settings: a rate without it says nothing.
"""
import os
import shutil
import signal
import socket
import string
import subprocess
import tempfile
import time
from collections.abc import Iterable

from nodes import UNBOUNDED, free_port
from programs import built

CONF = os.path.join(os.path.dirname(os.path.abspath(__file__)), "peers", "conf")
PATIENCE = 120  # Seconds to start in.
GRACE = 20  # Seconds to end in.
PASSWORD = "p"

Core = int | str | None  # As taskset has them: 0 or "0,1"; None for any.


class CannotStart(Exception):
    pass


class Server:
    """One run of one server. Subclasses say how it is started."""

    name = ""
    package = ""
    protocol = ""
    mode = ""
    rooms = True
    keeps = True  # Messages for users who are away.
    recovers = True  # It can be killed and started again.
    program = ""  # Another build of it may come first on the PATH.
    survives_power_cut = False
    acknowledged = ""

    def __init__(self, scratch: str, core: Core = None) -> None:
        self.core = core
        self.directory = tempfile.mkdtemp(prefix=self.name + "-", dir=scratch)
        self.data = os.path.join(self.directory, "data")
        self.log = os.path.join(self.directory, "log")
        self.said_before = 0
        self.port = free_port()
        self.started: subprocess.Popen[bytes] | None = None
        os.mkdir(self.data)

    @property
    def process(self) -> subprocess.Popen[bytes]:
        """Of a server that was started."""
        assert self.started
        return self.started
    # -- what subclasses say ----------------------------------------------------

    def prepare(self) -> None:
        """Before the first start: settings and accounts."""

    def command(self) -> list[str]:
        raise NotImplementedError

    def environment(self) -> dict[str, str]:
        return {}

    def options(self) -> list[str]:
        """Of the generator, besides protocol and address."""
        return []

    def pids(self) -> list[int]:
        return [self.process.pid]

    # -- life -------------------------------------------------------------------

    def start(self) -> None:
        if self.started is None:
            self.prepare()
        command = self.command()
        if self.core is not None:
            command = ["taskset", "-c", str(self.core), *command]
        with open(self.log, "ab") as log:
            self.said_before = log.tell()
            self.started = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=log,
                                            stderr=log, cwd=self.directory,
                                            start_new_session=True,
                                            env={**os.environ, **self.environment()})
        until = time.time() + PATIENCE
        while not self.is_up():
            if time.time() > until or self.ended():
                raise CannotStart(f"{self.name} does not start: {self.last_words()}")
            time.sleep(0.05)

    def is_up(self) -> bool:
        with socket.socket() as s:
            return s.connect_ex(("127.0.0.1", self.port)) == 0

    def said(self) -> str:
        """By the process that was started last."""
        with open(self.log, errors="replace") as file:
            file.seek(self.said_before)
            return file.read()

    def last_words(self) -> str:
        return self.said()[-300:]

    def ended(self) -> bool:
        """Its number stays its own until `wait`, so that no other process is hit."""
        return os.waitid(os.P_PID, self.process.pid,
                         os.WEXITED | os.WNOHANG | os.WNOWAIT) is not None

    def kill(self) -> None:
        """SIGKILL: what the process had in memory is gone, not what the kernel has."""
        for x in self.pids():
            os.kill(x, signal.SIGKILL)
        self.end_helpers()

    def end(self) -> None:
        if self.started is not None and self.started.returncode is None:
            self.end_kindly()
            self.end_helpers()
        shutil.rmtree(self.directory, ignore_errors=True)

    def end_kindly(self) -> None:
        until = time.time() + GRACE
        if not self.ended():
            for x in self.pids():
                os.kill(x, signal.SIGTERM)
        while not self.ended() and time.time() < until:
            time.sleep(0.05)

    def end_helpers(self) -> None:
        """And itself, if it is still there."""
        os.killpg(self.process.pid, signal.SIGKILL)
        self.process.wait()

    def arguments(self) -> list[str]:
        """Of the generator."""
        result = ["--protocol", self.protocol, "--connect", f"127.0.0.1:{self.port}", "--pid",
                  ",".join(map(str, self.pids())), "--data-dir", self.data, *self.options()]
        return result + (["--mode", self.mode] if self.mode else [])

    def fill_in(self, template: str) -> str:
        """A file of settings from conf/, with this run's places."""
        with open(os.path.join(CONF, template)) as file:
            text = string.Template(file.read()).substitute(
                directory=self.directory, data=self.data, port=self.port)
        path = os.path.join(self.directory, template)
        with open(path, "w") as file:
            file.write(text)
        return path


class Parley(Server):
    name = "parley"
    protocol = "parley"
    survives_power_cut = True
    acknowledged = "synced to disk before the answer (group commit)"
    flags: tuple[str, ...] = ()

    def command(self) -> list[str]:
        return [built("parleyd"), "--data-dir", self.data, "--listen",
                f"127.0.0.1:{self.port}", "--admin-listen", "none", "--log-level", "warn",
                *UNBOUNDED, *self.flags]

    def is_up(self) -> bool:
        """The port is there before the certificate."""
        return "listens for clients" in self.said()

    def options(self) -> list[str]:
        return ["--service-token", os.path.join(self.data, "service.token")]


class ParleyTls(Parley):
    name = "parley-tls"
    acknowledged = "as parley; TLS 1.3 with clients"
    flags = ("--tls-self-signed",)

    def options(self) -> list[str]:
        return super().options() + ["--tls-ca", os.path.join(self.data, "tls.cert")]


class Floor(Server):
    """Speaks Parley's wire, and only reads, syncs, answers and pushes (floor/floor_chat.hpp)."""

    name = "floor"
    protocol = "parley"
    recovers = False
    acknowledged = "synced to disk before the answer, but never read again"

    def prepare(self) -> None:
        with open(os.path.join(self.directory, "token"), "w", encoding="ascii") as file:
            file.write("00" * 32)

    def command(self) -> list[str]:
        return [built("bench-floor"), str(self.port), self.data]

    def options(self) -> list[str]:
        return ["--service-token", os.path.join(self.directory, "token")]


class Nats(Server):
    package = program = "nats-server"
    protocol = "nats"

    def prepare(self) -> None:
        self.fill_in("nats.conf")

    def command(self) -> list[str]:
        return ["nats-server", "-c", os.path.join(self.directory, "nats.conf")]

    def options(self) -> list[str]:
        return ["--user", "peer"]


class NatsCore(Nats):
    name = "nats-core"
    mode = "core"
    keeps = False
    acknowledged = "nothing: there is no acknowledgement"


class NatsJs(Nats):
    name = "nats-js"
    mode = "js"
    keeps = False
    acknowledged = "written, not synced (every 2 minutes); recipients without a mailbox"


class NatsJsDurable(Nats):
    name = "nats-jsdur"
    mode = "jsdur"
    acknowledged = "written, not synced (every 2 minutes); a durable consumer for each user"


class Synchronous(Server):
    """Every write to the data is synchronous: `chattr +S`, where the file system can."""

    survives_power_cut = True

    def prepare(self) -> None:
        done = subprocess.run(["chattr", "+S", self.data], stderr=subprocess.DEVNULL, check=False)
        if done.returncode != 0:
            raise CannotStart(f"{self.name} needs a file system and the right for chattr +S")
        super().prepare()


class NatsJsSync(Synchronous, NatsJs):
    name = "nats-js-sync"
    acknowledged = "every write synchronous; recipients without a mailbox"


class NatsJsDurableSync(Synchronous, NatsJsDurable):
    name = "nats-jsdur-sync"
    acknowledged = "every write synchronous; a durable consumer for each user"


class Redis(Server):
    name = "redis"
    package = program = "redis-server"
    protocol = "redis"
    rooms = False
    acknowledged = "written to the log within a second, then synced"
    sync = "everysec"

    def command(self) -> list[str]:
        return [self.program, "--bind", "127.0.0.1", "--port", str(self.port), "--requirepass",
                PASSWORD, "--dir", self.data, "--appendonly", "yes", "--appendfsync", self.sync,
                "--save", "", "--maxclients", "19900", "--tcp-backlog", "1024"]

    def is_up(self) -> bool:
        """It listens before it has read its log."""
        return "Ready to accept connections" in self.said()


class RedisAlways(Redis):
    name = "redis-always"
    survives_power_cut = True
    acknowledged = "synced to disk before the answer (group commit)"
    sync = "always"


class ValkeyAlways(RedisAlways):
    """Debian 12 has no package of it."""

    name = "valkey-always"
    package = ""
    program = "valkey-server"


ALL: dict[str, type[Server]] = {x.name: x for x in (
    Parley, ParleyTls, Floor, NatsCore, NatsJs, NatsJsDurable, NatsJsSync,
    NatsJsDurableSync, Redis, RedisAlways, ValkeyAlways)}


def programs_of(names: Iterable[str]) -> list[str]:
    return sorted({ALL[x].program for x in names if ALL[x].program})


def packages_of(names: Iterable[str]) -> list[str]:
    """The packages that these servers need. A program that is on the PATH needs none."""
    return sorted({ALL[x].package for x in names
                   if ALL[x].package and not shutil.which(ALL[x].program)})
