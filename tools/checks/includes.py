#!/usr/bin/env python3
"""Holds the #include lines to the layers of the tree.

    schema <- persistence <- actors <- node
    schema <- actors/core <- actors
    schema, actors/core/net <- tools
    tools/cli <- node, tools

In actors/core, every folder may include `base`, `net`, `policy`, `telemetry` and `timeline`, and
the subjects `mail` besides, but no subject another one, except that keepers carry the `settings`.
Rooms, inboxes and keepers run `jobs`, and the last two share `writer`.
Each layer names the folders and libraries
that it may include; std is free everywhere. A few files are let through by name, with the
reason. And no actor includes another actor's header: what several share has no .cpp of its own,
or is no actor: actors/threads, the loop over sockets, the HTTP clients, and erasure rounds.

    tools/checks/includes.py              checks the tree
    tools/checks/includes.py --self-test  checks the checker
"""

import pathlib
import re
import sys
from collections.abc import Container, Iterable, Iterator

ROOT = pathlib.Path(__file__).resolve().parents[2]

CORE = {"schema", "actors/core/base", "actors/core/net", "actors/core/telemetry",
        "actors/core/timeline", "actors/core/policy"}
SUBJECTS = ("session", "shard")
CARRIED_OUT = {f"actors/core/{subject}"
               for subject in (*SUBJECTS, "room", "inbox", "keeper", "jobs", "mail", "files",
                               "cluster", "web", "webhooks", "previews", "push", "settings",
                               "access")}
ACCESS = CORE | {"actors/core/mail", "actors/core/access"}
JOBS = ACCESS | {"actors/core/jobs"}
WRITER = JOBS | {"actors/core/writer"}

# Folder: (folders, libraries). The longest matching folder counts.
LAYERS: dict[str, tuple[set[str], set[str]] | None] = {
    "schema": ({"schema"}, set()),
    "persistence": ({"schema", "persistence"}, {"posix"}),
    "actors/core": ({"actors/core/net"}, set()),  # Old names of headers.
    **{folder: (CORE, set()) for folder in CORE - {"schema"}},
    # It shows the table of requests that sessions take.
    "actors/core/web": ({"schema", "actors/core/net", "actors/core/session", "actors/core/web",
                         "actors/core/access", "actors/core/telemetry"}, {"nlohmann"}),
    "actors/core/webhooks": (CORE | {"actors/core/mail", "actors/core/web", "actors/core/webhooks"},
                             {"nlohmann"}),
    "actors/core/push": (CORE | {"actors/core/mail", "actors/core/web", "actors/core/push"},
                         {"nlohmann"}),
    "actors/core/previews": (CORE | {"actors/core/mail", "actors/core/previews"}, {"nlohmann"}),
    "actors/core/mail": (CORE | {"actors/core/mail"}, set()),
    "actors/core/access": (ACCESS, set()),
    **{f"actors/core/{subject}": (ACCESS | {f"actors/core/{subject}"}, set())
       for subject in SUBJECTS},
    "actors/core/settings": ({"schema", "actors/core/settings"}, set()),
    "actors/core/jobs": (JOBS, set()),
    "actors/core/writer": (WRITER, set()),
    "actors/core/room": (JOBS | {"actors/core/room"}, set()),
    "actors/core/inbox": (WRITER | {"actors/core/inbox"}, set()),
    "actors/core/keeper": (WRITER | {"actors/core/settings", "actors/core/keeper"}, set()),
    **{f"actors/core/{subject}":
       (CORE | {"actors/core/mail", f"actors/core/{subject}", "persistence"}, set())
       for subject in ("files", "cluster")},
    "actors": (CORE | CARRIED_OUT | {"actors"}, {"caf", "posix"}),
    "node": (CORE | CARRIED_OUT | {"persistence", "actors", "tools/cli", "node", "web"},
             {"caf", "posix", "CLI", "nlohmann", "prometheus"}),
    "web": ({"web"}, set()),
    "tools/cli": ({"tools/cli"}, {"CLI"}),
    "tools": ({"schema", "actors/core/net", "tools/cli", "tools"},
              {"posix", "CLI", "nlohmann", "readline", "asio", "spdlog"}),
    "tools/parleyctl": ({"schema", "actors/core/net", "tools/cli", "persistence", "tools",
                         "tools/parleyctl"},
                        {"posix", "CLI", "nlohmann", "asio"}),
    "tools/bench": ({"schema", "actors/core/net", "persistence", "tools", "tools/bench"},
                    {"posix", "CLI", "nlohmann"}),
    "tests": None,  # Anything.
}

