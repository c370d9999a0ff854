#!/usr/bin/env python3
"""The swarm's watchers miss nothing unmarked through kills, and it finds a stream that lies."""
import asyncio
import contextlib
import itertools
import json
import pathlib
import secrets
import signal
import subprocess
import threading
import unittest
from collections.abc import Callable
from typing import Any

import websockets
from http_node import BIN, PATIENCE, Cluster, Node
from webhook_receiver import wait_for

MEMBERS = 4
WATCHERS = 24
FAULTS = ("lost", "duplicated", "reordered", "forged")
PLACE = 10  # The seq about which a proxy lies.

Fields = dict[str, Any]
Lie = Callable[[Fields, list[Fields]], list[Fields]]


def new_key(node: Node) -> str:
    """Returns an empty text while leaders change."""
    with contextlib.suppress(subprocess.CalledProcessError):
        name = secrets.token_hex(4)
        return node.ctl("key", "add", "shop", name, "--scope", "configure", "rooms")["key"]
    return ""


class Case(unittest.TestCase):
    def swarm(self, node: Node, connect: str, *options: str, scenario: str = "watchers",
              patience: int = 120) -> subprocess.Popen[bytes]:
        key = pathlib.Path(node.place.name, "api.key")
        key.write_text(wait_for(lambda: new_key(node)))
        swarm = self.enterContext(subprocess.Popen(
            [f"{BIN}/parley-swarm", "--connect", connect, "--service-token",
             f"{node.place.name}/data/service.token", "--api-key", key, "--scenario", scenario,
             "--users", str(MEMBERS + WATCHERS), "--room-size", str(MEMBERS), "--rate", "100",
             "--seconds", "3600", "--drain-seconds", str(patience), "--json", "-", *options],
            stdout=subprocess.PIPE, stderr=subprocess.PIPE))
        self.addCleanup(swarm.kill)
        return swarm

    def wait_for_flow(self, swarm: subprocess.Popen[bytes]) -> None:
        """Until three more seconds have had more deliveries than the members alone get."""
        assert swarm.stderr
        busy = 0
        for line in itertools.islice(swarm.stderr, 3 * PATIENCE):  # One line a second.
            words = line.split()
            if b"delivered/s" in words:
                acked, delivered = (int(words[words.index(x) - 1])
                                    for x in (b"acked/s", b"delivered/s"))
                busy += 0 < acked * MEMBERS < delivered
            if busy == 3:
                return
        self.fail(f"the messages do not flow: {self.finish(swarm)}")

    def finish(self, swarm: subprocess.Popen[bytes]) -> Fields:
        swarm.send_signal(signal.SIGUSR1)
        out, err = swarm.communicate()
        self.assertTrue(out, err)
        seen = json.loads(out)
        self.assertEqual(swarm.returncode, 0 if seen["passed"] else 1)
        return seen


class Kills(Case):
    def test_each_message_comes_once_or_lies_in_a_gap_while_each_node_is_killed(self) -> None:
        nodes = self.enterContext(Cluster()).nodes
        swarm = self.swarm(nodes[0], ",".join(f"127.0.0.1:{x.port}" for x in nodes))
        self.wait_for_flow(swarm)
        for node in nodes:
            node.kill()
            self.wait_for_flow(swarm)
            node.start()
            wait_for(lambda: node.operate("GET", "webhooks").status == 200)
        seen = self.finish(swarm)
        self.assertTrue(seen["passed"], seen["examples"])
        self.assertGreaterEqual(seen["reconnects"], WATCHERS)
        watchers = seen["watchers"]
        self.assertEqual(watchers["delivered"] + watchers["in_gaps"], seen["acked"] * WATCHERS)


