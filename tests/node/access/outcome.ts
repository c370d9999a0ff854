// The result of a request, in one form for all transports.

import assert from "node:assert/strict";

import { eventually } from "../../../web/test/wait.js";

export type Fields = Record<string, unknown>;

export interface Outcome {
  /** "ok", an error code, or "closed" if the connection ended without a reason. */
  code: string;
  /** The HTTP status of an error. */
  status?: number;
  text?: string;
  retryable?: boolean;
  body?: unknown;
}

/** Repeats a request while its error is retryable. */
export const settled = (request: () => Promise<Outcome>): Promise<Outcome> => eventually(async () => {
  const outcome = await request();
  assert.ok(!outcome.retryable, `${outcome.code}: ${outcome.text}`);
  return outcome;
});

/** Returns the answer to a request that must succeed. */
export function bodyOf<T>({ code, text, body }: Outcome, what: string): T {
  assert.equal(code, "ok", `${what}: ${code}: ${text}`);
  return body as T;
}
