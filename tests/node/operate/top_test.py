#!/usr/bin/env python3
"""parleyctl top on a terminal, by its keys, against a real node."""
import os
import select
import shlex
import subprocess
import tempfile
import time
import unittest

BIN = os.environ["PARLEY_BIN"]
PATIENCE = 60


class Top(unittest.TestCase):
    def setUp(self):
        place = tempfile.TemporaryDirectory(prefix="parley-top-")
        self.home = place.name
        self.addCleanup(place.cleanup)
        data = os.path.join(place.name, "data")
        node = subprocess.Popen(
            [os.path.join(BIN, "parleyd"), "--data-dir", data, "--listen", "127.0.0.1:0",
             "--admin-listen", "127.0.0.1:0", "--http-listen", "none"],
            stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)
        self.addCleanup(node.stdout.close)
        self.addCleanup(node.wait)
        self.addCleanup(node.kill)
        self.clients = node.stdout.readline().split(" on ")[1].split(",")[0]
        door = node.stdout.readline().split(" on ")[1].split(",")[0]
        top = shlex.join([os.path.join(BIN, "parleyctl"), "--node", door, "--key-file",
                          os.path.join(data, "admin.key"), "top", "--every", "0.2"])
        self.terminal = ["tmux", "-f", "/dev/null", "-S", os.path.join(place.name, "terminal")]
        self.tmux("new-session", "-d", "-x", "80", "-y", "40", f"{top}; echo ended $?; exec cat")
        self.addCleanup(self.tmux, "kill-server")

    def tmux(self, *words):
        return subprocess.run([*self.terminal, *words], check=True, stdout=subprocess.PIPE,
                              text=True).stdout

    def press(self, *keys):
        self.tmux("send-keys", *keys)

    def sees(self, words, without=None):
        until = time.monotonic() + PATIENCE
        while words not in (screen := self.tmux("capture-pane", "-p")) or (
                without and without in screen):
            self.assertLess(time.monotonic(), until, f"waited in vain for '{words}' in\n{screen}")
            time.sleep(0.05)

    def test_shows_who_is_chosen_and_what_one_of_them_knows(self):
        self.sees("shard")
        self.press("f")
        self.sees("only this kind")
        self.press("journal", "Enter")
        self.sees("by rate, journal", without="shard")
        self.press("s")
        self.sees("by waiting, journal")
        self.press("j", "k", "Enter")  # There is only one.
        self.sees("any key goes back")
        self.sees("last-write")
        self.press("Space")
        self.sees("STAGE")
        self.press("d")
        self.sees("only users with a device here can be disconnected")
        self.press("Space")
        self.sees("STAGE")
        self.press("q")
        self.sees("ended 0")

    def test_asks_before_it_disconnects_a_user(self):
        ada = [os.path.join(BIN, "parley"), "--connect", self.clients, "--user", "ada"]
        given = {**os.environ, "HOME": self.home, "PARLEY_PASSWORD": "correct horse"}
        subprocess.run([*ada, "register"], env=given, check=True, stdout=subprocess.DEVNULL)
        listener = subprocess.Popen([*ada, "listen"], env=given, stdout=subprocess.PIPE,
                                    stderr=subprocess.DEVNULL)
        self.addCleanup(listener.stdout.close)
        self.addCleanup(listener.wait)
        self.addCleanup(listener.kill)
        until = time.monotonic() + PATIENCE
        while not select.select([listener.stdout], [], [], 0.1)[0]:
            self.assertLess(time.monotonic(), until, "the listener did not come online")
            subprocess.run([*ada, "send", "--to", "ada", "hello"], env=given, check=True,
                           stdout=subprocess.DEVNULL)
        self.sees("shard")
        self.press("f")
        self.sees("only this kind")
        self.press("inbox", "Enter")
        self.sees("ada", without="shard")
        self.press("d")
        self.sees("disconnect ada? (y/n)")
        self.press("n")
        self.sees("by rate, inbox")
        self.assertIsNone(listener.poll())
        self.press("d")
        self.sees("disconnect ada? (y/n)")
        self.press("y")
        self.sees("disconnected")
        self.press("q", "q")
        self.sees("ended 0")


if __name__ == "__main__":
    unittest.main()
