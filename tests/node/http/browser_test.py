#!/usr/bin/env python3
"""A node as browsers see it, by another implementation of WebSocket and by capnp itself."""
import asyncio
import json
import logging
import os
import re
import signal
import ssl
import subprocess
import tempfile
import unittest
import urllib.error
import urllib.request

import websockets
from websockets.legacy.client import connect

import api_document

BIN = os.environ["PARLEY_BIN"]
ROOT = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "..")
SCHEMA = os.path.join(ROOT, "schema", "client.capnp")
PATIENCE = 30


class Node:
    """One that began, and where clients reach it."""

    def __init__(self, *options):
        self.place = tempfile.TemporaryDirectory(prefix="parley-web-")
        self.process = subprocess.Popen(
            [os.path.join(BIN, "parleyd"), "--data-dir", f"{self.place.name}/data",
             "--listen", "127.0.0.1:0", "--admin-listen", "none", "--http-listen", "none",
             *options], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)
        line = self.process.stdout.readline()
        self.port = int(re.search(r"127\.0\.0\.1:(\d+)", line)[1])

    def open_registration(self):
        """Over TLS, with the service token."""
        data = f"{self.place.name}/data"
        trust = ssl.create_default_context(cafile=f"{data}/tls.cert")
        trust.check_hostname = False
        with open(f"{data}/service.token", encoding="utf-8") as file:
            request = urllib.request.Request(
                f"https://127.0.0.1:{self.port}/v1/settings", b'{"registration": "open"}',
                {"Authorization": f"Bearer service~{file.read().strip()}",
                 "Content-Type": "application/json"}, method="PUT")
        urllib.request.urlopen(request, timeout=PATIENCE, context=trust).close()

    def stop(self):
        self.process.send_signal(signal.SIGTERM)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.process.kill()
        self.process.wait()
        self.process.stdout.close()
        self.place.cleanup()


def frames(text):
    return subprocess.run(["capnp", "encode", SCHEMA, "ClientFrame"], input=text.encode(),
                          check=True, capture_output=True).stdout


def words(message):
    return subprocess.run(["capnp", "decode", "--short", SCHEMA, "ServerFrame"], input=message,
                          check=True, capture_output=True).stdout.decode()


class Browser:
    """A client that speaks frames over a WebSocket."""

    def __init__(self, port, **more):
        scheme = "wss" if "ssl" in more else "ws"
        self.opening = connect(f"{scheme}://127.0.0.1:{port}/v1/stream",
                               subprotocols=["parley.capnp.1"], **more)

    async def __aenter__(self):
        self.socket = await self.opening.__aenter__()
        return self

    async def __aexit__(self, *error):
        await self.opening.__aexit__(*error)

    async def say(self, text):
        await self.socket.send(frames(text))

    async def hear(self, what):
        heard = ""
        while what not in heard:
            heard += words(await asyncio.wait_for(self.socket.recv(), PATIENCE))
        return heard

    async def register(self, name):
        await self.say('(requestId = 1, hello = (version = 1)) '
                       f'(requestId = 2, register = (name = "{name}", password = "by hand 42"))')
        await self.hear("requestId = 2")
        await self.say(f'(requestId = 3, login = (name = "{name}", password = "by hand 42"))')
        await self.hear("session = ")


