// Compares what a device shows with what the HTTP API has. Each difference is one line of a report.

import type * as json from "../../../web/client/src/wire/json.js";
import type { ListRow, Row, WindowRow } from "../protocol.js";
import type { ApiRecord, World } from "./world.js";

/** Libraries may leave out what is empty. */
function textOf(value: unknown): string {
  const text = JSON.stringify(value);
  return !value || text === "[]" || text === "{}" ? "nothing" : text;
}

export function compareFields(where: string, device: object, api: object): string[] {
  return Object.entries(api).flatMap(([name, value]) => {
    const [shown, expected] = [textOf((device as Record<string, unknown>)[name]), textOf(value)];
    return shown === expected ? [] : `${where} ${name}: the device has ${shown}, the API ${expected}`;
  });
}

const summaryOf = (x?: Pick<Row, "type" | "seq" | "text">) => x && `${x.type} ${x.seq} ${x.text ?? ""}`.trim();

function essenceOf(x: WindowRow | ApiRecord, reacted: string[] = [], file?: string): object {
  const { type, sender, event_kind, replies, tally } = x;
  const reactions = Object.entries(x.reactions ?? {}).filter(([, count]) => count).sort();
  return {
    type, sender, event_kind, replies, text: x.text,
    ...type === "message" && {
      edited: !!x.edited, reactions, reacted: [...reacted].sort(), file,
      counts: tally?.counts.some(Boolean) && tally.counts, chosen: tally?.chosen, ended: tally?.ended,
    },
  };
}

/** A message that was recalled before its time has no `expired` in the API, but a cache still drops it at that time. */
export function withExpirable(api: ApiRecord[]): ApiRecord[] {
  const timer = api.find(x => x.event_kind === "disappearing_changed")?.seq ?? Infinity;
  return api.map(x => x.type === "tombstone" && x.seq > timer ? { ...x, expired: true } : x);
}

/** The device must have all messages from its first one on, and at least those from the seq `from` on. */
export function compareTimelines(where: string, device: WindowRow[], api: ApiRecord[], from: number): string[] {
  const expired = new Set(api.filter(x => x.expired).map(x => x.seq)); // A device need not keep their tombstones.
  const first = Math.min(from, device.find(x => x.seq)?.seq ?? from);
  const shown = device.filter(x => x.type !== "tombstone" || !expired.has(x.seq));
  const expected = api.filter(x => x.seq >= first && !x.expired);
  const missing = expected.filter(x => !shown.some(y => y.seq === x.seq)).map(x => x.seq);
  return [
    ...missing.length ? [`${where}: the device lacks ${missing.join(", ")}`] : [],
    ...shown.flatMap((row, i) => {
      const record = expected.find(x => x.seq === row.seq);
      if (!record || row.seq <= (shown[i - 1]?.seq ?? 0))
        return `${where}: the device has ${summaryOf(row)}, ${record ? "out of order" : "which the API does not show"}`;
      return compareFields(`${where} ${row.seq}`, essenceOf(row, row.reacted, row.file),
        essenceOf(record, record.own_reactions, (record.file ?? record.attachments?.[0])?.name));
    }),
  ];
}

function expectedRow(row: json.Conversation, shownLast: Row | undefined, world: World): object {
  const { kind, title, unread, mentions, read, pinned, unread_from, last_seq, preview } = row;
  const last = summaryOf(preview);
  if (last_seq) // The node reports no further changes of the messages of such a row.
    return { pinned, last_seq, ...kind !== "direct" && { title }, ...shownLast && { last } };
  const name = kind === "direct" ? world.displayNames.get(title) : title;
  return { title: name, unread, mentions, read, pinned, unread_from, last_seq, last };
}

export function compareLists(device: ListRow[], api: json.Conversation[], world: World): string[] {
  const labelOf = ({ conversation }: { conversation: string }) =>
    world.conversations.find(x => x.id === conversation)?.label ?? conversation;
  return [
    ...compareFields("list", { rows: device.map(labelOf) }, { rows: api.map(labelOf) }),
    ...api.flatMap(row => {
      const shown = device.find(x => x.conversation === row.conversation);
      return shown ? compareFields(`list ${labelOf(row)}`, { ...shown, last: summaryOf(shown.last) },
        expectedRow(row, shown.last, world)) : [];
    }),
  ];
}
