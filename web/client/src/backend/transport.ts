// Carries the calls of `Backend` over HTTP: adds the key, repeats what is safe to repeat, and throws refusals.

import { ParleyError } from "../index.js";
import { backendRetries, backendTimeout, longestWait } from "../limits.js";
import { pause, throwIfAborted } from "../util/abort.js";
import { backoff, randomId } from "../util/basics.js";
import { failureOf, parseJson, problemIn } from "../wire/http_errors.js";
import type { Problem } from "./types.js";

export interface BackendOptions {
  /** How often a read, or a request with an idempotency key, is repeated; by default 3. */
  retries?: number;
  /** Milliseconds for each attempt; by default 60,000. Uploads and downloads have no limit. */
  timeout?: number;
}

export interface CallOptions {
  /** With the scope `act`: the name of the user for whom the key asks, or `id:` and the app's id. */
  as?: string;
  /** The tenant in which a key that is bound to none asks. */
  tenant?: string;
  signal?: AbortSignal;
}

export interface KeyedOptions extends CallOptions {
  /** For 24 hours a call with the same key gets the first answer. By default it is random. */
  idempotencyKey?: string;
}

export interface RangeOptions extends CallOptions {
  /** As in `bytes=0-1023`. */
  range?: string;
}

export interface CreateOptions extends CallOptions {
  /** If the room exists, nothing changes. The call rejects with the status 412, and `problem.room` has its id. */
  createOnly?: boolean;
}

/** A stream is sent once, also with an idempotency key. */
export type Upload = string | Uint8Array | ArrayBuffer | Blob | ReadableStream<Uint8Array>;

interface Call {
  method: string;
  path: string;
  /** Those that are no `CallOptions` make the query. */
  options?: KeyedOptions & RangeOptions & CreateOptions;
  json?: object;
  bytes?: Upload;
  /** The route honours an idempotency key. */
  keyed?: true;
  /** The caller reads the response. */
  raw?: true;
  /** The answer is a plain text. */
  text?: true;
}

/** A refusal by the node or by a proxy. A call without an answer throws a plain `ParleyError` with `offline`. */
export class BackendError extends ParleyError {
  override name = "BackendError";
  readonly status: number;
  /** The node's problem details, with its id of the `request`. The answer of a proxy has none. */
  readonly problem: Problem | undefined;

  constructor(response: Response, problem?: Problem) {
    super(...failureOf(response, problem));
    this.status = response.status;
    this.problem = problem;
  }
}

/** Fills a route. A URL would drop a segment that is empty or has only dots, and so name another route. */
export const path = (route: TemplateStringsArray, ...segments: (string | number)[]): string =>
  String.raw(route, ...segments.map(segment => {
    if (/^\.{0,2}$/.test(`${segment ?? ""}`))
      throw new ParleyError("malformed", `${JSON.stringify(segment)} cannot be a part of ${route.join("{}")}`);
    return encodeURIComponent(segment);
  }));

/** A plain colon tells the node that an encoded comma is a part of an app's id, and separates nothing. */
const inQuery = (value: string | string[]) => Array.isArray(value)
  ? value.map(item => encodeURIComponent(item).replace(/^id%3A/, "id:")).join() : encodeURIComponent(value);

/** Yields each page of a list: `pages(page => backend.listRooms({ page }))`. */
export async function* pages<P extends { next?: string | number }>(load: (page?: string) => Promise<P>):
  AsyncGenerator<P, void> {
  let next: string | undefined;
  do {
    const page = await load(next);
    next = page.next ? `${page.next}` : undefined;
    yield page;
  } while (next);
}

const isStream = (bytes?: Upload) => typeof bytes === "object" && "getReader" in bytes;

export class Transport {
  readonly #url: string;
  readonly #key: string | undefined;
  readonly #options: BackendOptions;

  /** `key` is an API key, or `NAME~TOKEN` of a user's device. Some routes need none. */
  constructor(url: string, key?: string, options: BackendOptions = {}) {
    if (!/^https?:\/\/[^/]/.test(url))
      throw new TypeError(`the address of a node begins with https:// or http://, unlike ${JSON.stringify(url)}`);
    this.#url = url.replace(/\/$/, "");
    this.#key = key?.trim();
    this.#options = options;
  }

  protected async call<T>(call: Call): Promise<T> {
    const { method, json, bytes, keyed } = call;
    const { as, tenant, signal, range, createOnly, idempotencyKey = keyed && randomId() + randomId(), ...fields } =
      call.options ?? {};
    if (tenant !== undefined && !tenant) // The call would reach what belongs to no tenant.
      throw new ParleyError("malformed", `${JSON.stringify(tenant)} cannot be the name of a tenant`);
    const query = Object.entries<string | string[] | undefined>(fields).filter(([, value]) => value !== undefined)
      .map(([name, value]) => `${name}=${inQuery(value!)}`).join("&");
    const headers = new Headers(Object.entries({
      Authorization: this.#key && `Bearer ${this.#key}`, "Parley-As": as, "Idempotency-Key": idempotencyKey,
      "Parley-Tenant": tenant && encodeURIComponent(tenant), "If-None-Match": createOnly && "*",
      Range: range, "Content-Type": json ? "application/json" : bytes && "application/octet-stream",
    }).filter((header): header is [string, string] => !!header[1]));
    const init = { method, headers, body: json ? JSON.stringify(json) : bytes, duplex: "half" } as RequestInit;
    const retries = (method === "GET" || keyed) && !isStream(bytes) ? this.#options.retries ?? backendRetries : 0;
    for (let failures = 0; ; ++failures)
      try {
        throwIfAborted(signal);
        return await this.#attempt(call, this.#url + call.path + (query && `?${query}`), init) as T;
      } catch (thrown) {
        throwIfAborted(signal);
        const { retryable, retryAfterMs } = thrown as ParleyError;
        if (!retryable || failures >= retries || retryAfterMs > longestWait)
          throw thrown;
        await pause(retryAfterMs + backoff(failures), signal);
      }
  }

  async #attempt({ bytes, raw, text: isText, options }: Call, url: string, init: RequestInit): Promise<unknown> {
    const { timeout = backendTimeout } = this.#options;
    const controller = new AbortController();
    const abort = () => controller.abort();
    const timer = bytes === undefined && !raw ? setTimeout(abort, timeout) : undefined;
    options?.signal?.addEventListener("abort", abort);
    try {
      const response = await fetch(url, { ...init, signal: timer ? controller.signal : options?.signal });
      if (raw && response.ok)
        return response;
      const text = await response.text();
      if (isText && response.ok)
        return text;
      const answer = parseJson(text);
      if (!response.ok || (text && !answer))
        throw new BackendError(response, problemIn<Problem>(answer));
      return answer;
    } catch (thrown) {
      if (thrown instanceof BackendError)
        throw thrown;
      const { cause = thrown } = thrown as { cause?: unknown };
      const why = controller.signal.aborted ? `${timeout} ms have passed` : (cause as Error).message;
      throw new ParleyError("offline", `${this.#url} did not answer: ${why}`, true);
    } finally {
      clearTimeout(timer);
      options?.signal?.removeEventListener("abort", abort);
    }
  }
}
