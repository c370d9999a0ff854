// Users of a test's node, over HTTP. They log in with JSON Web Tokens, which cost less time than passwords.

import { createHmac, randomBytes } from "node:crypto";
import { rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import type { Message } from "../client/src/index.js";
import { startNode, type DevNode } from "../client/src/testing.js";
import { Node } from "./node.js";

const secret = randomBytes(32).toString("hex");
let users = 0;

export const keyFile = (node: Node): string => `${node.dataDir}.key`;

export function startJwtNode(...options: string[]): Promise<Node> {
  const node = new Node(["--user-rate", "0", "--web-origin", "*", "--jwt-algorithm", "HS256", ...options]);
  writeFileSync(keyFile(node), secret, { mode: 0o600 });
  process.once("exit", () => rmSync(keyFile(node)));
  node.options.push("--jwt-key", keyFile(node));
  return node.start();
}

export const fixtureKeyFile = join(tmpdir(), `parley-jwt-${randomBytes(8).toString("hex")}.key`);

/** The examples run on the fixture that apps use. */
export function startJwtFixture(...options: string[]): Promise<DevNode> {
  writeFileSync(fixtureKeyFile, secret, { mode: 0o600 });
  process.once("exit", () => rmSync(fixtureKeyFile, { force: true }));
  return startNode(
    { options: ["--user-rate", "0", "--jwt-algorithm", "HS256", "--jwt-key", fixtureKeyFile, ...options] });
}

/** A login ends with its JWT, and some tests move the clock by months. */
export function jwtOf(sub: string, more: object = {}): string {
  const claims = [{ alg: "HS256", typ: "JWT" }, { sub, exp: Math.floor(Date.now() / 1000) + 3650 * 86_400, ...more }]
    .map(part => Buffer.from(JSON.stringify(part)).toString("base64url")).join(".");
  return `${claims}.${createHmac("sha256", secret).update(claims).digest("base64url")}`;
}

export class User {
  readonly jwt: string;
  #token = "";

  private constructor(readonly node: { url: string }, readonly name: string) {
    this.jwt = jwtOf(name);
  }

  /** With a password, for a node without JSON Web Tokens. */
  static async create(node: { url: string }, name = `user${++users}`, password?: string): Promise<User> {
    const user = new User(node, name);
    if (password)
      await user.http("POST", "users", { name, password });
    const login = { name, device: "test", ...password ? { password } : { jwt: user.jwt } };
    user.#token = (await user.http<{ token: string }>("POST", "sessions", login)).token;
    return user;
  }

  async http<T>(method: string, path: string, body?: object): Promise<T> {
    const authorization = this.#token && { Authorization: `Bearer ${this.name}~${this.#token}` };
    const response = await fetch(`${this.node.url}/v1/${path}`,
      { method, body: JSON.stringify(body), headers: { "Content-Type": "application/json", ...authorization } });
    const text = await response.text();
    if (!response.ok)
      throw new Error(`${method} ${path}: ${text}`);
    return JSON.parse(text || "{}") as T;
  }

  send(to: { name: string }, text: string): Promise<{ seq: number }> {
    return this.http("POST", `conversations/@${to.name}/messages`, { text });
  }

  /** The number of devices besides the test's own. */
  async devices(): Promise<number> {
    return (await this.http<{ devices: unknown[] }>("GET", "devices")).devices.length - 1;
  }

  revokeDevices(): Promise<void> {
    return this.http("DELETE", "devices?others=true");
  }

  /** All of a conversation, given by id or as @name. */
  async history(conversation: string): Promise<Message[]> {
    const all: Message[] = [];
    for (let page = ""; ;) {
      const { messages, next } = await this.http<{ messages: Message[]; next?: string }>(
        "GET", `conversations/${conversation}/messages?limit=256${page}`);
      all.unshift(...messages);
      if (!next)
        return all;
      page = `&page=${next}`;
    }
  }

  async textsWith(other: { name: string }): Promise<unknown[]> {
    return (await this.history(`@${other.name}`)).map(x => x.text);
  }
}
