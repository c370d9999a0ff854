import type * as json from "./json.js";

/** The codes of docs/reference/errors.md, and those of the library. Later nodes may add others. */
export type ErrorCode = Exclude<json.ErrorCode, "none"> | "offline" | "closed" | "logged_out" | "restored"
  | "outbox_full" | "not_set_up" | "wrong_recovery_key" | "identity_changed" | "store_failed"
  | "no_prf" | "cancelled" | "insecure_origin" | "unknown_passkey" | "passkey_not_stored";

/** An error as plain data, as on the wire. */
export interface Problem extends Partial<Omit<json.Error, "code">> {
  code: ErrorCode;
  text: string;
}

export class ParleyError extends Error {
  override name = "ParleyError";

  constructor(
    readonly code: ErrorCode,
    text: string,
    /** Whether the same request may succeed later. */
    readonly retryable = false,
    readonly retryAfterMs = 0,
    /** With `conflict`: a reader has stopped the growing message. */
    readonly stopped = false,
  ) {
    super(text);
  }
}

export const toError = (x: Problem): ParleyError =>
  new ParleyError(x.code, x.text, x.retryable, x.retry_after_ms, x.stopped);

export const toProblem = (x: ParleyError): Problem => ({
  code: x.code, text: x.message, retryable: x.retryable, retry_after_ms: x.retryAfterMs,
  ...x.stopped && { stopped: true },
});

/** Describes the failure of an upload. The app's own function that reads or prepares the file may throw anything. */
export const fileProblem = (thrown: unknown): Problem => {
  const { code, message = String(thrown) } = Object(thrown) as Partial<ParleyError>;
  return { code: typeof code === "string" ? code : "bad_file", text: message };
};

/** The request may or may not have been carried out. */
export const interrupted = (cause?: Error): ParleyError =>
  new ParleyError("retry", `the connection broke${cause?.message ? `: ${cause.message}` : ""}`, true);

export const noModule: Problem =
  { code: "sealed_only", text: "sealed conversations need the module parley-chat/sealed, which is not loaded" };

/** For `catch`: turns a final refusal into undefined. */
export function rethrowRetryable(error: ParleyError): undefined {
  if (error.retryable)
    throw error;
}
