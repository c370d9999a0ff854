// What a device keeps after a backend has deleted a conversation. The conformance suite has the cases of all libraries.

import assert from "node:assert/strict";
import { it } from "node:test";

import { addBackend } from "../../test/backend.js";
import { defer, suite } from "../../test/suite.js";
import { startJwtNode } from "../../test/users.js";
import { becomes, until } from "../../test/wait.js";
import { stateOf, type Task } from "../src/internal.js";
import { LiveList } from "../src/list.js";
import type { Conversation, Said } from "../src/node.js";
import { cacheTables, sealingTables, userTables } from "../src/store/store.js";
import { ignore } from "../src/util/basics.js";
import { pair, type Client } from "./support/clients.js";
import { sealChat, shows, withKeys } from "./support/sealing.js";

const node = await startJwtNode("--sealed");
const backend = await addBackend(node, "desk", "rooms");

const listed = async ({ user }: Client) =>
  (await user.http<{ conversations: unknown[] }>("GET", "conversations?which=all")).conversations;

async function remove({ id }: Conversation, ...members: Client[]): Promise<void> {
  await backend("DELETE", `conversations/${id}`);
  await becomes(async () => (await Promise.all(members.map(listed))).flat(), []);
}

async function storesNeedle({ store }: Client): Promise<boolean> {
  const rows = await Promise.all([...userTables, ...cacheTables, ...sealingTables].map(table => store.read(table)));
  return JSON.stringify(rows).includes("needle");
}

suite("a deleted conversation", () => node.remove(), () => {
  it("loses its drafts, also those of threads", async () => {
    const [ada, bob] = await pair(node);
    const [room, { drafts }] = [await ada.chat.createRoom("club", [bob.name]), stateOf(ada.chat)];
    const keys = [room.id, `${room.id}/2`, ada.chat.with(bob.name).id];
    await until(() => room.info);
    keys.forEach(key => drafts.set(key, "unsent"));
    await remove(room, ada);
    await becomes(() => keys.map(key => drafts.get(key)), ["", "", "unsent"]);
  });

  it("ends its replies and edits, also those of threads", async () => {
    const [ada, bob] = await pair(node);
    const [room, direct] = [await ada.chat.createRoom("club", [bob.name]), ada.chat.with(bob.name)];
    const begin = async (conversation: Conversation, kind: Task["kind"], key = conversation.id) => {
      const message = { ...await conversation.load((await conversation.send("mine")).seq) as Said, key: "" };
      const draft = stateOf(ada.chat).draft(key);
      draft.setTask({ kind, message });
      if (kind === "edit")
        draft.edits.set(message.seq, { text: "changed", mentions: [] });
      return draft;
    };
    const drafts =
      [await begin(room, "reply"), await begin(room, "edit", `${room.id}/2`), await begin(direct, "reply")];
    await remove(room);
    await becomes(() => drafts.map(({ task }) => task?.kind), [undefined, undefined, "reply"]);
    assert.equal(stateOf(ada.chat).hasUnsavedWork, false);
  });

  it("loses its row, title and data, and is in no list of hidden ones", async () => {
    const [ada, bob] = await pair(node);
    const { room: id } = await backend<{ room: string }>("PUT", "rooms/key:order",
      { title: "needle", tags: ["needle"], data: { word: "needle" }, members: [ada.name, bob.name] });
    const room = ada.chat.conversation(id);
    const lists = [new LiveList(ada.chat), new LiveList(ada.chat, { which: "hidden" })];
    const removed = new Set();
    lists.forEach(list => defer(list.subscribe(ignore)));
    ada.chat.on("removed", x => removed.add(x));
    await room.loadData();
    await becomes(() => [room.title, room.data], ["needle", { word: "needle" }]);
    await until(() => storesNeedle(ada));
    await remove(room, ada);
    await until(() => removed.has(room));
    assert.deepEqual([room.info, room.title, room.tags, room.data], [undefined, "", [], undefined]);
    assert.deepEqual(lists.flatMap(list => list.get().conversations), []);
    await becomes(() => storesNeedle(ada), false);
  });

  it("that is a direct chat continues with a message to the same object", async () => {
    const [ada, bob] = await pair(node);
    const toBob = ada.chat.with(bob.name);
    const { seq } = await toBob.send("needle");
    await until(() => toBob.info);
    await remove(toBob, ada, bob);
    await until(() => !toBob.info);
    assert.equal(toBob.peer, bob.name);
    assert.ok((await toBob.send("again")).seq > seq);
    await becomes(() => bob.received, ["needle", "again"]);
  });

  for (const isOffline of [false, true])
    it(`that is a sealed direct chat continues sealed${isOffline ? ", also on a device that was offline" : ""}`,
      async () => {
        const [ada, bob] = await Promise.all([withKeys(node), withKeys(node)]);
        const [toBob, toAda] = await sealChat(ada, bob);
        const [ofAda, ofBob] = [toBob.view(), toAda.view()];
        await toBob.send("needle 1");
        await toAda.send("needle 2");
        await shows(ofAda, ["needle 1", "needle 2"]);
        await until(() => storesNeedle(ada));
        if (isOffline) {
          ada.proxy.goDown();
          await ada.is("offline");
        }
        await remove(toBob, ada, bob);
        await shows(ofBob, []);
        await toAda.send("again");
        ada.proxy.down = false;
        await shows(ofAda, ["again"]);
        await toBob.send("answer");
        await shows(ofBob, ["again", "answer"]);
        await becomes(() => Promise.all([ada, bob].map(storesNeedle)), [false, false]);
        assert.doesNotMatch(JSON.stringify(await ada.user.history(toBob.id)), /again|answer/);
      });
});
