// The steps in which users change their profiles, come, and are erased.

import { User } from "../../../web/test/users.js";
import { until } from "../../../web/test/wait.js";
import { setAvatar } from "../pictures.js";
import { write } from "../scenario.js";
import type { Step, Turn } from "./step.js";

async function addGuest({ world, conversation, number, text }: Turn): Promise<string> {
  const { id } = conversation.peer ? world.conversations[0]! : conversation;
  const guest = await User.create(world.node, `guest-${number}-x`);
  await world.rename(guest, `Name of ${guest.name}`);
  await setAvatar(guest, `avatar of ${guest.name}`);
  await world.bob.http("POST", `rooms/${id}/members`, { members: [guest.name] });
  await write(guest, id, text);
  await world.bob.http("POST", `conversations/${id}/messages`, { text: "welcome", mentions: [guest.name] });
  world.guests.push(guest.name);
  return guest.name;
}

async function eraseGuest({ world, ledger }: Turn): Promise<string> {
  const name = world.guests.shift();
  if (!name)
    return "no guest";
  await world.allRecords();
  await world.node.backend.eraseUser(`@${name}`);
  await until(async () => (await world.node.backend.getErasure(`@${name}`)).state !== "pending");
  ledger.erasedUsers.push(name);
  return name;
}

export const peopleSteps: Record<string, Step> = {
  rename: {
    weight: 10, run: ({ world, dice, number }) => world.rename(dice.pick([world.bob, world.eve]), `Name ${number}`),
  },
  avatar: {
    weight: 10, run: ({ world, dice, number }) => setAvatar(dice.pick([world.bob, world.eve]), `avatar ${number}`),
  },
  guest: { weight: 12, run: addGuest },
  erasure: { weight: 10, run: eraseGuest },
};
