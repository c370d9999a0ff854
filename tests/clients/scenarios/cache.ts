import assert from "node:assert/strict";

import { becomes, until } from "../../../web/test/wait.js";
import { addressOf, allStored, textsOf, type Client } from "../client.js";
import type { Frame } from "../frame_proxy.js";
import type { Window } from "../protocol.js";
import { expire, numbered, refusal, write, type Scenario, type Stage } from "../scenario.js";
import { catchesUp, comesToRest, roomWithPins } from "./cached.js";

const lastTexts = async (ada: Client) => (await ada.list()).map(x => x.last?.text || undefined);
const poll = { options: ["a", "b"] };
const lastName = ({ messages }: Window) => messages.at(-1)?.name;
const seesRecall = ({ proxy }: Client) =>
  proxy.seen("< message", 1, x => x.value.type === "revision" && x.value.change === "recall");

/** ada writes to bob, and gets no row from the node. Her list has the chat, also after a start without a network. */
async function listsOwnMessageWithoutRow({ ada, proxy, bob }: Stage): Promise<void> {
  proxy.hold("< conversation");
  proxy.hold("< conversations");
  const { conversation } = await ada.send(bob, "own");
  await ada.sees(conversation, x => textsOf(x).at(-1), "own");
  await comesToRest(ada);
  const { conversations } = await ada.user.http<{ conversations: { conversation: string }[] }>("GET", "conversations");
  assert.deepEqual(conversations.map(x => x.conversation), [conversation]);
  await ada.reopenOffline();
  await becomes(async () => (await ada.list()).map(x => [x.conversation, x.title, x.last?.text]),
    [[conversation, bob.name, "own"]]);
}

/** The node reads a page for the client's view. Reactions, a vote, an edit and a recall arrive before that page. */
async function keepsWhatOvertakesPage({ ada, bob }: Stage, client: Client): Promise<void> {
  const { conversation: to } = await write(bob, ada, "liked", "to edit", "needle");
  await bob.http("POST", `conversations/${to}/messages`, { text: "poll", poll });
  await ada.gets("liked", "to edit", "needle", "poll");
  await comesToRest(ada);
  // A new device also reads other pages. Held, they would use up its credit (S6), and a ping would wait.
  const pages = client.proxy.hold("< history", x => client === ada || x.messages[0]?.seq === 1);
  if (client !== ada)
    await client.open();
  await client.online();
  const opened = client.call("window", { to });
  await pages.count(1);
  await comesToRest(client);
  const messages = `conversations/${to}/messages`;
  await bob.http("PUT", `${messages}/1/reactions?reaction=yes`);
  await ada.user.http("PUT", `${messages}/1/reactions?reaction=yes`);
  await bob.http("PUT", `${messages}/4/vote`, { options: [1] });
  await bob.http("PATCH", `${messages}/2`, { text: "edited" });
  await bob.http("DELETE", `${messages}/3`);
  await seesRecall(client);
  await comesToRest(client);
  pages.release();
  await opened;
  const seesChanges = () => client.sees(to,
    x => [textsOf(x), x.messages[0]?.reactions, x.messages[0]?.reacted, x.messages.at(-1)?.tally?.counts],
    [["liked", "edited", "poll"], { yes: 2 }, ["yes"], [0, 1]]);
  await seesChanges();
  await comesToRest(client);
  await client.reopenOffline();
  await seesChanges();
  assert.deepEqual(await client.closeAndFind("needle"), []);
}

/** A new device shows a room. All its pages of pins are held, and `stale` has those so far. */
async function phoneWithLatePins(stage: Stage) {
  const { room, needle } = await roomWithPins(stage);
  await write(stage.bob, room, ...numbered(1, 60)); // A new device has the pinned messages only as pins.
  const phone = await stage.another();
  const late: Frame[] = [];
  phone.proxy.intercept("< history", page => {
    const request = phone.proxy.frames("> history").find(x => x.link === page.link && x.id === page.id);
    return !!request?.value.pinned && late.push(page) > 0;
  });
  await phone.open();
  await phone.sees(room, x => textsOf(x).at(-1), "60");
  await until(() => late[0]);
  await comesToRest(phone);
  return { room, needle, phone, stale: [...late] };
}

