"""`./run --cluster` starts, keeps and stops a cluster, and kills and restarts its nodes."""
import os
import re
import signal
import socket
import subprocess
import tempfile
import unittest
from pathlib import Path

from built_clone import make_clone
from http_node import PATIENCE
from own_network import enter_own_network
from webhook_receiver import wait_for


def listening() -> list[int]:
    """Returns the nodes whose port for clients is open."""
    def is_open(node: int) -> bool:
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", 7700 + 10 * node)) == 0
    return [x for x in range(1, 10) if is_open(x)]


class LocalCluster(unittest.TestCase):
    def setUp(self) -> None:
        self.clone = Path(self.enterContext(tempfile.TemporaryDirectory()))
        make_clone(self.clone, "parleyd")

    def call(self, command: str, status: int = 0) -> str:
        done = subprocess.run(
            command, shell=True, cwd=self.clone, text=True, timeout=2 * PATIENCE, check=False,
            env=os.environ | {"XDG_CONFIG_HOME": str(self.clone), "PARLEY_PASSWORD": "some words"},
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.assertEqual(done.returncode, status, done.stdout)
        return done.stdout

    def start(self, *options: str) -> dict[str, str]:
        """Returns the commands that it prints, by their labels."""
        self.cluster = self.enterContext(subprocess.Popen(
            ["./run", *options], cwd=self.clone, text=True, stdout=subprocess.PIPE,
            start_new_session=True,
            preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL)))
        self.addCleanup(self.cluster.terminate)
        output = ""
        for line in self.cluster.stdout or []:
            output += line
            if "restart it" in line:
                return dict(re.findall(r"(?m)^  (\w+ [\w ]+?)  +(\./.*)", output))
        self.fail(output)

    def press_ctrl_c(self) -> None:
        os.killpg(self.cluster.pid, signal.SIGINT)
        self.assertEqual((self.cluster.wait(PATIENCE), listening()), (0, []))

    def test_its_printed_commands_work_and_its_data_outlives_ctrl_c(self) -> None:
        printed = self.start("--cluster", "3")
        self.assertRegex(self.call(printed["inspect it"]), r"(?m)^ +3 .* yes$")
        self.assertIn("lost 0", self.call(printed["load it"] + " --users 2 --seconds 1 --rate 10"))
        self.call("build/bin/parley --user ada register && build/bin/parley --user bob register")
        self.call(printed["kill a node"])
        self.assertEqual(listening(), [1, 3])
        self.call("build/bin/parley --user ada send --to bob 'still there'")
        self.call(printed["restart it"])
        self.assertEqual(listening(), [1, 2, 3])
        self.assertIn("running already", self.call("./run --cluster 3", 1))
        self.assertIn("no node '4'", self.call("./run --kill 4", 2))
        self.press_ctrl_c()

        self.assertIn("has a cluster of 3 nodes", self.call("./run --cluster 5", 2))
        self.start("--cluster=3")
        self.assertIn("still there", self.call("build/bin/parley --user bob history --to ada"))

    def test_every_node_gets_the_other_options_and_none_outlives_the_script(self) -> None:
        self.start("--log-format", "json", "--cluster", "4")
        for node in 1, 2, 3, 4:
            log = self.clone / f"parley-cluster/node{node}.log"
            wait_for(lambda: '"event":' in log.read_text())
        self.cluster.kill()
        wait_for(lambda: not listening())

    def test_a_node_that_cannot_start_stops_all_and_its_error_is_shown(self) -> None:
        with socket.create_server(("127.0.0.1", 7721)):
            self.assertRegex(self.call("./run --cluster 3", 1), r"node 2 is down.*\n.*7721")
        self.assertEqual(listening(), [])

    def test_bad_usage_names_its_cause(self) -> None:
        for words, status, cause in [("--cluster", 2, "from 3 to 9"),
                                     ("--cluster 2", 2, "from 3 to 9, not '2'"),
                                     ("--cluster 3 --listen=:1", 2, "sets --listen"),
                                     ("--cluster 3 --dev", 2, "--dev runs one node"),
                                     ("--kill", 2, "the number of one node"),
                                     ("--restart 2", 1, "no cluster is running")]:
            self.assertIn(cause, self.call(f"./run {words}", status))
        self.assertFalse((self.clone / "parley-cluster").exists())
        self.assertRegex(self.call("./run --help"), r"(?s)--cluster 3.*--data-dir")


if __name__ == "__main__":
    enter_own_network()
    unittest.main()
