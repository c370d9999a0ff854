import asyncio
import json
import queue
import threading
from collections.abc import AsyncIterator
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

import httpx
import pytest
from nodes import PATIENCE, Node, run, until

from parley_chat import (
    AsyncBackend,
    Backend,
    NetworkError,
    RefusedError,
    SignatureError,
    async_pages,
    connect,
    models,
    pages,
    verify_webhook,
    work_on_feed,
)

SENT = {"conversation": "00", "seq": 1, "time": 2}


def scripted(*answers: httpx.Response | None,
             key: str = "key") -> tuple[Backend, list[httpx.Request]]:
    """Returns a backend that gets these answers, and its requests. None breaks the connection."""
    requests: list[httpx.Request] = []

    def answer(request: httpx.Request) -> httpx.Response:
        requests.append(request)
        if response := answers[len(requests) - 1]:
            return response
        raise httpx.ReadError("reset")
    client = httpx.Client(transport=httpx.MockTransport(answer))
    return Backend("http://127.0.0.1", key, client=client), requests


def test_a_refusal_has_the_code_and_text_of_the_node(node: Node) -> None:
    with pytest.raises(RefusedError, match=r"^unknown_user: \w") as refused:
        node.backend.get_profile("@nobody-here")
    assert not refused.value.retryable


def test_an_id_with_a_comma_is_one_name_in_a_list(node: Node) -> None:
    made = [node.backend.put_user(x).name for x in ("id:a,b", "id:c d&e")]
    assert [x.name for x in node.backend.list_people(names=["id:a,b"]).people] == made[:1]
    assert [x.name for x in node.backend.list_people(names=["id:a,b", "id:c d&e"]).people] == made


def test_a_backend_works_in_a_tenant_and_its_word_list_is_a_text(node: Node) -> None:
    school = node.backend.in_tenant("École 1/2")
    assert school.put_user("id:7").tenant == "École 1/2"
    assert node.backend.put_user("id:7").tenant is None
    school.put_words("refuse", "zut\nflûte\n")
    assert (school.get_words("refuse"), school.get_words("mask")) == ("zut\nflûte\n", "")
    with pytest.raises(RefusedError, match=r"^refused: "):
        school.acting_for("id:7").send_message("id:7", text="Zut!")
    with pytest.raises(ValueError, match="tenant"):
        node.backend.in_tenant("")


def test_a_send_is_repeated_under_one_key() -> None:
    backend, requests = scripted(None, httpx.Response(503), httpx.Response(201, json=SENT))
    assert backend.send_message("@ada", text="hi").seq == 1
    assert len(requests) == 3
    assert len({x.headers["Idempotency-Key"] for x in requests}) == 1
    assert json.loads(requests[2].content) == {"text": "hi"}


def test_a_request_without_a_key_is_not_repeated() -> None:
    backend, requests = scripted(None, httpx.Response(204))
    with pytest.raises(NetworkError, match="reset"):
        backend.make_link("00")
    assert len(requests) == 1


def test_a_foreign_answer_is_a_typed_error() -> None:
    backend, _ = scripted(httpx.Response(200, text="<html>"), httpx.Response(404, text="<html>"))
    with pytest.raises(NetworkError, match="malformed"):
        backend.get_limits()
    with pytest.raises(NetworkError, match="HTTP 404"):
        backend.get_limits()


def test_an_argument_cannot_lead_to_another_route() -> None:
    backend, requests = scripted(httpx.Response(204))
    with pytest.raises(ValueError, match="device must not be"):
        backend.revoke_device("..")
    backend.revoke_device("a/b?c")
    assert requests[0].url.raw_path == b"/v1/devices/a%2Fb%3Fc"


def test_a_key_with_a_line_end_is_refused_and_not_shown() -> None:
    backend, _ = scripted(key="secret\n")
    with pytest.raises(ValueError, match=r"^Authorization must have no control characters$"):
        backend.get_limits()


def test_fields_values_and_kinds_of_a_later_release_pass() -> None:
    header = {**SENT, "ordinal": 1, "sender": "ada", "sender_id": "01", "later": True}
    backend, _ = scripted(httpx.Response(200, json={
        "conversation": "00", "head": 2, "first": 0, "later": {},
        "messages": [header | {"type": "hologram"},
                     header | {"type": "message", "alert": "sing"}]}))
    unknown, known = backend.list_messages("00").messages
    assert isinstance(unknown, models.UnknownMessage)
    assert isinstance(known, models.ContentMessage)
    assert (unknown.type, known.alert) == ("hologram", "sing")


def test_pages_hold_the_whole_list(node: Node) -> None:
    names = [node.user()[0] for _ in range(3)]
    room = node.backend.acting_for(names[0]).create_room(title="three", members=names[1:])
    assert room
    found = list(pages(node.backend.list_members, room.room, limit=2))
    assert [len(x.members) for x in found] == [2, 1]

    async def read() -> list[models.MembersPage]:
        async with AsyncBackend(node.url, node.key) as backend:
            return [x async for x in async_pages(backend.list_members, room.room, limit=2)]
    assert run(read()) == found


def test_a_file_comes_back_as_it_was_uploaded(node: Node) -> None:
    upload = node.backend.upload_file(iter([b"\x00\xff", b"plan"]))
    sent = node.backend.send_message(f"@{node.user()[0]}", file=models.FileInput(
        name="plan.bin", size=upload.size, sha256=upload.sha256))
    assert node.backend.download_file(sent.conversation, sent.seq) == b"\x00\xffplan"


