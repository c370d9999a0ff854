#!/usr/bin/env python3
"""The unit, the manuals, the completions and the file of options, as they are installed."""
import os
import re
import shlex
import socket
import subprocess
import unittest

from http_node import PATIENCE, Node
from installation import BIN, SOURCE, Installed, output_of

PROGRAMS = {"parley": 1, "parley-swarm": 1, "parleyctl": 8, "parleyd": 8}


def options_of(program: str) -> list[str]:
    found = re.findall(r"^  (--[a-z0-9-]+)", output_of(BIN / program, "--help"), re.MULTILINE)
    assert found
    return found


class InstallTest(Installed):
    folder = "100% of parley"

    def test_the_unit_starts_the_program_of_this_prefix_and_is_notified(self) -> None:
        unit = (self.prefix / "lib/systemd/system/parleyd.service").read_text()
        line = re.search(r"^ExecStart=(.*)", unit, re.MULTILINE)[1]
        command = shlex.split(line % ())
        self.assertEqual(command[0], str(self.prefix / "bin/parleyd"))
        manager = self.enterContext(socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM))
        manager.bind(str(self.place / "notify"))
        manager.settimeout(PATIENCE)
        node = self.enterContext(subprocess.Popen(command, env={
            "NOTIFY_SOCKET": manager.getsockname(), "PARLEY_CONFIG_FILE": os.devnull,
            "PARLEY_DATA_DIR": str(self.place / "data"), "PARLEY_LISTEN": "127.0.0.1:0",
            "PARLEY_ADMIN_LISTEN": "none", "PARLEY_HTTP_LISTEN": "none"}))
        self.addCleanup(node.kill)
        self.assertEqual(manager.recv(100), b"READY=1\nSTATUS=on its own")

    def test_the_programs_load_the_runtime_libraries_of_this_prefix(self) -> None:
        for name in PROGRAMS:
            loaded = output_of("ldd", self.prefix / "bin" / name)
            for library in "libstdc++.so.6", "libgcc_s.so.1":
                self.assertIn(f"{library} => {self.prefix}/lib/parleyd/{library} ", loaded)

    def test_a_node_takes_every_default_of_the_commented_file(self) -> None:
        text = (self.prefix / "share/doc/parleyd/examples/parley.toml").read_text()
        self.assertNotRegex(text, r"(?m)^[^#\n]")
        self.assertIn('#data-dir = "/var/lib/parley"', text)
        defaults = re.findall(r"^#([a-z-]+ = [^A-Z\n]+)$", text, re.MULTILINE)
        self.assertIn("replicas = 3", defaults)
        (self.place / "all.toml").write_text("\n".join(defaults))
        with Node("--config", str(self.place / "all.toml")) as node:
            self.assertTrue(node.register("ada"))

    def test_the_schema_for_clients_compiles_where_it_is_installed(self) -> None:
        self.assertIn("struct ClientFrame", output_of(
            "capnp", "compile", "-ocapnp", self.prefix / "share/parley/client.capnp"))

    def test_manuals_have_every_option_and_no_warning(self) -> None:
        for name, section in (PROGRAMS | {"parley.toml": 5}).items():
            page = self.prefix / f"share/man/man{section}/{name}.{section}"
            self.assertEqual(output_of("groff", "-man", "-Tutf8", "-ww", "-z", page), "")
            shown = output_of("groff", "-man", "-Tascii", "-P-cbou", page)
            for word in options_of(name) if name in PROGRAMS else ["PARLEY_TLS_KEY_FILE"]:
                self.assertIn(word, shown)

    def offers(self, line: str) -> dict[str, list[str]]:
        """What each shell offers at the end of a line."""
        name = line.split()[0]
        scripts = {
            "bash": f'source "$SHARE/bash-completion/completions/{name}"; COMP_WORDS=({line}); '
                    f'COMP_CWORD={line.count(" ")}; _{name}; echo "${{COMPREPLY[@]}}"',
            "zsh": f'fpath=("$SHARE/zsh/site-functions"); autoload _{name}; words=({line}); '
                   f'CURRENT=$#words; compadd() {{ echo $@ }}; _{name}',
            "fish": f'set fish_complete_path "$SHARE/fish/vendor_completions.d"; '
                    f'complete -C "{line}"'}
        return {shell: output_of(shell, "-c", script, SHARE=str(self.prefix / "share"),
                                 HOME=str(self.place), PATH=f"{BIN}:{os.defpath}").split()
                for shell, script in scripts.items()}

    def test_shells_complete_options_and_the_commands_of_commands(self) -> None:
        for name in PROGRAMS:
            for shell, words in self.offers(f"{name} --").items():
                self.assertLessEqual(set(options_of(name)), set(words), shell)
        for shell, words in self.offers("parleyctl --timeout 1 cluster r").items():
            self.assertIn("replace", words, shell)
            self.assertNotIn("room", words, shell)

    def test_there_is_one_version(self) -> None:
        version = output_of("pkg-config", "--modversion", "parley-client",
                            PKG_CONFIG_PATH=str(self.prefix / "lib/pkgconfig")).strip()
        for name in PROGRAMS:
            self.assertRegex(output_of(BIN / name, "--version"),
                             rf"^{name} {re.escape(version)}(\+[0-9a-f]{{8,}})?\n$")
        changelog = (SOURCE / "packaging/debian/changelog").read_text()
        self.assertIn(f"({version})", changelog.splitlines()[0])
        images = {tag for x in (SOURCE / "packaging").rglob("*.yaml")
                  for tag in re.findall(r"image: \S+:(\S+)", x.read_text())}
        self.assertEqual(images, {version})

    def test_health_needs_no_key(self) -> None:
        with Node() as node:
            health = [BIN / "parleyctl", "health", "--http", f"127.0.0.1:{node.monitoring}"]
            node.ctl("drain")
            self.assertEqual(output_of(*health), "healthy\n")
            self.assertEqual(subprocess.call([*health, "--ready"]), 1)
        self.assertEqual(subprocess.call(health), 3)


if __name__ == "__main__":
    unittest.main()
