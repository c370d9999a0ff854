// The translation between JSON and Cap'n Proto, against recorded samples of the node's own.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { toJson } from "../src/capnp/answers.js";
import { fromHex } from "../src/capnp/hex.js";
import { toRequest } from "../src/capnp/requests.js";
import { ClientFrame, ServerFrame } from "../src/capnp/schema.js";
import { decode } from "../src/codec/decode.js";
import { encode } from "../src/codec/encode.js";
import { directId } from "../src/wire/ids.js";
import { cutFallback } from "../src/wire/messages.js";

interface Sample {
  from: "client" | "server";
  frame: string;
  json: Record<string, object>;
}

const samples = readFileSync("../tests/schema/recorded/json.jsonl", "utf8").trim().split("\n")
  .map(line => JSON.parse(line) as Sample)
  .map(({ from, frame, json }) => ({ from, frame: fromHex(frame), member: Object.keys(json)[0]!, json }));

const context = {
  counter: 0n, directId: (peer: string) => directId("ada", peer), randomBytes: (count: number) => new Uint8Array(count),
};

/** Only nodes add English phrases to events. */
function withoutPhrases(this: object, key: string, value: unknown): unknown {
  return "event_kind" in this && ["event", "access"].includes(key) ? undefined : value;
}

/** Some samples have words in the place of a stored message. A node leaves those out, and the library disconnects. */
function dropPlaceholders(x: { records?: Uint8Array[]; last?: Uint8Array; conversations?: object[] }): void {
  const isFrame = (bytes: Uint8Array) => bytes[0] === 0;
  x.records &&= x.records.filter(isFrame);
  x.last &&= isFrame(x.last) ? x.last : new Uint8Array(0);
  x.conversations?.forEach(dropPlaceholders);
}

/** The samples are those of HTTP, whose texts lack the line that stands for attachments. */
function withoutFallback(_: string, value: unknown): unknown {
  if (value instanceof Object)
    cutFallback(value);
  return value;
}

/** The request without what JSON cannot say. */
function comparable(frame: Uint8Array): ClientFrame {
  const x = { ...decode(ClientFrame, frame), request_id: 0n };
  if (x.create_room?.open)
    Object.assign(x.create_room, { open: false, access: "open" });
  if (x.revoke?.others)
    x.revoke.devices = [];
  const { composed } = x.send?.content ?? x.revise?.what.edit ?? {};
  if (composed?.fallback) {
    composed.content.text = composed.content.text!.slice(0, -composed.fallback);
    composed.fallback = 0;
  }
  Object.assign(x.put_file ?? {}, { unnamed: false, found: undefined });
  Object.assign(x.get_file ?? {}, { about: false });
  return x;
}

for (const [i, { from, frame, member, json }] of samples.entries())
  test(`${member} of a ${from} is translated as by a node (line ${i + 1})`, () => {
    if (from === "client")
      return assert.deepEqual(comparable(encode(ClientFrame, toRequest(member, json[member], context))),
        comparable(frame));
    const answer = { ...decode(ServerFrame, frame), request_id: 0n };
    [answer.conversation, answer.conversations, answer.history, answer.versions, answer.found, answer.room_log]
      .forEach(x => x && dropPlaceholders(x));
    assert.deepEqual(JSON.parse(toJson(answer), withoutFallback),
      JSON.parse(JSON.stringify(json, withoutPhrases)));
  });

test("a day as the end of a range stands for its last microsecond", () => {
  assert.deepEqual(toRequest("online_times", { since: "1970-01-02", until: "1970-01-02" }, context).online_times,
    { name: "", since: 86_400_000_000n, until: 172_799_999_999n });
});
