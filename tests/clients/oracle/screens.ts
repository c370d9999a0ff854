// Compares what a screen shows around the messages with the HTTP API: names, links, media and totals.

import type * as json from "../../../web/client/src/wire/json.js";
import type { Client } from "../client.js";
import { follow } from "../pictures.js";
import type { ListRow, MediaSource, Totals, WindowRow } from "../protocol.js";
import { compareFields } from "./differences.js";
import type { ApiRecord, World } from "./world.js";

/** The link and `media` must both give what the API's own link gives. */
async function compareMedia(where: string, world: World, client: Client, source: MediaSource,
  shown: string | undefined, api: string | undefined): Promise<string[]> {
  const [link, expected] = await Promise.all([follow(world.node, shown), follow(world.node, api)]);
  if (link !== expected || expected.startsWith("HTTP"))
    return compareFields(where, { link }, { link: expected });
  const media = await client.call("media", source).then(x => x.base64 ?? "no link", (error: Error) => error.message);
  return compareFields(where, { media }, { media: expected });
}

export async function compareSenders(where: string, world: World, client: Client, view: MediaSource,
  rows: WindowRow[]): Promise<string[]> {
  const messages = rows.filter(x => x.type === "message");
  const profiles = await world.profiles(messages.map(x => x.sender!));
  const found = messages.flatMap(({ seq, sender, name }) => profiles.has(sender!)
    ? compareFields(`${where} ${seq}`, { name }, { name: profiles.get(sender!)!.display_name || sender }) : []);
  for (const [sender, { seq, avatar }] of client.has("media") ? new Map(messages.map(x => [x.sender!, x])) : [])
    found.push(...await compareMedia(`${where} avatar of ${sender}`, world, client, { ...view, seq, avatar: true },
      avatar, profiles.get(sender)?.avatar_url));
  return found;
}

export async function compareFiles(where: string, world: World, client: Client, view: MediaSource,
  rows: WindowRow[], api: ApiRecord[]): Promise<string[]> {
  const found: string[] = [];
  for (const { seq, links = [] } of client.has("media") ? rows.filter(x => x.file) : []) {
    const record = api.find(x => x.seq === seq);
    const file = record?.file ?? record?.attachments?.[0];
    found.push(...await compareMedia(`${where} ${seq} file`, world, client, { ...view, seq }, links[0], file?.url));
    if (file?.thumbnail)
      found.push(...await compareMedia(`${where} ${seq} thumbnail`, world, client, { ...view, seq, thumbnail: true },
        links[1], file.thumbnail.url));
  }
  return found;
}

/** The node reports no changes of a row that has a `last_seq`. */
export async function comparePictures(world: World, client: Client, device: ListRow[], api: json.Conversation[]):
  Promise<string[]> {
  const profiles = await world.profiles(api.filter(x => x.kind === "direct").map(x => x.title));
  const found: string[] = [];
  for (const { conversation: to, kind, title, picture_url } of client.has("media") ? api.filter(x => !x.last_seq) : [])
    found.push(...await compareMedia(`list ${title} picture`, world, client, { to },
      device.find(x => x.conversation === to)?.picture,
      kind === "direct" ? profiles.get(title)?.avatar_url : picture_url));
  return found;
}

/** For a row that has a `last_seq`, the device's own counts stand. No history mutes a conversation. */
export function compareTotals(where: string, totals: Totals | undefined, device: ListRow[],
  api: json.ConversationsPage): string[] {
  const stale = (rows: (ListRow | json.Conversation)[], count: "unread" | "mentions") =>
    rows.reduce((sum, x) => sum + (x.last_seq ? x[count] : 0), 0);
  const expected = (count: "unread" | "mentions") =>
    (api[count] ?? 0) - stale(api.conversations, count) + stale(device, count);
  const hasStale = [...device, ...api.conversations].some(x => x.last_seq);
  return compareFields(where, totals ?? {}, {
    unread: expected("unread"), mentions: expected("mentions"), muted_unread: api.muted_unread,
    ...!hasStale && { total: api.total, thread_mentions: api.thread_mentions },
  });
}