# What single files may include on top.
EXCEPTIONS: list[tuple[str, set[str]]] = [
    (r"schema/\w+/(codec|cluster_map|\w+_codec|message_row|raft_message|record|request_name"
     r"|row_texts)\.cpp|schema/(capnp_frame|mapping)\.hpp|actors/core/mail/mail_codec\.cpp",
     {"capnp"}),  # The codecs.
    (r"schema/generator/\w+\.[ch]pp", {"capnp", "nlohmann"}),
    (r"schema/json/\w+\.[ch]pp", {"nlohmann"}),
    (r"actors/core/net/(tls|trial_certificate)\.cpp", {"openssl"}),
    (r"actors/core/web/http_(answer|reader)\.cpp", {"boost"}),
    (r"actors/core/web/json_input\.cpp", {"simdjson"}),
    (r"actors/core/web/compression\.cpp", {"isal", "zlib"}),
    (r"actors/core/web/credentials\.cpp", {"openssl"}),  # Base64.
    (r"tools/parleyctl/http_probe\.cpp", {"curl"}),
    (r"actors/webhooks/http_client_(transfer\.cpp|curl\.hpp)", {"curl"}),
    (r"actors/push/push_client_channel\.cpp", {"curl"}),
    (r"persistence/objects/s3_request\.cpp", {"curl"}),
    (r"persistence/objects/s3_signature\.cpp", {"boost", "curl", "openssl"}),
    (r"persistence/objects/s3_text\.[ch]pp", {"boost"}),  # XML.
    (r"persistence/objects/s3_sources\.cpp", {"nlohmann"}),
    (r"actors/core/push/(openssl_parts\.hpp|(signing_key|web_encryption)\.cpp)", {"openssl"}),
    (r"schema/webhook_signature\.cpp", {"openssl"}),
    (r"actors/core/web/network\.cpp", {"posix"}),  # What an address is.
    (r"actors/core/net/websocket(_client)?\.cpp", {"wslay", "openssl"}),
    (r"actors/core/session/jwt(_keys)?\.cpp", {"nlohmann", "openssl"}),
    (r"actors/core/session/address_limits\.cpp", {"posix"}),  # What an address is.
    (r"schema/words/search_terms\.cpp", {"icu"}),  # What a word is, in any script.
    (r"actors/core/session/reserved_names\.cpp", {"icu"}),  # And what is invisible.
    (r"actors/core/policy/folded_letters\.cpp", {"icu"}),  # What looks alike.
    (r"actors/core/previews/page_text\.cpp", {"icu"}),  # Charsets.
    (r"actors/core/inbox/push/quiet_hours\.cpp", {"icu"}),  # Time zones.
    (r"schema/rows/effect_codec\.cpp", {"lz4"}),  # Packed entries.
    (r"schema/(text/base64|identity)\.cpp", {"sodium"}),  # All hashing is there.
    (r"schema/sealed/suite\.cpp", {"sodium"}),
    (r"persistence/rocks/\w+\.cpp", {"rocksdb"}),
    (r"persistence/rocks/rocks_blob_search\.cpp", {"lz4"}),
    (r"actors/core/inbox/people/(exported_rows\.[ch]pp|user_export\.cpp)", {"nlohmann"}),
    (r"persistence/rocks/rocks_checksum\.cpp", {"isal"}),
    (r"persistence/raft/library_types\.hpp", {"raft"}),
    # Flat hash tables, where each message looks something up.
    (r"actors/(core/shard/residents|io/session_book)\.hpp", {"tsl"}),
    (r"actors/core/shard/subscriptions\.hpp", {"tsl", "boost"}),  # And each login, for each chat.
    # They carry the store.
    (r"actors/(storage/\w+|cluster/replica|directory|spawn)\.[ch]pp", {"persistence"}),
    # AES and SHA-256 by the processor's own instructions.
    (r"persistence/(disk_cipher|files/file_completion)\.cpp", {"openssl"}),
    (r"actors/io/socket_batch\.cpp", {"uring"}),
    (r"actors/chat/hasher\.cpp", {"sodium"}),  # Argon2id in a pool of its own.
    # Escaping is there.
    (r"actors/log\.hpp|node/log/\w+\.[ch]pp", {"spdlog"}),
    (r"tools/bench/placement\.cpp", {"actors/core/cluster"}),  # It measures the real code.
    (r"tools/bench/app_clients/.*", {"asio"}),  # The client library runs on it.
    (r"node/dev/sample\.cpp", {"curl"}),
    (r"tools/parleyctl/setup/setup_table\.hpp", {"toml"}),
    # They check a setup file as the node would.
    (r"tools/parleyctl/setup/plan_\w+\.cpp", {"actors", "actors/core/push", "actors/core/session",
                                              "actors/core/settings", "actors/core/webhooks"}),
    # They write rows as rooms and inboxes would.
    (r"tools/parleyctl/rescue/mend_\w+\.cpp", {"actors/core/base", "actors/core/room",
                                               "actors/core/timeline"}),
    (r"node/tls_errors\.cpp", {"openssl"}),  # What CAF leaves behind there.
]

