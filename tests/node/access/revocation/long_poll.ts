// Long polls of a feed that are waiting while their key is revoked.

import assert from "node:assert/strict";

import { until } from "../../../../web/test/wait.js";
import { HttpClient } from "../http_client.js";
import type { Key, Tenant } from "./tenant.js";

const text = "written after the revocation";

class Worker {
  hasText = false;
  #done: string[] = [];

  constructor(readonly client: HttpClient, readonly feed: number) {}

  /** Confirms the last batches and waits for the next. Returns false if the request is refused. */
  async poll(): Promise<boolean> {
    const { code, body = {} } =
      await this.client.ask(`POST /v1/feeds/${this.feed}/pull`, { wait: 30, lease: 5, done: this.#done });
    const { batches = [] } = body as { batches?: { cursor: string }[] };
    this.#done = batches.map(x => x.cursor);
    this.hasText ||= JSON.stringify(batches).includes(text);
    return code === "ok";
  }
}

/** An event that follows `revoke` must reach the vendor's key, and not the polls that `key` began before. */
export async function withLongPolls(t: Tenant, key: Key, revoke: () => Promise<void>): Promise<void> {
  const feed = await t.feed();
  const workers = t.nodes.slice(1).map(x => new Worker(new HttpClient(x.port, key), feed));
  let isRevoked = false;
  const polls = Promise.allSettled(workers.map(async worker => {
    while (!isRevoked && await worker.poll());
  }));
  await revoke().finally(() => isRevoked = true);
  await t.backend.must(`POST /v1/conversations/${t.room}/messages`, { text });
  await polls;
  assert.ok(!workers.some(x => x.hasText), "a long poll of the revoked key got a later event");
  const control = new Worker(t.backend, feed);
  await until(async () => await control.poll() && control.hasText);
}
