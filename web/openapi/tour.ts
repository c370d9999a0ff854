// A tour of the HTTP API with a generated client. It needs a new node on which ada has an account.
//
//   npm install openapi-typescript openapi-fetch @types/node
//   npx openapi-typescript http://127.0.0.1:7710/v1/openapi.json -o parley.ts
//   key=$(parleyctl key add shop orders --scope send | awk '{print $2}')
//   esbuild tour.ts --bundle --platform=node --format=esm --outfile=tour.mjs
//   SHOP_KEY=$key node tour.mjs http://127.0.0.1:7710

import assert from "node:assert/strict";
import createClient from "openapi-fetch";

import type { components, paths } from "./parley.js";

const baseUrl = process.argv[2];
const clientOf = (token?: string) => createClient<paths>({ baseUrl, headers: { Authorization: `Bearer ${token}` } });

/** Returns the body of an answer, or throws the refusal. */
async function ok<T>(call: Promise<{ data?: T; error?: components["schemas"]["Problem"] }>): Promise<T> {
  const { data, error } = await call;
  if (error)
    throw new Error(`${error.code}: ${error.title}`);
  return data as T;
}

// An app registers a user and logs in.
const anonymous = createClient<paths>({ baseUrl });
const account = { name: "cleo", password: "correct horse" };
await ok(anonymous.POST("/v1/users", { body: account }));
const session = await ok(anonymous.POST("/v1/sessions", { body: account }));
const cleo = clientOf(`cleo~${session.token}`);

// Cleo asks for a contact and writes.
await ok(cleo.POST("/v1/contacts/{name}/{change}", {
  params: { path: { name: "@ada", change: "request" } },
  body: { text: "hello from the library" },
}));
const { contacts } = await ok(cleo.GET("/v1/contacts", { params: { query: { which: "asking" } } }));
assert.deepEqual(contacts.map(x => x.name), ["ada"]);
const sent = await ok(cleo.POST("/v1/conversations/{conversation}/messages", {
  params: { path: { conversation: "@ada" } },
  body: { text: "are you there?" },
}));
assert.equal(sent.seq, 1);

// A shop confirms a payment. The repeated request gets the first answer and writes nothing.
const shop = clientOf(process.env.SHOP_KEY);
const confirm = () => ok(shop.POST("/v1/conversations/{conversation}/messages", {
  params: { path: { conversation: "@cleo" }, header: { "Idempotency-Key": "order-17" } },
  body: { text: "paid" },
}));
const paid = await confirm();
const again = await confirm();
assert.deepEqual([again.seq, again.time], [paid.seq, paid.time]);

// The id in an answer names the conversation. A message's `type` decides which fields it has.
const history = (conversation: string) =>
  ok(cleo.GET("/v1/conversations/{conversation}/messages", { params: { path: { conversation } } }));
const [receipt, ...others] = (await history(paid.conversation)).messages;
assert(receipt?.type === "message");
assert.deepEqual([receipt.sender, receipt.text, others], ["shop", "paid", []]);

// A room begins with an event.
const { room } = await ok(cleo.POST("/v1/rooms", { body: { title: "reading", members: ["ada"] } }));
const [created] = (await history(room)).messages;
assert(created?.type === "event");
assert.equal(created.event_kind, "created");

// The end of a mute is a time or "forever".
const muted = await ok(cleo.PATCH("/v1/conversations/{conversation}", {
  params: { path: { conversation: sent.conversation } },
  body: { muted_until: "forever" },
}));
assert.equal(muted.muted_until, "forever");

// A file is uploaded, sent and downloaded. The generated type of bytes is `string`, and openapi-fetch
// sends JSON by default, so the serializer supplies the bytes.
const bytes = Uint8Array.from({ length: 256 }, (_, i) => i);
const upload = await ok(cleo.POST("/v1/files", {
  body: "",
  bodySerializer: () => bytes,
  headers: { "Content-Type": "application/octet-stream" },
}));
const { seq } = await ok(cleo.POST("/v1/conversations/{conversation}/messages", {
  params: { path: { conversation: room } },
  body: { file: { name: "plan.bin", ...upload } },
}));
const download = await ok(cleo.GET("/v1/conversations/{conversation}/messages/{seq}/file", {
  params: { path: { conversation: room, seq } },
  parseAs: "arrayBuffer",
}));
assert.deepEqual(new Uint8Array(download), bytes);

// A refusal is a Problem, whose `code` is a union of all error codes.
const { error } = await anonymous.POST("/v1/users", { body: account });
assert(error?.code === "name_taken");
assert.equal(error.status, 409);

console.log("the tour is complete");
