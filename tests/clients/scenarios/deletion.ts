// A backend deletes a conversation (docs/build/gdpr.md, "Delete a conversation").

import assert from "node:assert/strict";

import { addBackend } from "../../../web/test/backend.js";
import { becomes, until } from "../../../web/test/wait.js";
import { textsOf, type Client } from "../client.js";
import { write, type Scenario, type Stage } from "../scenario.js";
import { catchesUp, erases, roomWithPins } from "./cached.js";

const rows = async (ada: Client) => (await ada.list()).map(x => [x.unread, x.last?.text]);

/** Resolves when the conversation has left ada's list on the node. */
export async function remove({ ada, bob, node }: Stage, conversation: string): Promise<void> {
  const backend = await addBackend(node, `backend_${bob.name}`, "rooms");
  await backend("DELETE", `conversations/${conversation}`);
  await becomes(async () =>
    (await ada.user.http<{ conversations: unknown[] }>("GET", "conversations?which=all")).conversations, []);
}

/** Makes a direct chat that ada has in a view and in the list. */
async function directChat({ ada, bob }: Stage): Promise<string> {
  await ada.send(bob, "own needle");
  const { conversation } = await write(bob, ada, "needle");
  await ada.shows(conversation, "own needle", "needle");
  await becomes(() => rows(ada), [[1, "needle"]]);
  await ada.gets("needle");
  return conversation;
}

/** Checks a direct chat whose only message is "again", also in the store and after a start without a network. */
async function continues(stage: Stage, chat: string): Promise<void> {
  const { ada } = stage;
  await ada.gets("needle", "again");
  await becomes(() => rows(ada), [[1, "again"]]);
  await ada.shows(chat, "again");
  await ada.call("close", {});
  await erases(stage, "needle");
  await ada.reopenOffline();
  await ada.shows(chat, "again");
  await becomes(() => rows(ada), [[1, "again"]]);
}

export const deletion: Scenario[] = [{
  rule: "K3", claim: "a deleted room leaves the list, an open view and the disk", needs: "cache",
  async run(stage) {
    const { ada, proxy } = stage;
    const { room } = await roomWithPins(stage);
    await until(async () => (await ada.list())[0]);
    await remove(stage, room);
    await proxy.seen("< conversations", 1, x => x.value.removed?.includes(room));
    await becomes(() => ada.list(), []);
    await ada.sees(room, x => [textsOf(x), x.pins], [[], []]);
    await ada.roundTrip();
    assert.deepEqual(await ada.closeAndFind("needle", "a room"), []);
  },
}, {
  rule: "K3", claim: "a room that was deleted meanwhile leaves the list, an open view and the disk", needs: "cache",
  async run(stage) {
    const { ada } = stage;
    const { room } = await roomWithPins(stage);
    await until(async () => (await ada.list())[0]);
    await ada.goOffline();
    await remove(stage, room);
    await catchesUp(stage, () => ada.goOnline());
    await becomes(() => ada.list(), []);
    await ada.sees(room, x => [textsOf(x), x.pins], [[], []]);
    assert.deepEqual(await ada.closeAndFind("needle", "a room"), []);
  },
}, {
  rule: "K3", claim: "a deleted room leaves the list and the disk of a former member", needs: "cache",
  async run(stage) {
    const { ada } = stage;
    const { room } = await roomWithPins(stage);
    await ada.user.http("DELETE", `rooms/${room}/members/me`);
    await until(async () => (await ada.list())[0]?.last_seq);
    await ada.shows(room, "stays", "needle");
    await remove(stage, room);
    await becomes(() => ada.list(), []);
    await ada.shows(room);
    assert.deepEqual(await ada.closeAndFind("needle", "a room"), []);
  },
}, {
  rule: "K3", claim: "a deleted direct chat leaves the device, and returns with its next message", needs: "cache",
  async run(stage) {
    const { ada, bob } = stage;
    const chat = await directChat(stage);
    await remove(stage, chat);
    await becomes(() => ada.list(), []);
    await ada.shows(chat);
    await write(bob, ada, "again");
    await continues(stage, chat);
  },
}, {
  rule: "K3", claim: "a direct chat that continues before its removal is pushed keeps only its new messages",
  needs: "cache",
  async run(stage) {
    const { ada, proxy, bob } = stage;
    const chat = await directChat(stage);
    proxy.rewrite("< conversations", page => delete page.removed); // The node merges the row updates of 250 ms.
    await remove(stage, chat);
    await write(bob, ada, "again");
    await continues(stage, chat);
  },
}, {
  rule: "K3", claim: "a direct chat that was deleted and has continued meanwhile keeps only its new messages",
  needs: "cache",
  async run(stage) {
    const { ada, bob } = stage;
    const chat = await directChat(stage);
    await ada.goOffline();
    await remove(stage, chat);
    await write(bob, ada, "again");
    await ada.goOnline();
    await continues(stage, chat);
  },
}, {
  rule: "K3", claim: "the old messages of such a chat leave the disk although no view shows it", needs: "cache",
  async run(stage) {
    const { ada, bob } = stage;
    const chat = await directChat(stage);
    await catchesUp(stage, () => ada.reopen());
    assert.deepEqual(await ada.closeAndFind("needle"), ["needle"]);
    await remove(stage, chat);
    await write(bob, ada, "again");
    await erases(stage, "needle");
  },
}, {
  rule: "K3", claim: "a new chat that was deleted before its row arrived leaves the list and the disk", needs: "cache",
  async run(stage) {
    const { ada, proxy, bob } = stage;
    await catchesUp(stage, () => ada.reopen());
    const held = proxy.hold("< conversations");
    const { conversation } = await ada.send(bob, "needle");
    await ada.reopenOffline();
    held.drop();
    await remove(stage, conversation);
    await catchesUp(stage, () => ada.goOnline());
    await becomes(() => ada.list(), []);
    assert.deepEqual(await ada.closeAndFind("needle"), []);
  },
}, {
  rule: "K3", claim: "a message that waited during the deletion of its direct chat begins it again", needs: "cache",
  async run(stage) {
    const { ada, bob } = stage;
    const chat = await directChat(stage);
    await ada.goOffline();
    await ada.queue(bob, "waiting");
    await remove(stage, chat);
    await ada.goOnline();
    await becomes(() => bob.textsWith(ada), ["waiting"]);
    await ada.shows(chat, "waiting");
    await becomes(() => rows(ada), [[0, "waiting"]]);
    await ada.call("close", {});
    await erases(stage, "needle");
  },
}];
