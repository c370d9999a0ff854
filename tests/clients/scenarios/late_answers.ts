// The answer to a message is lost, and the message is gone when the node repeats that answer.

import assert from "node:assert/strict";

import { becomes } from "../../../web/test/wait.js";
import { addressOf, textsOf, type Client } from "../client.js";
import type { Place } from "../protocol.js";
import { createRoom, expire, write, type Scenario, type Stage } from "../scenario.js";
import { catchesUp, comesToRest } from "./cached.js";
import { remove } from "./deletion.js";

interface Case {
  what: string;
  /** Returns the address of the message. */
  begin: (stage: Stage) => string | Promise<string>;
  meanwhile: (stage: Stage, place: Place) => unknown;
  /** The text of each row of the list afterwards. */
  previews: (string | undefined)[];
  /** A view is open all the time. */
  isViewed?: true;
}

const previewsOf = async (ada: Client) => (await ada.list()).map(x => x.last?.text || undefined);
const pathOf = ({ conversation, seq }: Place) => `conversations/${conversation}/messages/${seq}`;

const newChat = ({ bob }: Stage) => addressOf(bob);

async function knownChat({ ada, bob }: Stage): Promise<string> {
  await write(bob, ada, "earlier");
  await becomes(() => previewsOf(ada), ["earlier"]);
  return addressOf(bob);
}

async function room({ ada, bob }: Stage): Promise<string> {
  const id = await createRoom(bob, [ada]);
  await write(bob, id, "earlier");
  await becomes(() => previewsOf(ada), ["earlier"]);
  return id;
}

const deleted = (stage: Stage, { conversation }: Place) => remove(stage, conversation);

const cases: Case[] = [
  { what: "a new chat that was deleted", begin: newChat, meanwhile: deleted, previews: [] },
  { what: "a chat that was deleted", begin: knownChat, meanwhile: deleted, previews: [] },
  { what: "an open chat that was deleted", begin: knownChat, meanwhile: deleted, previews: [], isViewed: true },
  {
    what: "a chat that was deleted and has continued", begin: knownChat, previews: ["again"],
    meanwhile: (stage, place) => deleted(stage, place).then(() => write(stage.bob, stage.ada, "again")),
  },
  {
    what: "a room that the user has left", begin: room, previews: [undefined],
    meanwhile: ({ ada }, { conversation }) => ada.user.http("DELETE", `rooms/${conversation}/members/me`),
  },
  {
    what: "a message that was recalled", begin: newChat, previews: [undefined],
    meanwhile: ({ ada }, place) => ada.user.http("DELETE", pathOf(place)),
  },
  {
    what: "a message that was hidden", begin: newChat, previews: [undefined],
    meanwhile: ({ ada }, place) => ada.user.http("DELETE", `${pathOf(place)}?for=me`),
  },
  {
    what: "a message that has expired", begin: newChat, previews: [undefined],
    meanwhile: stage => expire(stage, "needle", 0),
  },
];

/** The node stores ada's message "needle". She goes offline before she has heard of that. */
async function loseAnswer({ ada, proxy }: Stage, to: string): Promise<Place> {
  await comesToRest(ada);
  const answers = proxy.hold("< sent");
  const held = [answers, proxy.hold("< conversation"), proxy.hold("< conversations"), proxy.hold("< history")];
  await ada.queue(to, "needle");
  const [answer] = await answers.count(1);
  await ada.goOffline();
  held.forEach(x => x.drop());
  return answer!.value;
}

async function answered({ ada, proxy }: Stage): Promise<void> {
  await proxy.seen("< sent", 1, x => x.value.repeated);
  await becomes(() => ada.call("outbox", {}), { waiting: 0 });
}

/** Each brings ada online, with the repeated answer on one side of the list's changes. */
const orders = {
  async before(stage: Stage) {
    const held = stage.proxy.hold("> conversations");
    await catchesUp(stage, async () => {
      await stage.ada.goOnline();
      await answered(stage);
      held.release();
    });
  },
  async after(stage: Stage) {
    const held = stage.proxy.hold("> send");
    await catchesUp(stage, () => stage.ada.goOnline());
    held.release();
    await answered(stage);
  },
};

const repeated = cases.flatMap(({ what, begin, meanwhile, previews, isViewed }) =>
  Object.entries(orders).map(([order, reconnect]): Scenario => ({
    rule: "K4", claim: `an answer that is repeated ${order} the catch-up restores nothing of ${what}`, needs: "cache",
    async run(stage) {
      const { ada } = stage;
      await catchesUp(stage, () => ada.reopen());
      const to = await begin(stage);
      if (isViewed)
        await ada.shows(to, "earlier");
      const place = await loseAnswer(stage, to);
      await meanwhile(stage, place);
      await reconnect(stage);
      await becomes(() => previewsOf(ada), previews);
      if (isViewed)
        await ada.sees(to, x => x.messages, []);
      await comesToRest(ada);
      await ada.reopenOffline();
      await becomes(() => previewsOf(ada), previews);
      await ada.sees(place.conversation, x => textsOf(x).includes("needle"), false);
      assert.deepEqual(await ada.closeAndFind("needle"), []);
    },
  })));

export const lateAnswers: Scenario[] = [...repeated, {
  rule: "K4", claim: "a deleted room refuses the repeated message, and does not return to the list", needs: "cache",
  async run(stage) {
    const { ada } = stage;
    await catchesUp(stage, () => ada.reopen());
    const to = await room(stage);
    await deleted(stage, await loseAnswer(stage, to));
    await ada.reopen(); // No caller awaits the refusal, so the library keeps the message (S12).
    await catchesUp(stage, () => ada.goOnline());
    await becomes(() => ada.call("refused", { to }), { messages: [{ text: "needle", code: "unknown_conversation" }] });
    await becomes(() => ada.list(), []);
    await ada.call("discard", { to });
    assert.deepEqual(await ada.closeAndFind("needle"), []);
  },
}];
