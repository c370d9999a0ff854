// Rooms that share their history, against a real node: views show it, and nothing else does.

import assert from "node:assert/strict";
import { it } from "node:test";

import { addBackend } from "../../test/backend.js";
import { suite } from "../../test/suite.js";
import { startJwtNode } from "../../test/users.js";
import { becomes, until } from "../../test/wait.js";
import type { Conversation, Said, View } from "../src/index.js";
import { Client, pair } from "./support/clients.js";

const node = await startJwtNode("--search");
const numbers = (count: number) => Array.from({ length: count }, (_, i) => `${i + 1}`);
const said = (view: View) => view.get().filter(x => x.type === "message").map(x => x.text);
const cached = async ({ store }: Client) => (await store.read("messages")).flatMap(x => x.text ?? []);
const write = (room: Conversation, ...texts: string[]) => Promise.all(texts.map(text => room.send(text)));

async function scrolledBack(view: View): Promise<unknown[]> {
  while (await view.older());
  return said(view);
}

/** An open room of ada, which bob has not joined yet. */
async function openRoom(history: "joined" | "shared") {
  const [ada, bob] = await pair(node);
  const mine = await ada.chat.createRoom("club", [], { access: "open", history });
  return { bob, mine, theirs: bob.chat.conversation(mine.id) };
}

suite("shared history", () => node.remove(), () => {
  it("a newcomer scrolls back, opens a search hit, and sees later changes of old messages", async () => {
    const { bob, mine, theirs } = await openRoom("shared");
    const [first] = await write(mine, "needle", ...numbers(30));
    await theirs.join();
    await mine.send("new");
    await becomes(() => [bob.received, theirs.unread], [["new"], 1]);
    assert.deepEqual(await scrolledBack(theirs.view({ last: 5 })), ["needle", ...numbers(30), "new"]);

    await becomes(async () => (await theirs.search("needle")).messages.map(x => x.seq), [first!.seq]);
    const view = theirs.view({ last: 3 });
    assert.equal(await view.jump(first!.seq), true);
    await mine.edit(first!.seq, "pin");
    const { seq: reaction } = await theirs.react(first!.seq, "+1");
    const top = () => view.get().find(x => x.seq === first!.seq) as Said;
    await becomes(() => [top().text, top().reactions], ["pin", { "+1": 1 }]);
    await mine.recall(reaction);
    await becomes(() => top().reactions, undefined);
    assert.deepEqual(bob.received, ["new"]);
  });

  it("a bot that joins, leaves and returns gets no old message as new", async () => {
    const { bob, mine, theirs } = await openRoom("shared");
    const view = theirs.view();
    await mine.send("before");
    await theirs.join();
    await mine.send("first stay");
    await becomes(() => said(view), ["before", "first stay"]);
    await theirs.leaveRoom();
    await becomes(() => said(view), ["first stay"]);
    await mine.send("between");
    await theirs.join();
    await mine.send("second stay");
    await becomes(() => said(view), ["before", "first stay", "between", "second stay"]);
    await becomes(() => bob.received, ["first stay", "second stay"]);
    assert.deepEqual(await cached(bob), ["second stay"]);
  });

  it("a device that was logged out catches up on its stays only, and has the unread count of a closed room",
    async () => {
      const counts = [];
      for (const history of ["shared", "joined"] as const) {
        const { bob, mine } = await openRoom(history);
        await bob.chat.close();
        await bob.user.revokeDevices();
        await mine.send("before");
        await mine.invite([bob.name]);
        await mine.send("first stay");
        await mine.kick([bob.name]);
        await mine.send("between");
        await mine.invite([bob.name]);
        const { seq } = await mine.send("second stay");
        bob.open();
        await until(() => bob.received.includes("second stay"));
        assert.deepEqual(bob.received, ["first stay", "second stay"]);
        await becomes(async () => (await bob.chat.list())[0]?.info?.head, seq);
        counts.push(bob.chat.conversation(mine.id).unread);
      }
      assert.equal(counts[0], counts[1]);
    });

  it("open views follow when a room starts and stops sharing, and the cache has none of it", async () => {
    const { bob, mine, theirs } = await openRoom("joined");
    const backend = await addBackend(node, "app", "rooms", "read");
    await mine.send("private");
    await mine.changeRoom({ history: "shared" });
    const { seq } = await mine.send("shared");
    await theirs.join();
    await write(mine, ...numbers(5));
    const [view, moved] = [theirs.view(), theirs.view({ last: 2 })];
    assert.deepEqual(await scrolledBack(view), ["shared", ...numbers(5)]);
    assert.deepEqual([await moved.jump(seq), moved.atEnd], [true, false]);
    await backend("PATCH", `rooms/${mine.id}`, { history: "all" });
    await becomes(() => said(view), ["private", "shared", ...numbers(5)]);
    await becomes(async () => (await scrolledBack(moved))[0], "private");
    await becomes(() => cached(bob), numbers(5));
    await mine.changeRoom({ history: "joined" });
    await becomes(() => [said(view), said(moved).filter(text => !Number(text))], [numbers(5), []]);
    assert.deepEqual(bob.received, numbers(5));
  });
});
