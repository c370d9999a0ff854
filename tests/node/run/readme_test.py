"""The `console` blocks of the README work in a built clone, and print lines like those it shows."""
import os
import re
import signal
import subprocess
import tempfile
import unittest
from pathlib import Path

from built_clone import ROOT, make_clone
from http_node import PATIENCE
from own_network import enter_own_network

# A reader takes some seconds for each command. The test waits for the load, and ends it early.
PACE = {"2>/dev/null &": "2>load & until grep -q 's load' load; do kill -0 $!; sleep 0.05; done",
        "\nwait\n": "\nkill -USR1 $! 2>/dev/null || :; wait $!\n"}


def shape_of(line: str) -> str:
    """Returns a line without what differs between runs: numbers, ids and the columns' widths."""
    return " ".join(re.sub(r"\S*\d\S*", "#", line).split())


def is_certain(line: str) -> bool:
    """Returns whether every run prints such a line. The rows of tables depend on the load."""
    return not re.match(r"\$ |\.\.\.$|\w.*  \d", line)


class Readme(unittest.TestCase):
    def test_its_commands_work_and_print_what_it_shows(self) -> None:
        blocks = re.findall(r"(?ms)^```console\n(.*?)^```", (ROOT / "README.md").read_text())
        lines = "".join(blocks).splitlines()
        run, *others = (x.removeprefix("$ ") for x in lines if x.startswith("$ "))
        script = "\n".join(others)
        for printed, paced in PACE.items():
            self.assertIn(printed, script)
            script = script.replace(printed, paced)

        clone = Path(self.enterContext(tempfile.TemporaryDirectory()))
        make_clone(clone, "parleyd")
        first = self.enterContext(
            subprocess.Popen(run.split(), cwd=clone, text=True, stdout=subprocess.PIPE))
        self.addCleanup(first.terminate)
        assert first.stdout
        output = first.stdout.readline()
        second = self.enterContext(subprocess.Popen(
            ["bash", "-ec", script], cwd=clone, text=True, stdout=subprocess.PIPE,
            env={"PATH": os.defpath, "HOME": str(clone)}, start_new_session=True))
        try:
            output += second.communicate(timeout=5 * PATIENCE)[0]
        except subprocess.TimeoutExpired:
            os.killpg(second.pid, signal.SIGKILL)
        print(output)
        self.assertEqual(second.returncode, 0)
        shapes = {shape_of(x) for x in output.splitlines()}
        self.assertEqual([x for x in lines if is_certain(x) and shape_of(x) not in shapes], [])


if __name__ == "__main__":
    enter_own_network()
    unittest.main()
