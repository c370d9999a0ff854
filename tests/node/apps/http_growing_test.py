#!/usr/bin/env python3
"""Messages that grow from the chunks of an HTTP request, as a reader on a WebSocket sees them."""
import asyncio
import http.client
import json
import unittest

from websockets.legacy.client import connect  # The same in Debian 12 and 13.

from http_node import PATIENCE, Node

PATH = "/v1/conversations/@bob/growing"


class Growing(unittest.IsolatedAsyncioTestCase):
    async def asyncSetUp(self):
        self.node = self.enterContext(Node())
        self.ada = self.node.account("ada")
        self.bob = self.node.account("bob")
        self.node.ask("POST", "/v1/conversations/@ada/messages", {"text": "well?"}, self.bob)
        self.reader = await self.enterAsyncContext(
            connect(f"ws://127.0.0.1:{self.node.port}/v1/stream", subprotocols=["parley.json.1"]))
        login = {"name": "bob", "token": self.bob.split("~")[1], "auto_ack": True}
        await self.reader.send(json.dumps({"id": 1, "login": login}))
        self.frames = []
        self.shown = b""
        await self.hear("session")

    async def hear(self, member, **fields):
        while True:
            if not self.frames:
                some = json.loads(await asyncio.wait_for(self.reader.recv(), PATIENCE))
                self.frames = some if isinstance(some, list) else [some]
            said = self.frames.pop(0).get(member)
            if said is not None and fields.items() <= said.items():
                return said

    async def read_along(self, text):
        """Waits until the pieces make up this text. What is missing is fetched."""
        while self.shown != text.encode():
            piece = await self.hear("piece")
            if piece["offset"] <= len(self.shown):
                self.shown = self.shown[:piece["offset"]] + piece["text"].encode()
            else:
                asked = {x: piece[x] for x in ("conversation", "sender_id", "counter")}
                await self.reader.send(json.dumps({"id": 2, "growing": asked}))

    def begin(self, path=PATH):
        self.writer = http.client.HTTPConnection("127.0.0.1", self.node.port, timeout=PATIENCE)
        self.addCleanup(self.writer.close)
        self.writer.putrequest("POST", path)
        self.writer.putheader("Authorization", f"Bearer {self.ada}")
        self.writer.putheader("Transfer-Encoding", "chunked")
        self.writer.putheader("Idempotency-Key", "answer-1")
        self.writer.endheaders()

    def write(self, chunk):
        self.writer.send(b"%x\r\n%s\r\n" % (len(chunk), chunk))

    def answer(self):
        said = self.writer.getresponse()
        return said.status, json.loads(said.read())

    async def test_readers_get_whole_characters_before_the_body_ends(self):
        self.begin(PATH + "?reply_to=1")
        self.write(b"caf\xc3")
        await self.read_along("caf")
        self.write(b"\xa9 au lait")
        await self.read_along("café au lait")
        self.write(b"")
        status, sent = self.answer()
        message = await self.hear("message", sender="ada")
        self.assertEqual((status, sent["seq"]), (201, message["seq"]))
        self.assertEqual((message["text"], message["reply_to"]), ("café au lait", 1))
        self.assertNotIn("interrupted", message)

    async def test_a_repeat_gets_the_first_answer_and_another_text_a_conflict(self):
        answers = []
        for text in (b"one", b"one", b"two"):
            self.begin()
            self.write(text)
            self.write(b"")
            answers.append(self.answer())
        self.assertEqual(answers[0], answers[1])
        self.assertEqual((answers[0][0], answers[2][1]["code"]), (201, "conflict"))

    async def test_a_broken_connection_stores_the_text_so_far_as_interrupted(self):
        self.begin()
        self.write(b"half")
        await self.read_along("half")
        self.writer.close()
        await self.hear("message", text="half", interrupted=True)

    async def test_bytes_that_are_no_text_interrupt_the_message(self):
        self.begin()
        self.write(b"half")
        await self.read_along("half")
        self.write(b"\xff and more")
        self.assertEqual(self.answer()[1]["code"], "bad_text")
        await self.hear("message", text="half", interrupted=True)

    async def test_a_text_that_gets_too_long_interrupts_the_message(self):
        self.begin()
        self.write(b"x" * 17_000)
        self.assertEqual(self.answer()[1]["code"], "too_large")
        await self.hear("message", sender="ada", interrupted=True)

    def test_bodies_that_make_no_message_are_refused(self):
        for body, code in ((b"", "bad_text"), (b"caf\xc3", "bad_text"), ({}, "malformed")):
            self.assertEqual(self.node.ask("POST", PATH, body, self.ada).json["code"], code)
        nobody = self.node.ask("POST", "/v1/conversations/@eve/growing", b"a", self.ada)
        self.assertEqual(nobody.json["code"], "unknown_user")


if __name__ == "__main__":
    unittest.main()
