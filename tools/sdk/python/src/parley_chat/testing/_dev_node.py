"""A test's node, with its users and rooms under the app's ids."""

import copy
import itertools
import json
from collections.abc import Callable, Mapping, Sequence
from datetime import datetime
from pathlib import Path
from typing import Self, get_args

from .._backend import Backend
from ..models import ShortToken, WebhookBatch, WebhookEvent
from ._captures import Captures, Push, WebhookRequest
from ._command import command_for
from ._server import Server, start_server

_TOKEN_SECONDS = 86_400
_EVENT_TYPES = {get_args(x)[1].tag for x in get_args(get_args(WebhookEvent)[0])}
_FIELDS_WITH_A_USER = ("sender", "user", "to", "other", "contact")


class DevNode:
    """`start_node` makes one. `user` is always the app's id, and `room` the app's key."""

    def __init__(self, server: Server) -> None:
        ready = server.ready
        self.url = ready.url
        self.operator_url = ready.operator_url
        self.admin_address = ready.admin_address
        self.data_dir = ready.data_dir
        self.admin_key = ready.admin_key
        self.api_key = ready.api_key
        """An API key with all scopes."""
        self.keys = ready.keys
        """The API keys of the setup file, by names such as `shop/backend`."""
        self.webhooks = ready.webhooks
        self.feeds = ready.feeds
        self.backend = Backend(self.url, self.api_key, client=server.new_client())
        """A client with `api_key`. It is closed with the node."""
        self._server = server
        self._requests = Captures(server, "webhooks", WebhookRequest)
        self._pushes = Captures(server, "pushes", Push)
        self._tenant = ""
        self._names: dict[tuple[str, str], str] = {}  # A closed account cannot be looked up.

    @property
    def log(self) -> str:
        """The node's warnings so far."""
        return self._server.log

    def in_tenant(self, tenant: str) -> Self:
        """Returns the same node, with the ids, the keys and the `backend` of a tenant."""
        other = copy.copy(self)
        other.backend, other._tenant = self.backend.in_tenant(tenant), tenant
        return other

    def add_user(self, user: str) -> str:
        """Creates a user whose display name is the id, and returns Parley's name for it."""
        self.backend.put_user(f"id:{user}", display_name=user)
        return self.user_name(user)

    def add_room(self, room: str, members: Sequence[str] = ()) -> str:
        """Creates a managed room whose title is the key, and returns Parley's id for it."""
        _require_lists(members)
        return self.backend.put_room(f"key:{room}", title=room,
                                     members=[f"id:{x}" for x in members]).room

    def user_name(self, user: str) -> str:
        if (key := (self._tenant, user)) not in self._names:
            self._names[key] = self.backend.get_profile(f"id:{user}").name
        return self._names[key]

    def room_id(self, room: str) -> str:
        return self.backend.get_room(f"key:{room}").room

    def token(self, user: str, device: str = "test") -> ShortToken:
        """Issues a short token, which holds for a day of the node's clock."""
        return self.backend.issue_token(f"id:{user}", device=device, seconds=_TOKEN_SECONDS)

    def device(self, user: str, device: str = "test") -> Backend:
        """Returns a client with such a token. It is closed with the node."""
        token = self.token(user, device)
        return Backend(self.url, f"{token.name}~{token.token}", client=self._server.new_client())

    def advance(self, seconds: int) -> datetime:
        """Moves the node's clock, and returns its time when all that became due has fired."""
        return datetime.fromisoformat(self._server.ask("clock", {"seconds": seconds})["now"])

    def webhook_requests(self) -> list[WebhookRequest]:
        return self._requests.all()

    def events(self, type: str | None = None, *, user: str | None = None, room: str | None = None,
               webhook: str | None = None) -> list[WebhookEvent]:
        """Returns the webhook events so far, each once."""
        return [*self._select_events(self.webhook_requests(), type, user, room, webhook).values()]

    def wait_for_event(self, type: str, *, user: str | None = None, room: str | None = None,
                       webhook: str | None = None, seconds: float = 30) -> WebhookEvent:
        """Returns the first such event that no earlier wait has returned."""
        __tracebackhide__ = True
        return self._requests.wait_for(
            f"event {type} for {user=}, {room=}, {webhook=}",
            lambda requests: self._select_events(requests, type, user, room, webhook), seconds)

    def pushes(self, *, user: str | None = None, room: str | None = None) -> list[Push]:
        """Returns the pushes so far."""
        return [*self._select_pushes(self._pushes.all(), user, room).values()]

    def wait_for_push(self, *, user: str | None = None, room: str | None = None,
                      seconds: float = 30) -> Push:
        """Returns the first such push that no earlier wait has returned."""
        __tracebackhide__ = True
        return self._pushes.wait_for(
            f"push for {user=}, {room=}", lambda x: self._select_pushes(x, user, room), seconds)

    def close(self) -> None:
        """Ends the node, which deletes its data. Without this call it ends with the process."""
        self._server.close()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def _matcher(self, user: str | None, room: str | None) -> Callable[[object], bool]:
        name = user is not None and self.user_name(user)
        room_id = room is not None and self.room_id(room)

        def matches(data: object) -> bool:
            names = [getattr(data, x, None) for x in _FIELDS_WITH_A_USER]
            names += getattr(data, "members", None) or []
            return ((not name or name in names)
                    and (not room_id or getattr(data, "conversation", None) == room_id))
        return matches

    def _select_events(self, requests: list[WebhookRequest], type: str | None, user: str | None,
                       room: str | None, webhook: str | None) -> dict[str, WebhookEvent]:
        if webhook and webhook not in self.webhooks:
            raise ValueError(f"the setup file has no webhook {webhook}")
        if type and type not in _EVENT_TYPES:
            raise ValueError(f"no event has the type {type}")
        matches = self._matcher(user, room)
        return {f"{webhook} {event.id}": event
                for x in requests if not webhook or x.webhook == self.webhooks[webhook].id
                if json.loads(x.body)["type"] == "batch"  # The before-send hook gets others.
                for event in WebhookBatch.model_validate_json(x.body).data
                if type in (None, event.type) and matches(getattr(event, "data", None))}

    def _select_pushes(self, pushes: list[Push], user: str | None,
                       room: str | None) -> dict[str, Push]:
        return {str(x.number): x for x in filter(self._matcher(user, room), pushes)}


