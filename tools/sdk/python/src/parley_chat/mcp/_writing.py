"""The tools that write as the user. Agents read their docstrings."""

import uuid
from typing import Annotated

from mcp.server.mcpserver.exceptions import ToolError
from pydantic import Field

from .. import models
from .._errors import NetworkError, ParleyError
from ._account import Account
from ._arguments import Conversation, Seq, Text
from ._shown import Shown, filled, iso_time

_Key = Annotated[str, Field(pattern=r"^[!-~]{0,128}$")]


class Writing:
    def __init__(self, account: Account) -> None:
        self._account = account

    async def send_message(self, conversation: Conversation, text: Text, thread: Seq | None = None,
                           reply_to: Seq | None = None, mentions: list[str] | None = None,
                           idempotency_key: _Key | None = None) -> Shown:
        """Sends a text as the user.

        `thread` is the root of the thread to answer in, and `reply_to` a message to quote.
        `mentions` has the `name` of each member to notify.
        Give each message a unique `idempotency_key`: a repeat with it is stored only once.
        """
        key = idempotency_key or str(uuid.uuid4())
        async with self._account.api() as api:
            await self._account.refuse_sealed(api, conversation)
            try:
                sent = await api.send_message(
                    conversation, text=text, thread=thread, reply_to=reply_to, idempotency_key=key,
                    mentions=[x.removeprefix("@") for x in mentions or []] or None)
            except ParleyError as error:
                if error.retryable or isinstance(error, NetworkError):
                    error.add_note(f"It may be stored, so repeat it with the idempotency_key {key}")
                raise
        return filled(conversation=sent.conversation, seq=sent.seq, time=iso_time(sent.time),
                      rewritten=sent.rewritten)

    async def edit_message(self, conversation: Conversation, seq: Seq, text: Text) -> Shown:
        """Replaces the text of one of the user's messages. Its files, mentions and data stay."""
        async with self._account.api() as api:
            await self._account.refuse_sealed(api, conversation)
            page = await api.list_messages(conversation, after=seq - 1, limit=1)
            old = next((x for x in page.messages if x.seq == seq), None)
            if not isinstance(old, models.ContentMessage) or old.kind or old.location:
                raise ToolError(f"the conversation has no text with the seq {seq}")
            sent = await api.edit_message(conversation, seq, text=text, mentions=old.mentions,
                                          data=old.data)
        return filled(edited=seq, rewritten=sent.rewritten)

    async def recall_message(self, conversation: Conversation, seq: Seq) -> Shown:
        """Deletes a message for all members. This cannot be undone."""
        async with self._account.api() as api:
            await api.remove_message(conversation, seq)
        return {"recalled": seq}

    async def react(self, conversation: Conversation, seq: Seq, reaction: Text,
                    on: bool = True) -> Shown:
        """Reacts to a message with an emoji. If `on` is false, it takes the reaction back."""
        async with self._account.api() as api:
            await self._account.refuse_sealed(api, conversation)
            change = api.add_reaction if on else api.remove_reaction
            await change(conversation, seq, reaction=reaction)
        return {"reaction": reaction, "on": on}

    async def mark_read(self, conversation: Conversation, seq: Seq) -> Shown:
        """Marks the messages up to a seq as read, on all devices of the user and in receipts."""
        async with self._account.api() as api:
            return {"unread": (await api.mark_read(conversation, seq=seq)).unread}
