"""The tools that change nothing. Agents read their docstrings."""

from typing import Annotated

from mcp.server.mcpserver.exceptions import ToolError
from pydantic import Field

from .. import models
from .._errors import RefusedError
from . import _shown as shown
from ._account import Account
from ._arguments import Conversation, Limit, Page, Seq, Text
from ._shown import Names, Shown, filled

_PEOPLE = ["people"]
_PAGES_TRIED = 16  # A page of history may have only reactions and events.


class Reading:
    def __init__(self, account: Account) -> None:
        self._account = account

    async def whoami(self) -> Shown:
        """Shows the user as whom you read and write."""
        async with self._account.api() as api:
            me = await api.get_own_profile()
        return shown.person(me.name, me.display_name)

    async def list_conversations(self, only_unread: bool = False, limit: Limit = 30,
                                 page: Page = None) -> Shown:
        """Lists the user's rooms and direct chats: pinned ones, and then the most recent.

        `read` is the seq up to which the user has read. You cannot read or write `sealed` ones.
        """
        async with self._account.api() as api:
            found = await api.list_conversations(unread=only_unread or None, limit=limit,
                                                 page=page or None, with_=_PEOPLE)
            rows = found.conversations
            names = await Names.of(api, (x.title for x in rows if x.kind == "direct"), found.people)
        return {"conversations": [shown.conversation(x, names) for x in rows],
                **filled(next=found.next)}

    async def read_messages(self, conversation: Conversation, thread: Seq | None = None,
                            before: Seq | None = None,
                            after: Annotated[int, Field(ge=0)] | None = None, limit: Limit = 50,
                            page: Page = None) -> Shown:
        """Reads the latest messages, or those `before` or `after` a seq. It marks nothing as read.

        A page has the oldest first. Further pages go back in time, and with `after` forward.
        With `thread`, the seq of a message that has `replies`, it reads only those replies.
        """
        async with self._account.api() as api:
            for _ in range(_PAGES_TRIED):
                found = await api.list_messages(
                    conversation, thread=thread, before=before, after=after, limit=limit,
                    page=page or None, with_=_PEOPLE)
                said, page = shown.said_among(found.messages), found.next
                if said or not page:
                    break
            return {"messages": await shown.messages(api, said, found.people), **filled(next=page)}

    async def search_messages(self, text: Text, conversation: Conversation | None = None,
                              sender: str | None = None, page: Page = None) -> Shown:
        """Finds messages that have all words of `text`, in one conversation or in all.

        `sender` is a user's `name`. Nothing is found in sealed conversations.
        """
        if conversation and page and not page.isdecimal():
            raise ToolError("page must be the `next` of a search in the same conversation")
        sender = sender.removeprefix("@") if sender else None
        found: models.Found | models.FoundAll
        async with self._account.api() as api:
            try:
                if conversation:
                    await self._account.refuse_sealed(api, conversation)
                    found = await api.search_messages(conversation, text=text, sender=sender,
                                                      page=int(page or 0) or None, with_=_PEOPLE)
                else:
                    found = await api.search_all(text=text, sender=sender, page=page or None,
                                                 with_=_PEOPLE)
            except RefusedError as error:
                if error.code == "unsupported":
                    error.add_note("If the node runs without --search, use read_messages.")
                raise
            messages = await shown.messages(api, shown.said_among(found.messages), found.people)
        return {"messages": messages, **filled(next=found.next and str(found.next))}

    async def list_members(self, conversation: Conversation, limit: Limit = 50,
                           page: Page = None) -> Shown:
        """Lists the members of a conversation, with their roles."""
        async with self._account.api() as api:
            found = await api.list_members(self._account.id_of(conversation), limit=limit,
                                           page=page or None, with_=_PEOPLE)
            names = await Names.of(api, (x.name for x in found.members), found.people)
        members = [names.person(x.name) | {"role": x.app_role or x.role} for x in found.members]
        return {"members": members, "total": found.total, **filled(next=found.next)}

    async def find_people(self, prefix: Text) -> Shown:
        """Finds people in the user's directory by the beginnings of their display names."""
        async with self._account.api() as api:
            found = await api.find_people(prefix=prefix)
        return {"people": [shown.person(x.name, x.display_name) for x in found.people]}
