// The steps that happen to the phone: its network, its process, its views, its login and the time.

import assert from "node:assert/strict";

import type { User } from "../../../web/test/users.js";
import { logOutElsewhere } from "../scenario.js";
import { tokenSeconds } from "./phone.js";
import type { Step, Turn } from "./step.js";

/** A device learns the node's time at its login, so it is away while the clock moves. */
async function skip({ world, phone: { proxy } }: Turn, seconds: number): Promise<string> {
  const wasDown = proxy.down;
  proxy.goDown();
  await world.allRecords();
  await world.node.advance(seconds);
  proxy.down = wasDown;
  return `${seconds} s`;
}

/** Moves the clock to just before the last expiry of this hour, so that a connected phone can witness that one. */
async function approachExpiry(turn: Turn): Promise<string> {
  const [records, now] = [await turn.world.allRecords(), await turn.world.now()];
  const seconds = records.filter(x => x.type === "message").map(x => Math.floor(((x.expires ?? 0) - now) / 1e6));
  const last = Math.max(...seconds.filter(x => x <= 3600));
  if (last <= 2)
    return "nothing expires";
  const skipped = await skip(turn, last - 2);
  await turn.phone.connect();
  return skipped;
}

function interruptCatchUp({ phone, dice }: Turn, interrupt: () => void): Promise<void> {
  phone.proxy.cut();
  phone.proxy.afterFrames(dice.below(dice.pick([6, 30])), interrupt);
  return phone.connect();
}

async function useAnotherAccount({ world, phone, ledger }: Turn): Promise<void> {
  const { client, proxy } = phone;
  const switchTo = async (user: User) => {
    await client.call("logout", {});
    await client.call("close", {});
    await phone.open(user);
    if (!proxy.down)
      await phone.connect();
  };
  ledger.loggedOut();
  world.conversations.forEach(x => phone.uncached.add(x));
  phone.threads.clear();
  await switchTo(world.zoe);
  assert.deepEqual(await client.list(), [], "zoe sees ada's list");
  await switchTo(world.ada);
}

/** Loads what the open views show. It does not wait, because the network may be gone. */
async function loadMedia({ phone: { client, views } }: Turn): Promise<void> {
  for (const { id: to } of client.has("media") ? views : [])
    for (const { seq, links, avatar } of (await client.call("window", { to })).messages)
      for (const part of [links?.[0] && {}, links?.[1] && { thumbnail: true }, avatar && { avatar: true }])
        if (seq && part)
          client.call("media", { to, seq, ...part }).catch(() => undefined);
}

export const deviceSteps: Record<string, Step> = {
  view: {
    weight: 40,
    async run({ phone: { client, views }, conversation }) {
      if (views.delete(conversation))
        return client.call("close_window", { to: conversation.id }).then(() => "closed");
      views.add(conversation);
      return client.call("window", { to: conversation.id, size: 10 }).then(() => "opened");
    },
  },
  media: { weight: 25, run: loadMedia },
  list: { weight: 15, run: async ({ phone }) => void await phone.client.list() },
  offline: { weight: 25, run: ({ phone }) => phone.proxy.goDown() },
  online: { weight: 45, run: ({ phone }) => phone.connect() },
  cut: { weight: 20, run: turn => interruptCatchUp(turn, () => turn.phone.proxy.cut()) },
  tunnel: { weight: 10, run: turn => interruptCatchUp(turn, () => turn.phone.proxy.goDown()) },
  jitter: { weight: 10, run: ({ phone, dice }) => phone.proxy.delayed = dice.pick([0, 0, 0.3]) },
  kill: { weight: 12, run: ({ phone }) => phone.client.kill().then(() => phone.open()) },
  expiry: { weight: 10, run: approachExpiry },
  hour: { weight: 5, run: turn => skip(turn, tokenSeconds + 100) },
  week: {
    weight: 4,
    run(turn) {
      turn.phone.proxy.goDown();
      return skip(turn, 7 * 86_400);
    },
  },
  "logout elsewhere": { weight: 5, run: ({ world }) => logOutElsewhere(world.ada) },
  "another account": { weight: 2, run: useAnotherAccount },
};
