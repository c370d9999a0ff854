"""The fixture of parley_chat.testing, and its plugin for pytest."""

import os
import re
import subprocess
import sys
import time
from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

import pytest
from nodes import PATIENCE

from parley_chat import RefusedError, models, verify_webhook
from parley_chat.testing import DevNode, start_node

ROOT = Path(__file__).resolve().parents[4]
SETUP = ROOT / "tests/web/parley-setup.toml"
MANUAL = re.findall(r"(?s)```python\n(.*?)```", (ROOT / "docs/build/testing.md").read_text())


@pytest.fixture(scope="module")
def parley() -> Iterator[DevNode]:
    with start_node(setup=SETUP, users=["cleo"], rooms={"order-17": ["ada", "bob"]}) as node:
        yield node


def text_of(event: models.WebhookEvent) -> str | None:
    assert isinstance(event, models.MessageCreatedEvent)
    return event.data.text


def test_events_are_found_by_the_apps_ids_each_once(parley: DevNode) -> None:
    room = parley.add_room("a/b c", ["ada", "bob"])
    for user, text in ("bob", "1"), ("ada", "2"), ("ada", "3"):
        with parley.device(user) as device:
            device.send_message(room, text=text)
    assert [text_of(x) for x in parley.events("message.created", room="a/b c")] == ["1", "2", "3"]
    for text in "23":
        assert text_of(parley.wait_for_event("message.created", user="ada")) == text
    with pytest.raises(AssertionError, match=r"(?s)no event message.created for user='ada'.*batch"):
        parley.wait_for_event("message.created", user="ada", seconds=0)
    parley.backend.add_members(room, members=["id:cleo"])
    parley.wait_for_event("member.added", user="cleo", webhook="orders")
    assert parley.events("member.added", webhook="archive") == []


def test_only_a_wait_accepts_an_unknown_id(parley: DevNode) -> None:
    with pytest.raises(AssertionError, match=r"came within 0 s \("):
        parley.wait_for_push(room="later", seconds=0)
    with pytest.raises(RefusedError, match="unknown_user"):
        parley.pushes(user="adda")
    with pytest.raises(ValueError, match="has no webhook order"):
        parley.events(webhook="order")
    with pytest.raises(ValueError, match=r"no event has the type message\.sent"):
        parley.events("message.sent")


def test_the_clock_fires_a_tenants_timer_and_signatures_still_hold(parley: DevNode) -> None:
    north = parley.in_tenant("north")
    assert north.add_user("bob") != parley.user_name("bob")
    at = (north.advance(0) + timedelta(hours=1)).isoformat()
    north.backend.schedule_message(north.add_room("order-17", ["bob"]), at=at, text="Due")
    assert north.events("message.created", room="order-17") == []
    north.advance(3601)
    orders = parley.webhooks["orders"]
    last = [x for x in parley.webhook_requests() if x.webhook == orders.id][-1]
    assert text_of(verify_webhook(last.body.encode(), last.headers, orders.secret)[-1]) == "Due"


def test_the_manuals_push_is_captured(parley: DevNode) -> None:
    exec(MANUAL[1], {"parley": parley})
    assert len(parley.pushes(room="order-17")) == 1
    assert parley.pushes(user="ada") == []


def test_the_plugin_merges_markers_and_finds_the_servers_package(tmp_path: Path) -> None:
    (tmp_path / "pytest.ini").touch()
    (tmp_path / SETUP.name).write_text(SETUP.read_text())
    (tests := tmp_path / "tests").mkdir()
    (tests / "parley_server.py").write_text(
        f"def program(name): return {os.environ['PARLEY_BIN']!r} + '/' + name")
    (tests / "test_app.py").write_text(
        f"{MANUAL[0]}    assert event.data.tenant == 'north'\n"
        "pytestmark = pytest.mark.parley(tenant='north', setup='other.toml')")
    subprocess.run([sys.executable, "-m", "pytest", "-Werror", "-p", "parley_chat.testing.plugin"],
                   cwd=tests, env={**os.environ, "PATH": str(tmp_path)}, check=True)


def test_a_command_publishes_ports_and_is_tried_again_if_one_is_taken(
        tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("PARLEYD_COMMAND", f"""env MARK="{tmp_path}/a mark"
        '{SETUP.parent}/like_a_container.sh' {{setup_dir}} {{port}} {{operator_port}}""")
    with start_node(setup=SETUP, users=["ada"]) as node:
        node.advance(0)
        assert ("shop/backend" in node.keys, [*node.feeds]) == (True, ["assistant"])
    assert not Path(node.data_dir).exists()


def test_without_a_server_it_runs_the_image_and_never_pulls_it(tmp_path: Path) -> None:
    (tmp_path / "podman").symlink_to("/bin/false")
    version = subprocess.check_output(["parleyd", "--version"], text=True).split()[1].split("+")[0]
    with pytest.raises(RuntimeError, match=f"^podman .*--pull never .*-e HOOK parley:{version} "):
        start_node(env={"PATH": str(tmp_path), "HOOK": "x"})


def test_a_failed_start_names_its_cause(tmp_path: Path) -> None:
    with pytest.raises(RuntimeError, match=r"No such file.*Install the package parley-server"):
        start_node(env={"PATH": str(tmp_path)})
    with pytest.raises(FileNotFoundError, match=r"missing\.toml does not exist"):
        start_node(setup="missing.toml")
    with pytest.raises(RuntimeError, match=r"status 2\n.*--serch"):
        start_node(options=["--serch"])
    with pytest.raises(TypeError, match="must be lists, not 'ada'"):
        start_node(users="ada")


def test_it_runs_the_build_of_the_clone_that_it_was_installed_from(
        tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def add(name: str, text: str = "") -> None:
        (tmp_path / name).parent.mkdir(parents=True)
        (tmp_path / name).write_text(text)

    source = (tmp_path / "my clone/tools/sdk/python").as_uri()
    add("parley_chat-1.dist-info/direct_url.json", f'{{"url": "{source}", "dir_info": {{}}}}')
    monkeypatch.syspath_prepend(tmp_path)
    for program, command in [("build-container/bin/parleyd", "tools/container/run.sh --listen"),
                             ("build/bin/parleyd", "build/bin/parleyd --dev --fixture")]:
        add(f"my clone/{program}")
        with pytest.raises(RuntimeError, match=f"my clone/{command}"):
            start_node(env={"PATH": str(tmp_path)})


def is_running(pid: str) -> bool:
    """Not every build of Python has os.pidfd_open."""
    try:
        return Path(f"/proc/{pid}/stat").read_text().rpartition(") ")[2][0] != "Z"
    except (FileNotFoundError, ProcessLookupError):
        return False


def test_sigkill_leaves_no_process_and_no_data() -> None:
    source = ("from parley_chat.testing import start_node; node = start_node();"
              "print(node._server._process.pid, node.data_dir, flush=True); input()")
    with subprocess.Popen([sys.executable, "-c", source], text=True,
                          stdin=subprocess.PIPE, stdout=subprocess.PIPE) as test:
        assert test.stdout
        pid, data_dir = test.stdout.readline().split()
        assert Path(data_dir).exists()
        test.kill()
        deadline = time.monotonic() + PATIENCE
        while is_running(pid):
            assert time.monotonic() < deadline
            time.sleep(0.01)
    assert not Path(data_dir).exists()
