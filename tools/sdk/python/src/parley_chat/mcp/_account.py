"""Calls a node with one user's token. HTTP leaves the user's presence and other devices alone."""

import contextlib
import re
from collections.abc import AsyncIterator
from pathlib import Path

import httpx
from mcp.server.mcpserver.exceptions import ToolError

from .. import _limits as limits
from .._backend import AsyncBackend
from .._errors import ParleyError, RefusedError
from .._http import checked_url
from .._ids import conversation_id
from .._sealed import sealed_only


class Account:
    def __init__(self, url: str, token: str | Path) -> None:
        self._url = checked_url(url)
        self._source = token
        self._ssl = httpx.create_ssl_context()
        self.name = self._token().partition("~")[0]

    def _token(self) -> str:
        source = self._source
        token = (source.read_text("utf-8-sig") if isinstance(source, Path) else source).strip()
        if token.startswith("parley_sk_"):
            raise ValueError("an API key has more rights than a user; give a user's NAME~TOKEN")
        if not re.fullmatch(r"[\w.-]+~\w+", token, re.ASCII):
            raise ValueError("the token must be NAME~TOKEN, with the `name` that came with it")
        return token

    @contextlib.asynccontextmanager
    async def api(self) -> AsyncIterator[AsyncBackend]:
        """Stands around one call of a tool, and words its errors for the agent."""
        try:
            token = self._token()
            if not token.startswith(f"{self.name}~"):
                raise ValueError("the token's file now names another user; restart the server")
        except (OSError, ValueError) as error:
            raise ToolError(str(error)) from error
        client = httpx.AsyncClient(timeout=limits.HTTP_TIMEOUT, verify=self._ssl)
        try:
            async with AsyncBackend(self._url, token, client=client) as api:
                yield api
        except ParleyError as error:
            raise ToolError(". ".join([str(error), *_advice(error)])) from error

    def id_of(self, conversation: str) -> str:
        return conversation_id(self.name, conversation)

    async def refuse_sealed(self, api: AsyncBackend, conversation: str) -> None:
        """The node refuses plain words for a sealed conversation too, but has seen them then."""
        try:
            if await _is_sealed(api, self.id_of(conversation)):
                raise sealed_only()
        except RefusedError as error:
            is_new_chat = error.code == "unknown_conversation" and conversation.startswith("@")
            if not is_new_chat:
                raise


async def _is_sealed(api: AsyncBackend, conversation: str) -> bool | None:
    try:
        return (await api.list_members(conversation, limit=1)).sealed
    except RefusedError as error:
        if error.code != "forbidden":
            raise
    return (await api.get_room(conversation)).sealed  # The room's type hides its members.


def _advice(error: ParleyError) -> list[str]:
    if error.code in ("token_expired", "wrong_credentials", "revoked"):
        return ["Tell the user that this MCP server needs a new token."]
    wait = [f"Try again in {error.retry_after:.0f} seconds"] if error.retry_after else []
    return wait + getattr(error, "__notes__", [])