class Json:
    """A person who writes JSON by hand."""

    def __init__(self, port):
        self.opening = connect(f"ws://127.0.0.1:{port}/v1/stream",
                               subprotocols=["parley.json.1"])
        self.said = []
        self.id = 0

    async def __aenter__(self):
        self.socket = await self.opening.__aenter__()
        return self

    async def __aexit__(self, *error):
        await self.opening.__aexit__(*error)

    async def next(self, wanted):
        while True:
            for i, x in enumerate(self.said):
                if wanted(x):
                    return self.said.pop(i)
            heard = json.loads(await asyncio.wait_for(self.socket.recv(), PATIENCE))
            for frame in heard if isinstance(heard, list) else [heard]:
                api_document.check_frame("ServerFrame", frame)
                self.said.append(frame)

    async def ask(self, member, **fields):
        """What the answer says, whatever it is called."""
        self.id += 1
        await self.socket.send(json.dumps({"id": self.id, member: fields}))
        answer = await self.next(lambda x: x.get("id") == self.id)
        return next(value for name, value in answer.items() if name != "id")

    async def ask_all(self, *requests):
        """Sends them as one message, and returns their answers in the same order."""
        ids = range(self.id + 1, self.id + 1 + len(requests))
        self.id += len(requests)
        await self.socket.send(json.dumps([{"id": i, **x} for i, x in zip(ids, requests)]))
        return [await self.next(lambda x, i=i: x.get("id") == i) for i in ids]

    async def hear(self, member):
        return (await self.next(lambda x: member in x and x.get("id", 0) == 0))[member]


