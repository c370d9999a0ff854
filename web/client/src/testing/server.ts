// The process of a test's node. It ends when its standard input closes, and so with the test's process.

import { spawn, type ChildProcessWithoutNullStreams } from "node:child_process";
import type { Socket } from "node:net";
import { createInterface } from "node:readline";
import { clearTimeout, setTimeout } from "node:timers";

import { commandFor, type ServerOptions } from "./command.js";

const startSeconds = 120;
const endSeconds = 30;
/** Another program may take a published port between its choice and its use. */
const startAttempts = 3;
const portIsTaken = /in use|already allocated/;

/** The line that `parleyd --fixture` prints. */
interface Ready {
  url: string;
  operator_url: string;
  admin_address: string;
  data_dir: string;
  admin_key: string;
  api_key: string;
  keys: Record<string, string>;
  webhooks: Record<string, { id: number; secret: string }>;
  feeds: Record<string, { id: number }>;
}

export class Server {
  ready!: Ready;
  log = "";
  readonly #process: ChildProcessWithoutNullStreams;
  /** Resolves to the reason of the end. */
  readonly #ended: Promise<string>;

  private constructor([program, ...words]: string[], env?: Record<string, string>) {
    this.#process = spawn(program!, words, { env: { ...process.env, ...env } });
    this.#process.stderr.setEncoding("utf8").on("data", (text: string) => this.log += text);
    this.#ended = new Promise(resolve => this.#process
      .on("close", (status, signal) => resolve(`it ended with ${signal ?? `status ${status}`}`))
      .on("error", ({ message }) => resolve(
        `${message}. Install the package parley-server, put parleyd on the PATH, set PARLEYD_COMMAND, `
        + "or install this library from a clone that ./run has built")));
  }

  static async start(options: ServerOptions): Promise<Server> {
    for (let attempt = 1; ; ++attempt) {
      const { words, published } = await commandFor(options);
      const server = new Server(words, options.env);
      const outcome = await server.#readyOrReason();
      if (typeof outcome !== "string") {
        server.ready = { ...outcome, ...published };
        server.#letTestsEnd();
        return server;
      }
      await server.close();
      if (attempt === startAttempts || !portIsTaken.test(server.log))
        throw new Error(`${words.join(" ")} did not start: ${outcome}\n${server.log}`.trim());
    }
  }

  /** Calls a route below /v1/dev. */
  async ask<T>(path: string, body?: object): Promise<T> {
    const response = await fetch(`${this.ready.operator_url}/v1/dev/${path}`, {
      method: body ? "POST" : "GET", body: JSON.stringify(body),
      headers: { Authorization: `Bearer ${this.ready.admin_key}`, "Content-Type": "application/json" },
    }).catch((cause: unknown) => {
      throw new Error(`the node at ${this.ready.operator_url} did not answer\n${this.log}`.trim(), { cause });
    });
    if (!response.ok)
      throw new Error(`the node refused /v1/dev/${path}: ${await response.text()}`);
    return await response.json() as T;
  }

  async close(): Promise<void> {
    this.#process.stdin.destroy();
    if (!await within(endSeconds, this.#ended))
      this.#process.kill("SIGKILL");
  }

  async #readyOrReason(): Promise<Ready | string> {
    const ready = new Promise<string>(resolve => createInterface(this.#process.stdout)
      .on("line", line => /^\{.*"operator_url"/.test(line) ? resolve(line) : this.log += `${line}\n`))
      .then(line => JSON.parse(line) as Ready);
    return await within(startSeconds, Promise.race([ready, this.#ended])) ?? `it was not ready after ${startSeconds} s`;
  }

  #letTestsEnd(): void {
    this.#process.unref();
    for (const pipe of this.#process.stdio)
      (pipe as Socket).unref();
  }
}

function within<T>(seconds: number, promise: Promise<T>): Promise<T | void> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(resolve, seconds * 1000);
    void promise.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}
