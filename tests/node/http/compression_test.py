#!/usr/bin/env python3
"""Lists and pages are compressed and padded, secrets are not, and compressed input has limits."""
import gzip
import http.client
import json
import unittest
import zlib
from contextlib import closing

import websockets
from http_node import Node, exchange
from websockets.extensions.permessage_deflate import ClientPerMessageDeflateFactory
from websockets.frames import Frame, Opcode

HISTORY = {"history": {"conversation": "@bob", "from": 1, "limit": 50}}
TEXTS = [f"Is bike {x} still for sale? 雪 \"{x}\"\n" for x in range(20)]


def get(node, path, token, encoding="br, gzip"):
    with closing(http.client.HTTPConnection("127.0.0.1", node.port)) as connection:
        return exchange(connection, "GET", path, None, token, Accept_Encoding=encoding)


def write_chat(node):
    ada, _ = node.account("ada"), node.account("bob")
    for text in TEXTS:
        node.insist("POST", "/v1/conversations/@bob/messages", {"text": text}, ada)
    return ada


def connect(node, subprotocol="parley.json.1", **options):
    return websockets.connect(f"ws://127.0.0.1:{node.port}/v1/stream", ping_interval=None,
                              subprotocols=[subprotocol], open_timeout=None, **options)


def extensions_of(socket):
    """Since version 14, websockets keeps them in the socket's protocol."""
    return getattr(socket, "protocol", socket).extensions


def watch_compressed(socket):
    """Returns a list that gets the length and the JSON of each compressed message."""
    seen, decode = [], extensions_of(socket)[0].decode

    def watch(frame, **options):
        plain = decode(frame, **options)
        if frame.rsv1:
            seen.append((len(frame.data), json.loads(plain.data)))
        return plain
    extensions_of(socket)[0].decode = watch
    return seen


async def answers(socket, count):
    found = {}
    while len(found) < count:
        said = json.loads(await socket.recv())
        found |= {x["id"]: x for x in (said if isinstance(said, list) else [said]) if "id" in x}
    return found


def deflated(data):
    packer = zlib.compressobj(wbits=-15)
    return (packer.compress(data) + packer.flush(zlib.Z_SYNC_FLUSH))[:-4]


def send_as_compressed(socket, payload):
    frame = bytearray(Frame(Opcode.TEXT, payload).serialize(mask=True))
    frame[0] |= 0x40
    socket.transport.write(frame)


class Compression(unittest.IsolatedAsyncioTestCase):
    @classmethod
    def setUpClass(cls):
        cls.node = cls.enterClassContext(Node("--user-rate", "0"))
        cls.ada = write_chat(cls.node)
        cls.login = {"id": 1, "login": {"name": "ada", "token": cls.ada.split("~")[1]}}

    def test_a_page_over_http_is_the_same_and_its_length_varies(self):
        path = "/v1/conversations/@bob/messages"
        plain = get(self.node, path, self.ada, "identity")
        self.assertEqual([x["text"] for x in plain.json["messages"]], TEXTS)
        packed = [get(self.node, path, self.ada) for _ in range(10)]
        for x in packed:
            self.assertEqual(x.fields["Content-Encoding"], "gzip")
            self.assertEqual(gzip.decompress(x.bytes), plain.bytes)
            self.assertLess(len(x.bytes), len(plain.bytes) / 2)
        self.assertGreater(len({len(x.bytes) for x in packed}), 1)

    def test_gzip_may_have_any_weight_but_zero(self):
        for path in "/v1/conversations/@bob/messages", "/parley-1.js":
            for offer, encoding in (("br;q=1.0, gzip;q=0.9", "gzip"), ("GZIP ; q=1", "gzip"),
                                    ("gzip;q=0.0", None), ("br", None)):
                said = get(self.node, path, self.ada, offer)
                self.assertEqual(said.fields.get("Content-Encoding"), encoding, offer)

    def test_a_long_list_of_links_is_not_compressed(self):
        room = self.node.insist("POST", "/v1/rooms", {"title": "club"}, self.ada).json["room"]
        for _ in range(16):
            self.node.insist("POST", f"/v1/rooms/{room}/links", {}, self.ada)
        said = get(self.node, f"/v1/rooms/{room}/links", self.ada)
        self.assertNotIn("Content-Encoding", said.fields)
        self.assertGreater(len(said.bytes), 1024)

    async def test_each_page_is_a_padded_message_by_itself_and_the_session_is_not(self):
        async with connect(self.node) as socket:
            seen = watch_compressed(socket)
            await socket.send(json.dumps([self.login, {"id": 2, **HISTORY}, {"id": 3, "ping": {}}]))
            self.assertIn("session", (await answers(socket, 3))[1])
            for _ in range(9):
                await socket.send(json.dumps({"id": 2, **HISTORY}))
                await answers(socket, 1)
        self.assertEqual([[y["text"] for y in x["history"]["messages"]] for _, x in seen],
                         10 * [TEXTS])
        self.assertGreater(len({length for length, _ in seen}), 1)

    async def test_a_burst_that_inflates_to_megabytes_is_answered_in_order(self):
        async with connect(self.node) as socket:
            await socket.send(json.dumps(self.login))
            await answers(socket, 1)
            for number in range(2, 42):  # Each has two fragments.
                await socket.send([json.dumps({"id": number, "ping": {}}), 700_000 * " "])
            self.assertEqual(list(await answers(socket, 40)), list(range(2, 42)))

    async def test_a_bad_compressed_message_ends_the_connection_with_its_cause(self):
        for payload, code, cause in ((deflated(65_537 * b" "), 1009, "65536 bytes"),
                                     (deflated(30_000_000 * b"\0"), 1009, "65536 bytes"),
                                     (deflated(b'"\xff"'), 1007, "UTF-8"),
                                     (b"\x00\x10\x00\xef\xff{}", 1007, "broken"),
                                     (b"\xff\xff", 1007, "broken")):
            async with connect(self.node) as socket:
                send_as_compressed(socket, payload)
                await socket.wait_closed()
                self.assertEqual(socket.close_code, code)
                self.assertIn(cause, socket.close_reason)

    async def test_a_client_that_agreed_on_nothing_may_not_compress(self):
        small_window = [ClientPerMessageDeflateFactory(server_max_window_bits=10)]
        for options in ({"compression": None}, {"extensions": small_window},
                        {"subprotocol": "parley.capnp.1"}):
            async with connect(self.node, **options) as socket:
                self.assertEqual(extensions_of(socket), [])
                send_as_compressed(socket, deflated(b"{}"))
                await socket.wait_closed()
                self.assertEqual(socket.close_code, 1002)

    async def test_the_option_turns_it_off(self):
        with Node("--no-compression") as node:
            said = get(node, "/v1/conversations/@bob/messages", write_chat(node))
            self.assertEqual(len(said.json["messages"]), len(TEXTS))
            async with connect(node) as socket:
                self.assertEqual(extensions_of(socket), [])


if __name__ == "__main__":
    unittest.main()
