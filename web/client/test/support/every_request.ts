// Makes every request of the schema on a fresh node, and records the answers.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";

import type { Node } from "../../../test/node.js";
import { defer } from "../../../test/suite.js";
import { eventually, until } from "../../../test/wait.js";
import { directId, userId, type Fields, type OpenSocket, type ParleyError } from "../../src/index.js";
import { Connection } from "../../src/wire/connection.js";

export type Transcript = [request: string, answer: unknown][];

export const password = "correct horse";

const sha256 = createHash("sha256").update("abc").digest("hex");
const file = { name: "a.png", type: "image/png", size: 3, sha256 };

class Caller {
  readonly #connection: Connection;
  readonly #pushes = new Map<string, unknown>();

  constructor(node: Node, open: OpenSocket, readonly transcript: Transcript) {
    this.#connection = new Connection(open(`ws://127.0.0.1:${node.port}/v1/stream`, "parley.json.1"),
      ({ member, value }, isPush) => isPush && !this.#pushes.has(member) && this.#pushes.set(member, value),
      () => undefined);
    defer(() => this.#connection.close());
  }

  /** Makes the request once with each set of fields. Returns the last answer. */
  async ask(member: string, ...variants: object[]): Promise<Fields> {
    let answer: Fields = {};
    for (const fields of variants)
      this.transcript.push([member, answer = await this.#connection.request<Fields>(member, fields)
        .catch((error: Error) => Promise.reject(new Error(`${member} ${JSON.stringify(fields)}: ${error.message}`)))]);
    return answer;
  }

