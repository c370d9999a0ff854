#!/usr/bin/env python3
"""What monitoring sees of a node, by a real Prometheus.

It scrapes a node that is used, and knows everything that the dashboard and the alerts in
docs/monitoring ask for; its promtool finds the rules and the text of /metrics in order.
"""
import contextlib
import json
import os
import re
import select
import socket
import subprocess
import sys
import tempfile
import time
import unittest
import urllib.error
import urllib.parse
import urllib.request

from ports import free_port

BIN = os.environ["PARLEY_BIN"]
DOCS = os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../docs/monitoring")
PATIENCE = 60

# A node on its own has no groups, and this one no certificates, backups or expiring keys.
ONLY_OF_OTHERS = {"parley_groups_led", "parley_groups_without_leader",
                  "parley_settings_differ", "parley_unfit_to_lead", "parley_elections_total",
                  "parley_replica_lag_entries", "parley_links_broken", "parley_clock_skew_seconds",
                  "parley_backup_last_timestamp_seconds",
                  "parley_backup_verified_timestamp_seconds", "parley_backup_lag_seconds",
                  "parley_certificate_expires_timestamp_seconds",
                  "parley_key_expires_timestamp_seconds",
                  "parley_push_results_total", "parley_push_lanes_paused",
                  "parley_push_lanes_throttled"}


def fetch(url, patience=10):
    with urllib.request.urlopen(url, timeout=patience) as answer:
        return answer.read().decode()


def wait_for(what, look):
    until = time.monotonic() + PATIENCE
    while time.monotonic() < until:
        try:
            if found := look():
                return found
        except (urllib.error.URLError, ConnectionError, json.JSONDecodeError):
            pass
        time.sleep(0.1)
    sys.exit(f"waited in vain for {what}")


def names_in(text):
    """Of figures, without what Prometheus adds to those of histograms."""
    found = set(re.findall(r"\b(?:parley|process)_[a-z_]+", text))
    return {re.sub(r"_(bucket|sum|count)$", "", x) for x in found} - {"parley_"}


