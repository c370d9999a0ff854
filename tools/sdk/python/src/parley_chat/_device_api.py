"""The HTTP routes with the token of a chat."""

import httpx

from ._backend import AsyncBackend
from ._errors import RefusedError
from ._http import Call
from ._session import Session
from ._tasks import Tasks


class DeviceApi(AsyncBackend):
    """Waits for the first token, and gets a new one when the node refuses a short token."""

    def __init__(self, url: str, client: httpx.AsyncClient, session: Session, tasks: Tasks) -> None:
        super().__init__(url, client=client)
        self._session = session
        self._tasks = tasks

    async def _call(self, call: Call) -> bytes:
        key = self._key = await self._tasks.run(self._session.key())
        try:
            return await super()._call(call)
        except RefusedError as error:
            if error.code not in ("token_expired", "wrong_credentials") or not (
                    self._session.identity.is_lent and call.can_repeat_content):
                raise
        self._key = await self._tasks.run(self._session.key(refused=key))
        return await super()._call(call)
