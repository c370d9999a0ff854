#!/usr/bin/env python3
"""The commands of docs/operate, the backup reference and the feature pages succeed as printed.

The blocks of a page run one after the other in one shell, in the scene of manual_scene.sh. A block
is indented, or fenced as `sh` or without a language; fence other text as `text`. If lines begin
with `$ `, the others are output. Lines such as `listen = "..."` are given to a node as its file of
options. One of these comments may stand above a block, with an empty line between:

    <!-- before: COMMANDS -->       prepares what the page's prose takes for granted
    <!-- not run: needs WHAT -->    excuses the block

Each page has a network of its own with nothing but loopback, so its ports are free. Paths from the
root lead into the page's directory, and a time such as 2026-12-29T06:00Z is the present.

A feature page is one that links to the "common setup" in docs/build/examples.md. That setup runs
first, and then only the page's lines that begin with `$ `. manual_sites.py mocks the other hosts.

Arguments such as `operate/backups` choose pages.
"""
import concurrent.futures
import contextlib
import fcntl
import os
import pathlib
import re
import signal
import socket
import ssl
import struct
import subprocess
import sys
import tempfile
import textwrap

from http_node import BIN, PATIENCE
from manual_sites import start_sites
from s3_stores import Double

HERE = pathlib.Path(__file__).resolve().parent
MANUAL = HERE.parents[2] / "docs"

BLOCK = re.compile(r"""(?:^<!--\ (?P<note>.*)\ -->\n\n)?
                       (?:^\ *```(?P<language>\w*)\n(?P<fenced>(?s:.*?))^\ *```
                         |^(?P<indented>(?:\ {4}.*\n)+))""", re.MULTILINE | re.VERBOSE)
FROM_THE_ROOT = re.compile(r"""(?<=[\s=>"'])/(?!dev/)(?=[a-z])""")
MOMENT = re.compile(r"\d{4}-\d\d-\d\dT[\d:]+Z")
HOSTS = """127.0.0.1 localhost s3.example.org chat.example.org
127.0.0.2 chat2.example.org
127.0.0.9 id.example.org shop.example.org api.push.apple.com
"""
CERTIFICATE = ("openssl req -x509 -newkey ed25519 -nodes -subj /CN=scene -keyout chat.key"
               " -out chat.pem -addext subjectAltName=DNS:*.example.org,DNS:api.push.apple.com")
UNSHARE = ["unshare", "--map-root-user", "--net", "--mount"]


def is_feature_page(page):
    return "[common setup](" in page.read_text()


def all_pages():
    return sorted(f"{x.parent.name}/{x.stem}" for x in MANUAL.glob("*/*.md")
                  if x.parent.name == "operate" or x == MANUAL / "reference/backups.md"
                  or is_feature_page(x))


def commands_in(block):
    """A command continues after a line that ends with a backslash, or with a comma in JSON."""
    if re.match(r"[a-z0-9-]+ = ", block):
        return f"cat >options.toml <<'END'\n{block}END\nparleyd --config options.toml"
    return "\n".join(re.findall(r"(?m)^\$ ((?:.*[\\,]\n)*.*)", block)) or block


def steps_of(page):
    """Returns the page's commands. Fails for a comment that neither prepares nor gives a reason."""
    steps = []
    for x in BLOCK.finditer(page.read_text()):
        note = x["note"] or "before: "
        assert re.match(r"before: |not run: needs \w", note), f"{page.name}: {note}"
        block = textwrap.dedent(x["indented"] or x["fenced"])
        if is_feature_page(page) and not block.startswith("$ "):
            continue
        if note.startswith("before: ") and x["language"] in (None, "", "sh", "bash", "console"):
            steps += [note.removeprefix("before: "), commands_in(block)]
    return steps


def script_of(page):
    if is_feature_page(page):
        return "\n".join(steps_of(MANUAL / "build/examples.md") + steps_of(page))
    script = FROM_THE_ROOT.sub(f"{os.getcwd()}/", "\n".join(steps_of(page)))
    return MOMENT.sub("$(date -u +%FT%T.%6NZ)", script)


def switch_loopback_on():
    set_flags, up = 0x8914, 1  # SIOCSIFFLAGS and IFF_UP.
    with socket.socket() as any_socket:
        fcntl.ioctl(any_socket, set_flags, struct.pack("16sH22x", b"lo", up))


def start_s3():
    s3 = Double()
    s3.port, s3.tls = 443, ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    s3.tls.load_cert_chain("chat.pem", "chat.key")
    s3.start()
    pathlib.Path("s3.key").write_text(s3.key_file.read_text())


def run_in_namespaces(name):
    """Runs a page in the current directory, and returns the status of its shell."""
    script = script_of(MANUAL / f"{name}.md")
    if not script:
        return 0
    switch_loopback_on()
    pathlib.Path("hosts").write_text(HOSTS)
    for command in "mount --bind hosts /etc/hosts", CERTIFICATE:
        subprocess.run(command.split(), check=True, capture_output=True)
    if "s3" in script:
        start_s3()
    if is_feature_page(MANUAL / f"{name}.md"):
        start_sites()
    shell = subprocess.Popen(
        ["bash", "-c", f"source '{HERE}/manual_scene.sh'\n{script}"], stdin=subprocess.DEVNULL,
        env={"PATH": os.environ["PATH"], "HOME": os.getcwd()}, start_new_session=True)
    with contextlib.suppress(subprocess.TimeoutExpired):
        shell.wait(3 * PATIENCE)
    with contextlib.suppress(ProcessLookupError):
        os.killpg(shell.pid, signal.SIGKILL)
    return shell.wait()


def passes(name):
    with tempfile.TemporaryDirectory() as place:
        done = subprocess.run(
            [*UNSHARE, sys.executable, pathlib.Path(__file__).resolve(), name], check=False,
            env=os.environ | {"PARLEY_PAGE_DIR": place,
                              "PATH": f"{os.path.abspath(BIN)}:{os.environ['PATH']}"},
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    print(f"{name}.md " + ("passes" if done.returncode == 0 else f"fails:\n{done.stdout[-3000:]}"))
    return done.returncode == 0


def main(names):
    if place := os.environ.get("PARLEY_PAGE_DIR"):
        os.chdir(place)
        return run_in_namespaces(*names)
    if subprocess.run([*UNSHARE, "true"], check=False).returncode != 0:
        print("skipped: this system allows no namespaces")
        return 0
    with concurrent.futures.ThreadPoolExecutor(2) as pool:
        results = list(pool.map(passes, names or all_pages()))
    return 0 if results and all(results) else 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