class Monitoring(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.place = tempfile.TemporaryDirectory(prefix="parley-monitoring-")
        dir_ = cls.place.name
        cls.clients, cls.http, cls.port = free_port(), free_port(), free_port()
        cls.node = subprocess.Popen(
            [os.path.join(BIN, "parleyd"), "--data-dir", f"{dir_}/data", "--listen",
             f"127.0.0.1:{cls.clients}", "--admin-listen", "none", "--http-listen",
             f"127.0.0.1:{cls.http}"], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        wait_for("the node", lambda: fetch(f"http://127.0.0.1:{cls.http}/readyz") == "ok\n")
        subprocess.run(
            [os.path.join(BIN, "parley-swarm"), "--connect", f"127.0.0.1:{cls.clients}",
             "--service-token", f"{dir_}/data/service.token", "--users", "10", "--seconds", "2"],
            check=True, stdout=subprocess.DEVNULL)
        with open(f"{dir_}/prometheus.yml", "w") as file:
            file.write("global: {scrape_interval: 1s, evaluation_interval: 1s}\n"
                       f"rule_files: ['{os.path.abspath(DOCS)}/alerts.yml']\n"
                       "scrape_configs: [{job_name: parley, static_configs: "
                       f"[{{targets: ['127.0.0.1:{cls.http}']}}]}}]\n")
        cls.prometheus = subprocess.Popen(
            ["prometheus", f"--config.file={dir_}/prometheus.yml",
             f"--storage.tsdb.path={dir_}/tsdb",
             f"--web.listen-address=127.0.0.1:{cls.port}", "--log.level=error"],
            stdout=subprocess.DEVNULL)

    @classmethod
    def tearDownClass(cls):
        for process in (cls.prometheus, cls.node):
            process.kill()
            process.wait()
        cls.place.cleanup()

    def ask(self, path, **query):
        text = fetch(f"http://127.0.0.1:{self.port}/api/v1/{path}?" + urllib.parse.urlencode(query))
        return json.loads(text)["data"]

    def test_a_real_prometheus_knows_all_that_the_dashboard_and_the_alerts_name(self):
        stored = "parley_messages_stored_total"
        wait_for("a scrape", lambda: self.ask("query", query=stored)["result"])
        known = names_in(" ".join(self.ask("label/__name__/values")))
        for name in ("grafana.json", "alerts.yml"):
            with open(os.path.join(DOCS, name)) as file:
                asked = names_in(file.read()) - ONLY_OF_OTHERS
            self.assertGreater(len(asked), 5)
            self.assertEqual(asked - known, set(), name)

    def test_every_query_of_the_dashboard_is_one(self):
        with open(os.path.join(DOCS, "grafana.json")) as file:
            panels = json.load(file)["panels"]
        for panel in panels:
            for target in panel["targets"]:
                query = target["expr"].replace("$node", ".*").replace("$__rate_interval", "1m")
                self.ask("query", query=query)  # An error is an HTTP status.

    def test_the_alerts_are_loaded_and_none_rings(self):
        groups = wait_for("the rules", lambda: self.ask("rules")["groups"])
        rules = wait_for("their evaluation", lambda: (
            all(rule["health"] == "ok" for rule in self.ask("rules")["groups"][0]["rules"])
            and self.ask("rules")["groups"][0]["rules"]))
        self.assertEqual(len(groups[0]["rules"]), len(rules))
        self.assertEqual([x["name"] for x in rules if x["state"] == "firing"], [])

    def test_each_alert_rings_when_it_should(self):
        told = os.path.join(os.path.dirname(os.path.abspath(__file__)), "alerts_test.yml")
        tested = subprocess.run(["promtool", "test", "rules", told], text=True,
                                capture_output=True, check=False)
        self.assertEqual(tested.returncode, 0, tested.stdout + tested.stderr)
        with open(told) as file, open(os.path.join(DOCS, "alerts.yml")) as rules:
            self.assertEqual(set(re.findall(r'alertname="(\w+)"', file.read())),
                             set(re.findall(r"alert: (\w+)", rules.read())))

    def test_promtool_has_nothing_to_say_of_the_figures(self):
        text = fetch(f"http://127.0.0.1:{self.http}/metrics")
        checked = subprocess.run(["promtool", "check", "metrics"], input=text, text=True,
                                 capture_output=True, check=False)
        self.assertEqual(checked.stderr + checked.stdout, "")

    def test_a_probe_waits_for_no_scraper(self):
        others = [socket.create_connection(("127.0.0.1", self.http)) for _ in range(20)]
        for other in others[:10]:  # The others say nothing at all.
            other.sendall(b"GET /metrics HTTP/1.1\r\nHost: node\r\n\r\n")
        # The node gives up those who say nothing after 5 s.
        self.assertEqual(fetch(f"http://127.0.0.1:{self.http}/healthz", patience=4), "ok\n")
        for other in others:
            other.close()

    def exchange(self, request):
        with socket.create_connection(("127.0.0.1", self.http), timeout=PATIENCE) as line:
            line.sendall(request)
            return line.makefile("rb").read().decode()

    def test_a_request_that_is_too_large_is_refused_before_its_end(self):
        post = b"POST /v1/erasures HTTP/1.1\r\nHost: node\r\n"
        for request, refusal in (
                (b"GET /" + b"a" * 20000, "431 .* 16384 bytes"),
                (b"GET /healthz HTTP/1.1\r\n" + b"X: a\r\n" * 4000, "431 .* 16384 bytes"),
                (post + b"Content-Length: 70000\r\n\r\n", "413 .* 65536 bytes"),
                (post + b"Transfer-Encoding: chunked\r\n\r\n"
                 + (b"1000\r\n" + bytes(4096) + b"\r\n") * 17, "413 .* 65536 bytes")):
            self.assertRegex(self.exchange(request), "(?s)^HTTP/1.1 " + refusal)

    def test_a_request_that_trickles_is_refused(self):
        with socket.create_connection(("127.0.0.1", self.http)) as line:
            line.sendall(b"GET /metrics HTTP/1.1\r\n")
            until = time.monotonic() + PATIENCE
            while not select.select([line], [], [], 0.5)[0]:
                self.assertLess(time.monotonic(), until)
                line.sendall(b"X: a\r\n")
            self.assertRegex(line.recv(1000).decode(), "(?s)^HTTP/1.1 408 .* within 5 s")

    def test_silent_connections_make_room_for_a_probe(self):
        with contextlib.ExitStack() as stack:
            silent = [stack.enter_context(socket.create_connection(("127.0.0.1", self.http)))
                      for _ in range(64)]
            self.assertEqual(fetch(f"http://127.0.0.1:{self.http}/healthz", PATIENCE), "ok\n")
            refused = select.select(silent, [], [], 0)[0]
            self.assertRegex(refused[0].recv(1000).decode(), "^HTTP/1.1 408 ")

    def test_an_answer_to_head_has_no_body(self):
        said = self.exchange(b"HEAD /readyz?all HTTP/1.0\r\n\r\n")
        self.assertRegex(said, "(?s)^HTTP/1.1 200 .*Content-Length: 3\r\n.*\r\n\r\n$")

    def test_a_burst_of_connections_is_queued_whole(self):
        # The kernel accepts them at once, or drops them and lets them ask again after 1 s.
        others = [socket.create_connection(("127.0.0.1", self.http), timeout=0.9)
                  for _ in range(200)]
        for other in others:
            other.close()

    def test_what_is_not_there_is_not_found(self):
        with self.assertRaises(urllib.error.HTTPError) as refused:
            fetch(f"http://127.0.0.1:{self.http}/admin")
        self.assertEqual(refused.exception.code, 404)


if __name__ == "__main__":
    unittest.main()
