#!/usr/bin/python3
"""The tarball works with its own C library: old_glibc_test.py FOLDER

old_glibc.sh runs this inside its system, which has a network of its own. It changes /etc there.
"""
import http.server
import os
import queue
import socket
import ssl
import subprocess
import sys
import tarfile
import tempfile
import threading
import unittest
from pathlib import Path

[TARBALL] = Path(sys.argv.pop(1)).glob("parley-*-linux-*.tar.gz")
PATIENCE = 60
called = queue.SimpleQueue[str]()


def answer_names(server: socket.socket) -> None:
    """As a DNS server for which every name has the address 127.0.0.1, and no other record."""
    while True:
        query, asker = server.recvfrom(512)
        question = query[12:query.index(0, 12) + 5]
        record = b"\xc0\x0c\0\1\0\1\0\0\0\1\0\4\x7f\0\0\1" if question[-4:-2] == b"\0\1" else b""
        counts = bytes([0, 1, 0, bool(record), 0, 0, 0, 0])
        server.sendto(query[:2] + b"\x81\x80" + counts + question + record, asker)


class Provider(http.server.BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        called.put(self.headers["Host"])
        self.send_error(404)


class OldGlibc(unittest.TestCase):
    place: Path
    programs: Path

    @classmethod
    def setUpClass(cls) -> None:
        cls.place = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        with tarfile.open(TARBALL) as files:
            files.extractall(cls.place)
        [cls.programs] = cls.place.glob("parley-*/bin")
        os.chdir(cls.place)

        subprocess.run("openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=test -keyout test.key "
                       "-out test.pem -addext subjectAltName=DNS:dns.test,DNS:hosts.test".split(),
                       check=True, capture_output=True)
        Path("/etc/pki/tls/certs/ca-bundle.crt").write_text(Path("test.pem").read_text())
        Path("/etc/hosts").write_text("127.0.0.1 hosts.test\n")
        Path("/etc/resolv.conf").write_text("nameserver 127.0.0.1\n")
        names = socket.socket(type=socket.SOCK_DGRAM)
        names.bind(("127.0.0.1", 53))
        threading.Thread(target=answer_names, args=[names], daemon=True).start()

        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain("test.pem", "test.key")
        provider = http.server.HTTPServer(("127.0.0.1", 443), Provider)
        provider.socket = tls.wrap_socket(provider.socket, server_side=True)
        threading.Thread(target=provider.serve_forever, daemon=True).start()

    def start(self, *options: str) -> subprocess.Popen[str]:
        node = self.enterContext(subprocess.Popen(
            [self.programs / "parleyd", *options], stdout=subprocess.PIPE, text=True))
        self.addCleanup(node.terminate)
        self.assertIn("listens for clients", node.stdout.readline() if node.stdout else "")
        return node

    def test_the_node_uses_its_own_c_library_here(self) -> None:
        self.assertEqual(os.confstr("CS_GNU_LIBC_VERSION"), "glibc 2.28")
        self.assertIn("/lib/glibc/libc.so", Path(f"/proc/{self.start().pid}/maps").read_text())

    def test_the_node_calls_a_host_by_its_name_and_trusts_the_systems_authorities(self) -> None:
        for host in ("dns.test", "hosts.test"):
            node = self.start("--jwt-jwks", f"https://{host}/keys",
                              "--jwt-issuer", host, "--jwt-audience", "chat")
            while called.get(timeout=PATIENCE) != host:
                continue
            node.terminate()
            self.assertEqual(node.wait(PATIENCE), 0)

    def test_a_client_resolves_a_name_and_trusts_the_systems_authorities(self) -> None:
        self.start("--tls-cert", "test.pem", "--tls-key", "test.key")
        subprocess.run([self.programs / "parley", "--connect", "dns.test:7710", "--tls", "--user",
                        "service", "--token-file", "parley-data/service.token", "import", "ada"],
                       check=True)


if __name__ == "__main__":
    unittest.main()
