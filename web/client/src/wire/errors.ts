/** The codes of docs/reference/errors.md. Later nodes may add others. */
type NodeCode =
  | "malformed" | "unsupported" | "too_large" | "hello_first" | "login_first" | "version" | "wrong_credentials"
  | "name_taken" | "bad_name" | "bad_password" | "bad_text" | "unknown_user" | "unknown_conversation" | "not_member"
  | "forbidden" | "conflict" | "client_id_too_old" | "out_of_order" | "no_credit" | "overloaded" | "retry"
  | "storage_full" | "storage_failed" | "bad_ack" | "too_many_devices" | "too_many_members"
  | "too_many_conversations" | "replaced" | "idle" | "unresponsive" | "stopping" | "internal" | "unknown_message"
  | "too_late" | "unchanged" | "too_many" | "muted" | "banned" | "dissolved" | "bad_file" | "unknown_file"
  | "quota_exceeded" | "file_damaged" | "blocked" | "not_contact" | "no_request" | "too_many_contacts"
  | "too_many_requests" | "too_many_pins" | "token_expired" | "revoked" | "kind_online" | "displaced"
  | "too_many_attempts" | "too_fast" | "too_many_connections" | "locked" | "kicked" | "refused";

export type ErrorCode = NodeCode | "offline" | "closed" | "logged_out";

/** An error as plain data, as on the wire. */
export interface Problem {
  code: ErrorCode;
  text: string;
  retryable?: boolean;
  retry_after_ms?: number;
}

export class ParleyError extends Error {
  override name = "ParleyError";

  constructor(
    readonly code: ErrorCode,
    text: string,
    /** Whether the same request may succeed later. */
    readonly retryable = false,
    readonly retryAfterMs = 0,
  ) {
    super(text);
  }
}

export const toError = (x: Problem): ParleyError => new ParleyError(x.code, x.text, x.retryable, x.retry_after_ms);

export const toProblem = (x: ParleyError): Problem =>
  ({ code: x.code, text: x.message, retryable: x.retryable, retry_after_ms: x.retryAfterMs });

/** The request may or may not have been carried out. */
export const interrupted = (cause?: Error): ParleyError =>
  new ParleyError("retry", `the connection broke${cause?.message ? `: ${cause.message}` : ""}`, true);

/** For `catch`: turns a final refusal into undefined. */
export function rethrowRetryable(error: ParleyError): undefined {
  if (error.retryable)
    throw error;
}
