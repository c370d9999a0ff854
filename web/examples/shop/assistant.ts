// A worker that answers customers. Any number can run: the feed leases each conversation to one at a time.

import { setTimeout as pause } from "node:timers/promises";

import type { Profile, Said } from "parley-chat";

import type { OrderData } from "./backend.js";
import type { Parley } from "./parley.js";

/** A `message.created` of a feed with `people` and `room`. */
interface Event {
  id: string;
  type: string;
  data: Said & { people?: Profile[]; room?: { data?: OrderData } };
}

export type Model = (question: string, customer?: string, order?: OrderData) => AsyncIterable<string>;

/** Stands for your language model. */
export const slowModel: Model = async function* (question, customer = "there", order) {
  const text = `Hello ${customer}! You asked: ${question} Your order is ${order?.status ?? "unknown to me"}. `
    + "Bikes leave our workshop within two days. If you would rather talk to a person, use the button above.";
  for (const word of text.split(/(?= )/))
    yield await pause(150, word);
};

async function* encoded(texts: AsyncIterable<string>): AsyncIterable<Uint8Array> {
  for await (const text of texts)
    yield Buffer.from(text);
}

async function answer(parley: Parley, model: Model, { id, type, data }: Event): Promise<void> {
  const { conversation, seq, sender, text, people, room } = data;
  if (type !== "message.created" || !text || sender === "shop")
    return;
  const words = model(text, people?.find(x => x.name === sender)?.display_name, room?.data);
  const path = `conversations/${conversation}/growing?stoppable=true&reply_to=${seq}`;
  const response = await fetch(`${parley.url}/v1/${path}`, {
    method: "POST", body: encoded(words), duplex: "half",
    headers: { "Authorization": `Bearer ${parley.key}`, "Content-Type": "text/plain", "Idempotency-Key": id },
  } as unknown as RequestInit); // The types of browsers know no such body.
  const { code, title, retryable } = await response.json() as { code?: string; title?: string; retryable?: boolean };
  if (retryable)
    throw new Error(title);
  if (code && code !== "conflict") // A conflict: the customer has stopped the answer, or it was given before.
    console.error(`no answer to ${id}: ${title}`);
}

/** Runs until `signal` aborts. A batch that is not confirmed goes to a worker again when its lease is over. */
export async function assist(parley: Parley, feed: number, model: Model, signal: AbortSignal): Promise<void> {
  let done: string[] = [];
  while (!signal.aborted)
    try {
      const { batches } = await parley.call<{ batches: { cursor: string; events: Event[] }[] }>(
        "POST", `feeds/${feed}/pull`, { done, wait: 25, lease: 60, limit: 1 });
      done = [];
      for (const { cursor, events } of batches) {
        for (const event of events)
          await answer(parley, model, event);
        done.push(cursor);
      }
    } catch (error) {
      if (!signal.aborted)
        console.error(error);
      await pause(1000);
    }
}
