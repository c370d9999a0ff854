// The errors of HTTP responses (docs/build/clients.md, rule S15).

import { ParleyError, type ErrorCode } from "./errors.js";

/** Whether a request may succeed later that a proxy has answered with this status. */
export const isTransient = (status: number): boolean => status === 408 || status === 429 || status >= 500;

export const retryAfterOf = ({ headers }: Response): number => Number(headers.get("Retry-After")) * 1000 || 0;

export async function errorOf(response: Response): Promise<ParleyError> {
  const { code, title, retryable } =
    Object(await response.json().catch(() => null)) as { code?: ErrorCode; title?: string; retryable?: boolean };
  const mayPass = isTransient(response.status);
  return code && title ? new ParleyError(code, title, retryable, retryAfterOf(response))
    : new ParleyError(mayPass ? "retry" : "malformed", `the answer is not from a node: HTTP ${response.status}`,
      mayPass, retryAfterOf(response));
}