class Proxy:
    """Passes a WebSocket in JSON on, and lets a lie replace each message of a `watched`."""

    def __init__(self, node: Node, lie: Lie) -> None:
        self.node, self.lie = node, lie
        self.past = 0  # Watchers whose stream is well past PLACE.
        self.loop = asyncio.new_event_loop()
        self.server = self.loop.run_until_complete(self.listen())
        self.port = self.server.sockets[0].getsockname()[1]
        self.thread = threading.Thread(target=self.loop.run_forever)
        self.thread.start()

    async def listen(self) -> Any:
        return await websockets.serve(self.serve, "127.0.0.1", 0, subprotocols=["parley.json.1"],
                                      ping_interval=None)

    def close(self) -> None:
        async def end() -> None:
            self.server.close()
            await self.server.wait_closed()
        asyncio.run_coroutine_threadsafe(end(), self.loop).result()
        self.loop.call_soon_threadsafe(self.loop.stop)
        self.thread.join()
        self.loop.close()

    async def serve(self, client: Any) -> None:
        async def up() -> None:
            async for text in client:
                await node.send(text)
            await node.close()

        async def down() -> None:
            kept: list[Fields] = []
            async for text in node:
                said = json.loads(text)
                for frame in said if isinstance(said, list) else [said]:
                    for told in self.retell(frame, kept):
                        await client.send(json.dumps(told))

        async with websockets.connect(f"ws://127.0.0.1:{self.node.port}{client.request.path}",
                                      subprotocols=["parley.json.1"], ping_interval=None,
                                      open_timeout=None) as node:
            tasks = [asyncio.create_task(x()) for x in (up, down)]
            await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
            for task in tasks:
                task.cancel()
            await asyncio.gather(*tasks, return_exceptions=True)

    def retell(self, frame: Fields, kept: list[Fields]) -> list[Fields]:
        if "watched" not in frame:
            return [frame]
        result = []
        for message in frame["watched"]["messages"]:
            self.past += message["seq"] == 2 * PLACE
            result += self.lie({"watched": {**frame["watched"], "messages": [message]}}, kept)
        return result


def seq_of(frame: Fields) -> int:
    return frame["watched"]["messages"][0]["seq"]


def at_place(lie: Callable[[Fields], list[Fields]]) -> Lie:
    return lambda frame, _: lie(frame) if seq_of(frame) == PLACE else [frame]


class Lies(Case):
    def run_through(self, lie: Lie, patience: int = 120) -> Fields:
        node = self.enterContext(Node("--user-rate", "0"))
        proxy = Proxy(node, lie)
        self.addCleanup(proxy.close)
        swarm = self.swarm(node, f"ws://127.0.0.1:{proxy.port}", "--in-json", patience=patience)
        wait_for(lambda: proxy.past == WATCHERS or swarm.poll() is not None)
        return self.finish(swarm)

    def finds(self, seen: Fields, **faults: int) -> None:
        self.assertEqual({x: seen["watchers"][x] for x in FAULTS if seen["watchers"][x]}, faults)
        self.assertEqual({x: seen[x] for x in FAULTS if seen[x]}, faults)
        self.assertEqual(seen["passed"], not faults)

    def test_a_message_in_a_marked_gap_is_no_fault(self) -> None:
        seen = self.run_through(at_place(lambda x: [{"watch_gap": {
            "conversation": x["watched"]["conversation"], "from": PLACE, "to": PLACE}}]))
        self.finds(seen)
        self.assertGreaterEqual(seen["watchers"]["gaps"], WATCHERS)
        self.assertGreaterEqual(seen["watchers"]["in_gaps"], WATCHERS)

    def test_a_message_that_is_left_out_is_lost(self) -> None:
        self.finds(self.run_through(at_place(lambda _: [])), lost=WATCHERS)

    def test_a_message_that_comes_twice_is_duplicated(self) -> None:
        self.finds(self.run_through(at_place(lambda x: [x, x])), duplicated=WATCHERS)

    def test_a_message_that_comes_late_is_reordered(self) -> None:
        def delay(frame: Fields, kept: list[Fields]) -> list[Fields]:
            if seq_of(frame) == PLACE:
                kept.append(frame)
                return []
            return [frame, kept.pop()] if kept else [frame]
        self.finds(self.run_through(delay), reordered=WATCHERS)

    def test_a_changed_text_is_forged(self) -> None:
        def change(frame: Fields) -> list[Fields]:
            frame["watched"]["messages"][0]["text"] = "something else"
            return [frame]
        seen = self.run_through(at_place(change))
        self.assertGreater(seen["watchers"]["forged"], 0)
        self.assertFalse(seen["passed"])

    def test_a_stream_that_stops_has_lost_its_tail(self) -> None:
        seen = self.run_through(lambda x, _: [x] if seq_of(x) < PLACE else [], patience=1)
        self.assertGreaterEqual(seen["watchers"]["lost"], WATCHERS)
        self.assertFalse(seen["passed"])


class LiveRoom(Case):
    def test_each_delivery_is_counted_as_made_or_dropped(self) -> None:
        node = self.enterContext(Node("--user-rate", "0"))
        swarm = self.swarm(node, f"127.0.0.1:{node.port}", scenario="live")
        self.wait_for_flow(swarm)
        seen = self.finish(swarm)
        self.assertTrue(seen["passed"], seen["examples"])
        self.assertGreaterEqual(seen["delivered"] + seen["dropped"],
                                seen["acked"] * (MEMBERS + WATCHERS))


if __name__ == "__main__":
    unittest.main()
