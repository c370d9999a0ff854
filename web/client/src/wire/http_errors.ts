// The errors of HTTP responses (docs/build/clients.md, rule S15).

import { ParleyError, type ErrorCode } from "./errors.js";

/** The fields of the node's error body that every caller reads. */
interface ErrorBody {
  code: string;
  title: string;
  retryable?: boolean;
  stopped?: boolean;
}

export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Returns undefined for the body of a proxy. */
export const problemIn = <T extends ErrorBody>(body: unknown): T | undefined =>
  (body as T | undefined)?.code && (body as T).title ? body as T : undefined;

/** Returns the arguments of a ParleyError. Without `problem` the response is a proxy's. */
export function failureOf({ status, statusText, headers }: Response, problem?: ErrorBody):
  ConstructorParameters<typeof ParleyError> {
  const retryable = problem ? !!problem.retryable : status === 408 || status === 429 || status >= 500;
  return [problem?.code as ErrorCode | undefined ?? (retryable ? "retry" : "malformed"),
    problem?.title ?? `the answer is not from a node: HTTP ${status} ${statusText}`.trim(), retryable,
    Number(headers.get("Retry-After")) * 1000 || 0, problem?.stopped];
}

export const errorOf = async (response: Response): Promise<ParleyError> =>
  new ParleyError(...failureOf(response, problemIn(await response.json().catch(() => null))));
