#!/usr/bin/env python3
"""The settings in docs/proxies work as they are, and check-web finds what is missing."""
import json
import os
import pathlib
import socket
import subprocess
import tempfile
import time
import unittest

from ports import free_port

BIN = os.environ["PARLEY_BIN"]
PROXIES = pathlib.Path(__file__).resolve().parents[3] / "docs/proxies"
PATIENCE = 30


def wait_until_somebody_listens(port: int) -> None:
    until = time.monotonic() + PATIENCE
    while time.monotonic() < until:
        with socket.socket() as probe:
            if probe.connect_ex(("127.0.0.1", port)) == 0:
                return
        time.sleep(0.02)
    raise TimeoutError(port)


class ProxiesTest(unittest.TestCase):
    """A node with a port for proxies, and a certificate for these."""

    def setUp(self) -> None:
        self.place = tempfile.TemporaryDirectory(prefix="parley-proxy-")
        self.data = f"{self.place.name}/data"
        self.web = free_port()
        self.port = free_port()
        self.node = subprocess.Popen(
            [os.path.join(BIN, "parleyd"), "--data-dir", self.data, "--listen", "127.0.0.1:0",
             "--tls-self-signed", "--admin-listen", "none", "--http-listen", "none",
             "--web-listen", f"127.0.0.1:{self.web}", "--trusted-proxy", "127.0.0.1"],
            stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
        self.node.stdout.readline()  # Its ports are open before its certificate is written.

    def tearDown(self) -> None:
        self.node.kill()
        self.node.communicate()
        self.place.cleanup()

    def look(self) -> dict[str, str]:
        """What is missing, by what it is for."""
        done = subprocess.run(
            [os.path.join(BIN, "parleyctl"), "--json", "check-web",
             f"https://127.0.0.1:{self.port}"], capture_output=True, text=True, check=False,
            env=os.environ | {"SSL_CERT_FILE": f"{self.data}/tls.cert"})
        self.assertEqual(done.stderr, "")
        found = {x["what"]: x["missing"] for x in json.loads(done.stdout)}
        self.assertEqual(done.returncode == 0, not any(found.values()))
        return found

    def through_nginx(self, *without: str) -> dict[str, str]:
        """What is found if these lines are missing."""
        text = (PROXIES / "nginx.conf").read_text(encoding="utf-8")
        for line in without:
            self.assertIn(line, text)
            text = text.replace(line, "")
        for old, new in (("listen 443 ssl", f"listen 127.0.0.1:{self.port} ssl"),
                         ("127.0.0.1:7714", f"127.0.0.1:{self.web}"),
                         ("/etc/ssl/chat.example.org.pem", f"{self.data}/tls.cert"),
                         ("/etc/ssl/chat.example.org.key", f"{self.data}/tls.key")):
            self.assertIn(old, text)
            text = text.replace(old, new)
        kept = "".join(f"{x}_temp_path {self.place.name}/{x};"
                       for x in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
        path = pathlib.Path(self.place.name) / "nginx.conf"
        path.write_text(f"daemon off; pid {self.place.name}/pid; error_log stderr;"
                        f"events {{}} http {{ access_log off; {kept} {text} }}", encoding="utf-8")
        return self.through(["/usr/sbin/nginx", "-e", "stderr", "-c", str(path)])

    def through(self, command: list[str]) -> dict[str, str]:
        proxy = subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
                                 env=os.environ | {"HOME": self.place.name})
        try:
            wait_until_somebody_listens(self.port)
            return self.look()
        finally:
            proxy.terminate()
            proxy.wait()

    def test_nginx_lets_everything_pass(self) -> None:
        self.assertEqual(set(self.through_nginx().values()), {""})

    def test_each_line_that_nginx_lacks_is_named(self) -> None:
        for line, what in (("proxy_set_header Host $http_host;", "pages"),
                           ("proxy_set_header Upgrade $http_upgrade;", "WebSocket"),
                           ("client_max_body_size 0;", "uploads")):
            with self.subTest(line):
                missing = {x: y for x, y in self.through_nginx(line).items() if y}
                self.assertEqual(set(missing), {what})
                self.assertIn(line.rstrip(";"), missing[what])

    def test_caddy_lets_everything_pass(self) -> None:
        text = (PROXIES / "Caddyfile").read_text(encoding="utf-8")
        self.assertIn("chat.example.org {", text)
        text = text.replace("127.0.0.1:7714", f"127.0.0.1:{self.web}").replace(
            "chat.example.org {",
            f"https://127.0.0.1:{self.port} {{\n  tls {self.data}/tls.cert {self.data}/tls.key")
        path = pathlib.Path(self.place.name) / "Caddyfile"
        path.write_text("{\n  admin off\n  auto_https disable_redirects\n}\n" + text,
                        encoding="utf-8")
        self.assertEqual(set(self.through(
            ["/usr/bin/caddy", "run", "--adapter", "caddyfile", "--config", str(path)]).values()),
            {""})


if __name__ == "__main__":
    unittest.main()
