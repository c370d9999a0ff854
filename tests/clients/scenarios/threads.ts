// What the cache keeps besides the end of the current stay.

import assert from "node:assert/strict";

import { addBackend } from "../../../web/test/backend.js";
import { becomes } from "../../../web/test/wait.js";
import { textsOf, type Client } from "../client.js";
import type { Place } from "../protocol.js";
import { createRoom, numbered, write, type Scenario, type Stage } from "../scenario.js";
import { comesToRest } from "./cached.js";

/** Makes a thread with the replies "first" and "needle", and `later` messages. Returns a device that is new then. */
async function oldThread({ ada, bob, node, another }: Stage, isApart: boolean, later: number) {
  const to = await createRoom(bob, [ada]);
  if (isApart) {
    const backend = await addBackend(node, `backend_${bob.name}`, "rooms", "configure");
    await backend("PUT", "room-types/team", { threads_apart: true });
    await backend("PATCH", `rooms/${to}`, { type: "team" });
  }
  const { seq: thread } = await write(bob, to, "root");
  const reply = (text: string) => bob.http<Place>("POST", `conversations/${to}/messages`, { text, thread });
  await reply("first");
  const { seq } = await reply("needle");
  await write(bob, to, ...numbered(1, later));
  const phone = await another();
  await phone.open();
  const shows = (...texts: string[]) =>
    becomes(async () => (await phone.call("window", { to, thread })).messages.map(x => x.text), texts);
  await shows("first", "needle");
  return { phone, to, reply, shows, recall: () => bob.http("DELETE", `conversations/${to}/messages/${seq}`) };
}

const restartOffline = (client: Client) => comesToRest(client).then(() => client.reopenOffline());

export const threads: Scenario[] = [{
  rule: "K10", claim: "a thread that was shown has its old and new replies without a network", needs: "cache",
  async run(stage) {
    const { phone, to, reply, shows } = await oldThread(stage, true, 1);
    await reply("later");
    await shows("first", "needle", "later");
    await restartOffline(phone);
    await shows("first", "needle", "later");
    await phone.shows(to, "root", "1");
  },
}, {
  rule: "K10", claim: "replies from before the cached timeline are only in their thread", needs: "cache",
  async run(stage) {
    const { phone, to, shows } = await oldThread(stage, false, 60);
    await phone.sees(to, x => textsOf(x).at(-1), "60");
    await restartOffline(phone);
    await shows("first", "needle");
    await phone.call("window", { to, size: 200 });
    await phone.call("move", { to, where: "older" });
    const texts = textsOf(await phone.call("window", { to }));
    assert.deepEqual(texts, ["root", "first", "needle", ...numbered(1, 60)].slice(-texts.length));
  },
}, {
  rule: "K10", claim: "a recalled reply leaves its thread and the store", needs: "cache",
  async run(stage) {
    const { phone, shows, recall } = await oldThread(stage, true, 1);
    await recall();
    await shows("first");
    await restartOffline(phone);
    await shows("first");
    assert.deepEqual(await phone.closeAndFind("needle"), []);
  },
}, {
  rule: "K2", claim: "the cache has an earlier stay after the user was added again", needs: "cache",
  async run({ ada, bob }) {
    const to = await createRoom(bob, [ada]);
    await write(bob, to, "first stay");
    await ada.shows(to, "first stay");
    await bob.http("DELETE", `rooms/${to}/members/@${ada.name}`);
    await write(bob, to, "between");
    await bob.http("POST", `rooms/${to}/members`, { members: [ada.name] });
    await write(bob, to, "second stay");
    await ada.reopen();
    await ada.shows(to, "first stay", "second stay");
    await restartOffline(ada);
    await ada.shows(to, "first stay", "second stay");
  },
}];
