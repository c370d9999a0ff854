// Runs the vectors that all SDKs with a cache share (tests/clients/README.md, "Test vectors").

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { it } from "node:test";

import { BackendError } from "../src/backend.js";
import { ConversationList } from "../src/device/conversation_list.js";
import type { Session } from "../src/device/session.js";
import { memory, type ConversationInfo, type ListFilter, type Message, type Said } from "../src/index.js";
import { mediaKey, withMedia } from "../src/journal/media_store.js";
import { byPlace, totalsOf } from "../src/list/live_list.js";
import { bySeq } from "../src/store/message_cache.js";
import { backoff } from "../src/util/basics.js";
import { fold, isShown } from "../src/wire/fold.js";
import { errorOf } from "../src/wire/http_errors.js";
import { signLink, ticketEnd } from "../src/wire/links.js";
import { passes } from "../src/wire/list_filter.js";
import { targetOf } from "../src/wire/messages.js";

function check<Case, Shared = object>(file: string, group: string, run: (x: Case, shared: Shared) => unknown): void {
  const groups = JSON.parse(readFileSync(`../tests/clients/vectors/${file}.json`, "utf8")) as
    Record<string, Shared & { cases: Case[] }>;
  for (const [at, x] of groups[group]!.cases.entries())
    it(`${group} ${at}`, async () => void await run(x, groups[group]!));
}

check<{ filter: ListFilter & { which?: string }; ids: string[]; totals?: object }, { rows: ConversationInfo[] }>(
  "list", "lists", ({ filter, ids, totals }, { rows }) => {
    const shown = rows.filter(x => x.hidden === (filter.which === "hidden") && passes(x, filter)).sort(byPlace);
    assert.deepEqual(shown.map(x => x.conversation), ids);
    if (totals)
      assert.deepEqual({ thread_mentions: 0, ...totalsOf(shown) }, totals);
  });

check<{ record: Message; expected: object }, { row: ConversationInfo }>("list", "records", (x, { row }) => {
  const list = new ConversationList({ identity: { user: "ada", exact: true } } as Session, [row], () => undefined);
  list.add(x.record);
  const { head, read, unread, mentions, sort_time, last } = list.rows.get(row.conversation)!;
  assert.deepEqual({ head, read, unread, mentions, sort_time, last: last?.text }, x.expected);
});

check<{ records: Said[]; thread?: number; shown: string[] }>("cache", "folding", ({ records, thread, shown }) => {
  const own = records.filter(x => !thread || x.thread === thread || targetOf(x));
  const messages = fold(bySeq(own), "ada").filter(x => isShown(x, !!thread)) as Said[];
  assert.deepEqual(messages.map(({ seq, text, reactions = {}, replies }) =>
    [seq, text, ...Object.entries(reactions).map(x => x.join("=")), replies && `replies=${replies}`]
      .filter(Boolean).join(" ")), shown);
});

check<{ link: string; seconds: number; expected: string }, { user: string; device: string; ticket_key: string }>(
  "cache", "links", ({ link, seconds, expected }, { user, device, ticket_key: key }) =>
    assert.equal(signLink(link, { user, device, key, until: ticketEnd(seconds * 1e6) }), expected));

check<{ link: string; key: string }>("cache", "media_keys", ({ link, key }) => assert.equal(mediaKey(link), key));

check<{ limit: number; loads: [string, number][]; kept: string[] }>("cache", "eviction", async x => {
  const store = await withMedia({ ...memory(), close: () => Promise.resolve() });
  for (const [conversation, size] of x.loads) {
    const picture_url = `/v1/conversations/${conversation}/messages/1/file`;
    const row = { conversation, picture_url } as ConversationInfo;
    await store.save([["list", conversation, row]]);
    await store.media!.load(picture_url, () => Promise.resolve(new Blob([new Uint8Array(size)])), x.limit);
  }
  assert.deepEqual((await store.read("media")).map(file => file.row).sort(), x.kept);
  assert.equal((await store.read("parts")).length, x.kept.length);
});

check<{ status: number; body: string; retryable: boolean }>("retry", "http", async ({ status, body, retryable }) => {
  assert.equal((await errorOf(new Response(body, { status }))).retryable, retryable);
  if (!body.includes("code"))
    assert.equal(new BackendError(new Response(body, { status })).retryable, retryable);
});

check<{ failures: number; background: boolean; least: number; most: number }>("retry", "backoff", x => {
  const pauses = Array.from({ length: 100 }, () => backoff(x.failures, x.background));
  assert.deepEqual(pauses.filter(ms => ms < x.least || ms > x.most), []);
});
