// A node of the operators' matrix, as its administrator and a backend reach it.

import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { promisify } from "node:util";

import { Node, program } from "../../../../web/test/node.js";
import { takePort } from "../../../../web/test/ports.js";
import { HttpClient } from "../http_client.js";
import { allScopes, memoized, unique } from "../values.js";

type RunningNode = Pick<Node, "port" | "admin" | "dataDir" | "remove">;

/** `--dev` chooses its own data directory, and prints it. */
async function startDevNode(options: string[]): Promise<RunningNode> {
  const [port, admin] = [await takePort(), `127.0.0.1:${await takePort()}`];
  const child = spawn(program("parleyd"),
    ["--dev", "--listen", `127.0.0.1:${port}`, "--admin-listen", admin, ...options],
    { stdio: ["ignore", "pipe", "ignore"] });
  process.once("exit", () => child.kill());
  const remove = async () => void (child.kill() && await once(child, "exit"));
  for await (const line of createInterface(child.stdout)) {
    const dataDir = /--key-file (.+)\/admin\.key/.exec(line)?.[1];
    if (dataDir)
      return { port, admin, dataDir, remove };
  }
  throw new Error("parleyd --dev did not start");
}

export class Site {
  /** For the files that parleyctl reads. It has no service.token, which parleyctl would find beside a key. */
  readonly inputs = mkdtempSync(join(tmpdir(), "parley-operators-"));
  /** For the files that calls create. */
  readonly outputs = mkdtempSync(join(tmpdir(), "parley-operators-"));
  webhookRequests = 0;
  readonly #receiver = createServer((request, response) => {
    ++this.webhookRequests;
    request.resume().on("end", () => response.writeHead(204).end());
  });

  private constructor(readonly node: RunningNode, readonly monitoringPort: number) {}

  static async start(isDev = false): Promise<Site> {
    const port = await takePort();
    const options = ["--http-listen", `127.0.0.1:${port}`, "--user-rate", "0"];
    return new Site(await (isDev ? startDevNode(options) : new Node(options).start()), port);
  }

  async remove(): Promise<void> {
    await this.node.remove();
    this.#receiver.close();
    for (const folder of [this.inputs, this.outputs])
      rmSync(folder, { recursive: true });
  }

  /** Reads the file each time, because some calls rotate it. */
  secret(file: string): string {
    return readFileSync(join(this.node.dataDir, file), "utf8").trim();
  }

  /** Returns the path of a private file with this content. */
  readonly fileWith = memoized((content: string) => {
    const path = join(this.inputs, unique("file"));
    writeFileSync(path, `${content}\n`, { mode: 0o600 });
    return path;
  });

  /** A client of the monitoring port. An empty key is none. */
  readonly client = memoized((bearer: string) => new HttpClient(this.monitoringPort, { bearer }));

  operate<T>(route: string, body?: object): Promise<T> {
    return this.client(this.secret("admin.key")).must<T>(route, body);
  }

  /** Returns the output of a command with admin.key. */
  async parleyctl(...command: string[]): Promise<string> {
    const options = ["--node", this.node.admin, "--key-file", join(this.node.dataDir, "admin.key"), "--timeout", "120"];
    return (await promisify(execFile)(program("parleyctl"), [...options, ...command])).stdout;
  }

  async addKey(service: string, scopes: string[], name = unique("key")): Promise<string> {
    return (await this.operate<{ key: string }>(`POST /v1/users/@${service}/keys`, { name, scopes })).key;
  }

  async addOperator(role: string, name = unique(role)): Promise<string> {
    return (await this.operate<{ key: string }>("POST /v1/operators", { name, role })).key;
  }

  readonly backendKey = memoized(() => this.addKey("vendor", allScopes));
  readonly backend = memoized(async () => new HttpClient(this.node.port, { bearer: await this.backendKey() }));

  readonly receiverUrl = memoized(async () => {
    const port = await takePort();
    await once(this.#receiver.listen(port, "127.0.0.1").unref(), "listening");
    return `http://127.0.0.1:${port}/`;
  });
}