export const cache: Scenario[] = [{
  rule: "K1", claim: "a start on a dead network shows list, messages, pins, names, receipts and permissions",
  needs: "cache",
  async run(stage) {
    const { ada, proxy, bob } = stage;
    await bob.http("PATCH", "me", { display_name: "Bob B." });
    const { room } = await roomWithPins(stage);
    const { seq } = await ada.send(room, "own");
    await bob.http("PUT", `conversations/${room}/read`, { seq });
    await write(bob, ada, "never opened");
    const seesAll = async () => {
      await becomes(async () => (await ada.list()).map(x => [x.title, x.unread, x.last?.text]),
        [["Bob B.", 1, "never opened"], ["a room", 0, "own"]]);
      await ada.sees(room, x => [textsOf(x), x.pins, x.messages.find(y => y.text === "stays")?.name,
        x.messages.at(-1)?.receipt, x.can?.includes("write")],
      [["stays", "needle", "own"], ["stays", "needle"], "Bob B.", "read", true]);
    };
    await seesAll();
    await ada.gets("stays", "needle", "never opened");
    proxy.silent = true;
    await ada.reopen();
    await seesAll();
    await ada.shows(addressOf(bob), "never opened");
  },
}, {
  rule: "K1", claim: "a new device caches the history that a view has shown", needs: "cache",
  async run({ ada, bob, another }) {
    const { conversation } = await write(bob, ada, "old", "older than the device");
    const phone = await another();
    await phone.open();
    await phone.shows(conversation, "old", "older than the device");
    await becomes(() => lastTexts(phone), ["older than the device"]);
    await phone.reopenOffline();
    await phone.shows(conversation, "old", "older than the device");
    await becomes(() => lastTexts(phone), ["older than the device"]);
  },
}, {
  rule: "K1", claim: "the list keeps a new chat whose row has not arrived", needs: "cache",
  async run(stage) {
    await catchesUp(stage, () => stage.ada.reopen());
    await listsOwnMessageWithoutRow(stage);
  },
}, {
  rule: "K1", claim: "the list keeps a hidden chat that the user has written to", needs: "cache",
  async run(stage) {
    const { ada, bob } = stage;
    const { conversation } = await write(bob, ada, "theirs");
    await becomes(() => lastTexts(ada), ["theirs"]);
    await ada.user.http("PATCH", `conversations/${conversation}`, { hidden: true });
    await becomes(() => lastTexts(ada), []);
    await listsOwnMessageWithoutRow(stage);
  },
}, {
  rule: "K2", claim: "the cache has the end of a long conversation, and not its beginning", needs: "cache",
  async run({ ada, bob }) {
    const { conversation: to } = await write(bob, ada, ...numbered(1, 230));
    await ada.gets(...numbered(1, 230));
    await ada.reopenOffline();
    await ada.sees(to, x => textsOf(x).at(-1), "230");
    for (let page = 0; page < 12; ++page)
      await ada.call("move", { to, where: "older" });
    await ada.shows(to, ...numbered(31, 230));
  },
}, {
  rule: "K2", claim: "a late page undoes no change of a cached message", needs: "cache",
  run: stage => keepsWhatOvertakesPage(stage, stage.ada),
}, {
  rule: "K2", claim: "a new device caches a late page with the changes that have overtaken it", needs: "cache",
  run: async stage => keepsWhatOvertakesPage(stage, await stage.another()),
}, {
  rule: "K2", claim: "reactions take no place in the cache", needs: "cache",
  async run({ ada, proxy, bob }) {
    const { conversation: to, seq } = await write(bob, ada, "1", "2");
    for (let i = 0; i <= 210; ++i)
      await bob.http(i % 2 ? "DELETE" : "PUT", `conversations/${to}/messages/${seq}/reactions?reaction=yes`);
    await proxy.seen("> ack", 1, x => x.value.cursors!.some(y => y.seq === seq + 211));
    await ada.reopenOffline();
    await ada.sees(to, x => x.messages.map(y => [y.text, y.reactions?.yes]), [["1", undefined], ["2", 1]]);
  },
}, {
  rule: "K4", claim: "a recall erases a message and its edit from view, pins and disk", needs: "cache",
  async run(stage) {
    const { ada, bob } = stage;
    const { room, needle } = await roomWithPins(stage);
    await bob.http("PATCH", needle, { text: "edited needle" });
    await ada.sees(room, x => x.pins, ["stays", "edited needle"]);
    await bob.http("DELETE", needle);
    await ada.sees(room, x => [textsOf(x), x.pins], [["stays"], ["stays"]]);
    assert.deepEqual(await ada.closeAndFind("stays", "needle"), ["stays"]);
  },
}, {
  rule: "K4", claim: "a late page of pins brings no recalled message into the cache", needs: "cache",
  async run(stage) {
    const { room, needle, phone, stale } = await phoneWithLatePins(stage);
    await stage.bob.http("DELETE", needle);
    const { seq } = (await seesRecall(phone)).value;
    // The recall is the device's first push. It waits for the gap before it (R2), and a ping overtakes that page.
    await phone.proxy.seen("> ack", 1, x => x.value.cursors!.some(y => y.seq === seq));
    await comesToRest(phone);
    stale.forEach(page => page.pass()); // No later page corrects them.
    await comesToRest(phone);
    await phone.reopenOffline();
    await phone.sees(room, x => x.pins, ["stays"]);
    assert.deepEqual(await phone.closeAndFind("stays", "needle"), ["stays"]);
  },
}, {
  rule: "K4", claim: "a recall that waited behind a gap erases a late pin after a restart", needs: "cache",
  only: ["JavaScript"],
  async run(stage) {
    const { room, needle, phone, stale } = await phoneWithLatePins(stage);
    const gap = phone.proxy.hold("> history", x => !x.pinned);
    await stage.bob.http("DELETE", needle);
    await seesRecall(phone);
    await gap.count(1);
    stale.forEach(page => page.pass());
    await comesToRest(phone);
    await phone.reopenOffline();
    assert.deepEqual(phone.proxy.frames("> ack"), []);
    gap.drop();
    await phone.goOnline(); // No page of pins arrives, so only the recall can erase the pin.
    await phone.proxy.seen("> ack");
    await phone.reopenOffline();
    await phone.sees(room, x => x.pins, ["stays"]);
    assert.deepEqual(await phone.closeAndFind("stays", "needle"), ["stays"]);
  },
}, {
  rule: "K4", claim: "a cached message disappears without a network", needs: "cache",
  async run(stage) {
    const { ada, proxy, bob } = stage;
    expire(stage, "needle", 1000);
    const { conversation } = await write(bob, ada, "stays", "needle");
    await proxy.seen("> ack", 1, x => x.value.cursors!.some(y => y.seq === 2));
    await until(async () => (await ada.list())[0]);
    await ada.reopenOffline();
    await ada.shows(conversation, "stays");
    await until(async () => !(await lastTexts(ada)).includes("needle"));
    await ada.reopen();
    await ada.shows(conversation, "stays");
    assert.deepEqual(await ada.closeAndFind("stays", "needle"), ["stays"]);
  },
}, {
  rule: "K5", claim: "a cached profile is renewed when it is shown", needs: "cache",
  async run({ ada, bob }) {
    await bob.http("PATCH", "me", { display_name: "Before" });
    const { conversation } = await write(bob, ada, "hello");
    await ada.sees(conversation, lastName, "Before");
    await ada.reopenOffline();
    await bob.http("PATCH", "me", { display_name: "After" });
    await ada.sees(conversation, lastName, "Before");
    await ada.goOnline();
    await ada.sees(conversation, lastName, "After");
    await ada.reopenOffline();
    await ada.sees(conversation, lastName, "After");
  },
}, {
  rule: "K6", claim: "a cursor that is too old drops the cache and keeps the outbox", needs: "cache",
  async run(stage) {
    const { ada, proxy, bob } = stage;
    await roomWithPins(stage);
    await catchesUp(stage, () => ada.reopen());
    await ada.reopenOffline();
    const waiting = await ada.queue(bob, "waiting");
    proxy.rewrite("< conversations", page => Object.assign(page, { too_old: true, conversations: [] }));
    proxy.refuse("> history", refusal("retry", 60_000)); // A read from before the drop may bring the texts anew.
    await catchesUp(stage, () => ada.goOnline());
    await allStored(waiting);
    assert.deepEqual(await ada.closeAndFind("needle", "a room"), []);
  },
}, {
  rule: "K6", claim: "a restore drops the cache, and a file that was uploaded before it arrives", needs: "cache",
  ownNode: true,
  async run(stage) {
    const { ada, proxy, bob, node } = stage;
    await node.backUp();
    await roomWithPins(stage);
    const sends = proxy.hold("> send");
    const file = await ada.queueFile(addressOf(bob), "plan.txt");
    await sends.count(1);
    await ada.goOffline();
    sends.drop();
    await node.restore();
    await catchesUp(stage, () => ada.goOnline());
    assert.equal((await file.done).seq, 1);
    assert.deepEqual(await ada.closeAndFind("needle", "a room"), []);
  },
}, {
  rule: "K6", claim: "after a restore, stored revisions, votes and replies hit no other message, even if retried",
  needs: "cache", ownNode: true,
  async run({ ada, bob, node }) {
    await node.backUp();
    const { conversation: to, seq } = await ada.send(bob, "lost");
    await ada.call("send", { to, text: "lost poll", poll });
    await ada.shows(to, "lost", "lost poll");
    await ada.goOffline();
    await ada.enqueue("edit", { to, seq, text: "edited" });
    await ada.enqueue("react", { to, seq, reaction: "yes" });
    await ada.enqueue("vote", { to, seq: seq + 1, options: [0] });
    await ada.enqueue("send", { to, text: "reply", thread: seq });
    await ada.reopen();
    await node.restore();
    await write(ada.user, bob, "from the tablet");
    await bob.http("POST", `conversations/${to}/messages`, { text: "another poll", poll });
    await ada.goOnline();
    await ada.send(bob, "last");
    const codes = async () => (await ada.call("refused", { to })).messages.map(x => x.code);
    await becomes(codes, Array(4).fill("restored"));
    await ada.call("retry", { to }).catch(() => undefined);
    await ada.send(bob, "after a retry");
    assert.deepEqual(await bob.textsWith(ada), ["from the tablet", "another poll", "last", "after a retry"]);
  },
}, {
  rule: "K7", claim: "a logout leaves nothing of cache and outbox on the disk", needs: "cache",
  async run(stage) {
    const { ada } = stage;
    const { room } = await roomWithPins(stage);
    await ada.goOffline();
    await ada.queueFile(room, "needle.txt");
    await ada.call("logout", {});
    assert.deepEqual(await ada.closeAndFind("needle", "a room"), []);
  },
}, {
  rule: "K7", claim: "a device that is revoked drops its cache", needs: "cache",
  async run(stage) {
    const { ada, proxy } = stage;
    await roomWithPins(stage);
    proxy.rewrite("> login", login => login.jwt &&= "not.the.owner"); // The frame `closing` may be lost.
    await ada.user.revokeDevices();
    await becomes(() => ada.state?.name, "refused");
    assert.deepEqual(await ada.closeAndFind("needle", "a room"), []);
  },
}, {
  rule: "K7", claim: "a device that was revoked while it was away drops its cache, and keeps its outbox",
  needs: "cache",
  async run(stage) {
    const { ada, proxy } = stage;
    const { room } = await roomWithPins(stage);
    await ada.reopenOffline();
    await ada.queue(room, "still unsent");
    await ada.user.revokeDevices();
    proxy.rewrite("> login", login => login.jwt &&= "not.the.owner");
    proxy.down = false;
    await becomes(() => ada.state?.name, "refused");
    assert.deepEqual(await ada.closeAndFind("needle", "a room", "still unsent"), ["still unsent"]);
  },
}];
