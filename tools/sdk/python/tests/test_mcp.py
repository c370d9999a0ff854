"""The MCP server, through the SDK's own client and a real node."""

import asyncio
import os
import subprocess
import sys
import uuid
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import httpx
import pytest
from mcp import Client, StdioServerParameters
from mcp.types import CallToolResult, TextContent
from nodes import Node, run

from parley_chat import models
from parley_chat.mcp import create_server

COMMAND = ["-m", "parley_chat._mcp_command"]


class Agent:
    def __init__(self, url: str, token: str | Path) -> None:
        self._server = create_server(url, token)

    async def _call(self, tool: str, arguments: dict[str, object]) -> CallToolResult:
        async with Client(self._server) as client:
            return await client.call_tool(tool, arguments)

    def __call__(self, tool: str, **arguments: object) -> Any:
        result = run(self._call(tool, arguments))
        assert not result.is_error, result.content
        return result.structured_content

    def refusal(self, tool: str, **arguments: object) -> str:
        result = run(self._call(tool, arguments))
        assert result.is_error, result.content
        assert isinstance(result.content[0], TextContent)
        return result.content[0].text

    def wait(self, tool: str, holds: Callable[[CallToolResult], bool]) -> None:
        async def poll() -> None:
            while not holds(await self._call(tool, {})):  # noqa: ASYNC110
                await asyncio.sleep(0.05)
        run(poll())

    def pages(self, tool: str, field: str, **arguments: object) -> list[list[Any]]:
        found = [self(tool, **arguments)]
        while "next" in found[-1]:
            found.append(self(tool, **arguments, page=found[-1]["next"]))
        return [x[field] for x in found]

    def texts(self, tool: str = "read_messages", **arguments: object) -> list[str | None]:
        return [x.get("text") for page in self.pages(tool, "messages", **arguments) for x in page]


class School:
    """A new tenant, in which the agent is Ada and shares a room with Bob."""

    def __init__(self, node: Node) -> None:
        self.backend = node.backend.in_tenant(uuid.uuid4().hex)
        for name in ("Ada", "Bob"):
            self.backend.put_user(f"id:{name}", display_name=name)
        self.bob = self.backend.acting_for("id:Bob")
        self.bobs_name = self.backend.get_profile("id:Bob").name
        self.room = self.new_room()
        self.agent = Agent(node.url, self.token())
        self.agent.wait("list_conversations", lambda x: self.room in str(x.content))

    def new_room(self, **more: Any) -> str:
        more.setdefault("members", ["id:Ada", "id:Bob"])
        return self.backend.put_room(f"key:{uuid.uuid4()}", title="Yard", **more).room

    def token(self, user: str = "id:Ada", seconds: int | None = None) -> str:
        issued = self.backend.issue_token(user, seconds=seconds)
        return f"{issued.name}~{issued.token}"


@pytest.fixture(scope="module")
def full_node(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Node]:
    started = Node(tmp_path_factory.mktemp("mcp"), "--search", "--sealed")
    yield started
    started.kill()


@pytest.fixture
def school(full_node: Node) -> School:
    return School(full_node)


