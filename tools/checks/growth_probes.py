"""The growth test: what grows, and the requests and events whose cost must not follow."""
import os
from collections.abc import Callable, Iterator
from typing import NamedTuple

import callgrind
from growth_node import Client, Fields, Node

TENANT = "shop"
PAGE = 50  # Rows. Every list has at least so many, so a page is full at both sizes.
DAY = 86_400
SENDERS = 200  # Of scheduled messages. Each may have 25 in a conversation.
SETUP_MS = 120_000  # Both sizes take this long, so periodic work falls into the same probes.
ROW_UPDATE_MS = 300
LATER_MS = 6000  # Cursors, receipts and notifications follow within this time.
PASSIVATION_MS = 15_000
ROUNDS = 2  # A page of a periodic sweep may fall into one of them.


class World:
    """Ada is measured. She has a chat with Bob, a room with him, and a page of unread chats."""

    def __init__(self, node: Node, thing: "Thing", count: int) -> None:
        self.node = node
        self.people = 0
        self.ada = self.user("ada", devices=1 + count if thing.grow is None else 1)
        self.bob = self.user("bob")
        self.ada.connect().close()
        self.bob.connect()
        self.room = self.bob.ask("create_room", nonce=1, title="team", members=["ada"])["room"]
        self.chat = self.bob.send("@ada")["conversation"]
        if thing.grow:
            thing.grow(self, count)
        else:
            self.devices(count)
        self.unread_chats(PAGE)
        self.cursor = ""
        self.last: Fields = {}
        self.root = self.bob.send(self.room)["seq"]
        for _ in range(PAGE):
            self.bob.send(self.room)
        self.start()
        self.ada.send(self.room, thread=self.root)
        node.wait(PASSIVATION_MS)
        self.ada.close()
        assert node.milliseconds < SETUP_MS - PASSIVATION_MS, "the setup took too long"
        node.wait(SETUP_MS - node.milliseconds)

    def user(self, name: str = "", tenant: str = TENANT, devices: int = 1) -> Client:
        self.people += 1
        name = name or f"user{self.people}"
        self.node.tell("user", name, tenant, devices)
        return Client(self.node, name)

    def members(self, count: int) -> list[Client]:
        added = [self.user() for _ in range(count)]
        for first in range(0, count, 250):
            names = [x.name for x in added[first:first + 250]]
            self.bob.ask("invite", room=self.room, members=names)
        return added

    def set_push(self, device: Client) -> None:
        device.ask("set_push", app="ios", token=device.token)

    def sync(self) -> None:
        """Writes the cursors of earlier probes, which wait for any other write."""
        self.bob.ask("change_conversation", conversation=self.room,
                     muted_until=self.node.time_in(DAY) + next(self.node.counters))

    # -- what grows

    def unread_chats(self, count: int) -> None:
        for _ in range(count):
            buyer = self.user().connect()
            buyer.send("@ada")
            buyer.close()

    def waiting_notifications(self, count: int) -> None:
        self.set_push(self.ada.connect())
        self.ada.close()
        self.unread_chats(count)

    def devices(self, count: int) -> None:
        self.unread_chats(1)
        for number in range(count):
            device = Client(self.node, "ada", 2 + number).connect()
            self.set_push(device)
            device.close()

    def contacts(self, count: int) -> None:
        self.ada.connect()
        for _ in range(count):
            friend = self.user().connect()
            friend.ask("change_contact", name="ada", change="request")
            self.ada.ask("change_contact", name=friend.name, change="accept")
            friend.close()
        self.ada.close()

    def online_members(self, count: int) -> None:
        for member in self.members(count):
            member.connect()

    def threads(self, count: int) -> None:
        self.ada.connect()
        for _ in range(count):
            self.bob.send(self.room, thread=self.ada.send(self.room)["seq"])
        self.ada.close()

    def scheduled_messages(self, count: int) -> None:
        """The room has the same members at both sizes."""
        senders = [x.connect() for x in self.members(SENDERS)]
        for first in range(0, count, SENDERS):
            for sender in senders[:count - first]:
                self.schedule(sender, self.room, DAY)
            self.node.wait(500)  # The rate limit.
        for sender in senders:
            sender.close()

    def tenants(self, count: int) -> None:
        for number in range(count):
            writer, reader = (self.user(tenant=f"tenant{number}").connect() for _ in range(2))
            writer.send(f"@{reader.name}")

    def timers(self, count: int) -> None:
        for conversation in self.room, self.chat:
            self.bob.ask("set_disappearing", to=conversation, seconds=7 * DAY)
            for _ in range(count // 2):
                self.bob.send(conversation)

    # -- what is measured

    def schedule(self, sender: Client, to: str, seconds: int) -> Fields:
        return sender.ask("schedule", to=to, text="later", at=self.node.time_in(seconds),
                          counter=next(self.node.counters))

    def start(self) -> None:
        self.set_push(self.ada.connect())
        changes = {"changed_since": self.cursor} if self.cursor else {}
        self.cursor = self.page(with_cursor=True, **changes)["cursor"]
        assert len(self.page()["conversations"]) == PAGE
        self.history(self.room)

    def page(self, **fields: object) -> Fields:
        return self.ada.ask("conversations", limit=PAGE, previews=True, compact=True, **fields,
                            **{"with": ["people"]})

    def history(self, conversation: str, **fields: object) -> None:
        self.ada.ask("history", conversation=conversation, back=True, folded=True, limit=30,
                     **fields, **{"with": ["people"]})

    def receive(self, to: str, **fields: object) -> None:
        self.last = self.bob.send(to, **fields)

    def read(self) -> None:
        self.ada.ask("read", conversation=self.last["conversation"], seq=self.last["seq"],
                     compact=True)

    def react(self) -> None:
        self.ada.ask("revise", conversation=self.last["conversation"], target=self.last["seq"],
                     change="react", reaction="+1", counter=next(self.node.counters))

    def mute(self) -> None:
        for until in self.node.time_in(DAY), 0:
            self.ada.ask("change_conversation", conversation=self.chat, muted_until=until)

    def change_presence(self) -> None:
        for state in "away", "active":
            self.ada.ask("set_presence", state=state)

    def ask_for_contact(self) -> None:
        for change in "request", "withdraw":
            self.bob.ask("change_contact", name="ada", change=change)

    def fire_timer(self) -> None:
        self.schedule(self.bob, self.room, 1)
        self.node.wait(1500)

    def notify(self) -> None:
        before = self.node.notifications
        self.receive("@ada")
        self.node.wait(3500)
        assert self.node.notifications > before, "no notification was sent"


class Thing(NamedTuple):
    grow: Callable[[World, int], None] | None
    sample: int  # The smaller count in ./check; 0: only --long has it.
    long: int
    has_timers: bool = False  # Each has its own heartbeat, so the passing of time is not counted.


THINGS = {
    "unread-chats": Thing(World.unread_chats, 0, 1000),
    "waiting-notifications": Thing(World.waiting_notifications, 250, 1000),
    "devices": Thing(None, 1, 1),
    "contacts": Thing(World.contacts, 0, 490),
    "online-members": Thing(World.online_members, 0, 300, has_timers=True),
    "threads": Thing(World.threads, 0, 1000),
    "scheduled-messages": Thing(World.scheduled_messages, 0, 500),
    "tenants": Thing(World.tenants, 0, 200, has_timers=True),
    "timers": Thing(World.timers, 0, 1000),
}


class Probe(NamedTuple):
    run: Callable[[World], object]
    reaches: tuple[str, ...] = ()  # The things that it returns or delivers to.
    wakes: bool = False  # Ada's inbox has had the time to passivate.
    waits: bool = False  # Its work happens while time passes.


ROOM = ("online-members",)
PROBES = {
    "notification": Probe(World.notify, wakes=True, waits=True),
    "start": Probe(World.start, ("contacts",), wakes=True),
    "read": Probe(World.read),
    "send": Probe(lambda x: x.ada.send("@bob")),
    "typing": Probe(lambda x: x.ada.ask("typing", conversation=x.chat)),
    "receive": Probe(lambda x: x.receive("@ada")),
    "reaction": Probe(World.react),
    "mute": Probe(World.mute),
    "list": Probe(World.page),
    "history": Probe(lambda x: x.history(x.room)),
    "search": Probe(lambda x: x.ada.ask("search", conversation=x.room, text="tea", limit=20)),
    "room message": Probe(lambda x: x.receive(x.room), ROOM),
    "room read": Probe(World.read),
    "members": Probe(lambda x: x.ada.ask("members", room=x.room, limit=2)),
    "reply": Probe(lambda x: x.receive(x.room, thread=x.root), ROOM),
    "thread": Probe(lambda x: x.history(x.room, thread=x.root)),
    "thread read": Probe(lambda x: x.ada.ask("change_thread", conversation=x.room, root=x.root,
                                             read=x.last["seq"])),
    "threads": Probe(lambda x: x.ada.ask("threads", conversation=x.room, limit=1)),
    "schedule": Probe(lambda x: x.schedule(x.ada, x.room, DAY)),
    "scheduled": Probe(lambda x: x.ada.ask("list_scheduled", conversation=x.room)),
    "timer": Probe(World.fire_timer, ROOM, waits=True),
    "contact request": Probe(World.ask_for_contact),
    "contacts": Probe(lambda x: x.ada.ask("contacts", limit=1)),
    "presence": Probe(World.change_presence, ("contacts",)),
    "disconnect": Probe(lambda x: x.ada.close(), ("contacts",)),
}


def run_probe(world: World, name: str, label: str,
              warms_up: bool = False) -> Iterator[str | None]:
    """Yields the name of each part when it has run, or None if it has reached the thing."""
    node, probe, has_timers = world.node, PROBES[label], THINGS[name].has_timers
    node.wait(PASSIVATION_MS if probe.wakes else 0)
    world.sync()
    counts = name not in probe.reaches and not warms_up and not (probe.waits and has_timers)
    notifications = node.notifications
    node.tell("count", int(counts))
    probe.run(world)
    node.settle()
    node.tell("count", int(counts and not has_timers))
    for part, time in (label, ROW_UPDATE_MS), (f"after {label}", LATER_MS - ROW_UPDATE_MS):
        node.wait(time)
        has_notified = name == "devices" and node.notifications > notifications
        yield part if counts and not has_notified else None
        counts, notifications = counts and not has_timers, node.notifications
    node.tell("count", 0)


def measure(program: str, name: str, count: int, directory: str) -> dict[str, callgrind.Profile]:
    """Returns the cheapest round of each probe that does not reach the thing."""
    out = os.path.join(directory, f"{name}-{count}")
    node = Node([*callgrind.VECTOR_COPIES, *callgrind.command(program, out)])
    parts = []
    try:
        world = World(node, THINGS[name], count)
        for label in PROBES:  # The node's first sweeps end meanwhile.
            list(run_probe(world, name, label, warms_up=True))
        for label in [*PROBES] * ROUNDS:
            for part in run_probe(world, name, label):
                node.tell("dump")
                parts.append(part)
        node.settle()
        assert name != "waiting-notifications" or node.notifications < count, "none waits"
    finally:
        node.end()
    found: dict[str, callgrind.Profile] = {}
    for number, part in enumerate(parts, 1):
        if part:
            profile = callgrind.Profile(f"{out}.{number}")
            found[part] = min(found.get(part, profile), profile, key=callgrind.Profile.total)
    return found