def _require_lists(*lists: Sequence[str]) -> None:
    for given in lists:
        if isinstance(given, str):
            raise TypeError(f"users, members, options and command must be lists, not {given!r}")


def start_node(*, setup: str | Path | None = None, users: Sequence[str] = (),
               rooms: Mapping[str, Sequence[str]] | None = None, tenant: str | None = None,
               options: Sequence[str] = (), env: Mapping[str, str] | None = None,
               command: Sequence[str] = ()) -> DevNode:
    """Starts a node with new data on free ports.

    :param setup: The path of a setup file.
    :param users: The app's ids of users.
    :param rooms: The app's keys of rooms, each with the ids of its members, who are created too.
    :param tenant: The tenant of these users and rooms, and of the returned node.
    :param options: Further options of parleyd.
    :param env: Further variables, such as those that the setup file names.
    :param command: Replaces `parleyd`, like the variable PARLEYD_COMMAND. It may have {port},
    {operator_port} and {setup_dir}.
    """
    rooms = rooms or {}
    _require_lists(users, options, command, *rooms.values())
    file = Path(setup).absolute() if setup else None
    variables = env or {}
    node = DevNode(start_server(lambda: command_for(file, options, command, variables), variables))
    try:
        if tenant is not None:
            node = node.in_tenant(tenant)
        for user in dict.fromkeys(itertools.chain(users, *rooms.values())):
            node.add_user(user)
        for room, members in rooms.items():
            node.add_room(room, members)
    except BaseException:
        node.close()
        raise
    return node
