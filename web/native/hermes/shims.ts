// Gives the bare Hermes what React Native gives it: timers, the network and some standard functions. Node does the I/O.

import { Bridge, type Functions } from "./bridge.js";
import type { HttpRequest, NativeCalls } from "./native_calls.js";

declare const print: (text: string) => void;

type Listener = (event: object) => void;

const sockets: BridgedSocket[] = [];
const timers = new Set<number>();
let lastTimer = 0;

export const exported: Functions = {
  socketEvent: (socket: number, type: string, data?: string) => sockets[socket]!.dispatch(type, { data }),
};
export const bridge = new Bridge<NativeCalls>(text => print(text), exported);

class Events {
  readonly #listeners: Record<string, Listener[]> = {};

  addEventListener(type: string, listener: Listener): void {
    (this.#listeners[type] ??= []).push(listener);
  }

  removeEventListener(type: string, listener: Listener): void {
    this.#listeners[type] = this.#listeners[type]?.filter(x => x !== listener) ?? [];
  }

  dispatch(type: string, event: object = {}): void {
    for (const listener of [Reflect.get(this, `on${type}`) as Listener | undefined, ...this.#listeners[type] ?? []])
      listener?.(event);
  }
}

class BridgedSocket extends Events {
  readonly #id = sockets.push(this) - 1;

  constructor(url: string, protocol: string) {
    super();
    void bridge.call("connect", this.#id, url, protocol);
  }

  send(text: string): void {
    void bridge.call("send", this.#id, text);
  }

  close(): void {
    void bridge.call("disconnect", this.#id);
  }
}

/** As in React Native, the signal has no `reason`. */
class Aborter {
  readonly signal = Object.assign(new Events(), { aborted: false });

  abort(): void {
    this.signal.aborted = true;
    this.signal.dispatch("abort");
  }
}

class Utf8Encoder {
  encode(text: string): Uint8Array {
    return Uint8Array.from(encodeURIComponent(text).match(/%..|./g) ?? [],
      x => x.length > 1 ? parseInt(x.slice(1), 16) : x.charCodeAt(0));
  }
}

class Url {
  constructor(readonly href: string) {}

  toString(): string {
    return this.href;
  }
}

/** Later releases of Hermes have `WeakRef` and `at`. */
class StrongRef {
  constructor(readonly target: object) {}

  deref(): object {
    return this.target;
  }
}

function startTimer(action: () => void, ms: number, repeats: boolean, id = ++lastTimer): number {
  timers.add(id);
  void bridge.call("wait", ms).then(() => {
    if (!timers.delete(id))
      return;
    if (repeats)
      startTimer(action, ms, true, id);
    action();
  });
  return id;
}

async function fetch(url: string, init: HttpRequest<ArrayBuffer> = {}) {
  const { method, headers, body } = init;
  const { status, text } = await bridge.call("fetch", url, { method, headers, body: body && new Uint8Array(body) });
  return { status, ok: status < 300, json: () => Promise.resolve(JSON.parse(text) as unknown) };
}

function at(this: ArrayLike<unknown>, index: number): unknown {
  return this[index < 0 ? this.length + index : index];
}

[Array.prototype, String.prototype].forEach(prototype => Object.defineProperty(prototype, "at", { value: at }));

Object.assign(globalThis, {
  WebSocket: BridgedSocket, AbortController: Aborter, TextEncoder: Utf8Encoder, URL: Url, WeakRef: StrongRef, fetch,
  setTimeout: (action: () => void, ms = 0) => startTimer(action, ms, false),
  setInterval: (action: () => void, ms: number) => startTimer(action, ms, true),
  clearTimeout: (id: number) => timers.delete(id),
  clearInterval: (id: number) => timers.delete(id),
  queueMicrotask: (action: () => void) => void Promise.resolve().then(action),
  performance: { now: () => Date.now() },
  receive: (text: string) => bridge.receive(text),
});