  async refused(member: string, ...variants: object[]): Promise<void> {
    for (const fields of variants)
      this.transcript.push([member, await this.#connection.request(member, fields).catch((x: ParleyError) => x.code)]);
  }

  /** For an answer that lags behind earlier requests. */
  async askUntil(member: string, fields: object, pattern: RegExp): Promise<Fields> {
    await eventually(async () => assert.match(JSON.stringify(await this.#connection.request(member, fields)), pattern));
    return this.ask(member, fields);
  }

  async pages(member: string, fields: object = {}): Promise<void> {
    let page: unknown;
    do
      page = (await this.ask(member, { ...fields, limit: 1, page })).next;
    while (page);
  }

  /** Records the first push of this kind. */
  async pushed(member: string): Promise<void> {
    await until(() => this.#pushes.has(member));
    this.transcript.push([`pushed ${member}`, this.#pushes.get(member)]);
  }

  /** Removes these texts from the answers so far. */
  hide(...texts: string[]): void {
    for (const step of this.transcript)
      step[1] = JSON.parse(JSON.stringify(step[1]).replace(RegExp(texts.join("|"), "g"), "HIDDEN"));
  }

  acknowledge(cursor: { conversation: string; seq: number }): void {
    this.#connection.acknowledge([cursor]);
  }
}

const each = (common: object, ...variants: object[]) => variants.map(x => ({ ...common, ...x }));

async function contacts(ada: Caller, bob: Caller): Promise<void> {
  await ada.ask("change_contact", { name: "@bob", change: "request", text: "hi" });
  await bob.pushed("contact");
  await bob.ask("change_contact", ...each({ name: "ada" }, { change: "accept" }, { change: "remark", text: "A" }));
  await bob.pages("contacts");
}

async function people(ada: Caller, bob: Caller): Promise<void> {
  await bob.ask("set_presence", { visibility: "everyone" }, { state: "away" });
  await ada.askUntil("ask_presence", { names: ["bob"], wish: "watch" }, /away/);
  await ada.ask("put_file", { sha256, size: 3, data: "616263" });
  await ada.ask("set_profile", { display_name: "Ada", avatar: `file:${sha256}` });
  await bob.ask("profile", { name: "ada" }, { name: "bob" });
  await bob.ask("get_avatar", { name: "ada", sha256 });
}

async function messages(ada: Caller, bob: Caller): Promise<void> {
  const conversation = directId("ada", "bob");
  await ada.ask("send", ...each({ to: "@bob" }, { text: "one", counter: 1 }, { text: "one", counter: "1" },
    { file }, { file: { ...file, width: 4, height: 3, preview: "ab" } }, { kind: "poll", body: "00ff" },
    { location: { latitude: 1.5, longitude: -2, label: "here" }, reply_to: 1, mentions: ["@bob"], forwarded: "eve" },
    { text: "é".repeat(8000) }, { text: "one to recall" }, { text: "one to hide" }));
  await bob.pushed("message");
  bob.acknowledge({ conversation, seq: 1 });
  await ada.pushed("receipt");
  await ada.ask("revise", ...each({ conversation, target: 1 }, { change: "edit", text: "one more" },
    ...["__proto__", "high", "x"].map(reaction => ({ change: "react", reaction })),
    { change: "unreact", reaction: "x" }, { change: "recall", target: 7 }));
  await ada.ask("hide", { conversation, seqs: [8] });
  await ada.ask("history", ...each({ conversation: "@bob" }, {}, { from: 2, to: 3 }, { back: true, limit: 2 },
    { since: "2200-01-01" }, { until: "2001-01-01T00:00:00+01:00" }));
  await ada.askUntil("search", { conversation, text: "more", limit: 1 }, /one more/);
  await ada.ask("versions", { conversation, seq: 1 });
  await bob.ask("get_file", { conversation, seq: 2 });
  await bob.ask("keep_file", { conversation, seq: 2 });
  await bob.ask("typing", { conversation });
  await ada.pushed("typing");
  await bob.askUntil("read", { conversation, seq: 14 }, /"read":14/);
  await ada.askUntil("readers", { conversation, seq: 1 }, /bob/);
  await bob.ask("change_conversation",
    ...each({ conversation }, { muted_until: "forever" }, { hidden: true }, { hidden: false }, { pinned: true }));
}

async function growing(ada: Caller, bob: Caller): Promise<void> {
  const conversation = directId("ada", "bob");
  const [first, second] = [{ to: "@bob", counter: 7 }, { to: conversation, counter: "8" }];
  await ada.ask("grow", { ...first, text: "é", reply_to: 1 });
  await bob.pushed("piece");
  await bob.ask("growing", { conversation, sender_id: userId("ada"), counter: 7 });
  await ada.ask("grow", { ...first, offset: 2, text: "!" }, { ...first, step: "interrupt" },
    { ...second, step: "end", text: "whole" });
  await ada.ask("history", { conversation, from: 15 });
  await bob.askUntil("read", { conversation, seq: 16 }, /"read":16/);
}

async function rooms(ada: Caller, bob: Caller): Promise<void> {
  const { room } = await ada.ask("create_room", { nonce: 1, title: "all", access: "by_request" });
  await bob.ask("join", { room });
  await ada.ask("members", { room, which: "asking" });
  await ada.ask("change_members",
    ...each({ room, members: ["bob"] }, { change: "approve" }, { muted_until: "forever" }));
  await ada.pages("members", { room });
  await ada.ask("change_members", { room, members: ["bob"], role: "admin" });
  await ada.ask("invite", { room, members: ["eve"] });
  await ada.ask("kick", { room, members: ["eve"] });
  await ada.ask("change_room", ...each({ room }, { title: "few" }, { announcement: "hi" }, { access: "open" },
    { quiet: true }, { keep: { seconds: 86_400, messages: 99 } }, { inviters: "admin" }, { slow: 5 }, { newcomers: 60 },
    { owner: "bob" }));
  await ada.ask("members", { room, which: "newest" });
  await bob.ask("change_room", { room, claim: true });
  const { seq } = await ada.ask("leave", { room });
  await ada.ask("history", { conversation: room });
  await bob.askUntil("read", { conversation: room, seq }, RegExp(`"read":${seq as number}`));
  await bob.pages("conversations");
  await bob.ask("change_room", { room, dissolve: true });
}

async function safety(ada: Caller, bob: Caller): Promise<void> {
  const code = "5a".repeat(16);
  await bob.ask("set_privacy", { write: "contacts" }, { add: "nobody" }, { mention: "contacts" }, { receipts: false });
  await bob.ask("privacy", {});
  const { room } = await ada.ask("create_room", { nonce: 2, title: "safe" });
  await ada.ask("invite", { room, members: ["bob"] });
  await bob.pushed("invitation");
  await bob.pages("invitations");
  await ada.ask("members", { room, which: "invited" });
  const { links } = await ada.ask("links", { room }, { room, change: "make", code, seconds: 600, uses: 2 });
  await bob.ask("enter", { room, code, look: true }, { room, code });
  await ada.ask("links", { room, change: "revoke", link: (links as Fields[])[0]!.link });
  const { seq: target } = await ada.ask("send", { to: room, text: "rules" });
  const { seq } = await bob.ask("revise", { conversation: room, target, change: "react", reaction: "x" });
  await ada.ask("revise", { conversation: room, target: seq, change: "recall" });
  await ada.ask("history", { conversation: room });
  await bob.ask("report", { conversation: room, seqs: [target], reason: "abuse", text: "look" },
    { conversation: room, reason: "spam" }, { user: "@ada", reason: "other" });
  await bob.ask("reports", {});
  await ada.ask("expel", { room, members: ["bob", "eve"], until: "2200-01-01", reason: "rude", wipe: 1 });
  await ada.pushed("logged");
  await ada.ask("members", { room, which: "banned" });
  await ada.ask("room_log", { room, limit: 1 }, { room, before: 3 }, { room });
}

async function services(service: Caller): Promise<void> {
  await service.ask("import_account", { name: "kit" });
  await service.ask("send", { to: "@kit", text: "paid" });
  const feed = parseInt(userId("kit").slice(0, 2), 16) >> 2;
  const { notices } = await service.askUntil("notices", { feed }, /service/);
  await service.ask("confirm_notices", { notices: (notices as Fields[])
    .map(({ time, user_id, conversation, seq }) => ({ time, user_id, conversation, seq })) });
  await service.pages("accounts");
  await service.pages("rooms");
  await service.refused("act_for", { name: "ada" });
  await service.ask("broadcast", { text: "hello" });
  await service.ask("close_account", { name: "kit" });
}

async function apps(backend: Caller, ada: Caller): Promise<void> {
  const { name } = await backend.ask("resolve", { text: "id:auth0|64f1" });
  const { room: keyed } = await backend.ask("resolve", { text: "key:order 17" });
  await backend.ask("put_user", { name: "lin" },
    { id: "auth0|64f1", display_name: "Lin", locked: true, changes: { display_name: true, locked: true } },
    { id: "auth0|64f1", changes: { locked: true } });
  await backend.ask("import_account", { name: "lin", temporary: true });
  await backend.ask("create_room", { nonce: 1, title: "order", key: "order 17" });
  await backend.ask("get_room", { room: keyed });
  await backend.ask("create_room", { nonce: 2, title: "help", managed: true, history: "shared" });
  const { room } = await ada.ask("create_room", { nonce: 3, title: "ours", history: "joined" });
  await ada.ask("get_room", { room });
  await ada.ask("change_room", { room, history: "shared" }, { room, history: "joined" });
  await ada.refused("change_room", { room, history: "all" }, { room, history: "some" }, { room, managed: true });
  await backend.ask("change_room", { room, history: "all" }, { room, managed: true });
  await ada.ask("get_room", { room });
  await ada.ask("members", { room });
  await ada.ask("history", { conversation: room, shared: true });
  backend.hide(name as string, keyed as string); // They follow from a secret of the node.
}

async function appData(backend: Caller, ada: Caller): Promise<void> {
  const data = { price: 1.5, parts: [{ high: 1 }, null], é: "\"" };
  const both = ["people", "data"];
  await backend.ask("put_user", { name: "ada", directory: "acme", data, changes: { directory: true } },
    { name: "lin", confined: true, changes: { confined: true } });
  await backend.ask("issue_token", { name: "lin", device: "phone" });
  await backend.ask("blocks", { name: "ada" });
  const { room } = await backend.ask("create_room", { nonce: 4, title: "Blue bike", members: ["ada"], managed: true,
    access: "open", data, tags: ["sale"], directory: "acme", unless_blocked: true });
  await backend.ask("change_room", ...each({ room }, { data: { price: null } }, { tags: ["sale", "new"] }));
  await backend.ask("change_members", { room, members: ["ada"], data: { seat: 1 } });
  const { seq: target } = await ada.ask("send", { to: room, text: "bicycle", data });
  const { seq } = await ada.ask("revise", { conversation: room, target, change: "edit", text: "bicycle", data: {} });
  await ada.refused("send", ...each({ to: room, text: "x" }, { data: [] }, { data: "{}" }));
  await ada.ask("get_room", { room });
  await ada.ask("history", { conversation: room, with: both });
  await ada.ask("members", { room, with: both });
  await ada.askUntil("search", { conversation: room, text: "bicy", prefix: true, with: both }, /bicycle/);
  await ada.askUntil("conversations", { tag: "new", with: both }, RegExp(`"read":${seq as number}`));
  await ada.ask("people", { names: ["bob", "ada"], with: ["data"] });
  await ada.ask("find_people", { prefix: "ad" });
  await ada.ask("find_rooms", { prefix: "bl" });
  await ada.refused("set_privacy", { listed: true });
  await ada.ask("grow", { to: room, counter: 9, text: "a", stoppable: true });
  await ada.ask("stop_growing", { conversation: room, sender_id: userId("ada"), counter: 9 });
  await ada.refused("grow", { to: room, counter: 9, offset: 1, text: "b" });
}

async function imports(backend: Caller): Promise<void> {
  const [time, room] = ["2024-03-01T09:00:00Z", "7".repeat(32)];
  const messages = [{ sender: "ada", time, text: "old", data: { a: 1 }, reactions: [{ user: "bob", reaction: "x" }] }];
  const members = [{ user: "ada", role: "owner" },
    { user: "bob", stays: [{ first: 2 }], unread_from: 2, hidden: [2], muted_until: "forever", data: { seat: 2 } }];
  await backend.ask("import_batch", ...each({ room, fingerprint: "18446744073709551615" },
    { start: 2, head: { time, title: "old", tags: ["a"], data: { b: 2 } }, messages },
    { start: 4, members, bans: [{ user: "eve", reason: "rude" }], last: true }));
  await backend.ask("export_page", { conversation: room });
  await backend.ask("chats", {});
}

async function feeds(node: Node, backend: Caller, ada: Caller): Promise<void> {
  const added = await node.parleyctl("--json", "webhook", "add", "--pull", "--tag", "fed", "--events", "message.*");
  const { id: feed } = JSON.parse(added) as { id: number };
  const { room } = await backend.ask("create_room", { nonce: 5, title: "fed", members: ["ada"], tags: ["fed"] });
  await ada.ask("send", { to: room, text: "question" });
  const cursor = await eventually(async () => {
    const { batches } = await backend.ask("pull", { feed, wait_ms: 3000, lease: 600 }) as { batches: Fields[] };
    return batches[0]?.cursor as string | undefined ?? assert.fail(JSON.stringify(backend.transcript.pop()));
  });
  await backend.ask("settle", { feed, cursor, keep: 600 }, { feed, cursor });
  backend.hide(cursor, room as string);
}

async function policy(backend: Caller, bob: Caller): Promise<void> {
  const [type, profile] = ["class", "pupil"];
  await backend.ask("put_room_type",
    { type, roles: [{ name: "teacher", can: ["write", "see_members"], rank: 30 }], hide_member_events: true });
  await backend.ask("put_profile", { profile, allow: ["close_account"], deny: ["block"] });
  await backend.ask("rights", {});
  await backend.ask("put_user", { name: "lin", rights: profile, changes: { rights: true } });
  await backend.ask("put_words", { action: "mask", type, lines: "darn" }, { action: "flag", type, lines: "héck" });
  await backend.ask("words", { action: "flag", type });
  const { room } = await backend.ask("create_room", { nonce: 6, title: "7b", managed: true, type });
  await backend.ask("set_roster", { room, title: "7b", type, tags: ["a"], data: { year: 7 },
    members: [{ user: "bob", app_role: "teacher" }, { user: "@ada", role: "admin" }] });
  await backend.ask("set_roster", { room, add_only: true, tags: [], members: [{ user: "ada", role: "member" }] });
  await bob.ask("members", { room });
  await bob.ask("get_room", { room });
  const { seq } = await bob.ask("send", ...each({ to: room }, { text: "darn" }, { text: "héck" }));
  await backend.askUntil("cases", { limit: 256 }, /7b/);
  await backend.ask("get_case", { conversation: room, seq, with: ["people"] });
  await backend.ask("decide_case", { conversation: room, seq, decision: "dismissed" });
  await backend.ask("delete_case", { conversation: room, seq });
  await backend.ask("change_members", { room, members: ["ada"], app_role: "teacher" });
  await backend.refused("add_outsiders", { room, outsiders: ["eve"] });
  await backend.ask("change_room", { room, type: "" });
  await bob.ask("history", { conversation: room });
  await backend.ask("delete_room_type", { type });
  await backend.ask("delete_profile", { profile });
  await backend.ask("put_tenant", { tenant: "école" }, { tenant: "école", suspended: true },
    { tenant: "école" }, { tenant: "école", suspended: false });
  await backend.ask("get_tenant", { tenant: "école" });
  await backend.pages("tenants");
  await backend.ask("delete_tenant", { tenant: "école" });
}

async function additions(backend: Caller, ada: Caller, bob: Caller): Promise<void> {
  const [type, picture, at] = ["team", btoa("GIF89a"), (Date.now() + 86_400_000) * 1000];
  await backend.ask("put_room_type", { type, threads_apart: true });
  const { room } = await backend.ask("create_room",
    { nonce: 7, title: "Café", members: ["ada", "bob"], managed: true, type, tags: ["x", "y"] });
  const conversation = room;
  await backend.ask("change_room", { room, picture });
  await ada.ask("get_room", { room });
  const { seq } = await ada.ask("send", ...each({ to: room }, { file, summary: "a", push: { title: "b", sound: "c" } },
    { text: "lunch", poll: { options: ["@home", "out"], votes: 2, ends: at } }));
  await backend.ask("annotate", { conversation, seq, annotation: "preview", data: { title: "é" }, picture });
  await bob.ask("get_file", { conversation, seq, picture: true });
  await bob.ask("vote", ...each({ conversation, seq }, { options: [0] }, { options: [] }, { options: [0, 1] }));
  await ada.pages("reactions", { conversation, seq, votes: true });
  await ada.ask("end_poll", { conversation, seq });
  await bob.ask("send", ...each({ to: room, thread: seq, text: "yes" }, {}, { also_in_room: true }));
  await bob.ask("history", { conversation });
  await ada.askUntil("conversations", { tags: ["x", "y"], title: "cafe" }, /^(?=.*also_in_room).*picture_url/);
  await ada.ask("unread_threads", {});
  await ada.ask("files", { conversation, files: "pictures", sender: "@ada" });
  await ada.askUntil("search_all", { text: "lunch", sender: "ada" }, /@home/);
  await bob.ask("signal", { conversation, kind: "thinking", data: { step: 1 } });
  await ada.pushed("signal");
  await backend.ask("delivery", { conversation, seq: 9999, name: "bob" });
  await backend.ask("remind", ...each({ conversation, seq }, { seconds: 9000 }, { seconds: 0 }));
  await backend.ask("change_room", { room, picture: "" });
  await backend.askUntil("query_rooms", { tags: ["x"], type }, /Café/);
  for (const to of [room, "@bob"]) {
    const { scheduled } = await ada.ask("schedule", { to, counter: 72, at, text: "later" });
    await ada.ask("list_scheduled", { conversation: to });
    await ada.ask("unschedule", { conversation: to, scheduled });
    ada.hide(scheduled as string);
  }
  await ada.ask("read_all", {});
}

async function lifecycle(backend: Caller): Promise<void> {
  await backend.ask("put_tenant", { tenant: "desk" });
  await backend.ask("put_quotas", { tenant: "desk", max_users: 5, max_file_bytes: 9, max_messages_per_minute: 7 });
  await backend.ask("usage", { tenant: "desk", month: "2020-02" });
  await backend.ask("put_user", { name: "gone" });
  const { conversation } = await backend.ask("send", { to: "@gone", text: "bye" });
  await backend.ask("deactivate_user", { name: "gone" });
  await backend.ask("reactivate_user", { name: "gone" });
  await backend.ask("schedule_tenant_deletion", { tenant: "desk", after_days: 30 });
  await backend.ask("cancel_tenant_deletion", { tenant: "desk" });
  await backend.ask("audit_records", { tenant: "desk", since: 1, limit: 2 });
  await backend.ask("export_user", { name: "gone" });
  await backend.ask("delete_conversation", { conversation });
  await backend.askUntil("get_conversation_deletion", { conversation }, /deleted/);
  await backend.ask("erase_conversation", { conversation });
  await backend.askUntil("get_conversation_deletion", { conversation }, /erased/);
  await backend.ask("erase_user", { name: "gone" });
  await backend.askUntil("get_erasure", { name: "gone" }, /erased/);
  await backend.ask("get_user_deletion", { name: "gone" });
  await backend.ask("erase_tenant", { tenant: "desk" });
  await backend.askUntil("get_tenant_deletion", { tenant: "desk" }, /erased/);
}

async function mistakes(ada: Caller): Promise<void> {
  await ada.refused("toString", {});
  await ada.refused("send", { to: "bob", text: "x" }, ...each({ to: "@bob" }, {}, { text: 1 }, { text: "" },
    { text: "x", kind: "y" }, { text: "x", colour: "red" }, { kind: "y", body: "xyz" }, { text: "x", reply_to: -1 }));
  await ada.refused("contacts", { limit: 2 ** 32 }, { limit: 1.5 }, { which: "foes" }, { page: "2" });
  await ada.refused("set_privacy", {}, { write: "friends" }, { write: "nobody", add: "nobody" });
  await ada.refused("report", { user: "bob" }, { user: "bob", reason: "mood" }, { seqs: [1], reason: "spam" });
  await ada.refused("links", ...each({ room: "1".repeat(32) }, { change: "burn" }, { change: "revoke" }));
  await ada.refused("read", { conversation: "@bob" }, { conversation: "@", seq: 1 });
}

/** Nodes do not look into keys, commits and bodies. */
async function sealing(ada: Caller, bob: Caller): Promise<void> {
  const key = btoa("k".repeat(32));
  await ada.ask("set_keys", { identity: key, key, package: "/+8=", replace: true });
  const { room } = await ada.ask("create_room", { title: "sealed", members: ["bob"], nonce: 69 });
  await bob.ask("keys", { names: ["ada", "bob"] }, { names: ["ada"], packages: true, conversation: room });
  const copies = [{ user_id: userId("ada"), copy: btoa("c".repeat(80)) }];
  await ada.ask("commit", { to: room, base: 0, head: 1, commit: "AQ==", welcome: "Ag==", copies });
  const { epoch } = await ada.ask("key_log", { conversation: room, only_copies: true }, { conversation: room });
  await ada.ask("send", ...each({ to: room }, { sealed: { epoch, body: "Aw==" }, reply_to: 1 },
    { sealed: { epoch, body: "Aw==", files: [{ sha256, size: 3 }] } }));
  await ada.refused("send", ...each({ to: room }, { text: "plain" }, { sealed: { epoch: 1, body: "Aw==" } },
    { sealed: { epoch, body: "A" } }));
  await ada.ask("history", { conversation: room });
  await ada.ask("vault", { slot: "marks", version: 7 }, { slot: "passkeys" });
  await bob.refused("vault", { slot: "marks", encrypted: "AQ==" }, { slot: "socks" });
}

async function rich(ada: Caller, bob: Caller): Promise<void> {
  const { room } = await ada.ask("create_room", { title: "rich", members: ["bob"], nonce: 70 });
  const conversation = room;
  await bob.ask("join", { room });
  const voice = { ...file, thumbnail: { type: "image/png", size: 3, sha256 }, duration_ms: 6200, waveform: "007f" };
  await ada.ask("send", { to: room, attachments: [voice] }, { to: room, attachments: [file, file] });
  const { seq } = await ada.ask("send", { to: room, text: "é", attachments: [file, voice], mention_all: true });
  await ada.ask("revise", { conversation, target: seq, change: "edit", text: "root" });
  await bob.ask("get_file", { conversation, seq, index: 1 }, { conversation, seq, index: 1, thumbnail: true });
  await bob.ask("keep_file", { conversation, seq, index: 1, thumbnail: true });
  const { seq: target } = await bob.ask("send", ...each({ to: room, thread: seq }, { text: "one" }, { text: "two" }));
  await bob.ask("revise", { conversation, target, change: "recall" });
  for (const caller of [ada, bob])
    await caller.ask("revise", { conversation, target: seq, change: "react", reaction: "x" });
  await ada.pages("reactions", { conversation, seq });
  await ada.pages("threads", { conversation });
  await ada.ask("change_thread", ...each({ conversation, root: seq }, { read: target }, { following: false }));
  await ada.pushed("thread");
  await ada.ask("pin", { room, seq, pinned: true });
  await ada.ask("history", { conversation, pinned: true }, { conversation, thread: seq });
  await ada.ask("pin", { room, seq, pinned: false });
  await ada.ask("change_room", { room, members_mention_all: true });
  await ada.ask("set_disappearing", { to: "@eve", seconds: 3600 }, { to: room, seconds: 3600 });
  await ada.refused("set_disappearing", { to: room, seconds: 1 }, { to: room });
  await ada.ask("members", { room, which: "banned" });
  const { seq: last } = await ada.ask("send", { to: room, text: "soon gone" });
  await ada.ask("history", { conversation });
  await bob.askUntil("read", { conversation, seq: last }, RegExp(`"read":${last as number}`));
  await bob.ask("change_conversation", { conversation, unread_from: seq });
  await ada.ask("revise", { conversation, target: seq, change: "recall" });
  await ada.ask("history", { conversation, from: seq, to: seq });
}

/** The node has no push app. */
async function push(ada: Caller): Promise<void> {
  const keys = { p256dh: "BA", auth: "AA" };
  await ada.refused("set_push", { app: "ios", token: "0a1b", voip: true, words: { call: "Anruf" } },
    { app: "web", subscription: { endpoint: "https://127.0.0.1/push", keys, expirationTime: null } });
  await ada.ask("set_push", {});
  await ada.ask("set_quiet_hours", {}, { from: "22:00", to: "07:00", zone: "Europe/Berlin" });
  await ada.refused("set_quiet_hours", { from: "22:00" });
  await ada.ask("push", {});
  const { room: conversation } = await ada.ask("create_room", { title: "push", nonce: 71 });
  await ada.ask("send", ...each({ to: conversation, text: "a" }, { alert: "normal" }, { alert: "ring" }));
  await ada.ask("history", { conversation });
  await ada.ask("change_conversation", { conversation, notify: "mentions" }, { conversation, notify: "all" });
}

async function channels(backend: Caller, ada: Caller, bob: Caller): Promise<void> {
  const roles = [{ name: "audience", can: ["write", "see_members"] }];
  await backend.ask("put_room_type", { type: "stream", roles, watcher_role: "audience" });
  const { room } = await backend.ask("create_room",
    { title: "stream", type: "stream", access: "open", directory: "stage", members: ["ada"], nonce: 90 });
  const conversation = room;
  await bob.ask("watch", { conversation });
  await ada.ask("send", { to: room, text: "on air" });
  await bob.pushed("watched");
  await bob.ask("members", { room, prefix: "ad" });
  await bob.ask("history", { conversation, folded: true, skip: "members" });
  await backend.askUntil("browse_rooms", { directory: "stage" }, /stream/);
  await backend.ask("issue_viewer_token", { rooms: [room], seconds: 60 });
  await ada.ask("leave", { room });
  await bob.pushed("member_changes");
  await backend.ask("expel", { room, members: ["bob"] });
  await bob.pushed("watch_ended");
  await bob.ask("unwatch", { conversation });
  const live = await ada.ask("create_room", { title: "live", live: true, nonce: 91 });
  await ada.askUntil("conversations", { title: "live", by_sort_time: true }, /"live"/);
  await ada.ask("clear_live", { room: live.room, members: ["ada"], time: 1 });
  await ada.pushed("live_cleared");
}

/** Ends with the default settings and no word list. */
async function settings(backend: Caller, ada: Caller, bob: Caller): Promise<void> {
  await backend.ask("put_room_type", { type: "channel", preset: "team", without: ["threads_apart"] });
  await backend.ask("rights", {});
  await backend.ask("put_settings",
    { registration: "closed", directory: "team", room_type: "channel", presence: "everyone", search: true });
  await backend.ask("settings", {});
  await backend.ask("put_settings", {});
  await backend.ask("settings", {});
  await backend.ask("put_settings",
    { registration: "local", directory: "", room_type: "", presence: "contacts", search: false });
  await backend.ask("settings", {});
  await backend.ask("put_app_words", { action: "mask", lines: "darn\nhéck" });
  await backend.ask("app_words", { action: "mask" });
  await backend.ask("put_app_words", { action: "mask", lines: "" });
  const { room } = await backend.ask("create_room", { nonce: 92, title: "lobby", key: "lobby", members: ["ada"] });
  await backend.ask("change_room", ...each({ room, if_changed: true }, { title: "lobby" }, { title: "hall" }));
  await ada.ask("resolve", { text: "key:lobby" });
  await bob.refused("resolve", { text: "key:lobby" }, { text: "id:7" });
  backend.hide(room as string);
}

export async function everyRequest(node: Node, open: OpenSocket): Promise<Transcript> {
  const transcript: Transcript = [];
  const greeted = async () => {
    const caller = new Caller(node, open, transcript);
    await caller.ask("hello", { agent: "test" });
    return caller;
  };
  const [ada, bob, eve, service] = [await greeted(), await greeted(), await greeted(), await greeted()];
  await eve.refused("prove", { name: "ada", token_name: "1", challenge: "00".repeat(32) });
  await eve.refused("login", { password });
  for (const [name, caller] of Object.entries({ ada, bob, eve })) {
    await caller.ask("register", { name, password });
    await caller.ask(caller === eve ? "quiet_login" : "login",
      { name, password, device: name, kind: "bot", label: "A" });
  }
  await eve.ask("change_password", { old: password, new: "battery staple" });
  await service.ask("login", { name: "service", token: readFileSync(`${node.dataDir}/service.token`, "utf8").trim() });
  for (const part of [people, messages, growing, rooms, contacts, safety, mistakes, sealing, rich, push])
    await part(ada, bob);
  await services(service);
  const key = await node.addKey("app", "users", "act", "rooms", "read", "import", "configure", "moderate", "send",
    "audit");
  const [name, token] = key.replace("parley_sk_", "").split("~");
  const backend = await greeted();
  await backend.ask("quiet_login", { name, token });
  await apps(backend, ada);
  await appData(backend, ada);
  await imports(backend);
  await feeds(node, backend, ada);
  await policy(backend, bob);
  await additions(backend, ada, bob);
  await channels(backend, ada, bob);
  await settings(backend, ada, bob);
  await lifecycle(backend);
  await ada.ask("ping", {});
  await ada.ask("online_times", { name: "ada" });
  await (await greeted()).ask("login", { name: "ada", password, device: "phone", label: "B" });
  await ada.pushed("device_added");
  await ada.ask("devices", {});
  await ada.refused("revoke", { devices: ["0123456789abcdef"] }, { others: true });
  await ada.ask("logout", {});
  return transcript;
}
