// The HTTP requests of an upload. They go to the chat's current node, with its current token.

import type { State } from "../device/state.js";
import type { Store } from "../store/store.js";
import { throwIfAborted } from "../util/abort.js";
import { ignore } from "../util/basics.js";
import { interrupted, rethrowRetryable, toError } from "../wire/errors.js";
import { notEncrypted } from "../wire/protection.js";

/** `Chat` implements it, and documents the members. */
interface Owner {
  readonly user: string;
  readonly url: string;
  readonly state: State;
  readonly store: Store;
  settled(): Promise<boolean>;
  isSealed(conversation: string): Promise<boolean>;
  request(member: string, fields: object): Promise<unknown>;
  on(event: "state", listener: (state: State) => void): () => void;
}

/** `plainFor` is the id of the conversation for which the bytes are not encrypted. */
export async function fileRequest(chat: Owner, path: string, init: RequestInit, plainFor?: string): Promise<Response> {
  if (!await chat.settled())
    throw toError({ code: "offline", ...chat.state, retryable: chat.state.name !== "refused" });
  // A leading tab of an early release does not understand the question.
  if (plainFor && await chat.isSealed(plainFor).catch(rethrowRetryable))
    throw notEncrypted("upload");
  const token = (await chat.store.read("identity"))[0]?.token;
  throwIfAborted(init.signal ?? undefined);
  const controller = new AbortController();
  const abort = () => controller.abort();
  const stop = chat.on("state", ({ name }) => name === "online" || abort()); // On a lost network it may hang.
  init.signal?.addEventListener("abort", abort);
  try {
    const headers = { ...init.headers, Authorization: `Bearer ${chat.user}~${token}` };
    const response =
      await fetch(`${chat.state.url ?? chat.url}/v1/${path}`, { ...init, headers, signal: controller.signal });
    if (response.status === 401)
      await chat.request("doubt", { token }).catch(ignore);
    return response;
  } catch (error) {
    if (controller.signal.aborted)
      throw interrupted();
    await chat.request("ping", {}); // It fails if the line is down.
    throw error;
  } finally {
    stop();
    init.signal?.removeEventListener("abort", abort);
  }
}
