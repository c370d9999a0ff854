// An app's backend: a service that calls a test's node over HTTP with an API key.

import assert from "node:assert/strict";

import type { Node } from "./node.js";

export type Backend = <T>(method: string, path: string, body?: object) => Promise<T>;

export async function addBackend(node: Node, name: string, ...scopes: string[]): Promise<Backend> {
  const headers = { "Content-Type": "application/json", Authorization: `Bearer ${await node.addKey(name, ...scopes)}` };
  return async <T>(method: string, path: string, body?: object) => {
    const response = await fetch(`${node.url}/v1/${path}`, { method, headers, body: JSON.stringify(body) });
    const text = await response.text();
    assert.ok(response.ok, `${method} ${path}: ${text}`);
    return JSON.parse(text || "{}") as T;
  };
}
