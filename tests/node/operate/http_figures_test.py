#!/usr/bin/env python3
"""Every HTTP answer is counted, and failures are logged with their tenant and without content."""
import collections
import pathlib
import re
import socket
import tempfile
import unittest

from app_backend import BACKEND, Requests, add_key
from http_node import Node
from webhook_receiver import wait_for


class HttpFigures(Requests):
    def setUp(self):
        self.log = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()), "log")
        self.node = self.enterContext(Node("--log-file", str(self.log)))
        self.key = add_key(self.node, *BACKEND)

    def counts(self):
        found = re.findall(r'^parley_http_requests_total\{route="(\w+)",status="(\d+)"\} (\d+)$',
                           self.node.metrics(), re.MULTILINE)
        return collections.Counter({(route, int(status)): int(n) for route, status, n in found})

    def test_answers_are_counted_by_route_and_status(self):
        ada = self.user()
        route = f"POST conversations/{ada.id}/messages"
        before = wait_for(lambda: sum((x := self.counts()).values()) == 1 and x)
        self.does(self.key, route, {"text": "hello"})
        for _ in range(2):
            self.refused("malformed", self.key, route, {"txt": "hello"})
        self.refused("login_first", "", route, {"text": "hello"})
        self.assertEqual(self.node.ask("GET", "/no/such/path").status, 404)
        self.stream(ada.token)
        self.assertEqual(wait_for(lambda: ("stream", 101) in (x := self.counts() - before) and x),
                         {("sendMessage", 201): 1, ("sendMessage", 400): 2,
                          ("sendMessage", 401): 1, ("none", 404): 1, ("stream", 101): 1})
        self.assertIn('parley_http_request_duration_seconds_count{route="sendMessage"} 4',
                      self.node.metrics())

    def test_a_failure_is_logged_with_its_tenant_and_its_request(self):
        self.does(self.key, "PUT users/id:ada", {}, Parley_Tenant="north")
        said = self.ask(self.key, "POST conversations/key:private-room/messages",
                        {"text": "private text"}, Parley_Tenant="north")
        line, = wait_for(lambda: re.findall("event=http-failed.*", self.log.read_text()))
        self.assertRegex(line, "route=sendMessage status=404 code=unknown_conversation ms=[0-9]+ "
                               f"tenant=north request={said.fields['Parley-Request']}$")
        self.assertNotIn("private", self.log.read_text())

    def test_a_slow_answer_is_logged(self):
        ada, bob = self.user(), self.user()
        silent = self.enterContext(socket.create_server(("127.0.0.1", 0)))
        self.operate("POST webhooks", {"url": f"http://127.0.0.1:{silent.getsockname()[1]}/",
                                       "before_send": True, "fail": "open", "timeout_ms": 1100})
        self.send(ada.token, f"@{bob.name}", "waits for the hook")
        wait_for(lambda: re.search(r"event=http-slow route=sendMessage status=20\d ms=\d{4}",
                                   self.log.read_text()))


if __name__ == "__main__":
    unittest.main()
