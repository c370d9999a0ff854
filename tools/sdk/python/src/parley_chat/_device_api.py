"""The HTTP routes with the token of a chat."""

import asyncio

import httpx

from . import _limits as limits
from ._backend import AsyncBackend
from ._errors import RefusedError, interrupted
from ._http import Call, parse
from ._sealed import SealedConversations, sealed_only
from ._session import Session
from ._tasks import Tasks
from .models import Change

# The routes that matter for sealed conversations, with the requests that they stand for.
_REQUESTS = {
    ("POST", "/v1/conversations/{conversation}/messages"): "send",
    ("PATCH", "/v1/conversations/{conversation}/messages/{seq}"): "revise",
    ("POST", "/v1/conversations/{conversation}/growing"): "grow",
    ("POST", "/v1/conversations/{conversation}/search"): "search",
    ("PUT", "/v1/conversations/{conversation}/messages/{seq}/annotations/{annotation}"): "annotate",
    ("PUT", "/v1/conversations/{conversation}/messages/{seq}/vote"): "vote",
    ("POST", "/v1/conversations/{conversation}/signals"): "signal",
    ("POST", "/v1/conversations/{conversation}/scheduled"): "schedule",
    ("POST", "/v1/contacts/{name}/{change}"): "change_contact",
    ("POST", "/v1/rooms"): "create_room",
}


class DeviceApi(AsyncBackend):
    """Waits for the first token, and gets a new one when the node refuses it."""

    def __init__(self, url: str, client: httpx.AsyncClient, session: Session, tasks: Tasks,
                 sealed: SealedConversations) -> None:
        super().__init__(url, client=client)
        self._session = session
        self._tasks = tasks
        self._sealed = sealed

    async def _call(self, call: Call) -> bytes:
        request = _REQUESTS.get((call.method, call.template), "")
        body = {"text": ""} if request == "grow" else call.body or {}  # That text is a stream.
        fields = {**call.path, **body}
        conversation = self._sealed.addressee(request, fields)
        with self._sealed.guard(conversation):
            if conversation:
                await self._tasks.run(self._check(conversation))
            answer = await self._call_with_token(call)
        if request == "create_room" and fields.get("sealed"):
            self._sealed.add(parse(Change, answer).room)
        return answer

    async def _check(self, conversation: str) -> None:
        """Only the stream can ask. A call waits for it as long as for an answer over HTTP."""
        await self._session.key()
        try:
            async with asyncio.timeout(limits.HTTP_TIMEOUT):
                connection = await self._session.connection()
        except TimeoutError:
            raise interrupted("the chat is offline") from None
        if await self._sealed.check(connection, conversation):
            raise sealed_only()

    async def _call_with_token(self, call: Call) -> bytes:
        key = self._key = await self._tasks.run(self._session.key())
        try:
            return await super()._call(call)
        except RefusedError as error:
            if error.code not in ("token_expired", "wrong_credentials") or (
                    not call.can_repeat_content):
                raise
            self._key = await self._tasks.run(self._session.key(refused=key))
            if self._key == key:  # The token is good, so the refusal was about a password.
                raise
        return await super()._call(call)
