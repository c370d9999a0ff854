import assert from "node:assert/strict";

import { startJwtNode, User } from "../../../web/test/users.js";
import { becomes } from "../../../web/test/wait.js";
import type { FrameProxy } from "../frame_proxy.js";
import { createRoom, write, type Scenario, type Stage } from "../scenario.js";

const acknowledged = (proxy: FrameProxy, seq: number, nth = 1) =>
  proxy.seen("> ack", nth, ({ value }) => value.cursors!.some(x => x.seq >= seq));

/** Lets bob write "1", and waits until ada has delivered and acknowledged it. Returns the conversation. */
async function begin({ ada, proxy, bob }: Stage): Promise<string> {
  const { conversation } = await write(bob, ada, "1");
  await ada.gets("1");
  await acknowledged(proxy, 1);
  return conversation;
}

export const receiving: Scenario[] = [{
  rule: "R1", claim: "pushes that come twice or out of order are delivered once and in order",
  async run(stage) {
    const { ada, proxy, bob } = stage;
    await begin(stage);
    const held = proxy.hold("< message", x => x.seq > 1);
    await write(bob, ada, "2", "3", "4");
    const [second, third, fourth] = await held.count(3);
    held.drop();
    [fourth, third, third, second, fourth].forEach(frame => frame!.pass());
    await write(bob, ada, "5");
    await ada.gets("1", "2", "3", "4", "5");
  },
}, {
  rule: "R1", claim: "an own message fills its place without history",
  async run(stage) {
    const { ada, proxy, bob } = stage;
    await begin(stage);
    await ada.send(bob, "own");
    proxy.hold("> history");
    await write(bob, ada, "3");
    await ada.gets("1", "3");
  },
}, {
  rule: "R1", claim: "an own message fills its place, and a restart repeats nothing", needs: "store",
  async run(stage) {
    const { ada, proxy, bob } = stage;
    await begin(stage);
    await ada.send(bob, "own");
    const history = proxy.hold("> history");
    proxy.hold("> ack");
    await write(bob, ada, "3");
    await ada.gets("1", "3");
    history.release();
    await ada.roundTrip();
    await ada.reopen();
    await write(bob, ada, "4");
    await ada.gets("1", "3", "4");
  },
}, {
  rule: "R1", claim: "a message whose handling ends after a refusal does not come again", needs: "stall",
  async run({ ada, proxy, bob }) {
    await ada.call("stall", { on: true });
    await write(bob, ada, "1");
    await acknowledged(proxy, 1);
    await ada.roundTrip();
    await ada.user.revokeDevices();
    await becomes(() => ada.state?.name, "refused");
    await ada.call("stall", { on: false });
    await ada.gets("1");
    await ada.online();
    await write(bob, ada, "2");
    await ada.gets("1", "2");
  },
}, {
  rule: "R2", claim: "a gap is read from history, and what history lacks is skipped",
  async run(stage) {
    const { ada, proxy, bob } = stage;
    await begin(stage);
    proxy.hold("< message", x => x.seq < 4);
    proxy.rewrite("< history", page => page.messages = page.messages.filter(x => x.seq !== 3));
    await write(bob, ada, "2", "3", "4");
    await ada.gets("1", "2", "4");
  },
}, {
  rule: "R3", claim: "a kill loses nothing that waited behind a gap",
  async run(stage) {
    const { ada, proxy, bob } = stage;
    await begin(stage);
    const [lost, history] = [proxy.hold("< message", x => x.seq === 2), proxy.hold("> history")];
    await write(bob, ada, "2", "3");
    await history.count(1);
    await ada.roundTrip();
    await ada.kill();
    lost.drop();
    history.drop();
    await ada.open();
    await becomes(() => ada.received.filter(x => x.seq > 1).map(x => x.text), ["2", "3"]);
  },
}, {
  rule: "R3", claim: "a duplicate is acknowledged again",
  async run(stage) {
    const { proxy } = stage;
    await begin(stage);
    const before = proxy.frames("> ack").length;
    (await proxy.seen("< message")).pass();
    await acknowledged(proxy, 1, before + 1);
  },
}, {
  rule: "R4", claim: "an own message is not acknowledged, on this connection or the next",
  async run(stage) {
    const { ada, proxy, bob } = stage;
    await begin(stage);
    await ada.send(bob, "own");
    const before = proxy.frames("> ack").length;
    (await proxy.seen("< message")).pass();
    await acknowledged(proxy, 1, before + 1);
    await ada.reconnects();
    await ada.send(bob, "own again");
    await write(bob, ada, "4");
    await acknowledged(proxy, 4);
    const pushed = new Map<number, number>();
    const pushes = proxy.frames("< message");
    for (const { link, time, value } of proxy.frames("> ack")) {
      pushes.filter(x => x.time <= time).forEach(x => pushed.set(x.link, x.value.seq));
      assert.deepEqual(value.cursors!.filter(x => x.seq > (pushed.get(link) ?? 0)), []);
    }
  },
}, {
  rule: "R5", claim: "a consumer that stalls acknowledges more than a window, and gets all of it later", needs: "stall",
  async run(stage) {
    const { ada, proxy, bob } = stage;
    await begin(stage);
    await ada.call("stall", { on: true });
    const texts = Array.from({ length: 300 }, (_, i) => `${i + 2}`);
    await write(bob, ada, ...texts);
    await acknowledged(proxy, 301);
    await ada.call("stall", { on: false });
    await ada.gets("1", ...texts);
  },
}, {
  rule: "R6", claim: "an answer that overtakes the announcement hides no earlier message",
  async run({ ada, proxy, bob }) {
    const [announcements, messages] = [proxy.hold("< conversation"), proxy.hold("< message")];
    await write(bob, ada, "1", "2");
    await messages.count(2);
    assert.equal((await ada.send(bob, "own")).seq, 3);
    announcements.release();
    messages.release();
    await write(bob, ada, "4");
    await ada.gets("1", "2", "4");
  },
}, {
  rule: "R7", claim: "a member who returns gets nothing of the time between, though the room shares it",
  async run({ ada, bob }) {
    const room = await createRoom(bob, [ada], { history: "shared" });
    await write(bob, room, "before");
    await ada.gets("before");
    await bob.http("DELETE", `rooms/${room}/members/@${ada.name}`);
    await write(bob, room, "between");
    await bob.http("POST", `rooms/${room}/members`, { members: [ada.name] });
    await write(bob, room, "after");
    await ada.gets("before", "after");
  },
}, {
  rule: "R8", claim: "an entry of a room's log does not take the place of a message",
  async run({ ada, proxy, bob, node }) {
    const eve = await User.create(node);
    const room = await createRoom(ada.user, [bob, eve]);
    const { seq } = await write(bob, room, "1");
    await ada.gets("1");
    proxy.rewrite("< logged", entry => entry.seq = seq + 1);
    await ada.user.http("PATCH", `rooms/${room}/members/@${eve.name}`, { muted_until: "forever" });
    await proxy.seen("< logged");
    assert.equal((await write(bob, room, "2")).seq, seq + 1);
    await ada.gets("1", "2");
  },
}, {
  rule: "R9", claim: "in a live room all messages have seq 0, and each is delivered",
  async run({ ada, proxy, bob }) {
    const room = await createRoom(bob, [ada], { live: true });
    await proxy.seen("< conversation");
    assert.equal((await ada.send(room, "own")).seq, 0);
    await write(bob, room, "1", "2");
    await ada.gets("1", "2");
  },
}, {
  rule: "R10", claim: "an array may have unknown frames, fields and kinds of messages",
  async run(stage) {
    const { ada, proxy, bob } = stage;
    await begin(stage);
    const held = proxy.hold("< message", x => x.seq > 1);
    proxy.hold("> history");
    await write(bob, ada, "2", "3");
    const [second, third] = await held.count(2);
    proxy.insert([
      { weather: { wind: 7 } },
      { message: { ...second!.value, type: "hologram", text: undefined } },
      { message: { ...third!.value, colour: "green" } },
    ]);
    await ada.gets("1", "3");
    assert.equal(proxy.attempts.length, 1);
  },
}, {
  rule: "R11", claim: "a login resumes behind the messages whose acknowledgement was lost",
  async run({ ada, proxy, bob }) {
    proxy.hold("> ack");
    const { conversation } = await write(bob, ada, "1", "2", "3");
    await ada.gets("1", "2", "3");
    await ada.reconnects();
    const { resume } = proxy.frames("> login").at(-1)!.value;
    assert.ok(resume?.some(x => x.conversation === conversation && x.seq >= 2), `resume is ${JSON.stringify(resume)}`);
  },
}, {
  rule: "R12", claim: "a device that was logged out gets what it has missed, also in a new conversation",
  async run(stage) {
    const { ada, proxy, bob, node } = stage;
    await begin(stage);
    await ada.goOffline();
    await ada.user.revokeDevices();
    await write(bob, ada, "2", "3");
    await write(await User.create(node), ada, "new");
    await becomes(async () => (await ada.user.http<{ unread: number }>("GET", "conversations")).unread, 4);
    proxy.down = false;
    await ada.online();
    await becomes(() => ada.received.map(x => x.text).sort(), ["1", "2", "3", "new"]);
  },
}, {
  rule: "R13", claim: "another deployment at the same address begins with seq 1 again",
  async run(stage) {
    const { ada, proxy, bob } = stage;
    await begin(stage);
    const other = await startJwtNode();
    try {
      const [, otherBob] = await Promise.all([User.create(other, ada.name), User.create(other, bob.name)]);
      await ada.goOffline();
      proxy.port = other.port;
      proxy.down = false;
      await ada.online();
      await write(otherBob, ada, "anew");
      await ada.gets("1", "anew");
    } finally {
      await other.remove();
    }
  },
}];