LIBRARIES = {
    "caf": r"caf/",
    "rocksdb": r"rocksdb/",
    "capnp": r"capnp/|kj/",
    "sodium": r"sodium",
    "uring": r"liburing\.h",
    "isal": r"isa-l/",
    "simdjson": r"simdjson\.h",
    "zlib": r"zlib\.h",
    "lz4": r"lz4\.h",
    "icu": r"unicode/",
    "spdlog": r"spdlog/|fmt/",
    "CLI": r"CLI/",
    "nlohmann": r"nlohmann/",
    "readline": r"readline/",
    "asio": r"asio(\.|/)",
    "boost": r"boost/",
    "openssl": r"openssl/",
    "wslay": r"wslay/",
    "tsl": r"tsl/",
    "raft": r"raft(/|\.h$)",
    "prometheus": r"prometheus/",
    "toml": r"toml\+\+/",
    "curl": r"curl/",
    "posix": r"(sys|arpa|net|netinet|linux)/|\w+\.h$",
}

INCLUDE = re.compile(r'^\s*#\s*include\s*([<"])([^>"]+)[>"]', re.MULTILINE)


def longest(path: str, folders: Iterable[str]) -> str | None:
    """The innermost of `folders` that holds `path`."""
    inside = [f for f in folders if path.startswith(f + "/")]
    return max(inside, key=len) if inside else None


def library_of(header: str) -> str | None:
    """The library that an angle-bracketed header belongs to; None for std."""
    return next((name for name, pattern in LIBRARIES.items() if re.match(pattern, header)), None)


def is_actor_header(header: str, files: Container[str]) -> bool:
    return (re.fullmatch(r"actors/(?!core/|threads/)(\w+/)?\w+\.hpp", header) is not None
            and not header.startswith(("actors/webhooks/http_client", "actors/push/push_client",
                                       "actors/previews/preview_client", "actors/io/multiplexer",
                                       "actors/io/socket_batch", "actors/storage/erasure_rounds",
                                       "actors/admin/measured_actors"))
            and header.replace(".hpp", ".cpp") in files)


def is_own(path: str, header: str) -> bool:
    """Whether x.cpp or x_part.cpp includes x.hpp."""
    stem = header.removesuffix(".hpp")
    return re.fullmatch(re.escape(stem) + r"(_\w+)?\.[ch]pp", path) is not None


def complaints(path: str, text: str, files: Container[str]) -> Iterator[str]:
    """What is wrong with the includes of the file `path`."""
    layer = longest(path, LAYERS)
    allowed = LAYERS[layer] if layer else None
    if allowed is None:
        return
    folders, libraries = allowed
    extra = {name for pattern, names in EXCEPTIONS if re.fullmatch(pattern, path) for name in names}
    for bracket, header in INCLUDE.findall(text):
        generated = header.endswith((".capnp.h", ".mapping.hpp"))
        if bracket == "<" or generated:
            library = "capnp" if generated else library_of(header)
            if library and library not in libraries | extra:
                yield f"{path}: {layer} must not include {library} (<{header}>)"
            continue
        folder = longest(header, LAYERS)
        if folder is None:
            yield f"{path}: write \"{header}\" from the top of the tree"
        elif longest(header, folders | extra) != folder:
            yield f"{path}: {layer} must not include {folder} (\"{header}\")"
        elif layer == "actors" and is_actor_header(header, files) and not is_own(path, header):
            yield f"{path}: an actor must not include another actor's header (\"{header}\")"


def circles(files: dict[str, str]) -> Iterator[str]:
    """Headers that include each other, directly or not: one path for each circle."""
    includes = {path: [header for bracket, header in INCLUDE.findall(text)
                       if bracket == '"' and header in files]
                for path, text in files.items()}
    done: set[str] = set()
    path: list[str] = []

    def visit(at: str) -> Iterator[str]:
        if at in path:
            yield " -> ".join(path[path.index(at):] + [at])
            return
        if at in done:
            return
        path.append(at)
        for header in includes[at]:
            yield from visit(header)
        path.pop()
        done.add(at)

    for start in sorted(includes):
        yield from visit(start)


