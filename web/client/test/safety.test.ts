// Blocks, privacy, links, bans and reports, against a real node.

import assert from "node:assert/strict";
import { it } from "node:test";

import { suite } from "../../test/suite.js";
import { startJwtNode } from "../../test/users.js";
import { becomes } from "../../test/wait.js";
import { capnp } from "../src/capnp_node.js";
import type { ParleyError, Said, Shown, View } from "../src/index.js";
import { stateOf } from "../src/internal.js";
import { Client, pair, texts } from "./support/clients.js";

const node = await startJwtNode();
const last = (view: View) => view.get().at(-1) as Said & Shown;

/** A closed room of ada with bob in it. */
async function roomOfTwo() {
  const [ada, bob] = await pair(node);
  const room = await ada.chat.createRoom("club", [bob.name]);
  return { ada, bob, room, theirs: bob.chat.conversation(room.id) };
}

suite("safety", () => node.remove(), () => {
  it("a start without a connection has the blocks that were last pushed or listed", async () => {
    const [ada, bob] = await pair(node);
    const isBlocked = () => stateOf(ada.chat).people.isBlocked(bob.name);
    const restart = async (down: boolean) => {
      await ada.chat.close();
      ada.proxy.down = down;
      ada.open();
      await ada.chat.cacheLoaded;
    };
    assert.equal(isBlocked(), false);
    await ada.chat.changeContact(bob.name, "block");
    await becomes(isBlocked, true);
    await restart(true);
    assert.equal(isBlocked(), true);

    await (await Client.online(node, {}, ada.user)).chat.changeContact(bob.name, "unblock");
    await restart(false);
    await ada.chat.contacts("blocked");
    await restart(true);
    assert.equal(isBlocked(), false);
  });

  it("a block is silent, and what was written meanwhile never arrives", async () => {
    const [ada, bob] = await pair(node);
    const [mine, theirs] = [ada.chat.with(bob.name), bob.chat.with(ada.name)];
    const view = mine.view();
    const { seq } = await mine.send("regret");
    await theirs.send("before");
    await becomes(() => ada.received, ["before"]);
    await ada.chat.changeContact(bob.name, "block");
    await theirs.send("meanwhile");
    await assert.rejects(mine.react(seq, "x"), { code: "blocked" });
    assert.equal((await mine.recall(seq)).seq, 0);
    await becomes(() => texts(view), ["tombstone", "before"]);
    await ada.chat.changeContact(bob.name, "unblock");
    await theirs.send("after");
    await becomes(() => [ada.received, texts(view), mine.info?.last_seq],
      [["before", "after"], ["tombstone", "before", "after"], 0]);
  });

  it("a stranger's message to a user who takes only contacts' is a request, and arrives once accepted", async () => {
    const [ada, bob] = await pair(node);
    const view = ada.chat.with(bob.name).view();
    await ada.chat.setPrivacy({ write: "contacts" });
    await bob.chat.with(ada.name).send("may I?");
    await becomes(async () => (await ada.chat.contacts("asked")).map(x => x.greeting), ["may I?"]);
    assert.deepEqual([ada.received, await ada.chat.list()], [[], []]);
    await ada.chat.changeContact(bob.name, "accept");
    await becomes(() => [ada.received, texts(view)], [["may I?"], ["may I?"]]);
  });

  it("a recall after leaving empties the views and the store", async () => {
    const { bob, room, theirs } = await roomOfTwo();
    const views = [room.view(), theirs.view()];
    const { seq } = await theirs.send("regret");
    await theirs.leaveRoom();
    assert.equal((await theirs.recall(seq)).seq, 0);
    for (const view of views)
      await becomes(() => texts(view).filter(x => x !== "event"), ["tombstone"]);
    await becomes(async () => (await bob.store.read("messages")).filter(x => x.text === "regret"), []);
  });

  it("a reaction that an admin recalls leaves all views, and the others stay", async () => {
    const { bob, room, theirs } = await roomOfTwo();
    const views = [room.view(), theirs.view()] as const;
    const { seq } = await room.send("hello");
    await theirs.react(seq, "rude");
    const first = await theirs.react(seq, "+1");
    await room.react(seq, "+1");
    await room.recallReaction(seq, "rude");
    await room.recall(first.seq);
    for (const view of [...views, theirs.view()])
      await becomes(() => [last(view).text, last(view).reactions], ["hello", { "+1": 1 }]);
    assert.deepEqual(views.map(view => last(view).reacted ?? []), [["+1"], []]);
    await becomes(async () => JSON.stringify(await bob.store.read("messages")).includes("rude"), false);
  });

  it("a short wait of slow mode is waited out, and a long one is a refusal that holds up nothing", async () => {
    const { ada, room, theirs } = await roomOfTwo();
    await room.changeRoom({ slow: 1 });
    const [{ seq }] = await Promise.all([theirs.send("one"), theirs.send("two")]);
    await room.changeRoom({ slow: 3600 });
    const [refused, behind] = [theirs.send("three"), theirs.recall(seq)];
    await assert.rejects(refused, (x: ParleyError) => x.code === "too_fast" && x.retryAfterMs > 60_000);
    await behind;
    await room.changeRoom({ slow: 0 });
    await theirs.send("four");
    await becomes(() => ada.received, ["one", "two", "four"]);
  });

  it("a user whom nobody may add is invited, and accepts or declines", async () => {
    const [ada, bob] = await pair(node);
    const titles: string[] = [];
    bob.chat.on("invitation", ({ title, until }) => until && titles.push(title));
    assert.deepEqual(await bob.chat.setPrivacy({ add: "nobody" }), { ...await ada.chat.privacy(), add: "nobody" });
    const rooms = [await ada.chat.createRoom("yes", [bob.name]), await ada.chat.createRoom("no", [bob.name])] as const;
    await becomes(() => titles.sort(), ["no", "yes"]);
    assert.deepEqual((await bob.chat.invitations()).map(x => x.by), [ada.name, ada.name]);
    await bob.chat.conversation(rooms[0].id).join();
    await bob.chat.conversation(rooms[1].id).leaveRoom();
    await becomes(async () => [await bob.chat.invitations(), (await bob.chat.list()).map(x => x.title)], [[], ["yes"]]);
  });

  for (const [name, options] of [["JSON", {}], ["Cap'n Proto", { socket: capnp }]] as const)
    it(`a link made over ${name} opens a closed room until it is revoked`, async () => {
      const [ada, [bob, eve]] = await Promise.all([Client.online(node, options), pair(node)]);
      const room = await ada.chat.createRoom("club");
      const { code, link } = await room.makeLink({ uses: 5 });
      assert.notEqual((await room.makeLink({ uses: 9 })).code, code);
      const { title, members } = await bob.chat.conversation(room.id).look(code);
      assert.deepEqual([title, members], ["club", 1]);
      await bob.chat.conversation(room.id).enter(code);
      assert.deepEqual((await room.links()).map(x => [x.uses, x.code]), [[4, undefined], [9, undefined]]);
      await room.revokeLink(link);
      await assert.rejects(eve.chat.conversation(room.id).enter(code), { code: "unknown_conversation" });
    });

  it("a ban recalls what was written, and only the log has its reason", async () => {
    const { ada, bob, room, theirs } = await roomOfTwo();
    const view = room.view();
    const pushed: unknown[] = [];
    ada.chat.on("logged", entry => pushed.push(entry.text));
    const { seq } = await theirs.send("buy this");
    await room.report("spam", { seqs: [seq] });
    await ada.chat.report(bob.name, "abuse", "again");
    await room.expel([bob.name], { reason: "spam", wipe: 60 });
    await becomes(() => [texts(view).slice(-2), pushed], [["tombstone", "event"], ["spam"]]);
    assert.equal((await room.log()).messages[0]!.text, "spam");
    assert.deepEqual((await ada.chat.reports()).map(x => x.reason), ["spam", "abuse"]);
  });

  it("a new device is announced to the user's others", async () => {
    const ada = await Client.online(node);
    const labels: string[] = [];
    ada.chat.on("device_added", ({ label }) => labels.push(label));
    await Client.online(node, { label: "phone" }, ada.user);
    await becomes(() => labels, ["phone"]);
  });
});
