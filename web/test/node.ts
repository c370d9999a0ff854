// A real parleyd for tests, from the folder in PARLEY_BIN.

import { execFile, spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { closeSync, mkdtempSync, openSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { promisify } from "node:util";

import { takePort } from "./ports.js";

export const program = (name: string): string => join(process.env.PARLEY_BIN ?? "../build/bin", name);

/** Keeps its port and its data when it is killed and started again. */
export class Node {
  readonly dataDir = mkdtempSync(join(tmpdir(), "parley-web-"));
  port = 0;
  /** For `parleyctl --connect`. */
  admin = "";
  /** Variables for the next start. */
  environment: Record<string, string> = {};
  private process: ChildProcess | undefined;
  private readonly backups = `${this.dataDir}.backups`;

  constructor(readonly options: string[] = []) {
    process.once("exit", () => this.process?.kill("SIGKILL"));
  }

  get url(): string {
    return `http://127.0.0.1:${this.port}`;
  }

  async start(...further: string[]): Promise<this> {
    this.port ||= await takePort(); // One that the kernel chooses may go to another test while this node is down.
    const monitoring = this.options.includes("--http-listen") ? [] : ["--http-listen", "none"];
    const logs = process.env.PARLEY_LOGS; // A campaign keeps them.
    const log = openSync(logs ? `${logs}/node-${this.port}.log` : "/dev/null", "a");
    const { stdout } = this.process = spawn(program("parleyd"), [
      "--data-dir", this.dataDir, "--listen", `127.0.0.1:${this.port}`,
      "--admin-listen", "127.0.0.1:0", ...monitoring, ...this.options, ...further,
    ], { stdio: ["ignore", "pipe", log], env: { ...process.env, ...this.environment } });
    closeSync(log);
    const ports = new Map<string | undefined, number>();
    for await (const line of createInterface(stdout!)) {
      const [, what, port] = /(\w+) on .*127\.0\.0\.1:(\d+)/.exec(line) ?? [];
      ports.set(what, Number(port));
      if (ports.has("clients") && ports.has("parleyctl")) {
        this.port = ports.get("clients")!;
        this.admin = `127.0.0.1:${ports.get("parleyctl")}`;
        return this;
      }
    }
    throw new Error(`parleyd ${this.options.join(" ")} did not start`);
  }

  /** Returns the output. */
  parleyctl(...command: string[]): Promise<string> {
    return this.parleyctlWith(`${this.dataDir}/admin.key`, ...command);
  }

  async parleyctlWith(keyFile: string, ...command: string[]): Promise<string> {
    const options = ["--node", this.admin, "--key-file", keyFile, "--timeout", "120"];
    return (await promisify(execFile)(program("parleyctl"), [...options, ...command])).stdout;
  }

  /** Returns a new API key of this service. */
  async addKey(service: string, ...scopes: string[]): Promise<string> {
    const options = scopes.flatMap(scope => ["--scope", scope]);
    const output = await this.parleyctl("--json", "key", "add", service, "test", ...options);
    return (JSON.parse(output) as { key: string }).key;
  }

  async backUp(): Promise<void> {
    await this.parleyctl("backup", "create", "--cluster", this.backups);
  }

  /** Loses the node's disk, and starts it from its last backup at the same address. */
  async restore(options = ["--restore-as", "takeover"]): Promise<void> {
    await this.kill();
    rmSync(this.dataDir, { recursive: true });
    await this.start("--restore", this.backups, ...options);
  }

  /** Makes the node load its keys and certificates again. */
  reload(): void {
    this.process?.kill("SIGHUP");
  }

  async kill(signal: NodeJS.Signals = "SIGKILL"): Promise<void> {
    if (this.process?.kill(signal))
      await once(this.process, "exit");
  }

  async remove(): Promise<void> {
    await this.kill();
    rmSync(this.dataDir, { recursive: true });
    rmSync(this.backups, { recursive: true, force: true });
  }
}
