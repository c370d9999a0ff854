import assert from "node:assert/strict";
import { test } from "node:test";
import { Backend } from "parley-chat/backend";
import { startNode } from "parley-chat/testing";
import { openChat } from "./orders.mjs";

test("the shop learns that a buyer has not read its message", async () => {
  const parley = await startNode({ setup: "parley-setup.toml", users: ["ada"] });
  await openChat(new Backend(parley.url, parley.keys["shop/backend"]), 17, "ada");
  assert.deepEqual(await parley.events("timer.unread"), []);
  await parley.advance(900);
  await parley.waitForEvent("timer.unread", { user: "ada", room: "order-17" });
});
