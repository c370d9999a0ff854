"""`parleyd --dev` calls the hosts that are named, and from a container that container's host.

The test has a network of its own, in which all these hosts are addresses of the loopback device.
"""
import pathlib
import subprocess
import tempfile
import unittest

from dev_node import Development
from http_node import PARLEYD
from own_network import enter_own_network, ip
from webhook_receiver import Receiver, wait_for

BACKEND, GATEWAY, PODMAN = "10.1.0.2", "10.1.0.1", "169.254.1.2"
SECRET = "whsec_" + "A" * 32
ALLOWED, REFUSED = 201, 403


class Hosts(Development):
    def name_hosts(self, text: str) -> None:
        HOSTS.write_text(f"127.0.0.1 localhost\n{text}\n")

    def begin_with_hook(self, address: str, host: str, *options: str) -> None:
        """The hook listens at `address`, has `host` in its URL, and refuses all messages."""
        self.hook = self.enterContext(Receiver(address=address))
        self.hook.secret = SECRET
        self.hook.answer = lambda x: (200, {"allow": x["about"] != "message"})
        self.url = self.hook.url.replace("localhost", host)
        self.begin(*options, SECRET=SECRET, setup=f"""[webhooks.check]
            url = "{self.url}"
            secret = {{ env = "SECRET" }}
            before_send = true
            fail = "closed"
            timeout_ms = 5000""")

    def status_of_send(self) -> int:
        return self.node.ask("POST", f"/v1/{self.here}/messages", {"text": "hello"},
                             Authorization=f"Bearer {self.ada.token}").status

    def test_a_named_host_is_called(self) -> None:
        self.name_hosts(f"{BACKEND} backend")
        for host in "backend", BACKEND:
            self.begin_with_hook(BACKEND, host, "--dev-host", "other", "--dev-host", host.upper())
            self.assertEqual(self.status_of_send(), REFUSED)

    def test_an_api_key_may_point_a_webhook_at_a_named_host(self) -> None:
        receiver = self.enterContext(Receiver(address=BACKEND))
        self.begin("--dev-host", BACKEND, setup="")
        url = receiver.url.replace("localhost", BACKEND)
        added = self.node.operate("POST", "webhooks", {"url": url}, self.key)
        receiver.secret = added.json["secret"]
        self.send(self.ada.token, self.room, "hello")
        self.assertEqual(receiver.texts_up_to("hello"), ["hello"])

    def test_a_hook_at_another_host_is_not_called_and_the_log_says_so_once(self) -> None:
        self.name_hosts(f"{BACKEND} backend host.docker.internal")
        for host, options in [("backend", ["--dev-container", "--dev-host", "other"]),
                              ("host.docker.internal", [])]:
            log = self.enterContext(tempfile.NamedTemporaryFile("r"))
            self.begin_with_hook(BACKEND, host, "--log-file", log.name, *options)
            self.assertEqual([self.status_of_send(), self.status_of_send()], [ALLOWED, ALLOWED])
            self.assertEqual(self.hook.signatures, [])
            text = wait_for(pathlib.Path(log.name).read_text)
            self.assertEqual(text.count("event=hook-not-called"), 1, text)
            self.assertRegex(text, f"{self.url}.*--dev-host")

    def test_a_container_reaches_its_host_under_each_engine(self) -> None:
        for names, address, hosts in [
                (f"{BACKEND} host.docker.internal", BACKEND, ["localhost", "host.docker.internal"]),
                (f"{PODMAN} host.containers.internal", PODMAN, ["127.0.0.1"]),
                ("", GATEWAY, ["localhost", "host.docker.internal", GATEWAY]),
                ("", "127.0.0.1", ["localhost"])]:  # With --network host.
            self.name_hosts(names)
            for host in hosts:
                with self.subTest(address=address, host=host):
                    self.begin_with_hook(address, host, "--dev-container")
                    self.assertEqual(self.status_of_send(), REFUSED)

    def test_bad_usage_names_its_cause(self) -> None:
        for words, cause in [("--dev --dev-host backend:3000", "without a scheme or a port"),
                             ("--dev --dev-host http://backend", "without a scheme or a port"),
                             ("--dev --dev-host 10.1.0.0/16", "a host name or an IP address"),
                             ("--dev --webhook-allow 10.1.0.2", "--dev-host"),
                             ("--dev-host backend", "requires --dev"),
                             ("--dev-container", "requires --dev")]:
            done = subprocess.run([PARLEYD, *words.split()], capture_output=True, text=True,
                                  check=False)
            self.assertEqual(done.returncode, 2, words)
            self.assertIn(cause, done.stderr)


if __name__ == "__main__":
    enter_own_network()
    for own in BACKEND, GATEWAY, PODMAN:
        ip(f"address add {own}/32 dev lo")
    ip(f"route add default via {GATEWAY}")
    with tempfile.TemporaryDirectory() as place:
        HOSTS = pathlib.Path(place, "hosts")
        for file, content in (HOSTS, ""), (pathlib.Path(place, "nsswitch.conf"), "hosts: files\n"):
            file.write_text(content)
            subprocess.run(["mount", "--bind", file, f"/etc/{file.name}"], check=True)
        unittest.main()
