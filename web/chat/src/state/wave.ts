// The members who came into a room lately, and their ban. The console has the same rules in tools/parley/wave.hpp.

import type { Happened, HistoryPage, Message } from "../client.js";
import type { Room } from "./room.js";

const namesPerRequest = 256;
/** The node counts the time of a wipe back from when the request arrives. */
const wipeMarginSeconds = 60;

export interface Newcomer {
  name: string;
  since: number;
  /** The admin who added, invited or let in this member. */
  addedBy?: string;
}

/** The plain members who came at or after `start`. Those whom an admin added stand first, then the earliest. */
export async function findNewcomers(room: Room, start: number): Promise<Newcomer[]> {
  const members = await room.conversation.members("newest");
  const admins = new Set(members.filter(({ role }) => role !== "member").map(({ name }) => name));
  const hosts = new Map<string, string>();
  for await (const { event_kind: kind, sender, members } of roomEvents(room, start))
    if (kind === "created" || ((kind === "added" || kind === "invited") && admins.has(sender)))
      members.forEach(name => hosts.set(name, sender));
  return members.filter(({ role, since = 0 }) => role === "member" && since >= start)
    .map(({ name, since }) => ({ name, since: since!, addedBy: hosts.get(name) }))
    .sort((a, b) => Number(!a.addedBy) - Number(!b.addedBy) || a.since - b.since);
}

/** Closes the entrance, bans these members, and recalls what they wrote since `start`. */
export async function endWave(room: Room, names: string[], start: number): Promise<void> {
  if (room.details!.access !== "closed")
    await room.change({ access: "closed" });
  for (let at = 0; at < names.length; at += namesPerRequest) {
    const wipe = Math.ceil(Date.now() / 1000 - start / 1e6) + wipeMarginSeconds;
    await room.conversation.expel(names.slice(at, at + namesPerRequest), { wipe });
  }
}

/** The timeline tells who was added. Only the log tells who was invited, which may have been long before. */
async function* roomEvents({ chat, conversation }: Room, start: number): AsyncGenerator<Happened> {
  const eventsIn = (messages: Message[]) => messages.filter(item => item.type === "event");
  for (let from = 1, more = true; more;) {
    const page =
      await chat.request<HistoryPage>("history", { conversation: conversation.id, from, since: start, limit: 256 });
    yield* eventsIn(page.messages);
    more = page.more && page.messages.length > 0;
    from = (page.messages.at(-1)?.seq ?? 0) + 1;
  }
  for (let before: number | undefined = 0; before !== undefined;) {
    const page = await conversation.log(before);
    yield* eventsIn(page.messages).filter(entry => entry.event_kind === "invited");
    before = page.next || undefined;
  }
}
