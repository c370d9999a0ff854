"""The arguments that several tools take."""

from typing import Annotated

from pydantic import Field

Conversation = Annotated[str, Field(
    pattern=r"^([0-9a-fA-F]{32}|@[A-Za-z0-9._-]+)$",
    description="The id of a conversation, or @ and a user's `name` for the direct chat.")]
Seq = Annotated[int, Field(ge=1, description="The `seq` of a message in this conversation.")]
Page = Annotated[str | None, Field(description="The `next` of the previous answer.")]
Limit = Annotated[int, Field(ge=1, le=100, description="The most entries on the page.")]
Text = Annotated[str, Field(min_length=1)]
