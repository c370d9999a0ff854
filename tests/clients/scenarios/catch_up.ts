import assert from "node:assert/strict";

import { becomes, eventually, until } from "../../../web/test/wait.js";
import { textsOf } from "../client.js";
import type { FrameProxy } from "../frame_proxy.js";
import type { Window } from "../protocol.js";
import { createRoom, numbered, write, type Scenario } from "../scenario.js";
import { catchesUp, erases, roomWithPins } from "./cached.js";

/** The messages that the node has sent on later connections than this one, as pushes or in history. */
const messagesAfter = (proxy: FrameProxy, link: number) => [
  ...proxy.frames("< message").filter(x => x.link > link).map(x => x.value),
  ...proxy.frames("< history").filter(x => x.link > link).flatMap(x => x.value.messages),
];

export const catchUp: Scenario[] = [{
  rule: "K3", claim: "a message that another device has hidden meanwhile leaves the cache, and the others stay",
  needs: "cache",
  async run(stage) {
    const { ada } = stage;
    const { room, needle } = await roomWithPins(stage);
    assert.deepEqual(await ada.closeAndFind("needle"), ["needle"]);
    await ada.user.http("DELETE", `${needle}?for=me`);
    await erases(stage, "needle");
    await ada.reopenOffline();
    await ada.sees(room, x => [textsOf(x), x.pins], [["stays"], ["stays"]]);
  },
}, {
  rule: "K3", claim: "the words and the name of a user who was erased meanwhile leave the cache", needs: "cache",
  ownNode: true,
  async run(stage) {
    const { ada, bob, node } = stage;
    await bob.http("PATCH", "me", { display_name: "Bob Gone" });
    const room = await createRoom(ada.user, [bob]);
    await write(bob, room, "needle");
    await ada.sees(room, x => [textsOf(x), x.messages.at(-1)?.name], [["needle"], "Bob Gone"]);
    await ada.call("close", {});
    await node.parleyctl("erase", "user", bob.name, "--yes");
    await erases(stage, "needle", "Bob Gone");
  },
}, {
  rule: "K3", claim: "no messages stay of a room that the user has left meanwhile", needs: "cache",
  async run(stage) {
    const { ada } = stage;
    const { room } = await roomWithPins(stage);
    await ada.call("close", {});
    await ada.user.http("DELETE", `rooms/${room}/members/me`);
    await catchesUp(stage, () => ada.open());
    await ada.shows(room, "stays", "needle");
    assert.deepEqual(await ada.closeAndFind("needle"), []);
  },
}, {
  rule: "K3", claim: "a start without changes asks once, and reads no history", needs: "cache",
  async run(stage) {
    const { ada, proxy, bob } = stage;
    for (const text of numbered(1, 3))
      await write(bob, await createRoom(bob, [ada]), text);
    await until(() => ada.received[2]);
    await catchesUp(stage, () => ada.reopen());
    await catchesUp(stage, () => ada.reopen());
    const { link, value } = proxy.frames("> conversations").at(-1)!;
    assert.ok(value.changed_since);
    assert.deepEqual(proxy.log.filter(x => x.link === link && /^> (conversations|history|members)$/.test(x.kind))
      .map(x => x.kind), ["> conversations"]);
    assert.deepEqual(proxy.requests, []);
  },
}, {
  rule: "K3", claim: "with short tokens and a list on the screen, a reconnect asks only for the changes",
  needs: "cache", shortTokens: true,
  async run(stage) {
    const { ada, proxy, bob } = stage;
    for (const text of numbered(1, 12))
      await write(bob, await createRoom(bob, [ada]), text);
    await becomes(async () => (await ada.list()).filter(x => x.unread).length, 12);
    await until(() => ada.received[11]);
    for (let i = 0; i < 3; ++i)
      await catchesUp(stage, () => ada.reconnects());
    const { link, value } = proxy.frames("> login").at(-1)!;
    assert.ok((value.resume?.length ?? 0) <= 8, "the login names more than 8 conversations");
    assert.deepEqual(proxy.frames("> conversations").filter(x => x.link === link).map(x => !!x.value.changed_since),
      [true]);
    assert.deepEqual(messagesAfter(proxy, link - 1), []);
  },
}, {
  rule: "K3", claim: "a revised message stays until it was read again, also across a restart", needs: "cache",
  async run(stage) {
    const { ada, proxy, bob } = stage;
    const texts = numbered(1, 60);
    const { conversation: to } = await write(bob, ada, ...texts);
    await ada.gets(...texts);
    await catchesUp(stage, () => ada.reopen());
    await ada.call("close", {});
    await bob.http("PUT", `conversations/${to}/messages/60/reactions?reaction=yes`);
    await ada.user.http("DELETE", `conversations/${to}/messages/1?for=me`); // No record tells of this.
    const cached = async () => {
      await ada.reopenOffline();
      await ada.call("window", { to, size: 200 });
      await ada.sees(to, x => textsOf(x).at(-1), "60");
      const window = await ada.call("window", { to });
      await ada.call("close", {});
      proxy.down = false;
      return window;
    };
    const history = proxy.hold("> history");
    await ada.open();
    await history.count(1);
    assert.deepEqual(textsOf(await cached()).slice(-59), texts.slice(1));
    history.drop();
    await eventually(async () => {
      await catchesUp(stage, () => ada.open());
      const window = await cached();
      assert.deepEqual([textsOf(window), window.messages.at(-1)?.reactions], [texts.slice(1), { yes: 1 }]);
    });
  },
}, {
  rule: "K3", claim: "what retention has deleted meanwhile leaves cache, pins and disk", needs: "cache",
  async run(stage) {
    const { ada, bob } = stage;
    const { room } = await roomWithPins(stage);
    await write(bob, room, "last");
    await ada.shows(room, "stays", "needle", "last");
    await ada.call("close", {});
    await bob.http("PATCH", `rooms/${room}`, { keep: { messages: 1 } });
    await becomes(async () => (await bob.history(room)).flatMap(x => x.text ?? []), ["last"]);
    await erases(stage, "needle");
    await ada.reopenOffline();
    await ada.sees(room, x => [textsOf(x), x.pins], [["last"], []]);
  },
}, {
  rule: "K8", claim: "a long backlog is skipped without a gap in the cache, and a short one is delivered",
  needs: "cache",
  async run(stage) {
    const { ada, proxy, bob } = stage;
    const [long, short] = [await createRoom(bob, [ada]), await createRoom(bob, [ada])];
    await write(bob, long, "0");
    await ada.gets("0");
    await ada.call("close", {});
    await write(bob, long, ...numbered(1, 40));
    await write(bob, short, "a", "b");
    const { link } = proxy.log.at(-1)!;
    ada.opening.max_backlog = 10;
    await catchesUp(stage, () => ada.open());
    await becomes(async () => (await ada.list()).map(x => [x.unread, x.last?.text]), [[2, "b"], [41, "40"]]);
    await becomes(() => ada.received.map(x => x.text).sort(), ["0", "40", "a", "b"]);
    assert.ok(messagesAfter(proxy, link).length < 20, "the backlog was downloaded");
    await ada.reopenOffline();
    await ada.call("window", { to: long, size: 200 });
    await ada.call("move", { to: long, where: "older" });
    const cached = textsOf(await ada.call("window", { to: long }));
    assert.deepEqual(cached, numbered(41 - cached.length, 40));
    await ada.goOnline();
    await ada.shows(long, ...numbered(0, 40));
  },
}, {
  rule: "K8", claim: "an open view has no gap after a skipped backlog", needs: "cache",
  async run({ ada, bob }) {
    const isEnd = (window: Window) => textsOf(window).join() === numbered(41 - textsOf(window).length, 40).join();
    ada.opening.max_backlog = 10;
    await ada.reopen();
    const { conversation: to } = await write(bob, ada, "0");
    await ada.shows(to, "0");
    await ada.gets("0");
    await ada.goOffline();
    await write(bob, to, ...numbered(1, 40));
    await ada.goOnline();
    await ada.sees(to, x => textsOf(x).length >= 20 && isEnd(x), true);
  },
}];
