// Calls between clients of a real node.

import assert from "node:assert/strict";
import { it } from "node:test";

import { Client } from "../../../client/test/support/clients.js";
import { defer, suite } from "../../../test/suite.js";
import { startJwtFixture, type User } from "../../../test/users.js";
import { becomes, until } from "../../../test/wait.js";
import { parleyctl } from "../../webhooks/test/support.js";
import { mediaRoom, toWake, type Created } from "../backend.js";
import { Calls } from "../calls.js";
import { ringTime, signal, type Call } from "../signals.js";

const node = await startJwtFixture();

class Phone {
  /** Milliseconds that its clock is ahead. */
  ahead = 0;
  readonly shown: Call[] = [];
  readonly name: string;
  calls: Calls;

  constructor(readonly client: Client) {
    this.name = client.name;
    this.calls = this.#listen();
  }

  static async online(user?: User): Promise<Phone> {
    return new Phone(await Client.online(node, {}, user));
  }

  reopen(): void {
    this.client.open();
    this.calls = this.#listen();
  }

  async ring(other: Phone, video?: boolean): Promise<Call> {
    return (await this.calls.ring(other.name, video))!;
  }

  /** Waits until it has shown these states and no others. */
  shows(...states: Call["state"][]): Promise<void> {
    return becomes(() => this.shown.map(x => x.state).filter((x, i, all) => x !== all[i - 1]), states);
  }

  #listen(): Calls {
    const calls = new Calls(this.client.chat, call => this.shown.push(call), () => Date.now() + this.ahead);
    defer(() => calls.close());
    return calls;
  }
}

const pair = () => Promise.all([Phone.online(), Phone.online()]);
const allShow = (phones: Phone[], ...states: Call["state"][]) => Promise.all(phones.map(x => x.shows(...states)));

suite("calls", () => node.close(), () => {
  it("a call rings, is accepted and ends, on both sides", async () => {
    const [ada, bob] = await pair();
    const call = await ada.ring(bob, true);
    await allShow([ada, bob], "ringing");
    assert.deepEqual([bob.shown[0], call.caller, call.video], [call, ada.name, true]);
    assert.ok(await bob.calls.accept(call));
    await allShow([ada, bob], "ringing", "active");
    await ada.calls.hangUp(call);
    await allShow([ada, bob], "ringing", "active", "ended");
  });

  it("a decline stops all devices, and no later accept counts", async () => {
    const [ada, bob] = await pair();
    const tablet = await Phone.online(bob.client.user);
    const call = await ada.ring(bob);
    await allShow([bob, tablet], "ringing");
    await bob.calls.decline(call);
    await allShow([ada, bob, tablet], "ringing", "declined");
    assert.ok(!await tablet.calls.accept(call));
  });

  it("of two devices that accept at once, one gets the call", async () => {
    const [ada, bob] = await pair();
    const tablet = await Phone.online(bob.client.user);
    const call = await ada.ring(bob);
    await allShow([bob, tablet], "ringing");
    assert.deepEqual((await Promise.all([bob.calls.accept(call), tablet.calls.accept(call)])).sort(), [false, true]);
    await allShow([ada, bob, tablet], "ringing", "active");
  });

  it("a device that was offline rings only for a call that still rings", async () => {
    const [ada, bob] = await pair();
    await bob.client.chat.close();
    await ada.calls.hangUp(await ada.ring(bob));
    ada.ahead = -ringTime; // As if this ring had waited in her outbox.
    await ada.ring(bob);
    ada.ahead = 0;
    const call = await ada.ring(bob);
    bob.reopen();
    await bob.shows("missed", "ringing");
    assert.deepEqual(bob.shown.filter(x => x.state === "ringing"), [call]);
  });

  it("the ringing ends by itself, and a late accept does not count", async () => {
    const [ada, bob] = await pair();
    ada.ahead = -ringTime;
    bob.ahead = -200; // For him the call has up to 200 ms left.
    const call = await ada.ring(bob);
    await until(() => bob.shown.at(-1)?.state === "missed");
    bob.ahead = -ringTime;
    assert.ok(!await bob.calls.accept(call));
  });

  it("the caller's own accept, broken signals and rings in rooms change nothing", async () => {
    const [ada, bob] = await pair();
    const room = await ada.client.chat.createRoom("room", [bob.name]);
    await room.send(signal("call.ring", { at: Date.now() }));
    await until(() => bob.client.received.length);
    const call = await ada.ring(bob);
    await bob.shows("ringing");
    assert.ok(!await ada.calls.accept(call));
    const strays = [-1, 0, 99, "1"].map(ring => signal("call.accept", { ring }));
    for (const content of [{ kind: "call.accept", body: "ff" }, ...strays])
      await bob.client.chat.with(ada.name).send(content);
    await ada.calls.hangUp(call);
    await allShow([ada, bob], "ringing", "missed");
    assert.ok(bob.shown.every(x => x.conversation === call.conversation));
  });

  it("only the two users of an active call get its media room, however much they write", async () => {
    const [[ada, bob], eve] = await Promise.all([pair(), Phone.online()]);
    const { key } = await parleyctl<{ key: string }>(node, "key", "add", "app", "calls", "--scope", "act");
    const call = await ada.ring(bob);
    const rooms = () => Promise.all([[ada, bob], [bob, ada], [eve, ada]]
      .map(([user, peer]) => mediaRoom(node.url, key, user!.name, peer!.name, call.ring)));
    assert.deepEqual(await rooms(), [undefined, undefined, undefined]);
    await bob.calls.accept(call);
    await Promise.all(Array.from({ length: 8 }, () => ada.client.chat.with(bob.name).send("x".repeat(16_000))));
    const room = `${call.conversation}-${call.ring}`;
    assert.deepEqual(await rooms(), [room, room, undefined]);
    await bob.calls.hangUp(call);
    assert.deepEqual(await rooms(), [undefined, undefined, undefined]);
    await ada.shows("ringing", "active", "ended");
  });

  it("a ring wakes the other user, unless it is held, stale or in a room", async () => {
    const [ada, bob] = await pair();
    const call = await ada.ring(bob);
    await ada.calls.hangUp(call);
    const [ring, hangUp] = (await bob.client.user.history(`@${ada.name}`))
      .map(x => ({ ...x, conversation_kind: "direct", to: bob.name }) as Created) as [Created, Created];
    assert.deepEqual(toWake(ring), { user: bob.name, call });
    assert.equal(toWake({ ...ring, held: true }), undefined);
    assert.equal(toWake(ring, call.until), undefined);
    assert.equal(toWake({ ...ring, conversation_kind: "room", to: undefined }), undefined);
    assert.equal(toWake(hangUp), undefined);
    await until(() => bob.shown.at(-1)?.state === "missed");
  });
});
