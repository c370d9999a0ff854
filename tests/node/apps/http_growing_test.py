#!/usr/bin/env python3
"""Messages that grow from the chunks of an HTTP request, as a reader on a WebSocket sees them."""
import asyncio
import http.client
import json
import threading
import unittest
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from websockets.legacy.client import connect

from app_backend import App, Writer
from http_node import PATIENCE, Answer, Node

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


class Stop(App):
    def setUp(self) -> None:
        self.ada, self.bob = self.user(), self.user()
        self.room = self.managed_room(self.ada, self.bob)
        self.stop = f"POST conversations/{self.room}/growing/stop"
        self.reader = self.stream(self.bob.token)
        self.reader.frame(lambda x: x.get("message", {}).get("conversation") == self.room)

    def begin(self, query: str) -> tuple[Writer, Any]:
        """Returns the writer, and the piece that the reader got."""
        writer = self.enterContext(Writer(self.node, self.key, self.room, query))
        writer.write("Let me")
        return writer, self.reader.frame(lambda x: "piece" in x)["piece"]

    def named(self, piece: Any) -> Any:
        return {x: piece[x] for x in ("sender_id", "counter")}

    def stored(self) -> list[tuple[str, bool]]:
        return [(x["text"], x.get("interrupted", False))
                for x in self.history(self.key, self.room) if x["type"] == "message"]

    def test_a_stop_stores_the_text_so_far_and_refuses_the_next_chunk(self) -> None:
        writer, piece = self.begin("?stoppable=true")
        self.assertTrue(piece["stoppable"])
        self.does(self.bob.token, self.stop, self.named(piece), 204)
        self.assertTrue(self.reader.pushed("Let me")[-1]["interrupted"])
        writer.write(" think")
        self.assertEqual([(x := writer.answer().json)["code"], x["stopped"]], ["conflict", True])
        self.refused("unknown_message", self.ada.token, self.stop, self.named(piece))
        self.assertEqual(self.stored(), [("Let me", True)])

    def test_a_stop_over_the_websocket_refuses_the_end(self) -> None:
        writer, piece = self.begin("?stoppable=true")
        self.assertIn("done", self.reader.ask("stop_growing", conversation=self.room,
                                              **self.named(piece)))
        writer.write("")
        self.assertTrue(writer.answer().json["stopped"])
        self.assertEqual(self.stored(), [("Let me", True)])

    def test_a_message_is_not_stoppable_by_default(self) -> None:
        writer, piece = self.begin("")
        self.assertNotIn("stoppable", piece)
        self.refused("forbidden", self.bob.token, self.stop, self.named(piece))
        writer.write("")
        self.assertEqual((writer.answer().status, self.stored()), (201, [("Let me", False)]))

    def test_only_a_member_who_may_write_stops_a_message(self) -> None:
        writer, piece = self.begin("?stoppable=true")
        body = self.named(piece)
        self.does(self.key, f"PATCH rooms/{self.room}/members/{self.ada.id}",
                  {"muted_until": "forever"})
        self.refused("muted", self.ada.token, self.stop, body)
        self.refused("unknown_conversation", self.user().token, self.stop, body)
        self.refused("unknown_message", self.bob.token, self.stop, body | {"counter": "1"})
        self.refused("malformed", self.bob.token, self.stop, {"counter": piece["counter"]})
        writer.write("")
        self.assertEqual((writer.answer().status, self.stored()), (201, [("Let me", False)]))

    def test_a_stop_that_races_with_the_end_stores_one_message(self) -> None:
        def stop(counter: str) -> Answer:
            together.wait()
            return self.ask(self.bob.token, self.stop, {"sender_id": sender, "counter": counter})
        sender = self.does(self.ada.token, "GET me")["user_id"]
        writer, together = self.stream(self.ada.token), threading.Barrier(2, timeout=PATIENCE)
        expected = []
        with ThreadPoolExecutor(1) as pool:
            for number in range(1, 41):
                step = {"to": self.room, "counter": str(number)}
                self.assertIn("grown", writer.ask("grow", **step, text="half", stoppable=True))
                stopped = pool.submit(stop, str(number))
                together.wait()
                for _ in range(number % 4):  # The stop needs a connection first.
                    writer.ask("get_room", room=self.room)
                ended = writer.ask("grow", **step, step="end", text="half and more")
                is_stopped = stopped.result().status == 204
                self.assertEqual(ended.get("error", {}).get("stopped", False), is_stopped, ended)
                expected.append(("half", True) if is_stopped else ("half and more", False))
        self.assertEqual(self.stored(), expected)


if __name__ == "__main__":
    unittest.main()