class WebTest(unittest.IsolatedAsyncioTestCase):
    async def test_messages_go_from_one_browser_to_another(self):
        with Node() as node:
            async with Browser(node.port) as ada, Browser(node.port) as bob:
                self.assertEqual(ada.socket.subprotocol, "parley.capnp.1")
                await ada.register("ada")
                await bob.register("bob")
                await ada.say('(requestId = 4, send = (to = (user = "bob"), counter = 1, '
                              'content = (text = "hello bob")))')
                await ada.hear("sent = ")
                await bob.hear('text = "hello bob"')

    async def test_people_write_json(self):
        with Node() as node:
            async with Json(node.port) as ada, Json(node.port) as bob:
                for who, name in ((ada, "ada"), (bob, "bob")):
                    await who.ask("register", name=name, password="by hand 42")
                    await who.ask("login", name=name, password="by hand 42", auto_ack=True)
                sent = await ada.ask("send", to="@bob", text="hello bob")
                heard = await bob.hear("message")
                self.assertEqual((heard["sender"], heard["text"], heard["seq"]),
                                 ("ada", "hello bob", sent["seq"]))
                self.assertEqual((await ada.ask("shout"))["text"], "'shout' is not a known request")
                page = await bob.ask("conversations")
                self.assertEqual((page["total"], page["unread"]), (1, 1))

    async def test_requests_behind_a_login_are_new_on_every_connection(self):
        account = {"name": "ada", "password": "by hand 42"}
        with Node() as node:
            rooms = set()
            for run in range(3):
                async with Json(node.port) as ada:
                    *_, sent, room, page = await ada.ask_all(
                        {"register": account}, {"login": {**account, "device": "cron"}},
                        {"send": {"to": "@ada", "text": "disk is full"}},
                        {"create_room": {"title": "incident"}},
                        {"history": {"conversation": "@ada"}})
                    self.assertEqual(sent["sent"]["seq"], run + 1)
                    self.assertEqual(page["history"]["conversation"], sent["sent"]["conversation"])
                    rooms.add(room["change"]["room"])
            self.assertEqual(len(rooms), 3)

    async def test_requests_behind_a_refused_login_are_answered(self):
        with Node() as node:
            async with Json(node.port) as ada:
                answers = await ada.ask_all({"login": {"name": "no name", "token": "00"}},
                                            {"login": {"name": "ada", "token": "00"}},
                                            {"devices": {}})
                self.assertEqual([x["error"]["code"] for x in answers],
                                 ["wrong_credentials", "wrong_credentials", "login_first"])

    async def test_half_an_emoji_or_a_null_spoils_no_message(self):
        with Node() as node:
            async with Json(node.port) as ada:
                first, second = await ada.ask_all({"hello": {"agent": "cut \ud83d"}},
                                                  {"ping": {}, "send": None})
                self.assertIn("welcome", first)
                self.assertIn("pong", second)

    async def test_people_whose_devices_have_the_same_name_hear_each_other(self):
        with Node() as node:
            async with Json(node.port) as ada, Json(node.port) as bob:
                for who, name in ((ada, "ada"), (bob, "bob")):
                    await who.ask("register", name=name, password="by hand 42")
                    await who.ask("login", name=name, password="by hand 42", device="phone")
                await ada.ask("send", to="@bob", text="from my phone")
                self.assertEqual((await bob.hear("message"))["text"], "from my phone")

    async def test_what_was_delivered_is_acknowledged_for_a_person(self):
        """Or the node would send it again after five seconds, and close the connection at last."""
        with Node() as node:
            async with Json(node.port) as ada, Json(node.port) as bob:
                for who, name in ((ada, "ada"), (bob, "bob")):
                    await who.ask("register", name=name, password="by hand 42")
                    await who.ask("login", name=name, password="by hand 42", auto_ack=True)
                await ada.ask("send", to="@bob", text="once")
                await bob.hear("message")
                await asyncio.sleep(7)  # Longer than a resend takes.
                await ada.ask("send", to="@bob", text="then")
                self.assertEqual((await bob.hear("message"))["text"], "then")

    async def test_a_message_that_is_no_json_is_answered(self):
        with Node() as node:
            async with Json(node.port) as ada:
                await ada.socket.send("hello?")
                self.assertEqual((await ada.hear("error"))["code"], "malformed")
                await ada.socket.send("[" + "1," * 30_000 + "1]")
                self.assertIn("1,024", (await ada.hear("error"))["text"])
                strange = await ada.ask("login", name=5, token=[], auto_ack="yes")
                self.assertEqual(strange["code"], "malformed")
                await ada.socket.send("x" * 70_000)
                with self.assertRaises(websockets.ConnectionClosed):
                    await ada.hear("error")
                self.assertEqual(ada.socket.close_code, 1009)

    async def test_a_browser_speaks_tls(self):
        with Node("--tls-self-signed") as node:
            node.open_registration()
            trust = ssl.create_default_context(cafile=f"{node.place.name}/data/tls.cert")
            trust.check_hostname = False
            async with Browser(node.port, ssl=trust) as ada:
                await ada.register("ada")

    async def test_a_proxy_has_a_port_without_tls(self):
        with Node("--tls-self-signed", "--web-listen", "127.0.0.1:0",
                  "--trusted-proxy", "127.0.0.1") as node:
            port = int(re.search(r":(\d+)", node.process.stdout.readline().split("//")[1])[1])
            node.open_registration()
            async with Browser(port, origin=f"http://127.0.0.1:{port}",
                               extra_headers={"X-Forwarded-For": "203.0.113.5"}) as ada:
                await ada.register("ada")

    async def test_a_foreign_page_is_refused_in_words(self):
        with Node() as node:
            with self.assertRaises(websockets.InvalidStatusCode) as refused:
                async with Browser(node.port, origin="https://chat.example.org"):
                    pass
            self.assertEqual(refused.exception.status_code, 403)

    async def test_who_is_connected_when_the_node_stops_is_told_why(self):
        with Node() as node:
            async with Browser(node.port) as ada:
                await ada.register("ada")
                node.stop()
                await ada.hear("closing = ")
                await asyncio.wait_for(ada.socket.wait_closed(), PATIENCE)
                self.assertEqual((ada.socket.close_code, ada.socket.close_reason),
                                 (4031, "stopping"))

    async def test_what_is_nowhere_is_a_problem_in_json(self):
        with Node() as node:
            with self.assertRaises(urllib.error.HTTPError) as refused:
                await asyncio.to_thread(urllib.request.urlopen,
                                        f"http://127.0.0.1:{node.port}/nowhere")
            with refused.exception as answer:
                self.assertEqual(answer.code, 404)
                problem = json.load(answer)
                api_document.check("Problem", problem)
                self.assertEqual(problem["code"], "unsupported")


if __name__ == "__main__":
    logging.getLogger("asyncio").setLevel(logging.ERROR)  # Else it counts milliseconds.
    unittest.main()
