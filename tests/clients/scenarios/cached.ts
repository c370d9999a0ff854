// Helpers of the scenarios about the cache.

import assert from "node:assert/strict";

import { eventually } from "../../../web/test/wait.js";
import type { Client } from "../client.js";
import { createRoom, write, type Stage } from "../scenario.js";

/** Makes a room with the messages "stays" and "needle". Both are pinned, and ada has seen that. */
export async function roomWithPins({ ada, bob }: Stage) {
  const room = await createRoom(bob, [ada]);
  const { seq } = await write(bob, room, "stays", "needle");
  await ada.shows(room, "stays", "needle");
  for (const pinned of [seq - 1, seq])
    await bob.http("PUT", `rooms/${room}/pins/${pinned}`);
  await ada.sees(room, x => x.pins, ["stays", "needle"]);
  return { room, needle: `conversations/${room}/messages/${seq}` };
}

/** Waits until no other frame passes during a ping. */
export async function comesToRest(client: Client): Promise<void> {
  for (let frames = 0; frames < client.proxy.log.length;) {
    frames = client.proxy.log.length + 2;
    await client.roundTrip();
  }
}

/** Runs `action`, and waits until the library has the answer to its first request for the list after that. */
export async function catchesUp({ ada, proxy }: Stage, action: () => unknown): Promise<void> {
  const { link } = proxy.log.at(-1)!;
  await action();
  await proxy.seen("< conversations", 1, x => x.link > link && x.value.cursor);
  await comesToRest(ada); // It may go on to read what has changed.
}

/** Starts the closed chat until a catch-up has removed these texts from its store. The chat is closed afterwards. */
export const erases = (stage: Stage, ...texts: string[]): Promise<void> => eventually(async () => {
  await catchesUp(stage, () => stage.ada.open());
  assert.deepEqual(await stage.ada.closeAndFind(...texts), []);
});
