"""Finds the server, and makes the command line of a test's node."""

import contextlib
import importlib
import importlib.metadata
import json
import os
import re
import shutil
import socket
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import NamedTuple
from urllib.parse import unquote

_IMAGE = "parley:0.7.0"


class Command(NamedTuple):
    words: list[str]
    published: dict[str, str]
    """The addresses of the ports that it publishes. They replace those that the node prints."""


def _source_of_library() -> Path | None:
    """Returns the folder that this library was installed from, which pip records (PEP 610)."""
    try:
        record = importlib.metadata.distribution("parley-chat").read_text("direct_url.json")
    except importlib.metadata.PackageNotFoundError:
        return None
    origin = json.loads(record or "{}")
    return Path(unquote(origin["url"].removeprefix("file://"))) if "dir_info" in origin else None


def _server_of_clone() -> list[str]:
    """Returns the command for what ./run has built in the clone that this library came from."""
    if not (source := _source_of_library()):
        return []
    clone = source.parent.parent.parent
    if (clone / "build/bin/parleyd").exists():
        return [str(clone / "build/bin/parleyd")]
    if (clone / "build-container/bin/parleyd").exists():
        return [str(clone / "tools/container/run.sh"), "--listen", "127.0.0.1:{port}",
                "--http-listen", "127.0.0.1:{operator_port}", "--admin-listen", "127.0.0.1:0"]
    return []


def _installed_server(env: Mapping[str, str]) -> list[str]:
    with contextlib.suppress(ModuleNotFoundError):
        return [str(importlib.import_module("parley_server").program("parleyd"))]
    found = next((x for x in ("parleyd", "docker", "podman")
                  if shutil.which(x, path=env.get("PATH"))), None)
    if found != "parleyd" and (built := _server_of_clone()):
        return built
    if found is None or found == "parleyd":
        return ["parleyd"]
    # Only root can read the caller's folder under every engine.
    return [found, "run", "--rm", "-i", "--pull", "never", "--user", "0",
            "--security-opt", "label=disable",
            "-p", "127.0.0.1:{port}:7710", "-p", "127.0.0.1:{operator_port}:7712",
            "-v", "{setup_dir}:/setup:ro", "-w", "/setup",
            *(word for name in env if name != "PATH" for word in ("-e", name)),
            _IMAGE, "--listen", "0.0.0.0:7710", "--http-listen", "0.0.0.0:7712", "--dev-container"]


def _words_of(line: str) -> list[str]:
    """Unlike shlex it keeps backslashes, as the fixtures of the other languages do."""
    return [re.sub(r""""([^"]*)"|'([^']*)'""", r"\1\2", word)
            for word in re.findall(r"""(?:"[^"]*"|'[^']*'|\S)+""", line)]


def _two_free_ports() -> tuple[int, int]:
    address = ("127.0.0.1", 0)
    with socket.create_server(address) as first, socket.create_server(address) as second:
        return first.getsockname()[1], second.getsockname()[1]


def command_for(setup: Path | None, options: Sequence[str], command: Sequence[str],
                env: Mapping[str, str]) -> Command:
    if setup and not setup.exists():
        raise FileNotFoundError(f"the setup file {setup} does not exist")
    given = ([str(x) for x in command] or _words_of(os.environ.get("PARLEYD_COMMAND", ""))
             or _installed_server(env))
    port, operator_port = _two_free_ports()
    values = {"{port}": port, "{operator_port}": operator_port,
              "{setup_dir}": setup.parent if setup else Path.cwd()}
    used = {name for name in values if any(name in word for word in given)}
    words = [re.sub(r"\{\w+\}", lambda x: str(values.get(x[0], x[0])), word) for word in given]
    words += ["--dev", "--fixture"]
    if setup:
        words += ["--setup", setup.name if "{setup_dir}" in used else str(setup)]
    fields = {"{port}": "url", "{operator_port}": "operator_url"}
    return Command([*words, *map(str, options)],
                   {fields[x]: f"http://127.0.0.1:{values[x]}" for x in used & fields.keys()})
