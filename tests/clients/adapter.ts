// Starts the adapter of a library, and exchanges lines with it.

import { spawn, type ChildProcessByStdio } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import type { Readable, Writable } from "node:stream";

import { timeout } from "../../web/test/wait.js";
import { libraries } from "./libraries.js";
import type { Commands, Feature, Line } from "./protocol.js";

export interface Call<T> {
  /** Resolves with false if the command ended without `queued`. */
  queued: Promise<boolean>;
  /** Rejects with the `code` of the adapter's error. */
  done: Promise<T>;
}

export class Adapter {
  name = "";
  features: Feature[] = [];
  /** Gets every line. */
  onLine: ((line: Line) => void) | undefined;
  readonly #process: ChildProcessByStdio<Writable, Readable, null>;
  readonly #ended: Promise<unknown>;
  readonly #pending = new Map<unknown, (line: Line) => void>();
  #lastId = 0;

  private constructor([command, ...words]: string[]) {
    this.#process = spawn(command!, words, { stdio: ["pipe", "pipe", "inherit"] });
    this.#process.stdin.on("error", () => undefined);
    this.#ended = once(this.#process, "close").then(() => "the adapter has ended", (error: Error) => error.message)
      .then(text => this.#pending.forEach(take => take({ error: { code: "ended", text } })));
    createInterface(this.#process.stdout).on("line", text => {
      const line = JSON.parse(text) as Line;
      this.onLine?.(line);
      this.#pending.get(line.adapter ? "hello" : line.id)?.(line.adapter ? { ok: line.adapter } : line);
    });
  }

  static async start(library: string): Promise<Adapter> {
    const adapter = new Adapter(libraries[library]?.() ?? [library]);
    const { name, features } = await adapter.#expect<Required<Line>["adapter"]>("hello", library).done;
    return Object.assign(adapter, { name, features });
  }

  get pid(): number {
    return this.#process.pid!;
  }

  call<C extends keyof Commands>(command: C, fields: Commands[C][0]): Call<Commands[C][1]> {
    this.#process.stdin.write(JSON.stringify({ id: ++this.#lastId, [command]: fields }) + "\n");
    return this.#expect(this.#lastId, command);
  }

  /** Resolves when all lines that the adapter wrote are read. */
  async kill(): Promise<void> {
    this.#process.kill("SIGKILL");
    await this.#ended;
  }

  #expect<T>(key: unknown, what: string): Call<T> {
    let onQueued: (queued: boolean) => void;
    const queued = new Promise<boolean>(resolve => onQueued = resolve);
    const done = new Promise<T>((resolve, reject) => {
      const take = ({ queued, ok, error }: Line) => {
        onQueued(!!queued);
        if (queued)
          return;
        clearTimeout(timer);
        this.#pending.delete(key);
        if (error)
          reject(Object.assign(new Error(`${what}: ${error.text}`), { code: error.code }));
        else
          resolve(ok as T);
      };
      const timer = setTimeout(() => take({ error: { code: "unanswered", text: "no answer" } }), timeout).unref();
      this.#pending.set(key, take);
    });
    done.catch(() => undefined); // A scenario may kill the adapter instead of waiting.
    return { queued, done };
  }
}

/** Keeps the adapters of one library for the next scenario, because a start takes longer than most scenarios. */
export class Adapters {
  readonly #idle: Adapter[] = [];

  constructor(readonly library: string) {}

  async take(): Promise<Adapter> {
    return this.#idle.pop() ?? Adapter.start(this.library);
  }

  giveBack(adapter: Adapter): void {
    adapter.onLine = undefined;
    this.#idle.push(adapter);
  }

  async end(): Promise<void> {
    await Promise.all(this.#idle.splice(0).map(adapter => adapter.kill()));
  }
}
