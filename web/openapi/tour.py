"""A tour of the HTTP API with a generated client. It needs a new node on which ada has an account.

    pip install openapi-python-client
    openapi-python-client generate --url http://127.0.0.1:7710/v1/openapi.json --meta none
    key=$(parleyctl key add shop orders --scope send | awk '{print $2}')
    SHOP_KEY=$key python3 tour.py http://127.0.0.1:7710
"""
import io
import os
import sys
from typing import TypeVar

from parley_client import AuthenticatedClient, Client, models, types
from parley_client.api.contacts import change_contact, list_contacts
from parley_client.api.conversations import (change_conversation, download_file, list_messages,
                                             send_message)
from parley_client.api.files import upload_file
from parley_client.api.rooms import create_room
from parley_client.api.sessions import log_in
from parley_client.api.users import register

T = TypeVar("T")


def ok(answer: T | models.Problem | None) -> T:
    """Returns the body of an answer, or raises the refusal."""
    if answer is None or isinstance(answer, models.Problem):
        raise RuntimeError(answer)
    return answer


url = sys.argv[1]

# An app registers a user and logs in.
anonymous = Client(url)
account = models.RegisterBody(name="cleo", password="correct horse")
ok(register.sync(client=anonymous, body=account))
session = ok(log_in.sync(client=anonymous,
                         body=models.LogInBody(name="cleo", password="correct horse")))
cleo = AuthenticatedClient(url, token=f"cleo~{session.token}")

# Cleo asks for a contact and writes. `sync_detailed` also returns the status and the headers.
asked = change_contact.sync_detailed("@ada", models.ContactChange.REQUEST, client=cleo,
                                     body=models.ChangeContactBody(text="hello from the library"))
assert asked.status_code in (202, 204)
asking = ok(list_contacts.sync(client=cleo, which=models.ContactList.ASKING))
assert [x.name for x in asking.contacts] == ["ada"]
sent = ok(send_message.sync("@ada", client=cleo,
                            body=models.SendMessageBody(text="are you there?")))
assert sent.seq == 1

# A shop confirms a payment. The repeated request gets the first answer and writes nothing.
shop = AuthenticatedClient(url, token=os.environ["SHOP_KEY"])
confirmation = models.SendMessageBody(text="paid")
paid = ok(send_message.sync("@cleo", client=shop, body=confirmation, idempotency_key="order-17"))
again = ok(send_message.sync("@cleo", client=shop, body=confirmation, idempotency_key="order-17"))
assert (again.seq, again.time) == (paid.seq, paid.time)

# The id in an answer names the conversation. A message's `type` decides its class.
[receipt] = ok(list_messages.sync(paid.conversation, client=cleo)).messages
assert receipt.type_ == "message"
assert (receipt.sender, receipt.text) == ("shop", "paid")

# A room begins with an event.
room = ok(create_room.sync(client=cleo,
                           body=models.CreateRoomBody(title="reading", members=["ada"]))).room
created = ok(list_messages.sync(room, client=cleo)).messages[0]
assert created.type_ == "event"
assert created.event_kind == models.EventKind.CREATED

# The end of a mute is a time or "forever".
muted = ok(change_conversation.sync(sent.conversation, client=cleo,
                                    body=models.ChangeConversationBody(muted_until="forever")))
assert muted.muted_until == "forever"

# A file is uploaded, sent and downloaded.
content = bytes(range(256))
upload = ok(upload_file.sync(client=cleo, body=types.File(io.BytesIO(content))))
file = models.FileInput(name="plan.bin", size=upload.size, sha256=upload.sha256)
shared = ok(send_message.sync(room, client=cleo, body=models.SendMessageBody(file=file)))
download = download_file.sync(room, shared.seq, client=cleo)
assert isinstance(download, types.File)
assert download.payload.read() == content

# A refusal is a Problem, whose `code` is an enum of all error codes.
refusal = register.sync(client=anonymous, body=account)
assert isinstance(refusal, models.Problem)
assert (refusal.status, refusal.code) == (409, models.ErrorCode.NAME_TAKEN)

print("the tour is complete")