def check_tree() -> int:
    files = {}
    for folder in ("schema", "persistence", "actors", "node", "web", "tools", "tests"):
        for path in (ROOT / folder).rglob("*"):
            if "node_modules" in path.relative_to(ROOT).parts:
                continue
            if path.suffix in (".hpp", ".cpp", ".h", ".c", ".cc"):
                files[path.relative_to(ROOT).as_posix()] = path.read_text(encoding="utf-8")
    wrong = [line for path in sorted(files) for line in complaints(path, files[path], files)]
    wrong += [f"{circle}: a circle" for circle in circles(files)]
    for line in wrong:
        print(line)
    print(f"includes: {len(files)} files, {len(wrong)} complaints")
    return 1 if wrong else 0


def self_test() -> int:
    files = {"actors/chat/room.cpp", "actors/chat/inbox.cpp", "actors/threads/run_queue.cpp"}
    right = [
        ("schema/ids.hpp", "#include <vector>"),
        ("schema/client/codec.cpp", '#include "schema/client.capnp.h"\n#include <capnp/message.h>'),
        ("persistence/rocks/rocks_store.cpp", "#include <rocksdb/db.h>"),
        ("persistence/raft/library_types.hpp", "#include <raft.h>"),
        ("actors/core/room/room.cpp", '#include "actors/core/room/room.hpp"'),
        ("actors/chat/room.cpp", '#include "actors/chat/room.hpp"'),
        ("actors/chat/room_login.cpp", '#include "actors/chat/room.hpp"'),
        ("actors/chat/room.cpp", '#include "actors/contracts.hpp"'),
        ("actors/io/multiplexer.cpp", '#include "actors/threads/run_queue.hpp"'),
        ("actors/core/room/room.cpp", '#include "actors/core/mail/mail.hpp"'),
        ("actors/core/cluster/replica.hpp", '#include "persistence/store.hpp"'),
        ("actors/storage/journal.cpp", '#include "persistence/store.hpp"'),
        ("node/main.cpp", '#include "actors/chat/room.hpp"'),
        ("tools/bench/x.cpp", '#include "persistence/store.hpp"'),
        ("tools/parleyctl/x.cpp", '#include "persistence/store.hpp"'),
        ("tools/bench/x.cpp", '#include "tools/bench/y.hpp"'),
        ("tests/x.cpp", "#include <caf/all.hpp>"),
    ]
    wrong = [
        ("schema/ids.hpp", "#include <capnp/message.h>"),
        ("schema/keys.cpp", '#include "persistence/store.hpp"'),
        ("persistence/store.hpp", "#include <rocksdb/db.h>"),
        ("persistence/rocks/rocks_store.hpp", "#include <rocksdb/db.h>"),
        ("persistence/raft/group.hpp", "#include <raft.h>"),
        ("persistence/store.cpp", "#include <raft.h>"),
        ("actors/core/room/room.cpp", "#include <caf/all.hpp>"),
        ("actors/core/room/room.cpp", '#include "actors/core/inbox/inbox.hpp"'),
        ("actors/core/base/fifo.hpp", '#include "actors/core/mail/mail.hpp"'),
        ("tools/client/client.cpp", '#include "actors/core/mail/mail.hpp"'),
        ("actors/core/room/room.cpp", '#include "actors/contracts.hpp"'),
        ("actors/core/room/room.cpp", '#include "persistence/store.hpp"'),
        ("actors/chat/room.cpp", '#include "actors/chat/inbox.hpp"'),
        ("actors/chat/room.cpp", '#include "persistence/store.hpp"'),
        ("actors/chat/room.cpp", '#include "node/main.hpp"'),
        ("node/main.cpp", "#  include <rocksdb/db.h>"),
        ("tools/chat.cpp", '#include "actors/chat/room.hpp"'),
        ("tools/chat.cpp", '#include "persistence/store.hpp"'),
        ("node/main.cpp", '#include "tools/client.hpp"'),
        ("actors/chat/room.cpp", '#include "room.hpp"'),
    ]
    for path, text in right:
        assert not list(complaints(path, text, files)), (path, text)
    for path, text in wrong:
        assert list(complaints(path, text, files)), (path, text)
    around = {"a.hpp": '#include "b.hpp"', "b.hpp": '#include "c.hpp"', "c.hpp": '#include "b.hpp"'}
    assert list(circles(around)) == ["b.hpp -> c.hpp -> b.hpp"]
    assert not list(circles({**around, "c.hpp": ""}))
    print(f"includes: self-test of {len(right) + len(wrong)} cases passed")
    return 0


if __name__ == "__main__":
    sys.exit(self_test() if sys.argv[1:] == ["--self-test"] else check_tree())
