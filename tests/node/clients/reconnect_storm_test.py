#!/usr/bin/env python3
"""A node makes no TLS handshake for a client that has left."""
import contextlib
import http.client
import os
import signal
import socket
import ssl
import subprocess
import tempfile
import unittest
from collections.abc import Iterator

from http_node import PATIENCE, Node


class ReconnectStorm(unittest.TestCase):
    def setUp(self) -> None:
        folder = self.enterContext(tempfile.TemporaryDirectory(prefix="parley-storm-"))
        certificate, key = f"{folder}/cert.pem", f"{folder}/key.pem"
        subprocess.run(["openssl", "req", "-x509", "-nodes", "-newkey", "rsa:2048", "-keyout", key,
                        "-out", certificate, "-subj", "/CN=localhost", "-addext",
                        "subjectAltName=IP:127.0.0.1"], check=True, capture_output=True)
        self.node = self.enterContext(Node("--tls-cert", certificate, "--tls-key", key))
        self.client = ssl.create_default_context(cafile=certificate)

    @contextlib.contextmanager
    def node_stopped(self) -> Iterator[None]:
        self.node.process.send_signal(signal.SIGSTOP)
        os.waitid(os.P_PID, self.node.process.pid, os.WSTOPPED)
        yield
        self.node.process.send_signal(signal.SIGCONT)

    def client_hello(self) -> bytes:
        outgoing = ssl.MemoryBIO()
        with self.assertRaises(ssl.SSLWantReadError):
            self.client.wrap_bio(ssl.MemoryBIO(), outgoing,
                                 server_hostname="127.0.0.1").do_handshake()
        return outgoing.read()

    def send(self, first: bytes, leaves: bool) -> socket.socket:
        """A client that leaves closes only its side, so that the test can read the response."""
        result = self.enterContext(
            socket.create_connection(("127.0.0.1", self.node.port), PATIENCE))
        result.sendall(first)
        if leaves:
            result.shutdown(socket.SHUT_WR)
        return result

    def test_only_clients_that_have_stayed_get_a_handshake(self) -> None:
        leaving = [i % 3 != 0 for i in range(90)]
        with self.node_stopped():
            clients = [self.send(self.client_hello(), x) for x in leaving]
        self.assertEqual([x.recv(1) for x in clients], [b"" if x else b"\x16" for x in leaving])
        web = http.client.HTTPSConnection("127.0.0.1", self.node.port, timeout=PATIENCE,
                                          context=self.client)
        self.addCleanup(web.close)
        web.request("GET", "/v1/limits")
        self.assertEqual(web.getresponse().status, 200)

    def test_a_client_without_tls_is_told_so_after_it_has_closed_its_side(self) -> None:
        with self.node_stopped():
            client = self.send(b"GET /v1/limits HTTP/1.0\r\n\r\n", leaves=True)
        with client.makefile("rb") as response:
            self.assertIn(b"this port speaks TLS", response.read())


if __name__ == "__main__":
    unittest.main()
