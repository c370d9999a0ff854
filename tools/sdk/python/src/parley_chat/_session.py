"""Keeps a device logged in (docs/build/clients.md, "Reconnecting")."""

import asyncio
import contextlib
import secrets
import time
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field
from ssl import SSLContext
from typing import Literal, NoReturn, TypeAlias

from websockets.asyncio.client import connect
from websockets.exceptions import WebSocketException
from websockets.typing import Subprotocol

from . import models
from ._backoff import backoff
from ._connection import Connection, Fields, refusal
from ._errors import ClosedError, ParleyError, RefusedError, interrupted
from ._model import Model
from ._restores import names_seq, restored
from ._store import Store
from ._tasks import Signal

_ORIGINAL = "00" * 8  # The incarnation before the first restore, and that of an older node.


@dataclass(frozen=True)
class Password:
    password: str = field(repr=False)


@dataclass(frozen=True)
class Jwt:
    """A JSON Web Token of an issuer that the node trusts."""

    jwt: str = field(repr=False)


@dataclass(frozen=True)
class Token:
    """A device's token, or a short token that a backend has issued."""

    token: str = field(repr=False)


Credentials: TypeAlias = Password | Jwt | Token
Login: TypeAlias = Credentials | Callable[[str], Awaitable[Credentials]]


@dataclass(frozen=True)
class State:
    """`refused` and `closed` are final. `error` has the reason for them, and for `offline`."""

    name: Literal["connecting", "online", "offline", "refused", "closed"]
    error: ParleyError | None = None


class Identity(Model):
    user: str
    word: str
    """Logins repeat it, so that they get the same device."""
    token: str = ""
    is_lent: bool = False
    """The application has given the token, which may be a short one."""
    deployment: str = ""
    incarnation: str = _ORIGINAL
    account_created: int = 0
    devices: list[str] = []  # noqa: RUF012
    """The ids that this device has had, the present one first."""
    counter: int = 0
    since: int = 0
    """The time of the first login."""
    is_behind: bool = False
    """The device was logged out, and has not yet asked for what it missed."""


@dataclass(frozen=True)
class Options:
    url: str
    user: str
    login: Login
    label: str | None
    ssl: SSLContext | None