@pytest.fixture
def requests(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """Collects the addresses and bodies that leave the server."""
    seen, send = [], httpx.AsyncClient.send

    async def record(client: httpx.AsyncClient, request: httpx.Request) -> httpx.Response:
        seen.append(f"{request.url} {request.content!r}")
        return await send(client, request)

    monkeypatch.setattr(httpx.AsyncClient, "send", record)
    return seen


def test_the_command_with_read_only_cannot_write(full_node: Node, school: School) -> None:
    command = StdioServerParameters(
        command=sys.executable, args=[*COMMAND, full_node.url, "--read-only"],
        env={"PYTHONPATH": os.environ["PYTHONPATH"], "PARLEY_USER_TOKEN": school.token()})

    async def scene() -> None:
        async with Client(command) as client:
            tools = (await client.list_tools()).tools
            assert all(x.annotations and x.annotations.read_only_hint for x in tools)
            assert "Ada" in str((await client.call_tool("whoami")).content)
            hello = {"conversation": school.room, "text": "hello"}
            assert (await client.call_tool("send_message", hello)).is_error

    run(scene())


def test_only_a_users_token_is_taken_and_none_is_shown(full_node: Node) -> None:
    for token, words in ((full_node.key, "more rights than a user"), ("c0ffee", "NAME~TOKEN")):
        with pytest.raises(ValueError, match=words) as raised:
            create_server(full_node.url, token)
        assert token not in str(raised.value)


def test_people_have_their_current_display_names(school: School) -> None:
    agent, name = school.agent, school.bobs_name
    assert agent("find_people", prefix="bo") == {"people": [{"name": name, "display_name": "Bob"}]}
    agent("send_message", conversation=f"@{name}", text=f"Grüß @{name}!", mentions=[name])
    school.backend.put_user("id:Bob", display_name="Robert")
    [message] = agent("read_messages", conversation=f"@{name}")["messages"]
    assert (message["sender"]["display_name"], message["text"]) == ("Ada", "Grüß @Robert!")
    members = agent.pages("list_members", "members", conversation=school.room, limit=1)
    assert {x["display_name"] for page in members for x in page} == {"Ada", "Robert"}
    agent.wait("list_conversations", lambda x: len(x.structured_content["conversations"]) == 2)
    paged = agent.pages("list_conversations", "conversations", limit=1)
    assert sorted(x["title"] for page in paged for x in page) == ["Robert", "Yard"]


def test_edited_and_recalled_words_are_gone_everywhere(school: School) -> None:
    agent, room = school.agent, school.room
    own = school.backend.acting_for("id:Ada").send_message(room, text="needle", data={"a": 1}).seq
    for text in ("second needle", "hay"):
        agent("edit_message", conversation=room, seq=own, text=text)
    root = agent("send_message", conversation=room, text="needle root")["seq"]
    agent("send_message", conversation=room, text="reply", thread=root, reply_to=root)
    agent("recall_message", conversation=room, seq=root)
    for reaction, on in (("👍", True), ("👍", True), ("x", True), ("x", False)):
        agent("react", conversation=room, seq=own, reaction=reaction, on=on)
    edited, gone, reply = page = agent("read_messages", conversation=room)["messages"]
    assert (edited["edited"], edited["data"], edited["reactions"]) == (True, {"a": 1}, {"👍": 1})
    assert (gone["gone"], gone["replies"], reply["thread"]) == (True, 1, root)
    assert "needle" not in str([page, agent("list_conversations")])
    assert agent.texts(conversation=room, thread=root) == ["reply"]
    assert agent.texts("search_messages", text="hay") == ["hay"]
    assert agent.texts("search_messages", text="needle") == []
    assert "no text" in agent.refusal("edit_message", conversation=room, seq=root, text="again")


def test_pages_have_each_message_once(school: School) -> None:
    agent, room = school.agent, school.room
    root = school.bob.send_message(room, text="root").seq
    texts = [f"word {x:02}" for x in range(55)]
    seqs = [school.backend.send_message(room, text=x, thread=root).seq for x in texts]
    for reaction in "abc":
        school.bob.add_reaction(room, root, reaction=reaction)
    assert agent("read_messages", conversation=room, limit=1)["messages"][0]["text"] == texts[-1]
    assert agent.texts(conversation=room, after=root, limit=20) == texts
    for found in (agent.texts(conversation=room, thread=root, before=seqs[-1] + 1, limit=20),
                  agent.texts("search_messages", text="word"),
                  agent.texts("search_messages", text="word", conversation=room)):
        assert sorted(map(str, found)) == texts


def test_reading_marks_nothing_and_shows_no_ticket(school: School) -> None:
    upload = school.bob.upload_file(b"plan")
    file = models.FileInput(name="plan.txt", type="text/plain", size=4, sha256=upload.sha256)
    seq = school.bob.send_message(school.room, file=file).seq
    [message] = school.agent("read_messages", conversation=school.room)["messages"]
    assert message["files"] == [{"name": "plan.txt", "type": "text/plain", "size": 4}]
    assert min(x.read for x in school.bob.list_members(school.room).members) < seq
    assert school.agent("mark_read", conversation=school.room, seq=seq) == {"unread": 0}


def test_an_edit_keeps_files_mentions_and_the_thread(school: School) -> None:
    ada, room = school.backend.acting_for("id:Ada"), school.room
    file = models.FileInput(name="a", type="", size=1, sha256=ada.upload_file(b"a").sha256)
    root = ada.send_message(room, text="root").seq
    seq = ada.send_message(room, text="old", attachments=[file], thread=root, reply_to=root,
                           mentions=[school.bobs_name]).seq
    [before] = school.agent("read_messages", conversation=room, thread=root)["messages"]
    school.agent("edit_message", conversation=room, seq=seq, text="new")
    [after] = school.agent("read_messages", conversation=room, thread=root)["messages"]
    assert after == before | {"text": "new", "edited": True}


def test_the_agent_has_only_the_users_rights(full_node: Node, school: School) -> None:
    agent = school.agent
    full_node.backend.put_room_type("blind", roles=[
        models.TypedRoleInput(name="member", can=["write"])])
    room = school.new_room(members=["id:Bob"], type="blind")
    school.bob.send_message(room, text="word before")
    agent.refusal("read_messages", conversation=room)
    school.backend.add_members(room, members=["id:Ada"])
    seq = school.bob.send_message(room, text="word during").seq
    agent("send_message", conversation=room, text="own")
    assert "forbidden" in agent.refusal("recall_message", conversation=room, seq=seq)
    assert "forbidden" in agent.refusal("react", conversation=room, seq=seq, reaction="x")
    school.backend.ban(room, "id:Ada")
    school.bob.send_message(room, text="word after")
    assert agent.texts(conversation=room) == ["word during", "own"]
    assert agent.texts("search_messages", text="after") == []
    agent.refusal("search_messages", conversation=room, text="during")
    agent.refusal("send_message", conversation=room, text="back")


def test_another_tenant_answers_as_if_it_did_not_exist(full_node: Node, school: School) -> None:
    other = School(full_node)
    other.bob.send_message(other.room, text="needle")
    for tool in ("read_messages", "list_members", "search_messages", "send_message"):
        for foreign, missing in ((other.room, "1" * 32), (f"@{other.bobs_name}", f"@u-{'a' * 26}")):
            assert (school.agent.refusal(tool, conversation=foreign, text="needle")
                    == school.agent.refusal(tool, conversation=missing, text="needle"))
    assert school.agent.texts("search_messages", text="needle") == []


def test_no_word_leaves_for_a_sealed_room(school: School, requests: list[str]) -> None:
    room = school.new_room(sealed=True)
    for tool in ("send_message", "edit_message", "search_messages", "react"):
        assert "sealed_only" in school.agent.refusal(tool, conversation=room, seq=1,
                                                     text="needle", reaction="needle")
    school.backend.remove_member(room, "id:Ada")
    school.agent.refusal("send_message", conversation=room, text="needle")
    assert requests
    assert "needle" not in str(requests)


def test_a_sealed_direct_chat_shows_and_takes_no_words(
        full_node: Node, requests: list[str], tmp_path: Path) -> None:
    def parley(*command: str, user: str = "sealer") -> None:
        subprocess.run([Path(os.environ["PARLEY_BIN"], "parley"), *command, "--user", user,
                        "--connect", full_node.url.removeprefix("http://")], check=True,
                       env={"HOME": str(tmp_path), "PARLEY_PASSWORD": "correct horse"})

    for name in ("sealer", "reader"):
        full_node.backend.register(name=name, password="correct horse")
        parley("keys", "create", user=name)
    token = full_node.backend.log_in(name="reader", password="correct horse").token
    parley("send", "--to", "reader", "plain")
    parley("seal", "--to", "reader")
    parley("send", "--to", "reader", "secret")
    agent = Agent(full_node.url, f"reader~{token}")
    plain, sealed = agent("read_messages", conversation="@sealer")["messages"]
    assert (plain["text"], sealed.get("text"), sealed["sealed"]) == ("plain", None, True)
    for chat in ("@Sealer", sealed["conversation"]):
        assert "sealed_only" in agent.refusal("send_message", conversation=chat, text="needle")
    assert "needle" not in str(requests)


def test_a_write_whose_answer_was_lost_is_stored_once(
        full_node: Node, school: School, monkeypatch: pytest.MonkeyPatch) -> None:
    send = httpx.AsyncClient.send

    async def lose(client: httpx.AsyncClient, request: httpx.Request) -> httpx.Response:
        answer = await send(client, request)
        return httpx.Response(500, request=request) if request.method == "POST" else answer

    with monkeypatch.context() as patch:
        patch.setattr(httpx.AsyncClient, "send", lose)
        advice = school.agent.refusal("send_message", conversation=school.room, text="once")
    again = {"conversation": school.room, "idempotency_key": advice.split()[-1]}
    restarted = Agent(full_node.url, school.token())
    restarted("send_message", text="once", **again)
    assert "conflict" in restarted.refusal("send_message", text="other", **again)
    assert restarted.texts(conversation=school.room) == ["once"]


def test_an_expired_token_is_renewed_in_its_file_for_the_same_user(
        full_node: Node, school: School, tmp_path: Path) -> None:
    file = tmp_path / "token"
    file.write_text(school.token(seconds=1))
    agent = Agent(full_node.url, file)
    agent.wait("whoami", lambda x: x.is_error)
    refusal = agent.refusal("whoami")
    assert "token_expired" in refusal
    assert "needs a new token" in refusal
    file.write_text(school.token("id:Bob"))
    assert "another user" in agent.refusal("whoami")
    file.write_text(school.token() + "\r\n")
    assert agent("whoami")["display_name"] == "Ada"


def test_a_node_without_search_is_named_as_the_cause(node: Node) -> None:
    school = School(node)
    for room in (None, school.room):
        refusal = school.agent.refusal("search_messages", text="word", conversation=room)
        assert "--search" in refusal
        assert "read_messages" in refusal
