"""A node for development, and requests to it."""
import json
import os
import pathlib
import subprocess
import tempfile
import types

from app_backend import Requests
from http_node import PARLEYD, PATIENCE, Node

SETUP = """
[webhooks.all]
url = "https://app.example.invalid/events"
secret = { env = "MISSING_SECRET" }
[push_apps.ios]
apns = { file = "missing.p8" }
key_id = "KEY4567890"
team = "TEAM567890"
topic = "org.example.chat"
text = true
[push_apps.android]
fcm = { env = "MISSING_ACCOUNT" }
"""


class DevNode(Node):
    def __init__(self, *options, setup=SETUP, **variables):
        with tempfile.NamedTemporaryFile("w") as file:
            print(setup, file=file, flush=True)
            self.process = subprocess.Popen(
                [PARLEYD, "--dev", "--fixture", "--setup", file.name, *options], text=True,
                stdin=subprocess.PIPE, stdout=subprocess.PIPE, env={**os.environ, **variables})
            self.about = json.loads(self.process.stdout.readline())
        self.port, self.monitoring = (
            int(self.about[x].rpartition(":")[2]) for x in ("url", "operator_url"))
        self.admin = self.about["admin_address"]
        self.place = types.SimpleNamespace(name=pathlib.Path(self.about["data_dir"]).parent)

    def __exit__(self, *_):
        self.process.stdin.close()
        self.process.stdout.close()
        self.process.wait(PATIENCE)


class Development(Requests):
    def begin(self, *options, **more):
        """Starts a node with a room of Ada's and Bob's."""
        self.node = self.enterContext(DevNode(*options, **more))
        self.key = self.node.about["api_key"]
        self.ada, self.bob = self.user("ada"), self.user("bob")
        self.room = self.room_of(self.ada, self.bob)
        self.here = f"conversations/{self.room}"

    def advance(self, seconds):
        return self.operate("POST dev/clock", {"seconds": seconds})["now"]

    def add_phone(self, user, app="ios"):
        self.does(user.token, "PUT me/push", {"app": app, "token": user.name.encode().hex()})

    def captured(self, kind):
        return self.operate(f"GET dev/{kind}")["items"]

    def pushed(self):
        return [x for x in self.captured("pushes") if x["kind"] in ("message", "mention")]

    def hooked(self, kind):
        return [event["data"] for x in self.captured("webhooks")
                for event in json.loads(x["body"])["data"] if event["type"] == kind]