class Session:
    def __init__(self, options: Options, store: Store, on_state: Callable[[State], None]) -> None:
        self.identity = store.load("identity", Identity).get("") or Identity(
            user=options.user, word=secrets.token_hex(16))
        if self.identity.user != options.user:
            raise store.failure(f"belongs to {self.identity.user}, not to {options.user}")
        self.online: Connection | None = None
        self.features: list[str] = []
        self.resets = 0
        self.listeners: list[Callable[[models.ServerFrame], None]] = []
        self.resume: Callable[[], list[Fields]] = list
        self._options = options
        self._store = store
        self._on_state = on_state
        self._logged_in = Signal()
        self._woken = Signal()
        self._connection: Connection | None = None
        self._credentials: Credentials | None = None  # Kept until a node has accepted them.
        self._nodes: list[str] = []
        self._untried: list[str] = []
        self._failures = 0
        self._skips_backoff = False
        self._expects_late_login = True
        self._may_replace_token = True
        self._is_still_logged_in = False  # A refused token is no sign of a logout.
        self._is_logged_out = False
        self._refuses_writes = False  # It is logged out, and a new login has failed.
        self.is_away = False
        self._steady_offset = time.time() - time.monotonic()
        self._wall_offset = 0.0

    def now(self) -> int:
        """Returns microseconds by the node's clock."""
        return round((time.monotonic() + self._steady_offset) * 1e6)

    def has_passed(self, when: int | None) -> bool:
        """Also asks the wall clock, because the steady one stops while the machine sleeps."""
        return bool(when and when <= max(self.now(), (time.time() + self._wall_offset) * 1e6))

    def save(self) -> None:
        self._store.put("identity", self.identity)

    def is_reset(self, frame: models.ServerFrame) -> bool:
        """Tells a listener whether the frame names another deployment, incarnation or account."""
        me, x = self.identity, frame.welcome
        if frame.session and frame.session.account_created:
            return me.account_created not in (0, frame.session.account_created)
        return bool(x and me.deployment and (
            x.deployment != me.deployment or (x.incarnation or _ORIGINAL) != me.incarnation))

    def require_login(self) -> None:
        """Raises if the device was logged out. The next login would deliver what it queues."""
        if self._refuses_writes:
            raise RefusedError("revoked", "the device was logged out, and has not logged in again")

    async def connection(self) -> Connection:
        while not self.online:
            await self._logged_in.wait()
        return self.online

    async def connection_for(self, fields: Fields) -> Connection:
        """Refuses a request that names a seq if a restore comes while it waits."""
        resets = self.resets
        connection = await self.connection()
        if resets != self.resets and names_seq(fields):
            raise restored()
        return connection

    async def key(self, refused: str = "") -> str:
        """Returns the key for HTTP. Only a new login shows whether a refused token has ended."""
        me = self.identity
        if refused == f"{me.user}~{me.token}":
            if self.online:
                self.online.drop()
            await self._logged_in.wait()
        while not me.token:
            await self._logged_in.wait()
        return f"{me.user}~{me.token}"

    async def request(self, name: str, fields: Fields) -> models.ServerFrame:
        return await (await self.connection_for(fields)).request(name, fields)

    async def history(self, conversation: str, fields: Fields) -> models.HistoryPage | None:
        """Returns None if the node refuses for good, as for a conversation that does not exist."""
        try:
            return (await self.request("history", {"conversation": conversation, **fields})).history
        except RefusedError as error:
            if error.retryable:
                raise
            return None

    async def set_away(self, away: bool) -> None:
        self.is_away = away
        if not away:
            self._woken.notify()
            if self.online:
                self.online.doubt()
        await self._tell_presence()

    async def run(self) -> NoReturn:
        while True:
            self._on_state(State("connecting"))
            self.save()
            await self._store.commit()
            try:
                await self._connect()
            except ParleyError as error:
                if not self._may_retry(error):
                    await self._store.commit()
                    raise ClosedError(error.code, error.text) from error
                self._on_state(State("offline", error))
                skips, self._skips_backoff = self._skips_backoff, False
                if not skips:
                    await asyncio.sleep(error.retry_after)
                    await self._woken.wait(backoff(self._failures))
                    self._failures += 1

    async def _connect(self) -> None:
        options = self._options
        if not self.identity.token and not self._credentials:
            self._credentials = await self._ask_for_credentials()
        url = self._untried.pop(0) if self._untried else options.url
        if url == options.url:
            self._untried = list(self._nodes)
        try:
            socket = await connect(
                f"ws{url.removeprefix('http')}/v1/stream", ping_interval=None, compression=None,
                subprotocols=[Subprotocol("parley.json.1")], max_size=16 << 20,
                ssl=(options.ssl or True) if url.startswith("https") else None)
        except (OSError, EOFError, WebSocketException) as cause:
            raise interrupted(f"cannot connect to {url}: {cause!r}") from cause
        connection = self._connection = Connection(socket, self._receive)
        login = asyncio.create_task(self._log_in(connection))
        try:
            await connection.serve()
        finally:
            login.cancel()

    async def _ask_for_credentials(self) -> Credentials:
        login = self._options.login
        try:
            return await login(self.identity.word) if callable(login) else login
        except Exception as cause:
            if isinstance(cause, ParleyError):
                raise
            raise interrupted(f"login has raised {cause!r}") from cause

    async def _log_in(self, connection: Connection) -> None:
        user = self._options.user
        with contextlib.suppress(ParleyError):  # `_receive` ends the connection at a refusal.
            await connection.request(
                "hello", {"agent": "parley-chat-python", "user": user, "features": ["rich"]})
            given = self._credentials or Token(self.identity.token)
            rest: Fields = ({"resume": self.resume()} if isinstance(given, Token)
                            else {"device": self.identity.word})
            await connection.request("login", {"name": user, "kind": "bot",
                                               "label": self._options.label, **vars(given), **rest})
            if self.is_away:
                await self._tell_presence()

    async def _tell_presence(self) -> None:
        with contextlib.suppress(ParleyError):  # The next login repeats it.
            if self.online:
                state = "away" if self.is_away else "active"
                await self.online.request("set_presence", {"state": state})

    def _receive(self, frame: models.ServerFrame) -> None:
        if frame.closing:
            self._learn(frame.closing.elsewhere)
            self._skips_backoff = bool(frame.closing.elsewhere and self.online)
            raise refusal(frame.closing)
        if frame.error and not self.online:
            self._is_still_logged_in |= bool(frame.error.still_logged_in)
            raise refusal(frame.error)
        if frame.session and not self.online:
            self._accept(frame.session)
        for listener in list(self.listeners):
            listener(frame)
        me, is_reset = self.identity, self.is_reset(frame)
        me.is_behind |= bool(me.since) and is_reset
        self.resets += is_reset
        self._is_still_logged_in |= is_reset and not self.online
        if frame.session and frame.session.account_created:
            me.account_created = frame.session.account_created
            self.save()
        elif frame.welcome:
            self._learn(frame.welcome.nodes)
            self.features = frame.welcome.features
            if is_reset:
                me.account_created = 0
            me.deployment = frame.welcome.deployment
            me.incarnation = frame.welcome.incarnation or _ORIGINAL

    def _accept(self, session: models.Session) -> None:
        me, given = self.identity, self._credentials
        self._steady_offset = session.time / 1e6 - time.monotonic()
        self._wall_offset = session.time / 1e6 - time.time()
        if given:
            me.is_lent = isinstance(given, Token)
            me.token = given.token if isinstance(given, Token) else session.token or ""
        me.devices = list(dict.fromkeys([session.device, *me.devices]))[:16]
        me.is_behind |= bool(me.since and (given or me.is_lent))
        me.since = me.since or session.time
        self.save()
        self._credentials, self._failures, self._may_replace_token = None, 0, True
        self._is_logged_out = self._refuses_writes = self._is_still_logged_in = False
        self.online = self._connection
        self._logged_in.notify()
        self._on_state(State("online"))

    def _learn(self, nodes: list[str]) -> None:
        if nodes:
            urls = ["http" + x.removeprefix("ws").removeprefix("http").rstrip("/") for x in nodes]
            self._nodes = [x for x in urls if x != self._options.url]
        self._untried = list(self._nodes)

    def _may_retry(self, error: ParleyError) -> bool:
        was_online, self.online = self.online, None
        given = self._credentials
        is_still_logged_in, self._is_still_logged_in = self._is_still_logged_in, False
        self._refuses_writes = self._is_logged_out
        if not isinstance(given, Password):  # A token may expire while the node is away.
            self._credentials = None
        expected, self._expects_late_login = self._expects_late_login, error.code != "replaced"
        if error.code == "replaced":
            return expected
        if error.code in ("revoked", "wrong_credentials", "token_expired") and self.identity.token:
            self._is_logged_out = error.code != "token_expired" and not is_still_logged_in
            self.identity.token = ""
            self.save()
            self._skips_backoff = True
            return error.code != "revoked"
        if was_online:
            return error.code not in ("displaced", "locked")
        is_renewable = isinstance(given, Token) and callable(self._options.login)
        if error.code == "wrong_credentials" and is_renewable:
            # A logout on another device may have ended the short token on its way.
            may_replace, self._may_replace_token = self._may_replace_token, False
            return may_replace
        return error.retryable or (error.code == "token_expired" and is_renewable)
