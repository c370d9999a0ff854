// What the native side of an app does for Hermes: timers, sockets, HTTP and SQLite.

import { setTimeout as delay } from "node:timers/promises";

import { WebSocket } from "ws";

import type { Database } from "../../client/test/support/expo_sqlite.js";

type Values = Parameters<Database["runAsync"]>[1];

export interface HttpRequest<Body> {
  method?: string;
  headers?: Record<string, string>;
  body?: Body;
}

export function nativeCalls(database: Database, tell: (socket: number, type: string, data?: string) => void) {
  const sockets: WebSocket[] = [];
  return {
    wait: (ms: number) => delay(ms, undefined, { ref: false }),
    connect(id: number, url: string, protocol: string) {
      const socket = sockets[id] = new WebSocket(url, protocol);
      ["open", "close", "error"].forEach(type => socket.on(type, () => tell(id, type)));
      socket.on("message", (data: Buffer) => tell(id, "message", data.toString()));
    },
    send: (id: number, text: string) => sockets[id]!.send(text),
    disconnect: (id: number) => sockets[id]!.close(),
    async fetch(url: string, init: HttpRequest<Uint8Array>) {
      const response = await fetch(url, init as RequestInit);
      return { status: response.status, text: await response.text() };
    },
    exec: (source: string) => database.execAsync(source),
    run: async (source: string, values: Values) => void await database.runAsync(source, values),
    all: (source: string, values: Values) => database.getAllAsync<never>(source, values),
  };
}

export type NativeCalls = ReturnType<typeof nativeCalls>;