def test_a_webhook_verifies_unless_it_was_changed(node: Node) -> None:
    posted: queue.Queue[tuple[bytes, dict[str, str]]] = queue.Queue()

    class Receiver(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            posted.put((self.rfile.read(int(self.headers["Content-Length"])), dict(self.headers)))
            self.send_response(204)
            self.end_headers()

    name, _ = node.user()
    with HTTPServer(("127.0.0.1", 0), Receiver) as server:
        threading.Thread(target=server.handle_request, daemon=True).start()
        hook = node.parleyctl("webhook", "add", f"http://127.0.0.1:{server.server_port}/",
                              "--user", name, "--events", "message.created")
        node.backend.send_message(f"@{name}", text="Paid")
        body, headers = posted.get(timeout=PATIENCE)
    node.parleyctl("webhook", "remove", str(hook["id"]))
    [event] = verify_webhook(body, headers, hook["secret"])
    assert isinstance(event, models.MessageCreatedEvent)
    assert event.data.text == "Paid"
    with pytest.raises(SignatureError):
        verify_webhook(body.replace(b"Paid", b"Owed"), headers, hook["secret"])


def test_a_worker_gets_events_in_order_and_confirms_them(node: Node) -> None:
    name, _ = node.user()
    feed = node.parleyctl("webhook", "add", "--pull", "--user", name, "--events", "message.created")
    texts: list[str | None] = []

    async def work() -> None:
        async with AsyncBackend(node.url, node.key) as backend:
            async def handle(event: models.WebhookEvent) -> None:
                assert isinstance(event, models.MessageCreatedEvent)
                texts.append(event.data.text)
                if len(texts) == 3:
                    raise asyncio.CancelledError
                await backend.send_message(f"@{name}", text=str(len(texts)))

            await backend.send_message(f"@{name}", text="0")
            await work_on_feed(backend, feed["id"], handle, lease=600)
    with pytest.raises(asyncio.CancelledError):
        run(work())
    assert texts == ["0", "1", "2"]


def test_a_worker_outlasts_its_handler_and_confirms_only_final_outcomes(
        caplog: pytest.LogCaptureFixture) -> None:
    errors = {"0a": KeyError("a bug"), "0b": RefusedError("conflict", "stopped", stopped=True),
              "0c": RefusedError("retry", "busy", retryable=True), "0d": None}
    waiting, confirmed = list(errors), []

    def answer(request: httpx.Request) -> httpx.Response:
        confirmed.extend(json.loads(request.content)["done"])
        if not waiting:
            raise asyncio.CancelledError
        event = {"id": waiting.pop(0), "time": 1, "type": "of.a.later.release"}
        return httpx.Response(200, json={"batches": [{"cursor": event["id"], "events": [event]}],
                                         "conflicts": []})

    async def handle(event: models.WebhookEvent) -> None:
        if error := errors[event.id]:
            raise error

    client = httpx.AsyncClient(transport=httpx.MockTransport(answer))
    with pytest.raises(asyncio.CancelledError):
        run(work_on_feed(AsyncBackend("http://127.0.0.1", client=client), 1, handle))
    assert confirmed == ["0b", "0d"]
    assert "a bug" in caplog.text


def test_a_stop_ends_a_streamed_body_with_its_refusal(node: Node, tmp_path: Path) -> None:
    name, token = node.user()

    async def model() -> AsyncIterator[bytes]:
        while True:
            yield b"."
            await asyncio.sleep(0.05)

    async def stop() -> None:
        async with (AsyncBackend(node.url, node.key) as backend,
                    connect(node.url, name, token, store=tmp_path / "store") as reader):
            await reader.online()
            chat = await backend.send_message(f"@{name}", text="Its connection is reused")
            texts = reader.growing(chat.conversation)
            answer = asyncio.create_task(backend.grow_message(f"@{name}", model(), stoppable=True))
            [text] = await until(texts, bool)
            await reader.api.stop_growing(chat.conversation, sender_id=text.sender_id,
                                          counter=text.counter)
            with pytest.raises(RefusedError) as refused:
                await answer
            assert refused.value.stopped
            await backend.get_limits()
    run(stop())


def test_a_worker_renews_its_lease_while_it_is_busy() -> None:
    renewed = asyncio.Event()
    event = {"id": "1", "time": 1, "type": "of.a.later.release"}

    def answer(request: httpx.Request) -> httpx.Response:
        if json.loads(request.content).get("keep") == ["ab"]:
            renewed.set()
        return httpx.Response(200, json={"batches": [{"cursor": "ab", "events": [event]}],
                                         "conflicts": []})

    async def handle(_: models.WebhookEvent) -> None:
        await renewed.wait()
        raise asyncio.CancelledError

    client = httpx.AsyncClient(transport=httpx.MockTransport(answer))
    with pytest.raises(asyncio.CancelledError):
        run(work_on_feed(AsyncBackend("http://127.0.0.1", client=client), 1, handle, lease=1))


def test_a_room_takes_names_and_roles_and_may_only_be_created(node: Node) -> None:
    (ada, _), (bob, _) = node.user(), node.user()
    key, names = f"key:{ada}", [ada]
    node.backend.put_room(key, title="Yard", members=names, if_none_match="*")
    node.backend.put_room(key, members=[ada, models.RosterEntryInput(user=bob, role="admin")])
    assert {x.name: x.role for x in node.backend.list_members(key).members} == {
        ada: "member", bob: "admin"}
    with pytest.raises(RefusedError, match="conflict"):
        node.backend.put_room(key, title="Other", if_none_match="*")
    with pytest.raises(RefusedError, match="malformed"):
        node.backend.put_room(key, members=ada)
